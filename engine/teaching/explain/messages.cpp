// SPDX-License-Identifier: GPL-3.0-or-later
// What a link carries, why a message was sent, and why it has not arrived.
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

ClauseId purposeOf(const Event& sent) {
    using M = MessageType;
    switch (sent.message) {
        case M::FollowerInfo:
        case M::ObserverInfo: return ReportsEpoch;
        case M::LeaderInfo: return AnnouncesEpoch;
        case M::AckEpoch: return AcceptsEpoch;
        case M::NewLeader: return EndsHistory;
        case M::UpToDate: return AllowsServing;
        case M::Request: return ForwardsRequest;
        case M::Proposal: return Proposes;
        case M::Ack: return fields::Write{sent}.zxid().counter() == 0 ? ConfirmsHistory : Acknowledges;
        case M::Commit:
        case M::CommitAndActivate:
        case M::Inform:
        case M::InformAndActivate: return Commits;
        case M::Ping: return PingsLearner;
        case M::Revalidate: return Revalidates;
        case M::Sync: return EndsSync;
        case M::Disconnect: return ClosesConnection;
        case M::ClientConnect:
        case M::ClientConnected: return OpensSession;
        case M::ClientRequest:
        case M::ClientReply: return CarriesCall;
        case M::ClientPing: return KeepsSessionAlive;
        case M::ClientWatchEvent: return Notifies;
        case M::ServiceCall:
        case M::ServiceAnswer: return CallsInstance;
        case M::EurekaRegister:
        case M::EurekaRenew:
        case M::EurekaCancel:
        case M::EurekaFetch:
        case M::EurekaBatch:
        case M::EurekaResponse:
        case M::HttpReset: return TalksToEureka;
        default: return Unexplained;
    }
}

/// nullptr unless it is on the wire, or waits for TCP to resend it.
const PendingInput* inFlight(const Explainer& q, const Event& sent) {
    return q.world.pending().find(
        [&](const PendingInput& in) { return in.kind == InputKind::Packet && in.cause == sent.id; });
}

/// The packet waits at a cut, or in the socket of a frozen process.
bool isHeld(const Explainer& q, const Event& sent) {
    const auto has = [&](const std::vector<PendingInput>& packets) {
        return std::ranges::any_of(
            packets, [&](const PendingInput& in) { return in.kind == InputKind::Packet && in.cause == sent.id; });
    };
    bool isFound = false;
    q.all.forEach([&](ServerId a) {
        isFound = isFound || has(q.world.host(a).frozen);
        (q.all - only(a)).forEach([&](ServerId b) { isFound = isFound || has(q.world.line(a, b).held); });
    });
    return isFound || std::ranges::any_of(q.world.clients(),
                                          [&](const auto& host) { return has(host->held) || has(host->arrived); });
}

Answers aboutHeldMessage(const Explainer& q, const Event& sent) {
    const ActorId from = sent.actor, to = sent.peer;
    if (from.isClient() && to.isClient()) return {};
    const Clause question = clauseOf(WhyNotArrived, from, to, sent.message);
    const Goal goal{Goal::Kind::Arrive, to, {}, {}, fields::Packet{sent}.number()};
    if (const PendingInput* in = inFlight(q, sent);
        in && in->leaves > std::max(q.world.now(), in->departs) && q.linked(from, to))
        return q.answer(question, fact(Retransmits, from, to, in->leaves - q.world.now()), goal);
    if (!isHeld(q, sent)) return {};
    Facts facts = to.isServer() ? q.cutOff(from, only(to.server())) : q.cutOff(to, only(from.server()));
    if (!facts.empty()) facts += fact(CutIsSilent);
    else facts = to.isServer() ? q.stopped(only(to.server())) : troubleOf(q, to.client());
    return q.answer(question, facts, goal);
}

/// What had happened to the sender of a CLOSE. A rule of its own is told with any message.
Facts whyClosed(const Explainer& q, const Event& sent) {
    if (sent.actor.isClient()) {
        const Event* crash = q.crashOf(sent.actor.client(), &sent);
        return crash && crash->time == sent.time ? fact(crash, ClientCrashed, sent.actor) : Facts();
    }
    // A server closes its connections just before it reports its crash or its new state.
    constexpr EventId kOneStep = 256;
    const Event* change =
        q.trace.newest({{K::ServerCrashed, K::ServerExited, K::StateChanged}, sent.actor, sent.id + kOneStep},
                       [&](const Event& e) { return e.time <= sent.time; });
    if (!change) return {};
    if (change->kind == K::ServerCrashed) return fact(change, Crashed, only(sent.actor.server()));
    if (change->kind == K::ServerExited) return decided(change);
    return isLooking(*change) ? whyRoleEnded(q, change).last(2) : Facts();
}

