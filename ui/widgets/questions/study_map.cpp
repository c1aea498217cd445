// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_map.h"

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/words/text/engine_text.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>

namespace zab {
namespace {

/// A lesson's idea would give away its answers, so the tile shows the title until all questions have been asked.
QString wordsOnTile(const CourseLesson& lesson) {
    return StudyRecord::count(lesson, StudyRecord::Result::NotAsked) > 0 ? lessonText(lesson.title)
                                                                         : courseText(lesson.idea);
}

QString skillButtonName(Skill skill) { return QStringLiteral("skill-") + QString::fromUtf8(skillId(skill).data()); }

/// A lesson by its idea, with a sign for each of its questions: a tick, a cross, or an empty ring.
class IdeaTile : public QAbstractButton {
public:
    IdeaTile(const Appearance& appearance, const CourseLesson& lesson) : m_appearance(appearance), m_lesson(lesson) {
        setObjectName(QStringLiteral("idea%1").arg(lesson.number));
        setAttribute(Qt::WA_Hover);
        setToolTip(lessonText(lesson.title));
        const int line = fontMetrics().height(), wide = line * 11;
        const auto heightOf = [&](const QString& words) {
            return fontMetrics().boundingRect(QRect(0, 0, wide - line, 10000), Qt::TextWordWrap, words).height();
        };
        setMinimumSize(wide,
                       2 * line + 2 + std::max(heightOf(courseText(lesson.idea)), heightOf(lessonText(lesson.title))));
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        using enum StudyRecord::Result;
        const Theme& theme = m_appearance.theme();
        const int line = fontMetrics().height(), pad = line / 2;
        const bool known = StudyRecord::count(m_lesson, Right) == std::ssize(m_lesson.questions);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(known ? QPen(theme.color(Ink::Leading), 2)
                             : QPen(theme.color(underMouse() ? Ink::Text : Ink::LineStrong), 1));
        painter.setBrush(theme.color(Ink::Surface));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 8, 8);
        painter.setPen(theme.color(Ink::Text));
        painter.drawText(rect().adjusted(pad, pad + line + 2, -pad, 0), Qt::TextWordWrap, wordsOnTile(m_lesson));
        painter.setPen(theme.color(Ink::TextSoft));
        painter.drawText(QRect(pad, pad, width(), line), Qt::AlignVCenter,
                         StudyMap::tr("Lesson %1").arg(m_lesson.number));
        QRectF sign(width() - pad - std::ssize(m_lesson.questions) * (line + 3), pad, line, line);
        for (const CourseLesson::Asked& question : m_lesson.questions) {
            const StudyRecord::Result result = StudyRecord::resultOf(question.text);
            painter.setPen(result == NotAsked ? QPen(theme.color(Ink::LineStrong)) : QPen(Qt::NoPen));
            painter.setBrush(result == NotAsked ? QBrush() : theme.color(result == Right ? Ink::Leading : Ink::Down));
            painter.drawEllipse(sign);
            painter.setPen(theme.color(result == Right ? Ink::OnLeading : Ink::OnDown));
            if (result != NotAsked) painter.drawText(sign, Qt::AlignCenter, QChar(result == Right ? 0x2713 : 0x2715));
            sign.translate(line + 3, 0);
        }
    }

private:
    const Appearance& m_appearance;
    const CourseLesson& m_lesson;
};

}  // namespace

StudyMap::StudyMap(const Appearance& appearance, StudyMode& study, QWidget& window)
    : QDialog(&window), m_study(study), m_sum(new QLabel) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("My progress"));
    // The sums scroll with the map, so that a low screen needs no second scrolling area around them.
    auto* page = new QWidget;
    auto* parts = new QVBoxLayout(page);
    parts->setContentsMargins({});
    parts->addWidget(m_sum);
    parts->addWidget(makeMap(appearance), 1);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton* save = buttons->addButton(tr("Save to a file…"), QDialogButtonBox::ResetRole);
    save->setAutoDefault(false);
    connect(save, &QPushButton::clicked, this, [this] {
        accept();
        emit saveWanted();
    });
    m_erase = buttons->addButton(tr("Delete my progress"), QDialogButtonBox::ResetRole);
    m_erase->setObjectName(QStringLiteral("erase"));
    m_erase->setAutoDefault(false);
    m_sum->setWordWrap(true);
    auto* column = new QVBoxLayout(this);
    column->addWidget(scrollingArea(page), 1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_erase, &QPushButton::clicked, this, &StudyMap::askToErase);
    showRecord();
    resize((QSize(62, 39) * fontMetrics().height()).boundedTo(window.size() * 0.96));
}

