// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/what_if.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/command_words.h"
#include "ui/widgets/documents.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QStyle>
#include <QToolButton>

namespace zab {

WhatIf::WhatIf(const Workbench& bench, Documents& documents, QWidget& frame)
    : toLesson(new QAction(this)), toOwn(new QAction(this)), futures(new QMenu(this)), m_bench(bench), m_documents(documents), m_frame(frame), m_whose(new QLabel), m_back(new QToolButton) {
    toLesson->setShortcut(Qt::Key_L);
    toOwn->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_L));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_whose->setObjectName(QStringLiteral("whatIf"));
    row->addWidget(m_whose);
    for (std::size_t i = 0; i < BranchInfo::kMostDeeds; ++i) {
        row->addWidget(m_deeds.emplace_back(new QToolButton));
        connect(m_deeds[i], &QToolButton::clicked, this, [this, i] { m_bench.client.seek(m_bench.feed.progress().branch.deeds.at(i).step); });
    }
    row->addWidget(m_back);
    for (QToolButton* button : findChildren<QToolButton*>()) button->setProperty("plain", true);
    connect(m_back, &QToolButton::clicked, toLesson, &QAction::trigger);
    connect(toLesson, &QAction::triggered, this, [this] { goTo(BranchInfo::kLesson); });
    connect(toOwn, &QAction::triggered, this, [this] { goTo(m_lastOwn); });
    connect(futures, &QMenu::aboutToShow, this, &WhatIf::fillFutures);
    connect(&bench.feed, &TraceFeed::progressChanged, this, &WhatIf::showState);
    connect(&bench.client, &LabClient::runOpened, this, [this] {  // until the engine has told what there is now
        for (QAction* a : {toLesson, toOwn}) a->setEnabled(false);
    });
    connect(&bench.feed, &TraceFeed::traceCleared, this, &WhatIf::showState);
    showState();
}

void WhatIf::setLook(const QFont& font, int room) {
    m_room = room;
    for (QWidget* part : findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (part != futures) part->setFont(font);
    showState();
}

/// To the newest one where that one is gone.
void WhatIf::goTo(int id) {
    const std::vector<BranchInfo>& all = m_bench.feed.progress().branches;
    const auto wanted = std::find_if(all.begin(), all.end(), [id](const BranchInfo& b) { return b.id == id; });
    m_documents.show(wanted == all.end() ? all.back() : *wanted);
}

QString WhatIf::nameOf(const BranchInfo& branch) {
    return branch.leftAt == kNoEvent ? tr("Your own ensemble") : branch.text == 0 ? tr("What if")
                                                                                  : tr("What if · after text %1").arg(branch.text);
}

void WhatIf::fillFutures() {
    futures->clear();
    for (const BranchInfo& branch : m_bench.feed.progress().branches) {
        if (branch.id == BranchInfo::kLesson) continue;
        QStringList words{nameOf(branch)};
        if (branch.leftAt != kNoEvent) words.prepend(QCoreApplication::translate("Lesson", branch.script->title.c_str()));
        for (const BranchInfo::Deed& deed : branch.deeds) words << deedWords(deed.line);
        QAction* a = futures->addAction(words.join(QStringLiteral(" · ")).replace(QLatin1Char('&'), QLatin1String("&&")));
        a->setCheckable(true);
        a->setChecked(branch.id == m_bench.feed.progress().branch.id);
        connect(a, &QAction::triggered, this, [this, id = branch.id] { goTo(id); });
    }
}

void WhatIf::showState() {
    const Progress& progress = m_bench.feed.progress();
    const BranchInfo& branch = progress.branch;
    const bool isOwn = branch.id != BranchInfo::kLesson;
    if (isOwn) m_lastOwn = branch.id;
    toLesson->setText(tr("Back to the lesson"));
    toLesson->setStatusTip(tr("Goes back to exactly where the lesson was left. Your own run is kept (L)"));
    toLesson->setEnabled(isOwn);
    toOwn->setText(tr("Back to your own run"));
    toOwn->setEnabled(!isOwn && progress.branches.size() > 1);
    futures->setTitle(tr("Your own runs"));
    futures->menuAction()->setEnabled(progress.branches.size() > 1);
    m_whose->setText(nameOf(branch));
    m_whose->setVisible(m_room >= 35);
    m_back->setText(tr("Back to the lesson (L)"));
    m_back->setToolTip(toLesson->statusTip());
    for (std::size_t i = 0; i < m_deeds.size(); ++i) {
        m_deeds[i]->setVisible(m_room >= 90 && i < branch.deeds.size());
        if (i < branch.deeds.size()) m_deeds[i]->setText(deedWords(branch.deeds[i].line).replace(QLatin1Char('&'), QLatin1String("&&")));
        m_deeds[i]->setToolTip(tr("Goes back to just before this action"));
    }
    setHidden(!isOwn);
    if (m_frame.property("whatIf").toBool() == isOwn) return;
    m_frame.setProperty("whatIf", isOwn);
    m_frame.style()->unpolish(&m_frame);
    m_frame.style()->polish(&m_frame);
    m_frame.update();
}

void WhatIf::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) showState();
    QWidget::changeEvent(event);
}

}  // namespace zab
