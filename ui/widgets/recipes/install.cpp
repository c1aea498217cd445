// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view and the CAP view.
#include "ui/views/cap/cap_view.h"
#include "ui/views/locks/locks_view.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/recipes/cap_menu.h"
#include "ui/widgets/recipes/recipe_acts.h"
#include "ui/widgets/recipes/recipe_form.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/details/recipe_inspection.h"

#include <QBoxLayout>
#include <QFrame>
#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

constexpr const char* kRecipeFormId = "new-recipe";

void showInRecipe(Shell& shell) {
    const Trace& trace = shell.bench.feed.trace();
    const Selection subject = shell.part<DetailsPanel>().subject();
    const std::vector<Selection> parts = partsBehind(subject, trace, *shell.bench.feed.view());
    if (parts.empty())
        return shell.messages.confirm(RecipeActs::tr("The selected item is not part of a lock or any other recipe."));
    shell.bench.lens.select(parts.front());
    shell.show("locks");
    shell.part<TwinStages>().stage().setFocus();
}

const RecipeView* recipeOnStage(const Shell& shell) {
    return shownRecipe(*shell.bench.feed.view(), shell.part<TwinStages>().stage().selection());
}

void fillRecipeMenu(QMenu& menu, Shell& shell, RecipeActs& acts) {
    menu.addAction(&shell.actions.action("recipe.start"));
    const RecipeView* recipe = recipeOnStage(shell);
    if (!recipe) return;
    menu.addAction(RecipeActs::tr("Show turns and costs"), &shell, [&shell, path = recipe->path] {
        shell.bench.lens.select(Selection::ofRecipePart({}, path));
        shell.show("details");
    });
    StageView& stage = shell.part<TwinStages>().stage();
    if (recipe->kind == RecipeKind::Lock && !recipe->naive) {
        QAction* herd = menu.addAction(RecipeActs::tr("Compare handovers with a herd"), &stage, [&stage] {
            std::set<std::string> toggled = stage.options().toggled;
            if (toggled.erase(kHerdToggle) == 0) toggled.insert(kHerdToggle);
            stage.set(&StageOptions::toggled, toggled);
        });
        herd->setCheckable(true);
        herd->setChecked(stage.options().toggled.contains(kHerdToggle));
    }
    acts.fill(*menu.addMenu(RecipeActs::tr("Client actions")), *recipe, shell.bench.lens.selection().client);
}

void connectLocksView(Shell& shell, RecipeActs& acts) {
    StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&acts, &RecipeActs::commandWanted, &stage, &StageView::commandRequested);
    QObject::connect(&stage, &StageView::partMenuBegun, &acts, [&shell, &acts](QMenu* menu, const HitTarget& target) {
        if (const auto& attempt = shell.progress().attempt; attempt && !attempt->allows(ChallengeMove::Lock)) return;
        if (target.kind == HitKind::Menu && target.path == kRecipeMenu) fillRecipeMenu(*menu, shell, acts);
        else if (const RecipeView* recipe = recipeOfTarget(*shell.bench.feed.view(), target))
            acts.fill(*menu, *recipe, target.client);
    });
}

// The form is made each time, because its suggestions depend on the run.
void addRecipeForm(Shell& shell, RecipeActs& acts) {
    auto* drawer = new QFrame;
    drawer->setObjectName(QStringLiteral("surface"));
    (new QVBoxLayout(drawer))->setContentsMargins({});
    shell.addPanel({.id = kRecipeFormId,
                    .title = [] { return RecipeForm::tr("Start a recipe"); },
                    .area = PanelSpec::Area::Side,
                    .widget = drawer});
    const auto close = [&shell] { shell.hide(kRecipeFormId); };
    const auto start = [&shell, &acts](const ContestPlan& plan) {
        shell.hide(kRecipeFormId);
        if (!shell.isShown("all")) shell.show("locks");
        shell.frame.focusView();
        acts.startContest(plan);
    };
    QObject::connect(&shell.bench.appearance, &Appearance::languageChanged, drawer, close);
    QObject::connect(&shell.bench.client, &LabClient::runOpened, drawer, close);
    const auto follow = [&shell, drawer, close, start] {
        const QLayoutItem* shown = drawer->layout()->itemAt(0);
        if (shell.isShown(kRecipeFormId) == (shown != nullptr)) return;
        if (shown) {
            shown->widget()->deleteLater();
            return drawer->layout()->removeWidget(shown->widget());
        }
        auto* form = new RecipeForm(shell.bench, recipeOnStage(shell));
        drawer->layout()->addWidget(form);
        QObject::connect(form, &RecipeForm::chosen, drawer, start);
        QObject::connect(form, &RecipeForm::canceled, drawer, close);
        form->show();
        form->setFocus();
    };
    QObject::connect(&shell, &Shell::refreshed, drawer, follow);
}

void addLocksView(Shell& shell) {
    auto* acts = new RecipeActs(shell.bench, &shell.window);
    shell.actions.add(
        {.id = "recipe.start",
         .label = QT_TRANSLATE_NOOP("Shell", "Start a recipe…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Has clients run a recipe, such as a lock, election, barrier, or queue"),
         .menu = {"advanced", 0}},
        [&shell] { shell.show(kRecipeFormId); });
    addRecipeForm(shell, *acts);
    QAction* find = shell.actions.add(
        {.id = "recipe.find",
         .label = QT_TRANSLATE_NOOP("Shell", "Go to the related waiting client"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Goes to the waiting client associated with the selected packet, ACK, session, or znode"),
         .keys = "Ctrl+J"},
        [&shell] { showInRecipe(shell); });
    QObject::connect(&shell.part<TwinStages>().controller(), &StageController::recipeWanted, find, &QAction::trigger);
    QObject::connect(acts, &RecipeActs::problem, &shell, [&shell](const QString& text) {
        shell.messages.post({"run", text, UserMessage::Level::Problem, UserMessage::Until::NextRequest});
    });
    QObject::connect(&shell.bench.lens, &Lens::changed, acts, [&shell](Lens::Changes what) {
        if (!(what & Lens::SelectionChange) || shell.bench.lens.selection().kind != Selection::Kind::RecipePart) return;
        // Choosing a view turns Auto off, which a click on a waiter in the view must not do.
        const auto drawsWaiters = [](ViewKind kind) { return kind == ViewKind::Locks || kind == ViewKind::All; };
        if (std::ranges::none_of(shell.part<TwinStages>().stage().kinds(), drawsWaiters)) shell.show("locks");
    });
    connectLocksView(shell, *acts);
}

void addCapView(Shell& shell) {
    StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&stage, &StageView::partMenuBegun, &shell, [&shell](QMenu* menu, const HitTarget& target) {
        if (target.kind == HitKind::Menu && target.path == kCapMenu) fillCapMenu(*menu, shell);
    });
    QObject::connect(&stage, &StageView::buttonPressed, &shell, [&shell](const HitTarget& target) {
        if (target.path == kAddEureka) addEureka(shell.bench);
    });
}

}  // namespace

void installRecipes(Shell& shell) {
    addLocksView(shell);
    addCapView(shell);
}

}  // namespace zab
