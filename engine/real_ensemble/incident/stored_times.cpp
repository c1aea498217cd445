// SPDX-License-Identifier: GPL-3.0-or-later
// A transaction has its leader's time in UTC, while a log may be in any time zone without saying so.
#include "engine/real_ensemble/incident/stored_times.h"

#include <algorithm>

namespace zab::real::stored {
namespace {

using Transactions = std::vector<StoredTransaction>;
constexpr WallTime kMinuteMs = 60'000;

const Election* electionOfEpoch(const Incident& incident, Epoch epoch) {
    const Election* found = nullptr;
    for (const Election& election : electionsSinceWipe(incident))
        if (election.epoch == epoch && (!found || election.established)) found = &election;
    return found;
}

std::span<StoredTransaction> ofEpoch(Transactions& all, Epoch epoch) {
    const auto epochOf = [](const StoredTransaction& txn) { return txn.zxid.epoch(); };
    return {std::ranges::lower_bound(all, epoch, {}, epochOf), std::ranges::upper_bound(all, epoch, {}, epochOf)};
}

void correctLeadersClocks(const Incident& incident, Transactions& all) {
    for (const Election& election : electionsSinceWipe(incident)) {
        const auto leader = std::ranges::find(incident.servers, election.leader, &ServerHistory::id);
        if (!election.epoch || leader == incident.servers.end()) continue;
        if (electionOfEpoch(incident, *election.epoch) != &election) continue;
        for (StoredTransaction& txn : ofEpoch(all, *election.epoch))
            txn.at -= leader->clock.offsetMs - leader->clock.zoneMinutes * kMinuteMs;
    }
}

/// Returns the logs' time zone: the one in which the most epochs and sessions start at their logged times.
WallTime zoneOfLogs(const Incident& incident, Transactions& all) {
    constexpr WallTime kStep = 15 * kMinuteMs, kSlack = 5000;
    constexpr int kMostSteps = 14 * 4;
    std::map<WallTime, int> votes{{0, 0}};
    const auto vote = [&](WallTime at, WallTime from, WallTime to) {
        for (WallTime zone = -kMostSteps * kStep; zone <= kMostSteps * kStep; zone += kStep)
            if (at + zone >= from - kSlack && at + zone <= to + kSlack) ++votes[zone];
    };
    for (const Election& election : electionsSinceWipe(incident)) {
        const auto own = election.epoch ? ofEpoch(all, *election.epoch) : std::span<StoredTransaction>();
        if (own.empty()) continue;
        vote(own.front().at, election.decided, election.ended + kMinuteMs);
        vote(own.back().at, election.decided, election.ended + kMinuteMs);
        if (own.front().zxid.counter() == 1) vote(own.front().at, election.decided, election.decided + kMinuteMs);
    }
    std::map<SessionId, WallTime> begins;
    for (const SessionHistory& session : incident.sessions)
        if (session.begin && session.beginEvidence.certainty == Certainty::Logged) begins[session.id] = *session.begin;
    for (const StoredTransaction& txn : all)
        if (const auto begin = begins.find(txn.session); txn.op == OpCode::CreateSession && begin != begins.end())
            vote(txn.at, begin->second, begin->second);
    const auto rank = [](const auto& entry) { return std::pair(entry.second, -std::abs(entry.first)); };
    return std::ranges::max_element(votes, {}, rank)->first;
}

LineRef citeTransaction(const StoredTransaction& txn) {
    return citeFile(txn.file->file, toString(txn.zxid) + " " + std::string(opName(txn.op)));
}

void refineSession(SessionHistory& session, const StoredTransaction& txn, const SessionDetail& detail) {
    const bool opens = txn.op == OpCode::CreateSession;
    std::optional<WallTime>& time = opens ? session.begin : session.end;
    Evidence& evidence = opens ? session.beginEvidence : session.endEvidence;
    if (opens) session.timeoutMs = detail.timeoutMs;
    const bool isWhyLogged = session.why != SessionEnd::Unknown && evidence.certainty == Certainty::Logged;
    if (!time || evidence.certainty != Certainty::Logged) {
        time = txn.at;
        evidence.certainty = txn.certainty == Certainty::Unknown ? Certainty::Inferred : Certainty::Logged;
        evidence.lines.insert(evidence.lines.begin(), citeTransaction(txn));
    }
    if (opens || isWhyLogged) return;
    // A server also closes a session for rarer reasons, such as a failed authentication.
    session.why = detail.isByServer ? SessionEnd::Expired : SessionEnd::Closed;
    if (detail.isByServer) evidence.certainty = Certainty::Inferred;
}

void refineSessions(Incident& incident, const Transactions& all, const std::map<Zxid, SessionDetail>& details) {
    std::map<SessionId, std::size_t> places;
    for (std::size_t i = 0; i < incident.sessions.size(); ++i) places[incident.sessions[i].id] = i;
    std::set<SessionId> closed;
    for (const StoredTransaction& txn : all) {
        const auto detail = details.find(txn.zxid);
        if (detail == details.end() || !txn.committed) continue;
        if (txn.op == OpCode::CloseSession && !closed.insert(txn.session).second) continue;
        if (!places.contains(txn.session)) {
            if (txn.at < incident.begin || txn.at > incident.end) continue;
            places[txn.session] = incident.sessions.size();
            incident.sessions.emplace_back().id = txn.session;
        }
        refineSession(incident.sessions[places[txn.session]], txn, detail->second);
    }
}

/// A transaction's timestamp proves that the leader was running, even if the transaction was dropped later.
const StoredTransaction* lastStamped(std::span<const StoredTransaction> own, WallTime after, WallTime notAfter) {
    const StoredTransaction* last = nullptr;
    for (const StoredTransaction& txn : own)
        if (txn.at > after && txn.at <= notAfter && (!last || txn.at >= last->at)) last = &txn;
    return last;
}

/// A leader that dies logs nothing, so its end was put at its last line or was estimated.
void narrowEndOfLeader(Incident& incident, Election& election, std::span<const StoredTransaction> own) {
    const auto server = std::ranges::find(incident.servers, election.leader, &ServerHistory::id);
    if (server == incident.servers.end()) return;
    for (std::size_t i = 1; i < server->intervals.size(); ++i) {
        Interval &leading = server->intervals[i - 1], &next = server->intervals[i];
        if (leading.role != Role::Leading || election.decided < leading.from || election.decided > leading.to) continue;
        if ((next.role != Role::Down && next.role != Role::Unknown) || next.evidence.certainty == Certainty::Logged)
            continue;
        const StoredTransaction* last = lastStamped(own, next.from, next.to);
        if (!last) continue;
        leading.to = next.from = last->at;
        election.ended = std::max(election.ended, last->at);
        next.evidence.lines.push_back(citeTransaction(*last));
    }
}

void narrowPeriods(Incident& incident, const Election& election, std::span<const StoredTransaction> own) {
    // A process that resumes after a freeze stamps its first transactions at about the time of its first line.
    constexpr WallTime kWakingMs = 1000;
    for (Pause& pause : incident.paused) {
        if (pause.server != election.leader || pause.evidence.certainty == Certainty::Logged) continue;
        const StoredTransaction* last = lastStamped(own, pause.from, pause.to - kWakingMs);
        if (!last) continue;
        pause.from = last->at;
        pause.evidence.lines.push_back(citeTransaction(*last));
    }
    for (LeaderlessPeriod& period : incident.withoutLeader) {
        if (period.before != election.leader) continue;
        const StoredTransaction* last = lastStamped(own, period.earliestFrom, std::min(period.latestFrom, period.to));
        if (!last) continue;
        period.earliestFrom = last->at;
        period.from = std::max(period.from, last->at);
        period.begin.lines.push_back(citeTransaction(*last));
    }
}

}  // namespace

void refineTimes(Incident& incident, Transactions& transactions, const std::map<Zxid, SessionDetail>& details) {
    if (transactions.empty()) return;
    correctLeadersClocks(incident, transactions);
    if (incident.begin == 0 && incident.end == 0) {
        const auto [first, last] = std::ranges::minmax_element(transactions, {}, &StoredTransaction::at);
        incident.begin = first->at;
        incident.end = last->at;
        incident.hasZone = true;
    } else if (!incident.hasZone) {
        const WallTime zone = zoneOfLogs(incident, transactions);
        for (StoredTransaction& txn : transactions) txn.at += zone;
    }
    refineSessions(incident, transactions, details);
    for (Election& election : incident.elections) {
        if (!election.epoch || electionOfEpoch(incident, *election.epoch) != &election) continue;
        const std::span<const StoredTransaction> own = ofEpoch(transactions, *election.epoch);
        narrowEndOfLeader(incident, election, own);
        narrowPeriods(incident, election, own);
    }
}

}  // namespace zab::real::stored
