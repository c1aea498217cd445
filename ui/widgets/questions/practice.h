// SPDX-License-Identifier: GPL-3.0-or-later
// Opens problems and missed questions one after the other: on a path, in a round, or in the drill of one skill.
#pragma once

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"

#include <QObject>

#include <functional>
#include <variant>

namespace zab {

class LessonMenus;
class Poll;
class Shell;
class StudyMode;

class Practice : public QObject {
    Q_OBJECT
public:
    using Task = std::variant<Exercise, StudyRecord::Item>;
    /// What a round has asked, and where its skills stood before it.
    struct Round {
        std::size_t size = 0;
        std::vector<ProblemName> problems = {};
        std::vector<StudyRecord::Item> questions = {};
        std::map<Skill, SkillLevel> before = {};
    };

    Practice(Shell& shell, LessonMenus& lessons, StudyMode& study, Poll& poll);

    /// Opens one problem. More of its skill can follow.
    void open(const ProblemName& name);
    /// Gives the tasks in their order, and then calls `then`.
    void give(std::vector<Task> tasks, std::function<void()> then);
    /// A journal stores a problem as any other lesson. Returns its skill if it is the one that was opened last.
    std::optional<Skill> recognize(const Script& script);
    /// `then` follows the recognized problem.
    void setSequel(std::function<void()> then);

    /// The document's lesson is a problem.
    bool hasProblem() const;
    bool isInRound() const { return m_isInRound; }
    /// Returns the round that is under way, or else the last one.
    const Round& round() const { return m_round; }
    /// Says how far a round has come. It is empty outside one.
    QString placeText() const;
    /// Opens what follows if the task is at its last answer. Returns whether it did.
    bool leaveEndedTask();

signals:
    void roundEnded();

private:
    void addRounds();
    void addProblems();
    std::optional<Exercise> exerciseOfLesson() const;
    void drill(Skill skill);
    /// Without any task, this only says `ifNone`.
    void beginRound(std::vector<Task> tasks, const QString& ifNone);
    void openNext();
    void show(const ProblemName& name);
    bool isShown() const;
    bool isAtEnd() const;

    Shell& m_shell;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    Poll& m_poll;
    QString m_file;  ///< This is the name of the task's document.

    std::vector<Task> m_waiting;
    std::function<void()> m_then;  ///< Without it, another problem of the same skill follows.
    Round m_round;
    bool m_isInRound = false;
};

}  // namespace zab
