// SPDX-License-Identifier: GPL-3.0-or-later
// What a step can be about, and which events belong to each topic.
#pragma once

#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

class World;
enum class RuleGroup : std::uint8_t;

/// The values rank the topics: if several steps would end with the same input, the smallest value is shown.
enum class StepTopic : std::uint8_t {
    None = 0,
    Alarm = 1,   ///< a violation, an injected fault, a disabled rule, a refusal, or a new membership
    Action = 2,  ///< a command, or a call of a real client
    // An election
    Notice = 3,
    VoteForSelf = 4,
    NewRound = 5,
    Compare = 6,
    Stall = 7,
    Quorum = 8,
    Join = 9,
    Wait = 10,
    NewEpoch = 11,
    Synchronize = 12,
    CatchUp = 13,
    Serve = 14,
    // Clients and their writes
    Expiry = 15,
    Recipe = 16,
    Lookup = 17,
    Registry = 18,
    Committed = 19,
    WatchFired = 20,
    Notified = 21,
    Callback = 22,
    SessionEnd = 23,
    Reply = 24,
    Connection = 25,
    Read = 26,
    Forwarded = 27,
    Proposed = 28,
    FirstReceived = 29,
    Received = 30,
    Acked = 31,
    Counted = 32,
    Applied = 33,
    Countdown = 34,  ///< nothing happens, but a timeout is running out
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
