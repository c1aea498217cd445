// SPDX-License-Identifier: GPL-3.0-or-later
// The pages of the recipe panel while two branches are compared: one table of both.
#pragma once

#include "ui/models/compared_model.h"
#include "ui/widgets/recipes/recipe_panel.h"

#include <array>

namespace zab {

class RecipeFutures : public QWidget {
    Q_OBJECT

public:
    explicit RecipeFutures(const Workbench& bench, QWidget* parent = nullptr);

    void showRecipe(const std::string& path, RecipePanel::Page page);

private:
    void applyTheme();

    Workbench m_bench;
    ComparedModel m_model;
    std::array<QLabel*, 2> m_titles{};
    QTableView* m_table;
};

}  // namespace zab
