// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a script's story ends where its run ends.
#pragma once

#include "engine/script/language/script.h"

namespace zab {

/// The line of the first command or run after its last text. 0 if there is none, or if it has no text.
int lineAfterLastText(const Script& script);

}  // namespace zab
