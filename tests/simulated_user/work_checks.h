// SPDX-License-Identifier: GPL-3.0-or-later
// The user's work disappears only through an edit of that very thing. Undo, a file and the journal bring it back.
#pragma once

#include "tests/simulated_user/gesture.h"
#include "tests/simulated_user/work.h"

#include <QObject>

namespace zab::tests {

class Computer;

class WorkChecks : public QObject {
public:
    explicit WorkChecks(const Computer& computer) : m_computer(computer) {}

    void watchNewWindow();
    void noteGesture(const Gesture& gesture);
    /// Judges all gestures since the last look, unless the engine has yet to answer them. If `hasRested`, the window
    /// has had the time for all that it puts off.
    void look(bool hasRested);

private:
    struct State {
        Work work;
        QString actions = {};  ///< of the shown branch
        std::size_t actionCount = 0;
        int branch = 0;
        std::int64_t step = 0;
        QString point = {};  ///< This is empty while the run plays.
        QString sight = {};  ///< This is what a file brings back besides. It is empty unless the window has rested.
        QString parts = {};  ///< This is the same, as the parts of the window have it while the run is shown.
        QString places = {};
        std::uint64_t run = 0;
    };
    /// This is what the user has done since the last look.
    struct Doings {
        int gestures = 0;
        std::set<QString> actions = {};
        std::optional<int> chosenStop = {};  ///< in the lecture's list
        std::optional<std::int64_t> votedAt = {};
        QString savedAs = {};
        bool hasReplaced = false, hasDiscarded = false, hasDragged = false, undoesEdit = false, hasMessage = false;
        bool hadOffer = false, hasCommanded = false;
    };
    struct Change {
        State before, after;
        bool isEdit = false;
        bool isOfLecture = false;  ///< Such an edit can be undone from each of the lecture's examples.
    };

    State state(bool hasRested) const;
    bool did(const char* action) const { return m_done.actions.contains(action); }
    bool isSingle() const { return m_done.gestures == 1; }
    void noteChosenRow(const Gesture& gesture);
    void noteDeletion(const Gesture& gesture, const QWidget& front);
    void checkTexts(const State& now) const;
    void checkLecture(const State& now) const;
    void checkListEdit(const State& now) const;
    void checkVotes(const State& now);
    void checkUndo(const State& now);
    void checkRedo(const State& now);
    void noteChange(const State& now);
    void checkReplacement(const State& now);
    void checkSaving(const State& now, bool hasRested);

    const Computer& m_computer;
    std::optional<State> m_last, m_killed;
    Doings m_done;
    std::set<QString> m_editable;  ///< The open dialog has offered these texts for editing.
    bool m_isRowHeld = false, m_hasNewFileState = false;
    std::vector<Change> m_undoable, m_redoable;
    std::map<QString, State> m_files;
    std::optional<QStringList> m_saved;  ///< These are the branches in the document's file, if they are known.
    std::map<QString, std::vector<int>> m_claimVotes;
    QString m_lastClaim;
};

}  // namespace zab::tests
