// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/second_try.h"

#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

#include <algorithm>

namespace zab {
namespace {

constexpr const char* kSecondTry = "second try";

template <class Action>
concept NamesPacket = requires(Action action) { action.sequence; };

bool commitsThrough(const ClusterView& view, ServerId id) {
    const ServerView* server = serverIn(view, id);
    return server && server->canCommit;
}

/// Whether the server still follows a leader that is cut off, although the server's own side has a quorum.
bool awaitsOwnLeader(const ClusterView& view, const ServerView& server) {
    const ServerView* leader = serverIn(view, server.leader);
    return server.serving && !server.canCommit && server.reachesQuorum && leader && !leader->reachesQuorum;
}

/// The first cut of that server's links since anything was healed. kNoEvent if there is none.
EventId recentCutOf(const Trace& trace, ServerId server) {
    EventId cut = kNoEvent;
    for (const Event* e = trace.lastMoment(EventKind::Command, trace.size()); e; e = trace.lastMoment(e->kind, e->id)) {
        const Command* command = trace.command(*e);
        if (!command || std::get_if<HealAll>(command) || std::get_if<HealLink>(command)) break;
        // A packet has another number in a replay.
        if (std::visit([](const auto& one) { return NamesPacket<decltype(one)>; }, *command)) break;
        const auto* link = std::get_if<CutLink>(command);
        if (std::get_if<Partition>(command) || (link && (link->a.server() == server || link->b.server() == server)))
            cut = e->id;
    }
    return cut;
}

Command withClientAt(Command command, const ConnectClient& connect) {
    auto* partition = std::get_if<Partition>(&command);
    for (std::size_t side = 0; partition && side < partition->sides.size(); ++side) {
        if (std::ranges::count(partition->sides[side], connect.server) == 0) continue;
        partition->clients.resize(partition->sides.size());
        partition->clients[side].push_back(connect.client);
    }
    return command;
}

}  // namespace

SecondTry::SecondTry(Shell& shell, Requests& requests) : QObject(&shell), m_shell(shell), m_requests(requests) {
    const auto forget = [this] {
        m_retry.reset();
        m_shell.messages.withdraw(kSecondTry);
    };
    connect(&shell.bench.client, &LabClient::asked, this, forget);
    connect(&shell.bench.client, &LabClient::runOpened, this, forget);
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, &SecondTry::skipToLeader, Qt::QueuedConnection);
}

void SecondTry::send(const RequestPlan& plan) {
    // Preparing a request that a challenge refuses would cost moves and time.
    if (const auto& attempt = m_shell.progress().attempt; attempt && !attempt->refusal(plan.request).empty())
        return m_requests.send({plan.request});
    const bool isReplayed = connectBeforeCut(plan);
    for (std::size_t i = isReplayed ? 1 : 0; i < plan.preparation.size(); ++i) m_requests.prepare(plan.preparation[i]);
    std::vector<Command> commands{plan.request};
    if (plan.rival) commands.push_back(*plan.rival);
    m_requests.send(commands);
    if (!isReplayed) return offerRetry(plan);
    const auto& connect = std::get<ConnectClient>(plan.preparation.front().front());
    const QString text = tr("%1 cannot open a session while it is cut off, so %2 was connected before the cut.")
                             .arg(actorText(connect.server, m_shell.bench.feed.myIds()), actorText(connect.client));
    m_shell.messages.post({.owner = kSecondTry, .text = text, .isForClass = true});
}

void SecondTry::offerRetry(const RequestPlan& plan) {
    const ClusterView& view = *m_shell.bench.feed.view();
    const auto* call = std::get_if<ClientCall>(&plan.request);
    if (!call || !isWrite(call->request.op()) || view.traffic.isOn) return;
    const ClientView* client = clientIn(view, call->client);
    const ServerView* server =
        serverIn(view, client ? client->server : std::get<ConnectClient>(plan.preparation.front().front()).server);
    if (!server || !awaitsOwnLeader(view, *server)) return;
    const auto retry = [this, again = *call] {
        m_shell.bench.client.pause();
        m_retry = again;
        m_action = m_shell.bench.client.currentAction();
        m_retryDeadline = m_shell.bench.feed.view()->now + sec(60);
    };
    m_shell.messages.post(
        {.owner = kSecondTry,
         .text = tr("%1's side has not elected its own leader yet.").arg(actorText(server->id, view.myIds)),
         .offers = {{tr("Write again after the election"), retry}}});
}

bool SecondTry::connectBeforeCut(const RequestPlan& plan) {
    const ClusterView& view = *m_shell.bench.feed.view();
    const auto* call = std::get_if<ClientCall>(&plan.request);
    // A challenge takes no move in the past.
    if (!call || clientIn(view, call->client) || view.traffic.isOn || m_shell.progress().attempt) return false;
    if (plan.preparation.front().size() != 1) return false;
    const auto& connect = std::get<ConnectClient>(plan.preparation.front().front());
    const ServerView* server = serverIn(view, connect.server);
    if (!server || !server->serving || server->canCommit) return false;
    if (isWrite(call->request.op()) && awaitsOwnLeader(view, *server)) return false;
    const EventId cut = recentCutOf(m_shell.bench.feed.trace(), server->id);
    if (cut > 0) replayFrom(cut, connect);
    return cut > 0;
}

void SecondTry::replayFrom(EventId cut, ConnectClient connect) {
    const Trace& trace = m_shell.bench.feed.trace();
    std::vector<std::pair<Command, SimTime>> actions;  // each with the time until the next
    SimTime next = m_shell.bench.feed.view()->now;
    EventId end = trace.size();
    for (const Event* e = trace.lastMoment(EventKind::Command, trace.size()); e && e->id >= cut;
         e = trace.lastMoment(e->kind, e->id)) {
        // The random delays differ in the replay, so an action that had its result gets a little more time for it.
        const Verdict* verdict = trace.lastVerdict(std::exchange(end, e->id));
        const SimTime slack = verdict && verdict->isResult && verdict->time > e->time ? msec(10) : SimTime();
        if (const Command* command = trace.command(*e); command)
            actions.emplace(actions.begin(), withClientAt(*command, connect), next - e->time + slack);
        next = e->time;
    }
    LabClient& client = m_shell.bench.client;
    client.post(BeginAction{client.currentAction()});
    client.seekToEvent(cut - 1);
    connect.sameSide = false;
    client.execute(connect);
    client.runAtOnce(letPass(msec(150)));
    for (const auto& [command, pause] : actions) {
        client.execute(command);
        if (pause.us > 0) client.runAtOnce(letPass(pause));
    }
}

void SecondTry::skipToLeader() {
    if (!m_retry || m_shell.bench.feed.waits()) return;
    const ClientCall retry = *m_retry;
    m_shell.bench.client.resumeAction(m_action);
    const ClusterView& view = *m_shell.bench.feed.view();
    const ClientView* client = clientIn(view, retry.client);
    const bool isLost = !client || !RequestPlanner::takesCalls(*client) || view.now >= m_retryDeadline;
    if (isLost || (client->connected && commitsThrough(view, client->server))) return m_requests.send({retry});
    m_shell.bench.client.post(RunStatement{letPass(msec(500)), {}, true});
}

}  // namespace zab
