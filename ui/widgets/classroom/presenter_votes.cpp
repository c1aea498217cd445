// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_votes.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/questions/hand_count.h"
#include "ui/words/text/engine_text.h"

#include <QProgressBar>
#include <QSpinBox>

namespace zab {

PresenterVotes::PresenterVotes(Poll& poll, QWidget& window) : m_poll(poll), m_head(new ElidedLabel) {
    m_head->setObjectName(QStringLiteral("soft"));
    auto* grid = new QGridLayout;
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(0, 3);
    grid->setColumnStretch(1, 1);
    std::vector<QSpinBox*> fields;
    for (int i = 0; i < static_cast<int>(Poll::kMostOptions); ++i) {
        const Row& row = m_rows.emplace_back(Row{new ElidedLabel, new QProgressBar, new QLabel, new QSpinBox});
        row.text->setTextFormat(Qt::PlainText);
        row.bar->setTextVisible(false);
        row.bar->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        row.hands->setRange(0, Poll::kMostHands);
        row.hands->setFocusPolicy(Qt::StrongFocus);
        int column = 0;
        for (QWidget* part : std::initializer_list<QWidget*>{row.text, row.bar, row.votes, row.hands})
            grid->addWidget(part, i, column++);
        fields.push_back(row.hands);
    }
    column()->setSpacing(2);
    column()->addWidget(m_head);
    column()->addLayout(grid);
    column()->addStretch();
    (new HandCount(poll, window, [&window] { window.setFocus(); }, std::move(fields)))->setParent(this);
}

void PresenterVotes::refresh(bool tellsRight, int phones) {
    const Question* question = m_poll.question();
    m_head->setText((phones > 0 ? tr("Votes: %1 · phones: %2").arg(m_poll.total()).arg(phones)
                                : tr("Votes: %1").arg(m_poll.total())) +
                    tr(" · Enter: count hands, V: vote again"));
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows[i];
        const bool there = question && i < question->choices.size();
        for (QWidget* part : std::initializer_list<QWidget*>{row.text, row.bar, row.votes, row.hands})
            part->setVisible(there);
        if (!there) continue;
        const QString text = tr("%1. %2").arg(i + 1).arg(lessonText(question->choices[i].text));
        row.text->setText(tellsRight && i == question->right ? QStringLiteral("\u2713 ") + text : text);
        row.bar->setRange(0, std::max(1, m_poll.total()));
        row.bar->setValue(m_poll.votes(i));
        row.bar->setAccessibleName(text);
        row.votes->setText(QString::number(m_poll.votes(i)));
        row.hands->setAccessibleName(tr("Hands raised for %1").arg(text));
    }
}

}  // namespace zab
