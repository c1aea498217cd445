// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/hindsight.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/verdicts/members.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/teaching/explain/questions.h"

namespace zab::why {

namespace {

/// What has become of the write that a decision asked for.
enum class WriteFate : std::uint8_t { Committed, Open, Lost };

const Event* effectOfKind(const Explainer& q, const Event& cause, EventKind kind) {
    constexpr std::size_t kMostEffects = 8;
    for (const EventId id : q.trace.effects(cause.id, kMostEffects))
        if (const Event* e = q.trace.find(id); e && e->kind == kind) return e;
    return nullptr;
}

/// A leader has decided to end a session, or to delete a znode.
WriteFate fateOfOwnWrite(const Explainer& q, const Event& decision) {
    const Event* proposed = effectOfKind(q, decision, K::ProposalMade);
    const SessionId session = decision.kind == K::SessionExpired ? fields::Session{decision}.session() : SessionId();
    if (!proposed)  // A slow processor proposes in a later step.
        proposed =
            q.trace.newest({{K::ProposalMade}, decision.actor, INT64_MAX, decision.id}, [session](const Event& e) {
                return fields::Proposal{{e}}.session() == session && fields::Proposal{{e}}.xid() == 0;
            });
    if (!proposed) return !session || isSessionAlive(q, session) ? WriteFate::Open : WriteFate::Lost;
    const Write write(q, *proposed);
    if (write.isCommitted || write.committed) return WriteFate::Committed;
    return write.isLost() ? WriteFate::Lost : WriteFate::Open;
}

/// A recipe repeats its delete until it has a reply, so the znode tells more than the first request does.
WriteFate fateOfDeletion(const Explainer& q, const Event& request) {
    const std::string& path = q.textOf(request);
    const TxnRef last = lastCommitted(q, {}, Zxid{INT64_MAX}, changing(path));
    if (!last) return q.znodeNow(path) ? WriteFate::Open : WriteFate::Committed;
    if (bodyOf(*last).op() == OpCode::Delete || writeBehind(q, request).isCommitted) return WriteFate::Committed;
    return bodyOf(*last).op() == OpCode::CloseSession ? WriteFate::Lost : WriteFate::Open;
}

/// Returns nothing if the event has asked for no write.
std::optional<WriteFate> fateOfDecision(const Explainer& q, const Event& e) {
    if (e.actor.isClient()) {
        const Event* request = e.rule == RuleId::None ? nullptr : effectOfKind(q, e, K::ClientRequest);
        if (!request || fields::Call{*request}.op() != OpCode::Delete) return {};
        return fateOfDeletion(q, *request);
    }
    if (e.rule == RuleId::TtlIsOver || e.rule == RuleId::ContainerIsEmpty) return fateOfOwnWrite(q, e);
    const Event* rule = e.kind == K::SessionExpired ? q.causeOf(e) : &e;
    if (!rule || (rule->rule != RuleId::SessionExpires && rule->rule != RuleId::SessionExpiresOnCommand)) return {};
    const Event* expired = effectOfKind(q, *rule, K::SessionExpired);
    return expired ? std::optional(fateOfOwnWrite(q, *expired)) : std::nullopt;
}

bool isPastFault(const Explainer& q, const Fact& fact) {
    constexpr std::array kIds{Crashed,         ClientCrashed, WereFrozen,      ClientWasFrozen,
                              WerePartitioned, WereCut,       PacketWasDropped};
    const Event* e = q.trace.find(fact.event);
    if (e && fact.clause.id == Decided) return e->rule == RuleId::ForcedTimeout;
    if (e && fact.clause.id == Acted && q.trace.command(*e))
        return traitsOf(*q.trace.command(*e), q.lab.scenario()).disturbs();
    return std::ranges::count(kIds, fact.clause.id) > 0;
}

void addUndoing(const Explainer& q, Fact& fact) {
    if (fact.clause.id == Crashed) {
        const ServerSet crashed = std::get<ServerSet>(fact.clause.values.front());
        if (!any(crashed - q.up - q.frozen)) fact.clause = continued(fact.clause, SinceRestarted, crashed);
        return;
    }
    const Event* action = q.trace.find(actionOf(fact, q.trace));
    const Command* command = action ? q.trace.command(*action) : nullptr;
    if (!command) return;
    const CommandTraits fault = traitsOf(*command, q.lab.scenario());
    const bool isReversible = fault.part != CommandTraits::Part::Nothing && fault.kind != CommandTraits::Kind::Files &&
                              !isOneOf<CrashClient>(*command);
    if (isReversible && !isInForce(fault, q.world)) fact.clause = continued(fact.clause, SinceUndone);
}

/// A fault explains why there was an election, and not who won it.
void addPartInElection(const Explainer& q, const Clause& question, Fact& fact) {
    if (question.id != WhyLeads && question.id != WhyFollows && question.id != WhyNotLeader) return;
    const ServerId s = std::get<ActorId>(question.values.front()).server();
    const Facts trigger = question.id == WhyLeads ? triggerOfElection(q, s) : triggerOf(q, s);
    const bool isTrigger = !trigger.empty() && trigger.all().front().event == fact.event &&
                           trigger.all().front().clause.isSameFact(fact.clause);
    if (question.id == WhyLeads) fact.clause = continued(fact.clause, isTrigger ? CausedElection : BeforeElection);
    else if (isTrigger) fact.clause = continued(fact.clause, CausedLooking, s);
}

void addWhatCameLater(const Explainer& q, Fact& fact) {
    const Event* e = q.trace.find(fact.event);
    if (!e || !fact.clause.tail.empty()) return;
    if (fact.clause.id == NotHeard) {
        const ClientId c = std::get<ActorId>(fact.clause.values.front()).client();
        if (q.client(c).lastSession() != fields::Session{*e}.session()) fact.clause.id = OldNotHeard;
    }
    const bool isStandalone = e->peer == e->actor;
    if (e->kind == K::LeaderEstablished && (isStandalone || wasNamed(*e, q, q.trace)))
        fact.clause.id = withoutElection(fact.clause.id);
    if (fact.clause.id != Lost) return;
    const Write write(q, std::get<Zxid>(fact.clause.values.front()));
    if (!write.proposed || !write.successor || write.successor->id != e->id) return;
    if (write.proposed->id > e->id) fact.clause = continued(fact.clause, BeforeProposal, write.proposed->actor);
    else if (write.isLostInCrash(q)) fact.clause.id = LostInCrash;
}

/// Whoever counts the running servers would find enough of them.
void addObservers(const Explainer& q, Answer& answer) {
    constexpr std::array kLacks{TooFewRun, TooFewLinked, InTouchWithOnly, InTouchWithNobody, LeadsTooFew};
    const auto lack = std::ranges::find_if(answer.facts, [&](const Fact& one) {
        return std::ranges::count(kLacks, one.clause.id) > 0 || (one.clause.id == HasAcks && !q.workingLeader);
    });
    const ServerSet observers = serversWith(q.up, [&q](ServerId s) { return q.replica(s).isObserver(); });
    if (lack != answer.facts.end() && any(observers))
        answer.facts.insert(lack + 1, {clauseOf(AreObservers, observers), kNoEvent, true});
}

}  // namespace

TimeInQuestion timeInQuestion(const Explainer& q, const Answer& answer) {
    TimeInQuestion time;
    const ClauseId id = usualWordingOf(answer.question.id);
    const bool isOfEndedSession = id == WhySessionEnded || id == WhyToldOfExpiry;
    if (isOfEndedSession) {
        const ClientId c = std::get<ActorId>(answer.question.values.front()).client();
        const auto isOfSession = ofSession(q.client(c).lastSession());
        q.last(K::ClientConnected, c, nullptr, [&](const Event& e) {
            if (isOfSession(e) && q.trace.firstKept() == 0) time.first = e.id;
            return !isOfSession(e);
        });
    }
    // An answer with a goal is mostly about something that has not happened yet.
    const bool isOver = isOfEndedSession || id == WhyOldRead ||
                        (answer.goal.kind == Goal::Kind::None && id != WhySessionLives && id != WhyHappened);
    EventId last = kNoEvent;
    for (const Fact& one : answer.facts)
        if (!isPastFault(q, one)) last = std::max(last, one.event);
    if (isOver && last != kNoEvent) time.last = last;
    // The facts about an error may end with the lost connection, but a fault can keep the client out until its reply.
    if (const Event* reply = id == WhyError ? q.last(K::ClientReply, subjectOfClause(answer.question).actor) : nullptr;
        reply && answer.facts.back().event == kNoEvent)
        time.last = reply->id;
    return time;
}

void addMissingEffect(const Explainer& q, Fact& fact) {
    const ClauseId id = fact.clause.id;
    const Event* e = id == Decided || id == Happened || id == NotHeard ? q.trace.find(fact.event) : nullptr;
    const std::optional<WriteFate> fate = e && fact.clause.tail.empty() ? fateOfDecision(q, *e) : std::nullopt;
    if (!fate || fate == WriteFate::Committed) return;
    if (id == NotHeard) {
        // Programs know this id as a statement about the leader, which a server that had been replaced was not.
        const Event* term = q.last(K::LeaderEstablished, {}, e);
        fact.clause =
            term && term->actor != e->actor ? clauseOf(Happened) : Clause{DecidedToExpire, fact.clause.values};
    }
    fact.clause = continued(fact.clause, fate == WriteFate::Open ? NotCommittedYet : NotCommittedEver);
}

void bringUpToDate(const Explainer& q, Answer& answer) {
    const EventId first = timeInQuestion(q, answer).first;
    std::erase_if(answer.facts,
                  [&](const Fact& one) { return isPastFault(q, one) && one.event != kNoEvent && one.event < first; });
    ZAB_CHECK(!answer.facts.empty());
    for (Fact& one : answer.facts) {
        addMissingEffect(q, one);
        addWhatCameLater(q, one);
        one.clause = inQuorumTerms(one.clause, q.world.config());
        if (!isPastFault(q, one)) continue;
        one.clause.tail.clear();
        addUndoing(q, one);
        addPartInElection(q, answer.question, one);
    }
    addObservers(q, answer);
}

}  // namespace zab::why
