// SPDX-License-Identifier: GPL-3.0-or-later
// Bookmarks and their notes in the shown branch: setting them, going to them, and showing a note at its place.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "ui/widgets/shell/action_spec.h"

#include <QObject>

namespace zab {

class Shell;

class BookmarkActions : public QObject {
    Q_OBJECT
public:
    explicit BookmarkActions(Shell& shell);

private:
    const std::vector<Bookmark>& all() const;
    /// nullptr if there is none at this step.
    const Bookmark* present() const;
    RunPlace here() const;
    void toggle();
    void askForNote();
    void goToNeighbor(bool forward);
    std::vector<MenuEntry> entries() const;
    void showNote();

    Shell& m_shell;
};

}  // namespace zab
