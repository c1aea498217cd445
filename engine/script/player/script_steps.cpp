// SPDX-License-Identifier: GPL-3.0-or-later
// Where one press of a key comes to rest: forward and back at the same places.
#include "engine/core/base/one_of.h"
#include "engine/script/player/script_player.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command_traits.h"

#include <algorithm>
#include <array>
#include <utility>

namespace zab {
namespace {

/// A step that finds nothing of its kind stops after this much virtual time, so that one press of a key never runs
/// away.
constexpr SimTime kLongestStep = sec(30);
/// So long a silence is worth a look whether anything comes at all.
constexpr SimTime kSilence = msec(20);

bool endsPlay(Unit unit) { return unit == Unit::Ended || unit == Unit::Failed || unit == Unit::Idle; }

bool nothingComes(Lab ahead, StepSize size) { return !ahead.stepForward(isTracked(size) ? size : StepSize::Event); }

/// Whether a lesson that has chosen this view stops at a step about that.
bool isShownIn(ViewKind view, const StepSubject& step) {
    using enum StepTopic;
    const auto isAny = [&step](std::initializer_list<StepTopic> topics) {
        return std::ranges::count(topics, step.topic) > 0;
    };
    switch (view) {
        case ViewKind::Election: return step.isOfElection;
        case ViewKind::Writes:
            return isAny({Serve, Read, Proposed, FirstReceived, Received, Acked, Committed, Applied, Reply});
        case ViewKind::Logs: return isAny({Synchronize, CatchUp, Serve, Proposed, Committed});
        case ViewKind::Tree: return isAny({Serve, Expiry, SessionEnd, WatchFired, Notified, Callback});
        case ViewKind::Locks: return isAny({Expiry, Recipe, WatchFired});
        case ViewKind::History:
        case ViewKind::Cap: return false;  // They show calls and lookups, and no step of the protocol.
        default: return isAny({Notice, Join, Serve, Expiry, Committed});
    }
}

/// Every request goes through these steps in the same way.
bool isStepOfRequest(StepTopic topic) {
    using enum StepTopic;
    constexpr std::array kTopics{Committed,     Reply,    Connection, Read,    Forwarded, Proposed,
                                 FirstReceived, Received, Acked,      Counted, Applied};
    return std::ranges::count(kTopics, topic) > 0;
}

bool isFailedReply(const StepSubject& step, const Trace& trace) {
    if (step.topic != StepTopic::Reply || !trace.has(step.event)) return false;
    const Event& reply = trace.at(step.event);
    return reply.kind == EventKind::ClientReply && fields::Call{reply}.error() != ErrorCode::Ok;
}

bool isViolation(const StepSubject& step, const Trace& trace) {
    return trace.has(step.event) && trace.at(step.event).kind == EventKind::Violation;
}

/// The second time shows that it repeats. Each violation is of another property.
bool isRepeated(const StepSubject& step, const Trace& trace) { return step.repeats >= 2 && !isViolation(step, trace); }

/// A server that stops right after its zoo.cfg was edited is being restarted, and has not failed.
bool isPlannedStop(const LoggedCommand& command, const LoggedCommand* before) {
    return before && isOneOf<CrashServer>(command.command) && isOneOf<ChangeZooCfg>(before->command);
}

bool startsWrite(const Command& command) {
    const auto* call = std::get_if<ClientCall>(&command);
    return call ? isWrite(call->request.op()) : isOneOf<StartRecipe, ClientLoad>(command);
}

/// Whether more than one write has begun since the first caption. What comes before that only sets the stage.
bool isPastFirstWrite(const Lab& lab) {
    int writes = 0;
    bool hasBegun = false;
    for (const LoggedCommand& logged : lab.commands()) {
        if (logged.step >= lab.step() || (hasBegun && writes > 1)) break;
        if (std::holds_alternative<Say>(logged.command) && !std::exchange(hasBegun, true)) writes = 0;
        if (startsWrite(logged.command)) ++writes;
    }
    return writes > 1;
}

/// A fault is worth a look of its own. Any other line only prepares what the next stop shows.
bool breaksSomething(const CommandTraits& traits) {
    return traits.disturbs() && traits.kind != CommandTraits::Kind::Setting;
}

}  // namespace

const LoggedCommand* ScriptPlayer::commandAt(std::int64_t step) const {
    const auto& all = m_lab->commands();
    const auto at = std::ranges::lower_bound(all, step, {}, &LoggedCommand::step);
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

bool ScriptPlayer::isPreparing() const {
    if (!tells() || saysDone() > 0) return false;
    if (m_asks) return true;
    for (const Statement& statement : m_script->statements)
        if (const Say* first = textOf(statement)) return first->isAside;
    return false;
}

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

/// The script does more than start servers before its next text, so that text is about something later.
bool ScriptPlayer::actsBeforeNextText() const {
    const auto& all = m_script->statements;
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(statementsDone());
    const auto next = std::find_if(first, all.end(), [](const Statement& statement) {
        const auto* command = std::get_if<Command>(&statement.what);
        return command && !std::holds_alternative<StartServers>(*command);
    });
    return next != all.end() && !textOf(*next);
}

bool ScriptPlayer::isAtStop(StepSize size) const {
    if (!m_lab->isAtStepEnd(size)) return false;
    if (!isLecturePace(size) || !narrates()) return true;
    const StepSubject& step = m_lab->subject();
    if (step.end != m_lab->step()) return false;  // only a verdict, and a lesson draws its own conclusions
    if (isRepeated(step, m_lab->trace())) return false;
    // A class that answers questions has not met the properties, so the captions say what went wrong.
    if (step.topic == StepTopic::Alarm) return !m_asks || !isViolation(step, m_lab->trace());
    const LoggedCommand* last = commandAt(m_lab->step() - 1);
    if (step.topic == StepTopic::Action && last) {
        if (isPlannedStop(*last, commandAt(last->step - 1))) return false;
        if (isOneOf<CrashServer, CrashClient, Partition, CutLink>(last->command)) return true;
        const bool isFirstWrite = startsWrite(last->command) && !isPastFirstWrite(*m_lab);
        return !nextCommand() &&
               (textAt(last->step) || breaksSomething(traitsOf(last->command, m_lab->scenario())) || isFirstWrite);
    }
    const std::optional<ViewKind> view = chosenView();
    const bool isStartOrReturn = step.isOfStartUp || (step.isOfElection && step.election.isJoin);
    const bool setsStage = (isStartOrReturn && view != ViewKind::Election) ||
                           (isStepOfRequest(step.topic) && saysDone() == 0 && view != ViewKind::Writes);
    if (setsStage && actsBeforeNextText()) return false;
    if (isFailedReply(step, m_lab->trace())) return view != ViewKind::Election && view != ViewKind::Cap;
    if (step.topic == StepTopic::Connection || (isStepOfRequest(step.topic) && isPastFirstWrite(*m_lab))) return false;
    return !view || step.topic == StepTopic::Action || isShownIn(*view, step);
}

Unit ScriptPlayer::restAtText(Unit text) {
    const Unit behind = settle();
    return endsPlay(behind) ? behind : text;
}

Unit ScriptPlayer::stepForward(StepSize size) {
    const bool isHuman = isLecturePace(size);
    if (isHuman && isPreparing()) return nextBeat();
    // A real client's pings can keep away the step that a look ahead has promised.
    const SimTime longest = isTracked(size) ? Lab::kStepLimit : kLongestStep;
    SimTime furthest = isTracked(size) && (isReplaying() || !atEnd()) ? kNever : m_lab->world().now() + longest;
    if (const auto begun = std::exchange(m_unfinished, {}); begun && begun->at == m_lab->step() && begun->size == size)
        furthest = std::max(begun->furthest, m_lab->world().now());
    bool moved = false, moreComes = false;
    for (;;) {
        if (mustStop()) {
            m_unfinished = {m_lab->step(), furthest, size};
            return Unit::Interrupted;
        }
        const bool repeats = isReplaying();
        if (!repeats && atEnd() && !moreComes && (!moved || m_lab->nextDue() > m_lab->world().now() + kSilence)) {
            if (nothingComes(*m_lab, size)) return moved ? Unit::Input : Unit::Quiet;
            moreComes = true;
        }
        const EventId before = m_lab->trace().size();
        const std::int64_t stepBefore = m_lab->step();
        const Unit unit = next(furthest);
        if (unit == Unit::Say || unit == Unit::Ask) return restAtText(unit);
        if (unit == Unit::Waiting) m_lab->advanceTo(furthest);
        if (unit == Unit::Waiting || endsPlay(unit)) return unit;
        const Trace& trace = m_lab->trace();
        const bool turnedBackHere = repeats && !isReplaying();  // even in the middle of a step
        if (turnedBackHere || (m_lab->step() != stepBefore && isAtStop(size))) {
            if (const Unit behind = settle(); endsPlay(behind)) return behind;
            return sentenceFollows() ? restAtText(next()) : unit;
        }
        if (endsStep(StepSize::Event, trace, before, trace.size()))
            moved = true, moreComes = moreComes && isTracked(size);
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
    if (from == 0) return false;
    const LoggedCommand* action = textAt(from - 1) ? nullptr : commandAt(from - 1);
    // To the picture in which the user acted.
    if (action && !action->command.isOfRealClient() && isTracked(size) && !narrates()) {
        const SimTime time = action->time;
        m_lab->seek(from - 1);
        m_lab->advanceTo(time);
        return true;
    }
    const std::int64_t text = textBefore(from);
    const auto isPassed = [&] { return !isAtStop(size) || (m_lab->step() + 1 == from && sentenceFollows()); };
    do m_lab->stepBack(size);
    while (m_lab->step() > text && isPassed());
    m_lab->seek(std::max(m_lab->step(), text));
    if (isLecturePace(size) && isPreparing()) m_lab->seek(0);
    return true;
}

/// Returns the step that shows the last caption before `step`, or 0 if there is none.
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
        if (mustStop()) return Unit::Interrupted;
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
    while (m_lab->step() < step && !mustStop()) {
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
        if (mustStop()) return Unit::Interrupted;
        const Unit unit = next();
        const auto& now = m_lab->checker().violations();
        if (std::count_if(now.begin(), now.end(), isIt) > known) return Unit::GoalReached;
        if (endsPlay(unit)) return unit;
    }
    return Unit::Ended;
}

}  // namespace zab
