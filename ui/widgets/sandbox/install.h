// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does to an ensemble: requests, faults, set-up and real clients.
#pragma once

namespace zab {

class Shell;

void installSandbox(Shell& shell);

}  // namespace zab
