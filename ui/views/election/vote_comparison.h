// SPDX-License-Identifier: GPL-3.0-or-later
// How a server has compared two votes, field by field, or why it compares none.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawVoteComparison(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
