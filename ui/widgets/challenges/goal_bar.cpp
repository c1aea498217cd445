// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/challenges/goal_bar.h"

#include "ui/widgets/challenges/win_drawer.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QTextDocumentFragment>

namespace zab {
namespace {

/// An author's text can be of any length, but the bar must leave room for the view.
QString textForGoalBar(const QString& text) {
    constexpr qsizetype kLongest = 500;
    return cutShort(text, kLongest + 1).simplified();
}

QString goalBarLine(const QString& heading, const QString& text) {
    return QStringLiteral("<div style='margin-top:2px'><b>%1</b> %2</div>")
        .arg(textForGoalBar(heading).toHtmlEscaped(), textForGoalBar(text).toHtmlEscaped());
}

}  // namespace

GoalBar::GoalBar(Shell& shell)
    : m_shell(shell),
      m_goal(wrappingLabel("goal")),
      m_moves(new QLabel),
      m_text(wrappingLabel("goalText", Qt::RichText)) {
    setObjectName(QStringLiteral("goalBar"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_moves->setObjectName(QStringLiteral("moves"));
    addActions();
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->setAlignment(Qt::AlignLeft);
    row->addWidget(m_moves);
    const auto addButton = [row](QAction& action) {
        auto* button = new FrameButton(action);
        row->addWidget(button);
        return button;
    };
    m_hint = addButton(shell.actions.action("challenge.hint"));
    m_impossible = addButton(shell.actions.action("challenge.impossible"));
    m_disable = addButton(shell.actions.action("challenge.disable"))->asPrimary();
    m_why = addButton(shell.actions.action("challenge.why"));
    m_share = addButton(shell.actions.action("share.copy"));
    m_next = addButton(shell.actions.action("challenge.next"))->asPrimary();
    m_restart = addButton(shell.actions.action("run.restart"));
    m_others = addButton(*shell.actions.menu("challenges").menuAction());
    m_others->setPopupMode(QToolButton::InstantPopup);
    m_head = new QHBoxLayout;
    m_head->setSpacing(4);
    m_head->addWidget(m_goal, 1);
    m_head->addLayout(row);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(0);
    column->addLayout(m_head);
    column->addWidget(m_text);
    hide();
    connect(&shell, &Shell::refreshed, this, &GoalBar::refresh);
    connect(&shell.bench.appearance, &Appearance::languageChanged, this, &GoalBar::showAttempt);
}

void GoalBar::addActions() {
    const auto isOpen = [this] { return m_shell.progress().attempt && !m_shell.progress().attempt->win; };
    m_shell.actions.add(
        {.id = "challenge.hint",
         .label = QT_TRANSLATE_NOOP("Shell", "Hint"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Shows the next hint for this challenge"),
         .isEnabled = [this, isOpen] { return isOpen() && !m_shell.progress().attempt->challenge->hints.empty(); }},
        [this] {
            ++m_hintsShown;
            showNote(Note::Hint);
        });
    m_shell.actions.add(
        {.id = "challenge.impossible",
         .label = QT_TRANSLATE_NOOP("Shell", "It's impossible"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Some challenges cannot be won. Click here if you think that this is one."),
         .isEnabled = isOpen},
        [this] { showNote(Note::AboutImpossible); });
    m_shell.actions.add({.id = "challenge.why",
                         .label = QT_TRANSLATE_NOOP("Shell", "Why?"),
                         .tip = QT_TRANSLATE_NOOP("Shell", "Explains your win from your own run"),
                         .isEnabled = [this] { return m_shell.progress().attempt && m_shell.progress().attempt->win; },
                         .isSearchable = false},
                        [this] { m_shell.show(WinDrawer::kId); });
    m_shell.actions.add({.id = "challenge.disable",
                         .label = QT_TRANSLATE_NOOP("Shell", "Try without this rule"),
                         .isEnabled = [this] { return offersToDisableRule(); },
                         .isSearchable = false},
                        [this] {
                            if (std::optional<Script> winnable = withRuleDisabled(*m_shell.progress().branch.script))
                                m_shell.documents.open(std::move(*winnable));
                        });
}

bool GoalBar::offersToDisableRule() const {
    return m_note == Note::AboutImpossible && m_attempt.challenge && m_attempt.challenge->isImpossible() &&
           !m_attempt.win;
}

void GoalBar::showNote(Note note) {
    m_note = note;
    showAttempt();
    m_shell.refresh();
    if (m_attempt.challenge) m_shell.messages.announce(QTextDocumentFragment::fromHtml(noteText()).toPlainText());
}

void GoalBar::refresh() {
    const WindowLayout& layout = m_shell.mode.layout();
    const QString sheet =
        QStringLiteral(
            "* { font-size: %1px; } QLabel#goalText { font-size: %2px; } QLabel#goal { font-size: %3px; font-weight: 700; }")
            .arg(layout.controlTextPixels)
            .arg(layout.textPixels * (layout.isSmall ? 13 : 15) / 14)
            .arg(layout.textPixels * (layout.isSmall ? 15 : 18) / 14);
    m_head->setDirection(layout.isPhone ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    this->layout()->setContentsMargins(layout.isSmall ? QMargins(8, 2, 4, 2) : QMargins(14, 6, 8, 7));
    if (sheet != styleSheet()) {
        setStyleSheet(sheet);
        showAttempt();
    }
    if (m_shell.picture.isBehind()) return;
    const Attempt before = std::exchange(m_attempt, m_shell.progress().attempt.value_or(Attempt()));
    if (m_attempt == before) return;
    const bool isNew = m_attempt.challenge != before.challenge;
    if (isNew) m_note = Note::None, m_hintsShown = 0;
    // After another move, "Keep trying" would read as a verdict on that move.
    const bool saysKeepTrying =
        m_note == Note::AboutImpossible && m_attempt.challenge && !m_attempt.challenge->isImpossible();
    if (saysKeepTrying && m_attempt.moves != before.moves) m_note = Note::None;
    showAttempt();
    if (m_attempt.challenge && (isNew || (m_attempt.win && !before.win)))
        m_shell.messages.announce(m_goal->text() + u' ' +
                                  QTextDocumentFragment::fromHtml(m_text->text()).toPlainText());
}

void GoalBar::showAttempt() {
    if (!m_attempt.challenge) {
        m_wordsForClass.clear();
        hide();
        return;
    }
    const Challenge& challenge = *m_attempt.challenge;
    const bool isWon = m_attempt.win != nullptr;
    const QString goal = textForGoalBar(lessonText(challenge.goal.text));
    m_goal->setText(isWon ? tr("✓ You won.") : goal);
    m_moves->setText(challenge.mostMoves > 0 ? tr("Moves: %1 of %2").arg(m_attempt.moves).arg(challenge.mostMoves)
                                             : tr("Moves: %1").arg(m_attempt.moves));
    const QString remember =
        challenge.remember.empty() ? QString() : goalBarLine(tr("Remember:"), lessonText(challenge.remember));
    // A phone has room for one text, and for the buttons that the student needs now.
    const bool isSmall = m_shell.mode.layout().isSmall;
    const bool hasRoomForStatus = !isSmall || noteText().isEmpty() || !m_attempt.foul.empty();
    m_text->setText(isWon ? remember : (hasRoomForStatus ? statusText() : QString()) + noteText());
    const QString allowed = goalBarLine(tr("Allowed:"), engineSentence(challenge.allowedWords()));
    const QString more = QTextDocumentFragment::fromHtml(isWon ? remember : allowed + noteText()).toPlainText();
    m_wordsForClass = (m_goal->text() + QStringLiteral(" · ") + m_moves->text() + u'\n' + more).trimmed();
    m_text->setVisible(!m_text->text().isEmpty());
    setStyleProperty(*this, "won", isWon);
    m_hint->setVisible(!isWon && !challenge.hints.empty());
    m_impossible->setVisible(!isWon && !challenge.isRuleDisabled && !offersToDisableRule());
    m_disable->setVisible(offersToDisableRule());
    m_why->setVisible(isWon);
    m_share->setVisible(isWon && !isSmall);
    m_moves->setVisible(!isSmall);
    m_restart->setVisible(!isSmall || !offersToDisableRule());
    m_others->setVisible(!isSmall);
    m_next->setVisible(isWon);
    // The bar is shown last, or the frame may keep a height that it measured while the bar was half filled.
    layout()->activate();
    show();
}

QString GoalBar::statusText() const {
    const Challenge& challenge = *m_attempt.challenge;
    if (!m_attempt.foul.empty())
        return goalBarLine(tr("This run has a move that does not count, so it cannot win."),
                           engineSentence(m_attempt.foul));
    if (m_shell.mode.layout().isSmall) {
        const QString allowed = tr("Allowed: %1.").arg(engineSentence(challenge.allowedWords()));
        const QString how = m_attempt.moves == 0 ? tr("Touch and hold a card or a link.") : QString();
        return goalBarLine(m_moves->text() + QStringLiteral(" ·"), paragraphText({allowed, how}).trimmed());
    }
    QString advice = tr("Make another move, click Play to let time pass, or click Back to act earlier.");
    if (m_attempt.moves == 0) advice = tr("Right-click a server, a client, or a link to see what you can do to it.");
    else if (m_attempt.moves == challenge.mostMoves)
        advice = tr("No moves are left. Click Play to see what happens, or Undo to take one back.");
    return goalBarLine(tr("Allowed:"), tr("%1. %2").arg(engineSentence(challenge.allowedWords()), advice));
}

QString GoalBar::noteText() const {
    const Challenge& challenge = *m_attempt.challenge;
    if (m_note == Note::Hint && !challenge.hints.empty()) {
        const std::size_t at = (m_hintsShown - 1) % challenge.hints.size();
        QString hint =
            goalBarLine(tr("Hint %1 of %2:").arg(at + 1).arg(challenge.hints.size()), lessonText(challenge.hints[at]));
        if (at + 1 < challenge.hints.size() || !challenge.isImpossible()) return hint;
        return hint + goalBarLine({}, tr("If even that fails, ask yourself whether anything could work."));
    }
    if (m_note != Note::AboutImpossible) return {};
    if (challenge.isImpossible())
        return goalBarLine(tr("Right. This rule prevents it:"),
                           QCoreApplication::translate("Seal", sealInfo(challenge.impossible->rule).sentence)) +
               goalBarLine({}, lessonText(challenge.impossible->reason));
    if (challenge.solution.empty())
        return goalBarLine(tr("Keep trying."), tr("Its author has not marked this challenge as impossible."));
    return goalBarLine(tr("Keep trying."),
                       tr("This challenge comes with a %1-move solution.").arg(challenge.solutionMoves()));
}

}  // namespace zab
