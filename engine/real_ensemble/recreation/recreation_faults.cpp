// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what the logs show into the faults that would cause it: starts, crashes, wipes, pauses, slow disks and cuts.
#include "engine/real_ensemble/recreation/recreation_plan.h"

#include <algorithm>

namespace zab::real::recreation {
namespace {

/// The first sign after `after` that the server runs and, unless `peer` is kNoServer, that it reaches that peer.
std::optional<Step> nextSign(const Plan& plan, MyId server, MyId peer, WallTime after) {
    std::optional<Step> sign;
    const auto take = [&](MyId from, MyId to, WallTime at, const Evidence& evidence) {
        if (from == server && to != server && (peer == kNoServer || to == peer) && at > after &&
            (!sign || at < sign->at))
            sign = Step{Kind::Start, at, {server}, inferredFrom(evidence)};
    };
    for (const HeardNotification& heard : plan.incident.notifications)
        take(heard.sender, heard.receiver, heard.at, heard.evidence);
    for (const Election& election : plan.incident.elections) {
        for (const LearnerSync& learner : election.learners) {
            take(learner.server, election.leader, learner.at, learner.evidence);
            take(election.leader, learner.server, learner.at, learner.evidence);
        }
    }
    return sign;
}

/// A server's own log shows only that the crash came after its last line. Other servers often give a better time.
WallTime timeOfCrash(const Plan& plan, MyId server, const Interval& down) {
    const WallTime earliest = down.earliestFrom.value_or(down.from), latest = down.latestFrom.value_or(down.from);
    for (const LeaderlessPeriod& period : plan.incident.withoutLeader)
        if (period.before == server && period.from >= earliest && period.from <= latest)
            return std::max(period.from, down.from);
    return down.from;
}

/// A server that once served was wiped if it comes back with no zxid and no epoch, or if the epochs restart at 1.
std::optional<Evidence> signOfWipe(const Plan& plan, MyId server, WallTime start, WallTime nextDown) {
    const Term* before = plan.termAt(start);
    if (!before) return std::nullopt;
    for (const HeardNotification& heard : plan.incident.notifications) {
        if (heard.sender != server || heard.candidate != server || heard.at < start || heard.at > nextDown) continue;
        if (heard.zxid.value > 0 || heard.epoch > 0) return std::nullopt;
        return inferredFrom(heard.evidence);
    }
    for (const Term& term : plan.terms)
        if (term.from > start && term.from < nextDown && term.epoch == 1 && before->epoch >= 1 && term.election)
            return inferredFrom(term.election->establishedEvidence);
    return std::nullopt;
}

/// A new process needs some milliseconds from LOOKING to its first vote, and they can decide an election.
WallTime firstVoteOf(const Plan& plan, MyId server, WallTime looking) {
    constexpr WallTime kLongestMs = 200;
    for (const HeardNotification& heard : plan.incident.notifications)
        if (heard.sender == server && heard.at >= looking && heard.at <= looking + kLongestMs) return heard.at;
    return looking;
}

void addStart(Plan& plan, const ServerHistory& server, std::size_t index, bool hasServed) {
    const std::vector<Interval>& all = server.intervals;
    // A simulated server needs no time to load, so it starts when the real one joined the election.
    const bool loads = all[index].role == Role::Starting && index + 1 < all.size() && all[index + 1].role != Role::Down;
    const WallTime at = loads ? firstVoteOf(plan, server.id, all[index].to) : all[index].from;
    const auto down = std::find_if(all.begin() + static_cast<std::ptrdiff_t>(index), all.end(),
                                   [](const Interval& interval) { return interval.role == Role::Down; });
    if (hasServed)
        if (const auto sign = signOfWipe(plan, server.id, all[index].from, down == all.end() ? plan.to : down->from))
            plan.steps.push_back({Kind::Wipe, at, {server.id}, *sign});
    // The cited line shows the start, but not this later time.
    const Evidence evidence = at == all[index].from ? all[index].evidence : inferredFrom(all[index].evidence);
    plan.steps.push_back({Kind::Start, at, {server.id}, evidence});
}

void addLifeOf(Plan& plan, const ServerHistory& server) {
    std::optional<bool> runs;
    bool hasServed = false;
    for (std::size_t i = 0; i < server.intervals.size(); ++i) {
        const Interval& interval = server.intervals[i];
        if (interval.role == Role::Unknown || interval.to < plan.from) continue;
        if (interval.from > plan.to) break;
        const bool isDown = interval.role == Role::Down, starts = interval.role == Role::Starting;
        if (!runs) {
            // Without a leader to follow, a server that only others mention may have started just now.
            const bool isLate = !server.hasLog && !plan.beginsWithLeader && interval.from > plan.from;
            runs = isDown ? interval.from > plan.from && plan.beginsWithLeader : !starts && !isLate;
            if (*runs) plan.running.push_back(server.id);
            hasServed = *runs && plan.beginsWithLeader;
        }
        if (*runs && (isDown || starts)) {
            const WallTime at = isDown ? timeOfCrash(plan, server.id, interval) : interval.from;
            plan.steps.push_back(
                {Kind::Crash, at, {server.id}, isDown ? interval.evidence : inferredFrom(interval.evidence)});
        }
        if (starts || (!*runs && !isDown)) addStart(plan, server, i, hasServed);
        runs = !isDown;
        hasServed = hasServed || interval.servesFrom.has_value();
    }
    if (runs) return;
    const std::optional<Step> sign = nextSign(plan, server.id, kNoServer, plan.from - 1);
    if (plan.beginsWithLeader) plan.running.push_back(server.id);
    else if (sign) plan.steps.push_back(*sign);
}

void addPauses(Plan& plan) {
    for (const Pause& pause : plan.incident.paused) {
        if (pause.to < plan.from || pause.from > plan.to) continue;
        plan.steps.push_back({Kind::Freeze, pause.from, {pause.server}, pause.evidence, pause.to - pause.from});
        plan.steps.push_back({Kind::Thaw, pause.to, {pause.server}, pause.evidence});
    }
}

/// Only the log's fsync is logged when it is slow. A leader that needs about as long to begin, just after such an
/// fsync, has waited for an epoch file on the same disk.
void addSlowEpochFile(Plan& plan, const SlowFsync& slow) {
    for (const Term& term : plan.terms) {
        if (!term.election || term.election->decided < slow.at - slow.ms || term.election->decided > slow.at + slow.ms)
            continue;
        const WallTime decided = term.election->decided, took = term.from - decided;
        if (term.leader != slow.server || took < slow.ms / 2) continue;
        plan.steps.push_back({Kind::SlowEpochFile,
                              slow.at - slow.ms,
                              {slow.server},
                              inferredFrom(term.election->establishedEvidence),
                              std::min(took, slow.ms)});
        plan.steps.push_back({Kind::EpochFileRecovers, decided + took / 2, {slow.server}, {Certainty::Inferred, {}}});
    }
}

void addSlowDisks(Plan& plan) {
    for (const SlowFsync& slow : plan.incident.slowFsyncs) {
        if (slow.ms < plan.tickMs || !plan.covers(slow.at)) continue;
        const bool isPause = std::ranges::any_of(plan.incident.paused, [&](const Pause& pause) {
            return pause.server == slow.server && std::abs(pause.to - slow.at) < plan.tickMs;
        });
        if (isPause) continue;
        const std::int64_t ms = std::min(slow.ms, plan.quietMs());
        plan.steps.push_back({Kind::SlowDisk, slow.at - slow.ms, {slow.server}, slow.evidence, ms});
        // The disk recovers just before the slow fsync ends, so that the next fsync is not slow too.
        plan.steps.push_back(
            {Kind::DiskRecovers, slow.at - plan.tickMs / 10, {slow.server}, {Certainty::Inferred, {}}});
        addSlowEpochFile(plan, slow);
    }
}

bool isStalled(const Plan& plan, MyId server, WallTime from, WallTime to) {
    return std::ranges::any_of(plan.steps, [&](const Step& step) {
        const bool stalls = step.kind == Kind::Freeze || step.kind == Kind::SlowDisk;
        return stalls && step.servers.front() == server && step.at <= to && step.at + step.number >= from;
    });
}

/// If the timeout ended a leader's term, the servers without a log have probably lost that leader too.
std::vector<MyId> serversThatLost(const Plan& plan, const LostContact& lost) {
    std::vector<MyId> servers{lost.server};
    const bool endsTerm = std::ranges::any_of(plan.incident.withoutLeader, [&](const LeaderlessPeriod& period) {
        return period.before == lost.peer && period.from <= lost.at && lost.at <= period.to;
    });
    for (const ServerHistory& server : plan.incident.servers)
        if (endsTerm && !server.hasLog && server.id != lost.peer) servers.push_back(server.id);
    return servers;
}

/// Adds a cut for each broken connection or timeout that no freeze or slow disk explains. A machine that vanishes
/// closes no connection, so a crashed server's cut comes before its crash.
void addCuts(Plan& plan) {
    std::map<std::pair<MyId, MyId>, WallTime> cutUntil;
    for (const LostContact& lost : plan.incident.lostContacts) {
        if (!(lost.isTimeout || lost.isBroken) || lost.peer == kNoServer || lost.peer == lost.server ||
            !plan.covers(lost.at))
            continue;
        const WallTime silentFrom = lost.at - (lost.isBroken ? 0 : lost.waitedMs > 0 ? lost.waitedMs : plan.syncMs());
        WallTime from = silentFrom;
        if (isStalled(plan, lost.server, from, lost.at) || isStalled(plan, lost.peer, from, lost.at)) continue;

        if (const Term* term = plan.termAt(lost.at)) from = std::max(from, term->from);
        for (const Step& step : plan.steps)
            if (step.kind == Kind::Crash && step.servers.front() == lost.peer && step.at <= lost.at &&
                step.at > from - plan.syncMs())
                from = std::min(from, step.at - 1);
        std::optional<Step> heal = nextSign(plan, lost.server, lost.peer, lost.at);
        const std::optional<Step> back = nextSign(plan, lost.peer, lost.server, lost.at);
        if (!heal || (back && back->at < heal->at)) heal = back;
        for (const MyId server : serversThatLost(plan, lost)) {
            const std::pair<MyId, MyId> link = std::minmax(server, lost.peer);
            if (cutUntil.contains(link) && silentFrom < cutUntil[link]) continue;
            plan.steps.push_back({Kind::Cut, from, {link.first, link.second}, inferredFrom(lost.evidence)});
            if (heal) plan.steps.push_back({Kind::Heal, heal->at, {link.first, link.second}, heal->evidence});
            cutUntil[link] = heal ? heal->at : plan.to;
        }
    }
}

/// Assumes that a leader without a log crashed if no other step explains the outage after its term.
void addUnseenCrashes(Plan& plan) {
    for (const LeaderlessPeriod& period : plan.incident.withoutLeader) {
        const auto server = std::ranges::find(plan.incident.servers, period.before, &ServerHistory::id);
        if (!plan.covers(period.from) || server == plan.incident.servers.end() || server->hasLog) continue;
        const bool isExplained = std::ranges::any_of(plan.steps, [&](const Step& step) {
            return step.kind != Kind::Start && std::abs(step.at - period.from) <= 2 * plan.syncMs();
        });
        if (isExplained) continue;
        plan.steps.push_back({Kind::Crash, period.from, {server->id}, inferredFrom(period.begin)});
        if (const auto sign = nextSign(plan, server->id, kNoServer, period.latestFrom)) plan.steps.push_back(*sign);
    }
}

}  // namespace

void planFaults(Plan& plan) {
    for (const Term& term : plan.terms)
        if (term.election && !(plan.beginsWithLeader && &term == &plan.terms.front()))
            plan.steps.push_back(
                {Kind::Led, term.from, {term.leader}, term.election->establishedEvidence, term.epoch.value_or(0)});
    for (const ServerHistory& server : plan.incident.servers) addLifeOf(plan, server);
    addPauses(plan);
    addSlowDisks(plan);
    addCuts(plan);
    addUnseenCrashes(plan);
    plan.sortSteps();
}

}  // namespace zab::real::recreation
