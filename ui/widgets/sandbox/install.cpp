// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does to an ensemble: requests, faults, set-up and real clients.
#include "engine/core/platform/browser.h"
#include "engine/simulator/world/command_traits.h"
#include "ui/features/plans/side_plan.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/sandbox/added_clients.h"
#include "ui/widgets/sandbox/call_actions.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/sandbox/fault_actions.h"
#include "ui/widgets/sandbox/gateway_panel.h"
#include "ui/widgets/sandbox/quick_actions.h"
#include "ui/widgets/sandbox/request_target.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/sandbox/seal_dialog.h"
#include "ui/widgets/sandbox/second_try.h"
#include "ui/widgets/sandbox/start_order.h"
#include "ui/widgets/sandbox/traffic_action.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QMenu>

namespace zab {
namespace {

void connectView(Shell& shell, Requests& requests, CallActions& calls) {
    StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&stage, &StageView::commandRequested, &requests, &Requests::adopt);
    QObject::connect(&stage, &StageView::menuBegun, &calls, &CallActions::fillFor);
    QObject::connect(&stage, &StageView::partMenuBegun, &calls, [&calls](QMenu* menu, const HitTarget& target) {
        if (target.kind == HitKind::Value) calls.fillForZnodeOn(menu, target.server, target.path);
        if (target.kind == HitKind::RecipeZnode) calls.fillForRecipeZnode(menu, target.path);
    });
    QObject::connect(&stage, &StageView::inspectRequested, &calls, [&shell, &calls](const HitTarget& target) {
        if (!shell.progress().can.takesCommands || !shell.mode.layout().actionStrip) return;
        calls.showButtons(target.kind == HitKind::Answer ? HitTarget{.kind = HitKind::Client, .client = target.client}
                                                         : target);
    });
    QObject::connect(&stage, &StageView::senderPicked, &calls, &CallActions::showButtons);
    QObject::connect(&shell, &Shell::refreshed, &stage, [&shell, &stage] {
        stage.set(&StageOptions::picksSenders, shell.progress().start != RunPlace());
    });
    QObject::connect(&stage, &StageView::targetDoubleClicked, &calls,
                     [&shell, &stage, &calls](const HitTarget& target) {
                         if (!shell.progress().can.takesCommands) return;
                         if (target.kind == HitKind::Client) stage.openClient(target.client);
                         if (target.kind == HitKind::Value) calls.edit(target.server, target.path);
                     });
    QObject::connect(&stage, &StageView::clientDropped, &requests,
                     [&shell, &requests](ClientId client, ServerId server) {
                         requests.send({connectionTo(*shell.bench.feed.view(), client, server)});
                         shell.bench.lens.select(Selection::ofClient(client));  // the next Read is meant for it
                     });
}

void makeDragsUndoable(Shell& shell, EditHistory& history) {
    StageView& stage = shell.part<TwinStages>().stage();
    const auto places = std::make_shared<std::map<int, QPointF>>();
    const auto moveTo = [&stage](const std::map<int, QPointF>& moved) {
        return [&stage, moved] {
            stage.set(&StageOptions::moved, moved);
            emit stage.serversMoved();
        };
    };
    QObject::connect(&stage, &StageView::serversMoved, &history, [&stage, places] { *places = stage.options().moved; });
    QObject::connect(&stage, &StageView::serverDropped, &history, [=, &shell, &stage, &history] {
        history.note({moveTo(*places), moveTo(stage.options().moved), shell.progress().branch});
    });
}

void addNewExperiment(Shell& shell) {
    const Text label = QT_TRANSLATE_NOOP("Shell", "New experiment");
    const auto onButton = [&shell, label] {
        constexpr int kLettersOfFullStrip = 96;
        const WindowLayout& layout = shell.mode.layout();
        const int width = shell.mode.state().size.width();
        return width >= kLettersOfFullStrip * layout.stripTextPixels
                   ? label()
                   : QCoreApplication::translate("Shell", "New", "short for New experiment");
    };
    const auto isShown = [&shell] { return shell.isSandbox() && !shell.mode.layout().isSmall; };
    const auto isUsed = [&shell] {
        const Progress& progress = shell.progress();
        const bool hasActions = !progress.branch.deeds.empty() || (progress.actions && !progress.actions->empty());
        return shell.isSandbox() && hasActions && !progress.comparison;
    };
    shell.actions.add(
        {.id = "sandbox.newExperiment",
         .label = label,
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Starts a clean ensemble with the same setup. The last 100 ensembles stay on the slider."),
         .menu = {"simulate", 4},
         .button = {ButtonPlace::Bar::Strip, ButtonPlace::kFarEnd, onButton, isShown},
         .isEnabled = isUsed},
        [&shell] { shell.bench.client.startOver(); });
}

/// A fault leaves the run paused, so that a class can predict what follows.
QString invitationAfterFault(const Shell& shell) {
    const TraceFeed& feed = shell.bench.feed;
    const Progress& progress = feed.progress();
    if (progress.playing || !progress.actions || progress.actions->empty() || !progress.branch.script) return {};
    const BranchInfo::UserAction& last = progress.actions->back().last;
    const bool isJustGiven = last.command && feed.view()->step == last.step + 1;
    if (!isJustGiven || !traitsOf(*last.command, progress.branch.script->scenario).isFaultOrRepair()) return {};
    if (shell.mode.layout().isQuiet) return QCoreApplication::translate("Shell", "Click Next to see what happens.");
    return QCoreApplication::translate("Shell", "Click Play or Next to see what happens.");
}

void addRemarksToCaption(Shell& shell) {
    auto& caption = shell.part<CaptionBar>();
    QObject::connect(&shell, &Shell::refreshed, &caption, [&shell, &feed = shell.bench.feed, &caption] {
        QString invitation = invitationAtStartingState(feed);
        if (invitation.isEmpty()) invitation = invitationUnderTraffic(feed);
        if (invitation.isEmpty()) invitation = invitationAfterFault(shell);
        caption.setRemark(invitation.isEmpty() ? remarkOnAddedClients(feed) : invitation);
    });
}

}  // namespace

