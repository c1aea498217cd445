// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_window.h"

#include "engine/script/player/caption_numbers.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/course/lecture_cues.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/classroom/class_copy.h"
#include "ui/widgets/classroom/presenter_votes.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/widgets/shell/actions.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/engine_text.h"

#include <QKeyEvent>
#include <QScrollArea>
#include <QShortcut>
#include <QToolButton>

namespace zab {
namespace {

QString minutesAndSeconds(qint64 seconds) { return QString::asprintf("%lld:%02lld", seconds / 60, seconds % 60); }

QToolButton* presenterButton(const char* name, QBoxLayout& row, int stretch = 0) {
    auto* button = new QToolButton;
    button->setObjectName(QLatin1String(name));
    button->setProperty("plain", true);
    button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    row.addWidget(button, stretch);
    return button;
}

}  // namespace

PresenterWindow::PresenterWindow(const Workbench& bench, QWidget& classWindow, Actions& actions, Poll& poll,
                                 PlanMenus& plans)
    : m_bench(bench),
      m_poll(poll),
      m_plans(plans),
      m_nextLesson(actions.action("lesson.next")),
      m_grid(new QGridLayout(this)),
      m_copy(new ClassCopy(classWindow)),
      m_votes(new PresenterVotes(poll, *this)),
      m_notes(makePart("notes")),
      m_answer(makePart("rightAnswer")),
      m_next(makePart("nextText")),
      m_head(makeHead()),
      m_buttons(makeButtons(actions)),
      m_column(new QWidget) {
    setAttribute(Qt::WA_QuitOnClose, false);
    addActions(classWindow.actions());
    auto* column = new QVBoxLayout(m_column);
    column->setContentsMargins({});
    column->addWidget(m_notes.card, 3);
    column->addWidget(m_answer.card, 2);
    column->addWidget(m_votes, 2);
    auto* tick = new QTimer(this);
    tick->start(1000);
    connect(tick, &QTimer::timeout, this, &PresenterWindow::showClocks);
    connect(&actions.action("blank"), &QAction::toggled, m_copy, &ClassCopy::setBlank);
    connect(&actions.action("blank"), &QAction::toggled, this,
            [this](bool on) { m_blank->setProperty("blank", on), refresh(); });
    connect(&bench.feed, &TraceFeed::progressChanged, this, &PresenterWindow::refresh);
    connect(&poll, &Poll::changed, this, &PresenterWindow::refresh);
    setFolded(false);
}

PresenterWindow::Part PresenterWindow::makePart(const char* name) {
    const Part part{new Card, new ElidedLabel, new QLabel};
    part.heading->setObjectName(QStringLiteral("soft"));
    part.text->setObjectName(QLatin1String(name));
    part.text->setTextFormat(Qt::PlainText);
    part.text->setWordWrap(true);
    part.text->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    auto* scroll = new QScrollArea;  // A long note scrolls instead of enlarging the window.
    scroll->setWidget(part.text);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::TabFocus);
    scroll->setStyleSheet(
        QStringLiteral("QScrollArea, QScrollArea > QWidget#qt_scrollarea_viewport { background: transparent; }"));
    scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    part.card->column()->setSpacing(2);
    part.card->column()->addWidget(part.heading);
    part.card->column()->addWidget(scroll, 1);
    return part;
}

QWidget* PresenterWindow::makeHead() {
    auto* head = new Card;
    auto* row = new QHBoxLayout;
    row->addWidget(m_title = new ElidedLabel, 1);
    row->addWidget(m_questionClock = new QLabel);
    m_title->setTextFormat(Qt::PlainText);
    m_clock = presenterButton("clock", *row);
    m_peek = presenterButton("peek", *row);
    head->column()->setContentsMargins(10, 3, 6, 3);
    head->column()->addLayout(row);
    connect(m_clock, &QToolButton::clicked, this, [this] { m_plans.restartClock(), showClocks(); });
    connect(m_peek, &QToolButton::pressed, this, [this] {
        refresh();
        emit said(m_answer.text->text());
    });
    connect(m_peek, &QToolButton::released, this, &PresenterWindow::refresh);
    auto* key = new QShortcut(QKeySequence(Qt::Key_I), m_peek);
    key->setAutoRepeat(false);
    connect(key, &QShortcut::activated, this, [this] {
        qApp->installEventFilter(this);  // QShortcut does not report the key's release.
        m_peek->setDown(true);
        emit m_peek->pressed();
    });
    m_letGo.setSingleShot(true);
    // X11 may report a held key as releases and presses, so a release counts only after this delay.
    m_letGo.setInterval(100);
    connect(&m_letGo, &QTimer::timeout, this, [this] {
        qApp->removeEventFilter(this);
        m_peek->setDown(false);
        refresh();
    });
    return head;
}

