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

}  // namespace

Playback::Playback(Branches& branches, Clock clock, Notify notify)
    : m_branches(branches), m_clock(std::move(clock)), m_notify(std::move(notify)) {}

void Playback::setPacing(const Pacing& pacing, bool readingPauses) {
    m_pacing = pacing;
    m_pacer.setPacing(pacing);
    m_readingPauses = readingPauses;
    if (playing()) playing()->restUs = 0;
}

void Playback::reset(RunSource* source) {
    pause();
    m_state = Paused{};
    m_goal.reset();
    m_source = source ? source : &m_simulated;
    if (can().hasScript) m_branches.shown().player.dropGoal();
}

void Playback::fail() {
    pause();
    m_state = Failed{};
}

void Playback::start() {
    if (!std::holds_alternative<Paused>(m_state)) return;
    m_state = Playing{.lastRunUs = m_clock()};
    m_pacer.restart();
    if (!can().hasPackets) m_pacer.spend(-1);  // there is nothing to watch on the way to the first event
}

void Playback::play(bool stopsAtCaption) {
    start();
    if (playing() && stopsAtCaption) playing()->stopsAtCaption = true;
    if (can().grows) catchUp();
    if (can().hasScript && m_branches.shown().player.isPreparing()) continuesAfter(m_simulated.nextCaption());
}

