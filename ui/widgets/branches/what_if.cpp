// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/what_if.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/branch_words.h"
#include "ui/text/command_words.h"
#include "ui/widgets/branches/variation_menu.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/documents.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QStyle>
#include <QToolButton>

namespace zab {

WhatIf::WhatIf(const Workbench& bench, Documents& documents, QWidget& frame)
    : toLesson(new QAction(this)), toOwn(new QAction(this)), keep(new QAction(this)), compare(new QAction(this)), nextAsB(new QAction(this)), futures(new QMenu(this)), menu(new QMenu(this)), m_bench(bench), m_documents(documents), m_frame(frame), m_whose(new QLabel), m_keep(new QToolButton), m_compare(new QToolButton), m_back(new QToolButton) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_whose->setObjectName(QStringLiteral("whatIf"));
    m_whose->setTextFormat(Qt::PlainText);
    row->addWidget(m_whose);
    for (std::size_t i = 0; i < BranchInfo::kMostDeeds; ++i) {
        row->addWidget(m_deeds.emplace_back(new QToolButton));
        connect(m_deeds[i], &QToolButton::clicked, this, [this, i] { m_bench.client.seek(m_bench.feed.progress().branch.deeds.at(i).step); });
    }
    for (const auto& [button, action] : {std::pair(m_keep, keep), std::pair(m_compare, compare), std::pair(m_back, toLesson)}) {
        row->addWidget(button);
        action->setAutoRepeat(false);
        connect(button, &QToolButton::clicked, action, &QAction::trigger);
    }
    for (QToolButton* button : findChildren<QToolButton*>()) button->setProperty("plain", true);
    makeMenu();
    connect(&bench.feed, &TraceFeed::progressChanged, this, &WhatIf::showState);
    connect(&bench.client, &LabClient::runOpened, this, [this] {  // until the engine has told what there is now
        for (QAction* a : {toLesson, toOwn, keep, compare, nextAsB, m_prune}) a->setEnabled(false);
    });
    connect(&bench.feed, &TraceFeed::traceCleared, this, &WhatIf::showState);
    retranslate();
}

void WhatIf::makeMenu() {
    toLesson->setShortcut(Qt::Key_L);
    toOwn->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_L));
    keep->setShortcut(Qt::Key_K);
    compare->setShortcut(Qt::Key_D);
    nextAsB->setShortcut(Qt::Key_N);
    connect(nextAsB, &QAction::triggered, this, &WhatIf::showNextAsB);
    connect(toLesson, &QAction::triggered, this, [this] { showAlone(wayBack()); });
    connect(toOwn, &QAction::triggered, this, [this] { showAlone(lastOwn()); });
    connect(keep, &QAction::triggered, this, &WhatIf::keepOrRename);
    connect(compare, &QAction::triggered, this, &WhatIf::toggleComparison);
    connect(futures, &QMenu::aboutToShow, this, [this] { listFutures(*futures, &WhatIf::showAlone); });
    menu->addActions({toLesson, toOwn});
    menu->addMenu(futures);
    menu->addAction(keep);
    m_prune = menu->addAction(QString(), this, [this] { prune(subject()); });
    menu->addSeparator();
    menu->addActions({compare, nextAsB});
    m_asB = menu->addMenu(QString());
    connect(m_asB, &QMenu::aboutToShow, this, [this] { listFutures(*m_asB, &WhatIf::showAsB); });
    m_variations = new VariationMenu(m_bench, *menu);
}

void WhatIf::setLook(const QFont& font, int room) {
    m_room = room;
    for (QWidget* part : findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (!part->isWindow()) part->setFont(font);
    showState();
}

const BranchInfo* WhatIf::find(int id) const {
    const std::vector<BranchInfo>& all = m_bench.feed.progress().branches;
    const auto found = std::ranges::find(all, id, &BranchInfo::id);
    return found == all.end() ? nullptr : &*found;
}

int WhatIf::subject() const {
    const Progress& progress = m_bench.feed.progress();
    return progress.comparison && progress.branch.id == BranchInfo::kLesson ? progress.comparison->beside : progress.branch.id;
}

int WhatIf::lastOwn() const { return m_lastOwn != BranchInfo::kLesson && find(m_lastOwn) ? m_lastOwn : m_bench.feed.progress().branches.back().id; }

int WhatIf::wayBack() const {
    const BranchInfo* at = &m_bench.feed.progress().branch;
    while (at->tells && find(at->parent)) at = find(at->parent);
    return at->id == m_bench.feed.progress().branch.id || m_bench.feed.progress().comparison ? BranchInfo::kLesson : at->id;
}

void WhatIf::showAlone(int id) {
    if (const BranchInfo* branch = find(id)) m_documents.show(*branch);
}

void WhatIf::showAsB(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || branch->parent == BranchInfo::kNone) return showAlone(id);
    const Progress& progress = m_bench.feed.progress();
    if (progress.comparison && progress.branch.id == branch->parent) return m_bench.client.ask(Compare{id});
    if (progress.branch.id != id) showAlone(id);
    m_bench.client.ask(Compare{branch->parent});
}

