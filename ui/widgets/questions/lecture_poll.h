// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a question of the lecturer's to the vote, if it has options.
#pragma once

#include "engine/runs/document/outline.h"
#include "engine/teaching/questions/question.h"

#include <QObject>

namespace zab {

class Poll;
class Shell;

class LecturePoll : public QObject {
    Q_OBJECT
public:
    LecturePoll(Shell& shell, Poll& poll);

private:
    void follow();

    Shell& m_shell;
    Poll& m_poll;
    LectureStop m_stop;
    std::shared_ptr<const Question> m_question;  ///< The poll counts the votes for as long as this lives.
};

}  // namespace zab
