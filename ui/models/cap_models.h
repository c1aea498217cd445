// SPDX-License-Identifier: GPL-3.0-or-later
// The tables of the Registries panel: what each server knows, and what each client has.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/lab/cap_view.h"
#include "ui/models/row_table.h"

#include <vector>

namespace zab {

struct CapContentRow {
    struct Cell {
        QString text, tip;
        bool wrong = false;
    };
    QString header;
    QList<Cell> cells;
};

/// One row for each instance that lives or that anybody knows, one column for each server: ZooKeeper's znode and Eureka's lease side
/// by side. The first row says whether a server preserves itself.
class CapContentModel : public RowTable<CapContentRow> {
    Q_OBJECT

public:
    enum Role { WrongRole = Qt::UserRole + 1 };   ///< knows one that is dead, or lacks one that lives

    void show(const CapView& view, SimTime now, const MyIds& ids);

private:
    QStringList titles() const override { return m_servers; }
    QVariant cell(const CapContentRow& row, const QModelIndex& index, int role) const override;
    QVariant titleTip(int column) const override;
    QStringList m_servers;
};

/// One row for each client that provides, looks up or stands somewhere.
class CapClientModel : public RowTable<CapClientView> {
    Q_OBJECT

public:
    enum Column { Client, At, Provides, Every, Cache, Age, Asks, ColumnCount };
    CapClientModel() : RowTable(ColumnCount) {}

    void show(const CapView& view, const MyIds& ids) {
        m_ids = ids;
        setTable(view.clients, ColumnCount);
    }
    ClientId clientAt(int row) const { return rows()[static_cast<std::size_t>(row)].id; }

private:
    QStringList titles() const override;
    QVariant cell(const CapClientView& c, const QModelIndex& index, int role) const override;

    MyIds m_ids;
};

}  // namespace zab