void WhatIf::toggleComparison() {
    const Progress& progress = m_bench.feed.progress();
    if (progress.comparison) return m_bench.client.ask(Compare{BranchInfo::kNone});
    int other = progress.branch.parent;
    for (const BranchInfo& b : progress.branches)  // one that has left none: of those that have left it, the last one shown, else the newest
        if (progress.branch.parent == BranchInfo::kNone && b.parent == progress.branch.id && other != m_lastOwn) other = b.id;
    m_bench.client.ask(Compare{other});
}

void WhatIf::showNextAsB() {
    const Progress& progress = m_bench.feed.progress();
    const int b = progress.comparison ? std::max(progress.branch.id, progress.comparison->beside) : BranchInfo::kNone;
    const auto rootOf = [this](const BranchInfo& branch) {
        const BranchInfo* root = &branch;
        while (const BranchInfo* parent = find(root->parent)) root = parent;
        return root->id;
    };
    std::vector<int> ids;
    for (const BranchInfo& branch : progress.branches)
        if (branch.parent != BranchInfo::kNone && rootOf(branch) == rootOf(progress.branch)) ids.push_back(branch.id);
    const auto next = std::ranges::upper_bound(ids, b);
    if (!ids.empty()) showAsB(next == ids.end() ? ids.front() : *next);
}

void WhatIf::keepOrRename() {
    if (find(subject())->kept) return rename(subject());
    m_bench.client.ask(KeepBranch{subject(), {}, {}});
    emit kept();
}

void WhatIf::rename(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || id == BranchInfo::kLesson) return;
    auto* dialog = new QDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Name and note"));
    auto *name = new QLineEdit(branchName(*branch)), *note = new QLineEdit(QString::fromStdString(branch->note));
    name->selectAll();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    auto* form = new QFormLayout(dialog);
    form->addRow(tr("Name"), name);
    form->addRow(tr("Note"), note);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this, [this, id, name, note, old = branch->name] {  // a name that was made stays one that follows the language
        m_bench.client.ask(KeepBranch{id, name->isModified() ? name->text().simplified().toStdString() : old, note->text().simplified().toStdString()});
    });
    setRoomFont(*dialog, m_bench.appearance.theme(), *window());
    dialog->setMinimumWidth(window()->width() / 3);
    dialog->open();
}

void WhatIf::prune(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || id == BranchInfo::kLesson) return;
    const auto drop = [this, id] {
        const BranchInfo& shown = m_bench.feed.progress().branch;
        if (shown.id == id) m_documents.show(*find(std::max(shown.parent, BranchInfo::kLesson)), true);
        else m_bench.client.ask(PruneBranch{id});
    };
    if (!branch->kept) return drop();
    auto* box = new QMessageBox(QMessageBox::Question, QStringLiteral("ZabLab"), tr("Delete the kept future “%1”?").arg(branchName(*branch)), QMessageBox::Ok | QMessageBox::Cancel, window());
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(box->button(QMessageBox::Ok), &QAbstractButton::clicked, this, drop);
    box->open();
}

void WhatIf::listFutures(QMenu& list, void (WhatIf::*show)(int)) {
    list.clear();
    for (const BranchInfo& branch : m_bench.feed.progress().branches) {
        if (branch.id == BranchInfo::kLesson || (&list == m_asB && branch.parent == BranchInfo::kNone)) continue;
        const QString words = QStringLiteral("%1 (%2)").arg(branchName(branch).left(80), branchOrigin(branch)).replace(QLatin1Char('&'), QLatin1String("&&"));
        QAction* a = list.addAction(words, this, [this, show, id = branch.id] { (this->*show)(id); });
        a->setCheckable(true);
        a->setChecked(branch.id == subject() && (&list == m_asB) == m_bench.feed.progress().comparison.has_value());
    }
}

