// SPDX-License-Identifier: GPL-3.0-or-later
// The bar above the view during a challenge: the goal, the moves, hints, and in the end why the user has won.
#pragma once

#include "engine/runtime/host/job.h"
#include "engine/script/language/attempt.h"

#include <QFrame>

class QLabel;

namespace zab {

class FrameButton;
class Shell;

class GoalBar : public QFrame {
    Q_OBJECT
public:
    explicit GoalBar(Shell& shell);

private:
    enum class Note : std::uint8_t { None, Hint, AboutImpossible };

    void addActions();
    void refresh();
    void showAttempt();
    void seekDecidingMoves();
    void showNote(Note note);
    /// These three return rich text.
    QString statusText() const;
    QString noteText() const;
    QString winText() const;
    bool offersToDisableRule() const;

    Shell& m_shell;
    QLabel *m_goal, *m_moves, *m_text;
    FrameButton *m_hint = nullptr, *m_impossible = nullptr, *m_disable = nullptr, *m_share = nullptr, *m_next = nullptr;
    Attempt m_attempt;                      ///< as shown; without a challenge while the bar is hidden
    std::shared_ptr<const Win> m_triedWin;  ///< the one that m_job is for
    std::vector<Answer> m_reasons;          ///< of that win; corrected once the deciding moves are known
    Job m_job{this};
    bool m_isPastWin = false;
    Note m_note = Note::None;
    std::size_t m_hintsShown = 0;
};

}  // namespace zab
