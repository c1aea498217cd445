// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/recipes/cap_panel.h"

#include "engine/simulator/lab/cluster_view.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/compared_cells.h"
#include "ui/widgets/controls/plot_style.h"
#include "ui/widgets/recipes/cap_controls.h"
#include "ui/widgets/recipes/cap_setup.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>

namespace zab {

constexpr int kRegistriesUpdateMs = 200;

CapPanel::CapPanel(const Workbench& bench, QWidget* parent) : TablePanel(bench, kRegistriesUpdateMs, parent) {
    build();
    retranslate();
    applyTheme();
    connect(m_open, &QPushButton::clicked, this, &CapPanel::startNewRun);
    connect(m_controls, &CapControls::benchWanted, this, &CapPanel::benchWanted);
    connect(&m_bench.feed, &TraceFeed::viewChanged, this, &CapPanel::takeSoon);
    connect(&m_bench.feed, &TraceFeed::traceCleared, this, &CapPanel::takeSoon);
}

void CapPanel::build() {
    auto* none = new QWidget;
    auto* noneColumn = new QVBoxLayout(none);
    m_none = new QLabel;
    m_none->setWordWrap(true);
    m_open = new QPushButton;
    noneColumn->addWidget(m_none);
    noneColumn->addWidget(m_open, 0, Qt::AlignLeft);
    noneColumn->addStretch(1);
    auto* bench = new QWidget;
    auto* benchColumn = new QVBoxLayout(bench);
    benchColumn->setContentsMargins(0, 0, 0, 0);
    benchColumn->setSpacing(2);
    m_controls = new CapControls(m_bench);
    m_tabs = new QTabWidget;
    m_tabs->setDocumentMode(true);
    m_contentTable = makeTable(m_contents, [this](const QModelIndex& index) {
        if (index.isValid() && index.column() < m_contents.columnCount()) m_bench.lens.select(Selection::ofServer(ServerId{index.column() + 1}));
    });
    m_contentTable->verticalHeader()->show();
    m_clientTable = makeTable(m_clients, [this](const QModelIndex& index) {
        if (index.model() == &m_clients) m_bench.lens.select(Selection::ofClient(m_clients.clientAt(index.row())));
    });
    for (QTableView* table : {m_contentTable, m_clientTable}) {
        table->setItemDelegate(new ComparedCells(m_bench.appearance, table));
        table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
        table->setAlternatingRowColors(true);
        table->setMinimumHeight(48);
        m_tabs->addTab(table, QString());
    }
    benchColumn->addWidget(m_controls);
    benchColumn->addWidget(m_tabs, 1);
    bench->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);  // it must not widen the window
    m_stack = new QStackedWidget;
    m_stack->addWidget(none);
    m_stack->addWidget(bench);
    column()->addWidget(m_stack, 1);
}

void CapPanel::startNewRun() { emit benchWanted(std::get<Script>(parseScript(capScript({}), "bench.lab"))); }

void CapPanel::takeSoon() {
    // Only numbers may lag behind.
    if (isVisible() && m_bench.feed.view()->cap.eureka != (m_stack->currentIndex() == 1)) refresh();
    else refreshSoon();
}

void CapPanel::refresh() {
    if (!isVisible()) return;
    const ClusterView& view = *m_bench.feed.view();
    m_stack->setCurrentIndex(view.cap.eureka ? 1 : 0);
    if (!view.cap.eureka) return;
    m_controls->show(view);
    compareTables();
    m_contents.show(view.cap, view.now, view.myIds);
    m_clients.show(view.cap, view.myIds);
}

void CapPanel::compareTables() {
    const bool compares = m_bench.feed.progress().comparison.has_value();
    m_contentTable->setModel(compares ? static_cast<QAbstractItemModel*>(&m_compared.front()) : &m_contents);
    m_clientTable->setModel(compares ? static_cast<QAbstractItemModel*>(&m_compared.back()) : &m_clients);
    m_clientTable->verticalHeader()->setVisible(compares);
    if (!compares) return;
    std::array<CapContentModel, 2> contents;
    std::array<CapClientModel, 2> clients;
    const auto views = comparedViews(m_bench.feed);
    for (std::size_t i = 0; i < views.size(); ++i) {
        contents.at(i).show(views.at(i)->cap, views.at(i)->now, views.at(i)->myIds);
        clients.at(i).show(views.at(i)->cap, views.at(i)->myIds);
    }
    m_compared.front().compare(contents.front(), contents.back(), 0);
    m_compared.back().compare(clients.front(), clients.back(), 1);
}

void CapPanel::applyTheme() {
    const Theme& theme = m_bench.appearance.theme();
    const QFont font = theme.font(FontRole::Body);
    for (QTableView* table : {m_contentTable, m_clientTable}) {
        table->setFont(font);
        setHeaderFont(*table->horizontalHeader(), font, theme);
        setHeaderFont(*table->verticalHeader(), font, theme);
        fitRowHeight(*table, theme);
    }
}

void CapPanel::retranslate() {
    m_none->setText(tr("This run does not include Eureka. Start a new run that registers the same service in both ZooKeeper and Eureka."));
    m_open->setText(tr("New run with Eureka"));
    m_controls->retranslate();
    m_contentTable->setAccessibleName(tr("Servers"));
    m_clientTable->setAccessibleName(tr("Clients"));
    for (int i = 0; i < m_tabs->count(); ++i) m_tabs->setTabText(i, m_tabs->widget(i)->accessibleName());
    m_clients.retranslate();
    takeSoon();
}

void CapPanel::showEvent(QShowEvent* event) {
    applyTheme();  // the style sheet resets the fonts when it first meets a table
    TablePanel::showEvent(event);
}

}  // namespace zab
