// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the words of a lesson that speak of a detail which its picture leaves out.
#pragma once

#include "engine/script/language/shown_details.h"
#include "engine/simulator/lab/detail.h"

#include <optional>
#include <string>

namespace zab {

struct HiddenDetail {
    std::string words;
    Detail detail = Detail::Zxids;
};

/// Knows zxids, epochs, and the capitalized names of states and packets, which are the same in both languages.
std::optional<HiddenDetail> hiddenDetailIn(std::string_view text, const ShownDetails& shown);

}  // namespace zab
