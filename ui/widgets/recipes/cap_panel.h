// SPDX-License-Identifier: GPL-3.0-or-later
// The Registries panel: the controls of a run with ZooKeeper and Eureka, and what each server and client holds. The
// answers and their totals are in the CAP view.
#pragma once

#include "engine/script/language/script.h"
#include "ui/models/cap_models.h"
#include "ui/models/compared_model.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QTimer>

#include <array>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTabWidget;
class QTableView;

namespace zab {

class CapControls;

class CapPanel : public Card {
    Q_OBJECT

public:
    explicit CapPanel(const Workbench& bench, QWidget* parent = nullptr);
    ~CapPanel() override;

    /// Emits benchWanted() with the default setup.
    void startNewRun();

signals:
    /// The user wants a new run with Eureka.
    void benchWanted(const zab::Script& script);

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    QTableView* makeTable(QAbstractItemModel* model);
    void connectControls();
    void retranslate();
    void applyTheme();
    void takeSoon();
    void refresh();
    void compareTables();

    Workbench m_bench;
    CapContentModel m_contents;
    CapClientModel m_clients;
    std::array<ComparedModel, 2> m_compared;  ///< take their places in a comparison
    QStackedWidget* m_stack = nullptr;
    QLabel* m_none = nullptr;
    QPushButton* m_open = nullptr;
    QTabWidget* m_tabs = nullptr;
    QTableView *m_contentTable = nullptr, *m_clientTable = nullptr;
    CapControls* m_controls = nullptr;
    QTimer* m_soon;
};

}  // namespace zab
