// SPDX-License-Identifier: GPL-3.0-or-later
// Two stages need the room of the panels. The desk comes back as it was.
#pragma once

#include <QByteArray>

class QDockWidget;
class QMainWindow;

namespace zab {

class DockLayout;

class TwinRoom {
public:
    TwinRoom(QMainWindow& window, DockLayout& docks) : m_window(window), m_docks(docks) {}

    /// `picture`: the panel that the run is about, which stays; may be null. A panel that is called up later stays too.
    void setMade(bool made, QDockWidget* picture);

private:
    QMainWindow& m_window;
    DockLayout& m_docks;
    QByteArray m_desk;  ///< empty while no room is made
    QDockWidget* m_picture = nullptr;
};

}  // namespace zab
