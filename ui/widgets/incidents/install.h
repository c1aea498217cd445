// SPDX-License-Identifier: GPL-3.0-or-later
// A real ensemble's logs and data directories in the window: opening them, their summary, and their recreation.
#pragma once

namespace zab {

class Shell;

void installIncidents(Shell& shell);

}  // namespace zab
