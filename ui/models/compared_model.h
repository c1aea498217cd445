// SPDX-License-Identifier: GPL-3.0-or-later
// One table for two branches. Equal rows appear once; rows that differ appear for A and then for B.
#pragma once

#include "ui/models/row_table.h"

namespace zab {

struct ComparedRow {
    QString header;  ///< names the branch
    QStringList cells;
    QStringList others;  ///< the other branch's cells; empty if it has no such row
};

class ComparedModel : public RowTable<ComparedRow> {
    Q_OBJECT

public:
    enum Role { DiffersRole = Qt::UserRole + 100 };

    /// Copies their texts. Rows belong together by their first `keyColumns` cells; with 0, by their headers. O(cells +
    /// rows²).
    void compare(const QAbstractItemModel& a, const QAbstractItemModel& b, int keyColumns);

private:
    QStringList titles() const override { return m_titles; }
    QVariant cell(const ComparedRow& row, const QModelIndex& index, int role) const override;
    static std::vector<ComparedRow> rowsOf(const QAbstractItemModel& model, bool headers);

    QStringList m_titles;
};

}  // namespace zab
