// SPDX-License-Identifier: GPL-3.0-or-later
// "expect more packets than …": an expectation about the ends of two branches of a file.
#pragma once

#include "engine/core/base/phrase.h"

#include <cstdint>
#include <string>

namespace zab {

struct BranchComparison {
    enum class Subject : std::uint8_t { Leader, Tree, Packets, Commits, CommitTime } subject = Subject::Leader;
    enum class Relation : std::uint8_t { Same, Other, More, Less } relation = Relation::Same;
    std::string other;  ///< the name of that branch
    std::string source;
    int line = 0, column = 1;
};

}  // namespace zab
