// SPDX-License-Identifier: GPL-3.0-or-later
// One server's znode tree. An update changes only the rows that differ, so that expansion and selection stay. Rows are made when a view asks
// for them: what it has never opened costs nothing.
#pragma once

#include "engine/zookeeper/tree/data_tree.h"

#include <QAbstractItemModel>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace zab {

class ZnodeTreeModel : public QAbstractItemModel {
    Q_OBJECT

public:
    enum Column { Name, Value, Detail, ColumnCount };
    enum Role { PathRole = Qt::UserRole + 1, MarkRole };
    /// How a znode differs from the tree before the last update.
    enum Mark { Same, Created, Changed, Deleted };

    explicit ZnodeTreeModel(QObject* parent = nullptr);
    ~ZnodeTreeModel() override;

    /// Shows this tree; what differs from the one before is marked. What is gone stays, marked as deleted, until the next tree
    /// that differs. O(rows below what was opened), at once if nothing differs.
    void setTree(const DataTree& tree);
    /// Another server's tree: nothing is marked.
    void replaceTree(const DataTree& tree);
    void retranslate();

    QModelIndex indexOf(const std::string& path) const;
    std::size_t size() const { return m_root ? m_trees.now.size() : 0; }

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    bool hasChildren(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    static QString valueOf(std::string_view data);
    struct Item;
    /// What is said of a znode; where it differs from the last time, views are told.
    struct Look {
        Zxid czxid, mzxid;
        std::int32_t version = 0;
        Mark mark = Same;
        bool hasRows = false;
        bool operator==(const Look&) const = default;
    };
    /// All that is shown follows from these two, which share what is equal in them.
    struct Trees {
        DataTree before, now;
        bool marked = false;   ///< where they differ; else `before` does not count
        const Znode* find(const std::string& path) const;
        Look look(const std::string& path) const;
        std::vector<std::string> rows(const std::string& path) const;   ///< names, sorted
    };
    Item* itemOf(const QModelIndex& index) const;
    QModelIndex indexFor(const Item* item, int column = 0) const;
    void apply(const DataTree& tree, bool mark);
    void update(Item& item, const std::string& path, const Trees& old);
    void removeOthers(Item& item, const std::vector<std::string>& names);
    void insertMissing(Item& item, const std::string& path, const std::vector<std::string>& names);
    const std::vector<std::unique_ptr<Item>>& openedRows(Item& item) const;
    static void open(Item& item, const std::string& path, const Trees& trees);
    static std::unique_ptr<Item> make(Item* parent, std::string name, const std::string& path, const Trees& trees);

    std::unique_ptr<Item> m_root;   ///< the znode "/"
    Trees m_trees;
};

}  // namespace zab
