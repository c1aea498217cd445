// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/zkcli_driver.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/plans/request_plan.h"
#include "ui/models/lens/lens.h"

#include <algorithm>

namespace zab {

ZkCliDriver::ZkCliDriver(const Workbench& bench) : m_bench(bench) {
    connect(&bench.client, &LabClient::asked, this, [this] { m_userActed = true; });
    connect(&bench.client, &LabClient::scriptChanged, this, [this] { m_terminal.forgetClients(); });
    connect(&bench.client, &LabClient::startedOver, this, [this] { m_terminal.forgetClients(); });
    connect(&bench.client, &LabClient::runOpened, this, [this] {
        m_terminal.rewind(0);
        if (isBusy()) interrupt();
    });
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId first) {
        m_terminal.rewind(first);
        m_mustStop = m_mustStop || m_userActed;
    });
    connect(&bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        using enum Notice::Kind;
        const bool isRefused = notice.kind == Refused && (m_state == State::Commanding || !m_userActed);
        if (isRefused || notice.kind == Stopped || notice.kind == BrokenPromise) m_mustStop = true;
    });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &ZkCliDriver::onBatch);
}

const ClientView* ZkCliDriver::currentClient() const {
    const ClusterView& view = *m_bench.feed.view();
    const ClientView* selected = clientIn(view, m_bench.lens.selection().client);
    return selected ? selected : clientIn(view, m_terminal.client());
}

const DataTree* ZkCliDriver::tree() const {
    const ClientView* client = currentClient();
    const auto& servers = m_bench.feed.view()->servers;
    const auto best = std::ranges::max_element(servers, {}, [client](const ServerView& s) {
        return std::tuple(isRunning(s), client && client->server == s.id, s.lastProcessed);
    });
    return best == servers.end() ? nullptr : &best->tree;
}

ClientId ZkCliDriver::clientOfPrompt(const zkcli::Invocation& invocation) const {
    const ClusterView& view = *m_bench.feed.view();
    const ServerId server = zkcli::serverAt(invocation.address, view);
    if (!server) return {};
    const ClientView* current = currentClient();
    if (const ClientId known = m_terminal.clientAt(invocation, current ? current->id : ClientId(), view)) return known;
    // A client that has shown no prompt yet is the terminal of the default port, or of the server that it is connected
    // to.
    const auto fits = [&](const ClientView& one, bool isAnywhere) {
        return !m_terminal.knowsPromptOf(one.id) && !isRealClient(one.id) && (isAnywhere || one.server == server);
    };
    if (current && fits(*current, server == ServerId{1})) return current->id;
    for (const ClientView& one : view.clients)
        if (fits(one, false) && one.connected && RequestPlanner::takesCalls(one) && !view.traffic.has(one.id))
            return one.id;
    return RequestPlanner::newClient(view);
}

ConnectClient ZkCliDriver::chooseClient(const zkcli::Invocation& invocation) {
    using Kind = zkcli::Invocation::Kind;
    const ClientView* client = currentClient();
    if (const ClientId named = clientOfPrompt(invocation)) {
        if (client && client->id != named && m_bench.lens.selection().client) m_bench.lens.select({});
        return {named, {}, {}};
    }
    // Starting zkCli while it is running means a second terminal.
    const bool isSecond = invocation.kind == Kind::Start && client && RequestPlanner::takesCalls(*client);
    if (client && !isSecond) return {client->id, {}, {}};
    if (m_bench.lens.selection().client) m_bench.lens.select({});
    RequestPlanner planner(*m_bench.feed.view(), m_bench.lens.selection().server);
    const bool connects = invocation.kind == Kind::Start || invocation.kind == Kind::Connect;
    const RequestPlan plan = connects ? planner.callByNewClient({}) : planner.call({});
    if (plan.preparation.front().empty()) return {std::get<ClientCall>(plan.request).client, {}, {}};
    return std::get<ConnectClient>(plan.preparation.front().front());
}

void ZkCliDriver::start(const zkcli::Invocation& invocation, bool hurries, ClientId client) {
    const ClusterView& view = *m_bench.feed.view();
    const ConnectClient who = client ? ConnectClient{client, {}, {}} : chooseClient(invocation);
    emit started(who.client, QString::fromStdString(invocation.text));
    // Play pauses after any request, unless there is more to watch.
    const auto isActive = [](const ClientView& one) { return one.loading || isRealClient(one.id); };
    m_resumesPlay =
        m_bench.feed.progress().playing && (view.traffic.isOn || std::ranges::any_of(view.clients, isActive));
    m_hurries = hurries || invocation.isRecursive;
    m_mustStop = false;
    m_bench.client.endAction();
    m_action = m_bench.client.currentAction();
    m_terminal.begin(invocation, who, view);
    proceed();
}

void ZkCliDriver::hurry() {
    const bool isSlow = !std::exchange(m_hurries, true) && m_state == State::AwaitingReply;
    if (isSlow && !m_userActed && m_terminal.awaitsReply(*m_bench.feed.view())) proceed();
}

bool ZkCliDriver::observe(const Event& e) {
    if (!m_terminal.client()) return false;
    const ClusterView& view = *m_bench.feed.view();
    const bool isReported = m_terminal.observe(e, m_bench.feed.trace(), view);
    flush();
    // The replies of traffic and of repeated lookups would scroll the output away.
    const auto repeatsLookups = [&e](const CapClientView& one) {
        return one.id == e.actor.client() && one.every.us > 0;
    };
    return isReported || view.traffic.has(e.actor.client()) || std::ranges::any_of(view.cap.clients, repeatsLookups);
}

void ZkCliDriver::onBatch() {
    if (!isBusy() || m_bench.feed.waits()) return;
    const Progress& progress = m_bench.feed.progress();
    const bool isPausedByUser = std::exchange(m_userActed, false) && !progress.playing;
    if (m_mustStop || isPausedByUser) {
        if (!progress.goal.empty()) m_bench.client.post(Cancel{});
        return interrupt();
    }
    // A client under load always has another request open, so the engine would not stop at this reply.
    const bool hasReply = m_state == State::AwaitingReply && !m_terminal.awaitsReply(*m_bench.feed.view());
    if (hasReply && !progress.goal.empty()) m_bench.client.post(Cancel{});
    else if (m_state == State::Commanding || !progress.playing || progress.goal.empty()) proceed();
}

void ZkCliDriver::proceed() {
    constexpr Pacing kFast{Pacing::Mode::Events, 200};
    const ClusterView& view = *m_bench.feed.view();
    const std::optional<Statement> statement = m_terminal.next(view);
    flush();
    if (!statement) {
        m_state = State::Idle;
        if (m_resumesPlay) m_bench.client.post(Play{});
        m_bench.client.endAction();
        return;
    }
    if (std::holds_alternative<Command>(statement->what)) m_state = State::Commanding;
    else m_state = m_terminal.awaitsReply(view) ? State::AwaitingReply : State::Playing;
    const bool isWatched = m_state == State::AwaitingReply && !m_hurries;
    m_bench.client.resumeAction(m_action);
    m_bench.client.runStatement(*statement, isWatched ? std::nullopt : std::optional(kFast));
    m_userActed = false;
}

void ZkCliDriver::interrupt() {
    m_terminal.interrupt(*m_bench.feed.view());
    m_state = State::Idle;
    flush();
    emit interrupted();
}

void ZkCliDriver::flush() {
    for (const zkcli::Printed& text : m_terminal.takeOutput()) emit printed(text);
}

}  // namespace zab
