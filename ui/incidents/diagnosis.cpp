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
        if (down && down->beganEarlier && !history(id)->hasLog)
            return {{Happened::WasDown, down->from, {id}, down->evidence}};
        return down ? Clues{downHappening(id, *down)} : Clues{};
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
        return start ? Clues{{Happened::Started, start->from, {leader}, start->evidence, kNoServer, 1}} : Clues{};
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
    Diagnosis found{Cause::LeaderFrozen, {o.leader}, clues, freeze.number};
    found.isLowerBound = freeze.isLowerBound;
    if (!freeze.evidence.lines.empty()) found.shownBy = freeze.evidence.lines.front();
    return found;
}

/// The other kinds mostly concern one client, and some logs are full of them.
bool canStopAServer(TroubleKind kind) {
    return kind != TroubleKind::TooManyConnections && kind != TroubleKind::Authentication &&
           kind != TroubleKind::PacketTooLarge && kind != TroubleKind::UnknownHost;
}

Verdict fatalTrouble(const Onset& o) {
    std::vector<MyId> needed = serversOf(o.followersDown());
    if (!o.breaksQuorum(needed)) needed.clear();
    // A leader that loses its quorum often logs errors as a result.
    if (o.contacts(Happened::LeaderTimedOut).empty() && needed.empty()) needed.push_back(o.leader);
    const Clues errors = o.find(Happened::Trouble, o.earliest - o.patience, o.latest + kSlackMs, [&](auto& h) {
        return canStopAServer(h.trouble) && std::ranges::any_of(needed, [&](MyId id) { return involves(h, id); });
    });
    if (errors.empty()) return {};
    if (errors.front().trouble == TroubleKind::ZxidRollover)
        return Diagnosis{Cause::Rollover, {o.leader}, {errors.front()}};
    const Clues after = joined(o.wentDown(o.leader), o.stepDown());
    Diagnosis found{Cause::FatalTrouble, errors.front().servers, joined({errors.front()}, after)};
    found.trouble = errors.front().trouble;
    return found;
}

Verdict allDown(const Onset& o) {
    Happening down{Happened::WentDown, o.latest, {}, {Certainty::Logged}};
    WallTime last = 0;
    for (const ServerHistory& server : o.incident.servers) {
        if (server.isObserver || !server.hasLog) continue;
        const Interval* time = o.downTime(server.id);
        if (!time) return {};
        down.servers.push_back(server.id);
        const Happening one = downHappening(server.id, *time);
        down.at = std::min(down.at, one.at);
        last = std::max(last, one.at + one.number);
        down.evidence = bothOf(down.evidence, time->evidence);
    }
    if (down.servers.size() < 2 || std::ssize(down.servers) < o.voters()) return {};
    const Clues starts = o.find(Happened::Started, o.outage.from, o.outage.to, [](auto&) { return true; });
    const Clues lost = o.contacts(Happened::LeaderLost);
    if (o.breaksQuorum(serversOf(lost)))
        return Diagnosis{Cause::FollowersFirst, serversOf(lost), joined(joined(lost, o.wentDown(o.leader)), starts)};
    down.number = last - down.at < kSlackMs ? 0 : last - down.at;
    return Diagnosis{Cause::AllDown, down.servers, joined({down}, starts)};
}

Verdict leaderDown(const Onset& o) {
    if (!o.downTime(o.leader)) return {};
    const Clues timeouts = o.contacts(Happened::TimedOutOnLeader), restart = o.leaderRestart();
    if (!timeouts.empty() && restart.empty()) return {};  // it may be frozen to this day
    const Clues lost = timeouts.empty() ? o.contacts(Happened::LostLeader) : timeouts;
    // Other servers that were down matter only if no quorum was left without them.
    Clues others = o.followersDown();
    std::vector<MyId> gone = serversOf(others);
    addServers(gone, {o.leader});
    if (!o.breaksQuorum(gone)) others.clear();
    return Diagnosis{timeouts.empty() ? Cause::LeaderDown : Cause::LeaderHostDown,
                     {o.leader},
                     joined(joined(lost, restart.empty() ? o.wentDown(o.leader) : restart), others)};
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
    for (const char* quorumWord : {"sufficient", "followers", "synced"})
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
    if (const Clues timeouts = o.contacts(Happened::TimedOutOnLeader); !timeouts.empty())
        return Diagnosis{Cause::LeaderSilent, {o.leader}, timeouts};
    const Clues closed = o.contacts(Happened::LostLeader);
    return closed.empty() ? Verdict() : Diagnosis{Cause::LeaderHungUp, {o.leader}, closed};
}

