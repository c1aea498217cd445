// SPDX-License-Identifier: GPL-3.0-or-later
// An incident in sentences of the current language: what happened, for how long, and the likely cause.
#pragma once

#include "engine/real_ensemble/incident/load_incident.h"

#include <QString>

namespace zab::real {

struct SummaryLine {
    QString text;  ///< plain text in one line; it may quote the input
    Evidence evidence;
    std::optional<WallTime> at = {};  ///< where the window jumps to
    QString lesson = {};              ///< the lesson that explains it (see lesson_links.h), or empty
    bool isDetail = false;            ///< it belongs to the last finding that is no detail
    bool isQuote = false;             ///< it repeats the record that it cites
};

struct SummarySection {
    QString heading;
    std::vector<SummaryLine> findings;
};

struct Summary {
    QString title;
    std::vector<SummarySection> sections;  ///< the warning, if there is one, and then the likely cause
    bool hasWarning = false;               ///< much of the input was not understood

    [[nodiscard]] const SummarySection& causes() const { return sections.at(hasWarning ? 1 : 0); }
};

/// Its length is bounded: of a long history, it tells the worst parts and counts the rest.
Summary summarize(const Incident& incident);
/// Also names the files that were skipped or read in part.
Summary summarize(const LoadedIncident& loaded);
QString summaryAsText(const Summary& summary);
QString summaryAsMarkdown(const Summary& summary);
QString summaryAsHtml(const Summary& summary);

/// One sentence for a file that could not be read.
QString problemText(const ReadProblem& problem);
/// One sentence for input without ZooKeeper's lines.
QString noContentText(const Incident& incident);

}  // namespace zab::real
