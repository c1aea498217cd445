// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_votes.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/controls/elided_label.h"

#include <QProgressBar>

namespace zab {

PresenterVotes::PresenterVotes(const Poll& poll) : m_poll(poll), m_head(new ElidedLabel) {
    m_head->setObjectName(QStringLiteral("soft"));
    auto* grid = new QGridLayout;
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    for (int i = 0; i < static_cast<int>(Poll::kMostOptions); ++i) {
        const Row& row = m_rows.emplace_back(Row{new QLabel, new QProgressBar, new QLabel});
        row.bar->setTextVisible(false);
        row.bar->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        int column = 0;
        for (QWidget* part : std::initializer_list<QWidget*>{row.option, row.bar, row.votes})
            grid->addWidget(part, i, column++);
    }
    column()->setSpacing(2);
    column()->addWidget(m_head);
    column()->addLayout(grid);
}

void PresenterVotes::refresh(int phones) {
    const Question* question = m_poll.question();
    if (!question) return;
    m_head->setText(phones > 0 ? tr("Votes: %1 · phones: %2").arg(m_poll.total()).arg(phones)
                               : tr("Votes: %1").arg(m_poll.total()));
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows[i];
        const bool isShown = i < question->choices.size() && m_poll.total() > 0;
        for (QWidget* part : std::initializer_list<QWidget*>{row.option, row.bar, row.votes}) part->setVisible(isShown);
        if (!isShown) continue;
        row.option->setText(QString::number(i + 1) + (i == question->right ? QStringLiteral(" \u2713") : QString()));
        row.bar->setRange(0, m_poll.total());
        row.bar->setValue(m_poll.votes(i));
        if (row.bar->accessibleName() != row.option->text()) row.bar->setAccessibleName(row.option->text());
        row.votes->setText(QString::number(m_poll.votes(i)));
    }
}

}  // namespace zab
