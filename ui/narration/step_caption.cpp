// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/narration/step_caption.h"

#include "engine/real_ensemble/observed/observed_events.h"
#include "engine/runtime/host/batch.h"
#include "engine/simulator/lab/milestone.h"
#include "engine/simulator/lab/step_ends.h"
#include "ui/narration/narrator.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

constexpr EventId kNarrated = 20000;

/// The best of the newest moment from `first` on that has an event of any worth. A command begins a new moment even if
/// the clock stands.
template <class Worth>
const Event* bestOfNewest(const Trace& trace, EventId first, Worth worthOf) {
    const Event* found = nullptr;
    int best = 0;
    for (EventId id = trace.size() - 1; id >= first && (!found || trace.at(id).time == found->time); --id) {
        const Event& e = trace.at(id);
        const int worth = worthOf(e);
        const bool earlierFall =
            worth == best && e.kind == EventKind::Violation;  // of several that fall at once, the first
        if (worth > best || earlierFall) found = &e, best = worth;
        if (e.kind == EventKind::Command) break;
    }
    return found;
}

const Event* newestMilestone(const Trace& trace, EventId first) {
    return bestOfNewest(trace, first, [&](const Event& e) { return isMilestone(trace, e.id) ? importance(e) : 0; });
}

/// A synchronization that has begun may have ended since, which is no key moment of its own.
QString milestoneNow(const Event& milestone, const Trace& trace) {
    for (EventId id = milestone.id; milestone.kind == EventKind::SyncPlanned && id < trace.size(); ++id)
        if (trace.at(id).kind == EventKind::ServerServing && trace.at(id).actor == milestone.peer)
            return QCoreApplication::translate("Milestone", "%1 has caught up with %2 and is serving clients.")
                .arg(actorText(milestone.peer, trace), actorText(milestone.actor, trace));
    return Narrator(trace).sentence(milestone, Voice::Headline);
}

/// By one rule in both branches, whether one is a lesson or not: two sentences are read as a difference.
QString newestHeadline(const Trace& trace) {
    const Event* milestone = newestMilestone(trace, std::max(trace.firstKept(), trace.size() - kNarrated));
    return milestone ? milestoneNow(*milestone, trace) : QString();
}

QString observedCaption(const Trace& trace, StepSize size) {
    const Event* step = real::lastStepOf(trace, size);
    return step ? timeText(step->time, trace) + QStringLiteral("  ") + narrate(*step, trace) : QString();
}

}  // namespace

Narration narrationOf(const Trace& trace) {
    const EventId first = std::max(trace.firstKept(), trace.size() - kNarrated);
    const Event* said = trace.lastMoment(EventKind::Say, trace.size());
    const Event* asked = trace.lastMoment(EventKind::Ask, trace.size());
    Narration n;
    if (asked && (!said || said->id < asked->id)) n.question = said = asked;
    n.latest = bestOfNewest(trace, first, importance);
    EventId end = trace.size();
    while (end > first && isNoise(trace.at(end - 1))) --end;
    if (said && said->id + 1 == end) n.text = said;
    n.milestone = newestMilestone(trace, said ? std::max(first, said->id) : first);
    return n;
}

const Event* focusOf(const Trace& trace, StepSize size) {
    if (trace.observedSince()) {
        const Event* step = real::lastStepOf(trace, size);
        return step && step->time == trace.at(trace.size() - 1).time ? step : nullptr;
    }
    constexpr EventId kLongestStep = 2000;
    const Event* focus = nullptr;
    const Event* fault = trace.lastMoment(EventKind::FaultInjected, trace.size());
    std::optional<SimTime> moment;
    for (EventId id = trace.size() - 1; trace.has(id) && trace.size() - id < kLongestStep; --id) {
        const Event& e = trace.at(id);
        if (isNoise(e)) continue;
        if (isLessonText(e.kind) || e.time != moment.value_or(e.time)) break;
        moment = e.time;
        const bool isBetter = !focus || importance(e) > importance(*focus);
        if (isBetter && importance(e) > 0 && stopsStep(size, e, trace)) focus = &e;
        const bool beginsStep = e.kind == EventKind::PacketDelivered || e.kind == EventKind::FsyncDone;
        // A fault that lets its packet arrive is logged just before the arrival, in the same step.
        const bool isHit = beginsStep && fault && fault->cause == e.cause;
        if (isHit && (!focus || importance(*fault) > importance(*focus))) return fault;
        if (e.kind == EventKind::Command || (focus && beginsStep)) break;
    }
    return focus;
}

QString stepCaptionOf(const Trace& trace, SimTime now, const Progress& progress, StepSize size) {
    if (trace.observedSince()) return observedCaption(trace, size);
    const Narration n = narrationOf(trace);
    if (!n.text && !progress.playing) {
        if (!stopsAtKeyMoments(size) && n.latest) return Narrator(trace).sentence(*n.latest, Voice::Log);
        if (const Event* focus = focusOf(trace, size)) return Narrator(trace).sentence(*focus, Voice::Headline);
    }
    return headlineOf(n, trace, now, progress);
}

QString headlineOf(const Narration& n, const Trace& trace, SimTime now, const Progress& progress) {
    if (trace.observedSince()) return observedCaption(trace, StepSize::Milestone);
    const Narrator narrator(trace);
    const bool inLesson = progress.branch.tells;
    // A comparison takes the lesson along, also past questions that nobody has seen: their answers are not told.
    const bool isPassed = n.text && progress.comparison && !progress.asks && n.text->time < now;
    if (n.text && !isPassed && (inLesson || (n.text->id + 1 == trace.size() && !progress.comparison)))
        return narrator.sentence(*n.text, Voice::Log);
    if (trace.size() == 0) return QCoreApplication::translate("Lesson", progress.title.c_str());
    if (progress.comparison) return newestHeadline(trace);
    if (n.milestone) return milestoneNow(*n.milestone, trace);
    if (progress.asking) return lessonText(progress.asking->question->text);
    if (inLesson) return n.question ? narrator.sentence(*n.question, Voice::Log) : QString();
    return newestHeadline(trace);  // also from before the last text of the lesson that this branch has left
}

ConditionBadge badgeOf(const Progress& progress, bool isAsked) {
    if (progress.branch.tells && !progress.comparison) return {};
    return {true, isAsked ? std::nullopt : progress.caption};
}

}  // namespace zab
