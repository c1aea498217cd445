// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the simulated run with the incident. What the logs do not tell is not compared.
#include "engine/real_ensemble/recreation/recreation_plan.h"

#include <algorithm>

namespace zab::real::recreation {
namespace {

using Difference = RecreatedDifference;
using Aspect = RecreatedComparison::Aspect;

/// A real server needs some tenths of a second for steps that take a simulated one no time.
constexpr std::int64_t kLeastOutageGapMs = 1000;

struct RealOutage {
    std::int64_t ms = 0, doubtMs = 0;
};

/// Sums the periods without a leader that end after `after` and no later than `until`.
RealOutage outageBetween(const Plan& plan, const TimeMap& times, WallTime after, WallTime until) {
    RealOutage outage;
    for (const LeaderlessPeriod& period : plan.incident.withoutLeader) {
        const WallTime to = std::min(period.to, plan.to);
        if (to <= after || to > until || period.from > plan.to) continue;
        outage.ms += times(to) - times(period.from);
        outage.doubtMs += std::min(plan.tickMs, std::max<WallTime>(0, period.latestFrom - period.earliestFrom));
    }
    return outage;
}

void compareOutage(const RealOutage& real, std::int64_t simulated, MyId leader, RecreatedComparison& result) {
    result.aspects.insert(Aspect::Outages);
    if (std::abs(real.ms - simulated) > std::max({kLeastOutageGapMs, real.ms / 10, real.doubtMs}))
        result.differences.push_back({Difference::Kind::Outage, real.ms, simulated, leader});
}

void compareSyncs(const Plan& plan, const Term& real, const PlayedTerm& played, RecreatedComparison& result) {
    if (!real.election) return;
    const bool skipsPrelude = plan.beginsWithLeader && &real == &plan.terms.front();
    std::map<MyId, std::vector<SyncMode>> modes;
    for (const LearnerSync& learner : real.election->learners) {
        const bool isLast = std::ranges::none_of(real.election->learners, [&](const LearnerSync& other) {
            return other.server == learner.server && other.at > learner.at;
        });
        if (learner.sync != SyncMode::None && plan.covers(learner.at) && (learner.servesFrom || isLast))
            modes[learner.server].push_back(learner.sync);
    }
    for (const auto& [server, wanted] : modes) {
        std::vector<SyncMode> got = played.syncs.contains(server) ? played.syncs.at(server) : std::vector<SyncMode>();
        if (skipsPrelude && !got.empty() && std::ranges::count(plan.running, server) > 0) got.erase(got.begin());
        got.resize(wanted.size(), SyncMode::None);
        // While neither server has a transaction, only timing decides between an empty DIFF and an empty SNAP.
        const bool hadNoData =
            got.front() != SyncMode::None &&
            std::ranges::any_of(real.election->learners, [id = server](const LearnerSync& learner) {
                return learner.server == id && learner.had == Zxid{} && learner.got && learner.got->counter() == 0;
            });
        const std::ptrdiff_t skipped = hadNoData ? 1 : 0;
        if (skipped < std::ssize(wanted)) result.aspects.insert(Aspect::Syncs);
        const auto [ours, theirs] = std::mismatch(wanted.begin() + skipped, wanted.end(), got.begin() + skipped);
        if (ours != wanted.end())
            result.differences.push_back({Difference::Kind::Sync, static_cast<std::int64_t>(*ours),
                                          static_cast<std::int64_t>(*theirs), real.leader, server, played.epoch});
    }
}

void compareTerms(const Plan& plan, const TimeMap& times, const PlayedHistory& outcome, RecreatedComparison& result) {
    result.aspects.insert(Aspect::Leaders);
    Difference leaders;
    for (const Term& term : plan.terms) leaders.realLeaders.push_back(term.leader);
    for (const PlayedTerm& term : outcome.terms) leaders.simulatedLeaders.push_back(term.leader);
    if (leaders.realLeaders != leaders.simulatedLeaders) result.differences.push_back(leaders);
    if (plan.terms.size() != outcome.terms.size()) {
        std::int64_t total = outcome.openOutageMs;
        for (const PlayedTerm& term : outcome.terms) total += term.outageMs;
        if (!plan.terms.empty() && !outcome.terms.empty())
            compareOutage(outageBetween(plan, times, plan.terms.front().from, plan.to), total, kNoServer, result);
        return;
    }
    std::int64_t epochLead = 0;  // once the epochs differ, all later ones do
    for (std::size_t i = 0; i < plan.terms.size(); ++i) {
        const Term& real = plan.terms[i];
        const PlayedTerm& played = outcome.terms[i];
        if (real.epoch && *real.epoch - played.epoch != epochLead && *real.epoch != played.epoch)
            result.differences.push_back({Difference::Kind::Epoch, *real.epoch, played.epoch, real.leader});
        // The script itself sets the epoch of a leader from before the logs.
        if (real.epoch && (i > 0 || !plan.beginsWithLeader)) result.aspects.insert(Aspect::Epochs);
        if (real.epoch) epochLead = *real.epoch - played.epoch;
        if (i > 0) {
            // Depending on what the logs show, the outage of a leader that is cut off starts at the cut or when the
            // leader notices the cut.
            const RealOutage outage = outageBetween(plan, times, plan.terms[i - 1].from, real.from);
            const std::int64_t longest = std::max(played.outageMs, played.cutOffMs);
            compareOutage(outage, std::clamp(outage.ms, played.outageMs, longest), real.leader, result);
        }
        if (real.leader == played.leader) compareSyncs(plan, real, played, result);
    }
    if (!plan.terms.empty())
        compareOutage(outageBetween(plan, times, plan.terms.back().from, plan.to), outcome.openOutageMs, kNoServer,
                      result);
}

/// A dropped write that stays in a server's log is not gone: it can come back when that server restarts.
void compareKeepers(const Plan& plan, const PlayedHistory& outcome, RecreatedComparison& result) {
    Difference kept{Difference::Kind::KeptWrites};
    for (const MyId server : outcome.keepers)
        if (std::ranges::none_of(plan.incident.neverCommitted, [&](const NeverCommitted& writes) {
                return writes.server == server && writes.stillOnDisk.value_or(true);
            }))
            kept.keepers.push_back(server);
    if (!kept.keepers.empty()) result.differences.push_back(kept);
}

}  // namespace

RecreatedComparison compare(const Plan& plan, const TimeMap& times, const PlayedHistory& outcome) {
    RecreatedComparison result;
    compareTerms(plan, times, outcome, result);
    // How long a minority went without a leader says nothing about the ensemble.
    if (std::ranges::any_of(plan.incident.withoutLeader, [&](const LeaderlessPeriod& period) {
            return !period.isOfEnsemble() && period.to >= plan.from && period.from <= plan.to;
        })) {
        result.aspects.erase(Aspect::Outages);
        std::erase_if(result.differences, [](const Difference& one) { return one.kind == Difference::Kind::Outage; });
    }
    // Logs can miss these events, so a count of zero on both sides is not reported as a match.
    const auto count = [&](Aspect aspect, Difference::Kind kind, std::int64_t real, std::int64_t simulated) {
        if (real > 0 || simulated > 0) result.aspects.insert(aspect);
        if (real != simulated) result.differences.push_back({kind, real, simulated});
    };
    count(Aspect::Expiries, Difference::Kind::Expiries, plan.expiries, outcome.expiries);
    count(Aspect::Expiries, Difference::Kind::VoidExpiries, plan.voidExpiries, outcome.voidExpiries);
    count(Aspect::LostWrites, Difference::Kind::LostWrites, plan.lostWrites, outcome.lostWrites);
    compareKeepers(plan, outcome, result);
    if (plan.refusesClient) result.aspects.insert(Aspect::Refusals);
    if (plan.refusesClient && !outcome.refusesClient) result.differences.push_back({Difference::Kind::NoRefusal});
    return result;
}

bool turnOutAlike(const RecreatedComparison& one, const RecreatedComparison& other) {
    return std::ranges::equal(one.differences, other.differences, [](Difference a, const Difference& b) {
        if (a.kind == Difference::Kind::Outage && std::abs(a.simulated - b.simulated) <= kLeastOutageGapMs)
            a.simulated = b.simulated;
        return a == b;
    });
}

}  // namespace zab::real::recreation
