// SPDX-License-Identifier: GPL-3.0-or-later
// Texts that the lab writes into a script by itself are put into words once, in the language of that moment.
#pragma once

#include "engine/core/base/phrase.h"

#include <functional>
#include <string>

namespace zab {

/// `english` is one. It may be called in any thread. say::lessonText has a text of a lesson as its part,
/// say::lineInWords a line of the language.
using Wording = std::function<std::string(const Phrase&)>;

}  // namespace zab
