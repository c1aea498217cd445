// SPDX-License-Identifier: GPL-3.0-or-later
// The motion between two scenes, and the views that a script or the action chooses.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/canvas.h"
#include "ui/views/kit/motion.h"
#include "ui/widgets/stage/step_motion.h"

using namespace zab;

class TestMotion : public ViewFixture {
    Q_OBJECT

    /// A box at each x. A message travels from 0 to 40.
    static StageScene sceneWith(const std::map<QString, double>& things) {
        const Theme theme = Theme::light();
        Canvas canvas(theme, kUsualSize, false);
        for (const auto& [key, x] : things) {
            const QRectF box(x - 1, 0, 2, 2);
            canvas.begin(key, {}, box);
            if (key.startsWith(u"message")) canvas.travels({0, 1}, {40, 1});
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
        const StageScene before = sceneWith({{"card", 10}}), after = sceneWith({{"card", 30}});
        QCOMPARE(xOf(sceneBetween(before, after, 0), "card"), 10);
        QCOMPARE(xOf(sceneBetween(before, after, 0.5), "card"), 20);
        QCOMPARE(xOf(sceneBetween(before, after, 1), "card"), 30);
    }

    void aMessageLandsBeforeTheNextOneLeaves() {
        const StageScene before = sceneWith({{"message 1", 30}}), after = sceneWith({{"message 2", 30}});
        const StageScene early = sceneBetween(before, after, 0.25), late = sceneBetween(before, after, 0.75);
        QVERIFY(!thingIn(early, "message 2") && !thingIn(late, "message 1"));
        QCOMPARE(xOf(early, "message 1"), 35);
        QCOMPARE(xOf(late, "message 2"), 15);
    }

    void anyOtherNewThingFadesInItsPlace() {
        const StageScene late = sceneBetween(sceneWith({}), sceneWith({{"card", 30}}), 0.75);
        QCOMPARE(xOf(late, "card"), 30);
        QCOMPARE(thingIn(late, "card")->opacity, 0.5);
    }

    void betweenRealStepsOnlyThingsOfTheTwoScenesAreDrawn() {
        const tests::Moments moments = tests::randomMoments();
        for (std::size_t i = 1; i < moments.size(); i += 3) {
            const ViewKind kind = kAllViews.at(i % kAllViews.size());
            const StageScene before = sceneOf(kind, moments[i - 1]), after = sceneOf(kind, moments[i]);
            QVERIFY2(textOf(sceneBetween(before, after, 0.2)) == textOf(before), whereIs(moments[i]));
            QVERIFY2(textOf(sceneBetween(before, after, 0.8)) == textOf(after), whereIs(moments[i]));
        }
    }

    void aStepMovesForLessThanASecondUnlessStepsComeTooQuickly() {
        QVERIFY(StepMotion::durationMs(5000, false) >= 300 && StepMotion::durationMs(5000, false) <= 800);
        QVERIFY(StepMotion::durationMs(400, true) < 400);
        QCOMPARE(StepMotion::durationMs(16, true), 0);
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
