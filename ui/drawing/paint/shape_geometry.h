// SPDX-License-Identifier: GPL-3.0-or-later
// Where the parts of a shape lie, for all that draw it: on the screen, on paper, as SVG.
#pragma once

#include "ui/drawing/scene/shapes.h"

#include <QLineF>

namespace zab {

/// Diagonal lines: pen and hatch stay the same at any zoom, unlike Qt's bitmap patterns. Cut by hand and not by a clip
/// path: a part of the picture painted again then equals the whole to the pixel.
QList<QLineF> hatchLines(const Shape& rect);
double hatchWidth(const Shape& rect);

QFont fontOf(const Shape& label);
/// From its first letter to the end of its last.
QLineF baselineOf(const Shape& label);

}  // namespace zab
