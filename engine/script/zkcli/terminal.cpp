// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/zkcli/terminal.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/split.h"
#include "engine/script/zkcli/shell_line.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/ops/reconfig.h"

#include <algorithm>

namespace zab::zkcli {
namespace {

/// Enough to open a session or to end a closed client's threads, and too short for any timeout.
constexpr SimTime kShortWait = msec(150);

bool canSend(const ClientView* client) {
    using enum ClientState;
    return client && (client->state == Connecting || client->state == Connected || client->state == ReadOnly);
}

/// On several machines, all servers have the default port, and a host such as "zk2" tells them apart.
ServerId serverOfHost(const std::string& address, const ClusterView& view) {
    const std::size_t colon = address.find(':');
    if (colon != std::string::npos && address.substr(colon + 1) != std::to_string(kFirstClientPort)) return {};
    const auto line = parseShellLine("echo ruok | nc " + address.substr(0, colon) + " 2181");
    return line ? serverOf(*line, view.myIds, static_cast<int>(view.servers.size())) : ServerId();
}

/// It is one address, and not that of some machine with the default port.
bool namesOneServer(const std::string& hosts, const ClusterView& view) {
    const std::string address = lowered(hosts.substr(0, hosts.find('/')));
    return hosts.find(',') == std::string::npos && (!address.ends_with(":2181") || serverOfHost(address, view));
}

/// A run saves a reconfig by the names of its servers, which keep their simulated addresses. Returns why it cannot.
Phrase nameServersIn(ops::Reconfig& change, const ClusterView& view) {
    for (std::string* list : {&change.joining, &change.leaving, &change.members}) {
        std::map<ServerId, bool> observes;
        for (const std::string_view item : ops::Reconfig::items(*list)) {
            const std::string_view key = item.substr(0, item.find('='));
            const std::optional<std::int64_t> id = wholeNumber(key.substr(key.find_last_of(". ") + 1));
            const ServerId server = id ? view.myIds.find(*id) : ServerId();
            if (!server) return say::zkCliCannotSave;
            if (!serverIn(view, server)) return say::isNotRunning(server);
            observes[server] = list != &change.leaving && lowered(item).find(":observer") != std::string::npos;
        }
        if (observes.empty() && !list->empty()) return say::zkCliCannotSave;
        list->clear();
        for (const bool observers : {false, true})
            for (const auto& [server, isObserver] : observes)
                if (isObserver == observers)
                    list->append(list->empty() ? "" : ",")
                        .append(std::to_string(server.value))
                        .append(observers ? ":observer" : "");
    }
    change.byNumbers = true;
    return {};
}

StatementBody runFor(SimTime time) {
    RunUntil run;
    run.time = time;
    return run;
}

StatementBody runToReply(ClientId client) {
    RunUntil run;
    run.what = RunUntil::What::Expected;
    run.expect = Expect(that::Unanswered{.client = client, .wanted = false});
    run.goal = toString(client) + " reply";
    return run;
}

/// Lets the packets in flight arrive, except on slow or cut links.
std::optional<StatementBody> runOneHop(const ClusterView& view) {
    SimTime longest;
    for (const PacketView& packet : view.packets) {
        const bool isPing = packet.type == MessageType::Ping || packet.type == MessageType::ClientPing;
        const SimTime left = std::max(packet.due - view.now, usec(1));
        if (!isPing && !packet.held && left < kShortWait) longest = std::max(longest, left);
    }
    return longest.us > 0 ? std::optional(runFor(longest)) : std::nullopt;
}

}  // namespace

ServerId serverAt(std::string_view hosts, const ClusterView& view) {
    const std::string host = lowered(hosts.substr(0, hosts.find_first_of(",/")));
    if (const ServerId named = host.empty() ? ServerId() : serverOfHost(host, view)) return named;
    for (const ServerView& server : view.servers) {
        const std::string port = ':' + std::to_string(kFirstClientPort + server.id.value - 1);
        if (host.ends_with(port) || host == lowered(view.myIds.inLines(toString(server.id)))) return server.id;
    }
    return {};
}

std::vector<ClientId> Terminal::clientsAt(const std::string& address, const ClusterView& view) const {
    const ServerId server = serverAt(address, view);
    const auto shows = [&](const ClientView& client, const std::string& own) {
        // Without an address, zkCli.sh takes the default port. A tutorial may have configured another.
        if (own.empty()) return server == ServerId{1} || client.server == server;
        const bool areSingle = namesOneServer(address, view) && namesOneServer(own, view);
        return own == address || (areSingle && serverAt(own, view) == server);
    };
    std::vector<ClientId> clients;
    for (const auto& [id, prompt] : m_prompts)
        if (const ClientView* client = clientIn(view, id); client && shows(*client, prompt.address))
            clients.insert(clients.begin(), id);
    return clients;
}

// Only the number tells terminals with one address apart. It never goes back, but a tutorial may leave commands out.
ClientId Terminal::clientAt(const Invocation& invocation, ClientId preferred, const ClusterView& view) const {
    std::vector<ClientId> clients = clientsAt(invocation.address, view);
    if (clients.empty()) return {};
    std::stable_partition(clients.begin(), clients.end(), [preferred](ClientId one) { return one == preferred; });
    if (!invocation.promptNumber) return clients.front();
    constexpr std::int64_t kWentBack = INT64_MAX;
    const auto leftOut = [&](ClientId one) {
        const std::int64_t missing = *invocation.promptNumber - m_prompts.at(one).number;
        return missing < 0 ? kWentBack : missing;
    };
    const ClientId closest = std::ranges::min(clients, {}, leftOut);
    if (leftOut(closest) == 0) return closest;
    if (m_hasJustStarted && clients.front() == m_client) return m_client;
    const bool isCounting = clients.front() == preferred && m_prompts.at(preferred).number > 0;
    if (isCounting && leftOut(preferred) != kWentBack) return preferred;
    // Some tutorials write 0 in every prompt, so only a count that had begun can start over.
    const bool startsOver = invocation.promptNumber == 0 && m_prompts.at(closest).number > 1;
    return startsOver ? ClientId() : closest;
}

void Terminal::followPrompt(const Invocation& invocation, const ClusterView& view) {
    using enum Invocation::Kind;
    m_hasJustStarted = invocation.kind == Start;
    if (m_hasJustStarted) m_prompts[m_client] = {invocation.argument};
    if (invocation.kind == Connect && !invocation.argument.empty()) m_prompts[m_client].address = invocation.argument;
    if (!m_hasJustStarted && !invocation.address.empty()) {
        Prompt& own = m_prompts[m_client];
        if (own.address.empty()) own.address = invocation.address;
        const std::int64_t number = invocation.promptNumber.value_or(own.number);
        for (const ClientId other : clientsAt(invocation.address, view))
            if (other != m_client && m_prompts.at(other).number == number && !m_quitters.contains(other))
                note(say::zkCliSamePrompt(other, m_client));
        own.number = number + 1;
    }
    if (invocation.kind == Quit && knowsPromptOf(m_client)) m_prompts[m_client].number = 0;
}

void Terminal::begin(Invocation invocation, ConnectClient who, const ClusterView& view) {
    if (std::exchange(m_client, who.client) != who.client) note(say::zkCliRunsAs(m_client));
    m_printsWatches.emplace(m_client, true);
    followPrompt(invocation, view);
    if (runLocally(invocation)) return;
    if (const auto* asked = invocation.request.as<ops::Reconfig>()) {
        ops::Reconfig change = *asked;
        if (Phrase why = nameServersIn(change, view); !why.empty()) return note(std::move(why));
        invocation.request = change;
    }
    m_text = invocation.text;
    m_connect = who;
    const std::string address = knowsPromptOf(m_client) ? m_prompts.at(m_client).address : std::string();
    if (const ServerId named = serverAt(address, view)) {
        m_connect.server = named;
        m_connect.isOnly = namesOneServer(address, view);
    }
    const ClientView* client = clientIn(view, m_client);
    if (client && isRealClient(m_client)) note(say::isRealClient(m_client));
    else if (client && client->frozen) note(say::isFrozen(m_client));
    else plan(invocation, client);
}

/// Returns false if the command needs a server. A redo becomes the command that it repeats.
bool Terminal::runLocally(Invocation& invocation) {
    using enum Invocation::Kind;
    std::map<std::int64_t, std::string>& history = m_histories[m_client];
    if (invocation.kind == Start) history.clear();
    // A tutorial may leave commands out, or write 0 in every prompt.
    const std::int64_t number =
        std::max(invocation.promptNumber.value_or(0), history.empty() ? 0 : history.rbegin()->first + 1);
    if (invocation.kind == Redo) {
        const auto earlier = history.find(wholeNumber(invocation.argument).value_or(-1));
        const auto again = earlier != history.end() ? parseInvocation(earlier->second) : std::nullopt;
        if (!again) {
            m_output.push_back({"Command index out of range", Printed::Kind::Error});
            return true;
        }
        invocation = *again;
        note(say::zkCliRedoes(invocation.text));
    }
    if (invocation.kind != Start) history[number] = invocation.text;
    for (const Phrase& remark : invocation.remarks)
        m_output.push_back({remark, remark.id == PhraseId::None ? Printed::Kind::Error : Printed::Kind::Note});
    if (invocation.kind == History) {
        constexpr std::int64_t kListed = 11;
        for (auto one = history.upper_bound(number - kListed); one != history.end(); ++one)
            m_output.push_back({std::to_string(one->first) + " - " + one->second});
    } else if (invocation.kind == PrintWatches) {
        bool& isOn = m_printsWatches[m_client];
        if (invocation.argument.empty()) m_output.push_back({isOn ? "printwatches is on" : "printwatches is off"});
        else isOn = invocation.argument == "on";
    } else {
        return invocation.kind == Invalid || invocation.kind == Remark;
    }
    return true;
}

void Terminal::plan(const Invocation& invocation, const ClientView* client) {
    using Kind = Invocation::Kind;
    using enum Step;
    const auto add = [this](std::initializer_list<Step> steps) { m_steps.insert(m_steps.end(), steps); };
    const bool startsAgain = m_quitters.erase(m_client) > 0;
    const bool isNew = startsAgain || !client || client->state == ClientState::NotConnected;
    if (invocation.kind == Kind::Quit) m_quitters.insert(m_client);
    if (invocation.kind != Kind::Call && canSend(client)) add({Close, Await, Linger});
    if (invocation.kind == Kind::Start || invocation.kind == Kind::Connect) {
        add({Connect, Linger, CheckConnection});
    } else if (invocation.kind == Kind::Call && (isNew || canSend(client))) {
        if (!canSend(client)) add({Connect, Linger});
        m_exchange.emplace(invocation);
        // Two more hops bring a COMMIT to the other servers, and their notifications to the watching clients.
        add({Send, Settle, Settle});
    } else if (!canSend(client) && invocation.kind != Kind::Quit) {
        m_output.push_back({"Not connected", Printed::Kind::Error});
        note(say::zkCliNoSession(m_client));
    }
}

std::optional<Statement> Terminal::next(const ClusterView& view) {
    if (awaitsReply(view)) return Statement{0, m_text, runToReply(m_client)};
    if (hasSent()) interrupt(view);
    while (!m_steps.empty()) {
        const Step step = m_steps.front();
        if (step != Step::Send || !m_exchange) m_steps.pop_front();
        if (auto what = take(step, view)) return Statement{0, m_text, std::move(*what)};
    }
    return std::nullopt;
}

std::optional<StatementBody> Terminal::take(Step step, const ClusterView& view) {
    switch (step) {
        case Step::Close: return Command(CloseClient{m_client});
        case Step::Connect: return Command(m_connect);
        case Step::Await: return runToReply(m_client);
        case Step::Linger: return runFor(kShortWait);
        case Step::Send: return send();
        case Step::Settle: return runOneHop(view);
        case Step::CheckConnection:
            if (const ClientView* client = clientIn(view, m_client); client && client->state == ClientState::Connecting)
                note(say::zkCliStillConnecting(m_client));
    }
    return std::nullopt;
}

std::optional<StatementBody> Terminal::send() {
    if (!m_exchange) return std::nullopt;
    const Request request = m_exchange->request();
    if (request.op() != OpCode::Auth) m_sent.push_back({m_client, std::move(*m_exchange)});  // addauth does not wait
    m_exchange.reset();
    return Command(ClientCall{m_client, request});
}

bool Terminal::awaitsReply(const ClusterView& view) const {
    const ClientView* client = clientIn(view, m_client);
    return hasSent() && client && client->outstanding > 0 && !client->frozen;
}

bool Terminal::observe(const Event& e, const Trace& trace, const ClusterView& view) {
    if (const Command* command = trace.command(e);
        command && hasSent() && m_sent.back().command == kNoEvent &&
        *command == Command(ClientCall{m_client, m_sent.back().exchange.request()}))
        m_sent.back().command = e.id;
    const auto printsWatches = m_printsWatches.find(e.actor.client());
    if (printsWatches == m_printsWatches.end()) return false;
    const ClientId client = printsWatches->first;
    if (e.kind == EventKind::ClientEventQueued && printsWatches->second) {
        if (client != m_client || m_printsWatches.size() > 1) note(say::zkCliOtherClient(client));
        m_output.push_back({watcherText(fields::Watch{e}.type(), trace.text(e.text))});
    }
    if (e.kind != EventKind::ClientRequest && e.kind != EventKind::ClientReply)
        return e.kind == EventKind::ClientWatchEvent;
    const std::int64_t xid = fields::Call{e}.xid();
    const auto sent = std::ranges::find_if(m_sent, [&](const Sent& s) { return s.client == client && s.xid == xid; });
    if (sent != m_sent.end()) {
        const bool isCurrent = sent->isCurrent;
        const std::size_t printed = m_output.size();
        // A new request with the same xid means that the client has crashed and started again.
        if (e.kind == EventKind::ClientReply) receive(std::move(*sent), e, view);
        m_sent.erase(sent);
        if (e.kind == EventKind::ClientReply) return isCurrent || m_output.size() > printed;
    }
    if (e.kind == EventKind::ClientRequest && hasSent() && e.cause == m_sent.back().command && !m_sent.back().xid)
        m_sent.back().xid = xid;
    return e.kind == EventKind::ClientReply && fields::Call{e}.op() == OpCode::CloseSession &&
           fields::Call{e}.error() == ErrorCode::Ok && !m_steps.empty();
}

void Terminal::receive(Sent sent, const Event& e, const ClusterView& view) {
    const ClientView* client = clientIn(view, sent.client);
    const Reply* reply = client ? client->replies.find(e.time, fields::Call{e}.xid()) : nullptr;
    if (!reply) return note(say::zkCliReplyIsGone(sent.client));
    Output output;
    sent.exchange.receive(*reply, output);
    if (sent.client != m_client && !output.empty()) note(say::zkCliOtherClient(sent.client));
    m_output.insert(m_output.end(), output.begin(), output.end());
    if (reply->error == ErrorCode::ConnectionLoss) note(say::zkCliNoConnection(sent.client));
    if (reply->error == ErrorCode::ConnectionLoss && client->hosts.size() == 1 && view.servers.size() > 1)
        note(say::zkCliKeepsTo(sent.client, client->hosts.front()));
    if (reply->error == ErrorCode::ReconfigDisabled) note(say::zkCliReconfigIsOff);
    if (reply->error == ErrorCode::NoAuth && fields::Call{e}.op() == OpCode::Reconfig)
        note(say::zkCliReconfigNeedsSuper);
    if (sent.isCurrent && !sent.exchange.isDone()) m_exchange = std::move(sent.exchange);
}

void Terminal::interrupt(const ClusterView& view) {
    const ClientView* client = clientIn(view, m_client);
    if (hasSent() && client && client->frozen) note(say::isFrozen(m_client));
    if (hasSent() && client && client->state == ClientState::Dead) note(say::clientIsDead(m_client));
    const bool isInFlight = hasSent() && m_sent.back().xid && client && client->outstanding > 0;
    if (isInFlight && !m_sent.back().exchange.invocation().isRecursive)
        note(say::zkCliReplyComesLater(m_client, m_text));
    else if (hasSent() || m_exchange || std::ranges::count(m_steps, Step::Connect) > 0)
        note(say::zkCliInterrupted(m_text));
    if (isInFlight) m_sent.back().isCurrent = false;
    else if (hasSent()) m_sent.pop_back();
    m_exchange.reset();
    m_steps.clear();
}

void Terminal::rewind(EventId first) {
    if (hasSent() && m_sent.back().command >= first) interrupt({});
    m_sent.remove_if([first](const Sent& sent) { return sent.command >= first; });
}

void Terminal::forgetClients() {
    m_client = {};
    m_printsWatches.clear();
    m_quitters.clear();
    m_prompts.clear();
    m_histories.clear();
}

}  // namespace zab::zkcli
