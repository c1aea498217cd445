// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_notes.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/classroom/presenter_votes.h"
#include "ui/widgets/classroom/presenter_words.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/shell/shell.h"

#include <QLabel>
#include <QMenuBar>
#include <QToolButton>

namespace zab {

PresenterNotes::PresenterNotes(Shell& shell, const PresenterWords& words)
    : m_shell(shell),
      m_words(words),
      m_poll(shell.part<Poll>()),
      m_clock(new QToolButton),
      m_place(wrappingLabel("soft")),
      m_answer(makeBox("rightAnswer")),
      m_notes(makeBox("notes")),
      m_next(makeBox("nextText")),
      m_votes(new PresenterVotes(m_poll)) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::TabFocus);
    m_clock->setObjectName(QStringLiteral("lectureClock"));
    m_clock->setStyleSheet(QStringLiteral("QToolButton { border: 0; padding: 3px 8px 0 8px; font-weight: 600; }"));
    shell.window.menuBar()->setCornerWidget(m_clock);  // There, it takes no room from the picture.
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    for (QWidget* part : std::initializer_list<QWidget*>{m_answer.card, m_votes, m_notes.card, m_next.card, m_place})
        column->addWidget(part);
    column->addStretch();
    setWidget(content);
    connect(m_clock, &QToolButton::clicked, this, [this] {
        m_words.restartLectureTime();
        showClocks();
    });
    m_tick.setInterval(1000);
    connect(&m_tick, &QTimer::timeout, this, &PresenterNotes::showClocks);
    connect(&shell, &Shell::refreshed, this, &PresenterNotes::refresh);
}

PresenterNotes::Box PresenterNotes::makeBox(const char* name) {
    const Box box{new Card, wrappingLabel("soft"), wrappingLabel(name)};
    box.card->column()->setSpacing(2);
    box.card->column()->addWidget(box.heading);
    box.card->column()->addWidget(box.text);
    return box;
}

void PresenterNotes::Box::show(const QString& title, const QString& words) const {
    heading->setText(title);
    text->setText(words);
    card->setVisible(!words.isEmpty());
}

void PresenterNotes::refresh() {
    const WindowLayout& layout = m_shell.mode.layout();
    m_clock->setVisible(layout.presenterNotes);
    if (!layout.presenterNotes) return m_tick.stop();
    if (!m_tick.isActive()) m_tick.start();
    if (const QString name = tr("Presenter view"); name != accessibleName()) setAccessibleName(name);
    m_answer.show(tr("Correct answer"), m_words.answer());
    m_notes.show(tr("Notes"), m_words.notes().join(QStringLiteral("\n\n")));
    // At a question, the next caption is usually the answer.
    const QString next = m_words.nextCaption();
    m_next.show(tr("Next caption"), m_words.answer().endsWith(next) ? QString() : next);
    m_votes->setVisible(m_poll.question() != nullptr);
    m_votes->refresh(m_words.phones());
    m_clock->setToolTip(tr("Restarts the timer"));
    showClocks();
    // A lesson keeps the column between its notes, so that the picture does not move.
    setVisible(m_shell.mode.state().followsLesson || !m_notes.card->isHidden() || !m_next.card->isHidden());
    setTextPixels(*this, layout.textPixels);
    setFixedWidth(23 * layout.textPixels);
}

void PresenterNotes::showClocks() {
    const QSize before = m_clock->sizeHint();
    m_clock->setText(m_words.lectureTime());
    // The menu bar places its corner again only when it is given one.
    if (m_clock->sizeHint() != before) m_shell.window.menuBar()->setCornerWidget(m_clock);
    const QString place = m_shell.mode.state().followsLesson ? m_words.place() : QString();
    m_place->setText((m_words.questionTime() + u'\n' + place).trimmed());
}

}  // namespace zab
