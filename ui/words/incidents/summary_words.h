// SPDX-License-Identifier: GPL-3.0-or-later
// What the sections of a summary share: words for times, servers and quotes. Only ui/words/incidents includes this.
#pragma once

#include "engine/real_ensemble/diagnosis/diagnosis.h"
#include "ui/words/incidents/summary.h"

#include <QStringList>

namespace zab::real {

/// "296 ms", "10.6 s", "3 min 20 s"
QString spanText(std::int64_t ms);
/// "about 10.6 s", or "at least 10.6 s"
QString roughSpanText(std::int64_t ms, bool isLowerBound);
/// For %n.
inline int pluralCount(std::int64_t count) { return static_cast<int>(std::min<std::int64_t>(count, INT32_MAX)); }
/// "There are 3 more cases like this."
QString moreCasesText(std::int64_t count);
/// With the date only if the incident covers more than one.
QString momentText(const Incident& incident, WallTime at);
/// Its id is only a stand-in.
bool isNameless(const ServerHistory& server);
/// "S1, S2, and S3". A server whose id is unknown is called by its host or file.
QString serversText(const Incident& incident, const std::vector<MyId>& servers);
/// Text from the input in one line, with \xHH for control characters, and cut after `most` characters.
QString inputText(const std::string& text, qsizetype most = 160);
/// Translates a text of the context "Incident". Unlike with QString::arg(), it need not use every value.
QString filledText(const char* text, const QStringList& values, int count = -1);

/// A remark on the finding before it, which cites no lines.
inline SummaryLine detailFinding(const QString& text, Certainty certainty = Certainty::Unknown) {
    return {.text = text, .evidence = {certainty}, .isDetail = true};
}
/// The cause must have a problem.
std::vector<SummaryLine> problemFindings(const Incident& incident, const Diagnosis& cause);
/// The time, and one or two sentences.
SummaryLine findingOf(const Incident& incident, const IncidentEvent& incidentEvent);

/// Whether it would mislead to name one time as its beginning.
bool hasVagueBeginning(const LeaderlessPeriod& outage);

/// Of single servers, while the ensemble had a leader.
std::vector<SummaryLine> longestAbsences(const Incident& incident);

SummarySection resultSection(const Incident& incident, const std::vector<Diagnosis>& causes);
SummarySection causeSection(const Incident& incident, const std::vector<Diagnosis>& causes);
/// Leaves out the records that `causes` has quoted.
SummarySection quoteSection(const Incident& incident, const SummarySection& causes);
SummarySection eventSection(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents,
                            const std::vector<Diagnosis>& causes);
SummarySection limitSection(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents);
/// Only what was left out of the input.
SummarySection shortLimitSection(const Incident& incident);

}  // namespace zab::real
