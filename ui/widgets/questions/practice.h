// SPDX-License-Identifier: GPL-3.0-or-later
// Opens problems one after the other, and records whether the student has solved each at the first try.
#pragma once

#include "ui/features/course/skills.h"

#include <QObject>

#include <functional>

namespace zab {

class LessonMenus;
class Shell;
class StudyMode;

class Practice : public QObject {
    Q_OBJECT
public:
    static constexpr int kProblemsInRound = 10;

    Practice(Shell& shell, LessonMenus& lessons, StudyMode& study);

    /// Opens one problem. More of its skill can follow.
    void open(const ProblemName& name);
    /// Gives a problem for each exercise, and then calls `then`.
    void give(std::vector<Exercise> exercises, std::function<void()> then);
    /// A journal stores a problem as any other lesson. Returns its skill if it is the one that was opened last.
    std::optional<Skill> recognize(const Script& script);
    /// `then` follows the recognized problem.
    void setSequel(std::function<void()> then);

    /// The document's lesson is a problem.
    bool hasProblem() const { return m_problem.has_value(); }
    /// Says how far a round has come. It is empty outside one.
    QString placeText() const;
    /// Opens what follows if the problem is at its last answer. Returns whether it did.
    bool leaveEndedProblem();

private:
    void addActions();
    std::optional<Exercise> exerciseOfLesson() const;
    void beginRound();
    void endRound();
    void openNext();
    void openExercise(const Exercise& exercise);
    void show(const ProblemName& name);
    void noteAnswer(bool isRight);
    bool isShown() const;
    bool isAtEnd() const;

    Shell& m_shell;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    std::optional<ProblemName> m_problem;
    QString m_file;
    int m_questionsLeft = 0;
    bool m_isFlawless = true;

    std::vector<Exercise> m_waiting;
    std::function<void()> m_then;  ///< Without it, another problem of the same skill follows.
    std::vector<Skill> m_round;    ///< This has the skills of the round so far, and is empty outside one.
    int m_rightInRound = 0;
    int m_lastSeed = 0;
};

}  // namespace zab
