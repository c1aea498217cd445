// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a question of the lecturer's to the vote, if it has options.
#pragma once

#include "engine/runs/branches/asking.h"
#include "engine/runs/document/outline.h"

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
    void ask(Asking::Stage stage);

    Shell& m_shell;
    Poll& m_poll;
    int m_run = BranchInfo::kNone;
    /// The poll keeps a vote for as long as its question lives. These are stored by their run and their step.
    std::map<std::pair<int, std::int64_t>, std::shared_ptr<const Question>> m_asked;
};

}  // namespace zab
