// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps two processes apart now, or did before an event. Each fact leads to the action that caused it.
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

/// A fault and its repair, if that had come.
struct FaultPeriod {
    const Event *began = nullptr, *ended = nullptr;
};

bool isBetween(const Event& e, ActorId a, ActorId b) {
    return (e.actor == a && e.peer == b) || (e.actor == b && e.peer == a);
}

/// The newest cut of the way between the two. A client uses the links of the server beside it.
FaultPeriod lastCut(const Explainer& q, ActorId from, ServerId to, EventId before) {
    const Event* moved = from.isClient() ? q.trace.newest({{K::ClientStands}, from, before}) : nullptr;
    // A heal also takes the client off its side, so then the place before that counts.
    if (moved && moved->peer == ActorId()) moved = q.last(K::ClientStands, from, moved);
    const ActorId place = moved ? moved->peer : from;
    const auto isOnTheWay = [&](const Event& e) {
        const bool isOfNetwork = e.kind == K::ClientCut || e.kind == K::ClientHealed;
        return isOfNetwork ? e.actor == from : isBetween(e, from, to) || isBetween(e, place, to);
    };
    FaultPeriod cut{from.isServer() ? q.trace.newest({{K::LinkCut}, {}, before}, isOnTheWay)
                                    : q.trace.newest({{K::LinkCut, K::ClientCut}, {}, before}, isOnTheWay)};
    if (!cut.began) return cut;
    const bool isOwn = cut.began->actor.isClient() || cut.began->peer.isClient();
    const auto ends = [&](const Event& e) { return isOnTheWay(e) && isOwn == (e.actor == from || e.peer == from); };
    cut.ended = from.isServer() ? q.trace.newest({{K::LinkHealed}, {}, before, cut.began->id}, isOnTheWay)
                                : q.trace.newest({{K::LinkHealed, K::ClientHealed}, {}, before, cut.began->id}, ends);
    if (!isOwn && moved && cut.ended && cut.ended->id < moved->id) return {};  // the client came later
    return cut;
}

bool isOfPartition(const Explainer& q, const Event& cut) {
    const Event* command = q.last(K::Command, {}, &cut);
    return command && std::get_if<Partition>(q.trace.command(*command));
}

/// The newest time that the process was not running.
FaultPeriod lastStop(const Explainer& q, ActorId who, const Event& at) {
    if (who.isServer()) {
        const Event* stop = q.trace.newest({{K::ServerCrashed, K::ServerExited, K::ServerFrozen}, who, at.id});
        return {stop, stop ? q.trace.newest({{K::ServerStarted, K::ServerThawed}, who, at.id, stop->id}) : nullptr};
    }
    const Event *freeze = q.last(K::ClientFrozen, who, &at), *crash = q.crashOf(who.client(), &at);
    if (crash && (!freeze || freeze->id < crash->id)) return {crash};  // a new process has a new session
    return {freeze, freeze ? q.trace.newest({{K::ClientThawed}, who, at.id, freeze->id}) : nullptr};
}

Facts factOfFault(const Explainer& q, const Event& e, ActorId from, ServerId to) {
    switch (e.kind) {
        case K::ServerCrashed: return fact(&e, Crashed, only(e.actor.server()));
        case K::ServerFrozen: return fact(&e, WereFrozen, only(e.actor.server()));
        case K::ClientFrozen: return fact(&e, ClientWasFrozen, from);
        case K::Command: return fact(&e, ClientCrashed, from);
        case K::PacketLost: return fact(&e, PacketWasDropped, e.actor, e.peer);
        case K::ServerExited: return decided(&e);
        default:
            return fact(&e, isOfPartition(q, e) ? WerePartitioned : WereCut, e.kind == K::ClientCut ? q.all : only(to),
                        from);
    }
}

}  // namespace

