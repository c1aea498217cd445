// SPDX-License-Identifier: GPL-3.0-or-later
// Who is behind a command, which decides how much weight a narration gives it.
#pragma once

#include "engine/simulator/world/command.h"

namespace zab {

enum class CommandSource : std::uint8_t {
    Lecturer,  ///< a fault, its repair, the end of a client
    Caller,    ///< a client makes one call
    Client,    ///< a client connects, plays a recipe or a load
};
/// The lecturer, if the trace does not know the command.
CommandSource sourceOfCommand(const Command* command);

}  // namespace zab
