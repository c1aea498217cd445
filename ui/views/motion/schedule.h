// SPDX-License-Identifier: GPL-3.0-or-later
// The one clock of a motion. It gives each still a time on the screen, in the order of the trace.
#pragma once

#include <cstddef>
#include <vector>

namespace zab {

/// Whatever moves says how much time it needs between two stills. Each still then comes as early as all of that allows.
class Schedule {
public:
    explicit Schedule(std::size_t stills = 0) : m_needs(stills + 1) {}

    /// The end of the motion counts as the still after the last one.
    std::size_t end() const { return m_needs.size() - 1; }
    void require(std::size_t earlier, std::size_t later, double ms);
    /// Call this once, after the last require().
    void settle();

    double msOf(std::size_t still) const { return m_times.at(still); }
    /// Returns the newest still whose time has come.
    std::size_t stillAt(double ms) const;

private:
    struct Need {
        std::size_t earlier = 0;
        double ms = 0;
    };
    std::vector<std::vector<Need>> m_needs;  ///< by the later still
    std::vector<double> m_times;
};

/// A thing takes this long to glide to a new place.
inline constexpr double kGlideMs = 380;

/// Returns the share of a span that has passed, with a soft start and a soft end.
double softShareOf(double ms, double startMs, double lengthMs);

}  // namespace zab
