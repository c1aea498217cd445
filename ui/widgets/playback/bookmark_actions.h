// SPDX-License-Identifier: GPL-3.0-or-later
// Marks and notes on moments of the shown future: setting them, going to them, and showing a note at its moment.
#pragma once

#include "engine/document/branch_info.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>

class QAction;
class QMenu;

namespace zab {

class NoticeBar;

class BookmarkActions : public QObject {
    Q_OBJECT

public:
    /// Its keys count in `window` from the start.
    BookmarkActions(const Workbench& bench, QWidget& window);

    QAction *mark, *note, *next, *previous;  ///< M, Shift+M, J, Shift+J
    QMenu* menu;                             ///< these, and all marks
    NoticeBar* bar;                          ///< for below the stage

signals:
    /// For the status line and a screen reader.
    void said(const QString& words);

private:
    const std::vector<Bookmark>& all() const;
    /// nullptr if this moment has none.
    const Bookmark* present() const;
    RunPlace here() const;
    void toggleMark();
    void askForNote();
    void goToNeighbour(bool forward);
    void listMarks();
    void showState();
    void retranslate();

    Workbench m_bench;
    QWidget& m_window;
};

}  // namespace zab