EventId actionOf(const Fact& fact, const Trace& trace) {
    constexpr std::array kEffects{K::Command,   K::ServerCrashed, K::ServerFrozen, K::ClientFrozen, K::LinkCut,
                                  K::ClientCut, K::DiskFull,      K::PacketLost,   K::Decided};
    const Event* e = trace.find(fact.event);
    while (e && e->kind != K::Command && std::ranges::count(kEffects, e->kind) > 0) e = trace.find(e->cause);
    return e && e->kind == K::Command ? e->id : kNoEvent;
}

Facts Explainer::stopped(ServerSet servers) const {
    Facts facts;
    (servers - up).forEach([&](ServerId s) {
        const Event* e = trace.newest({{K::ServerCrashed, K::ServerExited, K::ServerRefused, K::ServerFrozen}, s});
        if (e && trace.beginning().hides(e->id)) e = nullptr;  // The user has only said that the server is off.
        switch (world.host(s).life) {
            case Life::Frozen: return facts.group(fact(e, Frozen, only(s)));
            case Life::Refused: return facts.group(fact(e, RefusedToStart, only(s)));
            case Life::Exited: return facts.group(fact(e, Exited, only(s)));
            default: return facts.group(fact(e, e ? HaveCrashed : Down, only(s)));
        }
    });
    return facts;
}

Facts Explainer::cutOff(ActorId from, ServerSet servers) const {
    Facts facts;
    const ServerSet cut = serversWith(servers, [&](ServerId s) { return !linked(from, s); });
    cut.forEach([&](ServerId s) {
        const FaultPeriod period = lastCut(*this, from, s, trace.size());
        const Event* e = period.ended ? nullptr : period.began;
        if (cut.count() == 1 && passes(s, from)) facts += fact(e, CutOneWay, from, s);
        else if (cut.count() == 1 && passes(from, s)) facts += fact(e, CutOneWay, s, from);
        else facts.group(fact(e, e && isOfPartition(*this, *e) ? PartitionedFrom : CutFrom, only(s), from));
    });
    return facts;
}

Facts Explainer::delayed(ActorId from, ServerSet servers, SimTime longerThan) const {
    const PendingInput* last = nullptr;
    expects([&](const PendingInput& in) {
        if (in.kind != InputKind::Packet || in.leaves <= std::max(world.now() + longerThan, in.departs)) return false;
        const ActorId other = in.from == from ? in.to : in.to == from ? in.from : ActorId();
        if (!servers.has(other.server()) || !linked(from, other) || world.isVoid(in)) return false;
        // Votes matter only in an election, and other packets only on a connection that is still in use.
        const auto uses = [&](ActorId a) {
            return a.isClient() ? client(a.client()).isLinked() && client(a.client()).server() == other
                                : learning(a.server()) && learning(a.server())->connection == in.connection;
        };
        const auto looks = [this](ActorId a) { return replica(a.server()).state() == ServerState::Looking; };
        const bool matters = std::holds_alternative<Notification>(in.message)
                                 ? looks(from) || looks(other)
                                 : uses(from) || (from.isServer() && uses(other));
        if (matters && (!last || in.leaves > last->leaves)) last = &in;
        return false;
    });
    if (!last) return {};
    const ServerId other = (last->from == from ? last->to : last->from).server();
    return fact(lastCut(*this, from, other, trace.size()).ended, Retransmits, from, other, last->leaves - world.now());
}

Facts Explainer::apart(ActorId from, ServerSet servers) const {
    // A server that was cut off before it stopped was lost by the cut.
    const ServerSet lostByStop = serversWith(servers - up, [&](ServerId s) {
        const Event* cut = linked(from, s) ? nullptr : lastCut(*this, from, s, trace.size()).began;
        return !cut || cut->id > stopped(only(s)).all().front().event;
    });
    const Facts causes = stopped(lostByStop) + cutOff(from, servers - lostByStop);
    return causes.newestFirst().first() + causes.widestFirst() + delayed(from, servers - (all - up)) +
           stopped(servers - lostByStop);
}

