// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/compare/lock_step.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace zab {
namespace {

constexpr std::int64_t kMostStepsAhead = 300'000;  ///< some tenths of a second

bool isStuck(Unit unit) { return unit == Unit::Idle || unit == Unit::Waiting || unit == Unit::Quiet; }

/// The events of a copy of a run, one by one and without texts.
class Foresight {
public:
    explicit Foresight(const PlayedRun& run) : m_run(run), m_next(run.lab.trace().size()) {}
    void seek(SimTime time) {
        m_run.player.seek(Instant{time, 0});
        m_next = m_run.lab.trace().size();
    }
    /// Behind its script it goes on up to `end`.
    const Event* next(SimTime end) {
        const Trace& trace = m_run.lab.trace();
        for (;;) {
            while (m_next < trace.size())
                if (const Event& e = trace.at(m_next++); !isLessonText(e.kind)) return &e;
            if (++m_units > kMostStepsAhead || isStuck(m_run.player.next(isFree() ? end : kNever))) return nullptr;
        }
    }
    bool isFree() const { return m_run.player.atEnd() && !m_run.player.isReplaying(); }
    bool isTired() const { return m_units > kMostStepsAhead; }
    const PlayedRun* operator->() const { return &m_run; }

private:
    PlayedRun m_run;
    EventId m_next;
    std::int64_t m_units = 0;
};

auto contentOf(const Event& e, const Trace& trace) {
    return std::tie(e.time, e.kind, e.message, e.rule, e.actor, e.peer, fields::all(e), trace.text(e.text));
}

struct Rest {
    Instant instant;
    std::int64_t step = 0;
};

std::map<EventKind, Rest> meetingsAhead(const PlayedRun& run) {
    std::map<EventKind, Rest> first;
    Foresight ahead(run);
    while (const Event* e = ahead.next(run.player.frontierTime() + Lab::kStepLimit))
        if (traitsOf(e->kind).meeting > 0) first.try_emplace(e->kind, Rest{ahead->lab.lastStep(), ahead->lab.step()});
    return first;
}

/// The newest place before `now` at which a step of that size has ended.
Rest restBefore(PlayedRun run, StepSize size, Instant now) {
    const Rest last{run.lab.lastStep(), run.lab.step()};
    if (last.instant < now && last.step > 0) {  // the other branch has taken its clock along
        const Trace& trace = run.lab.trace();
        if (run.player.isAtStop(size) || isLessonText(trace.at(trace.size() - 1).kind)) return last;
    }
    run.player.stepBack(size);
    return {run.lab.lastStep(), run.lab.step()};
}

void goTo(PlayedRun& run, const Rest& rest) {
    run.player.seek(rest.instant);
    if (run.lab.step() > rest.step) run.player.seek(rest.step);
    while (run.lab.step() < rest.step && !isStuck(run.player.next(rest.instant.time))) {}  // texts
}

/// What play has to hear of: the shown one's word, and a question of either.
Unit unitOfBoth(Unit shown, Unit beside) {
    if (shown == Unit::Failed || shown == Unit::Ask) return shown;
    if (beside == Unit::Ask || beside == Unit::Say) return beside;
    return isStuck(shown) && !isStuck(beside) ? Unit::Input : shown;
}

}  // namespace

std::optional<Parting> partingOf(const PlayedRun& a, const PlayedRun& b, SimTime from) {
    Foresight inA(a), inB(b);
    inA.seek(from);
    inB.seek(from);
    for (SimTime end = kNever;;) {
        if (end == kNever && inA.isFree() && inB.isFree())
            end = std::max(inA->player.frontierTime(), inB->player.frontierTime()) + Lab::kStepLimit;
        const Event *ofA = inA.next(end), *ofB = inB.next(end);
        if ((!ofA && !ofB) || inA.isTired() || inB.isTired()) return {};
        if (ofA && ofB && contentOf(*ofA, inA->lab.trace()) == contentOf(*ofB, inB->lab.trace())) continue;
        const Instant first = std::min((ofA ? inA : inB)->lab.lastStep(), (ofB ? inB : inA)->lab.lastStep());
        return Parting{first.time, first.steps, std::max(inA->player.saysDone(), inB->player.saysDone())};
    }
}

LockStep::LockStep(PlayedRun& shown, PlayedRun& beside) : m_runs{&shown, &beside} { follow(); }

void LockStep::swap() {
    std::swap(m_runs[0], m_runs[1]);
    for (Place& place : m_way) {
        std::swap(place.steps[0], place.steps[1]);
        std::swap(place.instants[0], place.instants[1]);
    }
}

Instant LockStep::instant() const { return std::max(m_runs[0]->lab.instant(), m_runs[1]->lab.instant()); }

void LockStep::seek(Instant instant) {
    m_way.clear();
    m_meeting.reset();
    for (PlayedRun* run : m_runs) run->player.seek(instant);
}

void LockStep::join() {
    if (!m_way.empty()) follow();
}

Unit LockStep::stepForward(StepSize size, Alignment alignment) {
    if (alignment == Alignment::Time) return stepByTime(size);
    const Lab &shown = m_runs[0]->lab, &beside = m_runs[1]->lab;
    const Place before{{shown.step(), beside.step()}, {shown.instant(), beside.instant()}, m_meeting};
    const Unit unit = alignment == Alignment::Event ? stepEach(size) : stepToMeeting();
    if (before.steps != std::array{shown.step(), beside.step()}) m_way.push_back(before);
    return unit;
}

