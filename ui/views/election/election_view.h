// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view: how far the election is, who votes for whom and why, and what each ballot box holds.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawElection(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
