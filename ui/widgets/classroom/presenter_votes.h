// SPDX-License-Identifier: GPL-3.0-or-later
// The votes on the lecturer's own screen, with those of the phones, which the class does not see yet.
#pragma once

#include "ui/widgets/controls/card.h"

#include <vector>

class QLabel;
class QProgressBar;

namespace zab {

class Poll;

class PresenterVotes : public Card {
    Q_OBJECT

public:
    explicit PresenterVotes(const Poll& poll);

    /// `phones` is the number of connected phones.
    void refresh(int phones);

private:
    struct Row {
        QLabel* option;
        QProgressBar* bar;
        QLabel* votes;
    };
    const Poll& m_poll;
    QLabel* m_head;
    std::vector<Row> m_rows;
};

}  // namespace zab
