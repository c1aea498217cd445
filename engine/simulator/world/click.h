// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of a script that a click in a view, or a typed line, can stand in for.
#pragma once

#include "engine/core/base/types.h"

namespace zab {

struct Command;

/// Whether both turn the same server or client off or on, or cut or heal the same links. How much a crash loses does
/// not count, because a power button offers no choice.
bool isSameClick(const Command& a, const Command& b);
/// Returns the client in whose zkCli one could type the command, or 0 if it is none of zkCli's everyday requests.
ClientId typistOf(const Command& command);
inline bool canBeInvited(const Command& command) { return isSameClick(command, command) || typistOf(command); }

}  // namespace zab
