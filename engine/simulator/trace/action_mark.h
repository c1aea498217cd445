// SPDX-License-Identifier: GPL-3.0-or-later
// What the trace remembers of each action, beside its Command event.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

/// The table in engine/simulator/world/command_traits.cpp gives each command its role.
enum class CommandRole : std::uint8_t {
    None,     ///< The command only narrates, or chooses the next input.
    Request,  ///< The command uses the ensemble.
    Fault,
    Repair,
};

struct ActionMark {
    EventId event = kNoEvent;
    std::int64_t step = 0;  ///< the number of steps before the action
    SimTime time = {};
    CommandRole role = CommandRole::None;
    EventId experiment = kNoEvent;  ///< the first action of its experiment, as known when this action was made
    bool operator==(const ActionMark&) const = default;
};

}  // namespace zab
