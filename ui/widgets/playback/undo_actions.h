// SPDX-License-Identifier: GPL-3.0-or-later
// Undo and Redo.
#pragma once

namespace zab {

class Shell;

/// While the message of this owner is shown, Undo runs its offer, and leaves the last action alone.
inline constexpr const char* kEditMessage = "edit";

void addUndoActions(Shell& shell);

}  // namespace zab
