// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/corrections.h"

#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// A right claim keeps its caveat, or the summary would say too much.
QString statementOf(const GuideEntry& claim, const ClaimGrade& grade) {
    QStringList sentences{guideWords(claim.question)};
    if (grade.alsoAccepted) sentences << guideWords(claim.answer);
    return QStringLiteral("- %1\n").arg(paragraphText(sentences));
}

/// Newer releases of Qt's Markdown parser ignore "~~" inside a word, and Chinese has no spaces between its words.
QString withSpacesAroundMarks(const QString& marked) {
    const QString mark = QStringLiteral("~~");
    QStringList parts = marked.split(mark);
    for (qsizetype faulty = 1; faulty + 1 < parts.size(); faulty += 2) {
        QString& before = parts[faulty - 1];
        QString& after = parts[faulty + 1];
        if (!before.isEmpty() && before.back().isLetterOrNumber()) before.append(u' ');
        if (!after.isEmpty() && after.front().isLetterOrNumber()) after.prepend(u' ');
    }
    return parts.join(mark);
}

QString correctionOf(const GuideEntry& claim, const ClaimGrade& grade, const QString& link) {
    const QString form = QStringLiteral("- **%1** %2\n  - **%3** %4 %5\n");
    if (grade.lacksCondition)
        return form.arg(QCoreApplication::translate("Guide", "Right, on one condition:"), guideWords(claim.question),
                        QCoreApplication::translate("Guide", "Add:"), guideWords(claim.answer), link);
    return form.arg(QCoreApplication::translate("Guide", "%1:").arg(truthWord(grade.truth)),
                    withSpacesAroundMarks(guideWords(grade.marked)),
                    QCoreApplication::translate("Guide", "Write instead:"), guideWords(grade.correction), link);
}

bool needsNoChange(const ClaimGrade& grade) { return grade.truth == Truth::Right && !grade.lacksCondition; }

QString introductionOfCorrections(const CorrectionsOptions& options) {
    const auto isRight = [](const GuideEntry* claim) { return claim->grade && needsNoChange(*claim->grade); };
    if (options.section && std::ranges::all_of(claimsOfNote(options.section), isRight))
        return QCoreApplication::translate("Guide", "All claims of this section are right for ZooKeeper 3.8.");
    return paragraphText(
               {options.hasRightClaims || options.section
                    ? QCoreApplication::translate(
                          "Guide", "Only the faulty words are crossed out. The rest is right for ZooKeeper 3.8.")
                    : QCoreApplication::translate(
                          "Guide",
                          "Only the faulty words are crossed out. All other statements of the note are right for ZooKeeper 3.8."),
                options.listsLinks
                    ? QCoreApplication::translate(
                          "Guide",
                          "To see the run behind a correction, paste its link from the table at the end into ZabLab.")
                    : QString()})
        .trimmed();
}

/// Two columns keep the corrections on one page, and are wide enough for any link.
QString tableOfLinks(const QStringList& links) {
    QString table =
        QStringLiteral("\n| %1 | |\n|---|---|\n").arg(QCoreApplication::translate("Guide", "Links to the runs"));
    const qsizetype rows = (links.size() + 1) / 2;
    for (qsizetype row = 0; row < rows; ++row)
        table += QStringLiteral("| %1 | %2 |\n").arg(links[row], links.value(rows + row));
    return table;
}

}  // namespace

QString correctionsTitle(bool hasRightClaims) {
    return hasRightClaims ? QCoreApplication::translate("Guide", "ZooKeeper in brief: the study note, corrected")
                          : QCoreApplication::translate("Guide", "Corrections to the study note");
}

QString guideLinkOf(const GuideEntry& entry) {
    return QStringLiteral("#guide=") + QLatin1String(entry.id) + QLatin1String("&run");
}

QString correctionsMarkdown(const CorrectionsOptions& options) {
    QString text = introductionOfCorrections(options) + u'\n';
    QStringList links;
    std::optional<GuideTopic> topic;
    for (const GuideEntry& claim : guideEntries()) {
        if (!claim.grade || claim.topic != options.section.value_or(claim.topic)) continue;
        if (needsNoChange(*claim.grade) && !options.hasRightClaims) continue;
        if (std::exchange(topic, claim.topic) != claim.topic)
            text += QStringLiteral("\n## %1\n\n").arg(guideTopicTitle(claim.topic));
        if (needsNoChange(*claim.grade)) {
            text += statementOf(claim, *claim.grade);
            continue;
        }
        const QString target = options.targetOf ? options.targetOf(claim) : guideLinkOf(claim);
        const QString number = QString::number(links.size() + 1);
        links << QStringLiteral("%1. [%2](%3)").arg(number, guideLinkOf(claim), target);
        const QString label = options.listsLinks ? QCoreApplication::translate("Guide", "Link %1").arg(number)
                                                 : QCoreApplication::translate("Guide", "See the run");
        text += correctionOf(claim, *claim.grade, QStringLiteral("[%1](%2)").arg(label, target));
    }
    return options.listsLinks ? text + tableOfLinks(links) : text;
}

}  // namespace zab
