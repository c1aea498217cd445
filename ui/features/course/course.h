// SPDX-License-Identifier: GPL-3.0-or-later
// A course is an ordered list of stops and the place in it. It has no widgets, and one pure function says what a key
// does in it.
#pragma once

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"

#include <map>
#include <variant>

namespace zab {

/// The problem is drawn when the course comes to it, because it depends on the answers before it.
struct ProblemStop {
    Exercise exercise;
    std::optional<Problem> problem = {};
    int casesBefore = 0;  ///< The student had solved so many cases of its skill in a row.
};

/// A question of the lecturer's is known by its place in the document's outline.
struct QuestionStop {
    std::size_t index = 0;
};

/// A lesson, an entry of the study guide, a problem, one question of a lesson, or one of the lecturer's.
using CourseStop = std::variant<const CourseLesson*, const GuideEntry*, ProblemStop, StudyRecord::Item, QuestionStop>;

/// It stays the same in another language and another release, such as "guide/split-brain". A question of
/// the lecturer's has only its place, and the document keeps its votes.
QString idOf(const CourseStop& stop);
/// Returns the lesson or the entry of the study guide with this id, if this release has one.
std::optional<CourseStop> builtInStop(const QString& id);

struct StopVotes {
    std::vector<int> counts = {};
    bool isClosed = false;  ///< The class has seen the answer.
    bool operator==(const StopVotes&) const = default;
};

/// The key is the id of the stop, so a claim has the same votes in every course.
using ClaimVotes = std::map<QString, StopVotes>;

/// A clicker sends Next and Back. The arrow keys take single steps, but they too lead from an answer to the next stop.
enum class CourseKey : std::uint8_t { Next, Step, Back, StepBack };

struct Course {
    /// This says how the list was made, and so what follows its end.
    enum class Kind : std::uint8_t {
        Note,      ///< claims of the study note, for a class
        SelfTest,  ///< entries of the study guide, beginning with one that the student has chosen there
        Retry,     ///< claims that the student has missed
        Round,     ///< a round of practice, or a review
        Drill,     ///< one problem, after which comes another of its skill
        Lessons,   ///< from the end of a lesson, through its problems, to the next lesson
        Lecture,   ///< the outline of the document
    };

    Kind kind = Kind::Note;
    std::vector<CourseStop> stops = {};
    std::size_t place = 0;
    const Plan* path = nullptr;  ///< The lessons are those of this hour.
    /// This key came before the engine had answered the one before.
    std::optional<CourseKey> waitingKey = {};
    bool isOver = false;

    const CourseStop& stop() const { return stops.at(place); }
    template <class Stop>
    const Stop* stopAs() const {
        return std::get_if<Stop>(&stop());
    }
    /// A side trip does not end such a course. Any other is made again wherever it is needed.
    bool outlastsSideTrips() const { return kind != Kind::Drill && kind != Kind::Lessons; }
    /// A click on an option is the student's own answer, unless a class is watching.
    bool gradesClicks() const { return kind != Kind::Note && kind != Kind::Lecture && (kind != Kind::Lessons || path); }
};

/// How the run of the present stop stands.
struct RunAtStop {
    /// One press plays from the question to the answer. Otherwise, the run has captions of its own in between.
    bool playsToAnswer = false;
    bool isLate = false;  ///< The engine has not answered the last request, so the rest is out of date.
    bool isPlaying = false;
    bool isAtQuestion = false;  ///< The run is at the start of the stop, so Back leaves it.
    bool isAnswered = false;
    bool isWhatIf = false;  ///< The user has acted, so this is not the prepared run.
    bool awaitsResult = false;
    bool returnsFromWhatIf = false;  ///< After the result of a what-if, Next leads back to the prepared run.
};

enum class CourseRequest : std::uint8_t {
    Nothing,
    OrdinaryStep,
    OpenStop,
    OpenAtAnswer,
    PlayToAnswer,
    SkipToAnswer,
    BackToQuestion,
    End,
};

struct CourseMove {
    Course course;
    CourseRequest request = CourseRequest::Nothing;
};

/// A key may move the place, but it never changes the stops.
CourseMove afterKey(Course course, const RunAtStop& run, CourseKey key);
/// Goes to the next stop, or to the end, whether the present one is answered or not.
CourseMove afterLeavingStop(Course course);
/// Goes to the answer of the stop before, if there is one.
CourseMove afterGoingBack(Course course);

/// Returns "Watchers · 7 of 9" or "3 of 10", or an empty string if the course has no place worth telling.
QString placeText(const Course& course);

}  // namespace zab
