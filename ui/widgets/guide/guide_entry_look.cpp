// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/guide_entry_look.h"

#include "ui/drawing/theme/theme.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/guide/guide_page.h"

#include <QTreeWidget>

namespace zab {
namespace {

QColor truthColor(Truth truth, const Theme& theme) {
    if (truth == Truth::HalfRight) return theme.color(Ink::LookingText);
    return theme.color(truth == Truth::Right ? Ink::LeadingText : Ink::DownText);
}

QString markOfQuestion(const GuideEntry& entry) {
    const StudyRecord::Result result = StudyRecord::resultOf(entry);
    if (result == StudyRecord::Result::Right) return GuidePage::tr("you knew it");
    if (result == StudyRecord::Result::Wrong) return GuidePage::tr("you missed it");
    return entry.verdict != UsualAnswer::Unremarkable ? GuidePage::tr("often missed") : GuidePage::tr("interview");
}

}  // namespace

const GuideEntry* guideEntryOf(const QTreeWidgetItem* row) {
    const QVariant index = row ? row->data(0, Qt::UserRole) : QVariant();
    return index.isValid() ? &guideEntries()[index.toUInt()] : nullptr;
}

/// A faulty claim is crossed out once it has been judged, as the student would do in the note.
QTreeWidgetItem* guideRow(const GuideEntry& entry, bool isOpen, const Theme& theme) {
    auto* row = new QTreeWidgetItem(QStringList{guideWords(entry.question)});
    row->setData(0, Qt::UserRole, static_cast<uint>(&entry - guideEntries().data()));
    row->setToolTip(0, QStringLiteral("<p>%1</p>").arg(row->text(0).toHtmlEscaped()));
    row->setForeground(1, theme.color(Ink::TextSoft));
    if (!entry.grade) {
        row->setText(1, markOfQuestion(entry));
    } else if (isOpen) {
        row->setText(1, GuidePage::tr("Right or wrong?"));
    } else {
        const Truth truth = entry.grade->truth;
        const bool wasMissed = StudyRecord::resultOf(entry) == StudyRecord::Result::Wrong;
        row->setText(1, wasMissed ? GuidePage::tr("%1 (missed)").arg(truthWord(truth)) : truthWord(truth));
        row->setForeground(1, truthColor(truth, theme));
        QFont font;
        font.setStrikeOut(truth != Truth::Right);
        row->setFont(0, font);
    }
    row->setData(0, Qt::AccessibleDescriptionRole, row->text(1));
    return row;
}

QTreeWidgetItem* guideHeading(const QString& title, const Theme& theme) {
    auto* row = new QTreeWidgetItem(QStringList{title});
    row->setFlags(Qt::NoItemFlags);  // the arrow keys pass it
    QFont bold;
    bold.setBold(true);
    row->setFont(0, bold);
    row->setForeground(0, theme.color(Ink::Accent));
    return row;
}

QString guideEntryHtml(const GuideEntry& entry, bool isOpen, bool isForClass, const QString& run, const Theme& theme) {
    const auto paragraph = [](const QString& text, const QColor& color, const char* form) {
        return QStringLiteral("<p style='color: %1'>%2</p>")
            .arg(color.name(), QString::fromLatin1(form).arg(text.toHtmlEscaped()));
    };
    const QColor &plain = theme.color(Ink::Text), &soft = theme.color(Ink::TextSoft);
    QString html = paragraph(guideTopicTitle(entry.topic), soft, "%1") +
                   paragraph(guideWords(entry.question), plain, "<big><b>%1</b></big>");
    if (isOpen && !entry.grade)
        return html + paragraph(GuidePage::tr("Answer it aloud, as in an interview. Then compare."), soft, "%1");
    if (isOpen) {
        html += paragraph(GuidePage::tr("In other words, the study note says this. Is it right?"), plain, "%1");
        if (const std::optional<Truth> said = StudyRecord::earlierJudgmentOf(entry); said && !isForClass)
            html += paragraph(GuidePage::tr("This claim has changed since you answered “%1”.").arg(truthWord(*said)),
                              plain, "%1");
        return html + paragraph(gradingRule(), soft, "%1");
    }
    if (const auto& grade = entry.grade) {
        html += paragraph(judgmentText(*grade), truthColor(grade->truth, theme), "<big><b>%1</b></big>");
        html += paragraph(guideWords(entry.answer), plain, "%1");
        if (grade->truth != Truth::Right)
            html +=
                paragraph(GuidePage::tr("Write instead: %1").arg(guideWords(grade->correction)), plain, "<b>%1</b>");
        const std::optional<Truth> said = StudyRecord::judgmentOf(entry);
        if (!said || isForClass) return html;
        const QString own = said == grade->alsoAccepted ? GuidePage::tr("Your answer, “%1”, counts too.")
                                                        : GuidePage::tr("Your answer: %1");
        return html + paragraph(own.arg(truthWord(*said)), soft, "%1");
    }
    html += paragraph(guideWords(entry.answer), plain, "<big>%1</big>");
    if (entry.verdict != UsualAnswer::Unremarkable) {
        // The quoted answer and its correction must not read as one statement.
        const QString usual = guideWords(entry.usual);
        const qsizetype end = usual.startsWith(u'“') ? usual.indexOf(u'”') + 1 : 0;
        const QString heading = usualAnswerHeading(entry.verdict);
        html += paragraph(end > 0 ? GuidePage::tr("%1: %2").arg(heading, usual.left(end)) : heading,
                          theme.color(Ink::DownText), "<b>%1</b>") +
                paragraph(usual.mid(end).trimmed(), plain, "%1");
    }
    return html + paragraph(run, soft, "%1");
}

}  // namespace zab
