// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of a reconstruction, in their order, and the look-ups that they share.
#pragma once

#include "engine/real_ensemble/incident/incident.h"

#include <algorithm>
#include <span>

namespace zab::real {

/// Two lines about one event, from two threads or two servers, may be out of order by this much.
constexpr std::int64_t kJitterMs = 100;
/// What one server does in reaction to another follows within this time, unless something holds it up.
constexpr std::int64_t kReactionMs = 1000;

/// One log for each of Incident::servers, in the same order. That of a server without a log is empty.
using ServerLogs = std::vector<ServerLog>;

/// Returns one clock per log. The other steps need the facts corrected by these clocks and sorted by time.
std::vector<ServerClock> estimateClocks(const ServerLogs& logs);
/// Returns the roles that a server's own log shows, up to its last line.
std::vector<Interval> ownIntervals(const ServerLog& log, bool isObserver);
/// If a log begins with a leader that was already replaced, that leader is taken to have led from the start.
void backdateReplacedLeaders(Incident& incident, ServerLogs& logs);
void nameLeaders(Incident& incident, const ServerLogs& logs);
void findLostContacts(Incident& incident, const ServerLogs& logs);
/// Dates the crashes, and fills in what a server's own lines leave open from those of the others.
void addPeerReports(Incident& incident, const ServerLogs& logs);
void findElections(Incident& incident, const ServerLogs& logs);
void findSyncs(Incident& incident, const ServerLogs& logs);
void findPauses(Incident& incident, const ServerLogs& logs);
void findLeaderlessPeriods(Incident& incident);
void findSessions(Incident& incident, const ServerLogs& logs);
void findRefusedClients(Incident& incident, const ServerLogs& logs);

inline Evidence loggedIn(const LogFact& fact) { return {Certainty::Logged, {fact.line}}; }
inline Evidence inferredFrom(const LogFact& fact) { return {Certainty::Inferred, {fact.line}}; }

/// Adds a line to the evidence, unless the line is already cited or the evidence has enough lines.
inline void cite(Evidence& evidence, const LineRef& line) {
    constexpr std::size_t kMostLines = 8;
    if (line && evidence.lines.size() < kMostLines && std::ranges::count(evidence.lines, line) == 0)
        evidence.lines.push_back(line);
}

inline void cite(Evidence& evidence, const Evidence& other) {
    for (const LineRef& line : other.lines) cite(evidence, line);
}

inline bool isLearner(Role role) { return role == Role::Following || role == Role::Observing; }

inline Role roleOf(ServerState state) {
    switch (state) {
        case ServerState::Looking: return Role::Looking;
        case ServerState::Following: return Role::Following;
        case ServerState::Leading: return Role::Leading;
        case ServerState::Observing: return Role::Observing;
    }
    return Role::Unknown;
}

/// From the facts of the logs to what happened. It runs the steps above.
Incident reconstruct(LogFacts facts);

/// How long a leader and a learner wait for each other; 0 = unknown.
inline std::int64_t syncLimitMs(const Incident& incident) { return incident.tickTimeMs * incident.syncLimit; }

/// The items whose time is in [from, to], of a vector that is sorted by that time.
template <class Items, class Time>
auto itemsBetween(Items& items, Time time, WallTime from, WallTime to) {
    const auto first = std::ranges::lower_bound(items, from, {}, time);
    return std::span(first, std::ranges::upper_bound(first, items.end(), to, {}, time));
}

/// The last item whose time is not after `at`, or null.
template <class Items, class Time>
auto* lastItemUpTo(Items& items, Time time, WallTime at) {
    const auto after = std::ranges::upper_bound(items, at, {}, time);
    return after == items.begin() ? nullptr : &*(after - 1);
}

inline std::span<const LogFact> factsBetween(const ServerLog& log, WallTime from, WallTime to) {
    return itemsBetween(log.facts, &LogFact::stamp, from, to);
}

template <class History>
auto* intervalAt(History& server, WallTime at) {
    return lastItemUpTo(server.intervals, &Interval::from, at);
}

/// Finds a server in Incident::servers or ServerLogs. Returns null if no server has that id.
template <class Servers>
auto* withId(Servers& servers, MyId id) {
    const auto found = std::ranges::lower_bound(servers, id, {}, [](const auto& server) { return server.id; });
    return found != servers.end() && found->id == id ? &*found : nullptr;
}

inline bool hasFact(const ServerLog& log, std::initializer_list<FactKind> kinds) {
    return std::ranges::any_of(log.facts,
                               [&](const LogFact& fact) { return std::ranges::count(kinds, fact.kind) > 0; });
}

inline bool mentions(const std::string& text, std::string_view words) { return text.find(words) != std::string::npos; }

/// "Notification time out" shows that an election goes on, and not where it began.
inline bool beginsElection(const LogFact& fact) { return fact.kind == FactKind::NewElection && fact.number == 0; }

/// Matches any English mention of a timeout. An error that the operating system has translated does not match.
inline bool isTimeoutText(const std::string& reason) {
    return mentions(reason, "Timeout") || mentions(reason, "timeout") || mentions(reason, "timed out");
}

}  // namespace zab::real
