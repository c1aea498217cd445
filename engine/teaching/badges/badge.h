// SPDX-License-Identifier: GPL-3.0-or-later
// A standing condition, such as "S5 is down". ui/words/text/verdict_words.h says it.
#pragma once

#include "engine/simulator/trace/verdict.h"

namespace zab {

struct Badge {
    Clause clause;
    std::string ruleOff = {};  ///< of a violation: nobody must take it for what ZooKeeper does
    bool operator==(const Badge&) const = default;
};

}  // namespace zab
