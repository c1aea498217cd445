// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/tree_panel.h"

#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/words/text/event_text.h"
#include "ui/views/timeline/pointing.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/pointer_watch.h"

#include <QComboBox>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTreeView>

#include <algorithm>
#include <map>
#include <vector>

namespace zab {
namespace {

constexpr int kTreeMs = 120;

/// The process of that server, from that event on.
bool beganOrEnded(ServerId server, EventId since, const Trace& trace) {
    for (std::size_t i = trace.moments().end(); i-- > 0 && trace.moments()[i].id >= since;) {
        const Event& e = trace.moments()[i];
        const bool ofLife = e.kind == EventKind::ServerStarted || e.kind == EventKind::ServerCrashed || e.kind == EventKind::ServerExited;
        if (ofLife && e.actor == ActorId(server) && e.id < trace.size()) return true;
    }
    return false;
}

Selection znodeOfRow(const Lens& lens, const QModelIndex& index) {
    return index.isValid() ? Selection::ofZnode(lens.treeServer(), index.data(ZnodeTreeModel::PathRole).toString().toStdString()) : Selection();
}

class ZnodeDelegate : public QStyledItemDelegate {
public:
    ZnodeDelegate(const Workbench& bench, QObject* parent) : QStyledItemDelegate(parent), m_bench(bench) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyleOptionViewItem o = option;
        const Theme& theme = m_bench.appearance.theme();
        const int mark = index.data(ZnodeTreeModel::MarkRole).toInt();
        if (mark != ZnodeTreeModel::Same) painter->fillRect(option.rect, theme.color(Ink::Highlight));
        if (isPointedAt(index)) painter->fillRect(option.rect, theme.color(Ink::Track));
        if (mark == ZnodeTreeModel::Created && index.column() == ZnodeTreeModel::Name) o.font.setBold(true);
        if (mark == ZnodeTreeModel::Deleted) {
            o.font.setStrikeOut(index.column() == ZnodeTreeModel::Name);
            o.palette.setColor(QPalette::Text, theme.color(Ink::TextSoft));
        }
        if (index.column() == ZnodeTreeModel::Detail) {
            o.palette.setColor(QPalette::Text, theme.color(Ink::TextSoft));
            o.textElideMode = Qt::ElideRight;
        }
        QStyledItemDelegate::paint(painter, o, index);
    }

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return QStyledItemDelegate::sizeHint(option, index) + QSize(option.fontMetrics.height(), 2);
    }

private:
    /// Itself, or the write that it holds.
    bool isPointedAt(const QModelIndex& index) const {
        if (m_bench.lens.pointed().kind == Selection::Kind::None) return false;
        const auto at = [this](const Selection& thing) { return Pointing::at(thing, m_bench.feed.trace(), *m_bench.feed.view()); };
        const Pointing pointed = at(m_bench.lens.pointed()), row = at(znodeOfRow(m_bench.lens, index));
        return pointed.path == row.path || (pointed.zxid != Zxid() && pointed.zxid == row.zxid);
    }

    Workbench m_bench;
};

}  // namespace

TreePanel::TreePanel(const Workbench& bench, QWidget* parent)
    : Card(parent), m_bench(bench), m_server(new QComboBox), m_tree(new QTreeView), m_agreement(new QLabel), m_soon(new QTimer(this)) {
    build();
    retranslate();
}

