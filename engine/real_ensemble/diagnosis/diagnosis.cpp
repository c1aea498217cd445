// SPDX-License-Identifier: GPL-3.0-or-later
// Ranks the causes, and has the rules for what went wrong apart from outages.
#include "engine/real_ensemble/diagnosis/diagnosis.h"

#include "engine/real_ensemble/diagnosis/diagnosis_rules.h"

namespace zab::real {
namespace {

Diagnosis caseOf(Cause cause, const IncidentEvent& symptom) {
    const bool lasts = symptom.what == IncidentEventKind::SlowFsync || symptom.what == IncidentEventKind::Froze;
    Diagnosis found{cause, symptom.servers, {symptom}, lasts ? symptom.number : 0, symptom.at, symptom.at};
    found.isLowerBound = symptom.isLowerBound;
    return found;
}

/// Finds two servers whose own logs both claim to have won an election at about the same time.
CauseMatch twoWinners(const std::vector<Election>& elections) {
    for (std::size_t i = 1; i < elections.size(); ++i) {
        const Election &first = elections[i - 1], &second = elections[i];
        const auto isLogged = [](auto& one) {
            return !one.beganEarlier && one.evidence.certainty == Certainty::Logged;
        };
        if (first.leader == second.leader || !isLogged(first) || !isLogged(second)) continue;
        if (second.decided > first.ended || second.decided - first.decided > 2 * kSlackMs) continue;
        const Clues wins{{IncidentEventKind::Elected, first.decided, {first.leader}, first.evidence},
                         {IncidentEventKind::Elected, second.decided, {second.leader}, second.evidence}};
        return Diagnosis{Cause::TwoWinners, serversOf(wins), wins, 0, first.decided, second.decided};
    }
    return {};
}

/// Epochs only grow, so a smaller one means that a quorum has lost its history.
CauseMatch dataLost(const std::vector<IncidentEvent>& all) {
    const IncidentEvent* last = nullptr;
    CauseMatch found;
    for (const IncidentEvent& one : all) {
        if (one.what == IncidentEventKind::Established && one.epoch > 0) {
            if (!found && last && last->evidence.certainty != Certainty::Unknown &&
                (one.epoch < last->epoch || (one.epoch == last->epoch && one.epoch == 1)))
                found = Diagnosis{Cause::DataLost, {}, {*last, one}, 0, one.at, one.at};
            last = &one;
        } else if (one.what == IncidentEventKind::Refused && last && Zxid{one.number}.epoch() > last->epoch &&
                   (found || one.servers.size() > 1 || involves(one, last->servers.front()))) {
            if (!found) found = Diagnosis{Cause::DataLost, {}, {*last}, 0, last->at, one.at};
            found->clues.push_back(one);
            break;
        }
    }
    return found;
}

/// Adds what led to a learner's absence, and what ended it.
void addContext(Diagnosis& found, const std::vector<IncidentEvent>& all, WallTime patience) {
    if (found.cause != Cause::LearnerDown) return;
    const MyId server = found.servers.front();
    Clues clues;
    for (const IncidentEvent& one : incidentEventsBetween(all, found.from - patience, all.back().at)) {
        if (!involves(one, server)) continue;
        const bool isBack = one.what == IncidentEventKind::Started && one.at >= found.from;
        const bool isNoticed =
            one.what == IncidentEventKind::LeaderLost || one.what == IncidentEventKind::LeaderTimedOut;
        if (isBack || (isNoticed && clues.empty())) clues.push_back(one);
        if (isBack) break;
    }
    if (clues.empty()) return;
    if (clues.back().what == IncidentEventKind::Started && found.clues.front().number == 0) {
        found.to = clues.back().at;
        found.ms = found.to - found.from;
    }
    found.clues = clues;
}

/// Each event of the kind `symptom` is a case of `cause`, unless the event is already explained.
struct SymptomRule {
    IncidentEventKind symptom;
    Cause cause;
    bool isOwnStory = false;  ///< no other event explains this symptom, and the symptom explains no other event
};
constexpr SymptomRule kSymptomRules[] = {
    {IncidentEventKind::Refused, Cause::ClientAhead, true},
    {IncidentEventKind::Expired, Cause::ClientsSilent, true},
    {IncidentEventKind::Froze, Cause::LearnerFrozen},
    {IncidentEventKind::WentDown, Cause::LearnerDown},
    {IncidentEventKind::WasDown, Cause::LearnerAbsent},
    {IncidentEventKind::SlowFsync, Cause::SlowDisk},
    {IncidentEventKind::SteppedDown, Cause::LeaderResigned},
    {IncidentEventKind::StoppedFollowing, Cause::LearnerFailed},
    {IncidentEventKind::LeaderTimedOut, Cause::LearnerDropped},
    {IncidentEventKind::TimedOutOnLeader, Cause::LearnerDropped},
    {IncidentEventKind::LeaderLost, Cause::LearnerLost},
    {IncidentEventKind::LostLeader, Cause::LearnerLost},
};

/// Tracks which events are explained: those during an outage, and a server's events around its own fault.
class Explained {
public:
    Explained(const std::vector<IncidentEvent>& all, WallTime patience)
        : m_all(all), m_patience(patience), m_flags(all.size()) {}

