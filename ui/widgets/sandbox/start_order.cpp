// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/start_order.h"

#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/verdict_words.h"

#include <algorithm>

namespace zab {
namespace {

constexpr const char* kStartOrder = "start order";

struct JointStart {
    RunPlace before;
    std::vector<ActorId> servers;
};

/// The user's last actions, if each started one server and no time passed between them. Fewer than half of the servers
/// only join the others, so their order decides nothing.
std::optional<JointStart> jointStartIn(const Progress& progress, const ClusterView& view) {
    if (!progress.actions || progress.actions->empty() || progress.attempt || progress.comparison) return std::nullopt;
    const BranchInfo::UserAction& last = progress.actions->back().last;
    // While more power buttons may be clicked, a message must not move them.
    const bool areAllOn = std::ranges::all_of(view.servers, [](const ServerView& s) { return isRunning(s); });
    if (view.step <= last.step || (!areAllOn && view.now == last.time)) return std::nullopt;
    JointStart joint;
    for (auto action = progress.actions->rbegin(); action != progress.actions->rend(); ++action) {
        const auto* start = std::get_if<StartServers>(action->last.command.get());
        if (!start || start->servers.size() != 1 || action->before.time != last.time) break;
        joint.before = action->before;
        joint.servers.insert(joint.servers.begin(), start->servers.front());
    }
    if (joint.servers.size() < 2 || 2 * joint.servers.size() < view.servers.size()) return std::nullopt;
    return joint;
}

// The starts are carried out at once and then rewound, so that Play goes through them like through any other past.
void replayInOrder(LabClient& client, const JointStart& joint) {
    const SimTime pause = sec(3);
    client.post(BeginAction{client.currentAction()});
    client.ask(SeekToPlace{joint.before});
    for (const ActorId server : joint.servers) {
        client.execute(StartServers{{server.server()}});
        if (server != joint.servers.back()) client.runAtOnce(letPass(pause));
    }
    client.seek(joint.before.step + 1);
    // Play alone would stop at the election, before the later servers have joined.
    client.runStatement(letPass(usec(pause.us * std::ssize(joint.servers))));
}

}  // namespace

void offerStartsInOrder(Shell& shell) {
    QObject::connect(&shell, &Shell::refreshed, &shell, [&shell] {
        const std::optional<JointStart> joint = jointStartIn(shell.progress(), *shell.bench.feed.view());
        if (!joint || shell.isOpening() || shell.mode.layout().home) return shell.messages.withdraw(kStartOrder);
        const QString text =
            QCoreApplication::translate("Shell", "The run was paused, so %1 started at the same moment.")
                .arg(actorsText(joint->servers, shell.progress().myIds));
        const UserMessage::Offer replay{QCoreApplication::translate("Shell", "Replay one after the other"),
                                        [&shell, joint] { replayInOrder(shell.bench.client, *joint); }};
        shell.messages.post({.owner = kStartOrder, .text = text, .offers = {replay}});
    });
}

}  // namespace zab
