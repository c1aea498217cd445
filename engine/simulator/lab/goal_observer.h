// SPDX-License-Identifier: GPL-3.0-or-later
// How a Lab follows a goal that only a script can state. The observer sees every step and is part of each checkpoint,
// so stepping, playing, seeking and Undo all agree on where the goal was reached.
#pragma once

#include "engine/core/base/types.h"

#include <memory>

namespace zab {

class Lab;
struct Command;

class GoalObserver {
public:
    virtual ~GoalObserver() = default;
    virtual std::shared_ptr<GoalObserver> clone() const = 0;
    /// Called after each step. `command` is nullptr if the step was an input.
    virtual void observe(const Lab& lab, const Command* command) = 0;
    virtual bool isReachedAt(std::int64_t step) const = 0;
    virtual bool hasBeenReached() const = 0;
};

}  // namespace zab
