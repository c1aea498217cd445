// SPDX-License-Identifier: GPL-3.0-or-later
// The section on what the input cannot tell: missing logs, clocks, and lines that were not understood.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace zab::real {
namespace {

/// One finding for all servers that `evidenceOf` has evidence for. %1 in the sentence names them.
template <class EvidenceOf>
void addForServers(const Incident& incident, Certainty certainty, const char* sentence, EvidenceOf evidenceOf,
                   std::vector<SummaryLine>& findings) {
    std::vector<MyId> servers;
    Evidence all{certainty};
    for (const ServerHistory& server : incident.servers) {
        const Evidence* evidence = evidenceOf(server);
        if (!evidence) continue;
        servers.push_back(server.id);
        if (!evidence->lines.empty() && all.lines.size() < 5) all.lines.push_back(evidence->lines.front());
    }
    if (!servers.empty()) findings.push_back({filledText(sentence, {serversText(incident, servers)}), all});
}

const Evidence* fragmentStart(const ServerHistory& server) {
    const auto first = std::ranges::find_if(
        server.intervals, [](auto& one) { return one.role != Role::Unknown && one.role != Role::Down; });
    if (!server.hasLog) return nullptr;
    if (first == server.intervals.end()) return &server.identity;
    return first->role == Role::Starting ? nullptr : &first->evidence;
}

void addMissingLogs(const Incident& incident, std::vector<SummaryLine>& findings) {
    addForServers(
        incident, Certainty::Unknown,
        QT_TRANSLATE_NOOP("Incident",
                          "There is no log of %1. Anything said about such a server comes from other sources."),
        [](auto& server) { return server.hasLog ? nullptr : &server.identity; }, findings);
    addForServers(
        incident, Certainty::Unknown,
        QT_TRANSLATE_NOOP("Incident", "The log does not go back to the start of %1, so earlier events are missing."),
        fragmentStart, findings);
    addForServers(
        incident, Certainty::Inferred,
        QT_TRANSLATE_NOOP("Incident",
                          "The lines of %1 do not state the server id, so it was worked out from their context."),
        [](auto& s) { return s.hasLog && s.identity.certainty == Certainty::Inferred ? &s.identity : nullptr; },
        findings);
    addForServers(
        incident, Certainty::Unknown,
        QT_TRANSLATE_NOOP("Incident", "No line tells the server id of %1. The views and --json use a stand-in."),
        [](auto& s) { return isNameless(s) && !s.isStandalone ? &s.identity : nullptr; }, findings);
}

void addClockJumps(const Incident& incident, std::vector<SummaryLine>& findings) {
    constexpr std::size_t kMostSizes = 5;
    std::map<std::int64_t, std::pair<std::vector<MyId>, Evidence>> bySize;
    for (const ServerHistory& server : incident.servers) {
        for (const ClockJump& jump : server.clockJumps) {
            if (bySize.size() == kMostSizes && !bySize.contains(jump.ms)) continue;
            auto& servers = bySize.try_emplace(jump.ms, std::vector<MyId>(), jump.evidence).first->second.first;
            if (std::ranges::count(servers, server.id) == 0) servers.push_back(server.id);
        }
    }
    const char* sentence = QT_TRANSLATE_NOOP(
        "Incident",
        "The clock of %1 went back by about %2, as after daylight saving time or a correction. Later times here are moved forward by that much, so they differ from the log.");
    for (const auto& [ms, jump] : bySize)
        findings.push_back({filledText(sentence, {serversText(incident, jump.first), spanText(ms)}), jump.second});
    if (bySize.empty()) return;
    findings.push_back(
        {QCoreApplication::translate(
             "Incident",
             "Durations across that change are uncertain, and ZabLab cannot tell from the epochs whether data was lost."),
         {}});
}

void addClocks(const Incident& incident, std::vector<SummaryLine>& findings) {
    constexpr std::int64_t kWorthTellingMs = 100;
    constexpr int kMostClocks = 5;
    int told = 0;
    for (const ServerHistory& server : incident.servers) {
        const ServerClock& clock = server.clock;
        if (std::abs(clock.offsetMs) < kWorthTellingMs || ++told > kMostClocks) continue;
        const std::int64_t drift = clock.offsetMs - std::int64_t{clock.zoneMinutes} * 60'000;
        const int minutes = std::abs(clock.zoneMinutes);
        const QString zone =
            QString::asprintf("%c%d:%02d", clock.zoneMinutes < 0 ? '-' : '+', minutes / 60, minutes % 60);
        const QStringList values{serversText(incident, {server.id}), zone, spanText(std::abs(drift))};
        QStringList sentences;
        // A server that was down while the clocks went back shows no jump of its own.
        if (minutes != 0)
            sentences << filledText(
                incident.hasClockJump()
                    ? QT_TRANSLATE_NOOP("Incident", "The timestamps of %1 differ from the others (%2).")
                    : QT_TRANSLATE_NOOP("Incident", "%1 logs in another time zone (%2)."),
                values);
        if (std::abs(drift) >= kWorthTellingMs) {
            sentences << filledText(drift > 0 ? QT_TRANSLATE_NOOP("Incident", "The clock of %1 is about %3 ahead.")
                                              : QT_TRANSLATE_NOOP("Incident", "The clock of %1 is about %3 behind."),
                                    values);
        }
        sentences << QCoreApplication::translate("Incident", "Times here are corrected, so they differ from its log.");
        findings.push_back({paragraphText(sentences), {Certainty::Inferred, clock.evidence.lines}});
    }
    if (std::ranges::count(incident.servers, true, &ServerHistory::hasLog) > 1) {
        addForServers(
            incident, Certainty::Unknown,
            QT_TRANSLATE_NOOP(
                "Incident",
                "The clock of %1 could not be compared with the others, so the order of events may be wrong."),
            [](auto& s) {
                return s.hasLog && s.clock.evidence.certainty == Certainty::Unknown ? &s.clock.evidence : nullptr;
            },
            findings);
    }
    if (!incident.hasZone && incident.counts.zooKeeper > 0)
        findings.push_back({QCoreApplication::translate("Incident", "The logs do not name their time zone."), {}});
}

void addSlowStart(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents,
                  std::vector<SummaryLine>& findings) {
    const IncidentEvent* slowest = nullptr;
    for (const IncidentEvent& one : incidentEvents)
        if (one.what == IncidentEventKind::Established && one.number >= (slowest ? slowest->number : 5000))
            slowest = &one;
    if (!slowest) return;
    const char* sentence = QT_TRANSLATE_NOOP(
        "Incident",
        "It is not clear why %1 needed %2 from its election until it served. A slow disk, a large snapshot, or a late follower can cause this.");
    findings.push_back({filledText(sentence, {serversText(incident, slowest->servers), spanText(slowest->number)}),
                        {Certainty::Unknown, slowest->evidence.lines},
                        slowest->at});
}

void addLineCounts(const Incident& incident, std::vector<SummaryLine>& findings) {
    const LineCounts& counts = incident.counts;
    if (counts.lines == 0) return;
    if (counts.unattributed > 0) {
        findings.push_back(
            {QCoreApplication::translate("Incident", "%n log entries were left out because their server is unknown.",
                                         nullptr, pluralCount(counts.unattributed)),
             {}});
    }
    QStringList sentences{
        QCoreApplication::translate("Incident", "The input has %n lines.", nullptr, pluralCount(counts.lines))};
    if (counts.notUnderstood > 0) {
        sentences << QCoreApplication::translate("Incident", "%n lines were not understood.", nullptr,
                                                 pluralCount(counts.notUnderstood));
    }
    if (incident.unexplained.records > 0) {
        sentences << QCoreApplication::translate("Incident", "%n log entries were read but not interpreted.", nullptr,
                                                 pluralCount(incident.unexplained.records));
    }
    const bool isComplete = sentences.size() == 1;
    if (isComplete) sentences << QCoreApplication::translate("Incident", "Every line was understood.");
    findings.push_back({paragraphText(sentences),
                        {isComplete ? Certainty::Logged : Certainty::Unknown, {incident.firstNotUnderstood}}});
}

}  // namespace

SummarySection shortLimitSection(const Incident& incident) {
    SummarySection section{QCoreApplication::translate("Incident", "What the input cannot tell"), {}};
    addClockJumps(incident, section.findings);
    if (incident.counts.notUnderstood + incident.counts.unattributed > 0) addLineCounts(incident, section.findings);
    return section;
}

SummarySection limitSection(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents) {
    SummarySection section{QCoreApplication::translate("Incident", "What the input cannot tell"), {}};
    addMissingLogs(incident, section.findings);
    addSlowStart(incident, incidentEvents, section.findings);
    addClockJumps(incident, section.findings);
    addClocks(incident, section.findings);
    if (!incident.stored) {
        section.findings.push_back(
            {QCoreApplication::translate(
                 "Incident", "Logs do not list writes. Add the data directories to see the transactions and the tree."),
             {}});
    }
    addLineCounts(incident, section.findings);
    return section;
}

}  // namespace zab::real
