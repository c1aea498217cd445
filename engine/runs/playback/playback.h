// SPDX-License-Identifier: GPL-3.0-or-later
// Play, pause and steps: when the run moves, how fast, and where it stops. Uses no Qt and no clock of its own.
#pragma once

#include "engine/runs/branches/playhead.h"
#include "engine/runs/playback/pacing.h"

#include <functional>
#include <variant>

namespace zab {

class Playback {
public:
    /// Microseconds of real time.
    using Clock = std::function<std::int64_t()>;
    using Notify = std::function<void(Notice)>;

    Playback(Branches& branches, Clock clock, Notify notify);

    bool isPlaying() const { return std::holds_alternative<Playing>(m_state); }
    bool hasFailed() const { return std::holds_alternative<Failed>(m_state); }
    /// The user's `run until` line that play is heading for; empty if there is none.
    std::string goal() const { return m_goal.value_or(std::string()); }
    Alignment alignment() const { return m_alignment; }
    void setAlignment(Alignment alignment) { m_alignment = alignment; }
    void setPacing(const Pacing& pacing, bool readingPauses);
    std::unique_ptr<Playhead> playhead() const { return Playhead::of(m_branches, m_alignment); }

    /// Another run is shown: paused, with no goal and no failure.
    void reset();
    /// An internal error. Nothing plays until reset().
    void fail();
    void play(bool stopsAtCaption);
    void playUntil(const RunUntil& until, std::string line, const std::optional<Pacing>& pace);
    void pause();
    /// Pauses and gives up the goal.
    void cancel();
    /// The user has acted, so a pause for reading is over.
    void endReadingPause();

    // Each of these pauses first.
    void stepForward(StepSize size);
    void stepBack(StepSize size);
    /// `asStep`: at a question, only as far as the command after it.
    void nextCaption(bool asStep);
    void previousCaption();
    void seekCaption(int number);
    /// Lets `move` move the shown run. A compared run follows.
    void jump(const std::function<void(PlayedRun&)>& move);
    void playScript();
    void toViolation(std::optional<Property> wanted);
    /// What Next does: plays from a question to its answer, and otherwise steps; without a size, to the next caption.
    void next(std::optional<StepSize> size);

    /// Plays what is due since the last call; false during a pause for reading. With real clients, `isGreeting` says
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
    };

    Playing* playing() { return std::get_if<Playing>(&m_state); }
    std::optional<Asking> asking() const { return m_branches.askingOf(m_branches.shownId()); }
    void start();
    void stop(Phrase why);
    bool backToQuestion();
    void hurryToAnswer();
    void playVirtualTime(Playhead& head, SimTime limit);
    void playEvents(Playhead& head, SimTime limit);
    void glide(Playhead& head, SimTime limit);
    /// Whether play goes on in this slice after that unit.
    bool continuesAfter(Unit unit, const Playhead& head);
    bool continuesAfterCaption(const Playhead& head);

    Branches& m_branches;
    Clock m_clock;
    Notify m_notify;
    std::variant<Paused, Playing, Failed> m_state;
    std::optional<std::string> m_goal;  ///< outlasts a pause
    Alignment m_alignment = Alignment::Time;
    Pacing m_pacing;  ///< the user's; m_pacer has another one for a goal or on the way to an answer
    Pacer m_pacer;
    bool m_readingPauses = true;
};

}  // namespace zab
