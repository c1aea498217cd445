// SPDX-License-Identifier: GPL-3.0-or-later
// Stepping back and forward is exact, seeking lands where it says, a branch forgets what was undone, and checkpoints that
// were thinned out change nothing.
#include "engine/simulator/lab/lab.h"

#include <QtTest>

#include <random>

using namespace zab;

namespace {

Scenario three() {
    Scenario s;
    s.seed = 5;
    for (int i = 1; i <= 3; ++i) s.ensemble.members.push_back({ServerId{i}});
    return s;
}

/// An ensemble with a leader, a client and a few writes; stops in the middle of things.
void play(Lab& lab, SimTime until = msec(1500)) {
    lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}}, "start S1 S2 S3");
    while (lab.stepInput(msec(600))) {}
    lab.execute(ConnectClient{ClientId{1}, ServerId{1}, {}}, "connect C1 S1");
    lab.execute(ClientLoad{ClientId{1}, 4, 10, 30}, "load");
    while (lab.stepInput(msec(700))) {}
    lab.execute(CrashServer{ServerId{3}, false}, "crash S3");
    while (lab.stepInput(until)) {}
}

struct Mark {
    std::uint64_t trace, world;
    std::int64_t step;
    EventId events;
    std::size_t violations;
    bool operator==(const Mark&) const = default;
};
Mark mark(const Lab& lab) {
    return {lab.trace().digest(), lab.world().digest(), lab.step(), lab.trace().size(), lab.checker().violations().size()};
}

/// What a view shows, as far as it can differ.
QString picture(const Lab& lab) {
    const ClusterView v = lab.view();
    QString text = QString("%1 %2 %3 %4|").arg(v.step).arg(v.events).arg(v.now.us).arg(v.leader.value);
    for (const ServerView& s : v.servers)
        text += QString("%1 %2 %3 %4 %5 %6 %7|").arg(int(s.life)).arg(int(s.state)).arg(int(s.phase)).arg(s.lastProcessed.value)
                    .arg(s.lastDecision).arg(s.log.size()).arg(s.tree.digest());
    for (const PacketView& p : v.packets) text += QString("%1 %2 %3|").arg(p.sequence).arg(p.due.us).arg(int(p.type));
    for (const ClientView& c : v.clients) text += QString("%1 %2 %3|").arg(c.done).arg(c.outstanding).arg(c.lastReply.c_str());
    return text;
}

}  // namespace

