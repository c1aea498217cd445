// SPDX-License-Identifier: GPL-3.0-or-later
// The ways between the lesson and the user's branches, and pinning, renaming and deleting a branch.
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

    // By the id of a branch; one that is gone changes nothing.
    void showAlone(int id);
    /// It becomes B, and its parent A; alone if it has no parent.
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
    /// The shown branch; where the lesson is shown, the one beside it.
    int subject() const;
    bool hasSubject() const;
    /// The branch that was shown last, else the newest.
    int lastOwn() const;
    /// From a question or a trial, the user's run that it has left; else the lesson.
    int wayBack() const;
    bool hasWayBack() const;

    Shell& m_shell;
    int m_lastOwn = 0;
};

}  // namespace zab
