// SPDX-License-Identifier: GPL-3.0-or-later
// A time axis that shortens idle periods. Without it, an election's 200 ms of waiting would dwarf its 4 ms of votes.
#pragma once

#include "engine/core/base/types.h"

#include <algorithm>
#include <vector>

namespace zab {

/// A place on the axis is measured in microseconds, except that every idle period (a silence) counts as kWidth.
/// Converting either way is O(log silences).
class CompressedTime {
public:
    static constexpr double kWidth = 2000;
    struct Silence {
        SimTime from, to;
        double place = 0;  ///< The place of `from` on the axis.
    };

    /// Records that something happened at `time`. Calls must come in order of time.
    void note(SimTime time);
    /// Advances to `time` without recording a silence, for a period whose events are unknown.
    void pass(SimTime time) { m_last = std::max(m_last, time); }
    /// Restores the state from when last() returned `time`.
    void rewind(SimTime time);
    SimTime last() const { return m_last; }

    double placeOf(SimTime time) const;
    SimTime timeAt(double place) const;
    const std::vector<Silence>& silences() const { return m_silences; }

private:
    std::vector<Silence> m_silences;
    SimTime m_last;
};

}  // namespace zab
