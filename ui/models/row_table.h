// SPDX-License-Identifier: GPL-3.0-or-later
// The base of read-only table models. A subclass supplies the column titles and the cells of one row.
#pragma once

#include <QAbstractTableModel>
#include <QStringList>

#include <algorithm>
#include <vector>

namespace zab {

/// If Row has a member named `header`, it titles the row, and all headers are aligned left.
template <class Row>
class RowTable : public QAbstractTableModel {
public:
    explicit RowTable(int columns = 0) : m_columns(columns) {}

    const std::vector<Row>& rows() const { return m_rows; }
    /// nullptr if there is no such row.
    const Row* rowAt(int row) const {
        return row >= 0 && row < rowCount() ? &m_rows[static_cast<std::size_t>(row)] : nullptr;
    }
    void retranslate() {
        announceCells();
        if (m_columns > 0) emit headerDataChanged(Qt::Horizontal, 0, m_columns - 1);
    }

    int rowCount(const QModelIndex& parent = {}) const final {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    int columnCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : m_columns; }
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const final {
        const Row* row = rowAt(index.row());
        return row ? cell(*row, index, role) : QVariant();
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const final {
        if constexpr (requires(Row r) { r.header; }) {
            if (role == Qt::TextAlignmentRole) return QVariant::fromValue(Qt::AlignLeft | Qt::AlignVCenter);
            if (const Row* row = rowAt(section); row && orientation == Qt::Vertical && role == Qt::DisplayRole)
                return row->header;
        }
        if (orientation != Qt::Horizontal) return {};
        if (role == Qt::DisplayRole) return titles().value(section);
        return role == Qt::ToolTipRole ? titleTip(section) : QVariant();
    }

protected:
    virtual QStringList titles() const = 0;
    virtual QVariant titleTip(int /*column*/) const { return {}; }
    virtual QVariant cell(const Row& row, const QModelIndex& index, int role) const = 0;

    /// The first row whose `field` equals `value`, or -1.
    int rowWith(auto field, const auto& value) const {
        const auto found = std::ranges::find(m_rows, value, field);
        return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
    }
    /// Adds or removes rows at the end, so a selection stays while the run goes on.
    void setRows(std::vector<Row> rows) {
        const int before = rowCount(), after = static_cast<int>(rows.size());
        if (after > before) beginInsertRows({}, before, after - 1);
        if (after < before) beginRemoveRows({}, after, before - 1);
        m_rows = std::move(rows);
        if (after > before) endInsertRows();
        if (after < before) endRemoveRows();
        announceCells();
    }

private:
    void announceCells() {
        if (hasIndex(0, 0)) emit dataChanged(index(0, 0), index(rowCount() - 1, m_columns - 1));
    }

    std::vector<Row> m_rows;
    int m_columns;
};

}  // namespace zab
