// SPDX-License-Identifier: GPL-3.0-or-later
// The motion between two scenes, and the views that a script or the action chooses.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/canvas.h"

using namespace zab;

class TestMotion : public ViewFixture {
    Q_OBJECT

    /// A box at each x.
    static StageScene sceneWith(const std::map<QString, double>& things) {
        const Theme theme = Theme::light();
        Canvas canvas(theme, kUsualSize, false);
        for (const auto& [key, x] : things) {
            const QRectF box(x - 1, 0, 2, 2);
            canvas.begin(key, {}, box);
            canvas.box(box, canvas.plain());
        }
        return canvas.finish();
    }
    static const ShapeGroup* thingIn(const StageScene& scene, const QString& key) {
        const auto found = std::ranges::find(scene.things, key, &ShapeGroup::key);
        return found == scene.things.end() ? nullptr : &*found;
    }
    static double xOf(const StageScene& scene, const QString& key) {
        return thingIn(scene, key)->shapes.front().rect.center().x() / (16 * scene.scale);
    }
    static std::vector<ViewKind> viewsAtCaptions(const std::string& script) {
        tests::OwnPlayer player(tests::scriptOf(script));
        std::vector<ViewKind> views;
        while (!player.atEnd() && player.nextBeat() != Unit::Failed)
            views.push_back(player.chosenView().value_or(player.own.subject().view));
        return views;
    }

private slots:
    void aThingWithTheSameKeyMovesFromOnePlaceToTheOther() {
        const Motion motion = motionBetween(sceneWith({{"card", 10}}), sceneWith({{"card", 30}}));
        const auto xAt = [&motion](double share) { return xOf(motion.frameAt(share * motion.durationMs()), "card"); };
        QCOMPARE(xAt(0), 10);
        QCOMPARE(xAt(0.5), 20);
        QCOMPARE(xAt(1), 30);
        QCOMPARE(xAt(0.4) - xAt(0.3), xAt(0.7) - xAt(0.6));
        QVERIFY(xAt(0.1) - xAt(0) < (xAt(0.4) - xAt(0.3)) / 2);
    }

    void anyOtherNewThingFadesInItsPlace() {
        const Motion motion = motionBetween(sceneWith({}), sceneWith({{"card", 30}}));
        const StageScene halfway = motion.frameAt(motion.durationMs() / 2);
        QCOMPARE(xOf(halfway, "card"), 30);
        QCOMPARE(thingIn(halfway, "card")->opacity, 0.5);
    }

    void aPictureThatStaysTakesNoTime() {
        QCOMPARE(motionBetween(sceneWith({{"card", 30}}), sceneWith({{"card", 30}})).durationMs(), 0);
    }

    void backPlaysTheSameMotionInReverse() {
        const auto endAt = [](std::int64_t step, double x) {
            auto view = std::make_shared<ClusterView>();
            view->step = step;
            return Still({view, Trace()}, sceneWith({{"card", x}}));
        };
        const Still earlier = endAt(1, 10), later = endAt(2, 30);
        const auto build = [&earlier](const Keyframe&) { return earlier.scene(); };
        const Motion forward(earlier, later, {.isStep = true}, build), back(later, earlier, {.isStep = true}, build);
        QCOMPARE(back.durationMs(), forward.durationMs());
        QVERIFY(xOf(forward.frameAt(150), "card") > 12 && xOf(forward.frameAt(150), "card") < 20);
        QCOMPARE(xOf(back.frameAt(back.durationMs() - 150), "card"), xOf(forward.frameAt(150), "card"));
    }

    void aViewLineHoldsFromTheNextStepOn() {
        const std::vector<ViewKind> views = viewsAtCaptions(
            "servers 3\nview logs\nstart all\nrun 1s\nsay \"a\"\nview tree\nsay \"b\"\nrun 1s\nsay \"c\"\nview auto\nC1 connect\nC1 lock /l\nrun 1s\nsay \"d\"\n");
        QVERIFY((views == std::vector{ViewKind::Logs, ViewKind::Tree, ViewKind::Tree, ViewKind::Locks}));
    }

    void withoutViewLinesTheViewFollowsTheAction() {
        const std::vector<ViewKind> views = viewsAtCaptions(
            "servers 3\nstart all\nrun 9ms\nsay \"a\"\nrun 1s\nsay \"b\"\nC1 connect S3\ncrash S1\nC1 create /a\nrun 1s\nsay \"c\"\n"
            "C1 get /a watch\nrun 1s\nsay \"d\"\nstart S1\nrun 1s\nsay \"e\"\n");
        QVERIFY((views == std::vector{ViewKind::Election, ViewKind::Overview, ViewKind::Writes, ViewKind::Tree,
                                      ViewKind::Logs}));
    }

    void anUnknownViewIsRefusedWithTheNames() {
        const auto parsed = parseScript("servers 3\nview stage\n", "t.lab");
        QVERIFY(std::get<ScriptError>(parsed).text().find("overview, election") != std::string::npos);
    }

    void everyCaptionOfALessonHasAViewThatCanBeRead() {
        std::map<ViewKind, tests::Moments> byView;
        for (tests::Moment& moment : tests::lessonMoments()) byView[moment.ownView].push_back(std::move(moment));
        for (const auto& [kind, moments] : byView) expectLegible(kind, moments);
    }
};

QTEST_MAIN(TestMotion)
#include "tst_motion.moc"
