// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/branches_panel.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/share_code.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/branches/branch_actions.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/actions.h"
#include "ui/words/text/branch_words.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTreeWidget>

namespace zab {
namespace {

constexpr int kBranchId = Qt::UserRole, kBranchDetail = Qt::UserRole + 1, kBranchOnStage = Qt::UserRole + 2,
              kBranchDepth = Qt::UserRole + 3;

/// Whether the first branch is the untouched tour, or the empty run that can take its place.
bool isUnopenedTour(const std::vector<BranchInfo>& branches) {
    const BranchInfo& lesson = branches.front();
    return lesson.end == SimTime() && !lesson.hasWork() &&
           std::ranges::count(branches, lesson.id, &BranchInfo::parent) == 0 &&
           (lesson.script->statements.empty() || lesson.script->title == shippedScripts().front().script->title);
}

/// Draws a branch as a card with its name and starting point, joined to its parent by a line.
class BranchDelegate : public QStyledItemDelegate {
public:
    BranchDelegate(const Appearance& appearance, QTreeWidget& tree)
        : QStyledItemDelegate(&tree), m_appearance(appearance), m_tree(tree) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {1, heightOf(index, Qt::DisplayRole, bold(option.font)) + heightOf(index, kBranchDetail, option.font) +
                       3 * kPad};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme& theme = m_appearance.theme();
        const QRect card = option.rect.adjusted(insetOf(index) + 1, kPad / 2, -1, -kPad / 2);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->fillRect(option.rect, theme.color(Ink::Surface));
        painter->setPen(QPen(theme.color(Ink::LineStrong), 2));
        for (QModelIndex at = index; at.parent().isValid(); at = at.parent()) {
            const int x = insetOf(at) - kPad, y = card.top() + 3 * kPad;
            if (at.siblingAtRow(at.row() + 1).isValid())
                painter->drawLine(x, option.rect.top(), x, option.rect.bottom());
            if (at == index)
                painter->drawPolyline(QPolygon({QPoint(x, option.rect.top()), QPoint(x, y), QPoint(card.left(), y)}));
        }
        const bool onStage = index.data(kBranchOnStage).toBool(),
                   hasKeys = option.state.testFlag(QStyle::State_HasFocus);
        painter->setPen(QPen(theme.color(onStage || hasKeys ? Ink::Accent : Ink::Border), onStage || hasKeys ? 2 : 1,
                             hasKeys ? Qt::DotLine : Qt::SolidLine));
        painter->drawRoundedRect(card, kPad, kPad);
        const QRect words = card.adjusted(kPad, kPad, -kPad, 0);
        painter->setFont(bold(option.font));
        painter->setPen(theme.color(Ink::Text));
        painter->drawText(words, Qt::TextWordWrap, index.data().toString());
        painter->setFont(option.font);
        painter->setPen(theme.color(Ink::TextSoft));
        painter->drawText(words.adjusted(0, heightOf(index, Qt::DisplayRole, bold(option.font)), 0, 0),
                          Qt::TextWordWrap, index.data(kBranchDetail).toString());
        painter->restore();
    }

private:
    static constexpr int kPad = 6;
    static int insetOf(const QModelIndex& index) { return 2 * kPad * std::min(index.data(kBranchDepth).toInt(), 4); }
    static QFont bold(QFont font) {
        font.setWeight(QFont::DemiBold);
        return font;
    }
    int heightOf(const QModelIndex& index, int role, const QFont& font) const {
        return QFontMetrics(font)
            .boundingRect(0, 0, m_tree.viewport()->width() - insetOf(index) - 2 * kPad - 2, 0, Qt::TextWordWrap,
                          index.data(role).toString())
            .height();
    }

    const Appearance& m_appearance;
    const QTreeWidget& m_tree;
};

}  // namespace

BranchesPanel::BranchesPanel(const Workbench& bench, BranchActions& actions, Actions& menus, QWidget* lecture)
    : m_bench(bench), m_actions(actions), m_tree(new QTreeWidget), m_hint(new QLabel) {
    m_tree->setHeaderHidden(true);
    m_tree->setIndentation(0);
    m_tree->setItemsExpandable(false);
    m_tree->setFocusPolicy(Qt::TabFocus);  // A click must not take the stepping keys away from the run.
    m_tree->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setItemDelegate(new BranchDelegate(bench.appearance, *m_tree));
    m_tree->installEventFilter(this);
    m_tree->viewport()->installEventFilter(this);
    m_hint->setObjectName(QStringLiteral("soft"));
    m_hint->setWordWrap(true);
    auto* branches = new QVBoxLayout;
    branches->addWidget(m_tree, 1);
    branches->addWidget(m_hint);
    auto* buttons = new QHBoxLayout;
    for (const char* menu : {"branches.vary", "branches.before"}) {
        auto* button = new FrameButton(*menus.menu(menu).menuAction());
        button->setPopupMode(QToolButton::InstantPopup);
        button->setProperty("plain", true);
        buttons->addWidget(button);
    }
    buttons->addStretch();
    branches->addLayout(buttons);
    auto* row = new QHBoxLayout;
    row->addWidget(lecture, 2);
    row->addLayout(branches, 1);
    column()->addLayout(row, 1);
    connect(m_tree, &QTreeWidget::itemClicked, this, [this] { m_actions.showAsB(current()); });
    connect(m_tree, &QWidget::customContextMenuRequested, this, &BranchesPanel::openMenu);
    connect(&bench.feed, &TraceFeed::progressChanged, this, &BranchesPanel::follow);
    connect(&bench.appearance, &Appearance::themeChanged, this, &BranchesPanel::follow);
    showRows();
}

