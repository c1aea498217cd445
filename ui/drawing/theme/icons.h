// SPDX-License-Identifier: GPL-3.0-or-later
// Icons by meaning, drawn as line art in resources/icons and painted in the theme's ink.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QIcon>
#include <QPixmap>
#include <QString>

namespace zab {

/// Its SVG, whose ink is "currentColor"; empty if there is no such icon.
QByteArray iconSource(const QString& name);

/// As lines and curves, which a PDF keeps.
void paintIcon(QPainter& painter, const QString& name, const QRectF& box, const QColor& color);

/// The icon `name` ("crash", "crown", ...; see resources/icons) in that colour, `pixels` wide and high in device-independent
/// pixels. Null if there is no such icon.
QPixmap iconPixmap(const QString& name, const QColor& color, double pixels, double devicePixelRatio = 1.0);

/// For actions and menus: normal and disabled in the theme's inks, sharp at every size.
QIcon themedIcon(const QString& name, const Theme& theme);
QIcon themedIcon(const QString& name, const Theme& theme, Ink ink);

/// An icon that has colors of its own, such as "zablab".
QIcon coloredIcon(const QString& name);
/// The same as the value of a style sheet's "image".
QString styleSheetIcon(const QString& name);

}  // namespace zab
