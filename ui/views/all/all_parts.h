// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the All view.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/views/kit/parts.h"

namespace zab {

inline constexpr double kAllHeading = 1.9;

Type allHeadingType(const Canvas& canvas);
/// At the top of `area`. A click on the title opens that view.
void drawAllHeading(Canvas& canvas, const QRectF& area, ViewKind view, const QString& title,
                    const QString& remark = {});

/// A row for each server: its vote, its card, its queue or ballot box, and its ACKs.
void drawAllServers(Canvas& canvas, const ViewInput& in, const QRectF& area);
void drawAllZnodes(Canvas& canvas, const ViewInput& in, const QRectF& area);
void drawAllWaiters(Canvas& canvas, const ViewInput& in, const QRectF& area);
void drawAllChart(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
