// SPDX-License-Identifier: GPL-3.0-or-later
// Packets on their way: FIFO lines, the one-slot vote queue, loss, duplication, cut lines (§2.1, §3.7).
#include "engine/simulator/world/close_order.h"
#include "engine/simulator/world/world.h"

#include <algorithm>

namespace zab {

// Every packet takes this path, so all of it is inlined here, except what only votes and cut links need.
[[gnu::flatten]] void World::send(ActorId from, Send& s, EventId cause, Trace& trace) {
    PendingInput in{.sequence = m_sequence++, .from = from, .to = s.to, .connection = s.connection, .cause = cause, .message = std::move(s.message)};
    if (transport()) transport()->send(in);
    else dispatch(in, trace);
}

void World::dispatch(PendingInput& in, Trace& trace) {
    in.generation = processOf(in);
    if (std::holds_alternative<Notification>(in.message) && queuesVote(in, trace, in.cause)) return;
    in.cause = log(trace, packetEvent(EventKind::PacketSent, in), in.cause);
    if (std::holds_alternative<Notification>(in.message)) sendVote(std::move(in), trace);
    else sendOnConnection(std::move(in), trace);
}

Line::Channel::Last& Line::Channel::last(ConnectionId connection, SimTime now) {
    for (Last& l : connections)
        if (l.connection == connection) return l;
    std::erase_if(connections, [now](const Last& l) { return l.due <= now; });
    connections.push_back({connection, {}, {}});
    return connections.back();
}

/// Between servers Seal::FifoLinks may be broken.
bool World::isFifo(const PendingInput& in) const {
    return config().variants.holds(Seal::FifoLinks) || !in.from.isServer() || !in.to.isServer() || isHttp(in);
}

/// An older packet of the same connection that is still on its way; nullptr where the connection is FIFO.
const PendingInput* World::overtakes(const PendingInput& in) const {
    if (in.kind != InputKind::Packet || isFifo(in)) return nullptr;
    return m_pending.find([&](const PendingInput& p) { return p.kind == InputKind::Packet && p.sequence < in.sequence && p.generation == in.generation && sameConnection(p, in); });
}

// One packet after the other leaves the sender, and none overtakes another: a FIFO queue without events of its own. What was sent before and did
// not arrive is tried again, and everything behind it waits for that (TCP).
void World::transmit(PendingInput&& in, Trace& trace) {
    const Line* line = path(in.from, in.to);
    const NetworkConfig& everywhere = scenario().network;
    Line::Channel& lane = channel(in);
    Line::Channel::Last& last = lane.last(in.connection, m_now);
    const SimTime ready = std::max(m_now, lane.freeAt);
    lane.freeAt = ready + everywhere.packetTime;
    const bool isNew = in.departs == SimTime();
    if (isNew) in.departs = ready;
    const bool leads = isNew || last.leaves < m_now;   // else one before it is tried again
    const SimTime* unheard = isNew ? nullptr : unheardSince(in);
    const SimTime through = leads ? getsThrough(unheard ? *unheard : in.departs, line ? line->lossPpm : everywhere.lossPpm) : ready;
    if (through > ready) {
        Event e = packetEvent(EventKind::PacketRetransmitted, in);
        if (!isNew) {
            e.rule = RuleId::PacketTriedAgain;
            e.args = {static_cast<std::int64_t>(in.sequence), (through - m_now).us};
        }
        log(trace, e, in.cause);
    }
    in.leaves = std::max({ready, through, last.leaves});
    in.due = in.leaves + (line ? line->latency : everywhere.latency) + usec(m_random.below((line ? line->jitter : everywhere.jitter).us + 1));
    if (!m_faults.delays.empty()) in.due += m_faults.delayBetween(in.from, in.to);
    if (m_traffic.isOn && in.from.isServer() && in.to.isServer()) in.due += usec(m_traffic.delay.us * 3 / 4 + m_random.below(m_traffic.delay.us / 2 + 1));
    // A stranger's vote is always answered (§2.3), and it may answer in turn, for ever: time has to pass meanwhile.
    if (in.due == m_now && std::holds_alternative<Notification>(in.message) && !configOf(in.to.server()).isVoter(in.from.server())) in.due += msec(1);
    if (isFifo(in)) in.due = std::max(in.due, last.due);
    if (in.from.isClient() && messageType(in.message) == MessageType::ClientConnect) in.due = dueAfterClose(in, *this);
    last.leaves = in.leaves;
    last.due = in.due;
    push(std::move(in));
}

/// A connection sends again what did not arrive, after twice the wait each time. What was tried before now has failed; a later try may be lost again,
/// and in the end all has come.
SimTime World::getsThrough(SimTime first, std::int64_t lossPpm) {
    constexpr int kMostTries = 15;   // tcp_retries2
    constexpr SimTime kLongestWait = sec(120);
    SimTime at = first, wait = scenario().network.retransmit;
    for (int tries = 0; at < m_now || (tries < kMostTries && m_random.chance(lossPpm)); ++tries) {
        at += wait;
        wait = std::min(wait * 2, kLongestWait);
    }
    return at;
}

void World::sendOnConnection(PendingInput&& in, Trace& trace) {
    std::vector<PendingInput>* held = cutBefore(in);
    if (!held) return transmit(std::move(in), trace);
    const bool closes = std::holds_alternative<Disconnect>(in.message) || messageType(in.message) == MessageType::HttpReset;
    if (closes && neverStood(in)) forgetHeld(in);
    else hold(*held, std::move(in), trace);
}

/// Without a connection the vote stays in the queue. Nobody tries again by itself when the line is healed, only whoever sends something or has
/// waited long enough (QuorumCnxManager.connectAll).
[[gnu::noinline]] bool World::queuesVote(const PendingInput& in, Trace& trace, EventId cause) {
    const ServerId from = in.from.server(), to = in.to.server();
    if (connected(from, to)) return false;
    const Line& last = std::as_const(*this).line(from, to);
    if ((host(to).life != Life::Up && host(to).life != Life::Frozen) || configOf(to).standalone())   // refused; who has reached nobody says nothing new
        return last.voteLost && last.lastVote && last.lastVote->vote == std::get<Notification>(in.message).vote && !votesDelivered(from);
    Line& line = editLine(from, to);
    line.voteQueued = true;
    line.lastVote = std::get<Notification>(in.message);
    Event e;
    e.kind = EventKind::Decided;
    e.actor = from;
    e.peer = to;
    e.rule = RuleId::VoteWaitsForConnection;
    e.args = {to.value};
    log(trace, e, cause);
    return true;
}

// The send queue towards a peer holds one vote; a newer one replaces what has not left yet (CircularBlockingQueue).
[[gnu::noinline]] void World::sendVote(PendingInput&& in, Trace& trace) {
    Line& line = editLine(in.from.server(), in.to.server());
    line.voteLost = line.voteQueued = false;
    if (Line& back = editLine(in.to.server(), in.from.server()); (back.voteLost || back.voteQueued) && !line.cut && !back.cut && host(in.to.server()).life == Life::Up) {
        back.voteLost = back.voteQueued = false;   // the new connection: the other side's send worker begins with its last message
        resendVote(in.to.server(), in.from.server(), trace, in.cause);
    }
    const auto isWaiting = [&](const PendingInput& p) { return p.sequence == line.lastVoteSequence; };
    const auto replace = [&](PendingInput& old) {
        Event e;
        e.kind = EventKind::Ignored;
        e.actor = in.from;
        e.peer = in.to;
        e.rule = RuleId::NotificationOverwritten;
        e.args = {in.to.value};
        log(trace, e, in.cause);
        old.message = in.message;
        old.generation = in.generation;
        old.cause = in.cause;
    };
    const Notification vote = std::get<Notification>(in.message);
    line.lastVote = vote;
    line.lastVoteFor = in.generation;
    if (line.lastVoteSequence != 0 && line.election.freeAt > m_now + scenario().network.packetTime) {
        PendingInput* waiting = m_pending.find(isWaiting);
        if (waiting && waiting->departs > m_now) {
            replace(*waiting);
            return;
        }
    }
    line.lastVoteSequence = in.sequence;
    if (std::vector<PendingInput>* held = cutBefore(in)) return hold(*held, std::move(in), trace);
    if (m_random.chance(line.duplicatePpm)) {
        PendingInput copy = in;
        copy.sequence = m_sequence++;
        transmit(std::move(copy), trace);
    }
    transmit(std::move(in), trace);
}

/// Does a connection take votes out of the queue? One that stood before does so behind a cut as well. A new one takes both directions, and stays
/// only if the one with the larger id has made it (QuorumCnxManager.startConnection): a peer that stands still makes none.
bool World::connected(ServerId from, ServerId to) const {
    const Host& peer = host(to);
    if ((peer.life != Life::Up && peer.life != Life::Frozen) || configOf(to).standalone()) return false;
    const auto hasSent = [this](ServerId a, ServerId b) {
        const Line& l = line(a, b);
        return l.lastVote && !l.voteQueued && !l.voteLost && l.lastVoteFor == host(b).process;
    };
    if (hasSent(from, to) || hasSent(to, from)) return true;
    return !line(from, to).cut && !line(to, from).cut && (peer.life == Life::Up || from > to);
}

/// QuorumCnxManager.haveDelivered: one queue that is empty is enough.
bool World::votesDelivered(ServerId server) const {
    for (int i = 1; i <= config().serverCount(); ++i)
        if (const Line& l = line(server, ServerId{i}); l.lastVote && !l.voteQueued && !l.voteLost) return true;
    return false;
}

[[gnu::noinline]] void World::hold(std::vector<PendingInput>& held, PendingInput&& in, Trace& trace) {
    Event e;
    e.kind = EventKind::Decided;
    e.message = messageType(in.message);
    e.actor = in.from;
    e.peer = in.to;
    const SimTime* since = unheardSince(in);
    const bool unheard = since && !cutBetween(in.from, in.to);
    e.rule = unheard ? RuleId::PacketUnheard : RuleId::PacketLinkCut;
    e.args = {static_cast<std::int64_t>(in.sequence), unheard ? (m_now - *since).us : 0};
    log(trace, e, in.cause);
    if (in.departs == SimTime()) in.departs = m_now;
    held.push_back(std::move(in));
}

// The line is cut: what is on its way waits, in order, until it is healed or the connection is given up.
void World::holdPackets(ServerId from, ServerId to, Trace& trace) {
    Line& line = editLine(from, to);
    if (line.cut) return;
    line.cut = true;
    std::vector<PendingInput> held;
    m_pending.take([&](const PendingInput& in) { return in.kind == InputKind::Packet && place(in.from) == from && place(in.to) == to; },
                   [&](PendingInput&& in) { held.push_back(std::move(in)); });
    for (PendingInput& in : held) hold(line.held, std::move(in), trace);
}

// Both directions at once: what waits at one cut may belong to the other (cutBefore).
void World::healLine(ServerId a, ServerId b, Trace& trace) {
    std::vector<PendingInput> there, back;
    for (Line* line : {&editLine(a, b), &editLine(b, a)}) {
        if (!line->cut) continue;
        line->cut = false;
        line->election = line->quorum = line->http = {};
        for (PendingInput& in : line->held) (place(in.from) == a ? there : back).push_back(std::move(in));
        line->held.clear();
    }
    goOn(std::move(there), trace);
    goOn(std::move(back), trace);
}

// The link loses less or more now: what waits to be sent again meets that.
void World::tryAgain(ServerId a, ServerId b, Trace& trace) {
    const auto isBetween = [&](const PendingInput& in) {
        return in.kind == InputKind::Packet && ((place(in.from) == a && place(in.to) == b) || (place(in.from) == b && place(in.to) == a));
    };
    std::vector<PendingInput> waiting;
    m_pending.take([&](const PendingInput& in) { return isBetween(in) && in.leaves > std::max(m_now, in.departs); }, [&](PendingInput&& in) { waiting.push_back(std::move(in)); });
    if (waiting.empty()) return;
    for (const PendingInput& in : waiting) channel(in).last(in.connection, m_now) = {in.connection, {}, {}};
    m_pending.forEach([&](const PendingInput& in) {
        if (!isBetween(in)) return;
        SimTime& due = channel(in).last(in.connection, m_now).due;
        due = std::max(due, in.due);
    });
    goOn(std::move(waiting), trace);
}

// A fresh connection: a send worker with an empty queue sends its last message again (§2.1).
void World::resendVotes(ServerId started, Trace& trace, EventId cause) {
    for (int i = 1; i <= config().serverCount(); ++i) {
        const ServerId peer{i};
        if (peer == started) continue;
        if (host(peer).life == Life::Frozen) editLine(peer, started).resendOnThaw = true;
        if (host(peer).life != Life::Up) continue;
        resendVote(peer, started, trace, cause);
    }
}

void World::resendVote(ServerId from, ServerId to, Trace& trace, EventId cause) {
    const Line& line = *m_lines[lineIndex(from, to)];
    if (!line.lastVote || line.cut) return;
    const std::uint32_t process = host(to).process;
    if (m_pending.find([&](const PendingInput& in) { return in.sequence == line.lastVoteSequence && in.generation == process; })) return;   // on its way
    Send s{to, 0, Message(*line.lastVote)};
    send(from, s, cause, trace);
}

// Those who came while it stood still get its last message now that its send workers run. Whom it calls back has kept a vote for it.
void World::thawed(ServerId server, Trace& trace, EventId cause) {
    for (int i = 1; i <= config().serverCount(); ++i) {
        if (line(ServerId{i}, server).voteQueued && host(ServerId{i}).life == Life::Up) resendVote(ServerId{i}, server, trace, cause);
        if (!line(server, ServerId{i}).resendOnThaw) continue;
        editLine(server, ServerId{i}).resendOnThaw = false;
        if (host(ServerId{i}).life != Life::Down) resendVote(server, ServerId{i}, trace, cause);
    }
}

}  // namespace zab
