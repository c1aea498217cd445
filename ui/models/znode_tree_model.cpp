// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/znode_tree_model.h"

#include "ui/words/text/event_text.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace zab {

struct ZnodeTreeModel::Item {
    Item* parent = nullptr;
    std::string name;
    Look look;
    bool opened = false;                           ///< its rows stand in `rows`
    std::vector<std::unique_ptr<Item>> rows = {};  // sorted by name

    std::string path() const { return parent ? join(parent->path(), name) : "/"; }
    int row() const {
        if (!parent) return 0;
        const auto at = std::lower_bound(parent->rows.begin(), parent->rows.end(), name, [](const auto& r, const std::string& n) { return r->name < n; });
        return static_cast<int>(at - parent->rows.begin());
    }
    static std::string join(const std::string& parent, const std::string& name) { return parent == "/" ? "/" + name : parent + "/" + name; }
};

const Znode* ZnodeTreeModel::Trees::find(const std::string& path) const {
    const Znode* z = now.find(path);
    return z || !marked ? z : before.find(path);
}

ZnodeTreeModel::Look ZnodeTreeModel::Trees::look(const std::string& path) const {
    const Znode* z = now.find(path);
    const Znode* old = marked ? before.find(path) : z;
    Look look;
    if (!z && !old) return look;
    const Znode& shown = z ? *z : *old;
    look.czxid = shown.czxid;
    look.mzxid = shown.mzxid;
    look.version = shown.version;
    look.hasRows = shown.numChildren > 0 || (old && old->numChildren > 0);
    if (!z) look.mark = Deleted;
    else if (!old || old->czxid != z->czxid) look.mark = Created;
    else if (old->mzxid != z->mzxid || old->version != z->version) look.mark = Changed;
    return look;
}

std::vector<std::string> ZnodeTreeModel::Trees::rows(const std::string& path) const {
    std::vector<std::string> names = now.children(path);
    if (!marked) return names;
    const std::vector<std::string> old = before.children(path);
    std::vector<std::string> all;
    std::set_union(names.begin(), names.end(), old.begin(), old.end(), std::back_inserter(all));
    return all;
}

ZnodeTreeModel::ZnodeTreeModel(QObject* parent) : QAbstractItemModel(parent) {}
ZnodeTreeModel::~ZnodeTreeModel() = default;

void ZnodeTreeModel::setTree(const DataTree& tree) { apply(tree, true); }
void ZnodeTreeModel::replaceTree(const DataTree& tree) { apply(tree, false); }

void ZnodeTreeModel::apply(const DataTree& tree, bool mark) {
    if (!m_root) {
        beginResetModel();
        m_trees = {tree, tree, false};
        m_root = make(nullptr, "/", "/", m_trees);
        endResetModel();
        return;
    }
    if (tree.digest() == m_trees.now.digest() && (mark || !m_trees.marked)) return;
    const Trees old = m_trees;
    m_trees = {mark ? old.now : tree, tree, mark};
    update(*m_root, "/", old);
}

std::unique_ptr<ZnodeTreeModel::Item> ZnodeTreeModel::make(Item* parent, std::string name, const std::string& path, const Trees& trees) {
    return std::make_unique<Item>(Item{parent, std::move(name), trees.look(path)});
}

void ZnodeTreeModel::open(Item& item, const std::string& path, const Trees& trees) {
    item.opened = true;
    for (std::string& name : trees.rows(path)) {
        const std::string below = Item::join(path, name);
        item.rows.push_back(make(&item, std::move(name), below, trees));
    }
}

void ZnodeTreeModel::update(Item& item, const std::string& path, const Trees& old) {
    const Look look = m_trees.look(path);
    // A view has been told whether there are rows, so it has to hear of the first and of the last.
    if (look.hasRows != item.look.hasRows && !item.opened) open(item, path, old);
    if (look != item.look) {
        item.look = look;
        emit dataChanged(indexFor(&item, 0), indexFor(&item, ColumnCount - 1));
    }
    if (!item.opened) return;
    const std::vector<std::string> names = m_trees.rows(path);
    removeOthers(item, names);
    for (const auto& row : item.rows) update(*row, Item::join(path, row->name), old);
    insertMissing(item, path, names);
}

void ZnodeTreeModel::removeOthers(Item& item, const std::vector<std::string>& names) {
    const auto stays = [&](std::size_t row) { return std::binary_search(names.begin(), names.end(), item.rows[row]->name); };
    for (std::size_t end = item.rows.size(); end > 0;) {
        std::size_t first = end;
        while (first > 0 && !stays(first - 1)) --first;
        if (first < end) {
            beginRemoveRows(indexFor(&item), static_cast<int>(first), static_cast<int>(end) - 1);
            item.rows.erase(item.rows.begin() + static_cast<std::ptrdiff_t>(first), item.rows.begin() + static_cast<std::ptrdiff_t>(end));
            endRemoveRows();
        }
        end = first > 0 ? first - 1 : 0;   // the one before them stays
    }
}

