// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of what must not happen: a property is violated, or a disabled rule has just changed a decision.
#include "engine/teaching/badges/situations.h"

#include "engine/teaching/badges/violation_clause.h"

#include <algorithm>

namespace zab::badges {
namespace {

static_assert(violationOf(Property::Count_) == HalfWasQuorum, "a sentence for each property");

/// The protocol records each decision that a disabled rule has changed. Each sentence is about the deciding server.
constexpr std::pair<RuleId, ClauseId> kWithoutRule[] = {
    {RuleId::WithoutQuorumMajority, HalfWasQuorum},       {RuleId::WithoutVoteOrder, ComparedOnlyIds},
    {RuleId::WithoutElectionRound, CountedOldVote},       {RuleId::WithoutFsyncBeforeAck, AckedUnwritten},
    {RuleId::WithoutEpochPromise, ForgotPromise},         {RuleId::WithoutSyncBeforeServe, SkippedSync},
    {RuleId::WithoutTruncateSurplus, SkippedTrunc},       {RuleId::WithoutCommitInOrder, CommittedOutOfOrder},
    {RuleId::WithoutFifoLinks, PacketOvertook},           {RuleId::WithoutProposeWhileSyncing, WithheldWrite},
    {RuleId::WithoutNewLeaderQuorum, LeadsTooEarly},      {RuleId::WithoutLeaderNeedsQuorum, DoesNotStepDown},
    {RuleId::WithoutClientNotAhead, AcceptedClientAhead}, {RuleId::WithoutLeaderExpires, EndedSessionAlone},
    {RuleId::WithoutApplyOnCommit, ShowsUncommitted}};
static_assert(std::size(kWithoutRule) == static_cast<std::size_t>(Seal::Count_));

}  // namespace

Said propertyViolated(const BadgeInput& f) {
    const auto& found = f.lab.checker().violations();
    if (found.empty() || !f.isNews(found.back().event)) return {};
    // One event may violate several: the first of them is the plainest.
    const Property property = std::ranges::find(found, found.back().event, &ViolationFound::event)->property;
    Badge said = tell(violationOf(property));
    for (std::size_t i = 0; i < std::size(kWithoutRule); ++i) {
        const auto seal = static_cast<Seal>(i);
        if (!f.config->variants.holds(seal) &&
            (said.ruleOff.empty() || sealInfo(seal).guards == propertyInfo(property).id))
            said.ruleOff = sealInfo(seal).id;
    }
    return said;
}

Said votersDiffer(const BadgeInput& f) {
    if (!any(f.dissenters)) return {};
    return tell(VotersDiffer, firstOf(f.up + f.frozen), firstOf(f.dissenters));
}

Said ruleOff(const BadgeInput& f) {
    if (f.config->variants.broken == Variants().broken) return {};
    const SimTime since = f.view.now - f.config->tickTime * 2;
    for (EventId id = f.trace.size(); id-- > f.oldestInSight() && f.trace.at(id).time >= since;) {
        const Event& e = f.trace.at(id);
        const auto* row = std::ranges::find(kWithoutRule, e.rule, &std::pair<RuleId, ClauseId>::first);
        if (row != std::end(kWithoutRule))
            return e.rule == RuleId::WithoutFifoLinks ? tell(row->second) : tell(row->second, e.actor);
    }
    return {};
}

}  // namespace zab::badges
