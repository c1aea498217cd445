// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view and the CAP view.
#include "ui/views/cap/cap_view.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/recipes/cap_panel.h"
#include "ui/widgets/recipes/recipe_form.h"
#include "ui/widgets/recipes/recipe_panel.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/details/recipe_inspection.h"

#include <QBoxLayout>
#include <QFrame>
#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

void showInRecipe(Shell& shell) {
    const Trace& trace = shell.bench.feed.trace();
    const Selection subject = shell.part<DetailsPanel>().subject();
    const std::vector<Selection> parts = partsBehind(subject, trace, *shell.bench.feed.view());
    if (parts.empty())
        return shell.messages.confirm(RecipePanel::tr("The selected item is not part of a lock or any other recipe."));
    shell.bench.lens.select(parts.front());
    shell.show("locks");
    shell.part<TwinStages>().stage().setFocus();
}

void connectLocksView(Shell& shell, RecipePanel& panel) {
    StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&stage, &StageView::partMenuBegun, &panel, [&shell, &panel](QMenu* menu, const HitTarget& target) {
        if (const auto& attempt = shell.progress().attempt; attempt && !attempt->allows(ChallengeMove::Lock)) return;
        if (const RecipeView* recipe = recipeOfTarget(*shell.bench.feed.view(), target))
            panel.fillMenu(*menu, recipe->path, target.client);
    });
    // The rest of the window cannot select a whole recipe, so it has just cleared the view's selection.
    QObject::connect(&stage, &StageView::targetClicked, &panel, [&stage, &panel](const HitTarget& target) {
        if (target.kind != HitKind::RecipeTitle && target.kind != HitKind::RecipeResource) return;
        stage.setSelection(target);
        panel.showRecipe(target.path);
    });
    QObject::connect(&shell.documents, &Documents::opened, &stage, [&stage] {
        if (stage.selection().kind == HitKind::RecipeTitle) stage.setSelection({});
    });
    QObject::connect(&shell.bench.feed, &TraceFeed::viewChanged, &panel,
                     [&shell, &stage, &panel, last = std::string()]() mutable {
                         const RecipeView* shown = shownRecipe(*shell.bench.feed.view(), stage.selection());
                         const std::string path = shown ? shown->path : std::string();
                         if (std::exchange(last, path) != path) panel.showRecipe(path);
                     });
}

// The form is made each time, because its suggestions depend on the run.
void addRecipeForm(Shell& shell, RecipePanel& panel) {
    static constexpr const char* kId = "new-recipe";
    auto* drawer = new QFrame;
    drawer->setObjectName(QStringLiteral("surface"));
    (new QVBoxLayout(drawer))->setContentsMargins({});
    shell.addPanel({.id = kId,
                    .title = [] { return RecipeForm::tr("Start a recipe"); },
                    .area = PanelSpec::Area::Side,
                    .widget = drawer});
    const auto close = [&shell] { shell.hide(kId); };
    const auto start = [&shell, &panel](const ContestPlan& plan) {
        shell.hide(kId);
        if (!shell.isShown("all")) shell.show("locks");
        shell.frame.focusView();
        panel.startContest(plan);
    };
    QObject::connect(&panel, &RecipePanel::formRequested, drawer, [&shell] { shell.show(kId); });
    QObject::connect(&shell.bench.appearance, &Appearance::languageChanged, drawer, close);
    QObject::connect(&shell.bench.client, &LabClient::runOpened, drawer, close);
    const auto follow = [&shell, &panel, drawer, close, start] {
        const QLayoutItem* shown = drawer->layout()->itemAt(0);
        if (shell.isShown(kId) == (shown != nullptr)) return;
        if (shown) {
            shown->widget()->deleteLater();
            return drawer->layout()->removeWidget(shown->widget());
        }
        auto* form = new RecipeForm(shell.bench, recipeIn(*shell.bench.feed.view(), panel.path()));
        drawer->layout()->addWidget(form);
        QObject::connect(form, &RecipeForm::chosen, drawer, start);
        QObject::connect(form, &RecipeForm::canceled, drawer, close);
        form->show();
        form->setFocus();
    };
    QObject::connect(&shell, &Shell::refreshed, drawer, follow);
}

void addLocksView(Shell& shell) {
    auto* panel = new RecipePanel(shell.bench);
    shell.addPanel({.id = "recipes", .title = QT_TRANSLATE_NOOP("Shell", "Recipes"), .rank = 7, .widget = panel});
    shell.actions.add(
        {.id = "recipe.start",
         .label = QT_TRANSLATE_NOOP("Shell", "Start a recipe…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Has clients run a recipe, such as a lock, election, barrier, or queue"),
         .menu = {"tools", 30}},
        [panel] { emit panel->formRequested(); });
    addRecipeForm(shell, *panel);
    shell.actions.add(
        {.id = "recipe.find",
         .label = QT_TRANSLATE_NOOP("Shell", "Go to the related waiting client"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Goes to the waiting client associated with the selected packet, ACK, session, or znode"),
         .keys = "Ctrl+J"},
        [&shell] { showInRecipe(shell); });
    QObject::connect(panel, &RecipePanel::problem, &shell, [&shell](const QString& text) {
        shell.messages.post({"run", text, UserMessage::Level::Problem, UserMessage::Until::NextRequest});
    });
    QObject::connect(&shell.bench.lens, &Lens::changed, panel, [&shell](Lens::Changes what) {
        if (!(what & Lens::SelectionChange) || shell.bench.lens.selection().kind != Selection::Kind::RecipePart) return;
        // Choosing a view turns Auto off, which a click on a waiter in the view must not do.
        const auto drawsWaiters = [](ViewKind kind) { return kind == ViewKind::Locks || kind == ViewKind::All; };
        if (std::ranges::none_of(shell.part<TwinStages>().stage().kinds(), drawsWaiters)) shell.show("locks");
    });
    connectLocksView(shell, *panel);
}

void addCapView(Shell& shell) {
    auto* panel = new CapPanel(shell.bench);
    shell.addPanel({.id = "registries", .title = QT_TRANSLATE_NOOP("Shell", "Registries"), .rank = 8, .widget = panel});
    QObject::connect(panel, &CapPanel::benchWanted, &shell, [&shell](const Script& script) {
        shell.documents.open(script);
        shell.bench.client.nextBeat();  // to where both registries know every instance
        shell.show("cap");
    });
    QObject::connect(&shell.part<TwinStages>().stage(), &StageView::buttonPressed, panel,
                     [panel](const HitTarget& target) {
                         if (target.path == kNewEurekaRun) panel->startNewRun();
                     });
}

}  // namespace

void installRecipes(Shell& shell) {
    addLocksView(shell);
    addCapView(shell);
}

}  // namespace zab
