// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/table_panel.h"

#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"

#include <QHeaderView>
#include <QTimer>

namespace zab {

void fitRowHeight(QTableView& table, const Theme& theme) {
    table.verticalHeader()->setDefaultSectionSize(QFontMetrics(theme.font(FontRole::Body)).height() + 6);
}

TablePanel::TablePanel(const Workbench& bench, int refreshMs, QWidget* parent)
    : Card(parent), m_bench(bench), m_soon(new QTimer(this)) {
    m_soon->setSingleShot(true);
    m_soon->setInterval(refreshMs);
    connect(m_soon, &QTimer::timeout, this, &TablePanel::refresh);
    connect(&bench.feed, &TraceFeed::viewChanged, this, &TablePanel::refreshSoon);
    connect(&bench.appearance, &Appearance::themeChanged, this, &TablePanel::applyTheme);
}

void TablePanel::refreshSoon() {
    if (!m_soon->isActive()) m_soon->start();
}

QTableView* TablePanel::makeTable(QAbstractItemModel& model, const std::function<void(const QModelIndex&)>& choose) {
    auto* table = new QTableView;
    table->setModel(&model);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setShowGrid(false);
    table->verticalHeader()->hide();
    table->horizontalHeader()->setStretchLastSection(true);
    connect(table, &QTableView::clicked, this, choose);
    connect(table, &QTableView::activated, this, choose);
    return table;
}

void TablePanel::showEvent(QShowEvent* event) {
    Card::showEvent(event);
    refresh();
}

}  // namespace zab
