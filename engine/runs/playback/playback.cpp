// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/playback.h"

#include "engine/core/base/phrases.h"
#include "engine/script/player/until.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::int64_t kWorkUs = 11'000;  ///< of a 16 ms slice; the rest is for requests and the hand-over
constexpr std::int64_t kLongestSliceUs = 100'000;
constexpr std::int64_t kMilestoneUs = 1'000'000;  ///< to read what has just happened
constexpr double kWatchedRate = 10;               ///< inputs per second that a class can follow

std::int64_t readingTimeUs(const Trace& trace) {
    for (EventId id = trace.size() - 1; id >= trace.firstKept() && id >= trace.size() - 3; --id) {
        const Event& e = trace.at(id);
        if (e.kind != EventKind::Say) continue;
        return std::min<std::int64_t>(900'000 + 45'000 * std::ssize(trace.text(e.text)), 7'000'000);
    }
    return 0;
}

/// Only timers and pings, from that event on.
bool isAllNoise(const Trace& trace, EventId first) {
    for (EventId id = first; id < trace.size(); ++id)
        if (!isNoise(trace.at(id))) return false;
    return true;
}

}  // namespace

Playback::Playback(Branches& branches, Clock clock, Notify notify)
    : m_branches(branches), m_clock(std::move(clock)), m_notify(std::move(notify)) {}

void Playback::setPacing(const Pacing& pacing, bool readingPauses) {
    m_pacing = pacing;
    m_pacer.setPacing(pacing);
    m_readingPauses = readingPauses;
    if (playing()) playing()->restUs = 0;
}

void Playback::reset() {
    pause();
    m_state = Paused{};
    m_goal.reset();
    m_branches.shown().player.dropGoal();
}

void Playback::fail() {
    pause();
    m_state = Failed{};
}

void Playback::start() {
    if (!std::holds_alternative<Paused>(m_state)) return;
    m_state = Playing{.lastRunUs = m_clock()};
    m_pacer.restart();
}

void Playback::play(bool stopsAtCaption) {
    start();
    if (playing() && stopsAtCaption) playing()->stopsAtCaption = true;
    const auto head = playhead();
    if (head->shown().player.isPreparing()) continuesAfter(head->nextCaption(), *head);
}

void Playback::playUntil(const RunUntil& until, std::string line, const std::optional<Pacing>& pace) {
    m_branches.shown().player.setGoal(until);
    m_goal = std::move(line);
    if (pace) m_pacer.setPacing(*pace);
    start();
}

void Playback::pause() {
    if (isPlaying()) m_state = Paused{};
    if (m_pacer.pacing() != m_pacing) m_pacer.setPacing(m_pacing);
}

void Playback::stop(Phrase why) {
    pause();
    m_notify({Notice::Kind::Stopped, std::move(why)});
}

void Playback::cancel() {
    pause();
    if (m_goal) m_branches.shown().player.dropGoal();
    m_goal.reset();
}

void Playback::endReadingPause() {
    if (playing()) playing()->holdUntilUs = 0;
}

// --- Steps -----------------------------------------------------------------------------------------------------------

void Playback::stepForward(StepSize size) {
    pause();
    const auto head = playhead();
    const Unit unit = head->stepForward(size);
    if (unit == Unit::Quiet && head->compares() && m_alignment == Alignment::Moment) stop(say::noCommonMoment);
    else continuesAfter(unit, *head);
}

void Playback::stepBack(StepSize size) {
    pause();
    if (!stopsAtKeyMoments(size) || !backToQuestion()) playhead()->stepBack(size);
}

void Playback::nextCaption(bool asStep) {
    pause();
    const auto head = playhead();
    const ScriptPlayer& player = head->narrator().player;
    const bool isPastCaptions = head->compares() && player.saysDone() == player.says();
    if (asStep && (player.atQuestion() || isPastCaptions)) stepForward(StepSize::Milestone);
    else continuesAfter(head->nextCaption(), *head);
}

