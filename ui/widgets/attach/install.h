// SPDX-License-Identifier: GPL-3.0-or-later
// Watching a live ensemble: attach, detach, save and replay.
#pragma once

namespace zab {

class Shell;

void installAttach(Shell& shell);

}  // namespace zab
