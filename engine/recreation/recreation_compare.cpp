// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the simulated run with the incident. What the logs do not tell is not compared.
#include "engine/recreation/recreation_plan.h"

#include <algorithm>

namespace zab::real::recreation {
namespace {

using Difference = RecreatedDifference;
using Differences = std::vector<RecreatedDifference>;

struct RealOutage {
    std::int64_t ms = 0, doubtMs = 0;
};

/// Of the periods without a leader that end after `after`, and by `until`.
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

/// A real server needs some tenths of a second for steps that take a simulated one no time.
void compareOutage(const RealOutage& real, std::int64_t simulated, MyId leader, Differences& differences) {
    constexpr std::int64_t kLeastMs = 1000;
    if (std::abs(real.ms - simulated) > std::max({kLeastMs, real.ms / 10, real.doubtMs}))
        differences.push_back({Difference::Kind::Outage, real.ms, simulated, leader});
}

void compareSyncs(const Plan& plan, const Term& real, const PlayedTerm& played, Differences& differences) {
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
        const auto [ours, theirs] = std::mismatch(wanted.begin(), wanted.end(), got.begin());
        const bool hadNoData =
            ours == wanted.begin() &&
            std::ranges::any_of(real.election->learners, [id = server](const LearnerSync& learner) {
                return learner.server == id && learner.had == Zxid{} && learner.got && learner.got->counter() == 0;
            });
        if (ours != wanted.end())
            differences.push_back({Difference::Kind::Sync, static_cast<std::int64_t>(*ours),
                                   static_cast<std::int64_t>(*theirs), real.leader, server, played.epoch, hadNoData});
    }
}

void compareTerms(const Plan& plan, const TimeMap& times, const Outcome& outcome, Differences& differences) {
    Difference leaders;
    for (const Term& term : plan.terms) leaders.realLeaders.push_back(term.leader);
    for (const PlayedTerm& term : outcome.terms) leaders.simulatedLeaders.push_back(term.leader);
    if (leaders.realLeaders != leaders.simulatedLeaders) differences.push_back(leaders);
    if (plan.terms.size() != outcome.terms.size()) {
        std::int64_t total = outcome.openOutageMs;
        for (const PlayedTerm& term : outcome.terms) total += term.outageMs;
        if (!plan.terms.empty() && !outcome.terms.empty())
            compareOutage(outageBetween(plan, times, plan.terms.front().from, plan.to), total, kNoServer, differences);
        return;
    }
    std::int64_t epochLead = 0;  // once the epochs differ, all later ones do
    for (std::size_t i = 0; i < plan.terms.size(); ++i) {
        const Term& real = plan.terms[i];
        const PlayedTerm& played = outcome.terms[i];
        if (real.epoch && *real.epoch - played.epoch != epochLead && *real.epoch != played.epoch)
            differences.push_back({Difference::Kind::Epoch, *real.epoch, played.epoch, real.leader});
        if (real.epoch) epochLead = *real.epoch - played.epoch;
        if (i > 0) {
            // Logs count a leader that is cut off as lost from the cut on, or from when it notices, as far as they
            // tell.
            const RealOutage outage = outageBetween(plan, times, plan.terms[i - 1].from, real.from);
            const std::int64_t longest = std::max(played.outageMs, played.cutOffMs);
            compareOutage(outage, std::clamp(outage.ms, played.outageMs, longest), real.leader, differences);
        }
        if (real.leader == played.leader) compareSyncs(plan, real, played, differences);
    }
    if (!plan.terms.empty())
        compareOutage(outageBetween(plan, times, plan.terms.back().from, plan.to), outcome.openOutageMs, kNoServer,
                      differences);
}

}  // namespace

Differences compare(const Plan& plan, const TimeMap& times, const Outcome& outcome) {
    Differences differences;
    compareTerms(plan, times, outcome, differences);
    const auto count = [&](Difference::Kind kind, std::int64_t real, std::int64_t simulated) {
        if (real != simulated) differences.push_back({kind, real, simulated});
    };
    count(Difference::Kind::Expiries, plan.expiries, outcome.expiries);
    count(Difference::Kind::VoidExpiries, plan.voidExpiries, outcome.voidExpiries);
    count(Difference::Kind::LostWrites, plan.lostWrites, outcome.lostWrites);
    if (plan.refusesClient && !outcome.refusesClient) differences.push_back({Difference::Kind::NoRefusal});
    return differences;
}

}  // namespace zab::real::recreation
