// SPDX-License-Identifier: GPL-3.0-or-later
// What the engine knows about each view: where its steps end, and which commands it shows best.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/command.h"

namespace zab {

/// `size` must come from stepSizeOf().
bool stopsStepOfView(StepSize size, const Event& e, const Trace& trace);
/// Empty for a command that fits any view, such as a caption or a delayed message.
std::optional<ViewKind> viewOfCommand(const Command& command);

}  // namespace zab