    void addOutage(const Diagnosis& outage) {
        WallTime last = outage.to;
        for (const IncidentEvent& clue : outage.clues) {
            if (clue.what == IncidentEventKind::Started) continue;
            mark(clue.at, clue.at, clue.servers);
            last = std::max(last, clue.at);
        }
        mark(outage.from - m_patience, last + kSlackMs, {});
    }
    void addCase(const IncidentEvent& one, WallTime lasts) {
        mark(one.at - kSlackMs, one.at + lasts + m_patience, one.servers);
    }
    [[nodiscard]] bool has(const IncidentEvent& one) const { return m_flags[&one - m_all.data()]; }

private:
    void mark(WallTime from, WallTime to, const std::vector<MyId>& servers) {
        for (const IncidentEvent& one : incidentEventsBetween(m_all, from, to)) {
            if (servers.empty() || std::ranges::any_of(servers, [&](MyId id) { return involves(one, id); }))
                m_flags[&one - m_all.data()] = true;
        }
    }

    const std::vector<IncidentEvent>& m_all;
    WallTime m_patience;
    std::vector<bool> m_flags;
};

/// An excerpt may be too short to show an outage, and still show that the server that went down was the leader.
const IncidentEvent* lossOfLeaderAt(const std::vector<IncidentEvent>& all, const IncidentEvent& down) {
    for (const IncidentEvent& one : incidentEventsBetween(all, down.at - kSlackMs, down.at + kSlackMs))
        if (one.what == IncidentEventKind::LostLeader && involves(down, one.peer)) return &one;
    return nullptr;
}

std::vector<Diagnosis> otherCases(const std::vector<IncidentEvent>& all, Explained& explained, WallTime patience,
                                  bool isDataLost, bool hasOneLog) {
    std::vector<Diagnosis> cases;
    for (const SymptomRule& rule : kSymptomRules) {
        if (rule.cause == Cause::ClientAhead && isDataLost) continue;
        for (const IncidentEvent& one : all) {
            if (one.what != rule.symptom || (!rule.isOwnStory && explained.has(one))) continue;
            if (one.what == IncidentEventKind::WasDown && one.number == 0) continue;  // this may be a late start
            cases.push_back(caseOf(rule.cause, one));
            if (one.what == IncidentEventKind::SteppedDown && lacksQuorum(one)) cases.back().cause = Cause::QuorumLost;
            // Nothing shows that the leader went on serving the others.
            if (hasOneLog && one.what == IncidentEventKind::TimedOutOnLeader)
                cases.back() = {Cause::LeaderSilent, {one.peer}, {one}, 0, one.at, one.at};
            if (const IncidentEvent* loss =
                    one.what == IncidentEventKind::WentDown ? lossOfLeaderAt(all, one) : nullptr) {
                cases.back() = {Cause::LeaderDown, {loss->peer}, {one, *loss}, 0, one.at, one.at};
                explained.addCase(*loss, 0);
            }
            if (const IncidentEvent* cut =
                    one.what == IncidentEventKind::Expired ? silenceOfServerAt(all, one, patience) : nullptr) {
                cases.back() = {Cause::SessionsCutOff, {one.peer}, {one, *cut}, 0, one.at, one.at};
                explained.addCase(*cut, 0);
            }
            if (!rule.isOwnStory)
                explained.addCase(one, one.what == IncidentEventKind::WentDown ? one.number : cases.back().ms);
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
        if (!one.outage && one.cause != Cause::FailedElections && one.ms > known->ms) *known = one;
        known->alike = alike;
    }
}

/// ZooKeeper logs nothing when it is stopped, so a second start is all that a planned restart leaves.
bool isOnlyRestartOfLoneServer(const Incident& incident, const std::vector<Diagnosis>& causes) {
    return incident.servers.size() == 1 && incident.servers.front().isStandalone && causes.size() == 1 &&
           causes.front().cause == Cause::LearnerDown && incident.unexplained.quotes.empty();
}

/// A server ignores a misspelled server line. With none left, it runs alone and only warns.
CauseMatch severalRanAlone(const Incident& incident) {
    Diagnosis found{Cause::RanAlone, {}, {}, 0, incident.begin, incident.end};
    for (const ServerHistory& server : incident.servers) {
        const auto runsAtSameTime = [&server](const ServerHistory& other) {
            return &other != &server && other.hasLog && other.intervals.front().from <= server.intervals.back().to &&
                   server.intervals.front().from <= other.intervals.back().to;
        };
        if (!server.isStandalone || std::ranges::none_of(incident.servers, runsAtSameTime)) continue;
        found.servers.push_back(server.id);
        for (const Interval& interval : server.intervals)
            if (!found.shownBy && !interval.evidence.lines.empty()) found.shownBy = interval.evidence.lines.front();
    }
    return found.servers.empty() ? CauseMatch() : found;
}

/// A start explains a server's first search, and any failed attempt before the first leader serves.
std::vector<IncidentEvent>::const_iterator firstChangeOfRole(const std::vector<IncidentEvent>& all) {
    using enum IncidentEventKind;
    const bool hasLeader = std::ranges::count(all, Established, &IncidentEvent::what) > 0;
    std::vector<MyId> joined;
    for (auto one = all.begin(); one != all.end(); ++one) {
        const bool hasFailed = one->what == FailedToLead || one->what == GaveUpLeading || one->what == FailedToJoin;
        const bool hadRole = std::ranges::find_first_of(one->servers, joined) != one->servers.end();
        if ((hasFailed && !hasLeader) || ((hasFailed || one->what == Looked) && hadRole)) return one;
        if (one->what == Established || one->what == GotDiff || one->what == GotSnap || one->what == GotTrunc)
            addServers(joined, one->servers);
    }
    return all.end();
}

Diagnosis quietCase(const Incident& incident, const std::vector<IncidentEvent>& all) {
    const auto first = [&](IncidentEventKind what) { return std::ranges::find(all, what, &IncidentEvent::what); };
    const auto start = first(IncidentEventKind::Started), leader = first(IncidentEventKind::Established);
    Diagnosis found{Cause::NothingWrong, {}, {}, 0, incident.begin, incident.end};
    const auto election = std::ranges::find_if(all, [](const IncidentEvent& one) {
        using enum IncidentEventKind;
        return one.what == Looked || one.what == Elected || one.what == Established || one.what == FailedToLead;
    });
    const auto change = firstChangeOfRole(all);
    // Only an ensemble without any data begins with epoch 1, so nothing else led to that election.
    const bool isNew = leader != all.end() && leader->epoch == 1;
    if (const auto unexplained = start == all.end() && election != all.end() && !isNew ? election : change;
        unexplained != all.end()) {
        found.cause = Cause::ElectionOnly;
        found.clues = {*unexplained};
        found.from = unexplained->at;
    } else if (!incident.unexplained.quotes.empty()) {
        found.cause = Cause::OnlyQuotes;
        found.shownBy = incident.unexplained.quotes.front().evidence.lines.front();
    } else if (leader != all.end()) {
        if (start < leader || isNew) found.cause = start < leader ? Cause::ColdStart : Cause::FirstElection;
        found.servers = leader->servers;
        found.clues = {*leader};
    } else if (std::ranges::none_of(incident.servers, &ServerHistory::isStandalone) &&
               std::ranges::none_of(incident.elections, [](auto& one) { return one.established.has_value(); })) {
        found.cause = Cause::TooLittle;
    } else if (const auto led = first(IncidentEventKind::WasLeading); led != all.end()) {
        found.clues = {*led};
    }
    return found;
}

}  // namespace

std::vector<Diagnosis> diagnose(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents) {
    std::vector<Diagnosis> outages, causes;
    outages.reserve(incident.withoutLeader.size());
    for (const LeaderlessPeriod& period : incident.withoutLeader)
        outages.push_back(explainOutage(incident, incidentEvents, period));
    std::ranges::stable_sort(outages, std::greater(), [](auto& found) { return found.outage->gravity(); });

    const CauseMatch lost = incident.hasClockJump() ? CauseMatch() : dataLost(incidentEvents);
    if (lost) causes.push_back(*lost);
    for (const Diagnosis& outage : outages) {
        addCases(causes, {outage});
        const CauseMatch delay = explainDelay(incident, incidentEvents, *outage.outage);
        if (delay && outage.cause != Cause::NotJoined) addCases(causes, {*delay});
    }
    if (const CauseMatch winners = twoWinners(incident.elections)) causes.push_back(*winners);

    Explained explained(incidentEvents, patienceOf(incident));
    for (const Diagnosis& outage : outages) explained.addOutage(outage);
    for (const IncidentEvent& one : incidentEvents)
        if (stopsAServer(one)) explained.addCase(one, 0);
    addCases(causes, otherCases(incidentEvents, explained, patienceOf(incident), lost.has_value(),
                                std::ranges::count(incident.servers, true, &ServerHistory::hasLog) == 1));
    for (Diagnosis& found : causes) addContext(found, incidentEvents, patienceOf(incident));
    if (isOnlyRestartOfLoneServer(incident, causes))
        causes = {{Cause::NothingWrong, {}, causes.front().clues, 0, causes.front().from, causes.front().to}};
    if (const CauseMatch alone = severalRanAlone(incident)) causes.insert(causes.begin(), *alone);
    if (causes.empty()) causes.push_back(quietCase(incident, incidentEvents));
    addKnownCauses(incident, causes);
    return causes;
}

}  // namespace zab::real