bool PresenterWindow::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::KeyRelease || event->type() == QEvent::WindowDeactivate) m_letGo.start();
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_I) m_letGo.stop();
    return false;
}

QWidget* PresenterWindow::makeButtons(Actions& actions) {
    auto* card = new Card;
    auto* row = new QHBoxLayout;
    m_reset = presenterButton("reset", *row, 2);
    m_back = presenterButton("back", *row, 2);
    m_on = presenterButton("on", *row, 4);
    m_blank = presenterButton("blank", *row, 2);
    m_on->setProperty("plain", false);
    for (const auto& [button, action] :
         {std::pair(m_reset, &actions.action("run.restart")), std::pair(m_back, &actions.action("run.back")),
          std::pair(m_on, &actions.action("run.next")), std::pair(m_blank, &actions.action("blank"))}) {
        connect(button, &QToolButton::clicked, action, &QAction::trigger);
    }
    card->column()->setContentsMargins(4, 3, 4, 3);
    card->column()->addLayout(row);
    return card;
}

void PresenterWindow::setFolded(bool folded) {
    m_folded = folded;
    setFocusPolicy(folded ? Qt::NoFocus : Qt::StrongFocus);
    setSizePolicy(folded ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
    auto* cards = static_cast<QBoxLayout*>(m_column->layout());
    cards->setDirection(folded ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    cards->removeWidget(m_next.card);
    for (QWidget* part : std::initializer_list<QWidget*>{m_head, m_copy, m_buttons, m_next.card, m_column})
        m_grid->removeWidget(part);
    m_grid->setContentsMargins(QMargins(1, 1, 1, 1) * (folded ? 0 : 10));
    m_grid->setSpacing(folded ? 4 : 10);
    m_grid->addWidget(m_copy, 1, 0);
    m_copy->setHidden(folded);
    for (QToolButton* button :
         {m_reset, m_back, m_on, m_blank})  // in a window of its own no word moves a button; in the strip none is cut
        button->setSizePolicy(folded ? QSizePolicy::Minimum : QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_head->setSizePolicy(folded ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
    if (folded) {
        cards->insertWidget(0, m_next.card, 3);
        m_grid->addWidget(m_column, 1, 0, 1, 2);
        m_grid->addWidget(m_buttons, 2, 0);  // The buttons go below, because holding one makes the strip grow.
        m_grid->addWidget(m_head, 2, 1);
    } else {
        m_grid->addWidget(m_head, 0, 0, 1, 2);
        m_grid->addWidget(m_buttons, 2, 0);
        m_grid->addWidget(m_next.card, 3, 0);
        m_grid->addWidget(m_column, 1, 1, 3, 1);
    }
    m_grid->setRowStretch(1, 3);
    m_grid->setRowStretch(3, folded ? 0 : 1);
    m_grid->setColumnStretch(0, folded ? 1 : 3);
    m_grid->setColumnStretch(1, folded ? 1 : 2);
    refresh();
}

void PresenterWindow::setPhones(int phones) {
    m_phones = phones;
    refresh();
}

void PresenterWindow::refresh() {
    const Progress& progress = m_bench.feed.progress();
    const LectureCues cues = lectureCuesAt(progress);
    setWindowTitle(tr("Presenter view"));
    setAccessibleName(windowTitle());
    m_title->setText(progress.branch.tells
                         ? tr("Step %1 of %2 · %3")
                               .arg(QString::fromStdString(numberOfCaption(*progress.branch.script, progress.beat)),
                                    QString::fromStdString(numberOfCaption(*progress.branch.script, progress.beats)),
                                    branchName(progress.branch))
                         : branchName(progress.branch));
    QStringList notes = cues.notes;
    for (const Phrase& problem : progress.branch.broken) notes.prepend(placedSentence(progress.myIds.in(problem)));
    const bool hidesReveal = m_folded && !m_peek->isDown() && m_poll.question() && !m_poll.isRevealed();
    if (hidesReveal) notes = QStringList(tr("Hidden until the answer is revealed."));
    m_notes.heading->setText(tr("Notes"));
    m_notes.text->setText(notes.isEmpty() ? tr("No notes for this step.")
                                          : notes.join(m_folded ? QStringLiteral("\n") : QStringLiteral("\n\n")));
    m_next.heading->setText(tr("Next caption"));
    if (hidesReveal) m_next.text->setText(tr("Hidden until the answer is revealed."));
    else
        m_next.text->setText(cues.next.isEmpty() ? tr("None. Press %1 for the next lesson.")
                                                       .arg(m_nextLesson.shortcut().toString(QKeySequence::NativeText))
                                                 : cues.next);
    m_reset->setText(m_folded ? tr("Reset") : tr("Reset (Home)"));
    m_back->setText(m_folded ? tr("Back") : tr("Back (←)"));
    m_on->setText(m_poll.isAtQuestion() && !m_folded ? tr("Reveal (PgDn)") : tr("Next (PgDn)"));
    m_blank->setText(m_blank->property("blank").toBool() ? tr("Show (B)") : tr("Blank (B)"));
    m_peek->setText(m_poll.question() && !m_poll.isRevealed() ? tr("Hold for answer (I)") : tr("Hold for notes (I)"));
    for (const Part& part : {m_notes, m_next})
        part.text->parentWidget()->parentWidget()->setAccessibleName(part.heading->text());
    m_peek->setVisible(m_folded);
    m_clock->setToolTip(tr("Restarts the timer"));
    m_copy->setAccessibleName(tr("What the class sees"));
    m_votes->refresh(!hidesReveal, m_phones);
    m_votes->setVisible(m_poll.question() && !m_folded);
    m_answer.card->setVisible(m_poll.question() && (!m_folded || (m_peek->isDown() && !m_poll.isRevealed())));
    showAnswer();
    if (m_poll.question() && std::exchange(m_round, m_poll.round()) != m_poll.round()) m_sinceQuestion.start();
    fitLetters();
    showClocks();
}

void PresenterWindow::showAnswer() {
    const Question* question = m_answer.card->isHidden() ? nullptr : m_poll.question();
    m_answer.heading->setText(tr("Correct answer"));
    if (!question) return m_answer.text->clear();
    m_answer.text->setText(
        tr("%1. %2").arg(question->right + 1).arg(lessonText(question->choices[question->right].text)) +
        QLatin1Char('\n') + lessonText(question->reveal));
}

/// The clocks only inform the lecturer, so they never change color or blink.
void PresenterWindow::showClocks() {
    const int used = m_plans.secondsUsed(), left = m_plans.minutesPlanned() * 60 - used;
    const QString words = left >= 0 ? tr("%1 elapsed · %2 left") : tr("%1 elapsed · %2 over");
    m_clock->setText(m_plans.minutesPlanned() == 0
                         ? tr("%1 elapsed").arg(minutesAndSeconds(used))
                         : words.arg(minutesAndSeconds(used), minutesAndSeconds(std::abs(left))));
    m_questionClock->setText(m_poll.question()
                                 ? tr("This question: %1").arg(minutesAndSeconds(m_sinceQuestion.elapsed() / 1000))
                                 : QString());
    const int beside = std::max(width() / 2, m_buttons->minimumSizeHint().width());
    int room =
        m_folded ? width() - beside - m_peek->sizeHint().width() - 60 : INT_MAX;  // a clock goes before a button is cut
    for (QWidget* clock : std::initializer_list<QWidget*>{m_clock, m_questionClock})
        clock->setVisible((room -= clock->sizeHint().width() + 12) >= 0);
    m_title->setVisible(room >= 4 * fontMetrics().height());
}

/// The text is large because the lecturer reads it from a step away. In a short window, the strip shrinks to one row.
void PresenterWindow::fitLetters() {
    const QString sheet = m_folded ? QString()
                                   : QStringLiteral("* { font-size: %1px; } QLabel#rightAnswer { font-weight: 600; }")
                                         .arg(std::clamp(height() / 42, 14, 30));
    if (sheet != styleSheet()) setStyleSheet(sheet);
    const bool isLowStrip = m_folded && isLow(*window()), isOneRow = isLowStrip && !m_peek->isDown();
    m_column->setHidden(isOneRow);
    m_next.card->setHidden(isLowStrip && !m_answer.card->isHidden());
    const int lines = m_peek->isDown() && !isLowStrip ? 8 : 3;
    const int row = std::max(m_head->sizeHint().height(), m_buttons->sizeHint().height());
    const int spare = window()->height() - window()->minimumSizeHint().height() +
                      minimumHeight();  // the window must not outgrow its screen
    const int strip = isOneRow ? row : std::clamp(spare, row, row + lines * fontMetrics().lineSpacing() + 40);
    for (QToolButton* button : {m_reset, m_blank})
        button->setHidden(m_folded && width() < 40 * fontMetrics().height());  // Their shortcuts still work.
    setMinimumHeight(m_folded ? strip : 0);
    setMaximumHeight(m_folded ? strip : QWIDGETSIZE_MAX);
}

void PresenterWindow::resizeEvent(QResizeEvent*) {
    fitLetters();
    showClocks();
}

void PresenterWindow::closeEvent(QCloseEvent*) { emit closed(); }

void PresenterWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) refresh();
    if (event->type() == QEvent::FontChange && m_folded) QTimer::singleShot(0, this, &PresenterWindow::fitLetters);
    QWidget::changeEvent(event);
}

}  // namespace zab
