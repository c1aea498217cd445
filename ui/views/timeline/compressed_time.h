// SPDX-License-Identifier: GPL-3.0-or-later
// Time with the silence taken out: an election is 4 ms of votes and 200 ms of waiting.
#pragma once

#include "engine/core/base/types.h"

#include <algorithm>
#include <vector>

namespace zab {

/// Places are microseconds, of which every silence takes kWidth however long it is. Both directions are O(log
/// silences).
class CompressedTime {
public:
    static constexpr double kWidth = 2000;
    struct Silence {
        SimTime from, to;
        double place = 0;  ///< of `from`
    };

    /// Something happens then; times come in order.
    void note(SimTime time);
    /// Nobody knows what happens until then: it is no silence.
    void pass(SimTime time) { m_last = std::max(m_last, time); }
    /// As it was when last() was that time.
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
