// SPDX-License-Identifier: GPL-3.0-or-later
// What all views share: the colors of candidates, the look of crashed and frozen servers, and shortened texts.
#include "tests/ui/views/view_fixture.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/views/kit/parts.h"

using namespace zab;

class TestViewKit : public ViewFixture {
    Q_OBJECT

private slots:
    void candidatesCanBeReadAndToldApart() {
        for (const Theme& theme : {Theme::light(), Theme::dark()})
            for (int a = 1; a <= kMaxServers; ++a) {
                const QColor color = candidateColor(ServerId{a}, theme.isDark());
                QVERIFY2(contrastRatio(color, theme.color(Ink::Surface)) >= 4.5, qPrintable(color.name()));
                for (int b = 1; b < a; ++b) {
                    const QColor other = candidateColor(ServerId{b}, theme.isDark());
                    QVERIFY2(colorDistance(color, other) >= 18, qPrintable(color.name() + other.name()));
                    for (const Vision vision : {Vision::Protan, Vision::Deutan})
                        QVERIFY2(a > 5 || colorDistance(seenBy(vision, color), seenBy(vision, other)) >= 10,
                                 qPrintable(color.name() + other.name()));
                }
            }
    }

    // From red over amber to green, the hues mean error, warning and leader.
    void noCandidateOrEpochHasTheHueOfAState() {
        for (const Theme& theme : {Theme::light(), Theme::dark()})
            for (int number = 1; number <= kMaxServers; ++number)
                for (const QColor& color :
                     {candidateColor(ServerId{number}, theme.isDark()), theme.color(epochInk(number))})
                    QVERIFY2(color.hslHue() >= 185 && color.hslHue() <= 330, qPrintable(color.name()));
    }

    void aProposalHasTheColorOfItsEntry() {
        std::string script = "servers 3\nstart all\nrun 1s\nC1 connect S3 timeout 30s\nC1 create /a\nrun 1s\n";
        for (int epoch = 1; epoch <= 3; ++epoch, script += "crash all\nstart all\nrun 5s\n") {
            const std::string write = script + "link S3 latency 300ms\nC1 connect S3\nrun 2s\nC1 set /a \"x\"\n";
            const tests::Moment sent = tests::momentAfter(write + "run 100ms\n"),
                                done = tests::momentAfter(write + "run 2s\n");
            const PacketView* packet = findBy(sent.cluster.packets, MessageType::Proposal, &PacketView::type);
            QVERIFY(packet && packet->zxid.epoch() == epoch);
            for (const Theme& theme : {Theme::light(), Theme::dark()}) {
                const auto fillOf = [&theme](ViewKind kind, const tests::Moment& moment, const auto& isIt) {
                    const StageScene scene = sceneOf(kind, moment, kUsualSize, theme);
                    const auto thing = std::ranges::find_if(scene.things, isIt, &ShapeGroup::target);
                    return thing == scene.things.end() ? QRgb() : thing->shapes.front().fill.rgb();
                };
                const QRgb entry = fillOf(ViewKind::Logs, done, [packet](const HitTarget& target) {
                    return target.kind == HitKind::LogCell && target.zxid == packet->zxid;
                });
                QVERIFY(entry != QRgb());
                for (const ViewKind kind : {ViewKind::Overview, ViewKind::Writes, ViewKind::All})
                    QCOMPARE(fillOf(kind, sent,
                                    [packet](const HitTarget& target) {
                                        return target.kind == HitKind::Packet && target.sequence == packet->sequence;
                                    }),
                             entry);
            }
        }
    }

    void crashedAndFrozenServersLookItInEveryViewEvenWhenDimmed() {
        const tests::Moment moment =
            tests::momentAfter("servers 5\nstart all\nrun 1s\ncrash S1\nfreeze S2\ncrash S3\n");
        int views = 0;
        for (const ViewKind kind : kAllViews) {
            const StageScene scene = sceneOf(kind, moment);
            if (thingsOf(scene, HitKind::Server).size() < 5) continue;
            const auto boxOf = [&scene](int id) { return scene.find({HitKind::Server, ServerId{id}})->shapes.front(); };
            for (const int id : {1, 3})
                QVERIFY2(boxOf(id).fill == crashedColors(false).fill && !boxOf(id).dash.isEmpty(),
                         viewName(kind).data());
            QVERIFY2(boxOf(2).hatch.isValid() && !boxOf(4).hatch.isValid(), viewName(kind).data());
            ++views;
        }
        QVERIFY(views >= 6);
    }

