// SPDX-License-Identifier: GPL-3.0-or-later
// Whose future is on the stage, and the ways between the lesson and the futures of one's own.
#pragma once

#include "ui/widgets/workbench.h"

#include <QWidget>

#include <vector>

class QAction;
class QLabel;
class QMenu;
class QToolButton;

namespace zab {

class Documents;
struct BranchInfo;

/// Hidden while the lesson is shown.
class WhatIf : public QWidget {
    Q_OBJECT

public:
    /// `frame` is drawn in the accent colour while a future of one's own is shown.
    WhatIf(const Workbench& bench, Documents& documents, QWidget& frame);

    QAction* toLesson;  ///< L
    QAction* toOwn;     ///< Shift+L: the future that was shown last
    QMenu* futures;     ///< all that are kept

    /// Of all its words. `room`: the width of its row in sizes of that font; in a narrow one only the way back is shown.
    void setLook(const QFont& font, int room);

protected:
    void changeEvent(QEvent* event) override;

private:
    void showState();
    void fillFutures();
    void goTo(int id);
    static QString nameOf(const BranchInfo& branch);

    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_frame;
    QLabel* m_whose;
    QToolButton* m_back;
    std::vector<QToolButton*> m_deeds;
    int m_lastOwn = 0;
    int m_room = 0;
};

}  // namespace zab
