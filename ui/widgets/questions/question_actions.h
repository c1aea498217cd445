// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done at a question, by the same keys in the class's window and on the lecturer's own screen.
#pragma once

#include "engine/base/types.h"
#include "ui/widgets/shell/workbench.h"

#include <QAction>

namespace zab {

class Poll;

class QuestionActions : public QObject {
    Q_OBJECT

public:
    QuestionActions(const Workbench& bench, Poll& poll, QWidget& window);

    QList<QAction*> votes;  ///< 1 to 4
    QAction* voteAgain;     ///< V
    QAction* why;           ///< Y: selects the deciding event
    QAction* tryIt;         ///< T: of the wrong answer that most have given, else of the first

    void tryOption(std::size_t option);
    /// T takes this one, if it is wrong.
    void prefer(std::optional<std::size_t> option) { m_preferred = option; }

signals:
    void chosen(std::size_t option);
    /// The inspector has to be seen.
    void whyWanted();

private:
    /// Of those that can be tried.
    std::optional<std::size_t> wrongOption() const;
    void showState();
    /// At the reveal the inspector tells of what has decided, not of whatever came last.
    void selectReason();
    void retranslate();

    Workbench m_bench;
    Poll& m_poll;
    std::optional<EventId> m_reason;  ///< while it is selected
    std::optional<std::size_t> m_preferred;
};

}  // namespace zab
