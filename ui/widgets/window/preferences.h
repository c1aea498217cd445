// SPDX-License-Identifier: GPL-3.0-or-later
// Text size, theme and language.
#pragma once

namespace zab {

class Shell;

void installPreferences(Shell& shell);

}  // namespace zab
