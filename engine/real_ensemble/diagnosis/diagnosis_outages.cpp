// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that explain a period without a leader.
#include "engine/core/base/find.h"
#include "engine/real_ensemble/diagnosis/diagnosis_rules.h"

#include <map>

namespace zab::real {
namespace {

Clues joined(Clues first, const Clues& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

/// Returns the server's first interval in `role` that overlaps the time range.
const Interval* roleDuring(const ServerHistory& server, Role role, WallTime from, WallTime to) {
    auto it = std::ranges::lower_bound(server.intervals, from, {}, &Interval::to);
    for (; it != server.intervals.end() && it->from <= to; ++it)
        if (it->role == role) return &*it;
    return nullptr;
}

/// What is known about the beginning of one period without a leader.
struct Onset {
    const Incident& incident;
    const std::vector<IncidentEvent>& all;
    const LeaderlessPeriod& outage;
    MyId leader = outage.before;
    WallTime patience = patienceOf(incident);
    WallTime earliest = std::min(outage.from, outage.earliestFrom > 0 ? outage.earliestFrom : outage.from);
    WallTime latest = std::max(outage.from, outage.latestFrom);

    template <class Wanted>
    [[nodiscard]] Clues find(IncidentEventKind what, WallTime from, WallTime to, Wanted wanted) const {
        Clues found;
        for (const IncidentEvent& one : incidentEventsBetween(all, from, to))
            if (one.what == what && wanted(one)) found.push_back(one);
        return found;
    }
    /// Lost connections between the leader and its learners, as either side logged them.
    [[nodiscard]] Clues contacts(IncidentEventKind what) const {
        return find(what, earliest - patience, std::min(latest + 2 * patience, outage.to),
                    [&](auto& h) { return h.peer == leader || h.peer == kNoServer; });
    }
    [[nodiscard]] Clues stepDown() const {
        return find(IncidentEventKind::SteppedDown, earliest - kSlackMs, latest + 2 * patience,
                    [&](auto& h) { return involves(h, leader); });
    }
    [[nodiscard]] const ServerHistory* history(MyId id) const {
        return findBy(incident.servers, id, &ServerHistory::id);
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
        if (down && down->beganEarlier && !history(id)->hasLog)
            return {{IncidentEventKind::WasDown, down->from, {id}, down->evidence}};
        return down ? Clues{downEvent(id, *down)} : Clues{};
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
        if (!start) return {};
        return {{IncidentEventKind::Started, start->from, {leader}, start->evidence, kNoServer, 1}};
    }
    /// Freezes and fsyncs that were long enough to matter, and had not ended long before.
    [[nodiscard]] Clues stalls(IncidentEventKind what) const {
        return find(what, earliest - 3 * patience, latest + kSlackMs,
                    [&](auto& h) { return 2 * h.number >= patience && h.at + h.number >= earliest - patience; });
    }
};

CauseMatch leaderFrozen(const Onset& o) {
    const Clues frozen = o.find(IncidentEventKind::Froze, o.earliest - 3 * o.patience, o.latest + kSlackMs,
                                [&](auto& h) { return involves(h, o.leader) && h.at + h.number > o.outage.from; });
    if (frozen.empty()) return {};
    const IncidentEvent& freeze = frozen.front();
    const WallTime thawed = freeze.at + freeze.number;
    const auto isLeader = [&](auto& h) { return involves(h, o.leader); };
    Clues clues = joined(o.contacts(IncidentEventKind::TimedOutOnLeader), o.stalls(IncidentEventKind::SlowFsync));
    clues = joined(std::move(clues), o.find(IncidentEventKind::Thawed, thawed - o.patience, thawed, isLeader));
    clues = joined(std::move(clues),
                   o.find(IncidentEventKind::SteppedDown, thawed - kSlackMs, thawed + o.patience, isLeader));
    Diagnosis found{Cause::LeaderFrozen, {o.leader}, clues, freeze.number};
    found.isLowerBound = freeze.isLowerBound;
    if (!freeze.evidence.lines.empty()) found.shownBy = freeze.evidence.lines.front();
    return found;
}

CauseMatch fatalTrouble(const Onset& o) {
    std::vector<MyId> needed = serversOf(o.followersDown());
    if (!o.breaksQuorum(needed)) needed.clear();
    // A leader that loses its quorum often logs errors as a result.
    if (o.contacts(IncidentEventKind::LeaderTimedOut).empty() && needed.empty()) needed.push_back(o.leader);
    const Clues errors = o.find(IncidentEventKind::Trouble, o.earliest - o.patience, o.latest + kSlackMs, [&](auto& h) {
        return stopsAServer(h) && std::ranges::any_of(needed, [&](MyId id) { return involves(h, id); });
    });
    if (errors.empty()) return {};
    const Clues after = joined(o.wentDown(o.leader), o.stepDown());
    Diagnosis found{Cause::FatalTrouble, errors.front().servers, after};
    found.problem = findBy(o.incident.problems, errors.front().problem, &FoundProblem::known);
    return found.problem ? found : CauseMatch();
}

/// The leader lived to log the loss of its quorum, and went down before it could step down.
CauseMatch followersFirst(const Onset& o) {
    if (!o.downTime(o.leader)) return {};
    Clues lost = o.contacts(IncidentEventKind::LeaderLost);
    const std::vector<MyId> down = serversOf(o.followersDown());
    std::erase_if(lost, [&](auto& h) { return std::ranges::find_first_of(h.servers, down) == h.servers.end(); });
    if (!o.breaksQuorum(serversOf(lost)) || !o.breaksQuorum(down)) return {};
    const Clues starts = o.find(IncidentEventKind::Started, o.outage.from, o.outage.to, [](auto&) { return true; });
    return Diagnosis{Cause::FollowersFirst, down, joined(joined(lost, o.wentDown(o.leader)), starts)};
}

CauseMatch allDown(const Onset& o) {
    IncidentEvent down{IncidentEventKind::WentDown, o.latest, {}, {Certainty::Logged}};
    WallTime last = 0;
    for (const ServerHistory& server : o.incident.servers) {
        if (server.isObserver || !server.hasLog) continue;
        const Interval* time = o.downTime(server.id);
        if (!time) return {};
        down.servers.push_back(server.id);
        const IncidentEvent one = downEvent(server.id, *time);
        down.at = std::min(down.at, one.at);
        last = std::max(last, one.at + one.number);
        down.evidence = bothOf(down.evidence, time->evidence);
    }
    if (down.servers.size() < 2 || std::ssize(down.servers) < o.voters()) return {};
    const Clues starts = o.find(IncidentEventKind::Started, o.outage.from, o.outage.to, [](auto&) { return true; });
    down.number = last - down.at < kSlackMs ? 0 : last - down.at;
    return Diagnosis{Cause::AllDown, down.servers, joined({down}, starts)};
}

/// No log shows the loss of the leader, because the servers with logs were down too. Any may have failed first.
CauseMatch downWithLeader(const Onset& o) {
    Clues down;
    for (const ServerHistory& server : o.incident.servers) {
        const Interval* time = roleDuring(server, Role::Down, o.earliest, o.latest);
        if (time && server.hasLog && !server.isObserver && server.id != o.leader)
            down.push_back(downEvent(server.id, *time));
    }
    if (down.empty() || o.history(o.leader)->hasLog) return {};
    down = joined(std::move(down), o.wentDown(o.leader));
    return Diagnosis{Cause::SeveralDown, serversOf(down), down};
}

CauseMatch leaderDown(const Onset& o) {
    if (!o.downTime(o.leader)) return {};
    const Clues timeouts = o.contacts(IncidentEventKind::TimedOutOnLeader), restart = o.leaderRestart();
    if (!timeouts.empty() && restart.empty()) return {};  // the leader may still be frozen
    const Clues lost = timeouts.empty() ? o.contacts(IncidentEventKind::LostLeader) : timeouts;
    if (CauseMatch several = lost.empty() ? downWithLeader(o) : CauseMatch()) return several;
    // Other servers that were down matter only if no quorum was left without them.
    Clues others = o.followersDown();
    std::vector<MyId> gone = serversOf(others);
    addServers(gone, {o.leader});
    if (!o.breaksQuorum(gone)) others.clear();
    return Diagnosis{timeouts.empty() ? Cause::LeaderDown : Cause::LeaderHostDown,
                     {o.leader},
                     joined(joined(lost, restart.empty() ? o.wentDown(o.leader) : restart), others)};
}

CauseMatch followersGone(const Onset& o) {
    const Clues gone = joined(o.followersDown(), o.stalls(IncidentEventKind::Froze));
    if (gone.empty() || !o.breaksQuorum(serversOf(gone))) return {};
    // Servers that were never reached may run well, and listen at another address.
    const auto wasNeverReached = [](const IncidentEvent& one) { return one.what == IncidentEventKind::WasDown; };
    if (o.leader == kNoServer && std::ranges::all_of(gone, wasNeverReached)) return {};
    return Diagnosis{Cause::FollowersGone, serversOf(gone), joined(gone, o.stepDown())};
}

CauseMatch slowDisks(const Onset& o) {
    const Clues slow = o.stalls(IncidentEventKind::SlowFsync);
    if (slow.empty()) return {};
    Diagnosis found{Cause::SlowDisks, serversOf(slow)};
    std::vector<MyId> gone = serversOf(o.followersDown());
    for (const IncidentEvent& fsync : slow) {
        found.ms = std::max(found.ms, fsync.number);
        addServers(gone, fsync.servers);
        if (!found.stalledFrom && o.breaksQuorum(gone) && fsync.at + fsync.number >= o.earliest - o.patience / 2)
            found.stalledFrom = fsync.at;
    }
    // One slow follower costs no quorum, unless the others were slow too and their logs are missing.
    for (const ServerHistory& server : o.incident.servers)
        if (!server.hasLog && server.id != o.leader) addServers(gone, {server.id});
    if (!o.breaksQuorum(gone) && !std::ranges::binary_search(found.servers, o.leader)) return {};
    found.clues = joined(joined({slow.front()}, o.contacts(IncidentEventKind::LeaderTimedOut)), o.stepDown());
    return found;
}

CauseMatch leaderResigned(const Onset& o) {
    const Clues reasons = o.stepDown();
    if (reasons.empty() || reasons.front().text.empty() || lacksQuorum(reasons.front())) return {};
    return Diagnosis{Cause::LeaderResigned, {o.leader}, {reasons.front()}};
}

CauseMatch quorumLost(const Onset& o) {
    const Clues leaderSide = joined(o.contacts(IncidentEventKind::LeaderTimedOut), o.stepDown());
    if (leaderSide.empty()) return {};
    Clues broken = o.contacts(IncidentEventKind::LostLeader);
    std::erase_if(broken, [](const IncidentEvent& one) { return one.number == 0; });
    if (!broken.empty())
        return Diagnosis{
            Cause::Network, {o.leader}, joined(joined(broken, o.contacts(IncidentEventKind::LeaderLost)), leaderSide)};
    const Clues timeouts = o.contacts(IncidentEventKind::TimedOutOnLeader);
    if (!timeouts.empty()) {
        // Both sides wait equally long, so a leader that runs notices a cut at about the same time.
        const bool keptRunning =
            std::ranges::min(leaderSide, {}, &IncidentEvent::at).at <= timeouts.front().at + o.patience / 2;
        return Diagnosis{keptRunning ? Cause::Network : Cause::LeaderSilent, {o.leader}, joined(timeouts, leaderSide)};
    }
    return Diagnosis{Cause::QuorumLost, {o.leader}, joined(leaderSide, o.contacts(IncidentEventKind::LeaderLost))};
}

CauseMatch leaderOutOfSight(const Onset& o) {
    if (const Clues timeouts = o.contacts(IncidentEventKind::TimedOutOnLeader); !timeouts.empty())
        return Diagnosis{Cause::LeaderSilent, {o.leader}, timeouts};
    const Clues closed = o.contacts(IncidentEventKind::LostLeader);
    return closed.empty() ? CauseMatch() : Diagnosis{Cause::LeaderHungUp, {o.leader}, closed};
}

CauseMatch followersFailed(const Onset& o) {
    const Clues failed = o.contacts(IncidentEventKind::StoppedFollowing);
    return failed.empty() ? CauseMatch() : Diagnosis{Cause::LearnerFailed, serversOf(failed), failed};
}

/// Explains logs in which the servers look for a leader, but no leader ever serves.
CauseMatch noElection(const Onset& o) {
    constexpr WallTime kUsualElectionMs = 2000;
    if (!o.outage.isOpen || o.leader != kNoServer || o.outage.to - o.outage.from < kUsualElectionMs) return {};
    Diagnosis found{Cause::NoElection};
    for (const ServerHistory& server : o.incident.servers) {
        const Interval* search = server.hasLog ? roleDuring(server, Role::Looking, o.outage.to, o.outage.to) : nullptr;
        if (!search) continue;
        found.servers.push_back(server.id);
        found.clues.push_back({IncidentEventKind::Looked, search->from, {server.id}, search->evidence});
    }
    Clues claims;
    for (const IncidentEventKind what :
         {IncidentEventKind::WasLeading, IncidentEventKind::Elected, IncidentEventKind::FailedToLead})
        claims = joined(std::move(claims), o.find(what, o.outage.from, o.outage.to, [](auto&) { return true; }));
    if (!claims.empty() && !found.servers.empty()) found = {Cause::NotJoined, serversOf(claims), found.clues};
    found.clues = joined(joined(claims, o.followersDown()), found.clues);
    return found.servers.empty() ? CauseMatch() : found;
}

/// The first rule that applies wins, so those that need more evidence come first.
constexpr CauseMatch (*kOutageRules[])(const Onset&) = {
    leaderFrozen, fatalTrouble,   followersFirst, allDown,          leaderDown, followersGone,
    slowDisks,    leaderResigned, quorumLost,     leaderOutOfSight, noElection, followersFailed,
};

}  // namespace

Diagnosis explainOutage(const Incident& incident, const std::vector<IncidentEvent>& all,
                        const LeaderlessPeriod& outage) {
    const Onset onset{incident, all, outage};
    CauseMatch verdict;
    for (const auto rule : kOutageRules)
        if (!verdict) verdict = rule(onset);
    Diagnosis found = verdict.value_or(Diagnosis{Cause::Unexplained, outage.onlyFor});
    found.outage = &outage;
    found.from = outage.from;
    found.to = outage.to;
    return found;
}

CauseMatch explainDelay(const Incident& incident, const std::vector<IncidentEvent>& all,
                        const LeaderlessPeriod& outage) {
    const Onset o{incident, all, outage};
    const Clues wins = o.find(IncidentEventKind::FailedToLead, outage.from, outage.to, [](auto&) { return true; });
    Diagnosis found{Cause::FailedElections};
    // The diagnosis points to the winner that delayed the other servers the longest.
    std::map<MyId, std::int64_t> lostTo;
    for (const IncidentEvent& win : wins) {
        found.ms += std::min(win.number, outage.to - win.at);
        lostTo[win.servers.front()] += win.number;
        found.times += win.count;
    }
    found.ms = std::min(found.ms, outage.to - outage.from);
    if (2 * found.ms < o.patience || 3 * found.ms < outage.to - outage.from) return {};
    const MyId winner = std::ranges::max_element(lostTo, {}, [](auto& one) { return one.second; })->first;
    const auto isOfWinner = [&](auto& h) { return involves(h, winner); };
    found.servers = {winner};
    found.clues = {*std::ranges::find_if(wins, isOfWinner)};
    found.from = found.clues.front().at;
    found.to = outage.to;
    const Clues errors = o.find(IncidentEventKind::Trouble, found.from, outage.to, isOfWinner);
    if (!errors.empty()) found.clues.push_back(errors.front());
    return found;
}

}  // namespace zab::real
