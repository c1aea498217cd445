// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/incidents/summary.h"

#include "engine/core/files/text_encoding.h"
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

namespace zab::real {
namespace {

QString titleOfIncident(const Incident& incident) {
    if (incident.end == 0) return QCoreApplication::translate("Incident", "ZooKeeper incident");
    const auto seconds = [](WallTime at) { return clockText(at).chopped(4); };
    const QString day = dateText(incident.begin), lastDay = dateText(incident.end);
    const QString end = (lastDay == day ? QString() : lastDay + ' ') + seconds(incident.end);
    return QCoreApplication::translate("Incident", "ZooKeeper incident, %1 to %2")
        .arg(day + ' ' + seconds(incident.begin), incident.hasZone ? end + " UTC" : end);
}

void dropRepeatedLines(Evidence& evidence) {
    std::set<std::pair<std::string, std::int64_t>> seen;
    std::erase_if(evidence.lines,
                  [&](const LineRef& line) { return !line || !seen.emplace(line->file, line->number).second; });
}

/// A few lines around one error have no history to tell, and the reader knows what they lack.
bool isAnsweredByItsCause(const Incident& incident, const Diagnosis& cause) {
    constexpr std::int64_t kFewRecords = 25, kVeryFewRecords = 10;
    const LineCounts& counts = incident.counts;
    if (incident.stored || !counts.hasContent()) return false;
    const bool hasHistory = !incident.elections.empty() || !incident.withoutLeader.empty();
    if (cause.cause != Cause::Known) return counts.records <= kVeryFewRecords && !hasHistory;
    return counts.records <= kFewRecords || (!hasHistory && incident.sessions.empty());
}

/// The last section is that of the limits, even if it is empty.
Summary allSectionsOf(const Incident& incident) {
    const std::vector<IncidentEvent> incidentEvents = incidentEventsOf(incident);
    const std::vector<Diagnosis> causes = diagnose(incident, incidentEvents);
    const SummarySection cause = causeSection(incident, causes), quotes = quoteSection(incident, cause);
    if (isAnsweredByItsCause(incident, causes.front()))
        return {titleOfIncident(incident), {cause, quotes, shortLimitSection(incident)}};
    return {titleOfIncident(incident),
            {cause, resultSection(incident, causes), quotes, eventSection(incident, incidentEvents, causes),
             limitSection(incident, incidentEvents)}};
}

/// A few lines of prose around a paste are ordinary, and so is all that a client or another program logs.
bool isMuchNotUnderstood(const LineCounts& counts) {
    constexpr std::int64_t kFewLines = 20;
    const std::int64_t unread = counts.notUnderstood - counts.foreign;
    return counts.zooKeeper + counts.loose > counts.client && unread >= kFewLines && 5 * unread >= counts.lines;
}

SummarySection warningSection(const Incident& incident) {
    const QString text = QCoreApplication::translate(
        "Incident",
        "ZabLab did not understand %1 of the %2 lines, so this summary may be wrong. If the lines were wrapped or changed when they were copied, use the original log files.");
    return {QCoreApplication::translate("Incident", "Much of the input was not understood"),
            {{text.arg(incident.counts.notUnderstood).arg(incident.counts.lines),
              {Certainty::Unknown, {incident.firstNotUnderstood}}}}};
}

SummarySection clockWarningSection(const Incident& incident) {
    return {
        QCoreApplication::translate("Incident", "A clock may have been set back"),
        {{QCoreApplication::translate(
              "Incident",
              "The timestamps may not give the order of events, so the crashes and outages below may never have happened."),
          {Certainty::Unknown, incident.doubtsAboutTime}}}};
}

Summary finishedSummary(Summary summary, const Incident& incident) {
    summary.hasWarning = isMuchNotUnderstood(incident.counts);
    if (summary.hasWarning) summary.sections.insert(summary.sections.begin(), warningSection(incident));
    else if (!incident.doubtsAboutTime.empty()) {
        summary.hasWarning = true;
        summary.sections.insert(summary.sections.begin(), clockWarningSection(incident));
    }
    std::erase_if(summary.sections, [](const SummarySection& section) { return section.findings.empty(); });
    for (SummarySection& section : summary.sections)
        for (SummaryLine& finding : section.findings) dropRepeatedLines(finding.evidence);
    return summary;
}

}  // namespace

Summary summarize(const Incident& incident) { return finishedSummary(allSectionsOf(incident), incident); }

Summary summarize(const LoadedIncident& loaded) {
    constexpr std::size_t kMostWarnings = 5;
    Summary summary = allSectionsOf(loaded.incident);
    std::vector<SummaryLine>& limits = summary.sections.back().findings;
    for (std::size_t i = 0; i < std::min(loaded.warnings.size(), kMostWarnings); ++i)
        limits.push_back({problemText(loaded.warnings[i]), {}});
    if (loaded.warnings.size() > kMostWarnings) {
        limits.push_back({QCoreApplication::translate("Incident", "%n more files could not be read in full.", nullptr,
                                                      int(loaded.warnings.size() - kMostWarnings)),
                          {}});
    }
    return finishedSummary(std::move(summary), loaded.incident);
}

QString problemText(const ReadProblem& problem) {
    const QString path = inputText(problem.path, 400);
    QString reason = inputText(problem.reason);
    if (reason.endsWith('.')) reason.chop(1);
    switch (problem.kind) {
        case ReadProblem::Kind::Missing:
            return QCoreApplication::translate("Incident", "There is no file or folder '%1'.").arg(path);
        case ReadProblem::Kind::DamagedGzip:
            return QCoreApplication::translate("Incident", "The gzip file '%1' is damaged or incomplete.").arg(path);
        case ReadProblem::Kind::Undecoded:
            return QCoreApplication::translate(
                       "Incident",
                       "Line %2 of '%1' has bytes that could not be decoded, so a cause may be "
                       "missed: save the log as UTF-8, or name its encoding, as in --encoding %3.")
                .arg(path, reason, files::offeredEncodings().first());
        case ReadProblem::Kind::Canceled: return QCoreApplication::translate("Incident", "Reading was canceled.");
        default: return QCoreApplication::translate("Incident", "Cannot read '%1': %2.").arg(path, reason);
    }
}

QString noContentText(const Incident& incident) {
    if (incident.counts.lines == 0) {
        return QCoreApplication::translate("Incident",
                                           "The input is empty: it has no log lines and no ZooKeeper data directory.");
    }
    return QCoreApplication::translate(
        "Incident",
        "The input has %n lines, but ZabLab recognizes none as a ZooKeeper server's or client's: give it zookeeper.out, the logs folder, or whole lines with their stack traces.",
        nullptr, pluralCount(incident.counts.lines));
}

}  // namespace zab::real
