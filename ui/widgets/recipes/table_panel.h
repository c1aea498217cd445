// SPDX-License-Identifier: GPL-3.0-or-later
// What the Recipes and Registries panels share: tables that follow the run, the theme and the language.
#pragma once

#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QTableView>

class QTimer;

namespace zab {

class Theme;

void fitRowHeight(QTableView& table, const Theme& theme);

class TablePanel : public Card {
protected:
    /// While the run changes, refresh() is called once in `refreshMs`.
    TablePanel(const Workbench& bench, int refreshMs, QWidget* parent);

    virtual void refresh() = 0;
    virtual void applyTheme() = 0;
    void refreshSoon();
    /// `choose` gets the cell that the user clicks or activates.
    QTableView* makeTable(QAbstractItemModel& model, const std::function<void(const QModelIndex&)>& choose);
    void showEvent(QShowEvent* event) override;

    Workbench m_bench;

private:
    QTimer* m_soon;
};

}  // namespace zab
