// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the All view.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/views/roster/roster.h"

namespace zab {

inline constexpr double kAllHeading = 1.9;

/// Draws a heading at the top of `area`. A click on its title opens `view`.
void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title,
                    const QString& remark = {});

/// Draws the tree above the lock's waiters.
/// Says who has asked for the followed write, and how far it has come. That is in its client's row if the rows are
/// free, and otherwise beside the heading.
void drawFollowedCall(Canvas& canvas, const ViewInput& in, const Roster& roster, bool areRowsFree);
void drawAllApplication(Canvas& canvas, const ViewInput& in, const QRectF& area);
/// The chart fills `area`. Its title and buttons stay with it, in `footer` or in `area`. Returns the rest of `footer`.
QRectF drawAllChart(Canvas& canvas, const ViewInput& in, QRectF area, QRectF footer);

}  // namespace zab