void installSandbox(Shell& shell) {
    shell.actions.addMenu({"requests", QT_TRANSLATE_NOOP("Shell", "Requests"), {"simulate", 10}});
    auto* requests = new Requests(shell);
    auto* sender = new SecondTry(shell, *requests);
    auto* target = new RequestTarget(shell);
    auto* calls = new CallActions(shell, *requests, *sender, *target);
    connectView(shell, *requests, *calls);
    QObject::connect(&shell.part<TreePanel>(), &TreePanel::menuBegun, calls, &CallActions::fillForZnode);
    new QuickActions(shell, *requests, *sender, *target);
    new FaultActions(shell);
    addTrafficAction(shell);
    addRemarksToCaption(shell);
    offerStartsInOrder(shell);
    addNewExperiment(shell);
    makeDragsUndoable(shell, shell.part<EditHistory>());

    auto* ensemble = new EnsemblePanel(shell);
    shell.addPanel({.id = "ensemble",
                    .title = QT_TRANSLATE_NOOP("Shell", "New ensemble"),
                    .area = PanelSpec::Area::Side,
                    .widget = ensemble});
    shell.actions.add({.id = "sandbox.setUp",
                       .label = QT_TRANSLATE_NOOP("Shell", "New ensemble…"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Sets up the servers and clients for a new sandbox"),
                       .keys = "Ctrl+N",
                       .menu = {"file", 2},
                       .isOnViewMenu = true},
                      [ensemble] { ensemble->begin(); });
    const auto hasTable = [&shell] { return shell.bench.feed.trace().beginning().followsHistory(); };
    shell.actions.add({.id = "lecture.table",
                       .label = QT_TRANSLATE_NOOP("Shell", "Open this example's table…"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Starts another ensemble from the same numbers"),
                       .menu = {"lecture.edits", 13},
                       .isEnabled = hasTable},
                      [ensemble] { ensemble->reopenTable(); });
    if constexpr (platform::kHasSockets)
        shell.addPanel({.id = "gateway",
                        .title = QT_TRANSLATE_NOOP("Shell", "Real clients"),
                        .rank = 8,
                        .isAvailable = [&shell] { return shell.progress().gateway.has_value(); },
                        .widget = new GatewayPanel(shell)});
    shell.actions.add({.id = "sandbox.rules",
                       .label = QT_TRANSLATE_NOOP("Shell", "New run with rules disabled…"),
                       .menu = {"advanced", 20}},
                      [&shell] {
                          auto* dialog =
                              new SealDialog(shell.bench.client.script(), shell.documents.title(), &shell.window);
                          dialog->setAttribute(Qt::WA_DeleteOnClose);
                          QObject::connect(dialog, &SealDialog::chosen, &shell, [&shell](const SealPlan& plan) {
                              shell.documents.open(scriptWithout(plan, shell.bench.client.script()));
                          });
                          dialog->open();
                      });
}

}  // namespace zab