class TestLab : public QObject {
    Q_OBJECT

private slots:
    void everyStateIsReachedAgainByStepping() {
        Lab lab(three());
        play(lab);
        const std::int64_t end = lab.step();
        QVERIFY(end > 200);
        const Mark last = mark(lab);
        std::vector<QString> pictures{picture(lab)};
        std::vector<Mark> marks{last};
        for (const StepSize size :
             {StepSize::Event, StepSize::Packet, StepSize::VoteRound, StepSize::Phase, StepSize::Commit, StepSize::Event}) {
            const std::int64_t before = lab.step();
            QVERIFY(lab.stepBack(size));
            QVERIFY(lab.step() < before);
            pictures.push_back(picture(lab));
            marks.push_back(mark(lab));
        }
        for (std::size_t i = marks.size(); i-- > 0;) {
            lab.seek(marks[i].step);
            QVERIFY(mark(lab) == marks[i]);
            QCOMPARE(picture(lab), pictures[i]);
        }
        QVERIFY(mark(lab) == last);
    }
    void aSecondLabGivenTheSameHasTheSame() {
        Lab a(three()), b(three());
        play(a);
        play(b);
        QVERIFY(mark(a) == mark(b));
        QCOMPARE(picture(a), picture(b));
    }
    void seekLandsOnEveryStep() {
        Lab lab(three());
        std::vector<Mark> marks{mark(lab)};
        lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}}, "start");
        marks.push_back(mark(lab));
        while (lab.stepInput(sec(20))) marks.push_back(mark(lab));
        QVERIFY(marks.size() > 60);
        for (const std::size_t at :
             {std::size_t{0}, marks.size() - 1, std::size_t{1}, std::size_t{37}, std::size_t{36}, marks.size() / 2}) {
            lab.seek(static_cast<std::int64_t>(at));
            QVERIFY(mark(lab) == marks[at]);
        }
    }
    void aBranchForgetsWhatWasUndone() {
        Lab lab(three());
        play(lab);
        const std::size_t commands = lab.commands().size();
        const std::int64_t end = lab.step();
        const std::int64_t place = lab.commands().back().step;   // just before the crash
        lab.seek(place);
        QCOMPARE(lab.commands().size(), commands);               // not yet forgotten: forward again is possible
        lab.seek(end);
        QCOMPARE(lab.step(), end);
        lab.seek(place);
        QCOMPARE(english(lab.execute(CrashServer{ServerId{1}, false}, "crash S1")), std::string());
        QCOMPARE(lab.commands().size(), commands);
        QCOMPARE(lab.commands().back().line, std::string("crash S1"));
        while (lab.stepInput(msec(1500))) {}
        QVERIFY(lab.world().host(ServerId{3}).life == Life::Up);   // that one never crashed on this branch
        QVERIFY(lab.world().host(ServerId{1}).life == Life::Down);
        const Mark branch = mark(lab);
        lab.seek(10);
        lab.seek(branch.step);
        QVERIFY(mark(lab) == branch);
    }
    void aRefusedCommandChangesNothingNotEvenTheFuture() {
        Lab lab(three());
        play(lab);
        const std::int64_t end = lab.step();
        const Mark last = mark(lab);
        lab.seek(end - 30);
        const Mark here = mark(lab);
        QVERIFY(!lab.execute(CrashServer{ServerId{9}, false}).empty());
        QVERIFY(mark(lab) == here);
        lab.seek(end);
        QVERIFY(mark(lab) == last);
    }
    void theRunNumberTellsThatOlderPicturesAreStale() {
        Lab lab(three());
        play(lab);
        const std::uint64_t run = lab.run();
        lab.stepInput();
        QCOMPARE(lab.run(), run);
        lab.stepBack(StepSize::Event);
        QVERIFY(lab.run() != run);
    }
    void backAtTheBeginningThereIsNoFurtherBack() {
        Lab lab(three());
        QVERIFY(!lab.stepBack(StepSize::Event));
        play(lab);
        lab.reset();
        QCOMPARE(lab.step(), std::int64_t{0});
        QCOMPARE(lab.trace().size(), EventId{0});
        QVERIFY(!lab.stepBack(StepSize::Phase));
    }
    void thinnedCheckpointsChangeNothing() {
        Scenario s = three();
        s.network.latency = usec(500);
        Lab lab(s);
        lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}});
        while (lab.stepInput(msec(600))) {}
        lab.execute(ConnectClient{ClientId{1}, ServerId{2}, {}});
        lab.execute(ClientLoad{ClientId{1}, 20, 10, 0});
        std::vector<Mark> marks;
        constexpr std::int64_t kSteps = 300000;   // well beyond 256 checkpoints at their first distance
        while (lab.step() < kSteps && lab.stepInput())
            if (lab.step() % 29989 == 0) marks.push_back(mark(lab));
        QCOMPARE(lab.step(), kSteps);
        for (const std::size_t i : {marks.size() - 1, std::size_t{0}}) {
            lab.seek(marks[i].step);
            QVERIFY(mark(lab) == marks[i]);
        }
        lab.seek(marks[1].step);
        QVERIFY(mark(lab) == marks[1]);
    }
    // A copy goes on by itself, and what one of the two undoes stays in the other.
    void aCopyIsARunOfItsOwn() {
        Lab lab(three());
        play(lab);
        const Mark end = mark(lab);
        Lab other = lab;
        other.seek(other.commands().back().step);
        QCOMPARE(english(other.execute(CrashServer{ServerId{1}, false}, "crash S1")), std::string());
        while (other.stepInput(msec(1500))) {}
        QVERIFY(mark(lab) == end);
        QCOMPARE(lab.commands().back().line, std::string("crash S3"));
        lab.seek(20);
        lab.seek(end.step);
        QVERIFY(mark(lab) == end);
        Lab again(three());
        play(again);
        again.seek(again.commands().back().step);
        again.execute(CrashServer{ServerId{1}, false}, "crash S1");
        while (again.stepInput(msec(1500))) {}
        QVERIFY(mark(again) == mark(other));
    }
    // What is not kept any more comes again wherever somebody goes, with something to read before it.
    void everyMomentStaysReachable() {
        Lab all(three()), some(three());
        some.keepNewest(20000);
        std::vector<Mark> marks;
        for (Lab* lab : {&all, &some}) {
            lab->execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}});
            while (lab->stepInput(msec(600))) {}
            lab->execute(ConnectClient{ClientId{1}, ServerId{2}, {}});
            lab->execute(ClientLoad{ClientId{1}, 20, 10, 0});
            while (lab->step() < 60000 && lab->stepInput())
                if (lab == &all && lab->step() % 4999 == 0) marks.push_back(mark(*lab));
        }
        QVERIFY(some.trace().firstKept() > 100000);
        QCOMPARE(some.stepOf(7000), all.stepOf(7000));
        QCOMPARE(some.stepOf(some.trace().size() - 7), all.stepOf(some.trace().size() - 7));
        for (const std::size_t i : {std::size_t{0}, std::size_t{8}, std::size_t{3}, marks.size() - 1, std::size_t{5}}) {
            some.seek(marks[i].step);
            QVERIFY(mark(some) == marks[i]);
            QCOMPARE(some.stepOf(all.trace().size() - 7), all.stepOf(all.trace().size() - 7));
            QVERIFY(some.trace().size() - some.trace().firstKept() > 300);
            for (EventId id = some.trace().firstKept(); id < some.trace().size(); ++id) QVERIFY(some.trace().at(id) == all.trace().at(id));
        }
        all.seek(some.step());
        for (int i = 0; i < 2000; ++i) {   // further back than what was kept
            QVERIFY(some.stepBack(StepSize::Packet) && all.stepBack(StepSize::Packet));
            QCOMPARE(some.step(), all.step());
        }
        QVERIFY(mark(some) == mark(all));
    }
    // Whatever somebody does in whatever order: a lab that forgets old events, and copies that go on, are where one is that keeps all.
    void everyWayThroughARunIsTheSame_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 12; ++seed) QTest::newRow(qPrintable(QString::number(seed))) << seed;
    }
    void everyWayThroughARunIsTheSame() {
        QFETCH(int, seed);
        std::mt19937 random(static_cast<std::uint32_t>(seed));
        const auto below = [&random](std::int64_t n) { return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(n)); };
        Lab all(three()), some(three());
        some.keepNewest(4096);
        const auto both = [&](auto act) {
            act(all);
            act(some);
        };
        both([](Lab& lab) { play(lab, sec(2)); });
        for (int i = 0; i < 120; ++i) {
            const std::int64_t way = below(9), to = below(all.step() + 200), ms = below(400) + 1;
            const auto size = static_cast<StepSize>(below(5));
            const ServerId server{static_cast<std::int32_t>(below(3) + 1)};
            if (way < 2) both([&](Lab& lab) { lab.seek(to); });
            else if (way < 4) both([&](Lab& lab) { lab.stepBack(size); });
            else if (way == 4) both([&](Lab& lab) { lab.stepForward(size, sec(5)); });
            else if (way == 5) both([&](Lab& lab) { lab.advanceTo(lab.world().now() + msec(ms)); });
            else if (way == 6) both([&](Lab& lab) {
                if (!lab.execute(CrashServer{server, false}, "crash").empty()) lab.execute(StartServers{{server}}, "start");
            });
            else if (way == 7) some = Lab(some);
            else both([&](Lab& lab) {
                const SimTime end = lab.world().now() + msec(ms * 4);
                while (lab.stepInput(end)) {}
            });
            QVERIFY2(mark(some) == mark(all), qPrintable(QStringLiteral("after %1 acts, the last of kind %2").arg(i + 1).arg(way)));
            for (EventId id = some.trace().firstKept(); id < some.trace().size(); ++id) QVERIFY(some.trace().at(id) == all.trace().at(id));
        }
        QCOMPARE(some.commands().size(), all.commands().size());
        Lab again(three());
        const std::int64_t end = all.step();
        for (const LoggedCommand& c : all.commands()) {   // the document alone gives the same
            if (c.step >= end) break;
            while (again.step() < c.step) QVERIFY(again.stepInput());
            again.advanceTo(c.time);
            QCOMPARE(english(again.execute(c.command, c.line)), std::string());
        }
        while (again.step() < end) QVERIFY(again.stepInput());
        QCOMPARE(again.trace().digest(), all.trace().digest());
    }
    /// Whatever a proposal waits for, the view names the event that says so: the newest one about it.
    void everyOutstandingProposalHasAReason() {
        Lab lab(three());
        lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}}, "start S1 S2 S3");
        while (lab.stepInput(msec(600))) {}
        lab.execute(ConnectClient{ClientId{1}, ServerId{1}, {}}, "connect C1 S1");
        lab.execute(SetFsync{ServerId{1}, msec(20), {}}, "fsync S1");
        lab.execute(ClientLoad{ClientId{1}, 4, 10, 30}, "load");
        int seen = 0, counted = 0;
        while (lab.stepInput(msec(1200))) {
            const ClusterView v = lab.view();
            for (const ServerView& s : v.servers) {
                for (const ProposalView& p : s.outstanding) {
                    ++seen;
                    EventId newest = kNoEvent;
                    for (EventId id = 0; id < lab.trace().size(); ++id) {
                        const Event& e = lab.trace().at(id);
                        const bool about = e.kind == EventKind::ProposalMade || e.kind == EventKind::AckCounted || e.rule == RuleId::AckQuorumWaitsForOlder;
                        if (about && e.actor == ActorId(s.id) && e.args[0] == p.zxid.value) newest = id;
                    }
                    QCOMPARE(p.reason, newest);
                    QVERIFY(p.reason != kNoEvent);
                    if (lab.trace().at(p.reason).kind != EventKind::AckCounted) continue;
                    ++counted;
                    QCOMPARE(static_cast<std::size_t>(lab.trace().at(p.reason).args[1]), p.acks.size());
                }
            }
        }
        QVERIFY(seen > 50 && counted > 10);
    }

    void stepForwardStopsWhereItSays() {
        Lab lab(three());
        lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}});
        const auto newest = [&](EventId since, auto wanted) {
            for (EventId id = since; id < lab.trace().size(); ++id)
                if (wanted(lab.trace().at(id))) return true;
            return false;
        };
        EventId since = lab.trace().size();
        QVERIFY(lab.stepForward(StepSize::Phase));
        QVERIFY(newest(since, [](const Event& e) { return e.kind == EventKind::PhaseChanged || e.kind == EventKind::StateChanged; }));
        lab.execute(ConnectClient{ClientId{1}, ServerId{1}, {}});
        while (lab.stepInput(msec(900))) {}
        lab.execute(ClientLoad{ClientId{1}, 1, 10, 1});
        since = lab.trace().size();
        QVERIFY(lab.stepForward(StepSize::Commit));
        QVERIFY(newest(since, [](const Event& e) { return e.kind == EventKind::Committed; }));
    }
};

QTEST_APPLESS_MAIN(TestLab)
#include "tst_lab.moc"
