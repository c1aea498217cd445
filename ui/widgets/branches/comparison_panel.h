// SPDX-License-Identifier: GPL-3.0-or-later
// The panel of a comparison: what differs now, the time axis of both branches, and the ways along it.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QPointer>
#include <QWidget>

class QToolButton;
class QTreeWidget;

namespace zab {

class Actions;
class ComparisonAxis;

class ComparisonPanel : public QWidget {
    Q_OBJECT

public:
    ComparisonPanel(const Workbench& bench, Actions& actions);

    /// Opens the list of all differences, which stays open and follows the run.
    void openList();

private:
    class Row;
    void refresh();
    void fillList();

    Workbench m_bench;
    Actions& m_actions;
    Row* m_row;
    ComparisonAxis* m_axis;
    QToolButton *m_all, *m_alignment;
    QPointer<QTreeWidget> m_list;  ///< of all differences, while it is open
};

}  // namespace zab
