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
/// Splits the zxid that is pointed at or selected, or else the newest, at the right end of `room`. Returns the x of its
/// left end.
double drawZxidSplit(Canvas& canvas, const ViewInput& in, const std::vector<LogColumn>& columns, const QRectF& room);

}  // namespace zab
