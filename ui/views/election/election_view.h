// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view: who votes for whom, how a server compares two votes, and what each ballot box holds.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawElection(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
