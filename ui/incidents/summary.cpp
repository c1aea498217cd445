// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/summary.h"

#include "ui/incidents/summary_words.h"
#include "ui/text/real_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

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

/// A log record or a stack trace without a time of day.
bool lacksTimestamp(const QString& line) {
    static const QRegularExpression record(R"(\b(DEBUG|INFO|WARN|ERROR|FATAL)\b|org\.apache\.(zookeeper|jute)\.)");
    static const QRegularExpression time(R"(\d\d:\d\d:\d\d)");
    return line.contains(record) && !line.contains(time);
}

}  // namespace

Summary summarize(const Incident& incident) {
    const std::vector<IncidentEvent> incidentEvents = incidentEventsOf(incident);
    const std::vector<Diagnosis> causes = diagnose(incident, incidentEvents);
    Summary summary{titleOfIncident(incident),
                    {resultSection(incident, causes), causeSection(incident, causes), quoteSection(incident),
                     eventSection(incident, incidentEvents, causes), limitSection(incident, incidentEvents)}};
    std::erase_if(summary.sections, [](const SummarySection& section) { return section.findings.empty(); });
    for (SummarySection& section : summary.sections)
        for (Finding& finding : section.findings) dropRepeatedLines(finding.evidence);
    return summary;
}

Summary summarize(const LoadedIncident& loaded) {
    constexpr std::size_t kMostWarnings = 5;
    Summary summary = summarize(loaded.incident);
    std::vector<Finding>& limits = summary.sections.back().findings;
    for (std::size_t i = 0; i < std::min(loaded.warnings.size(), kMostWarnings); ++i)
        limits.push_back({problemText(loaded.warnings[i]), {}});
    if (loaded.warnings.size() > kMostWarnings) {
        limits.push_back({QCoreApplication::translate("Incident", "%n more files could not be read in full.", nullptr,
                                                      int(loaded.warnings.size() - kMostWarnings)),
                          {}});
    }
    return summary;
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
        case ReadProblem::Kind::Canceled: return QCoreApplication::translate("Incident", "Reading was canceled.");
        default: return QCoreApplication::translate("Incident", "Cannot read '%1': %2.").arg(path, reason);
    }
}

QString noContentText(const Incident& incident) {
    if (incident.counts.lines == 0) {
        return QCoreApplication::translate("Incident",
                                           "The input is empty: it has no log lines and no ZooKeeper data directory.");
    }
    if (incident.firstNotUnderstood && lacksTimestamp(QString::fromStdString(incident.firstNotUnderstood->text))) {
        return QCoreApplication::translate(
            "Incident",
            "The lines have no timestamps, so they cannot be put in order: copy whole lines, with date and time.");
    }
    return QCoreApplication::translate(
        "Incident", "The input has %n lines, but ZabLab recognizes none as a ZooKeeper server's log.", nullptr,
        pluralCount(incident.counts.lines));
}

}  // namespace zab::real
