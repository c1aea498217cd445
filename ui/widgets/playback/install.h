// SPDX-License-Identifier: GPL-3.0-or-later
// Play and step, the caption bar, and bookmarks.
#pragma once

namespace zab {

class Shell;

void installPlayback(Shell& shell);

}  // namespace zab
