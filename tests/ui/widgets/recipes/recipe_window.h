// SPDX-License-Identifier: GPL-3.0-or-later
// The real window with the recipes in front, and what tests do to it: open a scenario, carry out a line, click a part.
#pragma once

#include "tests/ui/widgets/window_fixture.h"
#include "ui/views/locks/locks_view.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/widgets/recipes/recipe_acts.h"

#include <QMenu>
#include <QToolButton>

namespace zab {

inline const std::string kChain = "/locks/chain", kHerd = "/locks/herd";

class RecipeWindow : public WindowFixture {
protected:
    RecipeActs& acts() const { return part<RecipeActs>(); }
    std::string shownPath() const { return shownRecipe(view(), stage().selection())->path; }
    /// As the menu of the Recipes button has it.
    QAction* offered(RecipeActs::Act act) const {
        delete stage().menuFor({.kind = HitKind::Menu, .path = kRecipeMenu});
        return acts().action(act);
    }
    void open(const char* scenario, int beats);
    void carryOut(const char* line);
    const RecipeView* recipe(const std::string& path) const;
    const RecipePartView* partOf(const std::string& path, int client) const;
    const ShapeGroup* shape(HitKind kind, int client) const;
    void clickShape(HitKind kind, int client);
    void clickButton(const QString& label, int client);
    /// From the menu of the part that is selected in the view.
    void chooseAct(RecipeActs::Act act);
    ClientId selectedInView() const { return stage().selection().client; }
};

inline void RecipeWindow::open(const char* scenario, int beats) {
    QVERIFY(m_window->documents().open(QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/") + QLatin1String(scenario)));
    playAtFullSpeed();
    for (int i = 0; i < beats; ++i) m_window->client().nextBeat();
    rest();
    shell().show("locks");   // another document forgets the chosen view
    rest();
}

/// Carries out a line, and plays on as fast as can be until its end.
inline void RecipeWindow::carryOut(const char* line) {
    m_window->client().runStatement(std::get<Statement>(parseLine(line, m_window->client().scenario())));
    rest();
}

inline const RecipeView* RecipeWindow::recipe(const std::string& path) const {
    for (const RecipeView& r : view().recipes)
        if (r.path == path) return &r;
    return nullptr;
}

inline const RecipePartView* RecipeWindow::partOf(const std::string& path, int client) const {
    if (const RecipeView* r = recipe(path))
        for (const RecipePartView& p : r->parts)
            if (p.client.value == client) return &p;
    return nullptr;
}

inline const ShapeGroup* RecipeWindow::shape(HitKind kind, int client) const {
    for (const ShapeGroup& g : stage().scene().things)
        if (g.target.kind == kind && g.target.client.value == client) return &g;
    return nullptr;
}

inline void RecipeWindow::clickShape(HitKind kind, int client) {
    const ShapeGroup* group = shape(kind, client);
    QVERIFY(group);
    const QPointF at = kind == HitKind::RecipePart ? group->bounds.topLeft() + QPointF(12, 8) : group->bounds.center();
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, at.toPoint());
    rest();
}

inline void RecipeWindow::clickButton(const QString& label, int client) {
    const QRectF card = shape(HitKind::RecipePart, client)->bounds;
    const auto& things = stage().scene().things;
    const auto found = std::ranges::find_if(things, [&](const ShapeGroup& g) { return g.name == label && card.contains(g.bounds); });
    QVERIFY(found != things.end());
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, found->bounds.center().toPoint());
    rest();
}

inline void RecipeWindow::chooseAct(RecipeActs::Act act) {
    const std::unique_ptr<QMenu> menu(stage().menuFor(stage().selection()));
    QAction* action = acts().action(act);
    QVERIFY(menu->actions().contains(action) && action->isEnabled());
    action->trigger();
}

}  // namespace zab
