// SPDX-License-Identifier: GPL-3.0-or-later
// Below two futures: what differs now, their axis, and the ways along it.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QPointer>
#include <QWidget>

class QToolButton;
class QTreeWidget;

namespace zab {

class TwinActions;
class TwinAxis;

class TwinPanel : public QWidget {
    Q_OBJECT

public:
    /// `centre` is the room that it shares with the stages: where that is low, the axis gives way.
    TwinPanel(const Workbench& bench, TwinActions& actions, QWidget& centre);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Row;
    void refresh();
    void openList();
    void fillList();

    Workbench m_bench;
    TwinActions& m_actions;
    QWidget& m_centre;
    Row* m_row;
    TwinAxis* m_axis;
    QWidget* m_lower;
    QToolButton *m_all, *m_alignment;
    QPointer<QTreeWidget> m_list;  ///< of all differences, while it is open
};

}  // namespace zab
