// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/diagnosis.h"

#include <algorithm>

namespace zab::real {
namespace {

using Clues = std::vector<Happening>;
using Verdict = std::optional<Diagnosis>;

/// For lines that two servers write about one event.
constexpr WallTime kSlackMs = 500;

/// How long a leader and a follower wait for each other; zoo_sample.cfg's value if the logs do not tell.
WallTime patienceOf(const Incident& incident) {
    const bool isKnown = incident.tickTimeMs > 0 && incident.tickTimeMs < 1'000'000 && incident.syncLimit > 0 &&
                         incident.syncLimit < 1'000'000;
    return isKnown ? incident.tickTimeMs * incident.syncLimit : 10'000;
}

bool involves(const Happening& one, MyId server) { return std::ranges::binary_search(one.servers, server); }

Clues joined(Clues first, const Clues& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

std::vector<MyId> serversOf(const Clues& clues) {
    std::vector<MyId> servers;
    for (const Happening& clue : clues) addServers(servers, clue.servers);
    return servers;
}

/// Its first interval of that role that overlaps the time.
const Interval* roleDuring(const ServerHistory& server, Role role, WallTime from, WallTime to) {
    auto it = std::ranges::lower_bound(server.intervals, from, {}, &Interval::to);
    for (; it != server.intervals.end() && it->from <= to; ++it)
        if (it->role == role) return &*it;
    return nullptr;
}

// --- why the ensemble lost its leader
// ---------------------------------------------------------------------------------

/// What is known about the beginning of one period without a leader.
struct Onset {
    const Incident& incident;
    const std::vector<Happening>& all;
    const LeaderlessPeriod& outage;
    MyId leader = outage.before;
    WallTime patience = patienceOf(incident);
    WallTime earliest = std::min(outage.from, outage.earliestFrom > 0 ? outage.earliestFrom : outage.from);
    WallTime latest = std::max(outage.from, outage.latestFrom);

    template <class Wanted>
    [[nodiscard]] Clues find(Happened what, WallTime from, WallTime to, Wanted wanted) const {
        Clues found;
        for (const Happening& one : happeningsBetween(all, from, to))
            if (one.what == what && wanted(one)) found.push_back(one);
        return found;
    }
    /// Lost connections between the leader and its learners, as either side logged them.
    [[nodiscard]] Clues contacts(Happened what) const {
        return find(what, earliest - patience, std::min(latest + 2 * patience, outage.to),
                    [&](auto& h) { return h.peer == leader || h.peer == kNoServer; });
    }
    [[nodiscard]] Clues stepDown() const {
        return find(Happened::SteppedDown, earliest - kSlackMs, latest + 2 * patience,
                    [&](auto& h) { return involves(h, leader); });
    }
    [[nodiscard]] const ServerHistory* history(MyId id) const {
        const auto it = std::ranges::find(incident.servers, id, &ServerHistory::id);
        return it == incident.servers.end() ? nullptr : &*it;
    }
    [[nodiscard]] bool isVoter(MyId id) const { return history(id) && !history(id)->isObserver; }
    [[nodiscard]] std::ptrdiff_t voters() const {
        return std::ranges::count(incident.servers, false, &ServerHistory::isObserver);
    }
    [[nodiscard]] bool breaksQuorum(const std::vector<MyId>& gone) const {
        return 2 * (voters() - std::ranges::count_if(gone, [&](MyId id) { return isVoter(id); })) <= voters();
    }
    [[nodiscard]] const Interval* downTime(MyId id) const {
        return isVoter(id) ? roleDuring(*history(id), Role::Down, outage.from, latest + kSlackMs) : nullptr;
    }
    [[nodiscard]] Clues wentDown(MyId id) const {
        const Interval* down = downTime(id);
        return down ? Clues{{Happened::WentDown, down->from, {id}, down->evidence}} : Clues{};
    }
    [[nodiscard]] Clues followersDown() const {
        Clues down;
        for (const ServerHistory& server : incident.servers)
            if (server.id != leader) down = joined(std::move(down), wentDown(server.id));
        return down;
    }
    [[nodiscard]] Clues leaderRestart() const {
        const Interval* down = downTime(leader);
        const Interval* start = down ? roleDuring(*history(leader), Role::Starting, down->to, down->to) : nullptr;
        return start ? Clues{{Happened::Started, start->from, {leader}, start->evidence}} : Clues{};
    }
    /// Freezes and fsyncs that were long enough to matter, and had not ended long before.
    [[nodiscard]] Clues stalls(Happened what) const {
        return find(what, earliest - 3 * patience, latest + kSlackMs,
                    [&](auto& h) { return 2 * h.number >= patience && h.at + h.number >= earliest - patience; });
    }
};

Verdict leaderFrozen(const Onset& o) {
    const Clues frozen = o.find(Happened::Froze, o.earliest - 3 * o.patience, o.latest + kSlackMs,
                                [&](auto& h) { return involves(h, o.leader) && h.at + h.number > o.outage.from; });
    if (frozen.empty()) return {};
    const Happening& freeze = frozen.front();
    const WallTime thawed = freeze.at + freeze.number;
    const auto isLeader = [&](auto& h) { return involves(h, o.leader); };
    Clues clues = joined(o.contacts(Happened::TimedOutOnLeader), o.stalls(Happened::SlowFsync));
    clues = joined(std::move(clues), o.find(Happened::Thawed, thawed - o.patience, thawed, isLeader));
    clues = joined(std::move(clues), o.find(Happened::SteppedDown, thawed - kSlackMs, thawed + o.patience, isLeader));
    return Diagnosis{Cause::LeaderFrozen, {o.leader}, clues, freeze.number};
}

Verdict fatalTrouble(const Onset& o) {
    std::vector<MyId> needed = serversOf(o.followersDown());
    if (!o.breaksQuorum(needed)) needed.clear();
    // A leader that loses its quorum often logs errors as a result.
    if (o.contacts(Happened::LeaderTimedOut).empty() && needed.empty()) needed.push_back(o.leader);
    const Clues errors = o.find(Happened::Trouble, o.earliest - o.patience, o.latest + kSlackMs, [&](auto& h) {
        return std::ranges::any_of(needed, [&](MyId id) { return involves(h, id); });
    });
    if (errors.empty()) return {};
    const Clues after = joined(o.wentDown(o.leader), o.stepDown());
    return Diagnosis{Cause::FatalTrouble, errors.front().servers, joined({errors.front()}, after)};
}

Verdict allDown(const Onset& o) {
    Happening down{Happened::WentDown, o.latest, {}, {Certainty::Logged}};
    for (const ServerHistory& server : o.incident.servers) {
        if (server.isObserver || !server.hasLog) continue;
        const Interval* time = o.downTime(server.id);
        if (!time) return {};
        down.servers.push_back(server.id);
        down.at = std::min(down.at, time->from);
        down.evidence = bothOf(down.evidence, time->evidence);
    }
    if (down.servers.size() < 2 || std::ssize(down.servers) < o.voters()) return {};
    const Clues starts = o.find(Happened::Started, o.outage.from, o.outage.to, [](auto&) { return true; });
    return Diagnosis{Cause::AllDown, down.servers, joined(joined({down}, o.contacts(Happened::LeaderLost)), starts)};
}

Verdict leaderDown(const Onset& o) {
    if (!o.downTime(o.leader)) return {};
    const Clues timeouts = o.contacts(Happened::TimedOutOnLeader), restart = o.leaderRestart();
    if (!timeouts.empty() && restart.empty()) return {};  // it may be frozen to this day
    const Clues lost = timeouts.empty() ? o.contacts(Happened::LostLeader) : timeouts;
    return Diagnosis{timeouts.empty() ? Cause::LeaderDown : Cause::LeaderHostDown,
                     {o.leader},
                     joined(joined(lost, restart.empty() ? o.wentDown(o.leader) : restart), o.followersDown())};
}

Verdict followersGone(const Onset& o) {
    const Clues gone = joined(o.followersDown(), o.stalls(Happened::Froze));
    if (gone.empty() || !o.breaksQuorum(serversOf(gone))) return {};
    return Diagnosis{Cause::FollowersGone, serversOf(gone), joined(gone, o.stepDown())};
}

Verdict slowDisks(const Onset& o) {
    const Clues slow = o.stalls(Happened::SlowFsync);
    if (slow.empty()) return {};
    Diagnosis found{Cause::SlowDisks, serversOf(slow)};
    std::vector<MyId> gone = serversOf(o.followersDown());
    for (const Happening& fsync : slow) {
        found.ms = std::max(found.ms, fsync.number);
        addServers(gone, fsync.servers);
        if (!found.stalledFrom && o.breaksQuorum(gone) && fsync.at + fsync.number >= o.earliest - o.patience / 2)
            found.stalledFrom = fsync.at;
    }
    // One slow follower costs no quorum, unless the others were slow too and their logs are missing.
    for (const ServerHistory& server : o.incident.servers)
        if (!server.hasLog && server.id != o.leader) addServers(gone, {server.id});
    if (!o.breaksQuorum(gone) && !std::ranges::binary_search(found.servers, o.leader)) return {};
    found.clues = joined(joined({slow.front()}, o.contacts(Happened::LeaderTimedOut)), o.stepDown());
    return found;
}

Verdict leaderResigned(const Onset& o) {
    const Clues reasons = o.stepDown();
    if (reasons.empty() || reasons.front().text.empty()) return {};
    for (const char* quorumWord : {"sufficient", "quorum", "synced"})
        if (reasons.front().text.find(quorumWord) != std::string::npos) return {};
    return Diagnosis{Cause::LeaderResigned, {o.leader}, {reasons.front()}};
}

Verdict quorumLost(const Onset& o) {
    const Clues leaderSide = joined(o.contacts(Happened::LeaderTimedOut), o.stepDown());
    if (leaderSide.empty()) return {};
    const Clues timeouts = o.contacts(Happened::TimedOutOnLeader);
    if (!timeouts.empty()) return Diagnosis{Cause::Network, {o.leader}, joined(timeouts, leaderSide)};
    return Diagnosis{Cause::QuorumLost, {o.leader}, joined(leaderSide, o.contacts(Happened::LeaderLost))};
}

Verdict leaderOutOfSight(const Onset& o) {
    if (o.leader == kNoServer) return {};
    if (const Clues timeouts = o.contacts(Happened::TimedOutOnLeader); !timeouts.empty())
        return Diagnosis{Cause::LeaderSilent, {o.leader}, timeouts};
    const Clues closed = o.contacts(Happened::LostLeader);
    return closed.empty() ? Verdict() : Diagnosis{Cause::LeaderHungUp, {o.leader}, closed};
}

/// The first rule that applies wins, so those that need more evidence come first.
constexpr Verdict (*kOutageRules[])(const Onset&) = {
    leaderFrozen, fatalTrouble,   allDown,    leaderDown,       followersGone,
    slowDisks,    leaderResigned, quorumLost, leaderOutOfSight,
};

Diagnosis explainOutage(const Onset& onset) {
    Verdict verdict;
    for (const auto rule : kOutageRules)
        if (!verdict) verdict = rule(onset);
    Diagnosis found = verdict.value_or(Diagnosis{});
    found.outage = &onset.outage;
    found.from = onset.outage.from;
    found.to = onset.outage.to;
    return found;
}

// --- what went wrong besides
// ------------------------------------------------------------------------------------------

/// A happening of this kind is a case of that cause, unless it is part of an outage.
struct SymptomRule {
    Happened symptom;
    Cause cause;
    bool countsInOutage = false;
};
constexpr SymptomRule kSymptomRules[] = {
    {Happened::Refused, Cause::ClientAhead, true},     {Happened::Expired, Cause::ClientsSilent, true},
    {Happened::Trouble, Cause::ServerTrouble},         {Happened::SlowFsync, Cause::SlowDisk},
    {Happened::Froze, Cause::LearnerFrozen},           {Happened::WentDown, Cause::LearnerDown},
    {Happened::LeaderTimedOut, Cause::LearnerDropped}, {Happened::TimedOutOnLeader, Cause::LearnerDropped},
};

/// Sorted, and without overlaps.
using Ranges = std::vector<std::pair<WallTime, WallTime>>;

/// The outages with their lead-up, and the freezes with their aftermath.
Ranges explainedTimes(const std::vector<Diagnosis>& outages) {
    Ranges all, merged;
    for (const Diagnosis& outage : outages) {
        all.emplace_back(outage.from - kSlackMs, outage.to);
        for (const Happening& clue : outage.clues) {
            if (clue.what == Happened::Started) continue;
            all.emplace_back(clue.at - kSlackMs, clue.at + kSlackMs);
        }
    }
    std::ranges::sort(all);
    for (const auto& range : all) {
        if (merged.empty() || merged.back().second < range.first) merged.push_back(range);
        else merged.back().second = std::max(merged.back().second, range.second);
    }
    return merged;
}

bool isWithin(const Ranges& ranges, WallTime at) {
    const auto it = std::ranges::lower_bound(ranges, at, {}, &Ranges::value_type::second);
    return it != ranges.end() && it->first <= at;
}

Diagnosis caseOf(Cause cause, const Happening& symptom) {
    const bool lasts = symptom.what == Happened::SlowFsync || symptom.what == Happened::Froze;
    return {cause, symptom.servers, {symptom}, lasts ? symptom.number : 0, symptom.at, symptom.at};
}

/// Epochs only grow, so a smaller one means that a quorum has lost its history.
Verdict dataLost(const std::vector<Happening>& all) {
    const Happening* last = nullptr;
    Verdict found;
    for (const Happening& one : all) {
        if (one.what == Happened::Established && one.epoch > 0) {
            if (!found && last && last->evidence.certainty != Certainty::Unknown &&
                (one.epoch < last->epoch || (one.epoch == last->epoch && one.epoch == 1)))
                found = Diagnosis{Cause::DataLost, {}, {*last, one}, 0, one.at, one.at};
            last = &one;
        } else if (one.what == Happened::Refused && last && Zxid{one.number}.epoch() > last->epoch &&
                   (found || one.servers.size() > 1 || involves(one, last->servers.front()))) {
            if (!found) found = Diagnosis{Cause::DataLost, {}, {*last}, 0, last->at, one.at};
            found->clues.push_back(one);
            break;
        }
    }
    return found;
}

/// Adds what led to a learner's absence, and what ended it.
void addContext(Diagnosis& found, const std::vector<Happening>& all, WallTime patience) {
    if (found.cause != Cause::LearnerDown) return;
    const MyId server = found.servers.front();
    Clues clues;
    for (const Happening& one : happeningsBetween(all, found.from - patience, all.back().at)) {
        if (!involves(one, server)) continue;
        const bool isBack = one.what == Happened::Started && one.at >= found.from;
        const bool isNoticed = one.what == Happened::LeaderLost || one.what == Happened::LeaderTimedOut;
        if (isBack || (isNoticed && clues.empty())) clues.push_back(one);
        if (isBack) break;
    }
    if (!clues.empty()) found.clues = clues;
}

std::vector<Diagnosis> otherCases(const std::vector<Happening>& all, const Ranges& explained, bool isDataLost) {
    std::vector<Diagnosis> cases;
    for (const SymptomRule& rule : kSymptomRules) {
        if (rule.cause == Cause::ClientAhead && isDataLost) continue;
        for (const Happening& one : all) {
            if (one.what == rule.symptom && (rule.countsInOutage || !isWithin(explained, one.at)))
                cases.push_back(caseOf(rule.cause, one));
        }
    }
    return cases;
}

/// Keeps the first case of each cause, or a later one that took longer.
void addCases(std::vector<Diagnosis>& causes, const std::vector<Diagnosis>& cases) {
    for (const Diagnosis& one : cases) {
        const auto known = std::ranges::find(causes, one.cause, &Diagnosis::cause);
        if (known == causes.end()) {
            causes.push_back(one);
            continue;
        }
        const std::int64_t alike = known->alike + 1;
        if (!one.outage && one.ms > known->ms) *known = one;
        known->alike = alike;
    }
}

/// For logs in which the servers look for a leader, and none ever serves.
Verdict noElection(const Incident& incident) {
    if (std::ranges::any_of(incident.elections, [](auto& e) { return e.established.has_value(); })) return {};
    Diagnosis found{Cause::NoElection, {}, {}, 0, incident.begin, incident.end};
    for (const ServerHistory& server : incident.servers) {
        if (std::ranges::any_of(server.intervals, [](auto& role) { return role.servesFrom.has_value(); })) return {};
        const auto last = std::ranges::find_if(server.intervals.rbegin(), server.intervals.rend(), [](auto& role) {
            return role.role != Role::Down && role.role != Role::Unknown && role.role != Role::Starting;
        });
        if (last == server.intervals.rend()) continue;
        if (last->role != Role::Looking) return {};
        found.servers.push_back(server.id);
        found.clues.push_back({Happened::Looked, last->from, {server.id}, last->evidence});
    }
    return found.servers.empty() ? Verdict() : found;
}

Diagnosis quietCase(const Incident& incident, const std::vector<Happening>& all) {
    const auto first = [&](Happened what) { return std::ranges::find(all, what, &Happening::what); };
    const auto start = first(Happened::Started), leader = first(Happened::Established);
    Diagnosis found{Cause::NothingWrong, {}, {}, 0, incident.begin, incident.end};
    if (leader != all.end()) {
        if (start < leader) found.cause = Cause::ColdStart;
        found.servers = leader->servers;
        found.clues = {*leader};
    } else if (std::ranges::all_of(all, [](auto& one) { return one.what == Happened::Started; })) {
        found.cause = Cause::TooLittle;
    } else if (const auto lost = first(Happened::LostLeader); lost != all.end()) {
        found = caseOf(Cause::Unexplained, *lost);
    }
    return found;
}

}  // namespace

std::vector<Diagnosis> diagnose(const Incident& incident, const std::vector<Happening>& happenings) {
    std::vector<Diagnosis> outages, causes;
    outages.reserve(incident.withoutLeader.size());
    for (const LeaderlessPeriod& period : incident.withoutLeader)
        outages.push_back(explainOutage({incident, happenings, period}));
    std::ranges::stable_sort(outages, std::greater(), [](auto& outage) { return outage.to - outage.from; });

    const Verdict lost = dataLost(happenings);
    if (lost) causes.push_back(*lost);
    addCases(causes, outages);
    if (const Verdict stuck = outages.empty() ? noElection(incident) : Verdict()) causes.push_back(*stuck);
    addCases(causes, otherCases(happenings, explainedTimes(outages), lost.has_value()));
    for (Diagnosis& found : causes) addContext(found, happenings, patienceOf(incident));
    if (causes.empty()) causes.push_back(quietCase(incident, happenings));
    return causes;
}

}  // namespace zab::real
