// SPDX-License-Identifier: GPL-3.0-or-later
// Studying alone: a question waits for the student's answer, a wrong answer gets a hint first, and comes back later.
#pragma once

#include "ui/features/course/curriculum.h"

#include <QObject>

#include <functional>
#include <optional>

namespace zab {

class Poll;
class Shell;
struct Question;

/// Whether a student who chooses this option first is told so, and gets the hint.
bool leadsToSecondTry(const Question& question, std::size_t option);

class StudyMode : public QObject {
    Q_OBJECT
public:
    StudyMode(Shell& shell, Poll& poll);

    /// Whether study mode is on and no class is watching.
    bool isAlone() const;
    void setOn(bool on);
    /// Turns study mode on, unless the user has turned it off before.
    void setOnUnlessChosen();
    void choose(std::size_t option);
    /// `mark` learns whether each first answer was right. If it returns true, it has recorded the answer itself.
    void setMarker(std::function<bool(bool)> mark) { m_mark = std::move(mark); }
    /// Returns the student's first choice at the current question.
    std::optional<std::size_t> firstChoice() const;
    /// 1 for the first choice, 2 for another one after the hint, else 0.
    int choiceOf(std::size_t option) const;
    /// The run is at the answer to a question that was opened to be repeated.
    bool hasRepeated() const;
    /// A hint or a reminder at the present question; usually nothing.
    QString words() const;
    /// Turns study mode on, and opens the lesson at its first caption or at `question`.
    void study(const CourseLesson& lesson, const CourseLesson::Asked* question = nullptr);

signals:
    /// Answers or finished lessons were saved or deleted.
    void recordChanged();
    /// The student has answered a claim of the study note, which keeps its own record.
    void claimJudged(std::size_t option);

private:
    bool isWatching() const;
    bool mayContinue();
    void followPoll();

    /// What has happened at the question of this round of the poll.
    struct Attempt {
        quint64 round = 0;
        const Question* question = nullptr;
        bool counts = true;  ///< An attempt does not count once the student has seen the answer.
        std::optional<std::size_t> first{}, second{};
        bool hinted = false, reminded = false, settled = false, wasToldToWatch = false;
    };

    Shell& m_shell;
    Poll& m_poll;
    const CourseLesson::Asked* m_repeated = nullptr;
    Attempt m_attempt;
    std::function<bool(bool)> m_mark;
};

}  // namespace zab
