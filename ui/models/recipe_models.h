// SPDX-License-Identifier: GPL-3.0-or-later
// The recipes as tables: all of a run, the parts of one (the twin of its picture), its turns.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "ui/models/row_table.h"
#include "ui/words/text/event_text.h"

namespace zab {

class RecipeListModel : public RowTable<RecipeView> {
    Q_OBJECT

public:
    enum Column { Path, Kind, Summary, Turns, PerReleaseNumbers, ColumnCount };
    RecipeListModel() : RowTable(ColumnCount) {}

    void setRecipes(const std::vector<RecipeView>& recipes) { setRows(recipes); }
    std::string path(int row) const { return rowAt(row) ? rowAt(row)->path : std::string(); }
    int rowOf(const std::string& path) const { return rowWith(&RecipeView::path, path); }   ///< -1 = not there

private:
    QStringList titles() const override;
    QVariant cell(const RecipeView& r, const QModelIndex& index, int role) const override;
    QVariant titleTip(int column) const override;
};

class RecipePartModel : public RowTable<RecipePartView> {
    Q_OBJECT

public:
    enum Column { Client, Part, State, WaitsFor, Number, Token, Znode, Session, Since, Knows, ColumnCount };
    RecipePartModel() : RowTable(ColumnCount) {}

    void setRecipe(const RecipeView& recipe, RunClock clock);
    ClientId client(int row) const { return rowAt(row) ? rowAt(row)->client : ClientId{}; }
    int rowOf(ClientId client) const { return rowWith(&RecipePartView::client, client); }   ///< -1 = not there

private:
    QStringList titles() const override;
    QVariant cell(const RecipePartView& p, const QModelIndex& index, int role) const override;
    RecipeView m_recipe;
    RunClock m_clock;
};

class RecipeTurnModel : public RowTable<RecipeTurnView> {
    Q_OBJECT

public:
    enum Column { Number, Client, TimeToAcquire, Held, Notifications, Reads, Packets, ColumnCount };
    RecipeTurnModel() : RowTable(ColumnCount) {}

    /// The newest turn first.
    void setRecipe(const RecipeView& recipe);

private:
    QStringList titles() const override;
    QVariant cell(const RecipeTurnView& t, const QModelIndex& index, int role) const override;
    std::int64_t m_all = 0;
};

}  // namespace zab
