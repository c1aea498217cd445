// SPDX-License-Identifier: GPL-3.0-or-later
// The SendThread: which server, when to give up, when to ping, what comes first on a new connection (ClientCnxn.SendThread, §7.4).
#include "engine/zookeeper/client/client.h"
#include "engine/zookeeper/ops/watches.h"

#include <algorithm>

namespace zab {
namespace {

constexpr SimTime kCleanup = msec(100);   // ClientCnxnSocketNIO.cleanup

}  // namespace

void Client::connect(SimTime now, ServerId server, SimTime timeout, Effects& out) {
    const bool linked = isLinked();
    if (linked) out.send(m_server, m_connection, Disconnect{});
    if (linked && !m_closing) out.note(EventKind::ClientDisconnected, {m_session.value, m_lastZxid.value}, m_server);
    if (linked || m_cleanups > 0 || m_closing) tellLoss(now, out);   // moved to another server: the session goes along
    if (m_closing || (m_cleanups > 0 && !isAlive())) {   // a new handle; the old one gives up
        if (isAlive()) endForGood(now, State::Closed, 0, out);
        sendThreadEnds(now, out);
    }
    m_cleanups = 0;
    if (m_stopped || m_state == State::AuthFailed) m_recipes.endWaits(now, m_id, out);
    if (!isAlive() || m_state == State::Idle) startAnew(server, timeout, out);
    else if (timeout.us > 0) m_wanted = timeout;
    if (!m_only && server.value > m_addresses) shuffleHosts(server);   // that server is newer than the handle
    if (server) m_hosts.goTo(server);
    m_server = server ? server : m_hosts.next().server;
    out.fromInput();
    open(now, out);
}

// A new handle remembers nothing of the one before: no session, no zxid, no watches. Its EventThread is a new one; the old one still
// calls whom it has in its queue, and then ends (ClientCnxn.EventThread.run).
void Client::startAnew(ServerId server, SimTime timeout, Effects& out) {
    if (!m_events.idle()) m_oldEvents.push_back(m_events);
    const SimTime callbackTime = m_events.callbackTime();
    m_events = {};
    m_events.setCallbackTime(callbackTime);
    armCallbacks(out);
    m_session = {};
    m_lastZxid = {};
    m_nextXid = 1;
    m_lastXid = m_writtenXid = 0;
    m_watches = {};
    m_auth.clear();
    m_primed = m_stopped = m_hasSeenWriter = false;
    m_retryDelay = kFirstRetry;
    shuffleHosts(server);
    m_wanted = m_negotiated = timeout.us > 0 ? timeout : m_usual;
}

void Client::shuffleHosts(ServerId first) {
    m_addresses = m_only ? 1 : m_servers;
    if (m_only) m_hosts.replace({m_only}, {});
    else m_hosts = HostProvider(m_servers, first, m_random);
}

void Client::keepTo(ServerId server) {
    if (std::exchange(m_only, server) != server) shuffleHosts(server);
}

void Client::open(SimTime now, Effects& out) {
    ++m_connection;
    m_state = State::Connecting;
    m_lastHeard = m_lastSend = now;
    out.note(EventKind::ClientConnecting, {m_session.value, m_lastZxid.value, m_wanted.us / 1000}, m_server);
    const SessionId session = m_hasSeenWriter ? m_session : SessionId();
    Handshake handshake{m_lastZxid, static_cast<std::int32_t>(m_wanted.us / 1000), session, passwordOf(session), m_canBeReadOnly};
    out.send(m_server, m_connection, ClientPacket{MessageType::ClientConnect, std::make_shared<ConnectRequest>(std::move(handshake), "10.0.0." + std::to_string(m_id.value))});
    arm(now, now + connectTimeout(), out);
}

// The handle is of no use any more. Its SendThread cleans up so many times, and ends.
void Client::endForGood(SimTime now, State state, int cleanups, Effects& out) {
    m_state = state;
    m_closing = false;
    m_load = {};
    cleanUp(now, cleanups, out);
}

// SendThread.cleanup closes the socket and sleeps; whoever waits for an answer is told behind that.
void Client::cleanUp(SimTime now, int times, Effects& out) {
    m_cleanups = times;
    arm(now, times > 0 ? now + kCleanup : kNever, out);
}

void Client::cleanedUp(SimTime now, Effects& out) {
    tellLoss(now, out);
    if (--m_cleanups > 0) return arm(now, now + kCleanup, out);
    if (m_closing) endForGood(now, State::Closed, 0, out);   // SendThread.run does not connect again only to close
    if (isAlive()) tryNext(now, out);
    else sendThreadEnds(now, out);
}

// Whatever has no answer has lost its connection, written or not. Numbers are given when a call is written (ClientCnxnSocketNIO.doIO):
// they go on behind the last one that was, and the watches that are set again come before all calls.
void Client::tellLoss(SimTime now, Effects& out) {
    failAll(now, lossError(), out);
    if (!isAlive()) return;
    tell(now, KeeperState::Disconnected, out);
    if (m_recipes.kazoo()) m_watches = {};   // KazooClient._reset_watchers: whoever wants to know looks again
    m_nextXid = xidAfter(m_writtenXid);
    for (std::size_t n = m_watches.batches(m_lastZxid).size(); n > 0; --n) m_nextXid = xidAfter(m_nextXid);
}

// The end of SendThread.run. Behind Expired and AuthFailed stands the event of death: an EventThread that is at its end by now is gone.
void Client::sendThreadEnds(SimTime now, Effects& out) {
    if (m_state != State::Closed && m_events.idle()) out.ignored(RuleId::ClientEventThreadOver, {m_session.value});
    else tell(now, KeeperState::Closed, out);
    m_session = {};
}

void Client::receive(SimTime now, ServerId from, ConnectionId connection, const Message& m, Effects& out) {
    if (m_state == State::Dead) {
        out.ignored(RuleId::PacketServerDown, {0}, from);
        return;
    }
    if (from != m_server || connection != m_connection || !isLinked()) {
        out.ignored(RuleId::StaleConnection, {connection}, from);
        return;
    }
    m_lastHeard = now;
    if (isReal()) return receiveReal(now, m, out);
    if (const auto* end = std::get_if<Disconnect>(&m)) {
        if (!end->refused) m_primed = true;
        disconnected(now, out);
        return;
    }
    m_primed = true;
    const auto& packet = std::get<ClientPacket>(m);
    if (packet.type == MessageType::ClientConnected) {
        connected(now, static_cast<const ConnectResponse&>(*packet.body), out);
    } else if (packet.type == MessageType::ClientReply) {
        replied(now, static_cast<const ClientReplyBody&>(*packet.body), out);
    } else if (packet.type == MessageType::ClientWatchEvent) {
        notified(now, from, static_cast<const WatcherEventBody&>(*packet.body), out);
    } else if (packet.type == MessageType::ClientPing) {
        m_pingOutstanding = false;
    }
    if (m_state == State::Connected) look(now, out);
}

void Client::connected(SimTime now, const ConnectResponse& r, Effects& out) {
    if (r.timeoutMs <= 0) {
        out.note(EventKind::ClientSessionExpired, {m_session.value, m_lastZxid.value}, m_server);
        endForGood(now, State::Expired, 2, out);   // once for the exception, once behind the loop
        return tell(now, KeeperState::Expired, out);
    }
    m_state = State::Connected;
    m_session = m_lastSession = r.session;
    m_negotiated = msec(r.timeoutMs);
    m_isReadOnly = r.readOnly;
    m_hasSeenWriter = m_hasSeenWriter || !r.readOnly;
    m_hosts.connected();
    m_retryDelay = kFirstRetry;
    m_pingOutstanding = false;
    out.note(EventKind::ClientConnected, {m_session.value, m_lastZxid.value, r.timeoutMs}, m_server);
    m_lastSend = now;
    prime(now, out);
    flush(now, out);
    feed(now, out);
    out.fromInput();
    tell(now, r.readOnly ? KeeperState::ConnectedReadOnly : KeeperState::SyncConnected, out);
    readList(now, out);
}

void Client::readList(SimTime now, Effects& out) {
    if (m_tracksList) call(now, Request(OpCode::GetData, std::string(kConfigPath), true), out, {false, "config"});
}

// StaticHostProvider.updateServerList, without its spreading of load: only who has lost its server moves.
void Client::takeList(SimTime now, const std::string& text, Effects& out) {
    const Membership list = Membership::fromText(text).value_or(Membership());
    std::vector<ServerId> hosts = m_hosts.list();
    for (ServerId id{1}; id.value <= m_servers; ++id.value)
        if (std::ranges::count(hosts, id) == 0) hosts.push_back(id);
    std::erase_if(hosts, [&](ServerId id) { return !list.members.contains(m_myIds.of(id)); });
    if (hosts.empty() || hosts == m_hosts.list()) return;
    out.decided(RuleId::ClientTakesList, {std::ssize(hosts)}, m_server);
    m_hosts.replace(std::move(hosts), m_server);
    if (m_hosts.current() < 0) giveUp(now, out);
}

// What the server does not know of a new connection, before older calls: who the client is, and its watches, with the last zxid that
// it has seen (§7.3). Each is put in front of the one before it, so the last comes first.
void Client::prime(SimTime now, Effects& out) {
    if (!m_auth.empty()) out.decided(RuleId::ClientPrimesAuth, {static_cast<std::int64_t>(m_auth.size())}, m_server);
    for (auto request = m_auth.rbegin(); request != m_auth.rend(); ++request) write(now, {std::make_shared<ClientCallBody>(kAuthXid, *request)}, out);
    if (m_watches.empty()) return;
    out.decided(RuleId::ClientSendsWatches, {m_watches.size(), m_lastZxid.value}, m_server);
    std::vector<WatchLists> batches = m_watches.batches(m_lastZxid);
    std::int32_t xid = m_writtenXid;
    for (auto lists = batches.rbegin(); lists != batches.rend(); ++lists) {
        const OpCode op = lists->persistent.empty() && lists->recursive.empty() ? OpCode::SetWatches : OpCode::SetWatches2;
        write(now, {std::make_shared<ClientCallBody>(xid = xidAfter(xid), ops::SetWatches{op, std::move(*lists)})}, out);
    }
}

void Client::giveUp(SimTime now, Effects& out) {
    out.send(m_server, m_connection, Disconnect{});
    disconnected(now, out);
}

void Client::disconnected(SimTime now, Effects& out) {
    const bool refused = m_state == State::Connecting;
    out.note(refused ? EventKind::ClientRefused : EventKind::ClientDisconnected, {m_session.value, m_lastZxid.value}, m_server);
    m_state = State::Cleaning;
    if (!m_recipes.kazoo() || m_closing) return cleanUp(now, 1, out);
    if (!refused) tellLoss(now, out);   // KazooClient._session_callback: what is asked while nobody answers waits for the next connection
    tryNext(now, out);
}

void Client::tryNext(SimTime now, Effects& out) {
    if (m_recipes.kazoo()) return tryNextAsKazoo(now, out);
    const HostProvider::Next next = m_hosts.next();
    m_next = next.server;
    m_state = State::Waiting;
    SimTime sleep = m_primed ? msec(m_random.below(1000)) : SimTime{};   // startConnect
    if (next.triedAll) {
        sleep += sec(1);
        out.decided(RuleId::ClientTriedAll, {m_hosts.size(), m_next.value, sleep.us}, m_next);
    } else if (m_primed) {
        out.decided(RuleId::ClientTriesNext, {m_next.value, sleep.us}, m_next);
    } else {
        out.decided(RuleId::ClientTriesAtOnce, {m_next.value}, m_next);
    }
    arm(now, now + sleep, out);
}

bool Client::pingDue(SimTime now) const {
    const SimTime idle = now - m_lastSend;
    const SimTime margin = idle > sec(1) ? sec(1) : SimTime{};   // so that a second ping is not missed
    return idle + margin >= usec(readTimeout().us / 2) || idle > sec(10);
}

// One round of the loop in SendThread.run while it is connected: ping if it is time, then sleep until something has to be done.
void Client::look(SimTime now, Effects& out) {
    if (m_recipes.kazoo()) return lookAsKazoo(now, out);
    if (pingDue(now)) ping(now, out);
    const SimTime idle = now - m_lastSend;
    const SimTime next = usec(readTimeout().us / 2) - idle - (idle > sec(1) ? sec(1) : SimTime{});
    wakeBy(now, std::min(m_lastHeard + readTimeout(), now + next), out);   // after a pause it may be over already
}

void Client::ping(SimTime now, Effects& out) {
    m_lastSend = now;
    m_pingOutstanding = true;
    out.send(m_server, m_connection, ClientPacket{MessageType::ClientPing, nullptr});
}

void Client::wakeBy(SimTime now, SimTime due, Effects& out) {
    m_due = due;
    if (m_due >= m_wakeAt) return;   // the timer comes early enough, and is set again then
    m_wakeAt = std::max(m_due, now + usec(1));
    out.timer(TimerKind::ClientWake, m_wakeAt);
}

void Client::arm(SimTime now, SimTime at, Effects& out) {
    m_due = m_wakeAt = at == kNever ? kNever : std::max(at, now + usec(1));
    out.timer(TimerKind::ClientWake, m_wakeAt);
}

void Client::wake(SimTime now, Effects& out, bool reached) {
    m_wakeAt = kNever;
    if (now < m_due) {
        arm(now, m_due, out);
        return;
    }
    if (m_cleanups > 0) return cleanedUp(now, out);
    switch (m_state) {
    case State::Waiting:
        m_server = m_next;
        open(now, out);
        return;
    case State::Connecting:
        m_primed = m_primed || reached;   // the kernel of a server that stands still takes the connection
        if (m_recipes.kazoo()) return awaitAnswerAsKazoo(now, reached, out);
        out.decided(RuleId::ClientConnectTimesOut, {m_session.value, (now - m_lastHeard).us, m_addresses, connectTimeout().us}, m_server);
        giveUp(now, out);
        return;
    case State::Connected:
        if (m_recipes.kazoo()) return idleAsKazoo(now, out);
        if (now >= m_lastHeard + readTimeout()) {   // SessionTimeoutException; whether the session has expired only a server knows
            out.decided(RuleId::ClientHeardNothing, {m_session.value, (now - m_lastHeard).us, readTimeout().us}, m_server);
            giveUp(now, out);
            return;
        }
        look(now, out);
        return;
    default: return;
    }
}

}  // namespace zab
