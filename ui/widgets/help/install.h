// SPDX-License-Identifier: GPL-3.0-or-later
// Search, the FAQ, the reference and the key list.
#pragma once

namespace zab {

class Shell;

void installHelp(Shell& shell);

}  // namespace zab