/// For logs in which the servers look for a leader, and none ever serves.
Verdict noElection(const Onset& o) {
    constexpr WallTime kUsualElectionMs = 2000;
    if (!o.outage.isOpen || o.leader != kNoServer || o.outage.to - o.outage.from < kUsualElectionMs) return {};
    Diagnosis found{Cause::NoElection};
    for (const ServerHistory& server : o.incident.servers) {
        const Interval* search = server.hasLog ? roleDuring(server, Role::Looking, o.outage.to, o.outage.to) : nullptr;
        if (!search) continue;
        found.servers.push_back(server.id);
        found.clues.push_back({Happened::Looked, search->from, {server.id}, search->evidence});
    }
    Clues claims;
    for (const Happened what : {Happened::WasLeading, Happened::Elected, Happened::FailedToLead})
        claims = joined(std::move(claims), o.find(what, o.outage.from, o.outage.to, [](auto&) { return true; }));
    if (!claims.empty() && !found.servers.empty()) found = {Cause::NotJoined, serversOf(claims), found.clues};
    found.clues = joined(joined(claims, o.followersDown()), found.clues);
    const Clues errors = o.find(Happened::Trouble, o.incident.begin, o.outage.to,
                                [](auto& h) { return h.trouble != TroubleKind::TooManyConnections; });
    if (!errors.empty()) found.clues.insert(found.clues.begin(), errors.front());
    return found.servers.empty() ? Verdict() : found;
}

/// The first rule that applies wins, so those that need more evidence come first.
constexpr Verdict (*kOutageRules[])(const Onset&) = {
    leaderFrozen, fatalTrouble,   allDown,    leaderDown,       followersGone,
    slowDisks,    leaderResigned, quorumLost, leaderOutOfSight, noElection,
};

Diagnosis explainOutage(const Onset& onset) {
    Verdict verdict;
    for (const auto rule : kOutageRules)
        if (!verdict) verdict = rule(onset);
    Diagnosis found = verdict.value_or(Diagnosis{Cause::Unexplained, onset.outage.onlyFor});
    found.outage = &onset.outage;
    found.from = onset.outage.from;
    found.to = onset.outage.to;
    return found;
}

// --- what went wrong besides

Diagnosis caseOf(Cause cause, const Happening& symptom) {
    const bool lasts = symptom.what == Happened::SlowFsync || symptom.what == Happened::Froze;
    Diagnosis found{cause, symptom.servers, {symptom}, lasts ? symptom.number : 0, symptom.at, symptom.at};
    found.isLowerBound = symptom.isLowerBound;
    if (cause == Cause::ServerTrouble) found.trouble = symptom.trouble;
    return found;
}

/// Two servers that both took themselves for the winner, by their own logs.
Verdict twoWinners(const std::vector<Election>& elections) {
    for (std::size_t i = 1; i < elections.size(); ++i) {
        const Election &first = elections[i - 1], &second = elections[i];
        const auto isLogged = [](auto& one) {
            return !one.beganEarlier && one.evidence.certainty == Certainty::Logged;
        };
        if (first.leader == second.leader || !isLogged(first) || !isLogged(second)) continue;
        if (second.decided > first.ended || second.decided - first.decided > 2 * kSlackMs) continue;
        const Clues wins{{Happened::Elected, first.decided, {first.leader}, first.evidence},
                         {Happened::Elected, second.decided, {second.leader}, second.evidence}};
        return Diagnosis{Cause::TwoWinners, serversOf(wins), wins, 0, first.decided, second.decided};
    }
    return {};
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
    if (clues.empty()) return;
    if (clues.back().what == Happened::Started && found.clues.front().number == 0) {
        found.to = clues.back().at;
        found.ms = found.to - found.from;
    }
    found.clues = clues;
}

/// Each happening of that kind is a case of that cause. But a symptom that has an explanation already is no case of its
/// own.
struct SymptomRule {
    Happened symptom;
    Cause cause;
    bool isOwnStory = false;  ///< nothing else explains it, and it explains nothing else
};
constexpr SymptomRule kSymptomRules[] = {
    {Happened::Refused, Cause::ClientAhead, true},
    {Happened::Expired, Cause::ClientsSilent, true},
    {Happened::Froze, Cause::LearnerFrozen},
    {Happened::Trouble, Cause::ServerTrouble},
    {Happened::WentDown, Cause::LearnerDown},
    {Happened::WasDown, Cause::LearnerAbsent},
    {Happened::SlowFsync, Cause::SlowDisk},
    {Happened::LeaderTimedOut, Cause::LearnerDropped},
    {Happened::TimedOutOnLeader, Cause::LearnerDropped},
    {Happened::LeaderLost, Cause::LearnerLost},
    {Happened::LostLeader, Cause::LearnerLost},
    {Happened::Trouble, Cause::MinorTrouble, true},
};

