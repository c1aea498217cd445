// SPDX-License-Identifier: GPL-3.0-or-later
// What the last step was about. The caption, the heading, the highlight and the Auto view all read this one value.
#pragma once

#include "engine/core/base/types.h"
#include "engine/simulator/lab/view_kind.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace zab {

/// The list is in step_topics.h.
enum class StepTopic : std::uint8_t;

/// The values rank the stages in the order in which an election passes through them.
enum class ElectionStage : std::uint8_t {
    Notice = 0,
    VoteForSelf = 1,
    Compare = 2,
    Quorum = 3,
    Wait = 4,
    NewEpoch = 5,
    Synchronize = 6,
    Serve = 7,
};
constexpr int kElectionStages = static_cast<int>(ElectionStage::Serve) + 1;

/// How far the election of the newest election step has come.
struct ElectionProgress {
    std::optional<ElectionStage> stage = {};  ///< none before the first server starts
    ServerId candidate = {};                  ///< the favored candidate, from the Compare stage on
    int attempt = 1;                          ///< above 1 if the servers have had to start again
    bool isStalled = false;                   ///< the servers have waited for a quorum without success
    bool isJoin = false;                      ///< the servers have found a leader that was already elected

    bool skips(ElectionStage other) const {
        using enum ElectionStage;
        return isJoin && (other == Compare || other == Wait || other == NewEpoch);
    }
    bool hasPassed(ElectionStage other) const { return stage && other < *stage && !skips(other); }
    bool operator==(const ElectionProgress&) const = default;
};

struct StepSubject {
    StepTopic topic{};
    EventId event = kNoEvent;          ///< one of the events that the step sums up
    std::vector<ActorId> actors = {};  ///< the servers or clients that took the step, sorted by id
    EventId first = 0;                 ///< the first event after the previous step
    std::int64_t end = 0;              ///< Lab::step() at its end
    EventId verdict = kNoEvent;        ///< the key for Trace::verdictAt(); the verdict may come after `end`
    ViewKind view = ViewKind::Overview;
    ElectionProgress election = {};
    bool isOfElection = false;  ///< this step is the stage that `election` names
    bool isDetail = false;      ///< one vote, packet or event, because the user has chosen such small steps
    bool isOver = false;        ///< the picture no longer shows the event, so nothing is highlighted
    bool isOfStartUp = false;   ///< the step is part of the first election, before the servers start to serve
    bool isOfLoad = false;      ///< the step is one of a steady load, which nobody has asked to see
    int repeats = 0;            ///< steps like this one since the last caption, fault or repair
    std::optional<ViewKind> viewOfVerdict = {};  ///< shows the verdict's subject, if `view` does not

    ViewKind shownView() const { return verdict == kNoEvent ? view : viewOfVerdict.value_or(view); }
    bool has(ActorId actor) const { return std::ranges::find(actors, actor) != actors.end(); }
    bool operator==(const StepSubject&) const = default;
};

}  // namespace zab
