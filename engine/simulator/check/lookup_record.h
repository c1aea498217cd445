// SPDX-License-Identifier: GPL-3.0-or-later
// The registries' answers to lookups, compared with the truth: single answers, and the totals for a partition.
#pragma once

#include "engine/core/base/event.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zab {

enum class LookupOutcome : std::uint8_t { Fresh, Stale, Refused, Count_ };

/// The outcome, with the cause of a stale list. Only the last four give up consistency or availability.
enum class LookupKind : std::uint8_t {
    Fresh,
    NotExpired,     ///< the servers agree on a list with an instance that is dead or unreachable
    NotRegistered,  ///< the servers agree on a list that lacks an instance
    CutOff,         ///< no server has another list yet, but a change would not reach the client
    OldCopy,        ///< the servers agree on another list by now
    Disputed,       ///< the servers have different lists
    Refused,
};

/// What a kind means for CAP: the list is consistent, it may not be, or the registry was not available.
enum class LookupGrade : std::uint8_t { Agreed, MayBeOld, Refused };
LookupGrade gradeOf(LookupKind kind);

/// An instance that an answer named, or should have named.
struct JudgedInstance {
    enum class Verdict : std::uint8_t { Right, Gone, Unreachable, Missing };
    std::string address;
    Verdict verdict = Verdict::Right;
};

/// One registry's answer to one lookup, as it was judged at that time.
struct LookupAnswer {
    std::int64_t lookup = 0;  ///< the number that the client gave this lookup
    SimTime time;
    LookupOutcome outcome{};
    LookupKind kind{};
    RuleId rule{};  ///< where the list came from, or why there was none
    /// The service's instances by address, followed by any unknown addresses that the answer named. It is null if the
    /// lookup was refused, and shared because every checkpoint and every view has a copy of the answer.
    std::shared_ptr<const std::vector<JudgedInstance>> instances;
    int failedCalls = 0;
    bool isDone = false;  ///< the client calls no further instance
    std::string reached;  ///< the instance that replied
};

/// Counts the answers that one registry gave to the clients on one side of a partition.
struct LookupTally {
    struct Count {
        LookupKind kind{};
        std::int64_t lookups = 0;
    };
    /// One bit is set for each server of the side. It is 0 without a partition, and for clients that are on no server's
    /// side.
    std::uint32_t side = 0;
    std::int32_t registry = 0;
    std::vector<Count> counts = {};  ///< in the order in which the kinds first occurred
    LookupKind newest{};

    std::int64_t lookups() const;
};

/// The counts of a tally that have the same grade as `kind`.
struct LookupShare {
    std::uint32_t side = 0;
    std::uint8_t registry = 0;
    LookupKind kind{};

    /// Packs the share into one number, because a click target holds only numbers.
    std::uint64_t packed() const;
    static LookupShare unpacked(std::uint64_t number);
    bool operator==(const LookupShare&) const = default;
};

/// The lookups of the latest partition, or of the whole run if it has had none.
struct LookupScore {
    std::optional<SimTime> partitioned, healed;
    std::vector<LookupTally> tallies;

    void count(std::uint32_t side, std::int32_t registry, LookupKind kind);
    /// nullptr if there was no such lookup.
    const LookupTally* of(std::uint32_t side, std::int32_t registry) const;
};

}  // namespace zab