    void whatAnEarlierExperimentLeftHasNoColorAndNoWeight() {
        const tests::Moment moment = tests::momentAfter(
            "servers 5\nstart all\nrun 1s\nC1-C3 connect S2\nrun 1s\nC1 lock /old\nrun 1s\nC2 lock /old\nrun 1s\n"
            "crash S1\nrun 3s\nstart S1\nrun 3s\nC3 create /new ephemeral\nrun 2s\n");
        for (const Theme& theme : {Theme::light(), Theme::dark()}) {
            const QColor surface = theme.color(Ink::Surface);
            const auto isFaint = [&surface](const Shape& shape) {
                if (shape.kind == ShapeKind::Label)
                    return contrastRatio(shape.color, surface) < 5.5 && shape.font != FontRole::Strong;
                return shape.kind != ShapeKind::Rect || shape.fill == surface;
            };
            const StageScene tree = sceneOf(ViewKind::Tree, moment, kUsualSize, theme);
            QCOMPARE(znodesOf(tree).size(), 3U);  // The old lock is folded.
            for (const ShapeGroup* znode : znodesOf(tree)) {
                const std::string& path = znode->target.path;
                QVERIFY2(std::ranges::all_of(znode->shapes, isFaint) == (path != "/" && path != "/new"), path.c_str());
            }
            const StageScene locks = sceneOf(ViewKind::Locks, moment, kUsualSize, theme);
            for (const HitKind kind : {HitKind::Client, HitKind::RecipePart, HitKind::RecipeZnode}) {
                std::vector<const ShapeGroup*> things = thingsOf(locks, kind);
                std::erase_if(things, [](const ShapeGroup* thing) { return thing->target.client == ClientId{3}; });
                QCOMPARE(things.size(), 2U);
                for (const ShapeGroup* thing : things)
                    QVERIFY2(std::ranges::all_of(thing->shapes, isFaint), qPrintable(thing->key));
            }
        }
        for (const ViewKind kind : {ViewKind::Tree, ViewKind::Locks, ViewKind::All}) expectLegible(kind, {moment});
    }

    void aProjectorHasNoThinLabel() {
        // The lock is left over from an earlier experiment, so it is grayed out.
        const tests::Moment moment = tests::momentAfter(
            "servers 5\nstart all\nrun 1s\nC1-C2 connect S2\nrun 1s\nC1 lock /old\nrun 1s\n"
            "crash S1\nrun 3s\nstart S1\nrun 3s\nC2 create /new\nrun 2s\n");
        const auto hasThinLabel = [](const StageScene& scene) {
            return std::ranges::any_of(tests::shapesOf(scene), [](const Shape* shape) {
                const bool isThin = shape->font == FontRole::Body || shape->font == FontRole::Mono;
                return shape->kind == ShapeKind::Label && isThin;
            });
        };
        for (const ViewKind kind : kAllViews) {
            const StageScene projected = sceneOf(kind, moment, {1366, 620}, Theme::light(true).onScreen(768));
            QVERIFY2(!hasThinLabel(projected), viewName(kind).data());
            QVERIFY2(hasThinLabel(sceneOf(kind, moment)), viewName(kind).data());
        }
    }

    // A drawer takes its width from the picture, which keeps its scale.
    void noCellOfANarrowQueueVanishes() {
        const tests::Moment moment =
            tests::momentAfter("servers 3\nstart all\nrun 1s\ntraffic on\nrun 6s\nlink S1 latency 2s\nrun 3s\n");
        const Theme theme = Theme::light(true).onScreen(768);
        int cells = 0;
        for (int width = 700; width < 1100; width += 10) {
            const StageScene scene = sceneOf(ViewKind::All, moment, {width, 570}, theme, 1350 - width);
            for (const ShapeGroup& thing : scene.things) {
                if (thing.target.kind != HitKind::Packet || thing.queue == 0) continue;
                ++cells;
                QVERIFY2(thing.shapes.front().rect.width() >= 4, qPrintable(QString::number(width)));
            }
        }
        QVERIFY(cells > 0);
    }

    void aPathLosesWhatTellsLeast() {
        for (const auto& [text, wanted] :
             {std::pair("create /app/workers/w3", "create …/w3"), std::pair("/locks/lock-0000000007", "…/lock-…0007"),
              std::pair("/locks/lock-0000000007", "…0007"), std::pair("/a = value 12", "/a = … 12")})
            QCOMPARE(shortenedToFit(FontRole::Body, 16, text, textWidth(FontRole::Body, 16, wanted) + 1), wanted);
    }

    void noWordLosesItsMiddle() {
        const QRegularExpression gap(QStringLiteral("\\w…\\w"));
        for (const char* text : {"CONNECTIONLOSS", "getChildren /app/workers", "delete", "S5 has no quorum."})
            for (int width = 0; width < 220; width += 3) {
                const QString fitted = shortenedToFit(FontRole::Body, 16, text, width);
                QVERIFY2(!fitted.contains(gap) && textWidth(FontRole::Body, 16, fitted) <= width + 1,
                         qPrintable(fitted));
            }
    }
};

QTEST_MAIN(TestViewKit)
#include "tst_view_kit.moc"
