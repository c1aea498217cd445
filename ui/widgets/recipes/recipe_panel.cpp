// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/recipe_panel.h"

#include "engine/runs/compare/difference.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_words.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/plot_style.h"
#include "ui/widgets/recipes/recipe_comparison.h"
#include "ui/widgets/recipes/recipe_futures.h"
#include "ui/widgets/recipes/recipe_plots.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>

#include <algorithm>

namespace zab {
namespace {

constexpr double kContestPace = 0.25;   ///< virtual seconds a second until all have asked: a packet is still seen
constexpr int kRecipeUpdateMs = 33;
constexpr int kRoomyWidth = 1000;   ///< from this width on, the list of recipes shows their kinds

/// Qt tells a screen reader that the focus is on a new current row, wherever the focus is.
void markRow(QTableView& view, int row) {
    if (view.currentIndex().row() == row) return;
    const QSignalBlocker quiet(view.hasFocus() ? nullptr : view.selectionModel());
    view.setCurrentIndex(view.model()->index(row, 0));
    view.scrollTo(view.currentIndex());
    view.viewport()->update();
}

}  // namespace

RecipePanel::RecipePanel(const Workbench& bench, QWidget* parent)
    : TablePanel(bench, kRecipeUpdateMs, parent), m_summary(new ElidedLabel), m_tabs(new QTabBar), m_pages(new QStackedWidget),
      m_plots(new RecipePlots), m_comparison(new RecipeComparison), m_contest(new QToolButton), m_more(new QToolButton), m_acts(bench, this) {
    build();
    retranslate();
    applyTheme();
    connect(&m_bench.lens, &Lens::changed, this, [this](Lens::Changes what) {
        if (what & Lens::SelectionChange) followLens();
    });
    connect(&m_acts, &RecipeActs::problem, this, &RecipePanel::problem);
}

void RecipePanel::buildHead(QHBoxLayout& head) {
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setElideMode(Qt::ElideRight);
    for (int i = 0; i < PageCount; ++i) m_tabs->addTab(QString());
    head.addWidget(m_tabs);
    head.addSpacing(8);
    m_summary->setObjectName(QStringLiteral("soft"));
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    head.addWidget(m_summary, 1);
    m_contest->setObjectName(QStringLiteral("contest"));
    m_contest->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_contest->setProperty("plain", true);
    connect(m_contest, &QToolButton::clicked, this, &RecipePanel::formRequested);
    head.addWidget(m_contest);
    auto* menu = new QMenu(this);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { m_acts.fill(*menu); });
    m_more->setObjectName(QStringLiteral("recipeMore"));
    m_more->setMenu(menu);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_more->setProperty("plain", true);
    head.addWidget(m_more);
}

void RecipePanel::build() {
    m_listView = makeTable(m_list, [this](const QModelIndex& index) { showRecipe(m_list.path(index.row())); });
    m_partView = makeTable(m_parts, [this](const QModelIndex& index) { m_bench.lens.select(Selection::ofRecipePart(m_parts.client(index.row()), m_path)); });
    for (QTableView* table : {m_listView, m_partView}) {
        table->setWordWrap(false);
        table->setMinimumHeight(60);
    }
    auto* split = new QSplitter(Qt::Horizontal);
    split->setChildrenCollapsible(false);
    auto* right = new QWidget;
    auto* rightColumn = new QVBoxLayout(right);
    rightColumn->setContentsMargins(6, 0, 0, 0);
    rightColumn->setSpacing(4);
    auto* head = new QHBoxLayout;
    buildHead(*head);
    rightColumn->addLayout(head);
    m_pages->addWidget(m_partView);
    m_pages->addWidget(m_plots);
    m_pages->addWidget(m_comparison);
    rightColumn->addWidget(m_pages, 1);
    split->addWidget(m_listView);
    split->addWidget(right);
    split->setStretchFactor(0, 0);
    split->setStretchFactor(1, 1);
    m_listView->setMinimumWidth(120);
    split->setSizes({250, 900});
    m_listView->horizontalHeader()->setSectionResizeMode(RecipeListModel::Path, QHeaderView::ResizeToContents);
    m_listView->horizontalHeader()->setSectionResizeMode(RecipeListModel::Kind, QHeaderView::ResizeToContents);
    m_listView->horizontalHeader()->setSectionResizeMode(RecipeListModel::Summary, QHeaderView::ResizeToContents);
    m_partView->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    column()->addWidget(split, 1);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int page) {
        m_pages->setCurrentIndex(page);
        refresh();
    });
}

// --- what is shown ----------------------------------------------------------------------------------------------------

const RecipeView* RecipePanel::recipe() const { return recipeIn(*m_bench.feed.view(), m_path); }

void RecipePanel::showRecipe(const std::string& path) {
    if (path.empty()) return;
    m_path = path;
    refresh();
}

void RecipePanel::showPage(Page page) { m_tabs->setCurrentIndex(page); }

void RecipePanel::refresh() {
    if (!isVisible()) return;
    const auto& view = m_bench.feed.view();
    if (!recipe() && !view->recipes.empty()) m_path = view->recipes.front().path;
    updateLists();
    if (m_bench.feed.progress().comparison) return showFutures();
    m_pages->setCurrentIndex(m_tabs->currentIndex());
    const RecipeView empty;
    const RecipeView& shown = recipe() ? *recipe() : empty;
    m_summary->setText(shown.path.empty() ? QString() : tr("%1: %2").arg(QString::fromStdString(shown.path), recipeSummary(shown)));
    switch (m_pages->currentIndex()) {
        case Turns: m_plots->setRecipe(shown); break;
        case Compare: m_comparison->setView(view); break;
        default: break;
    }
    updateActs();
}

