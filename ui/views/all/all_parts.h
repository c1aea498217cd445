// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the All view.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/views/roster/roster.h"

namespace zab {

inline constexpr double kAllHeading = 1.9;

Type allHeadingType(const Canvas& canvas);
/// Draws a heading at the top of `area`. A click on its title opens `view`.
void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title,
                    const QString& remark = {});

/// Draws each server's queue or ballot box, and its ACKs, in that server's row up to `right`.
void drawAllServers(Canvas& canvas, const ViewInput& in, const Roster& roster, double right);
void drawAllZnodes(Canvas& canvas, const ViewInput& in, const QRectF& area);
/// Returns the height that the waiters need in a column of this size, or 0 if the znodes need all of it.
double allWaitersHeight(QSizeF column);
void drawAllWaiters(Canvas& canvas, const ViewInput& in, const QRectF& area);
/// The chart fills `area`. Its title and buttons stay with it, in `footer` or in `area`. Returns the rest of `footer`.
QRectF drawAllChart(Canvas& canvas, const ViewInput& in, QRectF area, QRectF footer);

}  // namespace zab
