// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture as a row of experiments, for Play, the slider and the exports.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/simulator/trace/trace.h"

namespace zab {

struct ExperimentSpan {
    static constexpr std::size_t kMost = 1000, kMostActions = 200;

    EventId first = kNoEvent;  ///< its first action
    EventId end = INT64_MAX;   ///< the first action of the next experiment
    bool operator==(const ExperimentSpan&) const = default;
};

/// The newest ExperimentSpan::kMost, oldest first, including those that lie ahead. Actions before `fromStep` belong
/// to none of them. O(experiments * log actions).
std::vector<ExperimentSpan> experimentsOf(const Trace& trace, std::int64_t fromStep = 0);

struct SpanAction {
    ActionMark mark;
    const Command* command = nullptr;  ///< It lives as long as the trace.
};
/// The first ExperimentSpan::kMostActions.
std::vector<SpanAction> actionsIn(const ExperimentSpan& span, const Trace& trace);

/// The action after which it is the present experiment. Clients that connect before that could still belong to another.
EventId openingOf(const ExperimentSpan& span, const Trace& trace);

/// New experiment begins a tree of branches of its own. This gives one branch of each such tree that has actions,
/// in the order of `all`: `shown` for its own tree, and the longest for each other one. `all` has parents first.
std::vector<const BranchInfo*> runsOfSandbox(const std::vector<BranchInfo>& all, const BranchInfo& shown);

}  // namespace zab
