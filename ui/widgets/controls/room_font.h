// SPDX-License-Identifier: GPL-3.0-or-later
// The letters of menus, dialogs and panels that a class sees on the projector.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QFontInfo>
#include <QWidget>

#include <algorithm>

namespace zab {

/// A small screen at a large scale or with large letters: whatever can give way to the stage does.
inline bool isLow(const QWidget& window) { return window.height() < 46 * QFontInfo(QApplication::font()).pixelSize(); }

/// In projector mode `part` and all in it get letters of a fortieth of the height of `window`. `sheet`: further style
/// of its own.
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
