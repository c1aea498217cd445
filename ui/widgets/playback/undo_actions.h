// SPDX-License-Identifier: GPL-3.0-or-later
// Undo and Redo.
#pragma once

#include "engine/runs/document/branch_info.h"

#include <QObject>

#include <functional>

namespace zab {

class Shell;

/// The edits since the last action. An edit is no action, so the engine's list of actions cannot undo or redo it.
class EditHistory : public QObject {
    Q_OBJECT
public:
    struct Edit {
        std::function<void()> undo, redo;
        BranchInfo shown;  ///< This branch is shown after the edit.
        /// Such an edit can be undone from every example of the lecture. Any other needs its own branch.
        bool isOfLecture = false;
        int shownBefore = BranchInfo::kNone;  ///< note() fills this in.
    };

    explicit EditHistory(Shell& shell);

    void note(Edit edit);
    bool canUndo() const { return !m_done.empty() && isInReach(m_done.back()); }
    void undo();
    /// If actions have been undone since the edit was, Redo brings those back first.
    bool canRedo() const { return !m_undone.empty() && m_undoneActions == 0 && isInReach(m_undone.back()); }
    void redo();
    void noteUndoneActions(int more) { m_undoneActions += m_undone.empty() ? 0 : more; }

private:
    bool isInReach(const Edit& edit) const;

    Shell& m_shell;
    std::vector<Edit> m_done, m_undone;
    int m_undoneActions = 0;
};

void addUndoActions(Shell& shell);

}  // namespace zab