Facts callIn(const Explainer& q, const Event& sent) {
    const bool isRequest = sent.actor.isClient();
    const ActorId c = isRequest ? sent.actor : sent.peer;
    const Event* request = q.last(K::ClientRequest, c, &sent,
                                  [&](const Event& e) { return fields::Call{e}.xid() <= fields::Packet{sent}.xid(); });
    if (!request || fields::Call{*request}.xid() != fields::Packet{sent}.xid() || q.textOf(*request).empty()) return {};
    return fact(request, isRequest ? IsRequest : IsReply, c, std::string(opName(fields::Call{*request}.op())),
                q.textOf(*request));
}

Answers aboutSending(const Explainer& q, const Event& sent) {
    using M = MessageType;
    if (sent.message == M::Notification)
        if (Answers vote = aboutVoteEvent(q, sent, sent.actor.server()); !vote.empty()) return vote;
    if (sent.message == M::Diff || sent.message == M::Trunc || sent.message == M::Snap)
        return aboutSynchronization(q, q.last(K::SyncPlanned, sent.actor, &sent, withPeer(sent.peer)));
    const ClauseId purpose = purposeOf(sent);
    const bool isOfWrite = purpose == Proposes || purpose == Acknowledges || purpose == Commits;
    const Write write = isOfWrite ? Write(q, sent) : Write();
    const Event* cause = q.causeOf(sent);
    Facts facts = write.origin(q);
    if (purpose == Commits) facts += write.fate(q).first();
    if (purpose == ClosesConnection) facts += whyClosed(q, sent);
    if (purpose == CarriesCall) facts += callIn(q, sent);
    if (sent.peer.isServer() && q.frozen.has(sent.peer.server()) && purpose != ClosesConnection && inFlight(q, sent))
        facts += q.stopped(only(sent.peer.server()));
    facts += fact(&sent, purpose);
    if (!isOfWrite && purpose != ForwardsRequest && cause && cause->actor == sent.actor) facts += decided(cause);
    const Event* lost = q.trace.newest({{K::PacketLost}, sent.actor, q.trace.size(), sent.id},
                                       [&](const Event& e) { return e.cause == sent.id; });
    return q.answer(clauseOf(WhySent, sent.actor, sent.peer, sent.message), facts.first(2) + decided(lost) + facts) +
           aboutWrite(q, write);
}

}  // namespace

Answers aboutLink(const Explainer& q, ServerId a, ServerId b) {
    const auto follows = [&q](ServerId s, ServerId leader) {
        return q.runs(s) && q.learning(s) && q.replica(s).leader() == leader;
    };
    const ServerId learner = follows(a, b) ? a : follows(b, a) ? b : ServerId(), leader = learner == a ? b : a;
    if (q.linked(a, b)) {
        const Facts use = !learner                       ? fact(OnlyForVotes, a, b)
                          : q.learnerAt(leader, learner) ? fact(CarriesWrites, leader, learner)
                                                         : Facts();
        return q.answer(clauseOf(WhyLink, a, b), (use.empty() ? fact(FollowsOverIt, learner, leader) : use) +
                                                     q.stopped(only(a) + b) + q.delayed(a, only(b)));
    }
    const Facts cut = q.cutOff(a, only(b));
    if (learner)
        return q.answer(clauseOf(WhyCut, a, b), cut + fact(CutIsSilent) + q.timeoutOf(learner),
                        {Goal::Kind::Serves, learner}) +
               aboutRole(q, learner);
    const ServerId outsider = a == q.workingLeader ? b : b == q.workingLeader ? a : ServerId();
    if (outsider && q.up.has(outsider))
        return q.answer(clauseOf(WhyCut, a, b), cut + fact(NeedsLeadersWord, outsider, q.workingLeader),
                        {Goal::Kind::Serves, outsider});
    for (const ServerId s : {a, b}) {
        if (!q.up.has(a) || !q.up.has(b) || q.replica(s).state() != ServerState::Looking) continue;
        const ServerSet others = q.linkedWith(s, q.up) - only(s);
        const Facts need = q.workingLeader && !q.isQuorumFor(s, others) ? fact(NeedsQuorumsWord, s, q.workingLeader)
                                                                        : q.lackOfQuorum(s).first();
        if (!need.empty())
            return q.answer(clauseOf(WhyCut, a, b), cut + need, {Goal::Kind::Serves, s}) + aboutRole(q, s);
    }
    return q.answer(clauseOf(WhyCut, a, b), cut + fact(OnlyForVotes, a, b));
}

Answers aboutMessage(const Explainer& q, const Event& sent) {
    return aboutHeldMessage(q, sent) + aboutSending(q, sent);
}

}  // namespace zab::why
