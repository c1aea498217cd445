// SPDX-License-Identifier: GPL-3.0-or-later
// A branch in one line: who leads when, and what has befallen it.
#pragma once

#include "engine/simulator/trace/trace.h"

#include <map>
#include <vector>

namespace zab {

class BranchTrack {
public:
    /// It lasts until the next one begins.
    struct Band {
        enum class Kind : std::uint8_t { NoLeader, Election, Recovery, Led };
        SimTime from;
        Kind kind = Kind::NoLeader;
        std::map<ActorId, Epoch> leaders;  ///< Led: all that were established and have not stepped down
    };

    /// Takes in what is new, also what lies ahead of the present moment; of what has left memory the moments. O(new
    /// events). It has to be the same future each time. `texts`: so many its lesson has.
    void read(const Trace& trace, int texts);

    /// Without what comes after that moment; for looking at, not for reading on.
    BranchTrack upTo(EventId events, SimTime time) const;

    const std::vector<Band>& bands() const { return m_bands; }
    /// Faults, repairs, violations and the last text of the lesson, oldest first.
    const std::vector<Event>& marks() const { return m_marks; }
    /// Where the first thousand silences begin and end.
    const std::vector<SimTime>& silences() const { return m_silences; }

private:
    void take(const Event& e, int texts);
    void setBand(SimTime from);

    std::vector<Band> m_bands{Band()};
    std::vector<Event> m_marks;
    std::vector<SimTime> m_silences;
    std::map<ActorId, ServerState> m_running;
    std::map<ActorId, Epoch> m_leaders;
    SimTime m_lastHeard;
    EventId m_next = 0;
    int m_texts = 0;
};

}  // namespace zab
