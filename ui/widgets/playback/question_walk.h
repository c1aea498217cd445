// SPDX-License-Identifier: GPL-3.0-or-later
// Says which of the lecturer's own questions the class reads now, and leads from its start through its results. What
// comes before and after it is the course's decision.
#pragma once

#include "engine/runs/playback/own_questions.h"
#include "ui/features/course/course.h"

#include <QObject>

#include <functional>

namespace zab {

class Shell;

class QuestionWalk : public QObject {
    Q_OBJECT
public:
    struct Results {
        std::vector<ResultSpan> spans = {};
        std::vector<OwnQuestion> questions = {};
    };

    explicit QuestionWalk(Shell& shell);

    /// These are of the shown run. They are asked for in every frame, and read again only when the run has changed.
    const std::shared_ptr<const Results>& results() const;
    const std::vector<OwnQuestion>& all() const;
    /// Returns the question that is above the caption, or nullptr.
    const OwnQuestion* shown() const;
    /// Nothing has happened since the start of the shown question, so the caption would be about the one before it.
    bool isAtStart() const;
    /// The caption would tell the class how long a write will take.
    bool hidesForecast() const;
    /// Returns the shown question, or else the last one that was asked before this point, or nullptr.
    const OwnQuestion* standing() const;
    /// Returns the question that has begun by that step, or else the first one. The run must have one.
    const OwnQuestion& askedAt(std::int64_t step) const;
    /// The class has seen the last result that answers the shown question.
    bool showsAnswer() const;
    bool isOnItsWay() const { return m_arrival != nullptr; }
    /// More will come of the lecturer's actions.
    bool awaitsResult() const;

    /// Returns false if an ordinary step is due.
    bool press(CourseKey key);
    /// Goes to the start of the question that has begun by that step of the run, or else of its first question.
    void goTo(const BranchInfo& run, std::int64_t step);
    /// Goes to the last result of that question instead.
    void goToEnd(const BranchInfo& run, std::int64_t step);
    void goToResult(const Verdict& result);
    /// Calls `then` at once, unless the run is playing to a result of the shown question. That is shown first.
    void finishResult(std::function<void()> then);
    /// A question that starts where the run is appears at once, in the place of the earlier answer.
    void showNewQuestion() { m_posed = kWhicheverIsHere, m_hidden = kNone; }
    /// Takes the shown question off the screen until the walk comes to it again. The document stays as it is.
    void hideQuestion();

signals:
    /// A key has led beyond the end of the question, or back beyond its start.
    void passedEnd();
    void passedStart();

private:
    static constexpr std::int64_t kNone = -1, kWhicheverIsHere = -2;
    struct Source {
        int branch = BranchInfo::kNone;
        std::int64_t start = 0;
        ActionMark lastAction = {};
        std::shared_ptr<const Verdict> lastVerdict = {};
        std::vector<Bookmark> bookmarks = {};
        std::vector<ResultChoice> choices = {};
        bool operator==(const Source&) const = default;
    };

    bool goOn(CourseKey key);
    bool goBack(CourseKey key);
    void refresh();
    /// Returns the last question whose start the run has reached, or nullptr.
    const OwnQuestion* reached() const;
    const OwnQuestion* askedBefore(const OwnQuestion& question) const;
    const OwnQuestion* askedAfter(std::int64_t step) const;
    bool hasNewsSince(const OwnQuestion& question) const;
    bool showsEarlierAnswer() const;
    bool isStillToTell(const Verdict& result) const;
    bool revealsForecast();
    bool goToNextResult(const OwnQuestion& question);
    bool leadOn();
    void pose(const OwnQuestion& question);
    void afterShowing(const BranchInfo& run, std::int64_t step, std::function<void()> then);

    Shell& m_shell;
    mutable Source m_source;
    mutable std::shared_ptr<const Results> m_results = std::make_shared<const Results>();
    /// One point of a run can be both an answer and the start of the next question. The class has read the question
    /// that starts at this step.
    std::int64_t m_posed = kWhicheverIsHere;
    std::int64_t m_revealedForecast = kNone, m_hidden = kNone;
    /// The questions of another run are known only when that run is shown, and then this is called.
    std::function<void()> m_arrival;
};

}  // namespace zab
