// SPDX-License-Identifier: GPL-3.0-or-later
// The tree of branches, and two of them in lock-step.
#include "engine/runs/branches/branches.h"
#include "tests/engine/script_of.h"
#include "tests/sample.h"

#include <QDir>
#include <QTest>

using namespace zab;
using namespace zab::tests;

namespace {

constexpr int kLesson = BranchInfo::kLesson;

Script shipped(const QString& name) {
    QFile file(ZAB_SOURCE_DIR "/resources/" + name);
    if (!file.open(QIODevice::ReadOnly)) qFatal("no %s", qPrintable(name));
    return scriptOf(file.readAll().toStdString(), name.toStdString());
}

/// The introduction asks about the leader's crash; somebody cuts it off instead.
void cutInsteadOfCrash(Branches& branches) {
    branches.open(shipped("lessons/01-first-election.lab"));
    while (branches.shown().player.saysDone() < 10) branches.shown().player.nextBeat();
    QVERIFY(branches.execute(CutLink{ServerId{5}, {}}).empty());
}

class TestBranches : public QObject {
    Q_OBJECT

private slots:
    void actingInThePastLosesNothing() {
        Branches branches;
        cutInsteadOfCrash(branches);
        const int first = branches.shownId();
        branches.shown().player.seek(Instant{sec(20), 0});
        QVERIFY(branches.execute(HealAll{}).empty());
        QCOMPARE(branches.shownId(), first);
        const std::uint64_t end = branches.shown().lab.trace().digest();
        branches.shown().player.seek(Instant{sec(5), 0});
        QVERIFY(!branches.execute(StartServers{{ServerId{9}}}).empty());
        QCOMPARE(branches.infos().size(), 2U);
        QVERIFY(branches.execute(CrashServer{ServerId{1}}).empty());
        QCOMPARE(branches.infos().back().parent, first);
        QCOMPARE(branches.infos().back().leftTime, sec(5));
        branches.show(first, false);
        branches.shown().player.seek(branches.shown().player.frontier());
        QCOMPARE(branches.shown().lab.trace().digest(), end);
        branches.show(kLesson, true);
        QCOMPARE(branches.infos().back().parent, kLesson);
        QCOMPARE(branches.infos().back().deeds.front().line, "cut S5");
        QVERIFY(branches.infos().back().deeds.front().command);
        QVERIFY(*branches.infos().back().deeds.front().command == Command(CutLink{ServerId{5}, {}}));
    }

    void copiesOfATraceShareItsCommands() {
        const auto newest = [](const Trace& trace) {
            return trace.command(*trace.lastMoment(EventKind::Command, trace.size()));
        };
        Branches branches;
        cutInsteadOfCrash(branches);
        const Trace before = branches.shown().lab.trace();
        QVERIFY(branches.execute(HealAll{}).empty());
        QVERIFY(std::get_if<HealAll>(newest(branches.shown().lab.trace())));
        QVERIFY(std::get_if<CutLink>(newest(before)));
        QVERIFY(branches.execute(CutLink{ServerId{5}, {}}).empty());
        QVERIFY(newest(branches.shown().lab.trace()) == newest(before));  // a repeated command takes no more memory
        QVERIFY(!before.command(*before.lastMoment(EventKind::Say, before.size())));
    }

    void aKeptBranchOutlivesOthersAndItsLesson() {
        Branches branches;
        cutInsteadOfCrash(branches);
        branches.keep(branches.shownId(), "mine", "look at S5");
        cutInsteadOfCrash(branches);
        const int unpinned = branches.shownId();
        branches.open(scriptOf("servers 3\n"));
        for (std::size_t i = 0; i < Branches::kMost + 5; ++i) branches.openBeside(scriptOf("servers 1\n"));
        QCOMPARE(std::ranges::count(branches.infos(), unpinned, &BranchInfo::id), 1);
        QVERIFY(branches.infos().size() < Branches::kMost + 5);
        QCOMPARE(branches.infos()[1].note, "look at S5");
        QCOMPARE(branches.infos()[1].parent, BranchInfo::kNone);
        branches.open(shipped("lessons/01-first-election.lab"));
        QCOMPARE(branches.infos()[1].parent, kLesson);
    }

