// SPDX-License-Identifier: GPL-3.0-or-later
// Writes an incident as JSON.
#include "engine/real_ensemble/incident/incident_json.h"

#include "engine/core/base/split.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <map>

namespace zab::real {
namespace {

using Json = QJsonValue;

Json jsonText(std::string_view text) { return QString::fromUtf8(text.data(), std::ssize(text)); }
Json jsonOf(std::int64_t number) { return qint64{number}; }
Json jsonOf(Zxid zxid) { return jsonText(hexLiteral(zxid.value)); }
Json jsonOf(SessionId session) { return jsonText(hexLiteral(session.value)); }
Json jsonServer(MyId id) { return id == kNoServer ? Json() : QString::number(id); }
Json jsonIfKnown(const std::string& text) { return text.empty() ? Json() : jsonText(text); }
Json jsonIfKnown(std::int64_t number) { return number == 0 ? Json() : jsonOf(number); }

template <class Value>
Json jsonOf(const std::optional<Value>& value) {
    return value ? jsonOf(*value) : Json();
}

Json jsonOf(const Evidence& evidence) {
    switch (evidence.certainty) {
        case Certainty::Logged: return jsonText("logged");
        case Certainty::Inferred: return jsonText("inferred");
        case Certainty::Unknown: break;
    }
    return jsonText("unknown");
}

template <class Items, class Write>
Json jsonList(const Items& items, Write write) {
    QJsonArray list;
    for (const auto& item : items) list.append(write(item));
    return list;
}

/// Adds the certainty and the source lines of `evidence`.
Json jsonItem(QJsonObject members, const Evidence& evidence) {
    members["certainty"] = jsonOf(evidence);
    members["lines"] = jsonList(evidence.lines, [](const LineRef& line) {
        return line ? jsonText(line->file + (line->number > 0 ? ":" + std::to_string(line->number) : "")) : Json();
    });
    return members;
}

const char* roleId(Role role) {
    switch (role) {
        case Role::Starting: return "STARTING";
        case Role::Looking: return "LOOKING";
        case Role::Following: return "FOLLOWING";
        case Role::Leading: return "LEADING";
        case Role::Observing: return "OBSERVING";
        case Role::Down: return "DOWN";
        case Role::Unknown: break;
    }
    return "UNKNOWN";
}

Json intervalJson(const Interval& interval) {
    QJsonObject members{
        {"state", jsonText(roleId(interval.role))}, {"from", jsonOf(interval.from)}, {"to", jsonOf(interval.to)}};
    if (interval.beganEarlier) members.insert("began_earlier", true);
    if (interval.earliestFrom) members.insert("earliest_from", jsonOf(interval.earliestFrom));
    if (interval.latestFrom) members.insert("latest_from", jsonOf(interval.latestFrom));
    if (interval.leader != kNoServer) members.insert("leader", jsonServer(interval.leader));
    if (interval.servesFrom) {
        members.insert("serves_from", jsonOf(interval.servesFrom));
        members.insert("serves_certainty", jsonOf(interval.serves));
    }
    return jsonItem(std::move(members), interval.evidence);
}

Json serversJson(const Incident& incident) {
    QJsonObject servers;
    for (const ServerHistory& server : incident.servers) {
        const bool hasOffset = server.clock.evidence.certainty != Certainty::Unknown;
        servers.insert(QString::number(server.id),
                       QJsonObject({{"clock_offset_ms", hasOffset ? jsonOf(server.clock.offsetMs) : Json()},
                                    {"zone_minutes", hasOffset ? jsonOf(server.clock.zoneMinutes) : Json()},
                                    {"observer", server.isObserver},
                                    {"has_log", server.hasLog},
                                    {"id_certainty", jsonOf(server.identity)},
                                    {"standalone", server.isStandalone},
                                    {"release", jsonIfKnown(server.release)},
                                    {"intervals", jsonList(server.intervals, intervalJson)}}));
    }
    return servers;
}

Json votesJson(const Election& election) {
    std::map<MyId, QJsonArray> byVoter;
    for (const CastVote& vote : election.votes)
        byVoter[vote.voter].push_back(QJsonObject({{"round", jsonOf(vote.round)},
                                                   {"for", jsonServer(vote.candidate)},
                                                   {"zxid", jsonOf(vote.zxid)},
                                                   {"epoch", jsonOf(vote.epoch)}}));
    QJsonObject voters;
    for (const auto& [voter, votes] : byVoter) voters.insert(QString::number(voter), votes);
    return voters;
}

Json learnerJson(const LearnerSync& sync) {
    return jsonItem({{"server", jsonServer(sync.server)},
                     {"at", jsonOf(sync.at)},
                     {"sync", sync.sync == SyncMode::None ? Json() : jsonText(syncName(sync.sync))},
                     {"had", jsonOf(sync.had)},
                     {"got", jsonOf(sync.got)},
                     {"serves_from", jsonOf(sync.servesFrom)}},
                    sync.evidence);
}

Json electionJson(const Election& election) {
    return jsonItem({{"decided", election.beganEarlier ? Json() : jsonOf(election.decided)},
                     {"round", jsonOf(election.round)},
                     {"leader", jsonServer(election.leader)},
                     {"epoch", jsonOf(election.epoch)},
                     {"established", jsonOf(election.established)},
                     {"established_certainty", jsonOf(election.establishedEvidence)},
                     {"ended", jsonOf(election.ended)},
                     {"votes", votesJson(election)},
                     {"learners", jsonList(election.learners, learnerJson)}},
                    election.evidence);
}

Json periodJson(const LeaderlessPeriod& period) {
    return jsonItem({{"from", jsonOf(period.from)},
                     {"to", jsonOf(period.to)},
                     {"earliest_from", jsonOf(period.earliestFrom)},
                     {"latest_from", jsonOf(period.latestFrom)},
                     {"stalled_from", jsonOf(period.stalledFrom)},
                     {"before", jsonServer(period.before)},
                     {"after", jsonServer(period.after)},
                     {"open", period.isOpen},
                     {"may_have_ended_earlier", period.isUpperBound},
                     {"only_for", jsonList(period.onlyFor, jsonServer)},
                     {"to_certainty", jsonOf(period.end)}},
                    period.begin);
}

Json pauseJson(const Pause& pause) {
    return jsonItem({{"server", jsonServer(pause.server)},
                     {"from", jsonOf(pause.from)},
                     {"to", jsonOf(pause.to)},
                     {"may_have_begun_earlier", pause.isLowerBound}},
                    pause.evidence);
}

Json sessionEndJson(SessionEnd why, bool isOpen) {
    switch (why) {
        case SessionEnd::Closed: return jsonText("closed by the client");
        case SessionEnd::Expired: return jsonText("expired");
        case SessionEnd::Forgotten: return jsonText("forgotten: the data were wiped");
        case SessionEnd::Unknown: break;
    }
    return isOpen ? jsonText("open at the end") : Json();
}

Json sessionJson(const SessionHistory& session, bool hasAllLogs) {
    const bool isOpen = session.begin && !session.end && hasAllLogs;  // only its own server logs that a client closes
    Evidence evidence = session.endEvidence;
    evidence.lines.insert(evidence.lines.end(), session.beginEvidence.lines.begin(), session.beginEvidence.lines.end());
    return jsonItem({{"session", jsonOf(session.id)},
                     {"begin", jsonOf(session.begin)},
                     {"end", jsonOf(session.end)},
                     {"why", sessionEndJson(session.why, isOpen)},
                     {"timeout_ms", jsonIfKnown(session.timeoutMs)},
                     {"servers", jsonList(session.servers, jsonServer)},
                     {"address", jsonIfKnown(session.address)}},
                    evidence);
}

Json epochJson(const EpochTransactions& epoch) {
    QJsonObject kinds;
    for (const auto& [kind, count] : epoch.kinds) kinds.insert(QString::fromStdString(kind), jsonOf(count));
    return QJsonObject({{"epoch", jsonOf(epoch.epoch)}, {"last", jsonOf(epoch.last)}, {"kinds", kinds}});
}

Json neverCommittedJson(const NeverCommitted& range) {
    return jsonItem({{"server", jsonServer(range.server)},
                     {"from", jsonOf(range.from)},
                     {"to", jsonOf(range.to)},
                     {"still_on_disk", range.stillOnDisk ? *range.stillOnDisk : Json()}},
                    range.evidence);
}

Json refusedJson(const RefusedClient& client) {
    return jsonItem({{"address", jsonText(client.address)},
                     {"seen", jsonOf(client.seen)},
                     {"from", jsonOf(client.from)},
                     {"to", jsonOf(client.to)},
                     {"by", jsonList(client.by, jsonServer)},
                     {"times", jsonOf(client.times)}},
                    client.evidence);
}

Json fsyncJson(const SlowFsync& fsync) {
    return jsonItem({{"server", jsonServer(fsync.server)}, {"at", jsonOf(fsync.at)}, {"ms", jsonOf(fsync.ms)}},
                    fsync.evidence);
}

Json lostContactJson(const LostContact& lost) {
    return jsonItem({{"server", jsonServer(lost.server)},
                     {"at", jsonOf(lost.at)},
                     {"peer", jsonServer(lost.peer)},
                     {"timeout", lost.isTimeout},
                     {"reason", jsonIfKnown(lost.reason)}},
                    lost.evidence);
}

Json voidExpiryJson(const VoidExpiry& expiry) {
    return jsonItem(
        {{"server", jsonServer(expiry.server)}, {"at", jsonOf(expiry.at)}, {"session", jsonOf(expiry.session)}},
        expiry.evidence);
}

Json troubleJson(const Trouble& trouble) {
    return jsonItem(
        {{"server", jsonServer(trouble.server)}, {"at", jsonOf(trouble.at)}, {"text", jsonText(trouble.text)}},
        trouble.evidence);
}

Json problemJson(const FoundProblem& found) {
    return jsonItem({{"id", jsonText(found.known->id)},
                     {"setting", jsonIfKnown(std::string(found.known->setting))},
                     {"servers", jsonList(found.servers, jsonServer)},
                     {"at", jsonOf(found.from)},
                     {"times", jsonOf(found.times)},
                     {"quotes", jsonList(found.quotes, jsonText)}},
                    found.evidence);
}

const char* severityId(QuotedError::Severity severity) {
    switch (severity) {
        case QuotedError::Severity::Exit: return "exit";
        case QuotedError::Severity::Error: return "error";
        case QuotedError::Severity::Warning: return "warning";
    }
    return "";
}

Json quoteJson(const QuotedError& quote) {
    return jsonItem({{"severity", jsonText(severityId(quote.severity))},
                     {"quotes", jsonList(quote.parts, jsonText)},
                     {"times", jsonOf(quote.times)}},
                    quote.evidence);
}

Json causeJson(const IncidentRemarks::LikelyCause& cause) {
    return jsonItem({{"at", jsonOf(cause.at)}, {"text", jsonText(cause.text)}}, cause.evidence);
}

Json countsJson(const LineCounts& counts) {
    return QJsonObject({{"read", jsonOf(counts.lines)},
                        {"zookeeper", jsonOf(counts.zooKeeper)},
                        {"client", jsonOf(counts.client)},
                        {"not_understood", jsonOf(counts.notUnderstood)},
                        {"of_no_known_server", jsonOf(counts.unattributed)},
                        {"dropped_facts", jsonOf(counts.droppedFacts)}});
}

}  // namespace

std::string incidentJson(const Incident& incident, const IncidentRemarks& remarks) {
    const bool hasAllLogs = std::ranges::all_of(incident.servers, &ServerHistory::hasLog);
    const auto session = [&](const SessionHistory& history) { return sessionJson(history, hasAllLogs); };
    const QJsonObject all({{"begin", jsonOf(incident.begin)},
                           {"end", jsonOf(incident.end)},
                           {"zone_known", incident.hasZone},
                           {"servers", serversJson(incident)},
                           {"elections", jsonList(incident.elections, electionJson)},
                           {"without_leader", jsonList(incident.withoutLeader, periodJson)},
                           {"paused", jsonList(incident.paused, pauseJson)},
                           {"sessions", jsonList(incident.sessions, session)},
                           {"transactions", incident.stored ? jsonList(incident.stored->epochs, epochJson) : Json()},
                           {"never_committed", jsonList(incident.neverCommitted, neverCommittedJson)},
                           {"refused", jsonList(incident.refused, refusedJson)},
                           {"slow_fsyncs", jsonList(incident.slowFsyncs, fsyncJson)},
                           {"lost_contacts", jsonList(incident.lostContacts, lostContactJson)},
                           {"void_expiries", jsonList(incident.voidExpiries, voidExpiryJson)},
                           {"troubles", jsonList(incident.troubles, troubleJson)},
                           {"problems", jsonList(incident.problems, problemJson)},
                           {"unexplained", jsonList(incident.unexplained.quotes, quoteJson)},
                           {"unexplained_count", jsonOf(incident.unexplained.records)},
                           {"likely_causes", jsonList(remarks.causes, causeJson)},
                           {"warnings", jsonList(remarks.warnings, jsonText)},
                           {"line_counts", countsJson(incident.counts)}});
    return QJsonDocument(all).toJson().toStdString();
}

}  // namespace zab::real