void ZnodeTreeModel::insertMissing(Item& item, const std::string& path, const std::vector<std::string>& names) {
    std::size_t row = 0;
    for (auto name = names.begin(); name != names.end();) {
        std::vector<std::unique_ptr<Item>> made;
        for (; name != names.end() && (row == item.rows.size() || *name < item.rows[row]->name); ++name) made.push_back(make(&item, *name, Item::join(path, *name), m_trees));
        if (!made.empty()) {
            const std::size_t count = made.size();
            beginInsertRows(indexFor(&item), static_cast<int>(row), static_cast<int>(row + count) - 1);
            item.rows.insert(item.rows.begin() + static_cast<std::ptrdiff_t>(row), std::make_move_iterator(made.begin()), std::make_move_iterator(made.end()));
            endInsertRows();
            row += count;
        }
        if (name == names.end()) break;
        ++name;   // the one that stands there
        ++row;
    }
}

void ZnodeTreeModel::retranslate() {
    emit headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    emit layoutChanged();
}

ZnodeTreeModel::Item* ZnodeTreeModel::itemOf(const QModelIndex& index) const {
    return index.isValid() ? static_cast<Item*>(index.internalPointer()) : nullptr;
}

QModelIndex ZnodeTreeModel::indexFor(const Item* item, int column) const {
    return item ? createIndex(item->row(), column, item) : QModelIndex();
}

QModelIndex ZnodeTreeModel::indexOf(const std::string& path) const {
    Item* item = m_root.get();
    for (std::size_t at = 1; item && at < path.size();) {
        const std::size_t end = std::min(path.find('/', at), path.size());
        const std::string name = path.substr(at, end - at);
        const auto& rows = openedRows(*item);
        const auto row = std::lower_bound(rows.begin(), rows.end(), name, [](const auto& r, const std::string& n) { return r->name < n; });
        if (row == rows.end() || (*row)->name != name) return {};
        item = row->get();
        at = end + 1;
    }
    return indexFor(item);
}

const std::vector<std::unique_ptr<ZnodeTreeModel::Item>>& ZnodeTreeModel::openedRows(Item& item) const {
    if (!item.opened) open(item, item.path(), m_trees);
    return item.rows;
}

QModelIndex ZnodeTreeModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) return {};
    Item* item = itemOf(parent);
    return item ? createIndex(row, column, openedRows(*item)[static_cast<std::size_t>(row)].get()) : createIndex(row, column, m_root.get());
}

QModelIndex ZnodeTreeModel::parent(const QModelIndex& child) const {
    const Item* item = itemOf(child);
    return item ? indexFor(item->parent) : QModelIndex();
}

int ZnodeTreeModel::rowCount(const QModelIndex& parent) const {
    if (parent.column() > 0) return 0;
    Item* item = itemOf(parent);
    if (!item) return m_root ? 1 : 0;
    return static_cast<int>(openedRows(*item).size());
}

bool ZnodeTreeModel::hasChildren(const QModelIndex& parent) const {
    if (parent.column() > 0) return false;
    const Item* item = itemOf(parent);
    if (!item) return m_root != nullptr;
    return item->opened ? !item->rows.empty() : item->look.hasRows;
}

int ZnodeTreeModel::columnCount(const QModelIndex&) const { return ColumnCount; }

QVariant ZnodeTreeModel::data(const QModelIndex& index, int role) const {
    const Item* item = itemOf(index);
    if (!item) return {};
    if (role == MarkRole) return item->look.mark;
    if (role == Qt::DisplayRole && index.column() == Name) return QString::fromStdString(item->name);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole && role != PathRole) return {};
    const std::string path = item->path();
    if (role == PathRole) return QString::fromStdString(path);
    const Znode* z = m_trees.find(path);
    if (!z) return {};
    if (role == Qt::ToolTipRole)
        return tr("%1\ndata: %2\nversion %3, created by %4, changed by %5")
            .arg(QString::fromStdString(path), QString::fromStdString(z->data.substr(0, 200)))
            .arg(z->version)
            .arg(operandText(z->czxid.value, OperandType::Zxid), operandText(z->mzxid.value, OperandType::Zxid));
    if (item->look.mark == Deleted) return index.column() == Detail ? tr("deleted") : QString();
    if (index.column() == Value) return valueOf(z->data);
    if (z->ephemeralOwner == kContainerOwner) return tr("container");
    if (z->ttlMs() > 0) return tr("TTL %1").arg(durationText(msec(z->ttlMs())));
    if (z->ephemeralOwner) return tr("ephemeral, owner %1").arg(operandText(z->ephemeralOwner.value, OperandType::Session));
    return z->data.empty() && z->version == 0 ? QString() : tr("version %1").arg(z->version);
}

QString ZnodeTreeModel::valueOf(std::string_view data) {
    constexpr qsizetype kLongestShown = 48;
    const QString text = QString::fromUtf8(data.data(), std::min<qsizetype>(std::ssize(data), 4 * kLongestShown));
    const QString shown = text.left(kLongestShown).simplified();
    const auto isBinary = [](QChar c) { return c == QChar::ReplacementCharacter || c.category() == QChar::Other_Control; };
    if (std::ranges::any_of(shown, isBinary)) return tr("binary data, %1 B").arg(data.size());
    return text.isEmpty() ? text : '"' + shown + (text.size() > kLongestShown ? QChar(0x2026) : QChar('"'));
}

QVariant ZnodeTreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return section == Name ? tr("Znode") : section == Value ? tr("Value") : tr("Details");
}

}  // namespace zab
