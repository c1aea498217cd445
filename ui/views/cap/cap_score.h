// SPDX-License-Identifier: GPL-3.0-or-later
// The result of the contest: an availability bar and a staleness bar for each registry.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Which lookups the bars count.
void drawCapPeriod(Canvas& canvas, const ViewInput& in, const QRectF& line, const QString& hidden);
void drawCapBars(Canvas& canvas, const ViewInput& in, Registry registry, const QRectF& area);

}  // namespace zab