/// Which happenings have an explanation: those during an outage, and those of a server around its own fault.
class Explained {
public:
    Explained(const std::vector<Happening>& all, WallTime patience)
        : m_all(all), m_patience(patience), m_flags(all.size()) {}

    void addOutage(const Diagnosis& outage) {
        WallTime last = outage.to;
        for (const Happening& clue : outage.clues) {
            if (clue.what == Happened::Started) continue;
            mark(clue.at, clue.at, clue.servers);
            last = std::max(last, clue.at);
        }
        mark(outage.from - m_patience, last + kSlackMs, {});
    }
    void addCase(const Happening& one, WallTime lasts) {
        mark(one.at - kSlackMs, one.at + lasts + m_patience, one.servers);
    }
    [[nodiscard]] bool has(const Happening& one) const { return m_flags[&one - m_all.data()]; }

private:
    void mark(WallTime from, WallTime to, const std::vector<MyId>& servers) {
        for (const Happening& one : happeningsBetween(m_all, from, to)) {
            if (servers.empty() || std::ranges::any_of(servers, [&](MyId id) { return involves(one, id); }))
                m_flags[&one - m_all.data()] = true;
        }
    }

    const std::vector<Happening>& m_all;
    WallTime m_patience;
    std::vector<bool> m_flags;
};

std::vector<Diagnosis> otherCases(const std::vector<Happening>& all, Explained& explained, bool isDataLost) {
    std::vector<Diagnosis> cases;
    for (const SymptomRule& rule : kSymptomRules) {
        if (rule.cause == Cause::ClientAhead && isDataLost) continue;
        for (const Happening& one : all) {
            if (one.what != rule.symptom || (!rule.isOwnStory && explained.has(one))) continue;
            if (one.what == Happened::Trouble && canStopAServer(one.trouble) == rule.isOwnStory) continue;
            if (one.what == Happened::WasDown && one.number == 0) continue;  // it may only have started late
            cases.push_back(caseOf(rule.cause, one));
            if (!rule.isOwnStory) explained.addCase(one, one.what == Happened::WentDown ? one.number : cases.back().ms);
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

Diagnosis quietCase(const Incident& incident, const std::vector<Happening>& all) {
    const auto first = [&](Happened what) { return std::ranges::find(all, what, &Happening::what); };
    const auto start = first(Happened::Started), leader = first(Happened::Established);
    Diagnosis found{Cause::NothingWrong, {}, {}, 0, incident.begin, incident.end};
    const auto election = std::ranges::find_if(all, [](const Happening& one) {
        using enum Happened;
        return one.what == Looked || one.what == Elected || one.what == Established || one.what == FailedToLead;
    });
    if (election != all.end() && start == all.end()) {
        found.cause = Cause::ElectionOnly;
        found.clues = {*election};
        found.from = election->at;
    } else if (leader != all.end()) {
        if (start < leader) found.cause = Cause::ColdStart;
        found.servers = leader->servers;
        found.clues = {*leader};
    } else if (std::ranges::none_of(incident.servers, &ServerHistory::isStandalone) &&
               std::ranges::none_of(incident.elections, [](auto& one) { return one.established.has_value(); })) {
        found.cause = Cause::TooLittle;
    } else if (const auto led = first(Happened::WasLeading); led != all.end()) {
        found.clues = {*led};
    }
    return found;
}

}  // namespace

std::pair<bool, WallTime> gravityOf(const LeaderlessPeriod& outage) {
    return {outage.begin.certainty != Certainty::Unknown, outage.to - outage.from};
}

std::vector<Diagnosis> diagnose(const Incident& incident, const std::vector<Happening>& happenings) {
    std::vector<Diagnosis> outages, causes;
    outages.reserve(incident.withoutLeader.size());
    for (const LeaderlessPeriod& period : incident.withoutLeader)
        outages.push_back(explainOutage({incident, happenings, period}));
    std::ranges::stable_sort(outages, std::greater(), [](auto& found) { return gravityOf(*found.outage); });

    const Verdict lost = dataLost(happenings);
    if (lost) causes.push_back(*lost);
    addCases(causes, outages);
    if (const Verdict winners = twoWinners(incident.elections)) causes.push_back(*winners);

    Explained explained(happenings, patienceOf(incident));
    for (const Diagnosis& outage : outages) explained.addOutage(outage);
    addCases(causes, otherCases(happenings, explained, lost.has_value()));
    for (Diagnosis& found : causes) addContext(found, happenings, patienceOf(incident));
    if (causes.empty()) causes.push_back(quietCase(incident, happenings));
    return causes;
}

}  // namespace zab::real
