// SPDX-License-Identifier: GPL-3.0-or-later
// The row above a view that says which rules are switched off, which safety properties are violated, and what
// condition the ensemble is in.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Returns what is left of `area`. A lesson that keeps all rules and properties has no such row.
QRectF drawAlerts(Canvas& canvas, const ViewInput& in, const QRectF& area, bool withBadge = true);
/// At the right end of `line`, for a view that has its own place for the badge.
void drawBadge(Canvas& canvas, const ViewInput& in, const QRectF& line);
/// A low view has no row to spare. Call this after the view is drawn: the badge appears if its corner is blank.
void drawBadgeWithoutRow(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
