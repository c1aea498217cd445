// SPDX-License-Identifier: GPL-3.0-or-later
// Home.
#pragma once

namespace zab {

class Shell;

void installHome(Shell& shell);

}  // namespace zab