void Playback::previousCaption() {
    pause();
    if (!backToQuestion()) playhead()->previousCaption();
}

void Playback::seekCaption(int number) {
    pause();
    const auto head = playhead();
    continuesAfter(head->seekCaption(number), *head);
}

void Playback::jump(const std::function<void(PlayedRun&)>& move) {
    pause();
    move(m_branches.shown());
    playhead()->follow(m_branches.shown());
}

void Playback::playScript() {
    jump([this](PlayedRun& run) {
        if (!run.player.play()) continuesAfter(Unit::Failed, *playhead());
    });
}

void Playback::toViolation(std::optional<Property> wanted) {
    Unit unit = Unit::Ended;
    jump([&](PlayedRun& run) { unit = run.player.toViolation(wanted); });
    if (unit == Unit::Ended) stop(say::noViolationAhead);
    else continuesAfter(unit, *playhead());
}

void Playback::next(std::optional<StepSize> size) {
    const std::optional<Asking> at = asking();
    if (at && at->stage != Asking::Stage::Revealed && isPlaying()) nextCaption(false);
    else if (at && at->stage == Asking::Stage::Open) play(true);
    else if (size) stepForward(*size);
    else nextCaption(true);
}

bool Playback::backToQuestion() {
    const std::optional<Asking> at = asking();
    if (!at || at->stage != Asking::Stage::Revealed) return false;
    jump([step = at->question->askedStep](PlayedRun& run) { run.player.seek(step); });
    return true;
}

// --- Play ------------------------------------------------------------------------------------------------------------

bool Playback::run(const std::function<bool()>& isGreeting) {
    if (!playing()) return false;
    const std::int64_t nowUs = m_clock(), passedUs = nowUs - std::exchange(playing()->lastRunUs, nowUs);
    if (nowUs < playing()->holdUntilUs) return false;
    hurryToAnswer();
    m_pacer.pass(passedUs);
    const auto head = playhead();
    const Lab& lab = head->shown().lab;
    if (lab.isFull()) {
        continuesAfter(Unit::Interrupted, *head);
        return true;
    }
    const SimTime limit = isGreeting ? lab.world().now() + usec(std::min(passedUs, kLongestSliceUs)) : kNever;
    while (isGreeting && isGreeting()) {
        const Unit unit = head->next(limit);
        if (unit == Unit::Waiting) head->advanceTo(limit);
        if (unit == Unit::Waiting || !continuesAfter(unit, *head)) return true;
    }
    const Pacing& pacing = m_pacer.pacing();
    if (pacing.mode == Pacing::Mode::VirtualTime && !pacing.unlimited) playVirtualTime(*head, limit);
    else playEvents(*head, limit);
    return true;
}

// A class is waiting for the answer, so play takes about the same time however much happens on the way.
void Playback::hurryToAnswer() {
    constexpr double kMovingSeconds = 11;
    constexpr std::int64_t kRestingUs = 5'000'000;
    const std::optional<Asking> at = asking();
    if (playing()->restUs > 0 || m_goal || !at || at->stage == Asking::Stage::Revealed) return;
    if (m_pacing.unlimited || m_pacing.mode != Pacing::Mode::Events) return;
    const Question& question = *at->question;
    const double work = static_cast<double>(question.inputs) + Pacer::kNoiseCost * static_cast<double>(question.pings);
    m_pacer.setPacing({Pacing::Mode::Events, std::max(1.0, work / kMovingSeconds / Pacing().rate) * m_pacing.rate});
    playing()->restUs = std::min(kMilestoneUs, kRestingUs / std::max<std::int64_t>(1, question.milestones)) + 1;
}

