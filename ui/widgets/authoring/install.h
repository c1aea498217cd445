// SPDX-License-Identifier: GPL-3.0-or-later
// Making a lesson or a worksheet from a run.
#pragma once

namespace zab {

class Shell;

void installAuthoring(Shell& shell);

}  // namespace zab
