// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/recipe_futures.h"

#include "ui/bridge/trace_feed.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/compared_cells.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/plot_style.h"
#include "ui/words/text/recipe_words.h"

#include <QGridLayout>
#include <QHeaderView>
#include <QTableView>

namespace zab {

RecipeFutures::RecipeFutures(const Workbench& bench, QWidget* parent)
    : QWidget(parent), m_bench(bench), m_table(new QTableView) {
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(2);
    for (const int side : {0, 1}) {
        QLabel* title = m_titles[static_cast<std::size_t>(side)] = new ElidedLabel;
        title->setTextFormat(Qt::PlainText);
        title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        grid->addWidget(title, 0, side);
        grid->setColumnStretch(side, 1);
    }
    m_table->setModel(&m_model);
    m_table->setItemDelegate(new ComparedCells(bench.appearance, this));
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    grid->addWidget(m_table, 1, 0, 1, 2);
    connect(&bench.appearance, &Appearance::themeChanged, this, &RecipeFutures::applyTheme);
    applyTheme();
}

void RecipeFutures::applyTheme() { fitRowHeight(*m_table, m_bench.appearance.theme()); }

void RecipeFutures::showRecipe(const std::string& path, RecipePanel::Page page) {
    const auto views = comparedViews(m_bench.feed);
    RecipePartModel parts[2];
    RecipeTurnModel turns[2];
    RecipeListModel lists[2];
    for (std::size_t side = 0; side < 2; ++side) {
        const RecipeView* recipe = recipeOfTarget(*views[side], {.kind = HitKind::RecipeTitle, .path = path});
        const QString name = QLatin1String(side == 0 ? "A" : "B");
        m_titles[side]->setText(name + QStringLiteral(" · ") +
                                (recipe ? recipeSummary(*recipe) : tr("recipe not in this branch")));
        m_titles[side]->setFont(projectorFont(m_bench.appearance.theme(), *this));
        lists[side].setRecipes(views[side]->recipes);
        if (!recipe) continue;
        parts[side].setRecipe(*recipe, kVirtualClock);
        turns[side].setRecipe(*recipe);
    }
    m_table->setAccessibleName(tr("The recipe in A and B"));
    if (page == RecipePanel::Table) m_model.compare(parts[0], parts[1], 2);
    if (page == RecipePanel::Turns) m_model.compare(turns[0], turns[1], 1);
    if (page == RecipePanel::Compare) m_model.compare(lists[0], lists[1], 1);
}

}  // namespace zab
