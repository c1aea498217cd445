// SPDX-License-Identifier: GPL-3.0-or-later
// The outcome of an action, as data. engine/simulator/verdicts computes it, and ui/words/text puts it into words.
#pragma once

#include "engine/core/base/event.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/quorum.h"

#include <string>
#include <variant>
#include <vector>

namespace zab {

/// The list is engine/simulator/verdicts/clauses_list.h.
enum class ClauseId : std::uint16_t;

/// One fact that can be checked against the run. It becomes one sentence.
struct Clause {
    /// A string is a path or a znode's data: a user's text.
    using Value = std::variant<ActorId, ServerSet, Zxid, SimTime, int, ErrorCode, std::string, MessageType>;

    ClauseId id{};
    std::vector<Value> values = {};  ///< for %1, %2, ...
    std::vector<Clause> tail = {};   ///< at most one clause that continues the sentence, usually with the reason
    bool operator==(const Clause&) const = default;
    bool isSameFact(const Clause& other) const { return id == other.id && values == other.values; }
};

struct Verdict {
    enum class Topic : std::uint8_t { Ensemble, Leadership, Write, Recovery, Znode, Lock, Lookup };

    EventId event = kNoEvent;           ///< the last event of the input that decided it
    std::vector<EventId> actions = {};  ///< the Command events that it is about
    std::vector<Clause> clauses = {};   ///< one or two, the most important first
    Topic topic = Topic::Ensemble;
    ActorId actor = {};      ///< whom the first clause is about, if anyone
    Zxid zxid = {};          ///< the write that it is about, if any
    bool isStuck = false;    ///< a request cannot go on; another verdict follows when it ends
    bool isResult = false;   ///< the last actions have had all their effects, and this is their result
    bool isRoutine = false;  ///< the last actions simply succeeded, or tidied up after a fault
    std::int64_t step = 0;   ///< Lab::step() when it was reached
    SimTime time = {};
    bool operator==(const Verdict&) const = default;
};

}  // namespace zab
