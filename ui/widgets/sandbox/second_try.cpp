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
concept NamesPacket = requires(Action action) {
    action.sequence;
};

Statement letPass(SimTime duration) {
    RunUntil run;
    run.time = duration;
    return {0, {}, run};
}

bool commitsThrough(const ClusterView& view, ServerId id) {
    const ServerView* server = serverIn(view, id);
    return server && server->canCommit;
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
    for (const std::vector<Command>& commands : plan.preparation) m_requests.prepare(commands);
    m_requests.send({plan.request});
    offer(plan);
}

void SecondTry::offer(const RequestPlan& plan) {
    const ClusterView& view = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    const auto* call = std::get_if<ClientCall>(&plan.request);
    if (!call || view.traffic.isOn) return;
    const ClientView* client = clientIn(view, call->client);
    const ConnectClient connect = client ? ConnectClient{client->id, client->server, {}}
                                         : std::get<ConnectClient>(plan.preparation.front().back());
    const ServerView* server = serverIn(view, connect.server);
    if (!server || !server->serving || commitsThrough(view, server->id)) return;
    const QString name = actorText(server->id, view.myIds);
    UserMessage message{.owner = kSecondTry, .text = {}, .takesRoom = true};
    if (isWrite(call->request.op()) && server->reachesQuorum && !serverIn(view, server->leader)->reachesQuorum) {
        message.text = tr("%1's side has not elected its own leader yet.").arg(name);
        message.offers.push_back({tr("Write again after the election"), [this, retry = *call] {
                                      m_shell.bench.client.pause();
                                      m_retry = retry;
                                      m_action = m_shell.bench.client.currentAction();
                                      m_retryDeadline = m_shell.bench.feed.view()->now + sec(60);
                                  }});
    } else if (const EventId cut = recentCutOf(trace, server->id); !client && cut > 0) {
        message.text = tr("%1 had no client for this request, and cannot open a session now.").arg(name);
        message.offers.push_back(
            {tr("Connect %1 before the cut").arg(actorText(connect.client)),
             [this, cut, end = trace.size(), connect, plan] { connectBefore(cut, end, connect, plan); }});
    }
    m_shell.messages.post(std::move(message));
}

void SecondTry::connectBefore(EventId cut, EventId end, ConnectClient connect, const RequestPlan& plan) {
    const Trace& trace = m_shell.bench.feed.trace();
    std::vector<std::pair<Command, SimTime>> actions;  // each with the time until the next
    SimTime next = m_shell.bench.feed.view()->now;
    for (const Event* e = trace.lastMoment(EventKind::Command, trace.size()); e && e->id >= cut;
         e = trace.lastMoment(e->kind, e->id)) {
        if (const Command* command = trace.command(*e); command && e->id < end)
            actions.emplace(actions.begin(), withClientAt(*command, connect), next - e->time);
        next = e->time;
    }
    LabClient& client = m_shell.bench.client;
    client.seekToEvent(cut - 1);
    connect.sameSide = false;
    m_requests.prepare({connect});
    for (const auto& [command, pause] : actions) {
        client.execute(command);
        if (pause.us > 0) client.runAtOnce(letPass(pause));
    }
    m_requests.send({plan.request});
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
