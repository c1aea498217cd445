// SPDX-License-Identifier: GPL-3.0-or-later
// The Traffic button.
#pragma once

namespace zab {

class Shell;

void addTrafficAction(Shell& shell);

}  // namespace zab
