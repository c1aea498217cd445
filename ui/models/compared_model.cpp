// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compared_model.h"

#include <algorithm>

namespace zab {

std::vector<ComparedRow> ComparedModel::rowsOf(const QAbstractItemModel& model, bool headers) {
    std::vector<ComparedRow> rows;
    for (int r = 0; r < model.rowCount(); ++r) {
        ComparedRow& row = rows.emplace_back();
        if (headers) row.header = QStringLiteral("  ") + model.headerData(r, Qt::Vertical).toString();
        for (int c = 0; c < model.columnCount(); ++c) row.cells << model.index(r, c).data().toString();
    }
    return rows;
}

void ComparedModel::compare(const QAbstractItemModel& a, const QAbstractItemModel& b, int keyColumns) {
    std::vector<ComparedRow> rows, ofB = rowsOf(b, keyColumns == 0);
    const auto add = [&](const char* whose, const ComparedRow& row, const QStringList& others) {
        rows.push_back({QLatin1String(whose) + row.header, row.cells, others});
    };
    for (const ComparedRow& row : rowsOf(a, keyColumns == 0)) {
        const auto other = std::ranges::find_if(ofB, [&](const ComparedRow& r) {
            return r.header == row.header && r.cells.first(keyColumns) == row.cells.first(keyColumns);
        });
        const QStringList others = other == ofB.end() ? QStringList() : other->cells;
        add(others == row.cells ? "A = B" : "A", row, others);
        if (other == ofB.end()) continue;
        if (others != row.cells) add("B", *other, row.cells);
        ofB.erase(other);
    }
    for (const ComparedRow& row : ofB) add("B", row, {});
    const QAbstractItemModel& wider = a.columnCount() < b.columnCount() ? b : a;
    m_titles.clear();
    for (int c = 0; c < wider.columnCount(); ++c) m_titles << wider.headerData(c, Qt::Horizontal).toString();
    setTable(std::move(rows), m_titles.size());
}

QVariant ComparedModel::cell(const ComparedRow& row, const QModelIndex& index, int role) const {
    const QString text = row.cells.value(index.column());
    const bool differs = text != row.others.value(index.column());
    if (role == Qt::DisplayRole) return text;
    if (role == DiffersRole) return differs;
    if (role == Qt::AccessibleDescriptionRole && differs) return tr("differs in the other branch");
    return {};
}

}  // namespace zab
