// SPDX-License-Identifier: GPL-3.0-or-later
// Play, step and speed.
#pragma once

#include "engine/runs/playback/pacing.h"
#include "engine/simulator/lab/step.h"
#include "engine/simulator/lab/step_subject.h"
#include "ui/features/course/course.h"

#include <QObject>

#include <functional>
#include <optional>

namespace zab {

class CourseLead;
class QuestionWalk;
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

    RunActions(Shell& shell, CourseLead& course, QuestionWalk& questions);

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
    /// The run goes forward only if this returns true. A student who is alone has to answer first.
    void setStudentsCheck(std::function<bool()> mayContinue) { m_studentMayContinue = std::move(mayContinue); }
    /// Does what the key does, including that check.
    void press(CourseKey key);
    /// Does what Next does, without that check.
    void goOn();
    /// These take one step, and never lead to another stop of a course.
    void stepForwardInRun();
    void stepBackInRun();
    void endDetour() { emit detourEnded(); }
    /// A newcomer's Next plays up to the next caption. In front of a class, only a story's does.
    bool playsToCaptions() const;

signals:
    /// The user has stepped out of a detour, and wants the lesson back.
    void detourEnded();

private:
    bool mayContinue() const;
    bool skipsLastMotion() const;
    void addSteps();
    void addStepSizes();
    void addSpeeds();
    void stepForward();
    void goBack(CourseKey key);
    /// Returns whether the course or the lecturer's questions have taken the key.
    bool leads(CourseKey key);
    void changeSpeed(double factor);

    Shell& m_shell;
    CourseLead& m_course;
    QuestionWalk& m_questions;
    Step m_size = Step::Normal;
    Pacing m_pacing;
    bool m_readingPauses = true;
    std::function<bool()> m_studentMayContinue;
};

}  // namespace zab
