// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline as neutral shapes: the overview, the ruler with its flags, and the lanes.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "ui/drawing/scene/shapes.h"
#include "ui/views/timeline/pointing.h"
#include "ui/views/timeline/timeline.h"

#include <optional>

namespace zab {

/// Which part of a run the timeline shows, and how.
struct TimelineOptions {
    QSizeF size;
    AxisMeasure measure = AxisMeasure::Compressed;
    double from = 0, span = 30'000;  ///< The place at the left edge and the visible length, in units of `measure`.
    TrafficSet shown = TrafficSet()
                           .set()
                           .reset(static_cast<std::size_t>(TrafficKind::Pings))
                           .reset(static_cast<std::size_t>(TrafficKind::Timers));
    int firstLane = 0;
    RunSpot cursor;
    bool asks = false;                                 ///< at a question: nothing after the cursor is shown
    std::optional<std::pair<RunSpot, RunSpot>> range;  ///< The two ends of the range being measured, in either order.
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
    /// Returns the vertical middle of a lane, which is outside `lanes` if the lane is scrolled out of view.
    double yOf(int lane) const { return lanes.top() + (lane - firstLane + 0.5) * pitch; }
    bool shows(int lane) const { return lane >= firstLane && lane < firstLane + shownLanes; }

    static constexpr int kLeastLanes = 3;  ///< The overview is left out if fewer than this many lanes would fit.
    QRectF overview, ruler, lanes;
    double from, span;
    int letters = 0;
    double pitch = 0, band = 0;  ///< The distance between two lanes, and the height of a band.
    int firstLane = 0, shownLanes = 0;
};

/// The axis of the overview. The stretch between two marks gets room according to its number of events, but a long
/// stretch gets little more than a short one. Construction is O(marks).
class OverviewScale {
public:
    struct Knot {
        double place = 0, x = 0;
        EventId events = 0;
    };
    static constexpr EventId kLong = 5000;  ///< A stretch with this many events and no mark is treated as repetitive.

    OverviewScale(const Timeline& line, AxisMeasure measure, const QRectF& strip);
    double xOf(double place) const { return map(place, &Knot::place, &Knot::x); }
    double placeAt(double x) const { return map(x, &Knot::x, &Knot::place); }
    const std::vector<Knot>& knots() const { return m_knots; }

private:
    double map(double value, double Knot::* from, double Knot::* to) const;
    std::vector<Knot> m_knots;
};

/// All groups are in `still`. Lines are HitKind::Packet, marks and flags Decision, bands Server or Client; each with
/// its event. The number of shapes depends on the size of the picture, not on that of the run.
StageScene timelineScene(const Timeline& line, const TimelineOptions& options, const Theme& theme);
/// Returns what is at `point`, or nullptr. A mark or a flag has priority, then the nearest line, and then a band.
const ShapeGroup* timelineThingAt(const StageScene& scene, QPointF point);

/// "1,204 events · 1 h 12 min"; the time alone where one end has left memory.
QString stretchText(const Timeline& line, RunSpot a, RunSpot b);

}  // namespace zab
