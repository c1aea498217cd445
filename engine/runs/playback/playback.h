// SPDX-License-Identifier: GPL-3.0-or-later
// Play, pause and steps: when the run moves, how fast, and where it stops. Uses no Qt and no clock of its own.
#pragma once

#include "engine/runs/playback/loop_finder.h"
#include "engine/runs/playback/next_stop.h"
#include "engine/runs/playback/pacing.h"
#include "engine/runs/playback/simulated_source.h"
#include "engine/runs/playback/told_step.h"

#include <array>
#include <functional>
#include <utility>
#include <variant>

namespace zab {

class Playback {
public:
    /// Microseconds of real time.
    using Clock = std::function<std::int64_t()>;
    using Notify = std::function<void(Notice)>;

    Playback(Branches& branches, Clock clock, Notify notify);
    Playback(const Playback&) = delete;
    Playback& operator=(const Playback&) = delete;

    bool isPlaying() const { return std::holds_alternative<Playing>(m_state); }
    /// Time has simply passed in the last move of Play. Otherwise, that was a step, and Play rests there.
    bool flows() const { return isPlaying() && std::get<Playing>(m_state).flows; }
    /// How fast a step moves, compared with 1×.
    double speed() const;
    bool hasFailed() const { return std::holds_alternative<Failed>(m_state); }
    /// The user's `run until` line that play is heading for; empty if there is none.
    std::string goal() const { return m_goal.value_or(std::string()); }
    Alignment alignment() const { return m_simulated.alignment(); }
    void setAlignment(Alignment alignment) { m_simulated.setAlignment(alignment); }
    void setPacing(const Pacing& pacing, bool readingPauses);
    void setStepSize(StepSize size) { m_stepSize = size; }
    /// What the last step of that run was about, for the chosen step size.
    StepSubject subjectOf(const PlayedRun& run) const;
    /// What the caption of the shown run or of the compared one tells, while Play runs.
    const ToldStep& toldOf(const PlayedRun& run) const {
        return m_captions.at(&run == &m_simulated.shown() ? 0 : 1).told;
    }
    /// See Progress::keepsCaption.
    bool keepsCaptionOf(const ScriptPlayer& player) const;
    const RunSource& source() const { return *m_source; }
    Capabilities can() const { return m_source->capabilities(); }
    const SimulatedSource& simulated() const { return m_simulated; }

    /// Another run is shown: paused, with no goal and no failure. It is the shown branch, or else `source`, which must
    /// live until the next reset().
    void reset(RunSource* source = nullptr);
    /// An internal error. Nothing plays until reset().
    void fail();
    void play(bool stopsAtCaption);
    /// Goes to the end of a run that has grown, and pauses if it will grow no more.
    void catchUp();
    void pause();
    /// Pauses and gives up the goal.
    void cancel();
    /// The user has acted. That is a step, which ends a pause for reading and a motion of playToCaption().
    void showAction();
    /// The picture has come to rest at this step, so Play need not wait any longer for it.
    void endMotion(std::int64_t step);
    /// A caption has come on at this step, and needs that long at 1×. With `isAnimated`, the next step may set out
    /// shortly before that time is up, because its caption waits for its picture.
    void beginReading(std::int64_t step, int readingMs, bool isAnimated);
    /// Returns Movement::unreadMs for the last step of Play, once.
    int takeUnreadMs() { return static_cast<int>(std::exchange(m_unreadUs, 0) / 1000); }
    /// Play passes over the steps of a steady load, and over conditions that last only for a moment.
    bool skipsLoad() const { return flows() || (isPlaying() && isUnderTraffic()); }

    // Each of these pauses first.
    void stepForward(StepSize size);
    void stepBack(StepSize size);
    /// A move that has gone back past the run's beginning ends there instead. Call it after each request.
    void keepOutOfHistory();
    /// `asStep`: at a question, only as far as the command after it.
    void nextCaption(bool asStep);
    void previousCaption();
    /// The source, for a seek.
    RunSource& paused();
    /// What Next does: plays from a question to its answer, and otherwise steps; without a size, to the next caption.
    void next(std::optional<StepSize> size);

    /// What Next does for a newcomer: plays up to the next caption as one motion of limited length. While that motion
    /// is under way, it skips to the caption. After an action of the user, the result takes the caption's place.
    void playToCaption();

