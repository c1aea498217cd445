// SPDX-License-Identifier: GPL-3.0-or-later
// The window's side of the hand-over: the trace follows, stale batches are dropped, the lens tells once.
#include "engine/core/platform/process.h"
#include "tests/waiting.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"

#include <QSignalSpy>
#include <QtTest>

using namespace zab;

namespace {

/// The run as an engine has it: `first` events stay, those with these times come behind them.
Batch batch(std::uint64_t run, EventId first, std::initializer_list<std::int64_t> times, Trace& trace) {
    trace.moveTo(first, Digest());
    for (const std::int64_t t : times) {
        Event e;
        e.time = usec(t);
        trace.append(e);
    }
    trace.forgetUndone(trace.size());
    Batch b;
    b.run = run;
    b.first = first;
    b.trace = trace;
    b.view = std::make_shared<ClusterView>();
    return b;
}

std::vector<std::int64_t> times(const Trace& trace) {
    std::vector<std::int64_t> out;
    for (EventId id = 0; id < trace.size(); ++id) out.push_back(trace.at(id).time.us);
    return out;
}

}  // namespace

class TestBridge : public QObject {
    Q_OBJECT

private slots:
    void theCopyFollows();
    void staleBatchesAreDropped();
    void whatIsForgottenIsTold();
    void playsThroughTheThread();
    void aLongRunGivesItsMemoryBack();
    void theLensTellsOnceAFrame();
};

void TestBridge::theCopyFollows() {
    EngineThread engine;
    LabClient client(engine);
    TraceFeed feed(engine, client);
    QSignalSpy undone(&feed, &TraceFeed::eventsUndone), appended(&feed, &TraceFeed::eventsAppended), arrived(&feed, &TraceFeed::batchArrived);
    Trace trace;
    QVERIFY(feed.receive(batch(0, 0, {1, 2, 3}, trace), 0));
    QVERIFY(feed.receive(batch(0, 3, {4}, trace), 0));
    QCOMPARE(times(feed.trace()), (std::vector<std::int64_t>{1, 2, 3, 4}));
    QVERIFY(feed.receive(batch(0, 1, {7}, trace), 0));
    QCOMPARE(times(feed.trace()), (std::vector<std::int64_t>{1, 7}));
    QCOMPARE(undone.size(), 1);
    QCOMPARE(undone[0][0].value<EventId>(), EventId{1});
    QCOMPARE(appended.size(), 3);
    QCOMPARE(arrived.size(), 3);
}

void TestBridge::staleBatchesAreDropped() {
    EngineThread engine;
    LabClient client(engine);
    TraceFeed feed(engine, client);
    QSignalSpy cleared(&feed, &TraceFeed::runEnded), arrived(&feed, &TraceFeed::batchArrived);
    Trace newer, older, newest;
    QVERIFY(feed.receive(batch(3, 0, {1, 2}, newer), 3));
    QVERIFY(!feed.receive(batch(2, 0, {9}, older), 3));
    QCOMPARE(times(feed.trace()), (std::vector<std::int64_t>{1, 2}));
    QCOMPARE(feed.staleBatches(), std::int64_t{1});
    QVERIFY(feed.receive(batch(4, 0, {5}, newest), 4));
    QCOMPARE(times(feed.trace()), (std::vector<std::int64_t>{5}));
    QCOMPARE(cleared.size(), 2);
    QCOMPARE(arrived.size(), 2);
}