void RecipePanel::showFutures() {
    if (!m_futures) {
        m_futures = new RecipeFutures(m_bench);
        m_pages->addWidget(m_futures);
    }
    if (const auto& others = m_bench.feed.beside().view()->recipes; !recipe() && !others.empty()) m_path = others.front().path;
    m_summary->setText(QString::fromStdString(m_path));
    m_pages->setCurrentWidget(m_futures);
    m_futures->showRecipe(m_path, static_cast<Page>(m_tabs->currentIndex()));
    updateActs();
}

void RecipePanel::updateLists() {
    const int before = m_list.rowCount();
    m_list.setRecipes(m_bench.feed.view()->recipes);
    if (m_list.rowCount() != before || m_bench.feed.progress().comparison.has_value() != (m_pages->currentWidget() == m_futures)) arrange();
    const int row = m_list.rowOf(m_path);
    if (row >= 0) markRow(*m_listView, row);
    m_parts.setRecipe(recipe() ? *recipe() : RecipeView(), m_bench.feed.progress().wallClock);
    const int part = m_selected ? m_parts.rowOf(m_selected) : -1;
    if (part < 0) m_partView->clearSelection();
    else markRow(*m_partView, part);
}

/// What the window looks at: the part itself, its client, or its znode.
void RecipePanel::followLens() {
    const Selection& s = m_bench.lens.selection();
    ClientId client;
    std::string path = m_path;
    for (const RecipeView& r : m_bench.feed.view()->recipes)
        for (const RecipePartView& p : r.parts) {
            const bool part = s.kind == Selection::Kind::RecipePart && s.client == p.client && s.path == r.path;
            const bool ofClient = s.kind == Selection::Kind::Client && s.client == p.client && (!client || r.path == m_path);
            const bool ofZnode = s.kind == Selection::Kind::Znode && !p.znode.empty() && s.path == p.znode;
            if (!part && !ofClient && !ofZnode) continue;
            client = p.client;
            path = r.path;
        }
    // A look at the transaction or at the queue cells of a part does not lose the part.
    if (!client && s.kind != Selection::Kind::None) return;
    m_selected = client;
    m_path = path;
    refresh();
}

// --- what can be done -------------------------------------------------------------------------------------------------

ClientId RecipePanel::subject() const {
    const RecipeView* r = recipe();
    if (!r || r->parts.empty()) return {};
    if (m_selected && std::ranges::count(r->parts, m_selected, &RecipePartView::client) > 0) return m_selected;
    for (const RecipePartView& p : r->parts)
        if (p.state == RecipeState::Holding) return p.client;
    return r->parts.front().client;
}

void RecipePanel::updateActs() { m_acts.update(m_path, recipe(), subject()); }

void RecipePanel::fillMenu(QMenu& menu, const std::string& path, ClientId client) {
    m_path = path;
    m_selected = client;
    refresh();
    updateActs();   // also while the drawer is closed
    m_acts.fill(menu);
}

void RecipePanel::startContest(const ContestPlan& plan) {
    m_path = plan.path.toStdString();
    const QStringList lines = contestLines(plan, *m_bench.feed.view());
    for (const QString& l : lines) {
        const bool isRun = l.startsWith(QLatin1String("run "));
        if (isRun && plan.goOn && &l == &lines.last()) m_acts.runFast(l, kContestPace);
        else m_acts.run(l, isRun);
    }
}

// --- look -------------------------------------------------------------------------------------------------------------

void RecipePanel::applyTheme() {
    const Theme& theme = m_bench.appearance.theme();
    m_acts.applyTheme();
    for (QTableView* table : {m_listView, m_partView}) fitRowHeight(*table, theme);
    m_plots->setTheme(theme);
    m_comparison->setTheme(theme);
    arrange();
    updateActs();
}

void RecipePanel::retranslate() {
    const QString pages[] = {tr("Table"), tr("Turns"), tr("Side by side")};
    for (int i = 0; i < PageCount; ++i) m_tabs->setTabText(i, pages[i]);
    m_contest->setText(tr("Start a recipe…"));
    m_contest->setToolTip(tr("Has clients run a recipe, such as a lock, election, barrier, or queue"));
    m_more->setText(tr("More"));
    m_more->setToolTip(tr("All available actions"));
    m_listView->setAccessibleName(tr("Recipes in this run"));
    m_partView->setAccessibleName(tr("Recipe participants"));
    m_tabs->setAccessibleName(tr("Recipe display mode"));
    m_list.retranslate();
    m_parts.retranslate();
    m_plots->retranslate();
    m_comparison->retranslate();
    updateActs();
    refresh();
}

/// One recipe needs no list, and the projector needs no buttons.
void RecipePanel::arrange() {
    const bool projector = m_bench.appearance.theme().projector(), roomy = width() >= kRoomyWidth;
    for (QWidget* w : std::initializer_list<QWidget*>{m_contest, m_more}) w->setVisible(!projector);
    m_listView->setVisible(!projector && m_list.rowCount() > 1);
    m_listView->setColumnHidden(RecipeListModel::Kind, !roomy);
    m_summary->setFont(projectorFont(m_bench.appearance.theme(), *this));
}

void RecipePanel::resizeEvent(QResizeEvent* event) {
    arrange();
    TablePanel::resizeEvent(event);
}

}  // namespace zab
