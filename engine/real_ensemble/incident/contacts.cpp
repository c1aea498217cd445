// SPDX-License-Identifier: GPL-3.0-or-later
// Works out which leader each learner followed, when they lost contact, and whether either was frozen.
#include "engine/real_ensemble/incident/steps.h"

#include <map>

namespace zab::real {
namespace {

/// Returns the server's interval as a learner that contains `at` or ended just before.
const Interval* learnerIntervalAt(const ServerHistory& server, WallTime at) {
    const Interval* interval = intervalAt(server, at);
    for (int steps = 0; interval && !isLearner(interval->role); ++steps)
        interval = steps < 2 && interval != server.intervals.data() && interval->from >= at - kJitterMs ? interval - 1
                                                                                                        : nullptr;
    return interval;
}

/// When a leader dies, its connection for elections breaks at the same moment.
MyId onlyBrokenChannel(const ServerLog& log, WallTime at) {
    MyId peer = kNoServer;
    for (const LogFact& fact : factsBetween(log, at - kJitterMs, at + kJitterMs)) {
        if (fact.kind != FactKind::ChannelBroken) continue;
        if (peer != kNoServer && peer != fact.peer) return kNoServer;
        peer = fact.peer;
    }
    return peer;
}

MyId onlyLeaderThroughout(const Incident& incident, const Interval& learner) {
    MyId leader = kNoServer;
    for (const ServerHistory& server : incident.servers) {
        const Interval* interval = intervalAt(server, learner.servesFrom.value_or(learner.to));
        if (!interval || interval->role != Role::Leading) continue;
        if (interval == &server.intervals.back() && interval->to < learner.from) continue;
        // A learner that runs notices at once when its leader steps down.
        const bool stepsDown = interval != &server.intervals.back() && (interval + 1)->role == Role::Looking;
        if (learner.beganEarlier && stepsDown && learner.to > interval->to + 2 * kReactionMs) continue;
        if (leader != kNoServer) return kNoServer;
        leader = server.id;
    }
    return leader;
}

/// Until a learner serves, both sides wait for initLimit ticks, and from then on for syncLimit ticks.
std::int64_t timeoutOf(const Incident& incident, const LostContact& lost) {
    const ServerHistory* learner = withId(incident.servers, lost.isLeader ? lost.peer : lost.server);
    const Interval* interval = learner && learner->hasLog ? learnerIntervalAt(*learner, lost.at) : nullptr;
    const bool isJoining = interval && !interval->servesFrom && !interval->beganEarlier &&
                           interval->evidence.certainty == Certainty::Logged;
    // A leader also drops a learner that leaves a proposal unanswered for syncLimit ticks.
    if (!isJoining || lost.at - interval->from < incident.tickTimeMs * (incident.initLimit - 1))
        return syncLimitMs(incident);
    return incident.tickTimeMs * incident.initLimit;
}

bool saysPeerClosed(const LostContact& lost) {
    return !lost.isTimeout && (mentions(lost.reason, "EOFException") || mentions(lost.reason, "reset"));
}

bool isAboutConnection(const std::string& exception) {
    constexpr std::array kSigns{"java.net.",   "javax.net.", "EOFException", "onnect",
                                "Broken pipe", "Channel",    "closed"};
    return isTimeoutText(exception) ||
           std::ranges::any_of(kSigns, [&exception](const char* sign) { return mentions(exception, sign); });
}

void markBrokenConnections(Incident& incident) {
    for (LostContact& lost : incident.lostContacts) {
        if (lost.isLeader || !saysPeerClosed(lost)) continue;
        const Interval* following = learnerIntervalAt(*withId(incident.servers, lost.server), lost.at);
        if (!following || !following->servesFrom) continue;
        for (LostContact& other :
             itemsBetween(incident.lostContacts, &LostContact::at, lost.at - kReactionMs, lost.at + kJitterMs)) {
            if (other.server != lost.peer || !other.isLeader) continue;
            if (other.isStepDown) break;
            if (other.peer == lost.server && other.at >= lost.at - kJitterMs && saysPeerClosed(other))
                lost.isBroken = other.isBroken = true;
        }
    }
}

/// If the network had failed, the silent server would have timed out as well, at about the same time.
bool outlastsNetworkFault(const Incident& incident, const LostContact& lost, WallTime awake) {
    constexpr std::int64_t kUsualTickMs = 2000;
    if (awake > lost.at + (incident.tickTimeMs > 0 ? incident.tickTimeMs : kUsualTickMs)) return true;
    bool wasHungUpOn = false;
    for (const LostContact& own : itemsBetween(incident.lostContacts, &LostContact::at, awake, awake + kJitterMs)) {
        if (own.server != lost.peer) continue;
        if (own.isTimeout) return false;
        wasHungUpOn = wasHungUpOn || mentions(own.reason, "EOFException");
    }
    return wasHungUpOn && awake > lost.at + 2 * kJitterMs;
}

/// The leader's log alone can show a freeze: the leader resumes to find that several learners have disconnected and are
/// LOOKING. Learners do that together only after timing out on the leader.
void citeDeparture(Evidence& evidence, const ServerLog& log, WallTime awake) {
    std::map<MyId, LineRef> hungUp, left;
    for (const LogFact& fact : factsBetween(log, awake, awake + kJitterMs))
        if (fact.kind == FactKind::LostLearner && mentions(fact.text, "EOFException")) hungUp[fact.peer] = fact.line;
    for (const LogFact& fact : factsBetween(log, awake, awake + kJitterMs))
        if (fact.kind == FactKind::Notification && fact.state == ServerState::Looking && hungUp.contains(fact.peer))
            left[fact.peer] = fact.line;
    if (left.size() < 2) return;
    for (const auto& [peer, line] : left) {
        cite(evidence, hungUp[peer]);
        cite(evidence, line);
    }
}

/// A quiet log alone proves nothing. A server was frozen if others timed out on it while it noticed nothing.
void inferPauses(Incident& incident, const ServerHistory& server, const ServerLog& log) {
    for (const LogFact& silence : log.facts) {
        if (silence.kind != FactKind::Silence && silence.kind != FactKind::LastLine) continue;
        const bool wakes = silence.kind == FactKind::Silence;
        const WallTime quietFrom = silence.stamp - (wakes ? silence.number : 0);
        const Interval* during = intervalAt(server, wakes ? silence.stamp - 1 : quietFrom);
        if (!during || during->from > quietFrom + kJitterMs ||
            !(during->role == Role::Leading || isLearner(during->role)))
            continue;
        if (!wakes && (during == &server.intervals.back() || (during + 1)->role != Role::Down)) continue;
        const WallTime end = wakes ? silence.stamp : during->to;
        Pause pause{server.id, end, end, {Certainty::Inferred}, syncLimitMs(incident) == 0};
        for (const LostContact& lost : itemsBetween(incident.lostContacts, &LostContact::at, quietFrom, end)) {
            if (lost.peer != server.id || !lost.isTimeout) continue;
            // A server that switched to another leader, or that wrote lines during the wait, was not frozen.
            const bool hasMovedOn = isLearner(during->role) && during->leader != lost.server;
            const bool wasAwake = lost.waitedMs > 0 && quietFrom > lost.at - lost.waitedMs + incident.tickTimeMs;
            if (hasMovedOn || wasAwake || !outlastsNetworkFault(incident, lost, end)) continue;
            pause.from = std::min(pause.from, std::max(quietFrom, lost.at - lost.waitedMs));
            cite(pause.evidence, lost.evidence.lines.front());
        }
        if (const std::int64_t limit = syncLimitMs(incident);
            pause.evidence.lines.empty() && wakes && limit > 0 && silence.number >= limit) {
            pause.from = end - limit;
            pause.isLowerBound = true;
            citeDeparture(pause.evidence, log, end);
        }
        if (pause.evidence.lines.empty()) continue;
        cite(pause.evidence, silence.before);
        cite(pause.evidence, silence.line);
        if (!wakes) cite(pause.evidence, (during + 1)->evidence);
        incident.paused.push_back(std::move(pause));
    }
}

/// A leader logs the error first and "GOODBYE" after it, but an excerpt or a log at level ERROR has only the error.
void addTimeoutsWithoutGoodbye(Incident& incident, const ServerLog& log) {
    constexpr std::int64_t kLongestGoodbyeMs = 30'000;
    for (const LogFact& fact : log.facts) {
        if (fact.kind != FactKind::ReadTimeout || !fact.before || !mentions(fact.before->text, "LearnerHandler"))
            continue;
        const auto isGoodbye = [](const LogFact& other) { return other.kind == FactKind::LostLearner; };
        if (std::ranges::any_of(factsBetween(log, fact.stamp, fact.stamp + kLongestGoodbyeMs), isGoodbye)) continue;
        incident.lostContacts.push_back(
            {fact.stamp, log.id, fact.peer, true, true, fact.text, {Certainty::Logged, {fact.before, fact.line}}});
    }
}

/// In a log without stack traces, only the preceding line shows that the attempt to connect failed.
bool followsFailedConnect(const ServerLog& log, const LogFact& lost) {
    const LogFact* before = &lost;
    while (before != log.facts.data() && (--before)->kind == FactKind::Silence) {}
    return before->kind == FactKind::SeekingLeader && mentions(before->line->text, "Unexpected exception");
}

}  // namespace

void backdateReplacedLeaders(Incident& incident, ServerLogs& logs) {
    for (std::size_t i = 0; i < logs.size(); ++i) {
        std::vector<Interval>& own = incident.servers[i].intervals;
        if (own.empty() || own.front().role != Role::Leading || !own.front().beganEarlier) continue;
        Interval& leading = own.front();
        const auto hasTakenOver = [&leading](const ServerHistory& other) {
            const Interval* one = intervalAt(other, leading.from);
            return one && one->role == Role::Leading && !one->beganEarlier && one->servesFrom &&
                   *one->servesFrom < leading.from && one->to >= leading.to;
        };
        if (std::ranges::none_of(incident.servers, hasTakenOver)) continue;
        const WallTime first = logs[i].firstStamp;
        LogFact silence{
            {.stamp = first, .kind = FactKind::Silence, .number = first - incident.begin, .lastStamp = first}};
        silence.line = logs[i].firstLine;
        logs[i].facts.insert(logs[i].facts.begin(), std::move(silence));
        leading.servesFrom = leading.from = incident.begin;
        leading.serves = inferredFrom(leading.evidence);
    }
}

void nameLeaders(Incident& incident, const ServerLogs& logs) {
    for (const ServerLog& log : logs) {
        for (const LogFact& fact : log.facts) {
            if (fact.kind != FactKind::LearnerJoined || fact.peer == log.id) continue;
            ServerHistory* learner = withId(incident.servers, fact.peer);
            Interval* interval = learner ? intervalAt(*learner, fact.stamp) : nullptr;
            // A leader that wakes up may yet accept a connection that the learner gave up long ago.
            if (interval && isLearner(interval->role) &&
                fact.stamp <= interval->servesFrom.value_or(interval->to) + kJitterMs)
                interval->leader = log.id;
        }
    }
    for (std::size_t i = 0; i < logs.size(); ++i) {
        for (Interval& interval : incident.servers[i].intervals) {
            if (!isLearner(interval.role) || interval.leader != kNoServer) continue;
            if (!interval.servesFrom && !interval.beganEarlier) continue;
            if (interval.servesFrom) interval.leader = onlyLeaderThroughout(incident, interval);
            if (interval.leader == kNoServer && &interval != &incident.servers[i].intervals.back())
                interval.leader = onlyBrokenChannel(logs[i], interval.to);
        }
    }
}

void findLostContacts(Incident& incident, const ServerLogs& logs) {
    for (std::size_t i = 0; i < logs.size(); ++i) {
        for (const LogFact& fact : logs[i].facts) {
            const bool isLeader = fact.kind == FactKind::LostLearner || fact.kind == FactKind::LeaderShutdown;
            if (!isLeader && fact.kind != FactKind::LostLeader) continue;
            MyId peer = fact.kind == FactKind::LostLearner ? fact.peer : kNoServer;
            if (const Interval* interval = isLeader ? nullptr : learnerIntervalAt(incident.servers[i], fact.stamp))
                peer = interval->leader;
            Evidence evidence = loggedIn(fact);
            cite(evidence, fact.before);
            const std::string reason =
                fact.text.empty() && followsFailedConnect(logs[i], fact) ? "Failed connect" : fact.text;
            incident.lostContacts.push_back({fact.stamp, logs[i].id, peer, isLeader, isTimeoutText(fact.text), reason,
                                             std::move(evidence), fact.kind == FactKind::LeaderShutdown});
            incident.lostContacts.back().isOwnFailure = !isLeader && !reason.empty() && !isAboutConnection(reason);
        }
        addTimeoutsWithoutGoodbye(incident, logs[i]);
    }
    for (LostContact& lost : incident.lostContacts)
        if (lost.isTimeout) lost.waitedMs = timeoutOf(incident, lost);
    std::ranges::stable_sort(incident.lostContacts, {}, &LostContact::at);
    markBrokenConnections(incident);
}

void findPauses(Incident& incident, const ServerLogs& logs) {
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const auto first = std::ssize(incident.paused);
        inferPauses(incident, incident.servers[i], logs[i]);
        const auto count = std::ssize(incident.paused) - first;
        for (const LogFact& fact : logs[i].facts) {
            if (fact.kind != FactKind::JvmPause) continue;
            Pause measured{logs[i].id, fact.stamp - fact.number, fact.stamp, loggedIn(fact)};
            const auto inferred = std::span(incident.paused).subspan(first, count);
            const auto same = itemsBetween(inferred, &Pause::to, fact.stamp - kReactionMs, fact.stamp);
            if (same.empty()) {
                incident.paused.push_back(std::move(measured));
            } else {
                cite(measured.evidence, same.back().evidence);
                same.back() = std::move(measured);
            }
        }
    }
    std::ranges::stable_sort(incident.paused, {}, &Pause::from);
}

}  // namespace zab::real
