// SPDX-License-Identifier: GPL-3.0-or-later
// Play, step and speed.
#pragma once

#include "engine/runs/playback/pacing.h"
#include "engine/simulator/lab/step.h"
#include "engine/simulator/lab/step_subject.h"
#include "ui/widgets/playback/walk.h"

#include <QObject>

#include <functional>
#include <optional>

namespace zab {

class Shell;

class RunActions : public QObject {
    Q_OBJECT
public:
    /// The engine's step sizes, and from one caption of the lesson to the next.
    enum class Step : std::uint8_t {
        Event,
        Packet,
        VoteRound,
        Phase,
        Commit,
        Beat,
        Normal,
        Vote,
        Exchange,
        Round,
    };

    /// Whether the size is one of the protocol's own units, from a single event to a commit.
    static bool isProtocolUnit(Step size) {
        switch (size) {
            case Step::Event:
            case Step::Packet:
            case Step::VoteRound:
            case Step::Phase:
            case Step::Commit: return true;
            default: return false;
        }
    }

    explicit RunActions(Shell& shell);

    Step stepSize() const { return m_size; }
    /// Returns the engine's step size, or nothing when stepping by captions.
    std::optional<StepSize> engineSize() const;
    void setStepSize(Step size);
    void goToStage(ElectionStage stage);
    const Pacing& pacing() const { return m_pacing; }
    void setPacing(const Pacing& pacing);
    void setReadingPauses(bool on);
    /// "1×" is four events per second.
    QString speedText() const;
    /// The run goes forward only if every gate returns true.
    void addGate(std::function<bool()> gate) { m_gates.push_back(std::move(gate)); }
    /// Next first calls `leave`, which returns true if the lesson is over and it has opened what follows.
    void setSequel(std::function<bool()> leave) { m_sequel = std::move(leave); }
    /// Next and Back ask each walk first. It must live as long as the window.
    void addWalk(Walk& walk) { m_walks.push_back(&walk); }
    /// What Next does once the gates have let it through.
    void goOn();
    /// A newcomer's Next plays up to the next caption. In front of a class, only a story's does.
    bool playsToCaptions() const;

private:
    bool mayContinue() const;
    bool skipsLastMotion() const;
    void addSteps();
    void addStepSizes();
    void addSpeeds();
    void stepForward();
    void goBack(Walk::Stride stride);
    /// Returns whether a walk has taken the key.
    bool walks(bool (Walk::*move)(Walk::Stride), Walk::Stride stride);
    void changeSpeed(double factor);

    Shell& m_shell;
    Step m_size = Step::Normal;
    Pacing m_pacing;
    bool m_readingPauses = true;
    std::vector<std::function<bool()>> m_gates;
    std::function<bool()> m_sequel;
    std::vector<Walk*> m_walks;
};

}  // namespace zab