    void oneClockForwardAndBack() {
        Branches branches;
        cutInsteadOfCrash(branches);
        const std::int64_t left = branches.run(kLesson).lab.step();
        branches.compare(kLesson);
        const Lab &a = branches.run(kLesson).lab, &b = branches.shown().lab;
        QCOMPARE(branches.parting()->time, b.world().now());
        QCOMPARE(branches.parting()->text, 10);
        std::vector<std::pair<std::int64_t, std::int64_t>> way;
        do {
            QCOMPARE(a.world().now(), b.world().now());
            way.emplace_back(a.step(), b.step());
            QVERIFY(way.size() < 60);
        } while (branches.both()->stepForward(StepSize::Normal, Alignment::Time) != Unit::Quiet);
        QCOMPARE(script::leaderOf(b.world()), ServerId{4});
        for (way.pop_back(); !way.empty(); way.pop_back()) {
            branches.both()->stepBack(StepSize::Normal, Alignment::Time);
            QCOMPARE(std::pair(a.step(), b.step()), way.back());
        }
        branches.show(kLesson, false);
        QCOMPARE(branches.shown().lab.step(), left);
        QVERIFY(branches.shown().player.atQuestion() && !branches.shown().player.isReplaying());
    }

    void aLookAtAComparisonSkipsNoQuestion() {
        Branches branches;
        cutInsteadOfCrash(branches);
        const std::int64_t asked = branches.run(kLesson).lab.step();
        branches.compare(kLesson);
        QVERIFY(branches.run(kLesson).lab.step() > asked);
        branches.swapShown();
        branches.compare(BranchInfo::kNone);
        QCOMPARE(branches.shown().lab.step(), asked);
        QVERIFY(branches.shown().player.atQuestion());
    }

    void aLessonWithBranchesComesBackAsAPair() {
        Branches branches;
        branches.open(shipped("scenarios/fourth-server-compared.lab"));
        const int four = branches.besideId();
        branches.both()->seek({msec(850), 0});
        branches.swapShown();
        QVERIFY(branches.execute(CrashServer{ServerId{4}}).empty());
        branches.both()->seek({sec(5), 0});
        for (int press = 0; press < 2; ++press) {
            branches.show(kLesson, false);
            QCOMPARE(branches.besideId(), four);
            QCOMPARE(branches.shown().lab.world().now(), msec(850));
        }
    }

    void bothGetALeaderEachInItsOwnTime() {
        Branches branches;
        cutInsteadOfCrash(branches);
        branches.compare(kLesson);
        const Lab &a = branches.run(kLesson).lab, &b = branches.shown().lab;
        const SimTime before = a.world().now();
        branches.both()->stepForward(StepSize::Normal, Alignment::Moment);
        QCOMPARE(branches.both()->meeting(), EventKind::LeaderEstablished);
        QVERIFY(a.world().now() < sec(1) &&
                b.world().now() > sec(10));  // a crash is noticed at once, a cut after syncLimit
        branches.both()->stepBack(StepSize::Normal, Alignment::Moment);
        QVERIFY(a.world().now() == before && b.world().now() == before);
    }

    void noWayOfLookingChangesAHistory_data() {
        QTest::addColumn<QString>("name");
        for (const QString folder : {"lessons/", "exhibits/"})
            for (const QString& name :
                 tests::sampleOf(QDir(ZAB_SOURCE_DIR "/resources/" + folder).entryList({"*.lab"}), 5))
                QTest::newRow(qPrintable(name)) << folder + name;
    }
    void noWayOfLookingChangesAHistory() {
        QFETCH(QString, name);
        PlayedRun alone(shipped(name)), a(shipped(name)),
            b(scriptOf("servers 3\nrun 1ms\nstart all\nrun 300ms\ncrash S3\nrun 1s\nC1 connect S1\n"));
        QVERIFY(!finishSlices(partingOf(alone, a, {})));
        QVERIFY(alone.player.play());
        LockStep both(a, b);
        Prng random(7);
        for (int i = 0; i < 60; ++i) {
            const auto size = static_cast<StepSize>(random.below(6));
            switch (random.below(5)) {
                case 0: both.seek({usec(random.below(a.player.frontierTime().us + 5000)), random.below(3)}); break;
                case 1: both.stepBack(size, static_cast<Alignment>(random.below(2))); break;
                case 2: both.swap(); break;
                default: both.stepForward(size, static_cast<Alignment>(random.below(2)));
            }
            for (auto units = random.below(30); units > 0; --units) both.next();
        }
        a.player.seek(alone.lab.step());
        QCOMPARE(english(a.player.problem()), "");
        QCOMPARE(a.lab.trace().digest(), alone.lab.trace().digest());
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestBranches)
#include "tst_branches.moc"
