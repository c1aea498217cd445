// SPDX-License-Identifier: GPL-3.0-or-later
// Studying alone: a question waits for one person's answer, a wrong one gets a hint first, and comes back later.
#pragma once

#include "ui/course/study_record.h"
#include "ui/widgets/shell/workbench.h"

#include <QAction>

#include <optional>

namespace zab {

class Documents;
class Poll;
class RunActions;
struct Question;

class StudyMode : public QObject {
    Q_OBJECT

public:
    StudyMode(const Workbench& bench, Documents& documents, RunActions& run, Poll& poll, QWidget& window);

    QAction* on;    ///< checkable
    QAction* hint;  ///< H
    QAction* goOn;  ///< plays to the next question; enabled while a lesson waits for that

    /// It is on, and no class is looking.
    bool isAlone() const;
    void choose(std::size_t option);
    /// At the present question.
    std::optional<std::size_t> firstChoice() const;
    /// 1 for the first choice, 2 for another one after the hint, else 0.
    int choiceOf(std::size_t option) const;
    /// The run stands at the answer to a question that was opened for a repeat.
    bool hasRepeated() const;
    /// What the lab has to say to the student at the present question; mostly nothing.
    QString words() const;

    /// Switches it on, and opens the lesson at its first text, or at that question.
    void study(const CourseLesson& lesson, const CourseLesson::Asked* question = nullptr);

signals:
    void changed();

private:
    bool mayGoOn();
    void onPoll();
    void showState();
    void retranslate();

    /// What has happened at the question of this round of the poll.
    struct Attempt {
        quint64 round = 0;
        const Question* question = nullptr;
        bool counts = true;  ///< not after its answer was seen
        std::optional<std::size_t> first{}, second{};
        bool hinted = false, reminded = false, settled = false;
    };

    Workbench m_bench;
    Documents& m_documents;
    RunActions& m_run;
    Poll& m_poll;
    const CourseLesson::Asked* m_repeated = nullptr;
    Attempt m_attempt;
};

}  // namespace zab
