// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a script's captions keep up with its run.
#pragma once

#include "engine/script/language/script.h"

namespace zab {

/// Returns the line of the first command or `run` after the last caption, or 0 if there is none or the script has no
/// captions.
int lineAfterLastText(const Script& script);

/// A class loses the thread after more presses of Next than this between two captions.
inline constexpr int kMostPressesWithoutText = 20;

/// Returns the lines of the captions that take more than kMostPressesWithoutText presses to reach. Going from a
/// question to its answer counts as one press. This plays the script once.
std::vector<int> linesOfLateTexts(const Script& script);

}  // namespace zab
