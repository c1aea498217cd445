// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/told_step.h"

#include "engine/simulator/lab/step_tracker.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/explain/what_changed.h"

#include <algorithm>

namespace zab {
namespace {

bool isTopicAmong(StepTopic topic, std::initializer_list<StepTopic> topics) {
    return std::ranges::count(topics, topic) > 0;
}

/// Next goes from a waiter's watch straight to what the waiter does about it. Play has time for the notification too.
void tellOfNotification(StepSubject& step, const Trace& trace) {
    if (step.topic != StepTopic::WatchFired || step.verdict != kNoEvent || step.actors.size() != 1) return;
    const Event* notified =
        trace.newest({{EventKind::ClientWatchEvent}, step.actors.front(), trace.size(), step.event});
    if (!notified || fields::Watch{{*notified}}.type() == WatchEventType::None) return;
    step.topic = StepTopic::Notified;
    step.event = notified->id;
}

}  // namespace

ToldStep newestStepOf(const PlayedRun& run) {
    const Lab& lab = run.lab;
    ToldStep newest{lab.steps() ? lab.steps()->mainSubject() : lab.subject()};
    if (run.player.narrates()) newest.step.verdict = kNoEvent;  // It could answer the lesson's next question.
    if (!run.player.narrates()) tellOfNotification(newest.step, lab.trace());
    const Verdict* verdict = newest.step.verdict == kNoEvent ? nullptr : lab.trace().verdictAt(newest.step.verdict);
    if (!verdict || !verdict->isResult) return newest;
    if (ExperimentResult now = resultOf(lab); now.clauses != verdict->clauses) newest.result = std::move(now.clauses);
    return newest;
}

bool replacesCaption(const StepSubject& next, const StepSubject& told) {
    using enum StepTopic;
    if (next.verdict != kNoEvent) return next.verdict != told.verdict;
    if (told.verdict != kNoEvent) return next.event > told.verdict;
    if (next.event == told.event) return false;
    switch (next.topic) {
        case Forwarded: return told.topic != Action;
        case FirstReceived:
        case Received: return !isTopicAmong(told.topic, {Proposed, Acked, Committed});
        case Acked:
        case Counted: return !isTopicAmong(told.topic, {Acked, Committed});
        case Applied: return !isTopicAmong(told.topic, {WatchFired, Notified});
        default: return true;
    }
}

}  // namespace zab