Facts Explainer::diskTrouble(ServerSet servers) const {
    Facts facts;
    servers.forEach([&](ServerId s) {
        if (hasFullDisk(s)) facts.group(fact(last(K::DiskFull, s), DisksAreFull, only(s)));
    });
    for (const auto& [disk, id] : {std::pair(&Host::dataLogDir, Fsync), std::pair(&Host::dataDir, SlowDataDir)}) {
        const auto timeAt = [this, part = disk](ServerId s) {
            return part == &Host::dataLogDir ? fsyncTime(s) : world.host(s).dataDir.fsync;
        };
        SimTime slowest;
        servers.forEach([&](ServerId s) { slowest = std::max(slowest, timeAt(s)); });
        if (slowest < kSlowDisk) continue;
        const ServerSet slow = serversWith(servers, [&](ServerId s) { return timeAt(s) == slowest; });
        const SimTime latency = (world.host(firstOf(slow)).*disk).fsync;
        const Event* command = lastCommand<SetFsync>([latency](const SetFsync& set) { return set.latency == latency; });
        const Clause clause = clauseOf(id, slow, latency);
        facts += Facts(command, id == Fsync ? withDiskJitter(clause, *this) : clause);
    }
    return facts;
}

Facts Explainer::lackOfQuorum(ServerId s) const {
    const ServerSet near = votersOf(world.configOf(s), linkedWith(s, up)), others = near - only(s);
    if (isQuorumFor(s, near)) return {};
    return ofQuorum(any(others) ? clauseOf(InTouchWithOnly, others, s, near.count(), needed(s, near))
                                : clauseOf(InTouchWithNobody, s, needed(s, near)),
                    s, near) +
           apart(s, votersFor(s));
}

Facts Explainer::faultsBefore(const Event& at, ActorId from, ServerSet servers, const Event* since,
                              ServerSet* hit) const {
    const EventId first = since ? since->id : 0;
    const auto counts = [&](const FaultPeriod& period) {
        if (!period.began || trace.beginning().hides(period.began->id)) return false;
        if (!period.ended) return true;
        return period.ended->id > first && at.time - period.ended->time <= world.config().initTimeout();
    };
    FaultPeriod own = lastStop(*this, from, at);
    // A client's crash does nothing to the process that has replaced it.
    if (own.began && own.began->kind == K::Command &&
        trace.newest({{K::ClientConnecting}, from, since ? first + 1 : at.id, own.began->id}))
        own = {};
    std::vector<std::pair<const Event*, ServerId>> causes;
    (servers - only(from.server())).forEach([&](ServerId s) {
        const Event* drop = trace.newest({{K::PacketLost}, {}, at.id, first}, [&](const Event& e) {
            return e.rule == RuleId::PacketDropped && isBetween(e, from, s);
        });
        // Of the faults that still lasted, the first one did the harm. Of the others, the last.
        const auto rank = [](const FaultPeriod& period) {
            return std::pair(!period.ended, period.began->id * (period.ended ? 1 : -1));
        };
        FaultPeriod cause;
        const FaultPeriod cut = lastCut(*this, from, s, at.id);
        for (const FaultPeriod& period : {lastStop(*this, s, at), own, cut, FaultPeriod{drop, drop}})
            if (counts(period) && (!cause.began || rank(period) > rank(cause))) cause = period;
        // A cut that has been healed still did the harm if the next fault came while it lasted.
        if (cause.began && counts(cut) && cut.ended && cut.began->id < cause.began->id &&
            cause.began->id < cut.ended->id)
            cause = cut;
        if (cause.began) causes.emplace_back(cause.began, s);
        if (cause.began && hit) hit->add(s);
    });
    std::ranges::stable_sort(causes, std::greater(), [](const auto& cause) { return cause.first->id; });
    Facts facts;
    for (const auto& [event, s] : causes) facts.group(factOfFault(*this, *event, from, s));
    return facts;
}

}  // namespace zab::why
