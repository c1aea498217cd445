// SPDX-License-Identifier: GPL-3.0-or-later
// A QCustomPlot over simulated time, with round axes, a line at each fault and a measured band for each outage.
#pragma once

#include "ui/drawing/scene/run_chart.h"
#include "ui/drawing/theme/theme.h"

class QCustomPlot;

namespace zab {

QCustomPlot* newRunPlot();

/// Sets both axes and replaces the marks. The plot needs a line of room above it. The caller replots.
void showChartMarks(QCustomPlot& plot, const ChartMarks& marks, double top, int timeTicks, const Theme& theme);

}  // namespace zab
