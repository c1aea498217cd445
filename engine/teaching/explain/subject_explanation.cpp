// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/subject_explanation.h"

#include "engine/simulator/verdicts/experiment.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

struct PromiseRow {
    ClauseId promise;
    std::vector<ClauseId> clauses;  ///< Any of these lines or tails shows that it was at stake.
    RuleId rule = RuleId::None;     ///< So does this decision in the story.
    bool needsLongOutage = false;
    ErrorCode error = ErrorCode::Ok;  ///< So does a reply with this error in the story.
};

/// The guarantees are those of ZooKeeper's Programmer's Guide and its Internals page. The first row that fits wins.
const std::vector<PromiseRow>& promiseRows() {
    // clang-format off
    static const std::vector<PromiseRow> rows{
        {PromisesDurability, {SurvivedCommitted, BecauseLeaderHadIt, BecauseLeaderLoggedIt, LostCommitted, ZnodeLost,
                              ValueWentBack, WritesSurvivedCommitted}},
        {PromisesNoReturn, {Lost, WritesLost, Discarded}},
        {PromisesOneOrder, {CreatedFirst, WonRace, WroteLast}},
        {PromisesNoGoingBack, {RefusedAhead}, RuleId::ClientAheadRefused},
        {PromisesWatchOrder, {BecauseSetAgain, NotificationLost}, RuleId::WatchMissedMeanwhile},
        {NoPromiseOfTimelyExpiry, {CannotExpire, NotHeard, SessionSurvived, BecauseSessionLives, BecauseOwnSessionLives,
                                   ExpiredWithZnode, ExpiredWithChild, OldExpiredWithChild, DeadClientZnode},
                                  RuleId::None, true},
        {PromisesEphemerals, {BecauseSessionLives, BecauseOwnSessionLives, BelongsToOldSession, ExpiredWithZnode,
                              ExpiredWithChild, ExpiredWithMany, OldExpiredWithZnode, OldExpiredWithChild,
                              BecauseEphemeral}},
        {NoPromiseOfFailure, {Survived, CommittedUntold, Undecided, LeftInDoubt, WritesSurvived, WritesUndecided,
                              WritesCommittedUntold}},
        {NoPromiseOfFreshRead, {ReadOldValue, Stale}},
        {NoPromiseOfEveryChange, {WatchSpent}},
        {NoPromiseToHolder, {LockTwoHolders, StillBelieves, BackWithoutTurn, TokenRejected}},
        {NoPromiseOfSubtreeAcl, {}, RuleId::None, false, ErrorCode::NoAuth},
        {NoPromiseOfHeadCount, {WithoutObservers}},
    };
    // clang-format on
    return rows;
}

bool isLineAbout(const ChangeLine& line, const Subject& subject, const Explainer& q) {
    const auto names = [&line](const Clause::Value& value) {
        return std::ranges::count(line.clause.values, value) > 0;
    };
    if (subject.kind == Subject::Kind::Ensemble) return line.rank < Rank::Listed && line.rank != Rank::Session;
    if (subject.kind == Subject::Kind::Znode) return line.subject.path == subject.path || names(subject.path);
    if (subject.kind != Subject::Kind::Write)
        return line.subject.actor == subject.actor ||
               (subject.actor.isClient() ? names(subject.actor) : line.subject == Subject());
    const ItemState znode =
        line.subject.kind == Subject::Kind::Znode ? stateOfItem({.path = line.subject.path}, q) : ItemState();
    const auto* last = line.clause.values.size() > 1 ? std::get_if<Zxid>(&line.clause.values[1]) : nullptr;
    const bool isInRange =
        last && line.subject.kind == Subject::Kind::Write && line.subject.zxid <= subject.zxid && subject.zxid <= *last;
    return names(subject.zxid) || isInRange || (znode.exists && znode.version == subject.zxid);
}

