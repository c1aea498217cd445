// SPDX-License-Identifier: GPL-3.0-or-later
// Whose future is on the stage, and the ways between the lesson and the futures of one's own.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QWidget>

#include <vector>

class QAction;
class QLabel;
class QMenu;
class QToolButton;

namespace zab {

class Documents;
class VariationMenu;
struct BranchInfo;

/// Hidden while the lesson is shown.
class WhatIf : public QWidget {
    Q_OBJECT

public:
    /// `frame` is drawn in the accent colour while a future of one's own is shown.
    WhatIf(const Workbench& bench, Documents& documents, QWidget& frame);

    QAction* toLesson;  ///< L
    QAction* toOwn;     ///< Shift+L: the future that was shown last
    QAction* keep;      ///< K: see subject(); one that is kept already is renamed
    QAction* compare;   ///< D: the shown future beside the one that it has left, and alone again
    QAction* nextAsB;   ///< N: one after the other of the futures that have left another one
    QMenu* futures;     ///< all that there are
    QMenu* menu;        ///< for the menu bar

    // By the id of a branch; one that is gone changes nothing.
    void showAlone(int id);
    /// It becomes B, and the one that it has left A; alone if there is none.
    void showAsB(int id);
    /// Asks for its name and a note.
    void rename(int id);
    /// Asks first if it is kept.
    void prune(int id);

    /// Of all its words. `room`: the width of its row in sizes of that font; in a narrow one only the buttons are shown.
    void setLook(const QFont& font, int room);

signals:
    void kept();

protected:
    void changeEvent(QEvent* event) override;

private:
    void showState();
    void listFutures(QMenu& list, void (WhatIf::*show)(int));
    void makeMenu();
    void retranslate();
    void keepOrRename();
    void toggleComparison();
    void showNextAsB();
    const BranchInfo* find(int id) const;
    /// The shown future; where the lesson is shown, the one beside it.
    int subject() const;
    /// The future that was shown last, else the newest.
    int lastOwn() const;
    /// Where L leads: from a question or a trial to the run of one's own that it has left; else to the lesson.
    int wayBack() const;

    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_frame;
    QLabel* m_whose;
    QToolButton *m_keep, *m_compare, *m_back;
    QAction* m_prune = nullptr;
    QMenu* m_asB = nullptr;
    VariationMenu* m_variations = nullptr;
    std::vector<QToolButton*> m_deeds;
    int m_lastOwn = 0;
    int m_room = 0;
};

}  // namespace zab
