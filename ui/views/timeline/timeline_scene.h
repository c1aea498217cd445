// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline as neutral shapes: the overview, the ruler with its flags, and the lanes.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "ui/drawing/scene/shapes.h"
#include "ui/views/timeline/pointing.h"
#include "ui/views/timeline/timeline.h"

#include <optional>

namespace zab {

/// What of a run is looked at, and how.
struct TimelineOptions {
    QSizeF size;
    AxisMeasure measure = AxisMeasure::Compressed;
    double from = 0, span = 30'000;  ///< places of that measure at the left edge, and from there to the right one
    TrafficSet shown = TrafficSet()
                           .set()
                           .reset(static_cast<std::size_t>(TrafficKind::Pings))
                           .reset(static_cast<std::size_t>(TrafficKind::Timers));
    int firstLane = 0;
    RunSpot cursor;
    bool asks = false;                                 ///< at a question: nothing after the cursor is shown
    std::optional<std::pair<RunSpot, RunSpot>> range;  ///< measured; in either order
    std::vector<Bookmark> bookmarks;
    EventId selected = kNoEvent;
    Pointing pointed;
    bool words = false;  ///< things get their names, for tooltips and screen readers
};

/// Where the parts of the picture are, in pixels.
struct TimelineFrame {
    TimelineFrame(const TimelineOptions& options, int laneCount, const Theme& theme);
    double xOf(double place) const { return lanes.left() + (place - from) / span * lanes.width(); }
    double placeAt(double x) const { return from + (x - lanes.left()) / lanes.width() * span; }
    /// Its middle; outside of `lanes` for one that is scrolled away.
    double yOf(int lane) const { return lanes.top() + (lane - firstLane + 0.5) * pitch; }
    bool shows(int lane) const { return lane >= firstLane && lane < firstLane + shownLanes; }

    static constexpr int kLeastLanes = 3;  ///< they come first: without room for them the overview is empty
    QRectF overview, ruler, lanes;
    double from, span;
    int letters = 0;
    double pitch = 0, band = 0;  ///< from lane to lane; the height of a band
    int firstLane = 0, shownLanes = 0;
};

/// The overview's own axis: each stretch between two marks has room by its events, and a long one little more than a
/// short one. O(marks) to make.
class OverviewScale {
public:
    struct Knot {
        double place = 0, x = 0;
        EventId events = 0;
    };
    static constexpr EventId kLong = 5000;  ///< events without a mark: it repeats

    OverviewScale(const Timeline& line, AxisMeasure measure, const QRectF& strip);
    double xOf(double place) const { return map(place, &Knot::place, &Knot::x); }
    double placeAt(double x) const { return map(x, &Knot::x, &Knot::place); }
    const std::vector<Knot>& knots() const { return m_knots; }

private:
    double map(double value, double Knot::*from, double Knot::*to) const;
    std::vector<Knot> m_knots;
};

/// All groups are in `still`. Lines are HitKind::Packet, marks and flags Decision, bands Server or Client; each with
/// its event. The number of shapes depends on the size of the picture, not on that of the run.
StageScene timelineScene(const Timeline& line, const TimelineOptions& options, const Theme& theme);
/// A mark or a flag before the nearest line before a band; nullptr if there is none.
const ShapeGroup* timelineThingAt(const StageScene& scene, QPointF point);

/// "1,204 events · 1 h 12 min"; the time alone where one end has left memory.
QString stretchText(const Timeline& line, RunSpot a, RunSpot b);

}  // namespace zab
