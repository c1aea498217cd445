// SPDX-License-Identifier: GPL-3.0-or-later
// The picture says whether time runs, and that a countdown waits for Play.
#include "tests/ui/views/view_fixture.h"
#include "ui/views/time_mark.h"

using namespace zab;

class TestTimeMark : public ViewFixture {
    Q_OBJECT

    static tests::Moment after(const std::string& steps) {
        tests::Moment moment =
            tests::momentAfter("servers 5\nstart all\nrun 1s\nC1-C2 connect S1\nrun 1s\nC1 lock /l\nrun 1s\n" + steps);
        moment.options.badge.hasRow = true;
        return moment;
    }
    /// The words of all marks.
    static QStringList marksOf(const StageScene& scene) {
        QStringList marks;
        for (const ShapeGroup& thing : scene.things)
            if (isTimeMark(thing)) marks << textOf(thing);
        return marks;
    }
    static StageScene projected(ViewKind kind, const tests::Moment& moment, int width = 1366) {
        return sceneOf(kind, moment, {width, 620}, Theme::light(true).onScreen(768));
    }
    const tests::Moment m_calm = after(""), m_countdown = after("C1 crash\nrun 1s\n");

private slots:
    void everyViewSaysInTheSamePlaceWhetherTimeRuns() {
        std::set<std::pair<double, double>> corners;
        for (tests::Moment moment : {m_calm, after("partition S1 S2 | S3 S4 S5\nrun 60s\n")})
            for (const bool plays : {false, true}) {
                moment.cluster.playing = plays;
                moment.cluster.countdowns.clear();
                for (const ViewKind kind : kAllViews)
                    for (const int width : {1024, 1366}) {
                        const StageScene scene = projected(kind, moment, width);
                        QCOMPARE(marksOf(scene), QStringList(plays ? "Playing" : "Paused"));
                        const QRectF mark = std::ranges::find_if(scene.things, isTimeMark)->bounds;
                        corners.emplace(mark.left(), mark.top());
                    }
            }
        QCOMPARE(corners.size(), 1U);
    }

    void aCountdownSaysThatItWaitsForPlay() {
        tests::Moment moment = m_countdown;
        for (const ViewKind kind : kAllViews)
            for (const StageScene& scene : {sceneOf(kind, moment), projected(kind, moment, 1024)})
                QVERIFY2(marksOf(scene).join("").endsWith("for Play"), viewName(kind).data());
        QVERIFY(textOf(sceneOf(ViewKind::Writes, moment)).contains(" s · waits for Play"));
        moment.cluster.playing = true;
        for (const ViewKind kind : kAllViews) QVERIFY(!textOf(sceneOf(kind, moment)).contains("for Play"));
    }

    void aPictureWithoutPlayDoesNotSpeakOfIt() {
        for (const auto option : {&StageOptions::isFile, &StageOptions::isQuiet}) {
            tests::Moment moment = m_countdown;
            moment.options.*option = true;
            for (const ViewKind kind : kAllViews) {
                const StageScene scene = sceneOf(kind, moment);
                QVERIFY(marksOf(scene).isEmpty() && !textOf(scene).contains("Play"));
                QCOMPARE(std::ranges::count(tests::shapesOf(scene), QStringLiteral("pause"), &Shape::text), 0);
            }
        }
    }

    void aSplitViewSaysItOnce() {
        for (const std::size_t panes : {2U, 4U}) {
            const StageScene scene = buildSplit(std::vector(panes, ViewKind::Writes), m_calm.cluster, m_calm.trace,
                                                m_calm.options, Theme::light(), kLargeSize);
            QCOMPARE(marksOf(scene), QStringList("Paused"));
        }
    }
};

QTEST_MAIN(TestTimeMark)
#include "tst_time_mark.moc"