// If the machine is too slow for this speed, the rest is not made up for.
void Playback::playVirtualTime(Playhead& head, SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs;
    const World& world = head.shown().lab.world();
    const SimTime target = std::min(world.now() + usec(m_pacer.takeVirtual()), limit);
    do {
        const Unit unit = head.next(target);
        if (unit == Unit::Waiting && world.now() < target) head.advanceTo(target);
        if (unit == Unit::Waiting || !continuesAfter(unit, head)) return;
    } while (m_clock() <= endUs);
}

void Playback::playEvents(Playhead& head, SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs, restUs = playing()->restUs;
    const Trace &shown = head.shown().lab.trace(), &last = head.runs().back()->lab.trace();
    const Pacing& chosen = restUs > 0 ? m_pacing : m_pacer.pacing();
    const bool isWatched =
        m_readingPauses && !chosen.unlimited && chosen.rate <= kWatchedRate && head.shown().player.tells();
    for (int units = 1; m_pacer.mayFire(); ++units) {
        const EventId before = shown.size(), lastBefore = last.size();
        const Unit unit = head.next(limit);
        if (unit == Unit::Waiting && limit != kNever) {
            m_pacer.waited();
            return head.advanceTo(limit);
        }
        if (!continuesAfter(unit, head)) return;
        if (shown.size() > before || last.size() > lastBefore)
            m_pacer.fired(isAllNoise(shown, before) && isAllNoise(last, lastBefore));
        if (isWatched && endsStep(StepSize::Milestone, shown, before, shown.size())) {
            playing()->holdUntilUs = m_clock() + (restUs > 0 ? restUs : kMilestoneUs);
            return;
        }
        if (units % 16 == 0 && m_clock() > endUs) return;
    }
    glide(head, limit);
}

// Between two inputs the clock moves toward the next one, so that packets are seen to travel.
void Playback::glide(Playhead& head, SimTime limit) {
    const SimTime due = head.freeUntil(), now = head.shown().lab.world().now();
    if (due == kNever) return;
    const double left = 1 - m_pacer.way(), perSlice = m_pacer.pacing().rate * 0.016;
    const double share = left <= 0 ? 0 : perSlice / (left + perSlice);
    const SimTime to = now + usec(static_cast<std::int64_t>(static_cast<double>((due - now).us) * share));
    if (to > now && to < due) head.advanceTo(std::min(to, limit));
}

bool Playback::continuesAfterCaption(const Playhead& head) {
    const std::optional<Asking> at = asking();
    if (playing() && (playing()->stopsAtCaption || (at && at->stage == Asking::Stage::Revealed))) pause();
    if (!playing() || !m_readingPauses) return isPlaying();
    for (const PlayedRun* run : head.runs())
        playing()->holdUntilUs = std::max(playing()->holdUntilUs, m_clock() + readingTimeUs(run->lab.trace()));
    return false;
}

bool Playback::continuesAfter(Unit unit, const Playhead& head) {
    const PlayedRun& run = head.shown();
    if (unit == Unit::Say && run.player.atEnd() && !run.player.isReplaying() && !head.compares()) unit = Unit::Ended;
    switch (unit) {
        case Unit::Input:
        case Unit::Statement:
        case Unit::Waiting: return true;
        case Unit::Say: return continuesAfterCaption(head);
        case Unit::Quiet: m_notify({Notice::Kind::Stopped, say::onlyPings}); return false;
        case Unit::GoalReached:
            if (!std::exchange(m_goal, std::nullopt)) return isPlaying();
            break;
        case Unit::Ended:
            if (m_branches.shownId() == BranchInfo::kLesson) m_notify({Notice::Kind::LessonEnded, {}});
            m_goal.reset();
            break;
        case Unit::Interrupted:
            if (run.lab.isFull()) stop(script::fullText(run.lab));
            break;
        case Unit::Idle:
            if (isPlaying()) stop(say::nothingIsPending);
            break;
        case Unit::Failed:
            m_goal.reset();
            stop(run.player.problem());
            break;
        case Unit::Ask: break;
    }
    pause();
    return false;
}

}  // namespace zab
