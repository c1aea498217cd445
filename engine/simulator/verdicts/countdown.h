// SPDX-License-Identifier: GPL-3.0-or-later
// The timeouts that are really running out, because nothing that would reset them can arrive.
#pragma once

#include "engine/core/base/types.h"

#include <vector>

namespace zab {

class World;

struct Countdown {
    enum class Kind : std::uint8_t {
        GivesUpOnLeader,  ///< a learner hears nothing from `peer` (syncLimit, or initLimit while it joins)
        StepsDown,        ///< a leader hears from no quorum (syncLimit)
        StopsWaiting,     ///< an elected leader cannot gather a quorum (initLimit)
        GivesUpOnServer,  ///< a client hears nothing from `peer`
        SessionExpires,   ///< the leader `peer` hears nothing of a client
    };
    Kind kind = Kind::GivesUpOnLeader;
    ActorId owner = {}, peer = {};
    SimTime start = {}, deadline = {};  ///< start < deadline
    bool operator==(const Countdown&) const = default;
};

/// Returns the countdowns, earliest deadline first. O((servers² + pending inputs) × (servers + clients in trouble)).
std::vector<Countdown> countdownsOf(const World& world);

}  // namespace zab