void TreePanel::build() {
    column()->addWidget(m_server);
    column()->addWidget(m_tree, 1);
    m_agreement->setObjectName(QStringLiteral("soft"));
    m_agreement->setWordWrap(true);
    m_agreement->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);   // a long word must not widen the panel
    column()->addWidget(m_agreement);

    m_tree->setModel(&m_model);
    m_tree->setItemDelegate(new ZnodeDelegate(m_bench, this));
    m_tree->setHeaderHidden(true);
    m_tree->setUniformRowHeights(true);
    m_tree->setIndentation(16);
    m_tree->setTextElideMode(Qt::ElideMiddle);   // the number at the end of a name tells it from its neighbours
    m_tree->header()->setStretchLastSection(false);
    m_tree->header()->setSectionResizeMode(ZnodeTreeModel::Name, QHeaderView::ResizeToContents);
    m_tree->header()->setSectionResizeMode(ZnodeTreeModel::Detail, QHeaderView::Stretch);
    m_tree->header()->setSectionResizeMode(ZnodeTreeModel::Value, QHeaderView::ResizeToContents);
    m_tree->header()->setMinimumSectionSize(0);
    m_tree->setMinimumHeight(60);
    new PointerWatch(*m_tree->viewport(), m_bench.lens, [this](QPoint point) { return znodeOfRow(m_bench.lens, m_tree->indexAt(point)); });
    connect(&m_bench.lens, &Lens::pointedChanged, m_tree->viewport(), qOverload<>(&QWidget::update));

    m_soon->setSingleShot(true);
    m_soon->setInterval(kTreeMs);
    connect(m_soon, &QTimer::timeout, this, [this] { update(false); });
    connect(&m_bench.feed, &TraceFeed::viewChanged, this, [this] {
        fillServers();
        if (!m_soon->isActive()) m_soon->start();
    });
    connect(&m_bench.feed, &TraceFeed::runEnded, this, [this] { m_first = true; });
    connect(&m_bench.feed, &TraceFeed::eventsUndone, this, [this] { m_shownAt = kNoEvent; });
    connect(&m_bench.lens, &Lens::changed, this, [this](Lens::Changes what) {
        if (what & Lens::TreeServerChange) update(true);
        if (what & Lens::SelectionChange) showSelection();
    });
    connect(m_server, &QComboBox::activated, this, [this](int row) { m_bench.lens.setTreeServer(ServerId{row + 1}); });
    connect(m_tree, &QTreeView::clicked, this, &TreePanel::choose);
    connect(m_tree, &QTreeView::activated, this, &TreePanel::choose);
    connect(m_tree->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {   // the marked row is the one that keys act on
        if (QGuiApplication::mouseButtons() & Qt::RightButton) return;
        if (m_tree->hasFocus() && m_tree->selectionModel()->hasSelection()) choose(m_tree->selectionModel()->selectedIndexes().constFirst());
    });
}

void TreePanel::choose(const QModelIndex& index) {
    if (index.isValid()) m_bench.lens.select(znodeOfRow(m_bench.lens, index));
}

/// Where there is no row, the root is meant.
void TreePanel::openMenu(const QModelIndex& index) {
    const QModelIndex row = index.isValid() ? index.siblingAtColumn(ZnodeTreeModel::Name) : m_model.indexOf("/");
    if (!row.isValid() || !m_tree->isEnabled() || !m_bench.feed.progress().can.takesCommands) return;
    const std::string path = znodeOfRow(m_bench.lens, row).path;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    emit menuBegun(menu, path);
    connect(menu, &QMenu::triggered, this, [this, path] { m_tree->expand(m_model.indexOf(path)); });   // a new child is to be seen
    connect(menu, &QMenu::aboutToHide, this, [this] {
        m_tree->clearSelection();
        showSelection();
    });
    menu->popup(m_tree->viewport()->mapToGlobal(m_tree->visualRect(row).bottomLeft()));
}

void TreePanel::contextMenuEvent(QContextMenuEvent* event) {
    openMenu(event->reason() == QContextMenuEvent::Mouse ? m_tree->indexAt(m_tree->viewport()->mapFromGlobal(event->globalPos())) : m_tree->currentIndex());
}

void TreePanel::keyPressEvent(QKeyEvent* event) {
    if (focusWidget() == m_tree && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) return openMenu(m_tree->currentIndex());
    Card::keyPressEvent(event);
}

void TreePanel::fillServers() {
    const int servers = static_cast<int>(m_bench.feed.view()->servers.size());
    if (servers == m_servers && m_bench.feed.myIds() == m_myIds) return;
    m_servers = servers;
    m_myIds = m_bench.feed.myIds();
    m_server->clear();
    for (int s = 1; s <= servers; ++s) m_server->addItem(tr("as S%1 sees it").arg(m_myIds.of(ServerId{s})));
    if (servers && m_bench.lens.treeServer().value > servers) m_bench.lens.setTreeServer(ServerId{1});
    m_server->setCurrentIndex(m_bench.lens.treeServer().value - 1);
}

