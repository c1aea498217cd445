// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/stage_room.h"

#include <QDockWidget>

#include <utility>

namespace zab {

void StageRoom::setMade(bool made, QDockWidget* picture) {
    constexpr int kLettersForTree = 115;
    if (made == m_desk.has_value() && (!made || (picture == m_picture && m_textScale == m_docks.textScale()))) return;
    m_textScale = m_docks.textScale();
    m_picture = picture;
    if (!made) {
        m_docks.restore(*std::exchange(m_desk, {}));
        if (picture) m_docks.bringForward(picture);
        return;
    }
    if (!m_desk) m_desk = m_docks.desk();
    const bool wide = m_window.width() >= kLettersForTree * m_window.fontInfo().pixelSize();
    for (QDockWidget* dock : m_docks.all())
        if (!dock->isFloating()) dock->setVisible((dock == picture && !m_docks.isSmall()) || (wide && dock->objectName() == QLatin1String("futureDock")));
}

}  // namespace zab
