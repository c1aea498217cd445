// SPDX-License-Identifier: GPL-3.0-or-later
// These actions switch between the lesson and the user's branches, and pin, rename and delete a branch.
#pragma once

#include "ui/widgets/shell/action_spec.h"

#include <QObject>

namespace zab {

class Shell;
struct BranchInfo;

class BranchActions : public QObject {
    Q_OBJECT
public:
    explicit BranchActions(Shell& shell);

    // These functions take a branch id, and do nothing if that branch no longer exists.
    void showAlone(int id);
    /// Compares the branch (side B) with its parent (side A). A branch without a parent is shown alone.
    void showAsB(int id);
    /// Asks for its name and a note.
    void rename(int id);
    /// Asks first if it is pinned.
    void prune(int id);

private:
    void addWays();
    void addComparing();
    void follow();
    bool isOwnAttempt() const;
    QString title() const;
    std::vector<MenuEntry> entries(bool asB);
    std::vector<MenuEntry> actionEntries();
    void pinOrRename();
    void toggleComparison();
    void showNextAsB();
    const BranchInfo* find(int id) const;
    /// Returns the shown branch, or the other side of a comparison if the lesson is the shown side.
    int subject() const;
    bool hasSubject() const;
    /// The branch that was shown last, else the newest.
    int lastOwn() const;
    /// Returns the branch to go back to: the user's run that the shown branch came from, or else the lesson.
    int wayBack() const;
    bool hasWayBack() const;

    Shell& m_shell;
    int m_lastOwn = 0;
};

}  // namespace zab
