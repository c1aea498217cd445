// SPDX-License-Identifier: GPL-3.0-or-later
// The views with less in them: what a lesson's details leave out, and what a standalone server does not have.
#include "engine/script/player/caption_numbers.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/features/course/curriculum.h"

using namespace zab;

class TestPlainViews : public ViewFixture {
    Q_OBJECT

    static tests::Moments captionsOf(const CourseLesson& lesson) {
        QFile file(lesson.path);
        if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", qPrintable(lesson.path));
        tests::OwnPlayer player(tests::scriptOf(file.readAll().toStdString()));
        tests::Moments moments;
        while (player.narrates()) {
            player.nextBeat();
            const QString name = QStringLiteral("%1-text%2")
                                     .arg(QFileInfo(file).baseName(),
                                          QString::fromStdString(numberOfCaption(player.script(), player.saysDone())));
            tests::Moment& moment = moments.emplace_back(tests::momentOf(player.own, name));
            moment.options.details = player.shownDetails();
            moment.ownView = player.chosenView().value_or(moment.ownView);
        }
        return moments;
    }

private slots:
    void everyCaptionOfThePathIsLegibleInItsView() {
        std::map<ViewKind, tests::Moments> byView;
        for (const Plan& path : coursePaths())
            for (const CourseLesson* lesson : path.stops())
                for (tests::Moment& moment : captionsOf(*lesson)) byView[moment.ownView].push_back(std::move(moment));
        for (const auto& [kind, moments] : byView) expectLegible(kind, moments);
    }

    void aSavedValueCountsOnlyOnceTheLeaderHasAQuorum() {
        const tests::Moments captions = captionsOf(courseStories().at(1));
        const QString counting = textOf(sceneOf(ViewKind::Overview, captions.at(4)));
        QVERIFY2(counting.contains("1 of 3") && counting.contains("saved, not final"), qPrintable(counting));
        QVERIFY(!counting.contains("/job = C1"));
        const QString committed = textOf(sceneOf(ViewKind::Overview, captions.at(5)));
        QVERIFY2(committed.contains("2 of 3 a quorum") && committed.count("/job = C1") == 1, qPrintable(committed));
        QCOMPARE(textOf(sceneOf(ViewKind::Overview, captions.at(6))).count("/job = C1"), 3);
    }

    void aCardHoldsTheWholeTree() {
        for (const std::size_t lesson : {4U, 5U}) {
            for (const tests::Moment& moment : captionsOf(courseLessons().at(lesson))) {
                const StageScene scene = sceneOf(ViewKind::Writes, moment, {1340, 490});
                for (const ShapeGroup* value : thingsOf(scene, HitKind::Value)) {
                    const ShapeGroup* card = scene.find({HitKind::Server, value->target.server});
                    QVERIFY2(card && card->bounds.contains(value->bounds.center()), qPrintable(moment.name));
                }
            }
        }
    }

    void aStandaloneServerIsNoLeaderInAnyView() {
        const tests::Moment alone =
            tests::momentAfter("servers 1\nstart S1\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a\nrun 1s\n");
        const QRegularExpression ofLeader(QStringLiteral(R"(LEADING|Leader S1|S1 leads|FIFO|\bACKs?\b)"));
        for (const ViewKind kind : {ViewKind::Overview, ViewKind::Election, ViewKind::Writes, ViewKind::Logs,
                                    ViewKind::Tree, ViewKind::Locks, ViewKind::Sequence, ViewKind::All}) {
            const StageScene scene = sceneOf(kind, alone);
            QVERIFY2(!textOf(scene).contains(ofLeader), qPrintable(textOf(scene)));
            for (const Shape* shape : tests::shapesOf(scene)) QVERIFY(shape->text != u"crown");
        }
    }

    void aQueueShowsItsOrderOnAPhone() {
        tests::Moment waiting = captionsOf(courseLessons().at(5)).at(6);
        const QString plain = textOf(sceneOf(ViewKind::Writes, waiting, kPhoneSize));
        QVERIFY2(plain.contains(QRegularExpression("P ?/b P ?/c P ?/d C ?/b C ?/c C ?/d")), qPrintable(plain));
        waiting.options.details = {};
        const QString full = textOf(sceneOf(ViewKind::Writes, waiting, kPhoneSize));
        QVERIFY2(full.contains(QRegularExpression("P ?1.3 P ?1.4 P ?1.5 C ?1.3")), qPrintable(full));
    }
};

QTEST_MAIN(TestPlainViews)
#include "tst_plain_views.moc"
