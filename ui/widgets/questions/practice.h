// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the courses of problems and missed questions, which are rounds, reviews and drills, and opens their stops.
#pragma once

#include "ui/features/course/course.h"

#include <QObject>

namespace zab {

class CourseLead;
class LessonMenus;
class Poll;
class Shell;
class StudyMode;

class Practice : public QObject {
    Q_OBJECT
public:
    Practice(Shell& shell, LessonMenus& lessons, StudyMode& study, Poll& poll);

    /// Opens one problem. More of its skill can follow.
    void open(const ProblemName& name);
    /// The document's lesson is a problem.
    bool hasProblem() const;

signals:
    /// Practice has nothing to ask before the student's path has taught it.
    void pathWanted();

private:
    void addRounds();
    void addProblems();
    void addHosts();
    std::optional<Exercise> exerciseOfLesson() const;
    void drill(Skill skill);
    void beginDrill(const Exercise& exercise);
    /// Without any stop, this only says `ifNone`.
    void beginRound(std::vector<CourseStop> stops, const QString& ifNone);
    void openProblem(ProblemStop& stop);
    bool isShown() const;
    bool isAtEnd() const;
    bool isInDrill() const;

    Shell& m_shell;
    CourseLead& m_course;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    Poll& m_poll;
    /// This is the missed question for which the document's lesson was opened.
    const CourseLesson::Asked* m_question = nullptr;
    QString m_file;  ///< This is the name of the document that has the problem or that question.
};

}  // namespace zab
