// SPDX-License-Identifier: GPL-3.0-or-later
// What the servers logged about clients: their sessions, expiries that had no effect, and refusals.
#include "engine/real_ensemble/incident/steps.h"

#include <map>

namespace zab::real {
namespace {

struct SessionLine {
    const LogFact* fact = nullptr;
    const ServerHistory* server = nullptr;
    bool closesAtOwnServer = false;  ///< since 3.6 the client's server logs a close, before that the leader did
};

/// "/10.0.0.1:51900" without the slash and the port, which is new for each connection.
std::string hostOfClient(std::string address) {
    if (const auto slash = address.rfind('/'); slash != std::string::npos) address.erase(0, slash + 1);
    const auto colon = address.rfind(':');
    if (colon != std::string::npos && address.find_first_not_of("0123456789", colon + 1) == std::string::npos)
        address.erase(colon);
    return address;
}

const LeaderlessPeriod* leaderlessAt(const Incident& incident, WallTime at) {
    const LeaderlessPeriod* period = lastItemUpTo(incident.withoutLeader, &LeaderlessPeriod::from, at);
    return period && at < period->to ? period : nullptr;
}

/// Returns the outage that had already stalled the leader at `at`, before the leader noticed, or null.
const LeaderlessPeriod* stallAt(const Incident& incident, MyId leader, WallTime at) {
    const auto next = std::ranges::upper_bound(incident.withoutLeader, at, {}, &LeaderlessPeriod::from);
    const bool isStalled = next != incident.withoutLeader.end() && next->before == leader && next->stalledFrom &&
                           *next->stalledFrom + incident.tickTimeMs / 2 < at;
    return isStalled ? &*next : nullptr;
}

/// A stalled leader's proposals still count if it is elected again, or if a slow follower has them and is elected.
bool losesItsProposals(const Incident& incident, const LeaderlessPeriod& stall) {
    if (stall.after == kNoServer || stall.after == stall.before) return false;
    const auto heardNothing = [&stall](const LostContact& lost) {
        return lost.server == stall.after && lost.isTimeout;
    };
    const auto isDropped = [&stall](const NeverCommitted& writes) {
        return writes.server == stall.before && writes.droppedAt >= stall.from;
    };
    return std::ranges::any_of(
               itemsBetween(incident.lostContacts, &LostContact::at, stall.stalledFrom.value_or(stall.from), stall.to),
               heardNothing) ||
           std::ranges::any_of(incident.neverCommitted, isDropped);
}

/// Returns the evidence that an expiry was never committed. The evidence has no lines if a commit was possible.
Evidence whyVoid(const Incident& incident, const SessionLine& expiry, const SessionLine* lastEnd) {
    const WallTime at = expiry.fact->stamp;
    Evidence evidence = inferredFrom(*expiry.fact);
    const LeaderlessPeriod* period = lastItemUpTo(incident.withoutLeader, &LeaderlessPeriod::from, at);
    const Interval* leading = intervalAt(*expiry.server, at);
    const bool isDeposed = period && period->before == expiry.server->id && leading && leading->role == Role::Leading &&
                           leading->from <= period->from &&
                           (at < period->to || (period->after != kNoServer && period->after != period->before));
    const LeaderlessPeriod* stall = stallAt(incident, expiry.server->id, at);
    if (isDeposed) cite(evidence, period->begin);
    else if (stall && losesItsProposals(incident, *stall)) cite(evidence, stall->stall);
    else if (lastEnd && lastEnd->server != expiry.server && lastEnd->fact->stamp > at + kReactionMs)
        cite(evidence, lastEnd->fact->line);  // a session ends only once
    else return {};
    return evidence;
}

/// A server asks its leader to validate a returning client. Without a reply, the client must try another server.
bool couldAccept(const Incident& incident, const SessionLine& line) {
    const Interval* interval = intervalAt(*line.server, line.fact->stamp);
    const bool isEnding = interval && interval->to < incident.end && interval->to - line.fact->stamp < kJitterMs;
    return !isEnding && !leaderlessAt(incident, line.fact->stamp);
}

void addConnection(SessionHistory& session, MyId server) {
    if (session.servers.empty() || session.servers.back() != server) session.servers.push_back(server);
}

/// The top byte of a session's id is the low byte of the id of the server that opened it.
void addFirstServer(const Incident& incident, SessionHistory& session) {
    const auto isOpener = [&](const ServerHistory& server) {
        return server.id != kNoServer && (server.id & 0xff) == ((session.id.value >> 56) & 0xff);
    };
    if (std::ranges::count_if(incident.servers, isOpener) == 1)
        addConnection(session, std::ranges::find_if(incident.servers, isOpener)->id);
}

void endSession(SessionHistory& session, SessionEnd why, const LogFact& fact) {
    session.why = why;
    session.end = fact.stamp;
    session.endEvidence = loggedIn(fact);
}

SessionHistory sessionOf(Incident& incident, std::span<const SessionLine> lines) {
    SessionHistory session;
    session.id = lines.front().fact->session;
    addFirstServer(incident, session);
    const SessionLine *lastEnd = nullptr, *expiry = nullptr;
    for (const SessionLine& line : lines)
        if (line.fact->kind == FactKind::SessionClosed || line.fact->kind == FactKind::SessionExpiring) lastEnd = &line;
    for (const SessionLine& line : lines) {
        const LogFact& fact = *line.fact;
        const bool hasTimeout = fact.kind == FactKind::SessionOpened || fact.kind == FactKind::SessionExpiring;
        if (hasTimeout && fact.number > 0) session.timeoutMs = fact.number;
        if (session.address.empty()) session.address = hostOfClient(fact.text);
        if (session.end) continue;
        if (fact.kind == FactKind::SessionOpened && !session.begin) {
            session.begin = fact.stamp;
            session.beginEvidence = loggedIn(fact);
        } else if (fact.kind == FactKind::SessionSeen && couldAccept(incident, line)) {
            addConnection(session, line.server->id);
        } else if (fact.kind == FactKind::SessionExpiring) {
            expiry = &line;
            if (Evidence why = whyVoid(incident, line, lastEnd); why.lines.empty())
                endSession(session, SessionEnd::Expired, fact);
            else
                incident.voidExpiries.push_back({fact.stamp, line.server->id, session.id, fact.number, std::move(why)});
            if (session.end && stallAt(incident, line.server->id, fact.stamp))
                session.endEvidence.certainty = Certainty::Inferred;
        } else if (fact.kind == FactKind::SessionClosed) {
            // A leader carries out an expiry by closing the session.
            if (expiry && expiry->server == line.server && fact.stamp - expiry->fact->stamp <= kReactionMs) continue;
            endSession(session, SessionEnd::Closed, fact);
            if (line.closesAtOwnServer) addConnection(session, line.server->id);
        }
    }
    return session;
}

/// Epochs only grow, unless the ensemble has lost its data, and with them all sessions.
void forgetSessions(Incident& incident) {
    if (incident.hasClockJump()) return;
    std::vector<std::pair<WallTime, Evidence>> losses;
    const Election* previous = nullptr;
    for (const Election& election : incident.elections) {
        if (!election.established || !election.epoch) continue;
        if (previous && election.epoch <= previous->epoch && election.decided >= previous->ended &&
            !election.beganEarlier) {
            losses.emplace_back(election.decided, inferredFrom(election.establishedEvidence));
            cite(losses.back().second, previous->establishedEvidence);
        }
        previous = &election;
    }
    for (SessionHistory& session : incident.sessions) {
        if (session.end || !session.begin) continue;
        const auto later = itemsBetween(losses, &std::pair<WallTime, Evidence>::first, *session.begin, incident.end);
        if (later.empty()) continue;
        session.why = SessionEnd::Forgotten;
        session.endEvidence = later.front().second;
    }
}

}  // namespace

void findSessions(Incident& incident, const ServerLogs& logs) {
    std::vector<SessionLine> lines;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const bool isRecent = hasFact(logs[i], {FactKind::Phase});
        for (const LogFact& fact : logs[i].facts)
            if (fact.session) lines.push_back({&fact, &incident.servers[i], isRecent});
    }
    std::ranges::stable_sort(lines, {},
                             [](const SessionLine& line) { return std::pair(line.fact->session, line.fact->stamp); });
    for (std::size_t first = 0, last = 0; first < lines.size(); first = last) {
        while (last < lines.size() && lines[last].fact->session == lines[first].fact->session) ++last;
        incident.sessions.push_back(sessionOf(incident, std::span(lines).subspan(first, last - first)));
    }
    std::ranges::stable_sort(incident.sessions, {}, &SessionHistory::begin);
    std::ranges::stable_sort(incident.voidExpiries, {}, &VoidExpiry::at);
    forgetSessions(incident);
}

void findRefusedClients(Incident& incident, const ServerLogs& logs) {
    std::map<std::pair<std::string, Zxid>, RefusedClient> clients;
    for (const ServerLog& log : logs) {
        for (const LogFact& fact : log.facts) {
            if (fact.kind != FactKind::ClientRefused || !fact.zxid) continue;
            const std::string host = hostOfClient(fact.text);
            const RefusedClient first{host, *fact.zxid, fact.stamp, fact.stamp, {}, 0, {Certainty::Logged}};
            RefusedClient& client = clients.try_emplace({host, *fact.zxid}, first).first->second;
            client.from = std::min(client.from, fact.stamp);
            client.to = std::max(client.to, fact.lastStamp);
            client.times += fact.repeats;
            if (!client.by.empty() && client.by.back() == log.id) continue;
            client.by.push_back(log.id);
            cite(client.evidence, fact.line);
        }
    }
    for (auto& [key, client] : clients) incident.refused.push_back(std::move(client));
    std::ranges::stable_sort(incident.refused, {}, &RefusedClient::from);
}

}  // namespace zab::real
