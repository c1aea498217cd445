// SPDX-License-Identifier: GPL-3.0-or-later
// Play, pause and steps: when the run moves, how fast, and where it stops. Uses no Qt and no clock of its own.
#pragma once

#include "engine/runs/playback/pacing.h"
#include "engine/runs/playback/simulated_source.h"

#include <functional>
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
    /// Play is waiting for a caption to be read.
    bool isReading() const { return isPlaying() && m_clock() < std::get<Playing>(m_state).holdUntilUs; }
    bool hasFailed() const { return std::holds_alternative<Failed>(m_state); }
    /// The user's `run until` line that play is heading for; empty if there is none.
    std::string goal() const { return m_goal.value_or(std::string()); }
    Alignment alignment() const { return m_simulated.alignment(); }
    void setAlignment(Alignment alignment) { m_simulated.setAlignment(alignment); }
    void setPacing(const Pacing& pacing, bool readingPauses);
    void setStepSize(StepSize size) { m_stepSize = size; }
    /// What the last step of that run was about, for the chosen step size.
    StepSubject subjectOf(const PlayedRun& run) const;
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
    /// The user has acted, so a pause for reading is over, and so is a motion of playToCaption().
    void endReadingPause();

    // Each of these pauses first.
    void stepForward(StepSize size);
    void stepBack(StepSize size);
    /// `asStep`: at a question, only as far as the command after it.
    void nextCaption(bool asStep);
    void previousCaption();
    /// The source, for a seek.
    RunSource& paused();
    /// What Next does: plays from a question to its answer, and otherwise steps; without a size, to the next caption.
    void next(std::optional<StepSize> size);

    /// What Next does for a newcomer: plays up to the next caption as one motion of a few seconds. While that motion is
    /// under way, it skips to the caption. After an action of the user, the result takes the caption's place.
    void playToCaption();

    // These need Capabilities::hasScript.
    void playUntil(const RunUntil& until, std::string line, const std::optional<Pacing>& pace);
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
    struct Playing {
        std::int64_t lastRunUs = 0;
        std::int64_t holdUntilUs = 0;  ///< the end of a pause for reading
        std::int64_t restUs = 0;       ///< the pause at a key moment while play hurries to an answer; else 0
        bool stopsAtCaption = false;
        bool isOneMotion = false;  ///< It has a pace of its own, and rests nowhere before the caption.
        std::int64_t endStep = 0;  ///< A motion to a result ends here. It is 0 for any other play.
    };

    Playing* playing() { return std::get_if<Playing>(&m_state); }
    std::optional<Asking> asking() const {
        return can().hasScript ? m_branches.askingOf(m_branches.shownId()) : std::nullopt;
    }
    void start();
    void startMotion(const SimulatedSource::Way& way);
    void stop(Phrase why);
    /// Pauses and lets `move` move the shown run. A compared run follows.
    Unit jump(const LockStep::Move& move);
    void reportMove(Unit outcome);
    bool backToQuestion();
    void hurryToAnswer();
    bool isUnderTraffic() const;
    bool pausesAtVerdict() const;
    SimTime limitOfCountdowns(std::int64_t passedUs) const;
    void playVirtualTime(SimTime target);
    void playEvents(SimTime limit);
    void glide(SimTime limit);
    /// Whether play goes on in this slice after that unit.
    bool continuesAfter(Unit unit);
    bool continuesAfterCaption();

    Branches& m_branches;
    SimulatedSource m_simulated{m_branches};
    RunSource* m_source = &m_simulated;
    Clock m_clock;
    Notify m_notify;
    std::variant<Paused, Playing, Failed> m_state;
    std::optional<std::string> m_goal;  ///< outlasts a pause
    Pacing m_pacing;                    ///< the user's; m_pacer has another one for a goal or on the way to an answer
    Pacer m_pacer;
    StepSize m_stepSize = StepSize::Normal;
    bool m_readingPauses = true;
};

}  // namespace zab
