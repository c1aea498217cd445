// SPDX-License-Identifier: GPL-3.0-or-later
// Undo and Redo.
#pragma once

namespace zab {

class Shell;

void addUndoActions(Shell& shell);

}  // namespace zab
