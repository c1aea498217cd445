// SPDX-License-Identifier: GPL-3.0-or-later
// Two recipes side by side, as numbers and bars.
#include "tests/ui/drawing/scene/recipe_samples.h"
#include "ui/drawing/scene/recipe_compare.h"

#include <QTest>

using namespace zab;

namespace {

std::vector<const ShapeGroup*> all(const StageScene& scene, HitKind kind) {
    std::vector<const ShapeGroup*> groups;
    for (const ShapeGroup& g : scene.things)
        if (g.target.kind == kind) groups.push_back(&g);
    return groups;
}

}  // namespace

class TestRecipeCompare : public QObject {
    Q_OBJECT

private slots:
    void comparisonIsNumbersAndBars();
};

void TestRecipeCompare::comparisonIsNumbersAndBars() {
    const RecipeView chain = sample::lock(8), herd = sample::lock(8, true, 0, "/locks/herd");
    const StageScene scene = buildComparison(&chain, &herd, Theme::light(), {700, 200});
    const auto rows = all(scene, HitKind::RecipeTitle);
    QCOMPARE(rows.size(), std::size_t(5));
    QCOMPARE(rows[2]->state, QStringLiteral("1 vs. 7"));
    QCOMPARE(rows[3]->state, QStringLiteral("1 vs. 16"));
    QCOMPARE(rows[4]->state, QStringLiteral("5 vs. 40"));
    // Bars stand for the numbers: track and bar, for each of the two.
    std::vector<double> bars;
    for (const Shape& s : rows[2]->shapes)
        if (s.kind == ShapeKind::Rect) bars.push_back(s.rect.width());
    QCOMPARE(bars.size(), std::size_t(4));
    QVERIFY(qAbs(bars[1] * 7 - bars[3]) < 0.5);
    // In a low dock every row is there, and no two texts of a row touch each other.
    const StageScene low = buildComparison(&chain, &herd, Theme::light(), {690, 100});
    for (const ShapeGroup* row : all(low, HitKind::RecipeTitle)) {
        QVERIFY(row->bounds.bottom() <= 100);
        std::vector<QRectF> texts;
        for (const Shape& s : row->shapes)
            if (s.kind == ShapeKind::Label) texts.push_back(s.rect);
        for (std::size_t i = 0; i < texts.size(); ++i) {
            QVERIFY(texts[i].height() >= 12);
            for (std::size_t k = i + 1; k < texts.size(); ++k) QVERIFY(!texts[i].intersects(texts[k]));
        }
    }
    QVERIFY(!buildComparison(nullptr, nullptr, Theme::dark(), {300, 100}).things.empty());
}

QTEST_MAIN(TestRecipeCompare)
#include "tst_recipe_compare.moc"
