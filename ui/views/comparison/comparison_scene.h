// SPDX-License-Identifier: GPL-3.0-or-later
// The pictures below two branches: what differs, and one axis with a track for each.
#pragma once

#include "ui/drawing/scene/shapes.h"
#include "ui/words/comparison/branch_track.h"
#include "ui/words/text/difference_words.h"

#include <array>
#include <optional>

namespace zab {

struct ComparisonTracks {
    struct Side {
        BranchTrack track;
        SimTime now, end;  ///< `end`: so far it has been played
        MyIds myIds = {};
    };
    std::array<Side, 2> sides;
    std::optional<SimTime> parting;
};

/// Time as pixels. Waiting takes hardly more room than a burst of packets, and the common past leaves most of it to
/// what differs.
class ComparisonScale {
public:
    ComparisonScale() = default;
    /// For a picture of that width with letters of so many pixels. O(n log n) in bands and marks; the questions are
    /// O(log n).
    ComparisonScale(const ComparisonTracks& tracks, double width, int pixels);
    double xOf(SimTime time) const;
    SimTime timeAt(double x) const;
    /// Where something begins or ends, ascending; between two of them time is even.
    const std::vector<SimTime>& knots() const { return m_knots; }

private:
    std::vector<SimTime> m_knots{SimTime()};
    std::vector<double> m_xs{0.0};
};

/// Heights of the two pictures, in sizes of their letters.
inline constexpr double kComparisonAxisHeight = 5.8, kComparisonRowHeight = 1.7;

/// Bands have bounds and a tip. Marks have bounds, and in their target the side as `sequence` and the event.
std::vector<ShapeGroup> comparisonAxisScene(const ComparisonTracks& tracks, const ComparisonScale& scale,
                                            const Theme& theme, int pixels);
/// A heading, and as many of the first differences as have room, each with its server or client as its target. Empty if
/// none has.
std::vector<ShapeGroup> comparisonRowScene(const std::vector<DifferenceWords>& differences, double width,
                                           const Theme& theme, int pixels);

}  // namespace zab
