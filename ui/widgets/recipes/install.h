// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view and the CAP view.
#pragma once

namespace zab {

class Shell;

void installRecipes(Shell& shell);

}  // namespace zab
