// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/experiment_spans.h"

#include "engine/script/language/script.h"
#include "engine/simulator/trace/verdict.h"

#include <algorithm>

namespace zab {

// Only the last action of an experiment knows for certain where it began, so the walk goes backward.
std::vector<ExperimentSpan> experimentsOf(const Trace& trace, std::int64_t fromStep) {
    std::vector<ExperimentSpan> spans;
    const std::size_t skipped = trace.actions().partitionPoint([=](const ActionMark& a) { return a.step < fromStep; });
    EventId end = INT64_MAX;
    for (std::size_t left = trace.actions().end(); left > skipped && spans.size() < ExperimentSpan::kMost;) {
        const ActionMark& last = trace.actions()[left - 1];
        if (last.experiment == kNoEvent) break;
        const EventId first = std::max(last.experiment, trace.actions()[skipped].event);
        spans.push_back({first, end});
        end = first;
        left = trace.actionsBefore(end);
    }
    std::ranges::reverse(spans);
    return spans;
}

// Trace::find() does not look ahead, but the moments do.
std::vector<SpanAction> actionsIn(const ExperimentSpan& span, const Trace& trace) {
    const std::size_t first = trace.actionsBefore(span.first);
    const std::size_t end = std::min(trace.actionsBefore(span.end), first + ExperimentSpan::kMostActions);
    const auto& moments = trace.moments();
    std::vector<SpanAction> found;
    for (std::size_t i = first; i < end; ++i) {
        const ActionMark& mark = trace.actions()[i];
        const std::size_t place = moments.partitionPoint([&mark](const Event& e) { return e.id < mark.event; });
        if (place == moments.end() || moments[place].id != mark.event) continue;
        if (const Command* command = trace.command(moments[place])) found.push_back({mark, command});
    }
    return found;
}

EventId openingOf(const ExperimentSpan& span, const Trace& trace) {
    for (const auto& [mark, command] : actionsIn(span, trace))
        if (!std::holds_alternative<ConnectClient>(*command)) return mark.event;
    return span.first;
}

std::vector<const BranchInfo*> runsOfSandbox(const std::vector<BranchInfo>& all, const BranchInfo& shown) {
    std::map<int, int> roots;
    std::map<int, const BranchInfo*> byRoot;
    for (const BranchInfo& branch : all) {
        const int root = roots[branch.id] = branch.parent == BranchInfo::kNone ? branch.id : roots[branch.parent];
        if (branch.deeds.empty() || branch.script->title != shown.script->title) continue;
        if (const BranchInfo*& longest = byRoot[root]; !longest || longest->end <= branch.end) longest = &branch;
    }
    byRoot[roots[shown.id]] = &shown;
    std::vector<const BranchInfo*> runs;
    runs.reserve(byRoot.size());
    for (const BranchInfo& root : all)
        if (const auto run = byRoot.find(root.id); run != byRoot.end()) runs.push_back(run->second);
    return runs;
}

}  // namespace zab
