// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/corrections.h"

#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <utility>

namespace zab {
namespace {

/// A right claim keeps its caveat, or the summary would say too much.
QString statementOf(const GuideEntry& claim, const ClaimGrade& grade) {
    QStringList sentences{guideWords(claim.question)};
    if (grade.alsoAccepted) sentences << guideWords(claim.answer);
    return QStringLiteral("- %1\n").arg(paragraphText(sentences));
}

QString correctionOf(const GuideEntry& claim, const ClaimGrade& grade, const CorrectionsOptions& options) {
    const QString link = guideLinkOf(claim);
    return QStringLiteral("- **%1** ~~%2~~\n  - **%3** %4 [%5](%6)\n")
        .arg(QCoreApplication::translate("Guide", "%1:").arg(truthWord(grade.truth)), guideWords(claim.question),
             QCoreApplication::translate("Guide", "Write instead:"), guideWords(grade.correction), link,
             options.targetOf ? options.targetOf(claim) : link);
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
    const QString scope =
        options.hasRightClaims
            ? QCoreApplication::translate("Guide",
                                          "The statements that are not crossed out are right for ZooKeeper 3.8.")
            : QCoreApplication::translate("Guide", "All other statements of the note are right for ZooKeeper 3.8.");
    const QString links = QCoreApplication::translate(
        "Guide", "To see the run behind a correction, paste its link into ZabLab, or click it there.");
    QString text = QStringLiteral("%1\n\n%2\n").arg(gradingRule(), paragraphText({scope, links}));
    std::optional<GuideTopic> topic;
    for (const GuideEntry& claim : guideEntries()) {
        if (!claim.grade) continue;
        const bool isRight = claim.grade->truth == Truth::Right;
        if (isRight && !options.hasRightClaims) continue;
        if (std::exchange(topic, claim.topic) != claim.topic)
            text += QStringLiteral("\n## %1\n\n").arg(guideTopicTitle(claim.topic));
        text += isRight ? statementOf(claim, *claim.grade) : correctionOf(claim, *claim.grade, options);
    }
    return text;
}

}  // namespace zab
