// SPDX-License-Identifier: GPL-3.0-or-later
// The Registries panel: the controls of a run with ZooKeeper and Eureka, and what each server and client holds. The
// answers and their totals are in the CAP view.
#pragma once

#include "engine/script/language/script.h"
#include "ui/models/cap_models.h"
#include "ui/models/compared_model.h"
#include "ui/widgets/recipes/table_panel.h"

#include <array>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTabWidget;

namespace zab {

class CapControls;

class CapPanel : public TablePanel {
    Q_OBJECT

public:
    explicit CapPanel(const Workbench& bench, QWidget* parent = nullptr);

    /// Emits benchWanted() with the default setup.
    void startNewRun();

signals:
    /// The user wants a new run with Eureka.
    void benchWanted(const zab::Script& script);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void retranslate() final;
    void applyTheme() final;
    void takeSoon();
    void refresh() final;
    void compareTables();

    CapContentModel m_contents;
    CapClientModel m_clients;
    std::array<ComparedModel, 2> m_compared;  ///< take their places in a comparison
    QStackedWidget* m_stack = nullptr;
    QLabel* m_none = nullptr;
    QPushButton* m_open = nullptr;
    QTabWidget* m_tabs = nullptr;
    QTableView *m_contentTable = nullptr, *m_clientTable = nullptr;
    CapControls* m_controls = nullptr;
};

}  // namespace zab
