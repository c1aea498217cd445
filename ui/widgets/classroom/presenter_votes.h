// SPDX-License-Identifier: GPL-3.0-or-later
// The votes on the lecturer's own screen: numbers to type, and bars that the class does not see yet.
#pragma once

#include "ui/widgets/controls/card.h"

#include <vector>

class QLabel;
class QProgressBar;
class QSpinBox;

namespace zab {

class Poll;

class PresenterVotes : public Card {
    Q_OBJECT

public:
    /// `window` has the keyboard focus except while the lecturer enters a hand count.
    PresenterVotes(Poll& poll, QWidget& window);

    /// With `tellsRight`, the right option gets a check mark. `phones` is the number of connected phones.
    void refresh(bool tellsRight, int phones);

private:
    struct Row {
        QLabel* text;
        QProgressBar* bar;
        QLabel* votes;
        QSpinBox* hands;
    };
    Poll& m_poll;
    QLabel* m_head;
    std::vector<Row> m_rows;
};

}  // namespace zab