void TreePanel::update(bool otherServer) {
    if (!isVisible()) return;
    const ClusterView& view = *m_bench.feed.view();
    const ServerId wanted = m_bench.lens.treeServer();
    m_server->setCurrentIndex(wanted.value - 1);
    const auto s = std::find_if(view.servers.begin(), view.servers.end(), [wanted](const ServerView& v) { return v.id == wanted; });
    if (s == view.servers.end()) return;
    // Marks tell what transactions did. Going back deletes no znode, and neither does a crash.
    const bool goesOn = !otherServer && !m_first && m_shownAt != kNoEvent && !beganOrEnded(wanted, m_shownAt, m_bench.feed.trace());
    m_shownAt = view.events;
    const bool isLive = view.source == ViewSource::Live;   // one tree, whichever server it was read from
    m_server->setVisible(!isLive);
    m_tree->setEnabled(s->known.hasTree && (isLive || isRunning(*s)));
    if (!goesOn) m_model.replaceTree(s->tree);
    else m_model.setTree(s->tree);
    if (m_first) m_tree->expandToDepth(0);
    m_first = false;
    showAgreement();
}

/// The znode that is looked at, or that of the part in a recipe that is; other selections leave the tree as it is.
void TreePanel::showSelection() {
    const Selection& s = m_bench.lens.selection();
    std::string path = s.kind == Selection::Kind::Znode ? s.path : std::string();
    for (const RecipeView& r : m_bench.feed.view()->recipes)
        for (const RecipePartView& p : r.parts)
            if (s.kind == Selection::Kind::RecipePart && s.path == r.path && s.client == p.client) path = p.znode;
    if (path.empty()) return;
    update(false);   // the tree follows a few times a second: the znode may be newer
    const QModelIndex index = m_model.indexOf(path);
    if (!index.isValid()) return m_tree->clearSelection();
    m_tree->setCurrentIndex(index);
    m_tree->scrollTo(index);
}

void TreePanel::showAgreement() {
    const ClusterView& view = *m_bench.feed.view();
    if (view.source == ViewSource::Live) return m_agreement->setText(tr("The znodes that have been read so far. Expand one to read its children."));
    if (view.isReal()) return m_agreement->clear();
    // The servers that are up, in groups of equal trees: this is what consistency looks like. The newest group first. A group
    // has the smallest zxid of its servers: a new leader's own zxid (counter 0) changes nothing in its tree.
    struct Group {
        Zxid zxid;
        QStringList names;
    };
    std::map<std::uint64_t, Group> byDigest;
    for (const ServerView& s : m_bench.feed.view()->servers) {
        if (!isRunning(s) && s.id == m_bench.lens.treeServer()) return m_agreement->setText(tr("%1 is down. It will rebuild its tree from disk when it starts.").arg(actorText(s.id, m_bench.feed.myIds())));
        if (!isRunning(s)) continue;
        Group& g = byDigest[s.tree.digest()];
        g.zxid = g.names.isEmpty() ? s.lastProcessed : std::min(g.zxid, s.lastProcessed);
        g.names << actorText(s.id, m_bench.feed.myIds());
    }
    std::vector<Group> groups;
    for (auto& [digest, group] : byDigest) groups.push_back(std::move(group));
    std::sort(groups.begin(), groups.end(), [](const Group& a, const Group& b) { return a.zxid == b.zxid ? a.names < b.names : a.zxid > b.zxid; });
    if (groups.size() == 1 && groups[0].names.size() > 1) return m_agreement->setText(tr("Identical znodes on %1").arg(groups[0].names.join(QLatin1Char(' '))));
    QStringList parts;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        // Equal zxids and other trees: the worst that can be, and only a violation leads to it.
        const bool lost = i > 0 && groups[i].zxid == groups[i - 1].zxid;
        parts << (lost ? tr("%1 also at %2, but with different znodes") : tr("%1 at %2")).arg(groups[i].names.join(QLatin1Char(' ')), operandText(groups[i].zxid.value, OperandType::Zxid));
    }
    m_agreement->setText(parts.join(tr(" · ")));
}

void TreePanel::retranslate() {
    m_servers = -1;
    fillServers();
    m_server->setAccessibleName(tr("Server whose tree is shown"));
    m_tree->setAccessibleName(tr("Znode tree"));
    m_model.retranslate();
    showAgreement();
}

void TreePanel::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    // The name comes first: the details have the rest, and at least a quarter.
    m_tree->header()->setMaximumSectionSize(std::max(40, m_tree->viewport()->width() * 3 / 4));
}

void TreePanel::showEvent(QShowEvent* event) {
    Card::showEvent(event);
    update(false);
    showSelection();
}

}  // namespace zab