// A long run: the engine forgets the oldest events, and where it has gone back to them it has forgotten others.
void TestBridge::whatIsForgottenIsTold() {
    EngineThread engine;
    LabClient client(engine);
    TraceFeed feed(engine, client);
    Trace trace;
    trace.keepNewest(4096);
    QSignalSpy undone(&feed, &TraceFeed::eventsUndone), forgotten(&feed, &TraceFeed::eventsForgotten), appended(&feed, &TraceFeed::eventsAppended);
    const auto grow = [&](EventId first, EventId size) {
        while (trace.size() < size) trace.append(Event());
        Batch b = batch(0, trace.size(), {}, trace);
        b.first = first;
        feed.receive(std::move(b), 0);
    };
    grow(0, 1000);
    QCOMPARE(forgotten.size(), 0);
    grow(1000, 8000);
    grow(8000, 9000);
    QCOMPARE(undone.size(), 0);
    QCOMPARE(forgotten.back()[0].value<EventId>(), EventId{4096});
    QCOMPARE(appended.back()[0].value<EventId>(), EventId{8000});
    trace.moveTo(3000, Digest());
    grow(3000, 3500);
    QCOMPARE(undone.back()[0].value<EventId>(), EventId{0});
    QCOMPARE(appended.back()[0].value<EventId>(), EventId{3000});
    QCOMPARE(appended.back()[1].value<EventId>(), EventId{3500});
}

void TestBridge::playsThroughTheThread() {
    EngineThread engine;
    LabClient client(engine);
    TraceFeed feed(engine, client);
    auto parsed = parseScript("servers 3\nsay \"go\"\nstart all\nrun until leader\n", "test.lab");
    QVERIFY(std::holds_alternative<Script>(parsed));
    client.openScript(std::get<Script>(parsed));
    client.setPacing({Pacing::Mode::Events, 1, true}, false);
    client.play();
    QTRY_VERIFY(feed.view()->leader == ServerId{3});
    QTRY_VERIFY(!feed.progress().playing);
    QCOMPARE(feed.view()->events, feed.trace().size());
    const EventId end = feed.trace().size();
    client.stepBack(StepSize::Phase);
    QTRY_VERIFY(feed.trace().size() < end);
    client.startOver();
    QTRY_COMPARE(feed.trace().size(), EventId{0});
    QCOMPARE(feed.view()->step, std::int64_t{0});
}

/// Of this process, in megabytes; 0 where nobody says it.
static qint64 memory() {
    QFile status(QStringLiteral("/proc/self/statm"));
    return status.open(QIODevice::ReadOnly) ? status.readAll().split(' ').value(1).toLongLong() / 256 : 0;
}

void TestBridge::aLongRunGivesItsMemoryBack() {
    if (tests::kIsSanitized) QSKIP("a sanitizer holds on to freed memory");
    if (memory() == 0 || !platform::allocatedBytes()) QSKIP("this system does not say how much memory a process has");
    EngineThread engine;
    LabClient client(engine);
    TraceFeed feed(engine, client);
    const auto script = [](const char* text) { return std::get<Script>(parseScript(text, "test.lab")); };
    client.openScript(script("servers 3\nstart all\nrun until leader\nrun until quiet\nC1 connect S1\nrun until quiet\nC1 load outstanding 64\nrun 600s\n"));
    client.setPacing({Pacing::Mode::Events, 1, true}, false);
    client.play();
    QTRY_VERIFY(feed.trace().size() > 700000);
    const qint64 then = memory();
    client.openScript(script("servers 3\n"));
    QTRY_COMPARE(feed.trace().size(), EventId{0});
    QTRY_VERIFY2(memory() < then - 60, qPrintable(QStringLiteral("%1 MB, then %2 MB").arg(then).arg(memory())));
}

void TestBridge::theLensTellsOnceAFrame() {
    Lens lens;
    QSignalSpy changed(&lens, &Lens::changed);
    lens.select(Selection::ofServer(ServerId{2}));
    lens.select(Selection::ofEvent(5));
    lens.setTreeServer(ServerId{3});
    QCOMPARE(changed.size(), 0);
    QTRY_COMPARE(changed.size(), 1);
    QCOMPARE(changed[0][0].value<Lens::Changes>(), Lens::Changes(Lens::SelectionChange | Lens::TreeServerChange));
    lens.select(Selection::ofEvent(5));   // as it was
    tests::finishDeferredWork(lens);
    QCOMPARE(changed.size(), 1);
}

QTEST_GUILESS_MAIN(TestBridge)
#include "tst_bridge.moc"
