// SPDX-License-Identifier: GPL-3.0-or-later
// What a step can be about, and which events belong to each topic.
#pragma once

#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

class World;
enum class RuleGroup : std::uint8_t;

/// If several steps would end with the same input, the earliest in this list is told.
enum class StepTopic : std::uint8_t {
    None,
    Alarm,   ///< a violation, an injected fault, a disabled rule, a refusal, or a new membership
    Action,  ///< a command, or a call of a real client
    // An election
    Notice,
    VoteForSelf,
    NewRound,
    Compare,
    Stall,
    Quorum,
    Join,
    Wait,
    NewEpoch,
    Synchronize,
    CatchUp,
    Serve,
    // Clients and their writes
    Expiry,
    Recipe,
    Lookup,
    Registry,
    Committed,
    WatchFired,
    Notified,
    Callback,
    SessionEnd,
    Reply,
    Connection,
    Read,
    Forwarded,
    Proposed,
    FirstReceived,
    Received,
    Acked,
    Counted,
    Applied,
    Countdown,  ///< nothing happens, but a timeout is running out
};

/// Returns nothing for a topic that is not part of an election.
std::optional<ElectionStage> electionStageOf(StepTopic topic);

/// Whether the group's rules apply only when a protocol rule is switched off or a release's defect is switched on.
bool isSwitchedOff(RuleGroup group);

/// One server or client does something that could be a step.
struct StepPart {
    StepTopic topic = StepTopic::None;
    ActorId actor = {};
    std::int64_t key = 0;  ///< tells the steps of a topic apart: a zxid, a candidate, or a kind of event

    bool isLike(const StepPart& other) const { return topic == other.topic && key == other.key; }
    bool operator==(const StepPart&) const = default;
};

/// `world` is the one right after the event's input. Routine traffic has no topic.
StepPart stepPartOf(const Event& e, const Trace& trace, const World& world);

/// Whether a real client has sent a call of its program. Such a call is treated like a command.
bool isRealCall(const Event& e);

/// Whether the leader has planned to send writes to a learner, or to remove some from its log.
bool lacksWrites(const Event& e);

/// Traffic is on, or a client writes by itself.
bool hasSteadyLoad(const World& world);

/// Events that are at most this far apart count as simultaneous. The span covers a few packets and one fsync.
SimTime togetherSpan(const World& world);

/// Plays a copy of the world for as long as other actors do the same as `part`. Returns World::events() after the last
/// of them.
std::uint64_t endOfSameParts(const StepPart& part, const World& world);

}  // namespace zab
