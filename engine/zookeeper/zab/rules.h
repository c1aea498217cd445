// SPDX-License-Identifier: GPL-3.0-or-later
// Every decision of the protocol has a rule: an id, its source in ZooKeeper, and a sentence with operands.
#pragma once

#include "engine/core/base/event.h"

#include <optional>
#include <span>
#include <string_view>

namespace zab {

enum class RuleId : std::uint16_t {
    None,
#include "engine/zookeeper/zab/rule_ids.h"  // CMake writes the ids of rules_list.h there, so that rewording a rule compiles little
    Count_
};

/// What a rule is about. Up to Clients it is ZooKeeper's own protocol, and up to Disk that of its servers among themselves.
enum class RuleGroup : std::uint8_t {
    None,   ///< of RuleId::None alone
    Election, Discovery, Synchronization, Broadcast, Liveness, Disk, Clients,
    Recipes, Network, Eureka, Lookups,
    SwitchedOff,   ///< what servers do without a rule of the protocol (Seal)
    Defects,       ///< what a release did (Defect)
};

/// Where a decision can be read.
struct RuleSource {
    enum class Program : std::uint8_t { ZooKeeper, Curator, Kazoo, Eureka, ZabLab };
    Program program = Program::ZooKeeper;
    std::string_view place = {};  ///< Class.method; empty for a rule that the lab itself made, such as a link that a person cut
    std::string_view kazoo = {};  ///< where kazoo does the same as Curator, if it does
};

struct RuleInfo {
    std::string_view id;        ///< stable name, e.g. "VoteNewerZxidWins"; what `expect rule` in a script takes
    RuleGroup group;
    RuleSource source;
    std::string_view section;   ///< section of the protocol reference, e.g. "2.4"
    const char* sentence;       ///< English, translated with context "Rule"; %1..%6 are the operands in order
    std::span<const Operand> operands;
};

const RuleInfo& ruleInfo(RuleId rule);

}  // namespace zab
