// SPDX-License-Identifier: GPL-3.0-or-later
// The section that quotes exit reasons, and the errors and warnings that no rule explains.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

const char* firstSentenceOf(QuotedError::Severity severity) {
    switch (severity) {
        case QuotedError::Severity::Exit: return QT_TRANSLATE_NOOP("Incident", "Exit reason: \"%1\".");
        case QuotedError::Severity::Error: return QT_TRANSLATE_NOOP("Incident", "Error: \"%1\".");
        case QuotedError::Severity::Warning: return QT_TRANSLATE_NOOP("Incident", "Warning: \"%1\".");
    }
    return "";
}

QString quoteText(const QuotedError& quote) {
    constexpr qsizetype kLongestPart = 300;
    QStringList sentences;
    for (const std::string& part : quote.parts) {
        const char* words =
            sentences.isEmpty() ? firstSentenceOf(quote.severity) : QT_TRANSLATE_NOOP("Incident", "Exception: \"%1\".");
        sentences << filledText(words, {inputText(part, kLongestPart)});
    }
    if (quote.times > 1) sentences << moreCasesText(quote.times - 1);
    return paragraphText(sentences);
}

}  // namespace

SummarySection quoteSection(const Incident& incident, const SummarySection& causes) {
    constexpr std::size_t kMostShown = 5;
    SummarySection section{QCoreApplication::translate("Incident", "Exit reasons and unexplained errors"), {}};
    std::int64_t rest = incident.unexplained.records;
    for (const QuotedError& quote : incident.unexplained.quotes) {
        if (section.findings.size() == kMostShown) break;
        const auto isThatRecord = [&](const SummaryLine& cause) {
            const std::vector<LineRef>& lines = cause.evidence.lines;
            const SourceLine& head = *quote.evidence.lines.front();
            return cause.isQuote && lines.front()->file == head.file && lines.front()->number == head.number;
        };
        if (std::ranges::none_of(causes.findings, isThatRecord))
            section.findings.push_back({quoteText(quote), quote.evidence});
        rest -= quote.times;
    }
    if (rest > 0) {
        section.findings.push_back(
            {QCoreApplication::translate("Incident",
                                         "%n more log entries are not shown here. See zab incident --json for more.",
                                         nullptr, pluralCount(rest)),
             {}});
    }
    return section;
}

}  // namespace zab::real
