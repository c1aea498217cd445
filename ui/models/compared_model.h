// SPDX-License-Identifier: GPL-3.0-or-later
// One table of two branches: a row that both have alike once, any other for A and for B, one below the other.
#pragma once

#include <QAbstractTableModel>
#include <QStringList>

#include <vector>

namespace zab {

/// The header of a row says whose it is.
class ComparedModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Role { DiffersRole = Qt::UserRole + 100 };
    using QAbstractTableModel::QAbstractTableModel;

    /// Copies their texts. Rows belong together by their first `keyColumns` cells; with 0, by their headers. O(cells +
    /// rows²).
    void compare(const QAbstractItemModel& a, const QAbstractItemModel& b, int keyColumns);

    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    int columnCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_titles.size());
    }
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Row {
        QString header;
        QStringList cells, others;  ///< others: of the other branch; none if it has no such row
    };
    static std::vector<Row> rowsOf(const QAbstractItemModel& model, bool headers);

    QStringList m_titles;
    std::vector<Row> m_rows;
};

}  // namespace zab
