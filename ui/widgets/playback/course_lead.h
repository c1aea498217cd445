// SPDX-License-Identifier: GPL-3.0-or-later
// Holds the course that the user is in, gives it the keys, and carries out what it asks for. A feature that can open
// one kind of stop registers as its host.
#pragma once

#include "ui/features/course/course.h"

#include <QObject>

#include <array>
#include <functional>

namespace zab {

class Shell;

struct StopHost {
    /// Opens the run of the present stop at its question. It may complete that stop, as by drawing its problem.
    std::function<void(Course&)> open;
    /// Returns nothing if the run on the screen is not that of the present stop, or a branch of it.
    std::function<std::optional<RunAtStop>(const Course&)> runOf = {};
    /// Is called instead of `open` if a journal has brought the run back.
    std::function<void(const Course&)> adopt = {};
    /// Returns the captions with the question and with the answer, if one press plays from one to the other.
    std::function<std::pair<int, int>()> captions = {};
    /// Without this, Back opens the stop and then goes to the second of those captions.
    std::function<void(Course&)> openAtAnswer = {};
};

class CourseLead : public QObject {
    Q_OBJECT
public:
    explicit CourseLead(Shell& shell);

    template <class Stop>
    void setHost(StopHost host) {
        m_hosts.at(CourseStop(std::in_place_type<Stop>).index()) = std::move(host);
    }
    /// Outside any course, a key asks `make` for one that begins at the end of the shown lesson.
    void setCourseOfLesson(std::function<std::optional<Course>()> make) { m_courseOfLesson = std::move(make); }

    /// Opens the course at its place.
    void begin(Course course);
    /// Does the same for a course whose stop is already on the screen.
    void join(Course course);
    /// Replaces or removes the lecture after an edit, and opens nothing.
    void setLecture(std::optional<Course> lecture);
    /// Returns false if an ordinary step is due.
    bool press(CourseKey key);
    void leaveStop();
    void goToStopBefore();
    /// Returns from a side trip.
    void resume();
    void noteVotes(const StopVotes& votes);
    StopVotes votesOn(const CourseStop& stop) const;

    /// Returns the course whose stop is on the screen, or nullptr.
    const Course* shown() const;
    /// Whether the run on the screen is that of the course's present stop.
    bool isAtStopOf(const Course& course) const { return runOf(course).has_value(); }
    /// Returns the last course that outlasts side trips and is no lecture, or nullptr.
    const Course* kept() const { return m_kept ? &*m_kept : nullptr; }
    const Course* lecture() const { return m_lecture ? &*m_lecture : nullptr; }
    /// Returns the course to which resume() would lead, or nullptr.
    const Course* interrupted() const;

    std::string text() const;
    void restore(const std::string& text);

signals:
    /// A journal has brought its courses back.
    void restored();
    /// Next was pressed at the answer of the last stop.
    void ended(const zab::Course& course);
    /// The engine has answered, so the key that has waited for that is to be pressed again.
    void keyReleased(zab::CourseKey key);

private:
    const StopHost& hostOf(const Course& course) const { return m_hosts.at(course.stop().index()); }
    std::optional<RunAtStop> runOf(const Course& course) const;
    /// The one that was used last comes first.
    std::array<const std::optional<Course>*, 2> lasting() const;
    std::optional<Course>& slotOf(const Course& course);
    Course& hold(Course course);
    void carryOut(CourseMove move);
    void noteCaption();
    void releaseKey();

    Shell& m_shell;
    std::array<StopHost, std::variant_size_v<CourseStop>> m_hosts;
    std::function<std::optional<Course>()> m_courseOfLesson;
    /// A passing course is a side trip too, so it leaves the others alone. A lecture outlasts any other course.
    std::optional<Course> m_kept, m_lecture, m_passing;
    ClaimVotes m_votes;
    bool m_isLectureNewer = false;
    int m_captionOfLecture = 1;  ///< A side trip returns to this caption of a lesson.
};

}  // namespace zab