Unit LockStep::stepByTime(StepSize size) {
    join();
    constexpr Instant kNoRest{kNever, 0};
    std::array<Rest, 2> rests;
    std::array units{Unit::Quiet, Unit::Quiet};
    for (std::size_t i = 0; i < 2; ++i) {
        PlayedRun ahead(*m_runs[i]);
        const std::int64_t from = ahead.lab.step();
        ahead.player.setInterrupt([&] { return ahead.lab.step() - from > kMostStepsAhead; });
        units[i] = ahead.player.stepForward(size);
        // Neither where its script ends nor where the other branch had taken it is a rest of its own.
        const auto isRest = [&] {
            return ahead.player.saysDone() > m_runs[i]->player.saysDone() ||
                   (ahead.lab.step() > from && ahead.player.isAtStop(size));
        };
        for (int again = 0; again < 2 && !isStuck(units[i]) && !isRest(); ++again)
            units[i] = ahead.player.stepForward(size);
        rests[i] = {ahead.lab.step() == from ? kNoRest : ahead.lab.lastStep(), ahead.lab.step()};
    }
    const Instant first = std::min(rests[0].instant, rests[1].instant);
    if (first == kNoRest) return Unit::Quiet;
    const Instant to = std::max(first, instant());
    for (std::size_t i = 0; i < 2; ++i)
        if (rests[i].instant == first) goTo(*m_runs[i], rests[i]);
        else m_runs[i]->player.seek(to);
    return Unit::Input;
}

Unit LockStep::stepEach(StepSize size) {
    m_meeting.reset();
    const Unit shown = m_runs[0]->player.stepForward(size);
    return unitOfBoth(shown, m_runs[1]->player.stepForward(size));
}

Unit LockStep::stepToMeeting() {
    const std::map<EventKind, Rest> shown = meetingsAhead(*m_runs[0]), beside = meetingsAhead(*m_runs[1]);
    const auto wayTo = [&](EventKind kind) {
        return shown.contains(kind) && beside.contains(kind) ? shown.at(kind).step + beside.at(kind).step : INT64_MAX;
    };
    const auto rank = [&](const trait::Row& row) { return std::pair(wayTo(row.kind), row.meeting); };
    const EventKind nearest = std::ranges::min(trait::kRows, {}, rank).kind;
    if (wayTo(nearest) == INT64_MAX) return Unit::Quiet;
    goTo(*m_runs[0], shown.at(nearest));
    goTo(*m_runs[1], beside.at(nearest));
    m_meeting = nearest;
    return Unit::Input;
}

void LockStep::stepBack(StepSize size, Alignment alignment) {
    if (alignment != Alignment::Time && !m_way.empty()) {
        for (std::size_t i = 0; i < 2; ++i) goTo(*m_runs[i], {m_way.back().instants[i], m_way.back().steps[i]});
        m_meeting = m_way.back().meeting;
        m_way.pop_back();
        return;
    }
    join();
    const std::array rests{restBefore(*m_runs[0], size, instant()), restBefore(*m_runs[1], size, instant())};
    const Instant last = std::max(rests[0].instant, rests[1].instant);
    for (std::size_t i = 0; i < 2; ++i)
        if (rests[i].instant == last) goTo(*m_runs[i], rests[i]);
        else m_runs[i]->player.seek(last);
}

Unit LockStep::next(SimTime limit) {
    join();
    const std::array dues{m_runs[0]->player.nextDue(), m_runs[1]->player.nextDue()};
    const SimTime due = std::min(dues[0], dues[1]);
    if (due == kNever) return m_runs[0]->player.next(limit);
    if (due > limit) return Unit::Waiting;
    for (PlayedRun* run : m_runs) run->lab.advanceTo(due);
    // Whoever is due makes one unit; if that was a step, the other one keeps up. So what is the same in both happens at
    // once.
    const bool besideFirst = dues[1] < dues[0] || (dues[1] == dues[0] && m_runs[1]->player.tells() &&
                                                   !m_runs[0]->player.tells() && !m_runs[0]->player.hasGoal());
    PlayedRun &first = *m_runs[besideFirst ? 1 : 0], &second = *m_runs[besideFirst ? 0 : 1];
    const Unit unit = first.player.next(due);
    if (second.lab.instant() < first.lab.instant()) second.player.seek(first.lab.instant());
    return besideFirst ? unitOfBoth(Unit::Input, unit) : unit;
}

SimTime LockStep::freeUntil() { return std::min(m_runs[0]->player.nextDue(), m_runs[1]->player.nextDue()); }

std::optional<Instant> LockStep::find(const std::function<bool(const Lab&, const Lab&)>& isIt) const {
    constexpr int kMostLooks = 20'000;
    PlayedRun shown(*m_runs[0]), beside(*m_runs[1]);
    LockStep ahead(*this);
    ahead.m_runs = {&shown, &beside};
    ahead.join();
    SimTime end = kNever;
    for (std::int64_t units = 0, looks = 0; units < kMostStepsAhead && looks < kMostLooks; ++units) {
        if (end == kNever && shown.player.atEnd() && beside.player.atEnd())
            end = std::max(shown.player.frontierTime(), beside.player.frontierTime()) + Lab::kStepLimit;
        const Trace &a = shown.lab.trace(), &b = beside.lab.trace();
        const EventId inA = a.size(), inB = b.size();
        if (isStuck(ahead.next(end))) break;
        if (!endsStep(StepSize::Event, a, inA, a.size()) && !endsStep(StepSize::Event, b, inB, b.size())) continue;
        if (isIt(shown.lab, beside.lab)) return ahead.instant();
        ++looks;
    }
    return {};
}

}  // namespace zab
