// SPDX-License-Identifier: GPL-3.0-or-later
// Texts that ZabLab generates for a script are worded once, in the language that is selected at that time.
#pragma once

#include "engine/core/base/phrase.h"

#include <functional>
#include <string>

namespace zab {

struct Command;

/// Puts a phrase into words, as `english` does, and may be called from any thread. The argument of say::lessonText is a
/// lesson's text, and that of say::lineInWords is a line of a script.
using Wording = std::function<std::string(const Phrase&)>;
/// Names a command inside such a text: "S5 crashed". If it returns nothing, the text shows the command's line.
using CommandWording = std::function<std::string(const Command&)>;

}  // namespace zab
