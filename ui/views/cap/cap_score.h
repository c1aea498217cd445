// SPDX-License-Identifier: GPL-3.0-or-later
// The count of the replies: a row for each side of the partition, with a bar for each registry.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The sides that have a row, from the top. See LookupTally::side.
std::vector<std::uint32_t> capScoreRows(const LookupScore& score);
/// Draws the line that says which lookups the bars count, and what C, A and P mean.
void drawCapPeriod(Canvas& canvas, const ViewInput& in, const QRectF& line, const QString& hidden);
void drawCapScoreRow(Canvas& canvas, const ViewInput& in, std::uint32_t side, const QRectF& row);

}  // namespace zab
