// SPDX-License-Identifier: GPL-3.0-or-later
// The outline of the lecture, and all that can be done to its stops.
#pragma once

#include "engine/runs/document/outline.h"

#include <QWidget>

class QListWidget;

namespace zab {

class FrameButton;
class Shell;

/// The list is hidden while the lecture has no stop.
class LectureList : public QWidget {
    Q_OBJECT
public:
    explicit LectureList(Shell& shell);

protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addActions();
    void follow();
    void showRows();
    void drop(const QMouseEvent& release);
    /// An edit acts on the highlighted row. While the list is out of sight, it acts on the stop on the screen.
    std::optional<std::size_t> currentRow() const;
    const LectureStop* current() const;
    const BranchInfo& runOf(const LectureStop& stop) const;
    void store(const LectureOutline& edited);
    void addBuiltIns();
    void edit();
    void move(std::size_t from, std::size_t to);
    void remove();
    void deleteExample();
    void sayEdited(const QString& text);

    Shell& m_shell;
    QListWidget* m_list;
    FrameButton* m_edit;
    LectureOutline m_rows;
    std::optional<LectureStop> m_reached;
    int m_pressed = -1;  ///< The left button has gone down on this row.
};

}  // namespace zab
