// SPDX-License-Identifier: GPL-3.0-or-later
// A write or a znode that the caption names is always drawn. If its view has no place for it, it gets a tag at the
// edge.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Call this after all else. Each tag takes the first blank place in `lines`, from their right ends on.
void drawNamesLeftOut(Canvas& canvas, const ViewInput& in, std::initializer_list<QRectF> lines);

}  // namespace zab
