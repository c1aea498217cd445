// SPDX-License-Identifier: GPL-3.0-or-later
// How each learner caught up with its leader, from the lines of both, and what it had to drop for that.
#include "engine/real_ensemble/incident/steps.h"

#include <map>
#include <set>
#include <utility>

namespace zab::real {
namespace {

/// A zxid with counter 0 is not a transaction, so a leader never truncates the learner's log because of it.
bool hadOnlyAnEpoch(const std::optional<Zxid>& had) { return had && had->counter() == 0; }

void takeSentLine(LearnerSync& sync, const LogFact& sent) {
    // Releases 3.6 to 3.8 log TRUNC for the empty DIFF that such a learner gets. The lines of 3.4 have no zxid.
    const bool isMislabeled = sent.sync == SyncMode::Trunc && sent.zxid && hadOnlyAnEpoch(sync.had);
    sync.sync = isMislabeled ? SyncMode::Diff : sent.sync;
    sync.got = sent.zxid;
    sync.evidence = {isMislabeled ? Certainty::Inferred : Certainty::Logged, {sent.line, sync.evidence.lines.back()}};
}

void addLeadersLines(Election& election, const ServerLog& log) {
    std::map<MyId, std::size_t> waiting;  // compared, but not yet sent anything
    std::map<MyId, std::size_t> queued;   // a DIFF or TRUNC, which a gap in the leader's log can still turn into a SNAP
    for (const LogFact& fact : factsBetween(log, election.decided, election.ended)) {
        if (fact.kind == FactKind::SyncCompared && fact.peer != kNoServer) {
            // A TRUNC to a learner above all that is committed is logged only at the level DEBUG.
            const bool isAhead =
                fact.had && fact.zxid && *fact.had > *fact.zxid && fact.zxid->value > 0 && !hadOnlyAnEpoch(fact.had);
            queued.erase(fact.peer);
            waiting[fact.peer] = election.learners.size();
            election.learners.push_back({fact.peer, fact.stamp, isAhead ? SyncMode::Trunc : SyncMode::None, fact.had,
                                         isAhead ? fact.zxid : std::nullopt, std::nullopt, inferredFrom(fact)});
        }
        if (fact.kind == FactKind::CannotTruncate && waiting.contains(fact.peer))
            election.learners[waiting.at(fact.peer)].crossesEpochs = true;
        if (fact.kind != FactKind::SyncSent) continue;
        const auto fits = [&](const std::pair<const MyId, std::size_t>& item) {
            if (fact.peer != kNoServer) return item.first == fact.peer;
            return fact.had ? election.learners[item.second].had == fact.had : waiting.size() == 1;
        };
        if (const auto first = std::ranges::find_if(waiting, fits); first != waiting.end()) {
            takeSentLine(election.learners[first->second], fact);
            if (fact.sync != SyncMode::Snap) queued.insert(*first);
            waiting.erase(first);
        } else if (fact.sync == SyncMode::Snap && std::ranges::count_if(queued, fits) == 1) {
            const auto revised = std::ranges::find_if(queued, fits);
            takeSentLine(election.learners[revised->second], fact);
            queued.erase(revised);
        }
    }
}

using SyncsByLearner = std::map<MyId, std::vector<std::pair<WallTime, LearnerSync*>>>;

/// Completes the leader's record by the learner's line. Returns false if there is no such record.
bool completeSync(SyncsByLearner& known, MyId learner, const Interval& interval, const LogFact& received) {
    const auto* entry =
        lastItemUpTo(known[learner], &std::pair<WallTime, LearnerSync*>::first, received.stamp + kJitterMs);
    if (!entry || entry->first < interval.from - kJitterMs) return false;
    LearnerSync& sync = *entry->second;
    sync.sync = received.sync;
    if (received.zxid) sync.got = received.zxid;
    sync.evidence.certainty = Certainty::Logged;
    sync.evidence.lines.insert(sync.evidence.lines.begin(), received.line);
    return true;
}

void addLearnersLines(Incident& incident, const ServerLogs& logs) {
    SyncsByLearner known;
    std::map<MyId, std::vector<Election*>> electionsOf;
    for (Election& election : incident.elections) {
        electionsOf[election.leader].push_back(&election);
        for (LearnerSync& sync : election.learners) known[sync.server].emplace_back(sync.at, &sync);
    }
    for (auto& [id, syncs] : known) std::ranges::stable_sort(syncs, {}, &std::pair<WallTime, LearnerSync*>::first);
    std::vector<std::pair<Election*, LearnerSync>> added;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const LogFact* proposed = nullptr;
        for (const LogFact& fact : logs[i].facts) {
            if (beginsElection(fact)) proposed = fact.zxid && fact.zxid->value >= 0 ? &fact : nullptr;
            const Interval* interval =
                fact.kind == FactKind::SyncReceived ? intervalAt(incident.servers[i], fact.stamp) : nullptr;
            if (!interval) continue;
            const LogFact* had = std::exchange(proposed, nullptr);
            if (completeSync(known, logs[i].id, *interval, fact)) continue;
            const auto* election = lastItemUpTo(electionsOf[interval->leader], &Election::decided, fact.stamp);
            if (!election || (*election)->ended < fact.stamp) continue;
            LearnerSync sync{logs[i].id, fact.stamp,   fact.sync,     had ? had->zxid : std::nullopt,
                             fact.zxid,  std::nullopt, loggedIn(fact)};
            if (had) cite(sync.evidence, had->line);
            added.emplace_back(*election, std::move(sync));
        }
    }
    for (auto& [election, sync] : added) election->learners.push_back(std::move(sync));
}

/// If a learner does not log when it serves, service is assumed once it is in sync and its leader has a quorum.
void addService(Incident& incident, const Election& election, LearnerSync& sync) {
    ServerHistory* server = withId(incident.servers, sync.server);
    Interval* interval = server ? intervalAt(*server, sync.at) : nullptr;
    if (!interval || !isLearner(interval->role)) return;
    const bool isPeerReport = interval->evidence.certainty != Certainty::Logged && !interval->servesFrom;
    if (isPeerReport || interval->serves.certainty == Certainty::Inferred) {
        const WallTime synced = std::max(interval->servesFrom.value_or(sync.at), sync.at);
        const bool serves = election.established && *election.established < interval->to;
        interval->servesFrom = serves ? std::optional(std::max(synced, *election.established)) : std::nullopt;
        interval->serves = serves ? inferredFrom(sync.evidence) : Evidence();
        if (serves) cite(interval->serves, election.establishedEvidence);
    }
    sync.servesFrom = interval->servesFrom;
}

/// The first leader of a later epoch had all that was ever committed in the epoch of `had`.
const Election* successorOf(Zxid had, std::span<const Election> upToNow) {
    constexpr std::size_t kFarthestBack = 100;
    const Election* successor = nullptr;
    for (std::size_t back = 1; back <= std::min(upToNow.size(), kFarthestBack); ++back) {
        const Election& election = upToNow[upToNow.size() - back];
        if (!election.established || !election.epoch) continue;
        if (*election.epoch <= had.epoch() || (successor && election.epoch >= successor->epoch)) break;
        successor = &election;
    }
    return successor;
}

std::optional<NeverCommitted> droppedIn(const LearnerSync& sync, std::span<const Election> upToNow) {
    if (!sync.had || sync.had->value <= 0 || sync.had->counter() == 0) return std::nullopt;
    const Zxid had = *sync.had;
    Zxid kept = sync.sync == SyncMode::Trunc ? sync.got.value_or(had) : had;
    Evidence evidence = inferredFrom(sync.evidence);
    if (const Election* successor = sync.sync == SyncMode::Snap ? successorOf(had, upToNow) : nullptr) {
        kept = successor->lastZxid.value_or(had);
        const auto vote = std::ranges::find(successor->votes, successor->leader, &CastVote::candidate);
        cite(evidence, vote != successor->votes.end() ? vote->evidence : successor->evidence);
    }
    if (kept >= had) return std::nullopt;
    const Zxid from = kept.epoch() == had.epoch() ? kept.next() : Zxid::make(had.epoch(), 1);
    return NeverCommitted{sync.server, from, had, std::nullopt, std::move(evidence), sync.at};
}

}  // namespace

void findSyncs(Incident& incident, const ServerLogs& logs) {
    for (Election& election : incident.elections) addLeadersLines(election, *withId(logs, election.leader));
    addLearnersLines(incident, logs);
    std::set<std::pair<MyId, Zxid>> reported;
    for (std::size_t i = 0; i < incident.elections.size(); ++i) {
        Election& election = incident.elections[i];
        std::ranges::stable_sort(election.learners, {}, &LearnerSync::at);
        for (LearnerSync& sync : election.learners) {
            addService(incident, election, sync);
            auto dropped = droppedIn(sync, std::span(incident.elections).first(i + 1));
            if (dropped && reported.emplace(dropped->server, dropped->to).second)
                incident.neverCommitted.push_back(std::move(*dropped));
        }
    }
}

}  // namespace zab::real
