// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the document's outline as the lecture's course, and the place in it at the question on the wall.
#pragma once

#include "engine/runs/branches/asking.h"
#include "engine/runs/document/outline.h"
#include "ui/features/course/course.h"

#include <QObject>

namespace zab {

class CourseLead;
class QuestionWalk;
class Shell;

class LectureLead : public QObject {
    Q_OBJECT
public:
    LectureLead(Shell& shell, CourseLead& course, QuestionWalk& questions);

    /// Opens the stop with this index in the outline.
    void goTo(std::size_t index);
    /// Returns the index of the stop on the screen. There is none during a side trip.
    std::optional<std::size_t> shownIndex() const;
    /// Returns that stop, or the one so many places after it, or nullptr.
    const LectureStop* shownStop(std::size_t ahead = 0) const;
    /// The run has left the prepared one during the shown question, so its result does not answer that.
    bool isAtWhatIf() const;
    /// Says how far the vote on the shown question is, if that has options and this is its prepared run.
    std::optional<Asking::Stage> stageOfVote() const;

private:
    void addHost();
    void follow();
    void takeOutline();
    void findPlace();
    void greetOpenedLecture();
    /// Returns nullptr if the outline has changed since that course was made.
    const BranchInfo* runOf(const Course& course) const;
    const LectureStop& stopAt(std::size_t place) const { return m_outline.at(m_indexes.at(place)); }
    bool isOfShownEnsemble(const LectureStop& stop) const;
    bool isStanding(std::size_t place) const;
    void join(std::size_t place);
    void leaveQuestion(bool goesBack);

    Shell& m_shell;
    CourseLead& m_course;
    QuestionWalk& m_questions;
    LectureOutline m_outline;            ///< The course was made of this.
    std::vector<std::size_t> m_indexes;  ///< For each place in the course, this has the index in the outline.
    bool m_hasSeenAnswer = false;
    bool m_isRevealedByKey = false, m_isJustOpened = false, m_owesGreeting = false;
};

}  // namespace zab
