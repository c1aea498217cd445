// SPDX-License-Identifier: GPL-3.0-or-later
// The search for violations.
#pragma once

namespace zab {

class Shell;

void installHunt(Shell& shell);

}  // namespace zab
