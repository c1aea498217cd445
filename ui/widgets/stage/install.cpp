// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/install.h"

#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/presenting.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QMenu>

namespace zab {
namespace {

void connectStage(Shell& shell, TwinStages& stages) {
    StageView& stage = stages.stage();
    StageController& controller = stages.controller();
    QObject::connect(&controller, &StageController::inspectorWanted, &shell, [&shell] { shell.show("details"); });
    QObject::connect(&controller, &StageController::recipeWanted, &shell.actions.action("recipe.find"),
                     &QAction::trigger);
    QObject::connect(&shell.documents, &Documents::opened, &stage, &StageView::closeClients);
    QObject::connect(&stage, &StageView::menuBegun, &shell, [&shell](QMenu* menu, ActorId of) {
        if (of != ActorId()) return;
        for (const ActionSpec& spec : shell.actions.specs())
            if (spec.isOnViewMenu) menu->addAction(&shell.actions.action(spec.id));
        menu->addSeparator();
    });
}

void keepStageState(Shell& shell, TwinStages& stages) {
    const auto save = [&stages](ViewState& view) {
        view.pings = stages.stage().pingsVisible();
        view.compact = !stages.controller().showsAll();
        view.opened = stages.stage().openedClients();
        view.moved = stages.stage().movedServers();
        view.followed = stages.controller().followed();
    };
    shell.addViewState(save, [&stages](const ViewState& view) {
        StageView& stage = stages.stage();
        stages.setPingsVisible(view.pings);
        if (view.compact) stages.controller().setShowsAll(!*view.compact);
        stage.closeClients();
        for (const ClientId client : view.opened) stage.openClient(client);
        stage.setMovedServers(view.moved);
        emit stage.serversMoved();
        stages.controller().follow(view.followed);
    });
}

}  // namespace

void installStage(Shell& shell) {
    auto* stages = new TwinStages(shell.bench, shell.actions);
    shell.addPanel({.id = kDefaultView,
                    .title = QT_TRANSLATE_NOOP("Shell", "Overview"),
                    .area = PanelSpec::Area::View,
                    .rank = 1,
                    .keys = "Alt+0",
                    .widget = stages});
    shell.actions.add({.id = "view.pings",
                       .label = QT_TRANSLATE_NOOP("Shell", "Show pings"),
                       .menu = {"view", 40},
                       .isChecked = [stages] { return stages->stage().pingsVisible(); }},
                      [stages] { stages->setPingsVisible(!stages->stage().pingsVisible()); });
    StageController* controller = &stages->controller();
    shell.actions.add({.id = "view.decisions",
                       .label = QT_TRANSLATE_NOOP("Shell", "Detailed cards and decisions"),
                       .menu = {"view", 40},
                       .isChecked = [controller] { return controller->showsAll(); }},
                      [controller] { controller->setShowsAll(!controller->showsAll()); });
    shell.actions.add({.id = "view.resetPlaces",
                       .label = QT_TRANSLATE_NOOP("Shell", "Put the servers back in their places"),
                       .menu = {"view", 41}},
                      [stages] { stages->stage().resetLayout(); });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Tab and arrow keys in the Overview"),
                             QT_TRANSLATE_NOOP("Shell", "Select one thing after another. Enter opens its menu."));
    connectStage(shell, *stages);
    keepStageState(shell, *stages);
    new Presenting(shell);
}

}  // namespace zab