std::optional<Clause> promiseOf(const Explanation& explanation, const Subject& subject, const Explainer& q) {
    // A run with a disabled rule or a known bug does not show what ZooKeeper promises.
    const Variants& variants = q.world.config().variants;
    if (variants.broken != Variants().broken || variants.defects != Variants().defects) return {};
    const SimTime outage = outageOfExperiment(q.lab);
    for (const ChangeLine& line : explanation.changes) {
        if (line.rank == Rank::Hidden || !isLineAbout(line, subject, q)) continue;
        const auto isShownBy = [&line](ClauseId id) {
            return line.clause.id == id || usualWordingOf(line.clause.id) == id ||
                   std::ranges::count(line.clause.tail, id, &Clause::id) > 0;
        };
        for (const PromiseRow& row : promiseRows())
            if (std::ranges::any_of(row.clauses, isShownBy) &&
                (!row.needsLongOutage || outage > q.lab.scenario().clientTimeout))
                return clauseOf(row.promise);
    }
    for (const StoryLine& line : explanation.story) {
        const Event& e = *q.trace.find(line.fact.event);
        const ErrorCode error = e.kind == K::ClientReply ? fields::Call{e}.error() : ErrorCode::Ok;
        for (const PromiseRow& row : promiseRows())
            if ((row.rule != RuleId::None && e.rule == row.rule) || (error != ErrorCode::Ok && error == row.error))
                return clauseOf(row.promise);
    }
    return {};
}

}  // namespace
}  // namespace zab::why

namespace zab {

bool isBackground(const Answer& answer, const Lab& lab) {
    using enum ClauseId;
    // Nobody expects a notification for a client that has stopped.
    if (answer.facts.front().clause.id == NoWatch && !Reach(lab.world()).client(answer.goal.actor.client()).isAlive())
        return true;
    if (!lab.experiment() || !lab.experiment()->outline().exists() || answer.goal.kind != Goal::Kind::None)
        return false;
    constexpr std::array kUsual{WriteIs,     WriteOpens,   WriteCloses,   WriteFails,     HadQuorum,
                                CommittedBy, KeepsPinging, ToldToConnect, PickedFromList, AnyServerWillDo};
    return std::ranges::all_of(answer.facts, [&](const Fact& one) {
        return answer.question.id == WhyLeads ? one.event < lab.experiment()->outline().first
                                              : std::ranges::count(kUsual, usualWordingOf(one.clause.id)) > 0;
    });
}

std::vector<Fact> factsToRead(const Answer& answer, const std::vector<ChangeLine>& changes) {
    using enum ClauseId;
    std::vector<Fact> facts;
    for (const Fact& one : answer.facts) {
        const ClauseId id = one.clause.id;
        const bool isGeneral =
            id == AnyServerWillDo || id == CheckedByLeader || (id == KeepsQuorum && answer.question.id == WhyLeads);
        const bool isRepeat =
            id == Decided ? std::ranges::count(facts, one.event, &Fact::event) > 0
                          : !one.clause.values.empty() && std::ranges::count(facts, one.clause, &Fact::clause) > 0;
        // A stopped server puts a holder's turn at risk, but read as the last fact, it would seem to be the reason.
        const bool isOnlyRisk =
            answer.question.id == WhyHolds && &one == &answer.facts.back() && (id == Frozen || id == HaveCrashed);
        const bool isNoReason = isOnlyRisk || (id == LostCommitted && answer.question.id == WhySucceeded);
        const bool isBehindItself = id == BehindInLine && one.clause.values.at(0) == one.clause.values.at(2);
        if (!one.isHidden && !isGeneral && !isRepeat && !isNoReason && !isBehindItself) facts.push_back(one);
    }
    // The last fact is the conclusion, and one with an event is the cause. An answer needs both.
    const auto isTold = [&changes](const Fact& one) {
        return one.event == kNoEvent && std::ranges::any_of(changes, [&one](const ChangeLine& line) {
                   return line.rank < Rank::Bystander && line.clause.isSameFact(one.clause);
               });
    };
    if (facts.empty()) return answer.facts;
    facts.erase(std::remove_if(facts.begin(), facts.end() - 1, isTold), facts.end() - 1);
    return facts;
}

Explanation explanationOf(const Lab& lab, const Subject& subject) {
    const bool isOfEnsemble = subject == Subject();
    const bool namesSomething =
        subject.actor != ActorId() || !subject.path.empty() || subject.kind == Subject::Kind::Write;
    if (!lab.experiment() || (!isOfEnsemble && !namesSomething)) return {};
    Explanation explanation{whatChanged(lab), subject};
    if (isOfEnsemble && !explanation.changes.empty()) explanation.subject = explanation.changes.front().subject;
    explanation.story = storyOf(lab, explanation.subject);
    explanation.promise = why::promiseOf(explanation, subject, why::Explainer(lab));
    if (!isOfEnsemble) explanation.changes.clear();
    return explanation;
}

}  // namespace zab
