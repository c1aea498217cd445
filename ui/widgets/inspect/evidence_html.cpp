// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/evidence_html.h"

#include "ui/text/real_words.h"

namespace zab {

QString evidenceStyle(const Theme& theme) {
    const auto color = [&theme](Ink ink) { return theme.color(ink).name(); };
    return QStringLiteral(
               "<style>.inferred { background-color: %1; color: %2; font-weight: 600; }"
               ".unknown { background-color: %3; color: %4; font-weight: 600; }"
               "p.cited { color: %5; margin: 6px 0 0 0; }"
               "p.line { font-family: '%6'; background-color: %7; margin: 2px 0 4px 0; }</style>")
        .arg(color(Ink::Looking), color(Ink::OnLooking), color(Ink::Track), color(Ink::Text), color(Ink::TextSoft),
             theme.font(FontRole::Mono).family(), color(Ink::Raised));
}

QString certaintyTag(Certainty certainty) {
    if (certainty == Certainty::Logged) return {};
    return QStringLiteral("<span class='%1'>&nbsp;%2&nbsp;</span> ")
        .arg(QLatin1String(certainty == Certainty::Inferred ? "inferred" : "unknown"),
             real::certaintyWord(certainty).toHtmlEscaped());
}

QString linesHtml(const real::Evidence& evidence) {
    constexpr std::size_t kMostLines = 6;
    QString html;
    for (std::size_t i = 0; i < std::min(evidence.lines.size(), kMostLines); ++i) {
        const real::LineRef& line = evidence.lines[i];
        if (!line) continue;
        html += "<p class='cited'>" + real::citationOf(*line).toHtmlEscaped() + "</p>";
        if (!line->text.empty())
            html += "<p class='line'>" + QString::fromStdString(line->text).toHtmlEscaped() + "</p>";
    }
    return html;
}

}  // namespace zab
