// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/diagnosis/incident_events.h"

#include "engine/core/base/split.h"
#include "engine/real_ensemble/diagnosis/diagnosis_rules.h"
#include "engine/real_ensemble/incident/steps.h"

#include <algorithm>

namespace zab::real {
namespace {

constexpr WallTime kSameMomentMs = 2000;
/// Events on several servers are merged only if they are this close, because the result has a single time.
constexpr WallTime kTogetherMs = 250;
constexpr std::size_t kMostLinesKept = 6;

/// An excerpt may end, or have a gap, before the line that says that the learner serves.
bool endsAttemptToJoin(const ServerHistory& server, const Interval& attempt, const Interval& next) {
    constexpr WallTime kLongestAttemptMs = WallTime{15} * 60'000;
    const bool isInOwnLog = !server.hasLog || next.evidence.certainty == Certainty::Logged;
    return next.role == Role::Looking && isInOwnLog && next.from - attempt.from <= kLongestAttemptMs;
}

void addRoles(const ServerHistory& server, std::vector<IncidentEvent>& all) {
    const std::vector<Interval>& roles = server.intervals;
    // Some releases and log levels never log that a learner serves, so a missing line proves nothing there.
    const bool tellsServing = std::ranges::any_of(roles, [](auto& r) { return isLearner(r.role) && r.servesFrom; });
    bool hasRun = false;
    for (std::size_t i = 0; i < roles.size(); ++i) {
        const Interval& role = roles[i];
        const auto add = [&](IncidentEventKind what) { all.push_back({what, role.from, {server.id}, role.evidence}); };
        const bool hadRun = hasRun;
        hasRun = hasRun || (role.role != Role::Down && role.role != Role::Unknown);
        if (role.beganEarlier && role.role != Role::Down && role.role != Role::Looking) continue;
        if (role.role == Role::Starting) {
            add(IncidentEventKind::Started);
            all.back().number = hadRun ? 1 : 0;
        }
        if (role.role == Role::Down && role.beganEarlier && !hasRun) {
            add(IncidentEventKind::WasDown);
            all.back().number = i + 1 == roles.size() ? 1 : 0;
        } else if (role.role == Role::Down) {
            all.push_back(downEvent(server.id, role));
        }
        if (role.role == Role::Looking) add(IncidentEventKind::Looked);
        if (!isLearner(role.role)) continue;
        const bool failed = tellsServing && !role.servesFrom && i > 0 && roles[i - 1].role == Role::Looking &&
                            i + 1 < roles.size() && endsAttemptToJoin(server, role, roles[i + 1]);
        add(failed ? IncidentEventKind::FailedToJoin : IncidentEventKind::Followed);
        all.back().peer = role.leader;
        if (failed) all.back().evidence.certainty = Certainty::Inferred;
    }
}

void addElection(const Election& election, WallTime end, std::vector<IncidentEvent>& all) {
    if (election.beganEarlier) {
        all.push_back({IncidentEventKind::WasLeading, election.decided, {election.leader}, election.evidence});
        all.back().number = election.established ? 0 : 1;
    } else if (election.established) {
        all.push_back({IncidentEventKind::Established,
                       *election.established,
                       {election.leader},
                       bothOf(election.establishedEvidence, election.evidence),
                       kNoServer,
                       *election.established - election.decided,
                       {},
                       election.epoch.value_or(0)});
    } else {
        const IncidentEventKind what =
            election.ended < end ? IncidentEventKind::FailedToLead : IncidentEventKind::Elected;
        all.push_back({what, election.decided, {election.leader}, election.evidence});
        if (what == IncidentEventKind::FailedToLead) {
            all.back().evidence.certainty = Certainty::Inferred;
            all.back().number = election.ended - election.decided;
        }
    }
    for (const LearnerSync& learner : election.learners) {
        if (learner.sync == SyncMode::None) continue;
        const IncidentEventKind what = learner.sync == SyncMode::Diff   ? IncidentEventKind::GotDiff
                                       : learner.sync == SyncMode::Snap ? IncidentEventKind::GotSnap
                                                                        : IncidentEventKind::GotTrunc;
        all.push_back({what, learner.at, {learner.server}, learner.evidence, election.leader});
        all.back().number = learner.servesFrom ? 0 : 1;
        all.back().crossesEpochs = learner.crossesEpochs;
    }
}

/// Only a leader that served can step down.
bool neverServed(const Incident& incident, const LostContact& lost) {
    constexpr std::size_t kMostRivals = 4;
    const std::vector<Election>& elections = incident.elections;
    auto last = std::ranges::upper_bound(elections, lost.at, {}, &Election::decided);
    for (std::size_t i = 0; i < kMostRivals && last != elections.begin(); ++i)
        if ((--last)->leader == lost.server) return !last->established && !last->beganEarlier;
    return false;
}

IncidentEvent ofLostContact(const Incident& incident, const LostContact& lost) {
    if (lost.isOwnFailure)
        return {IncidentEventKind::StoppedFollowing, lost.at, {lost.server}, lost.evidence, lost.peer, 0, lost.reason};
    if (!lost.isLeader) {
        const IncidentEventKind what =
            lost.isTimeout ? IncidentEventKind::TimedOutOnLeader : IncidentEventKind::LostLeader;
        IncidentEvent one{what, lost.at, {lost.server}, lost.evidence, lost.peer, lost.isBroken ? 1 : 0};
        // Without its exception, the line does not say that the connection was the reason.
        if (lost.reason.empty()) one.evidence.certainty = Certainty::Inferred;
        return one;
    }
    if (lost.isStepDown) {
        const IncidentEventKind what =
            neverServed(incident, lost) ? IncidentEventKind::GaveUpLeading : IncidentEventKind::SteppedDown;
        return {what, lost.at, {lost.server}, lost.evidence, kNoServer, 0, lost.reason};
    }
    const IncidentEventKind what = lost.isTimeout ? IncidentEventKind::LeaderTimedOut : IncidentEventKind::LeaderLost;
    IncidentEvent one{what, lost.at, {lost.peer}, lost.evidence, lost.server};
    // A "GOODBYE" line does not show the timeout, so the other lines are cited first.
    const auto isGoodbye = [](const LineRef& line) { return line && mentions(line->text, "GOODBYE"); };
    if (lost.isTimeout) std::ranges::stable_sort(one.evidence.lines, {}, isGoodbye);
    return one;
}

void addFreeze(const Incident& incident, const Pause& pause, std::vector<IncidentEvent>& all) {
    Evidence evidence = pause.evidence;
    // The server's own lines around the silence are the best evidence, so they move from last to first.
    if (evidence.certainty != Certainty::Logged) std::ranges::reverse(evidence.lines);
    all.push_back({IncidentEventKind::Froze, pause.from, {pause.server}, evidence, kNoServer, pause.to - pause.from});
    all.back().isLowerBound = pause.isLowerBound;
    if (const auto server = std::ranges::find(incident.servers, pause.server, &ServerHistory::id);
        server != incident.servers.end()) {
        const auto next = std::ranges::lower_bound(server->intervals, pause.to, {}, &Interval::from);
        if (next != server->intervals.end() && next->from == pause.to && next->role == Role::Down) return;
    }
    all.push_back({IncidentEventKind::Thawed, pause.to, {pause.server}, evidence});
}

void addSymptoms(const Incident& incident, std::vector<IncidentEvent>& all) {
    for (const Pause& pause : incident.paused) addFreeze(incident, pause, all);
    for (const LostContact& lost : incident.lostContacts) {
        const bool hadNoContact = mentions(lost.reason, "Failed connect") || mentions(lost.reason, "ConnectException");
        if (!hadNoContact) all.push_back(ofLostContact(incident, lost));
    }
    for (const SlowFsync& f : incident.slowFsyncs)
        all.push_back({IncidentEventKind::SlowFsync, f.at - f.ms, {f.server}, f.evidence, kNoServer, f.ms});
    for (const Trouble& t : incident.troubles)
        all.push_back(
            {IncidentEventKind::Trouble, t.at, {t.server}, t.evidence, kNoServer, 0, t.text, 0, 1, t.problem});
    for (const SessionHistory& s : incident.sessions) {
        if (s.why != SessionEnd::Expired || !s.end) continue;
        const MyId server = s.servers.empty() ? kNoServer : s.servers.back();
        all.push_back(
            {IncidentEventKind::Expired, *s.end, {}, s.endEvidence, server, s.timeoutMs, hexLiteral(s.id.value)});
    }
    for (const VoidExpiry& v : incident.voidExpiries)
        all.push_back({IncidentEventKind::VoidExpiry, v.at, {v.server}, v.evidence});
    for (const RefusedClient& r : incident.refused) {
        all.push_back({IncidentEventKind::Refused, r.from, {}, r.evidence, kNoServer, r.seen.value, r.address});
        addServers(all.back().servers, r.by);
    }
}

/// Every start and every lost connection leads to LOOKING, and every synchronization follows FOLLOWING.
bool goesWithoutSaying(const IncidentEvent& one, const std::vector<IncidentEvent>& all) {
    if (one.what != IncidentEventKind::Looked && one.what != IncidentEventKind::Followed) return false;
    constexpr WallTime kReachMs = 30000;
    const bool looked = one.what == IncidentEventKind::Looked;
    const auto explains = [&](const IncidentEvent& other) {
        if (other.servers != one.servers) return false;
        switch (other.what) {
            case IncidentEventKind::Started:
            case IncidentEventKind::TimedOutOnLeader:
            case IncidentEventKind::LostLeader:
            case IncidentEventKind::StoppedFollowing:
            case IncidentEventKind::SteppedDown:
            case IncidentEventKind::GaveUpLeading:
            case IncidentEventKind::FailedToJoin:
            case IncidentEventKind::FailedToLead: return looked;
            case IncidentEventKind::GotDiff:
            case IncidentEventKind::GotSnap:
            case IncidentEventKind::GotTrunc: return !looked;
            default: return false;
        }
    };
    return std::ranges::any_of(looked ? incidentEventsBetween(all, one.at - kReachMs, one.at)
                                      : incidentEventsBetween(all, one.at - kSameMomentMs, one.at + kReachMs),
                               explains);
}

bool canMerge(const IncidentEvent& first, const IncidentEvent& next) {
    if (first.what != next.what || first.peer != next.peer) return false;
    switch (first.what) {
        case IncidentEventKind::Established:
        case IncidentEventKind::Elected:
        case IncidentEventKind::WasLeading:
        case IncidentEventKind::Froze: return false;
        case IncidentEventKind::Expired: return true;
        case IncidentEventKind::FailedToLead: return first.servers == next.servers;
        case IncidentEventKind::Trouble:  // an error is often logged again, wrapped in another one
            return first.text == next.text ||
                   (first.servers == next.servers && first.problem && first.problem == next.problem);
        case IncidentEventKind::Started:
        case IncidentEventKind::GotDiff:
        case IncidentEventKind::GotSnap:
        case IncidentEventKind::GotTrunc:
        case IncidentEventKind::WasDown:
        case IncidentEventKind::WentDown: return (first.number > 0) == (next.number > 0);
        default: return first.text == next.text;
    }
}

void mergeInto(std::vector<IncidentEvent>& merged, const IncidentEvent& next) {
    for (auto it = merged.rbegin(); it != merged.rend() && next.at - it->at <= kSameMomentMs; ++it) {
        if (it->what == IncidentEventKind::Started && next.what != IncidentEventKind::Started &&
            std::ranges::find_first_of(it->servers, next.servers) != it->servers.end())
            break;
        if (!canMerge(*it, next)) continue;
        const bool isRepeat = std::ranges::includes(it->servers, next.servers);
        if (!isRepeat && next.at - it->at > kTogetherMs) continue;
        const std::size_t before = it->servers.size();
        addServers(it->servers, next.servers);
        if (it->servers.size() > before || it->count < 3) {
            // One line for each server comes before any second line.
            Evidence& kept = it->evidence;
            kept.certainty = std::max(kept.certainty, next.evidence.certainty);
            const auto place = std::min<std::ptrdiff_t>(it->count, std::ssize(kept.lines));
            if (!next.evidence.lines.empty()) kept.lines.insert(kept.lines.begin() + place, next.evidence.lines[0]);
        }
        it->number = std::max(it->number, next.number);
        ++it->count;
        return;
    }
    merged.push_back(next);
}

bool isTimeoutOfPeer(const IncidentEvent& one) {
    return one.what == IncidentEventKind::LeaderTimedOut || one.what == IncidentEventKind::TimedOutOnLeader;
}

/// Sessions that expire together are counted apart only if their server is the reason.
void forgetServersOfOrdinaryExpiries(std::vector<IncidentEvent>& all, WallTime patience) {
    // A search among all events would pass thousands of other expiries for each one.
    std::vector<IncidentEvent> timeouts;
    std::ranges::copy_if(all, std::back_inserter(timeouts), isTimeoutOfPeer);
    for (IncidentEvent& one : all)
        if (one.what == IncidentEventKind::Expired && !silenceOfServerAt(timeouts, one, patience)) one.peer = kNoServer;
}

}  // namespace

IncidentEvent downEvent(MyId server, const Interval& down) {
    const WallTime from = down.earliestFrom.value_or(down.from), doubt = down.latestFrom.value_or(from) - from;

    if (doubt < 1000) return {IncidentEventKind::WentDown, down.from, {server}, down.evidence};
    return {IncidentEventKind::WentDown, from, {server}, down.evidence, kNoServer, doubt};
}

const IncidentEvent* silenceOfServerAt(const std::vector<IncidentEvent>& all, const IncidentEvent& expiry,
                                       WallTime patience) {
    const WallTime lastHeard = expiry.at - expiry.number;
    for (const IncidentEvent& one : incidentEventsBetween(all, lastHeard, lastHeard + patience + kSlackMs))
        if (isTimeoutOfPeer(one) && expiry.peer != kNoServer && involves(one, expiry.peer)) return &one;
    return nullptr;
}

std::vector<IncidentEvent> incidentEventsOf(const Incident& incident) {
    std::vector<IncidentEvent> all;
    for (const Election& election : incident.elections) addElection(election, incident.end, all);
    addSymptoms(incident, all);
    for (const ServerHistory& server : incident.servers) addRoles(server, all);
    std::ranges::stable_sort(all, {}, &IncidentEvent::at);
    forgetServersOfOrdinaryExpiries(all, patienceOf(incident));
    std::vector<IncidentEvent> merged;
    for (const IncidentEvent& one : all)
        if (!goesWithoutSaying(one, all)) mergeInto(merged, one);
    return merged;
}

std::span<const IncidentEvent> incidentEventsBetween(const std::vector<IncidentEvent>& all, WallTime from,
                                                     WallTime to) {
    return itemsBetween(all, &IncidentEvent::at, from, to);
}

Evidence bothOf(const Evidence& first, const Evidence& second) {
    Evidence both{std::max(first.certainty, second.certainty)};
    for (std::size_t i = 0; i < kMostLinesKept; ++i)
        for (const Evidence* one : {&first, &second})
            if (i < one->lines.size() && both.lines.size() < kMostLinesKept) both.lines.push_back(one->lines[i]);
    return both;
}

void addServers(std::vector<MyId>& sorted, const std::vector<MyId>& more) {
    for (const MyId server : more) {
        const auto place = std::ranges::lower_bound(sorted, server);
        if (place == sorted.end() || *place != server) sorted.insert(place, server);
    }
}

}  // namespace zab::real
