// SPDX-License-Identifier: GPL-3.0-or-later
// This panel shows the tree of branches. Each branch is listed under its parent, in the order of branching.
#pragma once

#include "engine/runtime/host/batch.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

class QLabel;
class QTreeWidget;
class QTreeWidgetItem;

namespace zab {

class Actions;
class BranchActions;

class BranchesPanel : public Card {
    Q_OBJECT

public:
    /// `lecture` is shown beside the branches.
    BranchesPanel(const Workbench& bench, BranchActions& actions, Actions& menus, QWidget* lecture);

protected:
    void retranslate() final { showRows(); }
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void follow();
    void showRows();
    void addBranchesOf(int parent, QTreeWidgetItem& row);
    void openMenu();
    int current() const;

    Workbench m_bench;
    BranchActions& m_actions;
    QTreeWidget* m_tree;
    QLabel* m_hint;
    std::vector<BranchInfo> m_branches;  ///< as the rows show them
    int m_shown = BranchInfo::kNone, m_beside = BranchInfo::kNone;
};

}  // namespace zab
