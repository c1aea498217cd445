// SPDX-License-Identifier: GPL-3.0-or-later
// One log of the Logs view: its entries, its snapshot, and what it lacks.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/logs/log_columns.h"

namespace zab {

/// Where a log is drawn. Copies come from the leader's row, whose middle is at `leaderY`.
struct LogLane {
    double top = 0, height = 0, leaderY = 0;
};
void drawLogCells(Canvas& canvas, const ViewInput& in, const LogRow& row, const std::vector<LogColumn>& columns,
                  const LogLane& lane);
/// Explains the looks of the entries from the right end of `line`, as many as fit.
void drawLogCellLegend(Canvas& canvas, const ViewInput& in, const std::vector<LogRow>& rows, const QRectF& line);

}  // namespace zab
