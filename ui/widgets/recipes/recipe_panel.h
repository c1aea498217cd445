// SPDX-License-Identifier: GPL-3.0-or-later
// The recipes of the run (§10): all of them in a list; one as a table, by its turns, and against another one.
#pragma once

#include "ui/models/recipe_models.h"
#include "ui/features/plans/contest_plan.h"
#include "ui/widgets/recipes/recipe_acts.h"
#include "ui/widgets/recipes/table_panel.h"

class QHBoxLayout;
class QLabel;
class QMenu;
class QStackedWidget;
class QTabBar;
class QToolButton;

namespace zab {

class RecipeComparison;
class RecipeFutures;
class RecipePlots;

class RecipePanel : public TablePanel {
    Q_OBJECT

public:
    enum Page { Table, Turns, Compare, PageCount };

    explicit RecipePanel(const Workbench& bench, QWidget* parent = nullptr);

    const RecipeActs& acts() const { return m_acts; }
    const RecipePartModel& parts() const { return m_parts; }
    const std::string& path() const { return m_path; }
    void showRecipe(const std::string& path);
    void showPage(Page page);
    /// The client that the buttons are about: the selected part's, else the first one that holds, else the first.
    ClientId subject() const;
    /// Fills the menu with what can be done to that recipe and to that client in it; 0 = to its holder.
    void fillMenu(QMenu& menu, const std::string& path, ClientId client);
    /// Carries out the lines of the plan.
    void startContest(const ContestPlan& plan);

signals:
    void formRequested();
    /// A line was not understood.
    void problem(const QString& sentence);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    void buildHead(QHBoxLayout& head);
    void retranslate() final;
    void applyTheme() final;
    void arrange();
    void refresh() final;
    void showFutures();
    void updateLists();
    void updateActs();
    void followLens();
    const RecipeView* recipe() const;

    RecipeListModel m_list;
    RecipePartModel m_parts;
    std::string m_path;
    ClientId m_selected;
    QTableView *m_listView = nullptr, *m_partView = nullptr;
    QLabel* m_summary;
    QTabBar* m_tabs;
    QStackedWidget* m_pages;
    RecipePlots* m_plots;
    RecipeComparison* m_comparison;
    RecipeFutures* m_futures = nullptr;   ///< from the first comparison on
    QToolButton *m_contest, *m_more;
    RecipeActs m_acts;
};

}  // namespace zab
