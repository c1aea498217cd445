// SPDX-License-Identifier: GPL-3.0-or-later
// Where one press of a key comes to rest: forward and back at the same places.
#include "engine/core/base/event_traits.h"
#include "engine/script/player/script_player.h"
#include "engine/simulator/lab/step_ends.h"

#include <algorithm>

namespace zab {
namespace {

/// A step that finds nothing of its kind stops after this much virtual time, so that one press of a key never runs
/// away.
constexpr SimTime kLongestStep = sec(30);
/// So long a silence is worth a look whether anything comes at all.
constexpr SimTime kSilence = msec(20);

bool endsPlay(Unit unit) { return unit == Unit::Ended || unit == Unit::Failed || unit == Unit::Idle; }

bool isAttempt(const Event& e) { return isNoise(e) || hasTrait(e.kind, trait::Attempt); }

/// But pings, and for a step of a human size vain attempts. Eureka's decisions change its tables.
bool nothingComes(Lab ahead, StepSize size) {
    if (!stopsAtKeyMoments(size) || ahead.scenario().eureka.on) return !ahead.stepForward(StepSize::Event);
    const SimTime end = ahead.world().now() + Lab::kStepLimit;
    for (EventId id = ahead.trace().size(); ahead.stepInput(end);)
        for (; id < ahead.trace().size(); ++id)
            if (!isAttempt(ahead.trace().at(id)) || endsStep(size, ahead.trace(), id, id + 1)) return false;
    return true;
}

}  // namespace

const LoggedCommand* ScriptPlayer::commandAt(std::int64_t step) const {
    const auto& all = m_lab->commands();
    const auto at =
        std::partition_point(all.begin(), all.end(), [step](const LoggedCommand& c) { return c.step < step; });
    return at != all.end() && at->step == step ? &*at : nullptr;
}

const Say* ScriptPlayer::textAt(std::int64_t step) const {
    const LoggedCommand* logged = commandAt(step);
    return logged ? std::get_if<Say>(&logged->command) : nullptr;
}

bool ScriptPlayer::atQuestion() const {
    const Say* text = textAt(m_lab->step() - 1);
    return text && text->asks();
}

bool ScriptPlayer::isPreparing() const { return m_asks && !m_left && saysDone() == 0; }

/// The script is played on as far as neither the world nor the clock moves.
Unit ScriptPlayer::settle() {
    const auto isFree = [this] {
        if (m_goal) return m_goal->reached(*m_lab) && (!m_goal->isMoment() || m_goal->limit() <= m_lab->world().now());
        const Statement& statement = m_script->statements[beat()];
        return isRemark(statement) || std::holds_alternative<RunUntil>(statement.what);
    };
    while (!isReplaying() && !m_goalOfPerson && !atEnd() && isFree())
        if (const Unit unit = next(); endsPlay(unit)) return unit;
    return Unit::Input;
}

/// The next step is a sentence about this very moment.
bool ScriptPlayer::sentenceFollows() const {
    const Say* text = nullptr;
    if (isReplaying()) {
        text = textAt(m_lab->step());
        if (text && commandAt(m_lab->step())->time != m_lab->world().now()) return false;
    } else if (!m_goal && !m_goalOfPerson && !atEnd()) {
        text = textOf(m_script->statements[beat()]);
    }
    return text && !text->asks();
}

Unit ScriptPlayer::restAtText(Unit text) {
    const Unit behind = settle();
    return endsPlay(behind) ? behind : text;
}

Unit ScriptPlayer::stepForward(StepSize size) {
    const bool isHuman = stopsAtKeyMoments(size);
    if (isHuman && isPreparing()) return nextBeat();
    const SimTime furthest = isHuman && (isReplaying() || !atEnd()) ? kNever : m_lab->world().now() + kLongestStep;
    const auto exchange = size == StepSize::Exchange ? std::optional(VoteExchange(m_lab->world())) : std::nullopt;
    bool moved = false, moreComes = false;
    for (;;) {
        if (interrupted()) return Unit::Interrupted;
        const bool repeats = isReplaying();
        if (!repeats && atEnd() && !moreComes && (!moved || m_lab->nextDue() > m_lab->world().now() + kSilence)) {
            if (nothingComes(*m_lab, size)) return moved ? Unit::Input : Unit::Quiet;
            moreComes = true;
        }
        const EventId before = m_lab->trace().size();
        const Unit unit = next(furthest);
        if (unit == Unit::Say || unit == Unit::Ask) return restAtText(unit);
        if (unit == Unit::Waiting) m_lab->advanceTo(furthest);
        if (unit == Unit::Waiting || endsPlay(unit)) return unit;
        const Trace& trace = m_lab->trace();
        const bool turnedBackHere = repeats && !isReplaying();  // even in the middle of a step
        if (turnedBackHere || endsStep(size, trace, before, trace.size()) ||
            (exchange && exchange->isOver(m_lab->world()))) {
            if (const Unit behind = settle(); endsPlay(behind)) return behind;
            return sentenceFollows() ? restAtText(next()) : unit;
        }
        if (endsStep(StepSize::Event, trace, before, trace.size())) moved = true, moreComes = false;
    }
}

/// Within what was played.
void ScriptPlayer::replayTo(std::int64_t step) {
    moveFrontier();
    m_lab->seek(step);
    if (!isReplaying()) m_lab->advanceTo(m_frontierTime);  // from here the clock had gone on by itself
}

bool ScriptPlayer::stepBack(StepSize size) {
    const std::int64_t from = m_lab->step();
    if (!m_lab->stepBack(size)) return false;
    if (m_lab->step() + 1 == from && sentenceFollows()) m_lab->stepBack(size);  // the two were one step
    m_lab->seek(std::max(m_lab->step(), textBefore(from)));
    if (stopsAtKeyMoments(size) && isPreparing()) m_lab->seek(0);
    // The exchanges of a round are found by playing it again.
    while (size == StepSize::Exchange) {
        const std::int64_t rest = m_lab->step();
        stepForward(size);
        if (m_lab->step() > rest && m_lab->step() < from) continue;
        m_lab->seek(rest);
        break;
    }
    return true;
}

/// The step at which the last text before that step stands on the screen; 0 if there is none.
std::int64_t ScriptPlayer::textBefore(std::int64_t step) const {
    const auto& all = m_lab->commands();
    const auto text = std::find_if(all.rbegin(), all.rend(), [step](const LoggedCommand& c) {
        return c.step + 1 < step && std::holds_alternative<Say>(c.command);
    });
    return text == all.rend() ? 0 : text->step + 1;
}

Unit ScriptPlayer::nextBeat() {
    if (isReplaying()) {
        const auto mark = std::find_if(m_marks.begin(), m_marks.end(),
                                       [this](const Mark& m) { return m.step >= m_lab->step() && m.says; });
        replayTo(mark == m_marks.end() ? m_frontier : mark->step + 1);
        if (mark != m_marks.end()) return atQuestion() ? Unit::Ask : Unit::Say;
        if (atEnd()) return Unit::Ended;
    }
    if (atEnd()) return stepForward(StepSize::Phase);
    for (;;) {
        if (interrupted()) return Unit::Interrupted;
        const Unit unit = next();
        if (endsPlay(unit)) return unit;
        if (unit == Unit::Say || unit == Unit::Ask) return atEnd() ? Unit::Ended : restAtText(unit);
    }
}

bool ScriptPlayer::previousBeat() {
    m_lab->seek(textBefore(m_lab->step()));
    return m_lab->step() > 0;
}

void ScriptPlayer::seek(std::int64_t step) {
    replayTo(std::clamp<std::int64_t>(step, 0, m_frontier));
    while (m_lab->step() < step && !interrupted()) {
        const Unit unit = next();
        if (endsPlay(unit)) return;
    }
}

void ScriptPlayer::seek(Instant to) {
    moveFrontier();
    m_lab->seek(to, m_frontier);
    while (!isReplaying() && m_lab->instant() < to) {
        if (interrupted() || m_lab->isFull()) return;
        if (const Unit unit = next(to.lastDue()); unit == Unit::Waiting || unit == Unit::Idle) break;
    }
    if (m_lab->instant() > to) m_lab->seek(to, m_frontier);  // one statement may go a long way
    m_lab->advanceTo(to.time);
}

Unit ScriptPlayer::toViolation(std::optional<Property> wanted) {
    const auto& violations = m_lab->checker().violations();
    const auto isIt = [wanted](const ViolationFound& v) { return !wanted || v.property == *wanted; };
    const auto known = std::count_if(violations.begin(), violations.end(), isIt);
    while (isReplaying() || !atEnd()) {
        if (interrupted()) return Unit::Interrupted;
        const Unit unit = next();
        const auto& now = m_lab->checker().violations();
        if (std::count_if(now.begin(), now.end(), isIt) > known) return Unit::GoalReached;
        if (endsPlay(unit)) return unit;
    }
    return Unit::Ended;
}

}  // namespace zab
