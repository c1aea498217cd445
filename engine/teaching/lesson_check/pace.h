// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a script's captions keep up with its run.
#pragma once

#include "engine/script/language/script.h"

namespace zab {

/// The line of the first command or run after its last text. 0 if there is none, or if it has no text.
int lineAfterLastText(const Script& script);

/// A class follows so many presses of Next from one caption to the next.
inline constexpr int kMostPressesWithoutText = 20;

/// The lines of the texts that Next takes more presses to reach. The way from a question to its answer takes one. Costs
/// a play.
std::vector<int> linesOfLateTexts(const Script& script);

}  // namespace zab
