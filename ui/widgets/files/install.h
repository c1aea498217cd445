// SPDX-License-Identifier: GPL-3.0-or-later
// Opening, saving, sharing and exporting.
#pragma once

namespace zab {

class Shell;

void installFiles(Shell& shell);

}  // namespace zab
