// SPDX-License-Identifier: GPL-3.0-or-later
// Texts that the lab writes into a script by itself are put into words once, in the language of that moment.
#pragma once

#include "engine/core/base/phrase.h"

#include <functional>
#include <string>

namespace zab {

struct Command;

/// `english` is one. It may be called in any thread. say::lessonText has a text of a lesson as its part,
/// say::lineInWords a line of the language.
using Wording = std::function<std::string(const Phrase&)>;
/// Names a command inside such a text: "S5 crashed". If it returns nothing, the text shows the command's line.
using CommandWording = std::function<std::string(const Command&)>;

}  // namespace zab
