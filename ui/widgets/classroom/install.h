// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view and the phones of a class.
#pragma once

namespace zab {

class Shell;

void installClassroom(Shell& shell);

}  // namespace zab
