// SPDX-License-Identifier: GPL-3.0-or-later
// Studying alone: a question waits for the student's answer, a wrong answer gets a hint first, and comes back later.
#pragma once

#include "ui/features/course/curriculum.h"

#include <QObject>

#include <optional>
#include <set>

namespace zab {

class Poll;
class Shell;

class StudyMode : public QObject {
    Q_OBJECT
public:
    StudyMode(Shell& shell, Poll& poll);

    /// Whether study mode is on and no class is watching.
    bool isAlone() const;
    void setOn(bool on);
    /// The user has chosen not to study alone, which is more than never having turned it on.
    static bool wasTurnedOff();
    void choose(std::size_t option);
    /// Whether a student who chooses this option first is told so, and gets the hint.
    bool leadsToSecondTry(std::size_t option) const;
    /// The student has answered a problem, which gives its verdict before the run has played.
    bool hasEarlyVerdict() const;
    /// Returns the student's first choice at the current question.
    std::optional<std::size_t> firstChoice() const;
    /// 1 for the first choice, 2 for another one after the hint, else 0.
    int choiceOf(std::size_t option) const;
    /// The run is at the answer to a question that was opened to be repeated.
    bool hasRepeated() const;
    /// A hint or a reminder at the present question; usually nothing.
    QString words() const;
    /// The student has asked for this question of the open lesson, so their answer counts even if it is not the day's
    /// first.
    void repeat(const CourseLesson::Asked* question) { m_repeated = question; }

signals:
    /// Answers or finished lessons were saved or deleted.
    void recordChanged();
    /// The student has answered a claim of the study note, which keeps its own record.
    void claimJudged(std::size_t option);

private:
    bool isWatching() const;
    bool mayContinue();
    void followPoll();
    void record(std::size_t option);

    /// What has happened at the question of this round of the poll.
    struct Attempt {
        quint64 round = 0;
        std::optional<std::size_t> first{}, second{};
        bool hinted = false, reminded = false, settled = false, wasToldToWatch = false;
    };

    Shell& m_shell;
    Poll& m_poll;
    const CourseLesson::Asked* m_repeated = nullptr;
    Attempt m_attempt;
    /// These questions of the document no longer count, because the student has answered them or seen their answers.
    std::set<std::string> m_spent;
};

}  // namespace zab