    // These need Capabilities::hasScript.
    void playUntil(const RunUntil& until, std::string line, const std::optional<Pacing>& pace);
    /// Plays with captions, as Play does, but pauses only at that result.
    void playTo(const ResultAim& aim);
    void seekResult(const ResultAim& aim);
    void seekCaption(int number);
    void seekPlace(RunPlace place);
    void seekStage(ElectionStage stage);
    void playScript();
    void toViolation(std::optional<Property> wanted);
    /// Calls `then` with the outcome of a move, which may still be under way in a comparison.
    void afterMove(Unit outcome, const std::function<void(Unit)>& then);

    /// Plays what is due since the last call; false if there is nothing to show. With real clients, `isGreeting` says
    /// whether one is in its handshake, which is not slowed down, and the run goes no faster than real time.
    bool run(const std::function<bool()>& isGreeting = {});

private:
    struct Paused {};
    struct Failed {};
    /// The next step of Play. It holds only while nothing else has moved the run from `at`.
    struct Plan {
        RunPlace at;
        SimTime waitsUntil;    ///< Up to here time flows, and from here the run goes to its stop at once.
        double waitSpeed = 1;  ///< simulated seconds per second at 1×
        std::array<std::optional<NextStop>, 2> stops = {};  ///< of the shown run and the compared one
    };
    struct Playing {
        std::int64_t lastRunUs = 0;
        std::int64_t readsUntilUs = 0;  ///< the end of a pause for reading the lesson's caption
        std::int64_t captionStep = -1;  ///< Lab::step() at that caption
        double unspentUs = 0;           ///< the fraction of a simulated microsecond that is left from the last slice
        double hurry = 0;               ///< the extra speed on a long way; 0 until there is a way
        bool flows = false;
        bool stopsAtCaption = false;
        bool isOneMotion = false;     ///< It rests nowhere before the caption.
        std::int64_t endStep = 0;     ///< A motion to a result ends here. It is 0 for any other play.
        std::int64_t preparedAt = 0;  ///< See ResultAim.
        std::optional<Plan> plan = {};
    };
    struct HeldCaption {
        ToldStep told;
        std::int64_t untilUs = 0;
    };

    Playing* playing() { return std::get_if<Playing>(&m_state); }
    std::optional<Asking> asking() const {
        return can().hasScript ? m_branches.askingOf(m_branches.shownId()) : std::nullopt;
    }
    void start();
    void startMotion(const Way& way);
    void stop(Phrase why);
    /// Pauses and lets `move` move the shown run. A compared run follows.
    Unit jump(const LockStep::Move& move);
    void reportMove(Unit outcome);
    bool backToQuestion();
    bool pausesAtVerdict() const;
    /// Whether play goes on in this slice after that unit.
    bool continuesAfter(Unit unit);
    bool continuesAfterCaption();

    // Play itself (playback_pace.cpp)
    std::size_t runCount() const { return m_branches.both() ? 2 : 1; }
    PlayedRun& runAt(std::size_t index) const { return index == 0 ? m_simulated.shown() : m_simulated.other(); }
    void changePace(const Pacing& pacing);
    void hurryOn(int stops);
    bool isUnderTraffic() const;
    bool waitsForReading() const;
    std::int64_t endOfReadingUs(std::int64_t readingUs) const;
    void updateCaptions();
    Plan planStep() const;
    std::int64_t unreadUsBefore(const Plan& plan) const;
    SimTime timeAfter(std::int64_t sliceUs, double speed);
    void flowTo(SimTime target, std::int64_t endUs);
    bool playUnit(SimTime limit);
    bool playToStop(const Plan& plan, SimTime limit);
    bool playSteps(std::int64_t sliceUs, SimTime limit);
    bool playObserved();

    Branches& m_branches;
    SimulatedSource m_simulated{m_branches};
    RunSource* m_source = &m_simulated;
    Clock m_clock;
    Notify m_notify;
    std::variant<Paused, Playing, Failed> m_state;
    std::optional<std::string> m_goal;  ///< outlasts a pause
    Pacing m_usersPacing;
    Pacing m_pacing;                  ///< A goal may have a pace of its own.
    std::int64_t m_movesUntilUs = 0;  ///< This and the captions outlast a pause, because Play may follow an action.
    std::array<HeldCaption, 2> m_captions;
    std::int64_t m_leadUs = 0;  ///< A step may set out this long before the last caption has been read.
    std::int64_t m_unreadUs = 0;
    LoopFinder m_loops;
    LoopFinder::Sight m_sight = LoopFinder::Sight::Usual;  ///< of the last unit
    StepSize m_stepSize = StepSize::Normal;
    bool m_readingPauses = true;
};

}  // namespace zab
