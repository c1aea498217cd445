// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done at a question.
#pragma once

#include "engine/core/base/event.h"

#include <QObject>

#include <optional>

namespace zab {

class Poll;
class Shell;
class StudyMode;
struct UserMessage;
struct HitTarget;

class QuestionActions : public QObject {
    Q_OBJECT
public:
    QuestionActions(Shell& shell, Poll& poll, StudyMode& study);

    /// Before the answer, a vote or the student's answer. After it, shows the misconception behind that option.
    void choose(std::size_t option);
    /// After the answer, the wrong option whose misconception is shown: the one that was clicked, else the student's
    /// first choice, else the one with the most votes.
    std::optional<std::size_t> discussedOption() const;

private:
    void offerOptions();
    std::optional<std::size_t> optionAt(const HitTarget& target) const;
    bool isAtAnswer() const;
    std::optional<std::size_t> optionToTry() const;
    void followPoll();
    /// Words the verdict on that option of a problem.
    void tellVerdict(UserMessage& message, std::size_t option) const;
    void showMessage();
    void explainVoting();

    Shell& m_shell;
    Poll& m_poll;
    StudyMode& m_study;
    std::optional<EventId> m_reason;  ///< the deciding event, while it is selected
    std::optional<std::size_t> m_clicked;
    bool m_hasExplainedVoting = false;
};

}  // namespace zab