void WhatIf::showState() {
    const Progress& progress = m_bench.feed.progress();
    const BranchInfo& branch = progress.branch;
    const bool isOwn = branch.id != BranchInfo::kLesson, hasSubject = subject() != BranchInfo::kLesson, isKept = hasSubject && find(subject())->kept;
    if (hasSubject) m_lastOwn = subject();
    for (QAction* a : {toLesson, keep, m_prune}) a->setEnabled(hasSubject);
    toOwn->setEnabled(!isOwn && progress.branches.size() > 1);
    futures->menuAction()->setEnabled(progress.branches.size() > 1);
    m_asB->menuAction()->setEnabled(std::ranges::any_of(progress.branches, [](const BranchInfo& b) { return b.parent != BranchInfo::kNone; }));
    nextAsB->setEnabled(m_asB->menuAction()->isEnabled());
    const bool isB = progress.comparison && subject() == std::max(branch.id, progress.comparison->beside);
    const QString which = progress.comparison ? tr("future %1").arg(QLatin1Char(isB ? 'B' : 'A')) : tr("this future");
    keep->setText((isKept ? tr("Name and note of %1…") : tr("Keep %1")).arg(which));
    m_prune->setText(tr("Delete %1").arg(which));
    compare->setText(progress.comparison ? tr("End the comparison") : tr("Compare two futures side by side"));
    compare->setEnabled(progress.comparison || branch.parent != BranchInfo::kNone || std::ranges::count(progress.branches, branch.id, &BranchInfo::parent) > 0);
    const bool isNamed = branch.kept || branch.variation || branch.tells;
    m_whose->setText(m_whose->fontMetrics().elidedText(isNamed ? branchName(branch) : branchOrigin(branch), Qt::ElideRight, 14 * m_whose->fontMetrics().height()));
    const int room = progress.comparison ? 0 : m_room;                       // the heads of the two stages say whose they are
    m_whose->setVisible(room >= (branch.tells && !branch.kept ? 110 : 40));  // its texts say what it is, and need the room
    m_keep->setText(isKept ? tr("Kept (K)") : tr("Keep (K)"));
    m_keep->setToolTip(keep->text());
    m_compare->setVisible(room >= 60 && compare->isEnabled());
    const bool toOwnRun = wayBack() != BranchInfo::kLesson;
    toLesson->setText(toOwnRun ? tr("Back to your run") : tr("Back to the lesson"));
    if (toOwnRun) m_back->setText(m_room >= 90 ? tr("Back to your run (L)") : tr("Back (L)"));
    else m_back->setText(m_room >= 90 ? tr("Back to the lesson (L)") : tr("Lesson (L)"));
    for (std::size_t i = 0; i < m_deeds.size(); ++i) {
        m_deeds[i]->setVisible(i < branch.deeds.size() && room >= 80 + 9 * std::ssize(branch.deeds) - 9 * static_cast<std::ptrdiff_t>(i));
        if (i < branch.deeds.size()) m_deeds[i]->setText(deedWords(branch.deeds[i].line).replace(QLatin1Char('&'), QLatin1String("&&")));
    }
    setHidden(!hasSubject);
    if (m_frame.property("whatIf").toBool() == isOwn) return;
    m_frame.setProperty("whatIf", isOwn);
    m_frame.style()->unpolish(&m_frame);
    m_frame.style()->polish(&m_frame);
    m_frame.update();
}

void WhatIf::retranslate() {
    menu->setTitle(tr("F&utures"));
    toLesson->setStatusTip(tr("Goes back to exactly where the lesson was left. Your own run stays (L)"));
    toOwn->setText(tr("Back to your own run"));
    keep->setStatusTip(tr("A kept future never goes by itself. Ctrl+S saves all futures in one file"));
    futures->setTitle(tr("Your own runs"));
    nextAsB->setText(tr("The next future as B"));
    m_asB->setTitle(tr("Choose future B"));
    m_compare->setText(tr("Compare (D)"));
    m_back->setToolTip(toLesson->statusTip());
    for (QToolButton* deed : m_deeds) deed->setToolTip(tr("Goes back to just before this action"));
    m_variations->retranslate();
    showState();
}

void WhatIf::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QWidget::changeEvent(event);
}

}  // namespace zab
