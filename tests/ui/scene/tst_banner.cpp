// SPDX-License-Identifier: GPL-3.0-or-later
// Broken seals and violated properties on the stage: none is lost, none covers another or a server, whatever the size.
#include "engine/check/safety.h"
#include "engine/zab/variants.h"
#include "tests/ui/scene/sample_views.h"
#include "ui/scene/stage_scene.h"
#include "ui/text/language.h"

#include <QTest>

#include <cmath>

using namespace zab;

namespace {

std::vector<const ShapeGroup*> chips(const StageScene& scene) {
    std::vector<const ShapeGroup*> found;
    for (const ShapeGroup& g : scene.still)
        if (g.target.kind == HitKind::Variant || g.target.kind == HitKind::Property) found.push_back(&g);
    return found;
}

ClusterView violating(int servers, int properties) {
    ClusterView view = sample::broadcasting(servers, 1, 6, 3);
    for (int p = 0; p < static_cast<int>(Property::Count_); ++p)
        view.properties.push_back({std::string(propertyInfo(static_cast<Property>(p)).id), p < properties ? EventId{40 + p} : kNoEvent});
    return view;
}

StageOptions without(int seals) {
    StageOptions options;
    for (int i = 0; i < seals; ++i) {
        const std::string name(sealInfo(static_cast<Seal>(i)).id);
        options.variants.push_back({name, QStringLiteral("switched off: %1").arg(QString::fromStdString(name))});
    }
    return options;
}

}  // namespace

class TestBanner : public QObject {
    Q_OBJECT

private slots:
    void nothingIsCovered_data();
    void nothingIsCovered();
    void whatHasNoRoomIsCounted();
    void theSealStaysHoweverMuchIsViolated();
    void lettersReachTheBackRow();
    void aRunThatKeepsToTheRulesLosesNoRoom();
};

void TestBanner::nothingIsCovered_data() {
    QTest::addColumn<QString>("language");
    QTest::addColumn<bool>("projector");
    for (const char* language : {"en", "zh_CN"})
        for (const bool projector : {false, true}) QTest::addRow("%s%s", language, projector ? ", projector" : "") << language << projector;
}

void TestBanner::nothingIsCovered() {
    QFETCH(QString, language);
    QFETCH(bool, projector);
    Language texts;
    texts.use(language);
    const Theme theme = Theme::light(projector);
    for (const QSizeF size : {QSizeF(800, 420), QSizeF(884, 336), QSizeF(1340, 640), QSizeF(1920, 1000)})
        for (const int servers : {3, 5, 9})
            for (const int seals : {0, 1, 2, 15})
                for (const int properties : {0, 1, 4}) {
                    const StageScene scene = buildStage(violating(servers, properties), theme, size, {}, without(seals));
                    const auto shown = chips(scene);
                    if (seals + properties == 0) QVERIFY(shown.empty());
                    else QVERIFY(!shown.empty());
                    for (std::size_t i = 0; i < shown.size(); ++i) {
                        const QRectF box = shown[i]->bounds;
                        QVERIFY(QRectF(QPointF(), size).contains(box));
                        QVERIFY(!shown[i]->name.isEmpty());
                        QVERIFY(scene.at(box.center()) && scene.at(box.center())->target == shown[i]->target);
                        for (std::size_t k = 0; k < i; ++k) QVERIFY(!box.intersects(shown[k]->bounds));
                        for (const ShapeGroup& g : scene.still)
                            if (g.target.kind == HitKind::Server) QVERIFY2(!box.intersects(g.bounds), qPrintable(shown[i]->name));
                    }
                }
    texts.use(QStringLiteral("en"));
}

void TestBanner::whatHasNoRoomIsCounted() {
    const StageScene scene = buildStage(violating(5, 2), Theme::light(), {1060, 600}, {}, without(15));
    const auto shown = chips(scene);
    QVERIFY(shown.size() > 2 && shown.size() < 17);
    // Seals first; those without room are counted, and so is what is violated.
    const auto isProperty = [](const ShapeGroup* g) { return g->target.kind == HitKind::Property; };
    const auto firstViolated = std::find_if(shown.begin(), shown.end(), isProperty);
    QVERIFY(firstViolated != shown.begin() && firstViolated != shown.end());
    QVERIFY(std::all_of(firstViolated, shown.end(), isProperty));
    const ShapeGroup* others = *(firstViolated - 1);
    const auto whole = static_cast<std::size_t>(firstViolated - shown.begin()) - 1;
    for (std::size_t i = whole; i < 15; ++i)
        QVERIFY2(others->tip.contains(QString::fromStdString(std::string(sealInfo(static_cast<Seal>(i)).id))), qPrintable(others->tip));
    QVERIFY(std::any_of(others->shapes.begin(), others->shapes.end(), [&](const Shape& s) { return s.text == QStringLiteral("+%1").arg(15 - whole); }));
}

/// Eight properties fall without one rule (ZOOKEEPER-1277 at its end): without which one has to be read beside them.
void TestBanner::theSealStaysHoweverMuchIsViolated() {
    for (const bool projector : {false, true})
        for (const QSizeF size : {QSizeF(560, 300), QSizeF(884, 336), QSizeF(1340, 640), QSizeF(1920, 1000)}) {
            ClusterView view = violating(3, 8);
            for (PropertyView& p : view.properties)
                if (p.violated != kNoEvent) p.violated = 100 - p.violated;   // the last one in the list fell first
            const StageScene scene = buildStage(view, Theme::light(projector), size, {}, without(1));
            const auto shown = chips(scene);
            QVERIFY(shown.size() >= 2);
            QVERIFY(shown.front()->target.kind == HitKind::Variant);
            const auto seal = std::find_if(shown.front()->shapes.begin(), shown.front()->shapes.end(), [](const Shape& s) { return s.kind == ShapeKind::Label; });
            QVERIFY(seal != shown.front()->shapes.end());
            QCOMPARE(seal->text, QStringLiteral("switched off: quorum-majority"));
            // In the order in which they fell; what has no room is counted.
            QCOMPARE(shown[1]->target.path, view.properties[7].id);
            if (shown.size() < 9) QVERIFY2(shown.back()->tip.contains(QString::fromStdString(view.properties[0].id)), qPrintable(shown.back()->tip));
        }
}

/// In projector mode there are no lamps: the banner alone says it, to the back row.
void TestBanner::lettersReachTheBackRow() {
    // The stage of a screen of 1366x768 and of one of 1920x1080 in projector mode.
    for (const auto& [size, screen] : {std::pair(QSizeF(1350, 562), 768.0), std::pair(QSizeF(1900, 800), 1080.0)})
        for (const int seals : {0, 1}) {
            const StageScene scene = buildStage(violating(3, 1), Theme::light(true).onScreen(static_cast<int>(screen)), size, {}, without(seals));
            for (const ShapeGroup* chip : chips(scene))
                for (const Shape& s : chip->shapes)
                    if (s.kind == ShapeKind::Label) QVERIFY2(std::ceil(s.fontPixels) * 40 >= screen, qPrintable(QString::number(s.fontPixels)));
        }
}

void TestBanner::aRunThatKeepsToTheRulesLosesNoRoom() {
    const auto field = [](int properties, int seals) { return layoutStage(violating(5, properties), Theme::light(), {1060, 600}, without(seals)).field; };
    QCOMPARE(field(0, 0), field(3, 0));      // a violation moves nobody
    QVERIFY(field(0, 1).top() > field(0, 0).top());
    QCOMPARE(field(0, 1), field(3, 1));
}

QTEST_MAIN(TestBanner)
#include "tst_banner.moc"
