// SPDX-License-Identifier: GPL-3.0-or-later
// One row for each server: the votes that it has heard, and its count against the quorum.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

inline constexpr double kBallotBoxesTop = 3.5, kLowestBallotRow = 1.45;

/// `withCards`: there is no ring, so each row starts with the server's card.
void drawBallotBoxes(Canvas& canvas, const ViewInput& in, const QRectF& area, bool withCards);

}  // namespace zab
