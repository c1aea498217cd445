// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline panel.
#pragma once

namespace zab {

class Shell;

void installTimeline(Shell& shell);

}  // namespace zab
