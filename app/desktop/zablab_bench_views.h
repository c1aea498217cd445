// SPDX-License-Identifier: GPL-3.0-or-later
// How long each view takes to build and paint a frame.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "ui/drawing/theme/theme.h"

#include <QJsonObject>

namespace zab {

/// Returns the timings by view and by kind of run, at 1920x1080. One of the runs takes its trees from `largeTrees`.
QJsonObject benchViews(const Theme& theme, const std::vector<ServerView>& largeTrees, int frames);
/// The figures that benchViews() calls "traffic", by view.
QJsonObject benchViewsUnderTraffic(const Theme& theme, int frames);

/// The chart's share of the All view: finding its values, and painting a frame that has nothing else.
QJsonObject benchChart(const Theme& theme, int frames);

}  // namespace zab
