// SPDX-License-Identifier: GPL-3.0-or-later
// What a program must do differently with its windows on Wayland.
#pragma once

#include <QGuiApplication>
#include <QWidget>

namespace zab {

/// Wayland neither tells a program where its windows are, nor lets it move them.
inline bool isWayland() { return QGuiApplication::platformName().startsWith(QLatin1String("wayland")); }

/// Weston ends a Qt 6.4 program whose visible window leaves full screen, so on Wayland the window is hidden meanwhile.
inline void leaveFullScreen(QWidget& window, Qt::WindowStates states) {
    const bool hides = isWayland() && window.isVisible();
    if (hides) window.hide();
    window.setWindowState(states);
    if (hides) window.show();
}

}  // namespace zab
