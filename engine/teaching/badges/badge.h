// SPDX-License-Identifier: GPL-3.0-or-later
// An ongoing condition, such as "S5 is down". ui/words/text/verdict_words.h puts it into words.
#pragma once

#include "engine/simulator/trace/verdict.h"

namespace zab {

struct Badge {
    Clause clause;
    /// A violation names the disabled rule, so that nobody mistakes it for ZooKeeper's behavior.
    std::string ruleOff = {};
    bool operator==(const Badge&) const = default;
};

}  // namespace zab