void StudyMap::askToErase() {
    auto* box =
        new QMessageBox(QMessageBox::Warning, QStringLiteral("ZabLab"),
                        tr("Delete all your answers, mastered skills and won challenges? You cannot undo that."),
                        QMessageBox::Discard | QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setDefaultButton(QMessageBox::Cancel);
    QAbstractButton* erase = box->button(QMessageBox::Discard);
    erase->setText(tr("Delete my progress"));
    erase->setObjectName(QStringLiteral("reallyErase"));
    connect(erase, &QAbstractButton::clicked, this, [this] {
        StudyRecord::erase();
        showRecord();
        emit m_study.recordChanged();
    });
    box->open();
}

/// A row for each topic, with its skills and its lessons.
QWidget* StudyMap::makeMap(const Appearance& appearance) {
    auto* map = new QWidget;
    auto* grid = new QGridLayout(map);
    grid->setContentsMargins({});
    std::vector<int> columns(courseTopics().size());
    std::vector<QVBoxLayout*> heads;
    for (const CourseLesson& lesson : courseLessons()) {
        int& column = columns.at(static_cast<std::size_t>(lesson.topic));
        if (column == 0) {
            QVBoxLayout* head = heads.emplace_back(new QVBoxLayout);
            head->setAlignment(Qt::AlignVCenter);
            head->setSpacing(2);
            head->addWidget(new QLabel(courseText(courseTopics()[static_cast<std::size_t>(lesson.topic)])));
            grid->addLayout(head, lesson.topic, 0);
        }
        auto* tile = new IdeaTile(appearance, lesson);
        grid->addWidget(tile, lesson.topic, ++column);
        connect(tile, &QAbstractButton::clicked, this, [this, &lesson] {
            accept();
            m_study.setOn(true);
            emit lessonWanted(&lesson);
        });
    }
    for (const Skill skill : allSkills()) {
        auto* button = new QPushButton;
        button->setObjectName(skillButtonName(skill));
        button->setAutoDefault(false);
        heads.at(static_cast<std::size_t>(topicOf(skill)))->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, skill] {
            accept();
            emit problemWanted(skill);
        });
    }
    return map;
}

void StudyMap::showRecord() {
    using enum StudyRecord::Result;
    const auto inWords = [](int right, int wrong, int open) {
        return tr("Correct: %1. Incorrect: %2. Not asked yet: %3.").arg(right).arg(wrong).arg(open);
    };
    int right = 0, wrong = 0, open = 0;
    for (const CourseLesson* one : storiesAndLessons()) {
        const CourseLesson& lesson = *one;
        const int r = StudyRecord::count(lesson, Right), w = StudyRecord::count(lesson, Wrong),
                  o = StudyRecord::count(lesson, NotAsked);
        right += r, wrong += w, open += o;
        if (isStory(lesson)) continue;
        auto* tile = findChild<QAbstractButton*>(QStringLiteral("idea%1").arg(lesson.number));
        tile->setAccessibleName(tr("%1. %2").arg(lesson.number).arg(wordsOnTile(lesson)));
        tile->setAccessibleDescription(inWords(r, w, o));
        tile->update();
    }
    for (const Skill skill : allSkills()) findChild<QPushButton*>(skillButtonName(skill))->setText(levelText(skill));
    const QString claims =
        inWords(StudyRecord::countClaims(Right), StudyRecord::countClaims(Wrong), StudyRecord::countClaims(NotAsked));
    const QString legend = tr("Skills · Each dot is a kind of problem. Solve all kinds in a row to master the skill.");
    m_sum->setText(
        legend + u'\n' +
        tr("Questions in lessons · %1\nClaims in the study guide · %2\nChallenges won: %3 of %4. Your progress is stored only on this device.")
            .arg(inWords(right, wrong, open), claims)
            .arg(StudyRecord::challengesWon())
            .arg(courseChallenges().size()));
    m_erase->setEnabled(!StudyRecord::isEmpty());
}

}  // namespace zab