int BranchesPanel::current() const {
    return m_tree->currentItem() ? m_tree->currentItem()->data(0, kBranchId).toInt() : BranchInfo::kNone;
}

void BranchesPanel::follow() {
    const Progress& progress = m_bench.feed.progress();
    std::vector<BranchInfo> branches = progress.branches;
    // A document always has a lesson, even if the user went straight to the sandbox.
    if (!branches.empty() && progress.branch.id != BranchInfo::kLesson && !progress.comparison &&
        isUnopenedTour(branches))
        branches.erase(branches.begin());
    for (BranchInfo& branch : branches) branch.end = {};  // The end is ignored because it changes in every frame.
    if (m_bench.appearance.projector())                   // Notes are for the lecturer.
        for (BranchInfo& branch : branches) branch.note.clear();
    std::ranges::stable_sort(branches, {}, &BranchInfo::leftTime);
    const int beside = progress.comparison ? progress.comparison->beside : BranchInfo::kNone;
    if (branches == m_branches && m_shown == progress.branch.id && m_beside == beside) return;
    m_branches = std::move(branches);
    m_shown = progress.branch.id;
    m_beside = beside;
    showRows();
}

void BranchesPanel::showRows() {
    m_tree->clear();
    addBranchesOf(BranchInfo::kNone, *m_tree->invisibleRootItem());
    m_tree->expandAll();
    m_tree->scrollToItem(m_tree->currentItem());
    m_tree->setAccessibleName(tr("Branches"));
    m_hint->setText(
        m_branches.size() > 1
            ? tr("Click a branch to compare it. Right-click to open, rename, or delete it.")
            : tr("To start a branch, go back to before an action and do something else, or crash a server during a lesson."));
}

void BranchesPanel::addBranchesOf(int parent, QTreeWidgetItem& row) {
    for (const BranchInfo& branch : m_branches) {
        if (branch.parent != parent) continue;
        const bool onStage = branch.id == m_shown || branch.id == m_beside,
                   isB = branch.id == std::max(m_shown, m_beside);
        QString name = publicBranchName(branch);
        if (onStage && m_beside != BranchInfo::kNone) name.prepend(isB ? QLatin1String("B: ") : QLatin1String("A: "));
        QStringList details{branch.kept ? tr("%1 · pinned").arg(branchOrigin(branch)) : branchOrigin(branch)};
        if (parent == BranchInfo::kNone && (branch.leftAt != kNoEvent || branch.variation))
            details.prepend(QCoreApplication::translate("Lesson", branch.script->title.c_str()));
        details << QString::fromStdString(branch.note);
        details.removeAll(QString());
        auto* item = new QTreeWidgetItem(&row, {name});
        item->setData(0, kBranchId, branch.id);
        item->setData(0, kBranchOnStage, onStage);
        item->setData(0, kBranchDepth, parent == BranchInfo::kNone ? 0 : row.data(0, kBranchDepth).toInt() + 1);
        for (const int role : {kBranchDetail, int{Qt::AccessibleDescriptionRole}})
            item->setData(0, role, details.join(QLatin1Char('\n')));
        if (isB) {
            const QSignalBlocker quiet(
                m_tree->hasFocus() ? nullptr
                                   : m_tree->selectionModel());  // Qt would tell a screen reader that the focus is here
            m_tree->setCurrentItem(item);
        }
        addBranchesOf(branch.id, *item);
    }
}

void BranchesPanel::openMenu() {
    const int id = current();
    if (id == BranchInfo::kNone) return;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setActiveAction(menu->addAction(tr("Open by itself"), this, [this, id] { m_actions.showAlone(id); }));
    menu->addAction(tr("Compare with the current run"), this, [this, id] { m_bench.client.ask(Compare{id}); })
        ->setEnabled(id != m_shown);
    menu->addAction(tr("Edit name and note…"), this, [this, id] { m_actions.rename(id); })
        ->setEnabled(id != BranchInfo::kLesson);
    menu->addAction(tr("Delete"), this, [this, id] { m_actions.prune(id); })->setEnabled(id != BranchInfo::kLesson);
    menu->popup(m_tree->viewport()->mapToGlobal(m_tree->visualItemRect(m_tree->currentItem()).topRight()));
}

bool BranchesPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange || event->type() == QEvent::Show)
        m_tree->doItemsLayout();
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key == Qt::Key_Return || key == Qt::Key_Enter) openMenu();
    else if (key == Qt::Key_Delete) m_actions.prune(current());
    else if (event->type() == QEvent::MouseButtonDblClick)
        m_actions.rename(current());  // the first click has made the rows again
    else return Card::eventFilter(watched, event);
    return true;
}

}  // namespace zab
