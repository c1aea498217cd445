// SPDX-License-Identifier: GPL-3.0-or-later
// The bar above the view during a challenge: the goal, the moves, hints, and in the end what to remember.
#pragma once

#include "engine/script/language/attempt.h"

#include <QFrame>

class QBoxLayout;
class QLabel;

namespace zab {

class FrameButton;
class Shell;

class GoalBar : public QFrame {
    Q_OBJECT
public:
    explicit GoalBar(Shell& shell);

    /// Returns the goal, the moves, what is allowed and the present hint as plain text, or nothing outside a challenge.
    QString wordsForClass() const { return m_wordsForClass; }

private:
    enum class Note : std::uint8_t { None, Hint, AboutImpossible };

    void addActions();
    void refresh();
    void showAttempt();
    void showNote(Note note);
    /// These two return rich text.
    QString statusText() const;
    QString noteText() const;
    bool offersToDisableRule() const;

    Shell& m_shell;
    QLabel *m_goal, *m_moves, *m_text;
    FrameButton *m_hint = nullptr, *m_impossible = nullptr, *m_disable = nullptr, *m_why = nullptr, *m_share = nullptr,
                *m_next = nullptr, *m_restart = nullptr, *m_others = nullptr;
    QBoxLayout* m_head = nullptr;
    Attempt m_attempt;  ///< as shown; without a challenge while the bar is hidden
    QString m_wordsForClass;
    Note m_note = Note::None;
    std::size_t m_hintsShown = 0;
};

}  // namespace zab
