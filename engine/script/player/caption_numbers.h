// SPDX-License-Identifier: GPL-3.0-or-later
// The numbers by which links and command lines name a script's captions. An aside has none of its own, so adding one
// moves no link: "3.1" is the first aside after caption 3.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace zab {

struct Script;

/// Returns the caption's place among all captions, from 1, or nothing if the script has no such number.
std::optional<int> placeOfCaption(const Script& script, std::string_view number);
/// The reverse. It is "0" before the first caption.
std::string numberOfCaption(const Script& script, int place);
/// How many captions are not asides.
int numberedCaptions(const Script& script);

}  // namespace zab
