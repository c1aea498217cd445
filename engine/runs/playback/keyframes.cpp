// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/keyframes.h"

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/lab/step_tracker.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

/// Nobody could follow the messages of a longer stretch, and replaying it would delay the step.
constexpr EventId kLongestStretch = 4000;

std::vector<Keyframe> keyframesAt(Lab& copy, const std::vector<std::int64_t>& steps) {
    std::vector<Keyframe> keyframes;
    keyframes.reserve(steps.size());
    for (const std::int64_t step : steps) {
        copy.seek(step);
        auto view = std::make_shared<ClusterView>(copy.view());
        // The steps of a steady load would only make the highlight flicker.
        if (copy.steps()) view->subject = copy.steps()->mainSubject();
        keyframes.push_back({std::move(view), copy.trace()});
    }
    return keyframes;
}

}  // namespace

std::vector<std::int64_t> keyframeSteps(const Lab& lab, EventId first) {
    const Trace& trace = lab.trace();
    if (trace.size() - first > kLongestStretch || first < trace.firstKept()) return {};
    std::vector<std::int64_t> moments, beforeHops;
    EventId firstUnseen = first;
    SimTime lastTime = trace.has(first) ? trace.at(first).time : SimTime();
    for (EventId id = first; id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (isNoise(e)) continue;
        const std::int64_t step = lab.stepOf(id);
        // Otherwise, a countdown would vanish with most of its time left.
        const bool endsWait = e.time - std::exchange(lastTime, e.time) > sec(1);
        if (endsWait && step - 1 > (moments.empty() ? lab.stepOf(first) : moments.back())) moments.push_back(step - 1);
        if (e.kind == EventKind::PacketDelivered && e.cause >= firstUnseen && !moments.empty()) {
            beforeHops.push_back(moments.back());
            firstUnseen = id;
        }
        if (step < lab.step() && (moments.empty() || moments.back() != step)) moments.push_back(step);
    }
    if (moments.size() <= kMostKeyframes) return moments;
    const auto lastHops = std::span(beforeHops).last(std::min(beforeHops.size(), kMostKeyframes / 2));
    std::set<std::int64_t> chosen(lastHops.begin(), lastHops.end());
    const std::size_t others = kMostKeyframes - chosen.size();
    for (std::size_t i = 0; i < others; ++i) chosen.insert(moments[i * moments.size() / others]);
    return {chosen.begin(), chosen.end()};
}

std::vector<Keyframe> keyframesSince(const Lab& lab, std::int64_t step, EventId events) {
    constexpr std::int64_t kLargestCopy = 5000;
    if (std::abs(lab.trace().size() - events) > kLongestStretch || lab.world().unsharedEntries() > kLargestCopy)
        return {};
    if (step > lab.step()) {
        Lab copy = lab;
        copy.seek(step);
        return keyframesAt(copy, keyframeSteps(copy, lab.trace().size()));
    }
    const std::vector<std::int64_t> steps = keyframeSteps(lab, events);
    if (steps.empty()) return {};
    Lab copy = lab;
    return keyframesAt(copy, steps);
}

}  // namespace zab
