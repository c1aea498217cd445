// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/install.h"

#include "ui/models/recipe_inspection.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/recipes/cap_panel.h"
#include "ui/widgets/recipes/recipe_canvas.h"
#include "ui/widgets/recipes/recipe_panel.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

/// A recipe that the script does not start is the user's, and so it is newer than all of the script's.
std::string newestRecipe(const Script& script, const std::vector<RecipeView>& recipes) {
    const auto startOf = [&script](const RecipeView& recipe) {
        return std::ranges::find_if(script.statements, [&recipe](const Statement& line) {
            const auto* start = std::get_if<StartRecipe>(std::get_if<Command>(&line.what));
            return start && start->options.path == recipe.path;
        });
    };
    return recipes.empty() ? std::string() : std::ranges::max_element(recipes, {}, startOf)->path;
}

void showInRecipe(Shell& shell, RecipePanel& panel) {
    const Trace& trace = shell.bench.feed.trace();
    const Selection subject = shell.part<DetailsPanel>().subject();
    const std::vector<Selection> parts = partsBehind(subject, trace, *shell.bench.feed.view());
    if (parts.empty())
        return shell.messages.confirm(RecipePanel::tr("This is not part of a lock or of any other recipe."));
    shell.bench.lens.select(parts.front());
    shell.show("locks");
    panel.canvas().setFocus();  // the arrow keys go from waiter to waiter
}

void addLocksView(Shell& shell) {
    auto* panel = new RecipePanel(shell.bench);
    shell.addPanel({.id = "recipes", .title = QT_TRANSLATE_NOOP("Shell", "Recipes"), .rank = 7, .widget = panel});
    shell.actions.add({.id = "recipe.start",
                       .label = QT_TRANSLATE_NOOP("Shell", "Start a recipe…"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Starts clients in a recipe: a lock, an election, a barrier, a queue and so on"),
                       .menu = {"tools", 30}},
                      [&shell, panel] {
                          shell.show("locks");
                          panel->openContest();
                      });
    shell.actions.add(
        {.id = "recipe.find",
         .label = QT_TRANSLATE_NOOP("Shell", "Show the selection in its recipe"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Goes from a packet, an ACK, a session or a znode to the waiting client that it belongs to"),
         .keys = "Ctrl+J"},
        [&shell, panel] { showInRecipe(shell, *panel); });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Arrow keys in the Locks view"),
                             QT_TRANSLATE_NOOP("Shell", "Go from waiter to waiter. Ctrl and the mouse wheel zoom."));
    QObject::connect(panel, &RecipePanel::problem, &shell, [&shell](const QString& text) {
        shell.messages.post({"run", text, UserMessage::Level::Problem, UserMessage::Until::NextRequest});
    });
    QObject::connect(&shell.bench.lens, &Lens::changed, panel, [&shell](Lens::Changes what) {
        if ((what & Lens::SelectionChange) && shell.bench.lens.selection().kind == Selection::Kind::RecipePart)
            shell.show("locks");
    });
    QObject::connect(&shell.bench.feed, &TraceFeed::viewChanged, panel,
                     [&shell, panel, count = std::size_t{0}]() mutable {
                         const std::vector<RecipeView>& recipes = shell.bench.feed.view()->recipes;
                         if (std::exchange(count, recipes.size()) != recipes.size())
                             panel->showRecipe(newestRecipe(shell.bench.client.script(), recipes));
                     });
}

void addCapView(Shell& shell) {
    auto* panel = new CapPanel(shell.bench);
    shell.addPanel({.id = "registries", .title = QT_TRANSLATE_NOOP("Shell", "Registries"), .rank = 8, .widget = panel});
    QObject::connect(panel, &CapPanel::benchWanted, &shell, [&shell](const Script& script) {
        shell.documents.open(script);
        shell.bench.client.nextBeat();  // to where both registries know every instance
        shell.show("cap");
    });
}

}  // namespace

void installRecipes(Shell& shell) {
    addLocksView(shell);
    addCapView(shell);
}

}  // namespace zab
