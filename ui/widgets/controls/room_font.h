// SPDX-License-Identifier: GPL-3.0-or-later
// These functions size the text of menus, dialogs and panels that a class sees on the projector.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QFontInfo>
#include <QWidget>

#include <algorithm>

namespace zab {

/// Whether the window is short for its font size, so that other widgets should give up room to the cluster view.
inline bool isLow(const QWidget& window) { return window.height() < 46 * QFontInfo(QApplication::font()).pixelSize(); }

/// In projector mode, enlarges the text of `part` and its children to at least a fortieth of the height of `window`.
/// `sheet` holds any other style rules for `part`.
inline void setRoomFont(QWidget& part, const Theme& theme, const QWidget& window, QString sheet = {}) {
    const int usual = QFontInfo(QApplication::font()).pixelSize();
    sheet += QStringLiteral("* { font-size: %1px; }")
                 .arg(theme.projector() ? std::max(usual, (window.height() + 39) / 40) : usual);
    if (sheet != part.styleSheet()) part.setStyleSheet(sheet);
}

/// `part` and all in it get text of this size; 0 takes that back.
inline void setTextPixels(QWidget& part, int pixels) {
    const QString sheet = pixels > 0 ? QStringLiteral("* { font-size: %1px; }").arg(pixels) : QString();
    if (sheet == part.styleSheet()) return;
    part.setStyleSheet(sheet);
    if (pixels > 0) return;
    // Qt leaves the font of a removed style sheet on the viewports of lists.
    for (const auto* list : part.findChildren<QAbstractScrollArea*>()) list->viewport()->setFont(QFont());
}

}  // namespace zab
