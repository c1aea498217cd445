// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/evidence_html.h"

#include "ui/words/text/real_words.h"

#include <QRegularExpression>

namespace zab {
namespace {

/// The message stands out from the stamp, the thread and the class before it.
QString logLineHtml(const QString& line) {
    static const QRegularExpression head(QStringLiteral(R"(^.*?@\d+\] - )"));
    const QString before = head.match(line).captured();
    if (before.isEmpty()) return line.toHtmlEscaped();
    return "<span class='head'>" + before.toHtmlEscaped() + "</span><b>" + line.mid(before.size()).toHtmlEscaped() +
           "</b>";
}

}  // namespace

QString evidenceStyle(const Theme& theme) {
    const auto color = [&theme](Ink ink) { return theme.color(ink).name(); };
    return QStringLiteral(
               "<style>.inferred { color: %1; font-weight: 700; }"
               ".unknown { background-color: %2; color: %3; font-weight: 600; }"
               "p.cited { color: %4; margin: 6px 0 0 0; } .head { color: %4; } .hex { font-family: '%5'; }"
               "p.line { font-family: '%5'; background-color: %6; margin: 2px 0 4px 0; }</style>")
        .arg(color(Ink::LookingText), color(Ink::Track), color(Ink::Text), color(Ink::TextSoft),
             theme.font(FontRole::Mono).family(), color(Ink::Raised));
}

QString certaintyTag(Certainty certainty) {
    if (certainty == Certainty::Logged) return {};
    return QStringLiteral("<span class='%1'>[%2]</span> ")
        .arg(QLatin1String(certainty == Certainty::Inferred ? "inferred" : "unknown"),
             real::certaintyWord(certainty).toHtmlEscaped());
}

// The text font would draw the x of 0x1 as a multiplication sign.
QString sentenceHtml(const QString& sentence) {
    static const QRegularExpression hex(QStringLiteral("(0x[0-9a-f]+)"));
    return sentence.toHtmlEscaped().replace(hex, QStringLiteral("<span class='hex'>\\1</span>"));
}

QString linesHtml(const real::Evidence& evidence) {
    constexpr std::size_t kMostLines = 6;
    QString html;
    for (std::size_t i = 0; i < std::min(evidence.lines.size(), kMostLines); ++i) {
        const real::LineRef& line = evidence.lines[i];
        if (!line) continue;
        const QString citation = line->number > 0 ? real::citationOf(*line).section('/', -2) : real::citationOf(*line);
        html += "<p class='cited'>" + citation.toHtmlEscaped() + "</p>";
        if (!line->text.empty()) html += "<p class='line'>" + logLineHtml(QString::fromStdString(line->text)) + "</p>";
    }
    return html;
}

}  // namespace zab
