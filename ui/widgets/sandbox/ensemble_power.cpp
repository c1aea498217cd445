// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_power.h"

#include "engine/script/language/script.h"
#include "engine/simulator/lab/view_voting.h"
#include "ui/views/kit/parts.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QMenu>

namespace zab {
namespace {

constexpr const char *kAllOff = "fault.allOff", *kAllOn = "fault.allOn", *kRollingRestart = "fault.rollingRestart";

void turnAllOff(const Workbench& bench) {
    for (const ServerView& server : bench.feed.view()->servers)
        if (isRunning(server)) bench.client.execute(powerOffOf(server));
}

void turnAllOn(const Workbench& bench) {
    StartServers start;
    for (const ServerView& server : bench.feed.view()->servers)
        if (!isRunning(server) && server.member) start.servers.push_back(server.id);
    bench.client.execute(start);
}

/// Whether the others are a quorum while any one of the running servers is down.
bool survivesOneMoreDown(const ClusterView& view) {
    return std::ranges::all_of(view.servers, [&view](const ServerView& stopped) {
        ServerIds others;
        for (const ServerView& server : view.servers)
            if (server.id != stopped.id) others.push_back(server.id);
        return quorumOfSide(view, others).exists;
    });
}

// The rolling restart is simulated at once and then rewound, so that Next, Back and Play can move through it. The
// leader restarts last, as in production, so only one election is needed.
void restartOneByOne(const Workbench& bench) {
    const std::shared_ptr<const ClusterView> view = bench.feed.view();
    std::vector<const ServerView*> servers;
    for (const ServerView& server : view->servers)
        if (isRunning(server)) servers.push_back(&server);
    std::ranges::stable_sort(servers, {}, [&view](const ServerView* server) { return server->id == view->leader; });
    const auto run = [&bench](const std::string& line) {
        bench.client.runAtOnce(std::get<Statement>(parseLine(line, bench.client.scenario())));
    };
    // Traffic is never quiet, and its packets are slow.
    const std::string settle = view->traffic.isOn ? "run 5s" : "run 1500ms";
    bench.client.pause();
    for (const ServerView* server : servers) {
        bench.client.execute(powerOffOf(*server));
        run(settle);
        bench.client.execute(StartServers{{server->id}});
        run(settle);
    }
    bench.client.seek(view->step + 1);
}

}  // namespace

void addEnsemblePower(Shell& shell) {
    const auto any = [&shell](bool runs) {
        return [&shell, runs] {
            const auto fits = [runs](const ServerView& server) {
                return isRunning(server) == runs && (runs || server.member);
            };
            // A challenge counts each move.
            return !shell.progress().attempt && std::ranges::any_of(shell.bench.feed.view()->servers, fits);
        };
    };
    shell.actions.addMenu({"faults.all", QT_TRANSLATE_NOOP("Shell", "All servers"), unlisted("faults", 1)});
    shell.actions.add({.id = kAllOff,
                       .label = QT_TRANSLATE_NOOP("Shell", "Turn all servers off"),
                       .menu = {"faults.all"},
                       .isEnabled = any(true)},
                      [&shell] { turnAllOff(shell.bench); });
    shell.actions.add({.id = kAllOn,
                       .label = QT_TRANSLATE_NOOP("Shell", "Turn all servers on"),
                       .menu = {"faults.all"},
                       .isEnabled = any(false)},
                      [&shell] { turnAllOn(shell.bench); });
    shell.actions.add(
        {.id = kRollingRestart,
         .label = QT_TRANSLATE_NOOP("Shell", "Rolling restart"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Restarts the servers one at a time, the leader last"),
         .menu = {"faults.all"},
         .isEnabled = any(true)},
        [&shell] {
            const bool keepsQuorum = survivesOneMoreDown(*shell.bench.feed.view());
            restartOneByOne(shell.bench);
            shell.messages.confirm(
                keepsQuorum
                    ? QCoreApplication::translate(
                          "Shell", "The servers will restart one at a time. Click Next or Play to watch.")
                    : QCoreApplication::translate(
                          "Shell",
                          "The servers will restart one at a time, but no server can be spared, so the quorum will be lost. Click Next or Play to watch."));
        });

    StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&stage, &StageView::buttonPressed, &shell, [&shell, isAnyOn = any(true)](const HitTarget& target) {
        if (target.kind == HitKind::AllPower) shell.actions.action(isAnyOn() ? kAllOff : kAllOn).trigger();
    });
    QObject::connect(&stage, &StageView::partMenuBegun, &shell, [&shell](QMenu* menu, const HitTarget& target) {
        if (target.kind == HitKind::AllPower) menu->addActions(shell.actions.menu("faults.all").actions());
    });
    QObject::connect(&stage, &StageView::menuBegun, &shell, [&shell](QMenu* menu, ActorId of) {
        if (of == ActorId() && !shell.progress().attempt) menu->addMenu(&shell.actions.menu("faults.all"));
    });
}

}  // namespace zab
