// SPDX-License-Identifier: GPL-3.0-or-later
// What the registries told their clients, judged against the truth: one answer, and the totals of a partition.
#pragma once

#include "engine/core/base/event.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zab {

enum class LookupOutcome : std::uint8_t { Fresh, Stale, Refused, Count_ };

/// An instance that an answer named, or should have named.
struct JudgedInstance {
    enum class Verdict : std::uint8_t { Right, Gone, Unreachable, Missing };
    std::string address;
    Verdict verdict = Verdict::Right;
};

/// One registry's answer to one lookup, as it was judged at that time.
struct LookupAnswer {
    std::int64_t lookup = 0;  ///< the client's number for it
    SimTime time;
    LookupOutcome outcome{};
    RuleId rule{};  ///< where the list came from, or why there was none
    /// By address; null if refused. Shared, because every checkpoint and every view has a copy of the answer.
    std::shared_ptr<const std::vector<JudgedInstance>> instances;
    int failedCalls = 0;
    bool isDone = false;  ///< the client calls no further instance
    std::string reached;  ///< the instance that replied
};

struct LookupCounts {
    std::int64_t fresh = 0, stale = 0, refused = 0;
    std::int64_t answered() const { return fresh + stale; }
    std::int64_t asked() const { return fresh + stale + refused; }
};

/// The lookups of the latest partition, or of the whole run if it has had none.
struct LookupScore {
    std::optional<SimTime> partitioned, healed;
    std::map<std::int32_t, LookupCounts> counts;  ///< by Registry

    LookupCounts of(std::int32_t registry) const {
        const auto found = counts.find(registry);
        return found == counts.end() ? LookupCounts() : found->second;
    }
};

}  // namespace zab
