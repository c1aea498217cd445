// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/next_stop.h"

#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/keyframes.h"
#include "engine/runs/playback/told_step.h"
#include "engine/simulator/lab/step_tracker.h"

namespace zab {
namespace {

constexpr int kMostUnitsToStop = 4000, kMostUnitsOfWay = 20'000;

bool continuesScript(Unit unit) { return unit == Unit::Input || unit == Unit::Statement || unit == Unit::GoalReached; }

/// The PROPOSALs of a write travel together, although Next stops when the first one has arrived.
bool isStopOfPlay(const Lab& lab) {
    if (!lab.isAtStepEnd(StepSize::Normal)) return false;
    const StepSubject& step = lab.subject();
    return step.topic != StepTopic::FirstReceived || step.verdict != kNoEvent;
}

/// As with Next, a caption that the script gives at the end of a step belongs to that step.
NextStop stopAtStepEnd(PlayedRun& ahead) {
    const RunPlace place{ahead.lab.step(), ahead.lab.world().now()};
    NextStop stop{place};
    if (ahead.player.isAtStop(StepSize::Normal))
        stop.step = ahead.lab.steps() ? ahead.lab.steps()->mainSubject() : ahead.lab.subject();
    if (stop.step && ahead.player.narrates()) stop.step->verdict = kNoEvent;
    while (ahead.player.narrates() && ahead.lab.step() == place.step) {
        const Unit unit = ahead.player.next(place.time);
        if (unit == Unit::Say || unit == Unit::Ask) return {{ahead.lab.step(), place.time}, true};
        if (!continuesScript(unit)) break;
    }
    return stop;
}

/// Traffic has no end, and its writes are no steps of Play. It is played in stretches of about one hop instead.
class TrafficStretch {
public:
    explicit TrafficStretch(const Lab& lab) : m_start(lab.world().now()), m_events(lab.trace().size()) {}

