// SPDX-License-Identifier: GPL-3.0-or-later
// Puts the logs on one clock, lists the servers, copies what needs no reasoning, and runs the steps.
#include "engine/real_ensemble/incident/steps.h"

#include <map>

namespace zab::real {
namespace {

void correctStamps(ServerLog& log, std::int64_t offset) {
    log.firstStamp -= offset;
    log.lastStamp = std::max(log.firstStamp, log.lastStamp - offset);
    for (LogFact& fact : log.facts) {
        fact.lastStamp = (fact.repeats > 1 ? std::max(fact.stamp, fact.lastStamp) : fact.stamp) - offset;
        fact.stamp -= offset;
        log.firstStamp = std::min(log.firstStamp, fact.stamp);
        log.lastStamp = std::max(log.lastStamp, fact.lastStamp);
    }
    // Threads take their stamps before they get their turn to write.
    if (!std::ranges::is_sorted(log.facts, {}, &LogFact::stamp))
        std::ranges::stable_sort(log.facts, {}, &LogFact::stamp);
}

bool showsObserver(const LogFact& fact) {
    const bool hasState = fact.kind == FactKind::Member || fact.kind == FactKind::LearnerJoined ||
                          fact.kind == FactKind::State || fact.kind == FactKind::Phase;
    return hasState && fact.state == ServerState::Observing;
}

/// Lists the servers that have a log and those that are only mentioned, and gives the latter an empty log.
void listServers(Incident& incident, ServerLogs& logs, const std::vector<ServerClock>& clocks) {
    constexpr std::size_t kMostServers = 255;  // ZooKeeper's own limit; damaged lines could name any number
    std::map<MyId, ServerHistory> servers;
    for (std::size_t i = 0; i < logs.size(); ++i)
        servers[logs[i].id] = {logs[i].id,        false,     true, logs[i].identity, logs[i].files,
                               logs[i].release,   clocks[i], {},   logs[i].name,     logs[i].isStandalone,
                               logs[i].clockJumps};
    const auto mention = [&](MyId id, const LogFact& fact) {
        if (id < 0 || servers.contains(id) || servers.size() >= kMostServers) return;
        servers[id].id = id;
        servers[id].identity = loggedIn(fact);
    };
    for (const ServerLog& log : logs) {
        for (const LogFact& fact : log.facts) {
            mention(fact.peer, fact);
            if (fact.kind == FactKind::Notification) mention(fact.candidate, fact);
            for (const MyId id : fact.servers) mention(id, fact);
            if (!showsObserver(fact)) continue;
            const bool isOwn = fact.kind == FactKind::State || fact.kind == FactKind::Phase;
            if (const auto found = servers.find(isOwn ? log.id : fact.peer); found != servers.end())
                found->second.isObserver = true;
        }
    }
    for (auto& [id, server] : servers) {
        if (!server.hasLog) logs.emplace_back().id = id;
        incident.servers.push_back(std::move(server));
    }
    std::ranges::sort(logs, {}, &ServerLog::id);
}

void copySetting(Incident& incident, const LogFact& fact) {
    constexpr std::int64_t kLargest = 1'000'000;  // keeps the product of two settings in range
    if (fact.number <= 0 || fact.number > kLargest) return;
    if (fact.text == "tickTime") incident.tickTimeMs = fact.number;
    if (fact.text == "initLimit") incident.initLimit = fact.number;
    if (fact.text == "syncLimit") incident.syncLimit = fact.number;
}

void copyPlainFacts(Incident& incident, const ServerLogs& logs) {
    for (const ServerLog& log : logs) {
        for (const LogFact& fact : log.facts) {
            if (fact.kind == FactKind::Setting) copySetting(incident, fact);
            if (fact.kind == FactKind::ElectionTook && fact.number > incident.longestElection.ms)
                incident.longestElection = {log.id, fact.number, loggedIn(fact)};
            if (fact.kind == FactKind::SlowFsync)
                incident.slowFsyncs.push_back({log.id, fact.stamp, fact.number, loggedIn(fact)});
            if (fact.kind == FactKind::Trouble)
                incident.troubles.push_back({log.id, fact.stamp, fact.text, loggedIn(fact), fact.problem});
            if (fact.kind == FactKind::Notification)
                incident.notifications.push_back({fact.stamp, log.id, fact.peer, fact.candidate, fact.state, fact.round,
                                                  fact.zxid.value_or(Zxid{}), fact.epoch, loggedIn(fact)});
        }
    }
    std::ranges::stable_sort(incident.slowFsyncs, {}, &SlowFsync::at);
    std::ranges::stable_sort(incident.troubles, {}, &Trouble::at);
    std::ranges::stable_sort(incident.notifications, {}, &HeardNotification::at);
}

}  // namespace

Incident reconstruct(LogFacts facts) {
    Incident incident;
    incident.counts = facts.counts;
    incident.firstNotUnderstood = facts.firstNotUnderstood;
    incident.doubtsAboutTime = std::move(facts.doubtsAboutTime);
    incident.unexplained = std::move(facts.unexplained);
    incident.problems = std::move(facts.problems);
    incident.files = std::move(facts.files);
    ServerLogs& logs = facts.servers;
    if (logs.empty()) return incident;

    const std::vector<ServerClock> clocks = estimateClocks(logs);
    for (std::size_t i = 0; i < logs.size(); ++i) {
        correctStamps(logs[i], clocks[i].offsetMs);
        for (FoundProblem& found : incident.problems)
            if (found.from && found.to && !found.servers.empty() && found.servers.front() == logs[i].id)
                *found.from -= clocks[i].offsetMs, *found.to -= clocks[i].offsetMs;
        incident.begin = i == 0 ? logs[i].firstStamp : std::min(incident.begin, logs[i].firstStamp);
        incident.end = i == 0 ? logs[i].lastStamp : std::max(incident.end, logs[i].lastStamp);
        incident.hasZone = incident.hasZone || logs[i].hasZone;
    }
    listServers(incident, logs, clocks);
    copyPlainFacts(incident, logs);
    for (std::size_t i = 0; i < logs.size(); ++i) {
        ServerHistory& server = incident.servers[i];
        if (server.hasLog) server.intervals = ownIntervals(logs[i], server.isObserver);
    }
    backdateReplacedLeaders(incident, logs);
    nameLeaders(incident, logs);
    findLostContacts(incident, logs);
    addPeerReports(incident, logs);
    findElections(incident, logs);
    findSyncs(incident, logs);
    findPauses(incident, logs);
    findLeaderlessPeriods(incident);
    findSessions(incident, logs);
    findRefusedClients(incident, logs);
    return incident;
}

}  // namespace zab::real
