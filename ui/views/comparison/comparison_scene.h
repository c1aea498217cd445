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
        SimTime now, end;  ///< `end` is how far the branch has been played.
        MyIds myIds = {};
    };
    std::array<Side, 2> sides;
    std::optional<SimTime> parting;
};

/// Maps time to pixels. Long waits and the history that both branches share are compressed, so that most of the width
/// goes to what differs.
class ComparisonScale {
public:
    ComparisonScale() = default;
    /// `width` and the font size, `pixels`, are in pixels. Construction is O(n log n) in the number of bands and marks,
    /// and each lookup is O(log n).
    ComparisonScale(const ComparisonTracks& tracks, double width, int pixels);
    double xOf(SimTime time) const;
    SimTime timeAt(double x) const;
    /// The times at which something begins or ends, in ascending order. The scale is linear between two of them.
    const std::vector<SimTime>& knots() const { return m_knots; }

private:
    std::vector<SimTime> m_knots{SimTime()};
    std::vector<double> m_xs{0.0};
};

/// The heights of the two pictures, as multiples of the font size.
inline constexpr double kComparisonAxisHeight = 5.8, kComparisonRowHeight = 1.7;

/// Draws the axis. Each band has bounds and a tooltip. Each mark has bounds, and a target that holds its event and, in
/// `sequence`, its side.
std::vector<ShapeGroup> comparisonAxisScene(const ComparisonTracks& tracks, const ComparisonScale& scale,
                                            const Theme& theme, int pixels);
/// Draws a heading and as many differences as fit, each with its server or client as its target. The result is empty if
/// no difference fits.
std::vector<ShapeGroup> comparisonRowScene(const std::vector<DifferenceWords>& differences, double width,
                                           const Theme& theme, int pixels);

}  // namespace zab
