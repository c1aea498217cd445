// SPDX-License-Identifier: GPL-3.0-or-later
// Two stages need the room of the panels; in a low window so do the lecturer's strip and a question in large letters. The desk comes back as it was.
#pragma once

#include "ui/widgets/shell/dock_layout.h"

#include <optional>

namespace zab {

class StageRoom {
public:
    StageRoom(QMainWindow& window, DockLayout& docks) : m_window(window), m_docks(docks) {}

    /// `picture`: the panel that the run is about, which stays; may be null. A panel that is called up later stays too.
    void setMade(bool made, QDockWidget* picture);

private:
    QMainWindow& m_window;
    DockLayout& m_docks;
    std::optional<DockLayout::Desk> m_desk;  ///< while room is made
    double m_textScale = 1;
    QDockWidget* m_picture = nullptr;
};

}  // namespace zab