void Playback::catchUp() {
    m_source->seekTime(kNever);
    if (!can().grows) pause();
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

RunSource& Playback::paused() {
    pause();
    return *m_source;
}

void Playback::stepForward(StepSize size) {
    const Unit unit = paused().stepForward(size);
    if (unit == Unit::Quiet && m_branches.both() && alignment() == Alignment::Moment) stop(say::noCommonMoment);
    else continuesAfter(unit);
}

void Playback::stepBack(StepSize size) {
    pause();
    if (!stopsAtKeyMoments(size) || !backToQuestion()) m_source->stepBack(size);
}

void Playback::nextCaption(bool asStep) {
    if (!can().hasScript) return stepForward(StepSize::Milestone);
    pause();
    const ScriptPlayer& player = m_simulated.narrator().player;
    const bool isPastCaptions = m_branches.both() && player.saysDone() == player.says();
    if (asStep && (player.atQuestion() || isPastCaptions)) stepForward(StepSize::Milestone);
    else continuesAfter(m_simulated.nextCaption());
}

void Playback::previousCaption() {
    if (!can().hasScript) return stepBack(StepSize::Milestone);
    pause();
    if (!backToQuestion()) m_simulated.previousCaption();
}

void Playback::seekCaption(int number) {
    pause();
    continuesAfter(m_simulated.seekCaption(number));
}

void Playback::jump(const std::function<void(PlayedRun&)>& move) {
    pause();
    move(m_branches.shown());
    m_simulated.follow(m_branches.shown());
}

void Playback::seekStage(ElectionStage) { pause(); }

void Playback::playScript() {
    jump([this](PlayedRun& run) {
        if (!run.player.play()) continuesAfter(Unit::Failed);
    });
}

void Playback::toViolation(std::optional<Property> wanted) {
    Unit unit = Unit::Ended;
    jump([&](PlayedRun& run) { unit = run.player.toViolation(wanted); });
    if (unit == Unit::Ended) stop(say::noViolationAhead);
    else continuesAfter(unit);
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
    paused().seekStep(at->question->askedStep);
    return true;
}

// --- Play ------------------------------------------------------------------------------------------------------------

bool Playback::run(const std::function<bool()>& isGreeting) {
    if (!playing() || can().grows) return false;
    if (m_pacing.unlimited && !can().hasScript) {
        catchUp();
        return true;
    }
    const std::int64_t nowUs = m_clock(), passedUs = nowUs - std::exchange(playing()->lastRunUs, nowUs);
    if (nowUs < playing()->holdUntilUs) return false;
    hurryToAnswer();
    m_pacer.pass(passedUs);
    const RunPlace before = m_source->place();
    if (can().hasScript && m_branches.shown().lab.isFull()) {
        continuesAfter(Unit::Interrupted);
        return true;
    }
    const SimTime limit = isGreeting ? before.time + usec(std::min(passedUs, kLongestSliceUs)) : kNever;
    while (isGreeting && isGreeting()) {
        const Unit unit = m_source->next(limit);
        if (unit == Unit::Waiting) m_source->advanceTo(limit);
        if (unit == Unit::Waiting || !continuesAfter(unit)) return true;
    }
    const Pacing& pacing = m_pacer.pacing();
    if (pacing.mode == Pacing::Mode::VirtualTime && !pacing.unlimited) playVirtualTime(limit);
    else playEvents(limit);
    return can().hasPackets || !isPlaying() || m_source->place() != before;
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
void Playback::playVirtualTime(SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs;
    const SimTime target = std::min(m_source->place().time + usec(m_pacer.takeVirtual()), limit);
    do {
        const Unit unit = m_source->next(target);
        if (unit == Unit::Waiting && m_source->place().time < target) m_source->advanceTo(target);
        if (unit == Unit::Waiting || !continuesAfter(unit)) return;
    } while (m_clock() <= endUs);
}

void Playback::playEvents(SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs, restUs = playing()->restUs;
    const Pacing& chosen = restUs > 0 ? m_pacing : m_pacer.pacing();
    const bool isWatched = m_readingPauses && !chosen.unlimited && chosen.rate <= kWatchedRate;
    for (int units = 1; m_pacer.mayFire(); ++units) {
        const auto [unit, cost, needsReading] = m_source->playNext(limit, isWatched);
        if (unit == Unit::Waiting && limit != kNever) {
            m_pacer.waited();
            return m_source->advanceTo(limit);
        }
        if (!continuesAfter(unit)) return;
        m_pacer.spend(cost);
        if (needsReading) {
            playing()->holdUntilUs = m_clock() + (restUs > 0 ? restUs : kMilestoneUs);
            return;
        }
        if (units % 16 == 0 && m_clock() > endUs) return;
    }
    glide(limit);
}

// Between two inputs the clock moves toward the next one, so that packets are seen to travel.
void Playback::glide(SimTime limit) {
    const SimTime due = m_source->freeUntil(), now = m_source->place().time;
    if (due == kNever) return;
    const double left = 1 - m_pacer.way(), perSlice = m_pacer.pacing().rate * 0.016;
    const double share = left <= 0 ? 0 : perSlice / (left + perSlice);
    const SimTime to = now + usec(static_cast<std::int64_t>(static_cast<double>((due - now).us) * share));
    if (to > now && to < due) m_source->advanceTo(std::min(to, limit));
}

bool Playback::continuesAfterCaption() {
    const std::optional<Asking> at = asking();
    if (playing() && (playing()->stopsAtCaption || (at && at->stage == Asking::Stage::Revealed))) pause();
    if (!playing() || !m_readingPauses) return isPlaying();
    for (const PlayedRun* run : {&m_simulated.shown(), &m_simulated.other()})
        playing()->holdUntilUs = std::max(playing()->holdUntilUs, m_clock() + readingTimeUs(run->lab.trace()));
    return false;
}

bool Playback::continuesAfter(Unit unit) {
    switch (unit) {
        case Unit::Input:
        case Unit::Statement:
        case Unit::Waiting: return true;
        case Unit::Say:
            if (const ScriptPlayer& player = m_branches.shown().player;
                !player.atEnd() || player.isReplaying() || m_branches.both())
                return continuesAfterCaption();
            [[fallthrough]];
        case Unit::Ended:
            if (can().hasScript && m_branches.shownId() == BranchInfo::kLesson)
                m_notify({Notice::Kind::LessonEnded, {}});
            m_goal.reset();
            break;
        case Unit::Quiet: m_notify({Notice::Kind::Stopped, say::onlyPings}); return false;
        case Unit::GoalReached:
            if (!std::exchange(m_goal, std::nullopt)) return isPlaying();
            break;
        case Unit::Interrupted:
            if (const Lab& lab = m_branches.shown().lab; lab.isFull()) stop(script::fullText(lab));
            break;
        case Unit::Idle:
            if (isPlaying()) stop(say::nothingIsPending);
            break;
        case Unit::Failed:
            m_goal.reset();
            stop(m_branches.shown().player.problem());
            break;
        case Unit::Ask: break;
    }
    pause();
    return false;
}

}  // namespace zab
