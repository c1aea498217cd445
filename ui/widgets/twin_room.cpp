// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/twin_room.h"

#include "ui/widgets/dock_layout.h"

#include <QDockWidget>

#include <utility>

namespace zab {

void TwinRoom::setMade(bool made, QDockWidget* picture) {
    constexpr int kLettersForTree = 115;
    if (made == !m_desk.isEmpty() && (!made || picture == m_picture)) return;
    m_picture = picture;
    if (!made) {
        m_window.restoreState(std::exchange(m_desk, {}));
        if (picture) m_docks.bringForward(picture);
        return;
    }
    if (m_desk.isEmpty()) m_desk = m_window.saveState();
    const bool wide = m_window.width() >= kLettersForTree * m_window.fontInfo().pixelSize();
    for (QDockWidget* dock : m_docks.all())
        if (!dock->isFloating()) dock->setVisible((dock == picture && !m_docks.isSmall()) || (wide && dock->objectName() == QLatin1String("futureDock")));
}

}  // namespace zab
