// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_strip.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/classroom/presenter_words.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/shell/shell.h"

#include <QKeyEvent>
#include <QScrollArea>
#include <QShortcut>
#include <QToolButton>

namespace zab {
namespace {

QToolButton* presenterButton(const char* name, QBoxLayout& row, int stretch = 0) {
    auto* button = new QToolButton;
    button->setObjectName(QLatin1String(name));
    button->setProperty("plain", true);
    button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    row.addWidget(button, stretch);
    return button;
}

}  // namespace

PresenterStrip::PresenterStrip(Shell& shell, const PresenterWords& words)
    : m_shell(shell),
      m_words(words),
      m_poll(shell.part<Poll>()),
      m_notes(makePart("notes")),
      m_answer(makePart("rightAnswer")),
      m_next(makePart("nextText")),
      m_head(makeHead()),
      m_buttons(makeButtons()),
      m_cards(new QWidget) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_head->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* cards = new QHBoxLayout(m_cards);
    cards->setContentsMargins({});
    cards->addWidget(m_next.card, 3);
    cards->addWidget(m_notes.card, 3);
    cards->addWidget(m_answer.card, 2);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(4);
    grid->addWidget(m_cards, 0, 0, 1, 2);
    grid->addWidget(m_buttons, 1, 0);  // The buttons go below, because holding one makes the strip grow.
    grid->addWidget(m_head, 1, 1);
    grid->setRowStretch(0, 1);
    for (const int column : {0, 1}) grid->setColumnStretch(column, 1);
    m_tick.setInterval(1000);
    connect(&m_tick, &QTimer::timeout, this, &PresenterStrip::showClocks);
    connect(&shell, &Shell::refreshed, this, &PresenterStrip::refresh);
}

PresenterStrip::Part PresenterStrip::makePart(const char* name) {
    const Part part{new Card, new ElidedLabel, new QLabel};
    part.heading->setObjectName(QStringLiteral("soft"));
    part.text->setObjectName(QLatin1String(name));
    part.text->setTextFormat(Qt::PlainText);
    part.text->setWordWrap(true);
    part.text->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    QScrollArea* scroll = scrollingArea(part.text);  // A long note scrolls instead of enlarging the window.
    scroll->setFocusPolicy(Qt::TabFocus);
    scroll->setStyleSheet(
        QStringLiteral("QScrollArea, QScrollArea > QWidget#qt_scrollarea_viewport { background: transparent; }"));
    scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    part.card->column()->setSpacing(2);
    part.card->column()->addWidget(part.heading);
    part.card->column()->addWidget(scroll, 1);
    return part;
}

QWidget* PresenterStrip::makeHead() {
    auto* head = new Card;
    auto* row = new QHBoxLayout;
    row->addWidget(m_title = new ElidedLabel, 1);
    row->addWidget(m_questionClock = new QLabel);
    m_title->setTextFormat(Qt::PlainText);
    m_clock = presenterButton("clock", *row);
    m_peek = presenterButton("peek", *row);
    head->column()->setContentsMargins(10, 3, 6, 3);
    head->column()->addLayout(row);
    connect(m_clock, &QToolButton::clicked, this, [this] {
        m_words.restartLectureTime();
        showClocks();
    });
    connect(m_peek, &QToolButton::pressed, this, [this] {
        refresh();
        m_shell.messages.announce(m_answer.text->text());
    });
    connect(m_peek, &QToolButton::released, this, &PresenterStrip::refresh);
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

bool PresenterStrip::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::KeyRelease || event->type() == QEvent::WindowDeactivate) m_letGo.start();
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_I) m_letGo.stop();
    return false;
}

QWidget* PresenterStrip::makeButtons() {
    Actions& actions = m_shell.actions;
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
        button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Preferred);
        connect(button, &QToolButton::clicked, action, &QAction::trigger);
    }
    card->column()->setContentsMargins(4, 3, 4, 3);
    card->column()->addLayout(row);
    return card;
}

void PresenterStrip::refresh() {
    if (!m_shell.mode.layout().presenterStrip) return m_tick.stop();
    if (!m_tick.isActive()) m_tick.start();
    if (const QString name = tr("Presenter view"); name != accessibleName()) setAccessibleName(name);
    m_title->setText(m_words.place());
    const bool hasSecret = m_poll.question() && !m_poll.isRevealed();
    const auto show = [this, hasSecret](const Part& part, const QString& heading, const QString& text) {
        if (heading != part.heading->text()) part.text->parentWidget()->parentWidget()->setAccessibleName(heading);
        part.heading->setText(heading);
        part.text->setText(hasSecret && !m_peek->isDown() ? tr("Hidden until the answer is revealed.") : text);
    };
    const QStringList notes = m_words.notes();
    show(m_notes, tr("Notes"), notes.isEmpty() ? tr("No notes for this step.") : notes.join(u'\n'));
    show(m_next, tr("Next caption"), m_words.nextCaption());
    show(m_answer, tr("Correct answer"), m_words.answer());
    m_answer.card->setVisible(hasSecret && m_peek->isDown());
    m_reset->setText(tr("Reset"));
    m_back->setText(tr("Back"));
    m_on->setText(tr("Next (PgDn)"));
    m_blank->setText(m_shell.mode.state().isBlank ? tr("Show (B)") : tr("Blank (B)"));
    m_peek->setText(hasSecret ? tr("Hold for answer (I)") : tr("Hold for notes (I)"));
    m_clock->setToolTip(tr("Restarts the timer"));
    fitHeight();
    showClocks();
}

// A clock goes before a button is cut.
void PresenterStrip::showClocks() {
    m_clock->setText(m_words.lectureTime());
    m_questionClock->setText(m_words.questionTime());
    const int beside = std::max(width() / 2, m_buttons->minimumSizeHint().width());
    int room = width() - beside - m_peek->sizeHint().width() - 60;
    for (QWidget* clock : std::initializer_list<QWidget*>{m_clock, m_questionClock})
        clock->setVisible((room -= clock->sizeHint().width() + 12) >= 0);
    m_title->setVisible(room >= 4 * fontMetrics().height());
}

// In a short window, the strip shrinks to one row.
void PresenterStrip::fitHeight() {
    const bool isLowStrip = isLow(*window()), isOneRow = isLowStrip && !m_peek->isDown();
    m_cards->setHidden(isOneRow);
    m_next.card->setHidden(m_next.text->text().isEmpty() || (isLowStrip && !m_answer.card->isHidden()));
    const int lines = m_peek->isDown() && !isLowStrip ? 8 : 3;
    const int row = std::max(m_head->sizeHint().height(), m_buttons->sizeHint().height());
    // The window must not outgrow its screen.
    const int spare = window()->height() - window()->minimumSizeHint().height() + minimumHeight();
    for (QToolButton* button : {m_reset, m_blank})
        button->setHidden(width() < 40 * fontMetrics().height());  // Their shortcuts still work.
    setFixedHeight(isOneRow ? row : std::clamp(spare, row, row + lines * fontMetrics().lineSpacing() + 40));
}

void PresenterStrip::resizeEvent(QResizeEvent*) { refresh(); }

void PresenterStrip::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) QTimer::singleShot(0, this, &PresenterStrip::refresh);
    QWidget::changeEvent(event);
}

}  // namespace zab
