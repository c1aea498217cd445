// SPDX-License-Identifier: GPL-3.0-or-later
// Where Next stops between a lesson's captions, and when that is too often.
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/teaching/lesson_check/pace.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestLessonStops : public QObject {
    Q_OBJECT

    static Script lessonOf(const std::string& lines) {
        return tests::scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Begin\"\n" + lines +
                               "say \"End\"\n");
    }
    /// The stops between the two captions. Back must pass the same ones.
    static std::vector<StepTopic> stopsOf(const std::string& lines) {
        PlayedRun run(lessonOf(lines));
        run.player.nextBeat();
        std::vector<StepTopic> topics;
        std::vector<std::int64_t> steps{run.lab.step()};
        for (run.player.stepForward(StepSize::Normal); run.player.narrates();
             run.player.stepForward(StepSize::Normal)) {
            topics.push_back(run.lab.subject().topic);
            steps.push_back(run.lab.step());
        }
        for (; !steps.empty(); steps.pop_back()) {
            run.player.stepBack(StepSize::Normal);
            if (run.lab.step() != steps.back()) return {StepTopic::None};
        }
        return topics;
    }

private slots:
    void linesThatOnlyPrepareArePassed() {
        QVERIFY(stopsOf("C2 connect S2\nrun 1s\nfsync S1 2s\nrun 1s\nC2 at S2\nrun 1s\n").empty());
    }
    void aFaultIsAStop() { QCOMPARE(stopsOf("crash S1\nrun 1s\n").at(0), StepTopic::Action); }
    void aPlannedRestartIsNoFault() {
        QCOMPARE(std::ranges::count(stopsOf("zoo.cfg S2 tick 1s\ncrash S2\nrun 1s\n"), StepTopic::Action), 0);
    }
    void aReturnThatOnlyPreparesIsPassed() {
        const std::string comesBack = "view logs\ncrash S2\nrun 1s\nstart S2\nrun 1s\n";
        QVERIFY(std::ranges::count(stopsOf(comesBack), StepTopic::Serve) > 0);
        QCOMPARE(std::ranges::count(stopsOf(comesBack + "cut S3\nrun 1s\n"), StepTopic::Serve), 0);
    }
    void onlyALessonWithoutQuestionsStopsAtAViolation() {
        const std::string losesData = "C1 create /a\nC1 close\nrun 1s\ncrash all\nwipe all\nstart all\nrun 5s\n";
        QVERIFY(std::ranges::count(stopsOf(losesData), StepTopic::Alarm) > 0);
        QCOMPARE(std::ranges::count(stopsOf("ask \"What is lost?\"\n" + losesData), StepTopic::Alarm), 0);
    }
    void onlyTheFirstWriteIsShownInFull() {
        const std::vector<StepTopic> one = stopsOf("C1 create /a\nrun 1s\n");
        QVERIFY(one.size() > 5);
        QCOMPARE(stopsOf("C1 create /a\nrun 1s\nC1 create /b\nrun 1s\n"), one);
    }
    void aLaterWriteThatFailsIsAStop() {
        QCOMPARE(stopsOf("C1 create /a\nrun 1s\nC1 create /a\nrun 1s\n").size(),
                 stopsOf("C1 create /a\nrun 1s\n").size() + 1);
    }
    void aLoadIsShownTwice() {
        QCOMPARE(std::ranges::count(stopsOf("C1 load total 200\nrun 20s\n"), StepTopic::Committed), 2);
    }
    void aCaptionAfterManyStopsIsLate() {
        const std::string failover = "crash S3\nrun 5s\nstart S3\nrun 5s\ncrash S2\nrun 5s\nstart S2\nrun 5s\n";
        QCOMPARE(linesOfLateTexts(lessonOf(failover)), std::vector{15});
        QVERIFY(linesOfLateTexts(lessonOf("crash S3\nrun 5s\n")).empty());
    }
};

QTEST_APPLESS_MAIN(TestLessonStops)
#include "tst_lesson_stops.moc"
