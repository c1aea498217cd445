// SPDX-License-Identifier: GPL-3.0-or-later
// What the Logs view says about all logs at once: the epochs, the commit point, and the two halves of a zxid.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/logs/log_columns.h"

namespace zab {

/// A named band over the columns of each epoch. `lanes` is the area of the rows.
void drawEpochBands(Canvas& canvas, const ViewInput& in, const std::vector<LogColumn>& columns, const QRectF& line,
                    const QRectF& lanes);
/// A line through `lanes` after the newest committed entry, with its label above it in `line`.
void drawCommitPoint(Canvas& canvas, const ViewInput& in, const std::vector<LogColumn>& columns, const QRectF& line,
                     const QRectF& lanes);
/// Returns the zxid that is pointed at or selected, or else the last one of the first running server. Returns nothing
/// unless one is selected, or the class has met zxids in hexadecimal: in a caption, or in a real ensemble.
std::optional<Zxid> zxidToSplit(const ViewInput& in, const std::vector<LogRow>& rows);
/// Draws the zxid in hexadecimal beside its two halves, at the right end of `room`. Returns the x of its left end.
double drawZxidSplit(Canvas& canvas, Zxid zxid, const QRectF& room);

}  // namespace zab
