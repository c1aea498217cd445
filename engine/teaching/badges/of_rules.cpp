// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of what must not happen: a property is violated, or a disabled rule has just changed a decision.
#include "engine/core/base/kind_table.h"
#include "engine/teaching/badges/conditions.h"

#include "engine/teaching/badges/violation_clause.h"

#include <algorithm>

namespace zab::badges {
namespace {

struct DisabledRule {
    Seal kind;
    RuleId decision;
    ClauseId sentence;
};

/// The protocol records each decision that a disabled rule has changed. Each sentence is about the deciding server.
constexpr DisabledRule kWithoutRule[] = {
    {Seal::QuorumMajority, RuleId::WithoutQuorumMajority, HalfWasQuorum},
    {Seal::VoteOrder, RuleId::WithoutVoteOrder, ComparedOnlyIds},
    {Seal::ElectionRound, RuleId::WithoutElectionRound, CountedOldVote},
    {Seal::FsyncBeforeAck, RuleId::WithoutFsyncBeforeAck, AckedUnwritten},
    {Seal::EpochPromise, RuleId::WithoutEpochPromise, ForgotPromise},
    {Seal::SyncBeforeServe, RuleId::WithoutSyncBeforeServe, SkippedSync},
    {Seal::TruncateSurplus, RuleId::WithoutTruncateSurplus, SkippedTrunc},
    {Seal::CommitInOrder, RuleId::WithoutCommitInOrder, CommittedOutOfOrder},
    {Seal::FifoLinks, RuleId::WithoutFifoLinks, PacketOvertook},
    {Seal::ProposeWhileSyncing, RuleId::WithoutProposeWhileSyncing, WithheldWrite},
    {Seal::NewLeaderQuorum, RuleId::WithoutNewLeaderQuorum, LeadsTooEarly},
    {Seal::LeaderNeedsQuorum, RuleId::WithoutLeaderNeedsQuorum, DoesNotStepDown},
    {Seal::ClientNotAhead, RuleId::WithoutClientNotAhead, AcceptedClientAhead},
    {Seal::LeaderExpires, RuleId::WithoutLeaderExpires, EndedSessionAlone},
    {Seal::ApplyOnCommit, RuleId::WithoutApplyOnCommit, ShowsUncommitted},
};
static_assert(hasRowForEachKind(kWithoutRule));

}  // namespace

Said propertyViolated(const BadgeInput& f) {
    const auto& found = f.lab.checker().violations();
    if (found.empty() || !f.isNews(found.back().event)) return {};
    // One event may violate several: the first of them is the plainest.
    const Property property = std::ranges::find(found, found.back().event, &ViolationFound::event)->property;
    Badge said = tell(violationOf(property));
    for (const DisabledRule& rule : kWithoutRule) {
        const Seal seal = rule.kind;
        if (!f.config->variants.holds(seal) &&
            (said.ruleOff.empty() || sealInfo(seal).guards == propertyInfo(property).id))
            said.ruleOff = sealInfo(seal).id;
    }
    return said;
}

Said votersDiffer(const BadgeInput& f) {
    if (!any(f.dissenters)) return {};
    return tell(VotersDiffer, firstOf(f.up + f.frozen - f.dissenters), firstOf(f.dissenters));
}

Said ruleOff(const BadgeInput& f) {
    if (f.config->variants.broken == Variants().broken) return {};
    const SimTime since = f.view.now - f.config->tickTime * 2;
    for (EventId id = f.trace.size(); id-- > f.oldestInSight() && f.trace.at(id).time >= since;) {
        const Event& e = f.trace.at(id);
        const auto* row = std::ranges::find(kWithoutRule, e.rule, &DisabledRule::decision);
        if (row != std::end(kWithoutRule))
            return e.rule == RuleId::WithoutFifoLinks ? tell(row->sentence) : tell(row->sentence, e.actor);
    }
    return {};
}

}  // namespace zab::badges
