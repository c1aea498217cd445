// SPDX-License-Identifier: GPL-3.0-or-later
// The symbol of a safety property: a disc with a check mark if it holds, a diamond with a cross if it is violated.
#pragma once

#include "ui/drawing/theme/theme.h"

class QPainter;

namespace zab {

void paintPropertyMark(QPainter& painter, const QRectF& box, bool holds, const Theme& theme);

}  // namespace zab