    /// Returns the end of the stretch, once the last input of `lab` has reached or passed it.
    std::optional<RunPlace> endAfter(const Lab& lab) {
        const Trace& trace = lab.trace();
        bool isMoment = false;
        for (; m_events < trace.size(); ++m_events) isMoment = isMoment || !isNoise(trace.at(m_events));
        if (!isMoment) return std::nullopt;
        const SimTime hop = lab.world().traffic().delay, length = lab.world().now() - m_start;
        if (m_last && length > hop * 2) return m_last;
        m_last = {lab.step(), lab.world().now()};
        return ++m_moments > kMostKeyframes || length >= hop ? m_last : std::nullopt;
    }

private:
    SimTime m_start;
    EventId m_events;
    std::size_t m_moments = 0;
    std::optional<RunPlace> m_last;
};

bool hasResultOfLastAction(const Trace& trace) {
    const Verdict* verdict = trace.lastVerdict(trace.size());
    const Event* action = trace.lastMoment(EventKind::Command, trace.size());
    return verdict && action && verdict->isResult && verdict->event >= action->id;
}

}  // namespace

std::optional<NextStop> nextStopOf(const PlayedRun& run) {
    PlayedRun ahead(run);
    const bool hasScriptAhead = !ahead.player.atEnd() || ahead.player.isReplaying();
    const SimTime limit = hasScriptAhead ? kNever : ahead.lab.world().now() + Lab::kStepLimit;
    const bool awaitsNotification = newestStepOf(run).step.topic == StepTopic::WatchFired;
    TrafficStretch stretch(run.lab);
    for (int units = 0; units < kMostUnitsToStop; ++units) {
        const std::int64_t before = ahead.lab.step();
        const Unit unit = ahead.player.next(limit);
        if (unit == Unit::Waiting) return std::nullopt;
        if (!continuesScript(unit)) return NextStop{{ahead.lab.step(), ahead.lab.world().now()}, true};
        if (ahead.lab.step() == before) continue;
        const bool isTraffic = ahead.lab.world().traffic().isOn;
        const std::optional<RunPlace> end = isTraffic ? stretch.endAfter(ahead.lab) : std::nullopt;
        if (end && end->step < ahead.lab.step()) return NextStop{*end};
        if (isStopOfPlay(ahead.lab) && !(isTraffic && ahead.lab.subject().isOfLoad)) return stopAtStepEnd(ahead);
        if (end) return NextStop{*end};
        if (!awaitsNotification) continue;
        if (StepSubject newest = newestStepOf(ahead).step; newest.topic == StepTopic::Notified)
            return NextStop{{ahead.lab.step(), ahead.lab.world().now()}, false, std::move(newest)};
    }
    if (!hasScriptAhead && !ahead.lab.awaitsVerdict()) return std::nullopt;
    return NextStop{{ahead.lab.step(), ahead.lab.world().now()}};
}

Way wayToCaption(const PlayedRun& run) {
    PlayedRun ahead(run);
    Way way;
    bool hasMoved = false;
    for (int units = 0; units < kMostUnitsOfWay; ++units) {
        const std::int64_t before = ahead.lab.step();
        const EventId events = ahead.lab.trace().size();
        if (!continuesScript(ahead.player.next())) break;
        hasMoved = hasMoved || ahead.lab.trace().size() > events;
        if (ahead.lab.step() != before && isStopOfPlay(ahead.lab)) ++way.stops;
    }
    way.stops = std::max(way.stops, hasMoved ? 1 : 0);
    return way;
}

Way wayToResult(const PlayedRun& run) {
    constexpr SimTime kLongestWait = sec(60);
    PlayedRun ahead(run);
    const Trace& trace = ahead.lab.trace();
    Way way{0, ahead.lab.step()};
    const Event* action = trace.lastMoment(EventKind::Command, trace.size());
    if (!action) return way;
    const SimTime limit = action->time + kLongestWait;
    int stops = 0;
    for (int units = 0; units < kMostUnitsOfWay && !hasResultOfLastAction(trace); ++units) {
        const EventId before = trace.size();
        if (ahead.player.next(limit) != Unit::Input) break;
        if (isStopOfPlay(ahead.lab)) ++stops;
        const bool isRoutine = trace.size() == before || (ahead.lab.steps() && ahead.lab.steps()->wasRoutine());
        if (hasResultOfLastAction(trace) || !isRoutine) way = {std::max(1, stops), ahead.lab.step()};
    }
    return way;
}

std::int64_t stepThatTells(const ResultAim& aim, const PlayedRun& run) {
    PlayedRun ahead(run);
    const Lab& lab = ahead.lab;
    const Trace& trace = lab.trace();
    const auto isOver = [&] {
        if (lab.step() < aim.step) return false;
        const std::size_t next = trace.actionsBefore(trace.size());
        const bool isAtAction = next < trace.actions().end() && trace.actions()[next].step == lab.step();
        if (lab.steps() && lab.steps()->holdsVerdict()) return isAtAction;
        const Verdict* newest = trace.lastVerdict(trace.size());
        const bool hasResult = aim.isKnown || (newest && isStop(*newest) && newest->step >= aim.step);
        const bool hasScriptAhead = !ahead.player.atEnd() || ahead.player.isReplaying();
        return hasResult || (!hasScriptAhead && !lab.awaitsVerdict());
    };
    // The way to a known result has an end, however far that is, so only what follows counts toward the limit.
    for (int units = 0; units < kMostUnitsOfWay && lab.step() < aim.latestStep && !isOver(); ++units) {
        const std::int64_t before = lab.step();
        if (const Unit unit = ahead.player.next(); !continuesScript(unit) && unit != Unit::Say && unit != Unit::Ended)
            break;
        if (lab.step() > before && lab.step() <= aim.step) units = 0;
    }
    return aim.isKnown ? std::max(aim.step, lab.step()) : lab.step();
}

}  // namespace zab
