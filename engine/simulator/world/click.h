// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of a script that a click in a view can stand in for.
#pragma once

namespace zab {

struct Command;

/// Whether both turn the same server or client off or on, or cut or heal the same links. How much a crash loses does
/// not count, because a power button offers no choice.
bool isSameClick(const Command& a, const Command& b);
inline bool isClickable(const Command& command) { return isSameClick(command, command); }

}  // namespace zab
