// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons by topic, with the finished ones marked, and what to do at the end of one.
#pragma once

#include "ui/features/course/curriculum.h"

#include <QObject>

#include <set>

namespace zab {

class Shell;
class StudyMode;
struct UserMessage;

class LessonMenus : public QObject {
    Q_OBJECT
public:
    LessonMenus(Shell& shell, StudyMode& study);

    /// The id of the menu with the lessons of this topic.
    static std::string menuOfTopic(int topic);
    bool isFinished(const CourseLesson& lesson) const { return m_finished.contains(lesson.number); }
    /// The first unfinished lesson after this number, else the first unfinished one; nullptr if all are finished.
    const CourseLesson* nextUnfinished(int after = 0) const;
    /// At its first caption. 0 is the introduction.
    void open(int number);
    /// Next lesson and Previous lesson follow these numbers while one of them is open. None: all lessons.
    void setOrder(std::vector<int> numbers) { m_order = std::move(numbers); }

signals:
    void finishedChanged();

private:
    void addLessons();
    /// The lesson this many places from the last opened one; -1 if there is none.
    int neighbor(int places) const;
    void readRecord();
    void followRun();
    QString labelOfNext(int number) const;
    UserMessage endOfLesson(const CourseLesson* lesson);
    void offerRepeat(UserMessage& message, bool onlyDue);

    Shell& m_shell;
    StudyMode& m_study;
    std::set<int> m_seenTexts;  ///< of the lesson that is open
    std::set<int> m_finished;
    const CourseLesson* m_ended = nullptr;  ///< the lesson at whose end the run is
    std::vector<int> m_order;
    int m_last = -1;  ///< the number of the lesson that was open last: a scenario in between does not lose the place
};

}  // namespace zab
