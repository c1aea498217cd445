// SPDX-License-Identifier: GPL-3.0-or-later
// Each entry of a context menu gives the simulator the command that it names, for the thing that was clicked.
#include "tests/ui/widgets/controls_fixture.h"

#include <QDoubleSpinBox>

using namespace zab;

class TestContextMenus : public ControlsFixture {
    Q_OBJECT

    static HitTarget link() { return {HitKind::Link, ServerId{1}, ServerId{2}}; }
    void expect(const HitTarget& thing, const QString& entry, const QString& commands) {
        const EventId first = trace().size();
        chooseFromMenu(thing, entry);
        QCOMPARE(commandsSince(first).join("; "), commands);
    }
    /// The entries of a submenu that are checked, or that have another property.
    QString entriesOf(const HitTarget& thing, const QString& title,
                      bool (QAction::*has)() const = &QAction::isChecked) const {
        const std::unique_ptr<QMenu> menu(stage().menuFor(thing));
        QStringList texts;
        for (const QMenu* submenu : menu->findChildren<QMenu*>() + QList<QMenu*>{menu.get()})
            for (const QAction* entry : submenu->actions())
                if (submenu->title() == title && !entry->isSeparator() && (entry->*has)()) texts << entry->text();
        return texts.join('|');
    }

private slots:
    void init() { openThree("C1 create /a \"7\"\nrun 100ms\n", "latency 2ms jitter 1ms\n"); }
    void cleanup() { dropWindow(); }

    void aServerFailsAndRecovers() {
        const HitTarget two = serverCard(2);
        expect(two, "Freeze S2", "freeze S2");
        expect(two, "Thaw S2", "thaw S2");
        expect(two, "Cut S2 off > From", "cut S2");
        expect(two, "Heal all of S2's links", "heal S2");
        expect(two, "More > Force a timeout on S2", "force timeout S2");
        expect(two, "More > Crash S2, keep", "crash S2 keep drop-queued");
        expect(two, "Restart S2", "start S2");
        expect(two, "Crash S2", "crash S2 drop-queued");
        chooseFromMenu(two, "Inspect");
        QCOMPARE(details().inspection().badge, "S2");
    }

    void aServerIsSlowedDown() {
        const HitTarget two = serverCard(2);
        expect(two, "Slow S2 down > Disk fsync time > 20 ms", "fsync S2 20ms jitter 0s");
        QCOMPARE(entriesOf(two, "Disk fsync time"), "20 ms");
        expect(two, "Slow S2 down > Latency > 50 ms", "link S2 latency 50ms jitter 1ms loss 0% duplicate 0%");
        QCOMPARE(entriesOf(two, "Latency to the other servers"), "50 ms");
        QCOMPARE(entriesOf(serverCard(1), "Latency to the other servers"), "");
        chooseFromMenu(two, "More > Slow request processing > Time to check > 100 ms");
        chooseFromMenu(two, "More > Slow request processing > Time to apply > 500 ms");
        QCOMPARE(server(2).pipeline.prepareTime, msec(100));
        QCOMPARE(server(2).pipeline.finalTime, msec(500));
        QCOMPARE(entriesOf(two, "Time to check a write (as leader)"), "100 ms");
        QCOMPARE(entriesOf(two, "Time to apply a write"), "500 ms");
    }

    void whatWasSlowedDownGoesBackToNormal() {
        const auto offersIt = [this](const HitTarget& thing) {
            return entriesOf(thing, {}, &QAction::isVisible).contains("Back to normal");
        };
        const HitTarget two = serverCard(2);
        QVERIFY(!offersIt(two) && !offersIt(link()) && !offersIt(clientCard(1)));
        const DiskConfig disk = shell().bench.client.scenario().disk;
        chooseFromMenu(two, "Slow S2 down > Disk fsync time > 500 ms");
        QVERIFY(!offersIt(serverCard(1)));
        chooseFromMenu(two, "Back to normal");
        QCOMPARE(server(2).fsyncLatency, disk.fsync);
        QVERIFY(!offersIt(two));

        perform("fsync S2 20ms\nfsync S2 dataDir 2s\nlink S2 latency 50ms");
        chooseFromMenu(two, "More > Slow request processing > Time to apply > 500 ms");
        QVERIFY(!offersIt(serverCard(1)) && offersIt(link()));
        chooseFromMenu(two, "Back to normal");
        QVERIFY(!offersIt(two) && !offersIt(link()));
        trigger("undo");
        QVERIFY(server(2).slowDisk == sec(2) && server(2).pipeline.finalTime == msec(500));

        expect(link(), "Back to normal", "link S1-S2 latency 2ms jitter 1ms loss 0% duplicate 0%");
        chooseFromMenu(clientCard(1), "More > Callback duration > 5");
        chooseFromMenu(clientCard(1), "Back to normal");
        QCOMPARE(client(1).callbackTime, SimTime());

        perform("clock S3 50%");
        expect(serverCard(3), "Back to normal", "clock S3 100%");
        QVERIFY(!offersIt(serverCard(3)));
    }

    void aServersFilesAreChanged() {
        const HitTarget two = serverCard(2);
        expect(two, "More > Files on disk > Back up", "copy S2");
        QCOMPARE(entriesOf(two, "Files on disk", &QAction::isEnabled), "Back up S2's files|Fill S2's disk");
        expect(two, "More > Files on disk > Fill", "fill S2");
        expect(two, "More > Files on disk > Free", "free S2");
        perform("C1 create /b\nrun 100ms\ncrash S2");
        expect(two, "Files on disk > Delete dataDir", "wipe S2 dataDir");
        expect(two, "Files on disk > Delete dataLogDir", "wipe S2 dataLogDir");
        expect(two, "Files on disk > Restore S2's backup (up to 1.3)", "restore S2");
        expect(two, "More > Voters in its zoo.cfg > S3", "zoo.cfg S2 voters S1 S2");
        QCOMPARE(entriesOf(two, "Voters in its zoo.cfg"), "S1|S2");
        expect(two, "More > Voters in its zoo.cfg > S3", "zoo.cfg S2 voters S1 S2 S3");
    }

    void aLinkIsCutInTheNamedDirection() {
        const auto offers = [this] { return entriesOf(link(), {}, &QAction::isEnabled).section("|One-way", 0, 0); };
        QCOMPARE(offers(), "Cut both ways|Cut only from S1 to S2|Cut only from S2 to S1");
        expect(link(), "Cut only from S1 to S2", "cut S1-S2 one-way");
        QCOMPARE(offers(), "Cut both ways|Cut only from S2 to S1|Heal");
        expect(link(), "Heal", "heal S1-S2");
        expect(link(), "Cut only from S2 to S1", "cut S2-S1 one-way");
        QCOMPARE(offers(), "Cut both ways|Cut only from S1 to S2|Heal");
        expect(link(), "Cut both ways", "cut S1-S2");
        QCOMPARE(offers(), "Heal");
    }

    void aLinkChangesOneSettingAndKeepsTheOthers() {
        expect(link(), "One-way latency > 50 ms", "link S1-S2 latency 50ms jitter 1ms loss 0% duplicate 0%");
        expect(link(), "Packet loss > 30%", "link S1-S2 latency 50ms jitter 1ms loss 30% duplicate 0%");
        chooseFromMenu(link(), "One-way latency > Other");
        QCOMPARE(dialog().findChild<QDoubleSpinBox*>()->value(), 50.0);
        typeOver(*dialog().findChild<QDoubleSpinBox*>(), "7");
        answerDialog("OK");
        expectCommand("link S1-S2 latency 7ms jitter 1ms loss 30% duplicate 0%");
        QCOMPARE(entriesOf(link(), "One-way latency"), "7 ms");
        QCOMPARE(entriesOf(link(), "Packet loss"), "30% of packets");
    }

    void aPacketIsDelayedDuplicatedAndDelivered() {
        perform("C1 create /b\nrun until commit");
        showView("writes");
        const std::pair<const char*, const char*> entries[] = {{"Delay by > 20 ms", "delay packet %1 by 20ms"},
                                                               {"Duplicate", "duplicate packet %1"},
                                                               {"Deliver first", "deliver packet %1"}};
        for (const auto& [entry, command] : entries) {
            QVERIFY(drawn({HitKind::Packet}));
            expect({HitKind::Packet}, entry, QString(command).arg(drawn({HitKind::Packet})->target.sequence));
            trigger("undo");
        }
    }

    void aClientMovesFreezesAndCloses() {
        const HitTarget two = clientCard(2);
        QCOMPARE(entriesOf(two, "Move to another server"), "S2");
        chooseFromMenu(two, "Move to another server > S3");
        perform("run 2s");
        QCOMPARE(client(2).server, ServerId{3});
        QCOMPARE(entriesOf(two, "Callback duration"), "Instant");
        expect(two, "Freeze", "freeze C2");
        expect(two, "Thaw", "thaw C2");
        expect(clientCard(1), "More > Close the session", "C1 close");
        chooseFromMenu(two, "More > Show its threads");
        QVERIFY(shell().isShown("tree"));
        QCOMPARE(stage().options().opened, std::vector{ClientId{2}});
    }

    void placingAClientLeavesTheRunPaused() {
        const SimTime before = view().now;
        expect(clientCard(2), "More > Co-located with > S1", "C2 at S1");
        QCOMPARE(entriesOf(clientCard(2), "Co-located with"), "S1");
        expect(clientCard(2), "More > Co-located with > None", "C2 at nowhere");
        QCOMPARE(view().now, before);
    }

    void aZnodeIsReadWatchedAndSynced() {
        showView("tree");
        expect(znodeCard("/a"), "Read /a", "C1 get /a");
        expect(znodeCard("/a"), "Sync /a", "C1 sync /a");
        expect(znodeCard("/a"), "Watch the data of /a (by C2)", "C2 exists /a watch");
        expect(znodeCard("/"), "Watch the children of / (by C2)", "C2 children / watch");
    }

    void onePositionIsResetOrAll() {
        for (const int id : {1, 2}) drag(pointOn(serverCard(id)), pointOn(serverCard(id)) + QPoint(30, 20));
        chooseFromMenu(serverCard(2), "More > Reset position");
        QVERIFY(stage().options().moved.contains(1) && !stage().options().moved.contains(2));
        rightClick(stage(), {1, 1});
        chooseFromOpenMenu("Appearance > Reset server positions");
        QVERIFY(stage().options().moved.empty());
    }

    void theBackgroundHealsPartitionsAndShowsPings() {
        const auto choose = [this](const char* entry) {
            rightClick(stage(), {1, 1});
            chooseFromOpenMenu(entry);
        };
        perform("cut S1");
        choose("Heal all links");
        expectCommand("heal all");
        const bool wereHidden = stage().options().hidePings;
        choose("Appearance > Show pings");
        QCOMPARE(stage().options().hidePings, !wereHidden);
        QCOMPARE(action("view.pings").isChecked(), wereHidden);
        trigger("view.pings");
        QCOMPARE(stage().options().hidePings, wereHidden);
        QCOMPARE(action("view.pings").isChecked(), !wereHidden);
        choose("Partition: draw a line");
        QVERIFY(stage().partitionMode());
    }

    void theSecondPaneShowsTheChosenView() {
        trigger("view.split.2");
        QVERIFY(stage().kinds() == (std::vector{ViewKind::Overview, ViewKind::Writes}));
        rightClick(stage(), {stage().width() - 2, 1});
        chooseFromOpenMenu("Show here > Logs");
        QVERIFY(stage().kinds() == (std::vector{ViewKind::Overview, ViewKind::Logs}));
    }

    void theArrowKeysMoveInTheirDirection() {
        stage().clearFocus();
        stage().setFocus(Qt::TabFocusReason);
        const auto place = [this] { return stage().scene().find(stage().selection())->middle(); };
        const std::pair<Qt::Key, QPointF> keys[] = {
            {Qt::Key_Down, {0, 1}}, {Qt::Key_Up, {0, -1}}, {Qt::Key_Left, {-1, 0}}, {Qt::Key_Right, {1, 0}}};
        for (const auto& [key, direction] : keys) {
            const QPointF from = place();
            press(key);
            QVERIFY(QPointF::dotProduct(place() - from, direction) > 0);
        }
    }

    void theKeysOfAServersMenuActOnThatServer() {
        const auto pressInMenu = [this](int id, Qt::Key key) {
            rightClick(stage(), pointOn(serverCard(id)));
            QVERIFY(QApplication::activePopupWidget());
            press(key);
            QVERIFY(!qobject_cast<QMenu*>(QApplication::activePopupWidget()));
        };
        pressInMenu(3, Qt::Key_C);
        expectCommand("C3 connect S3");
        pressInMenu(2, Qt::Key_W);
        press(Qt::Key_Return);
        QVERIFY2(lastCommand().startsWith("C2 set /a"), qPrintable(lastCommand()));
        showView("overview");
        pressInMenu(1, Qt::Key_R);
        press(Qt::Key_Return);
        expectCommand("C1 get /a");
    }

    void aCanceledLatencyIsNotSet() {
        const EventId first = trace().size();
        chooseFromMenu(link(), "One-way latency > Other");
        typeOver(*dialog().findChild<QDoubleSpinBox*>(), "7");
        answerDialog("Cancel");
        QCOMPARE(commandsSince(first), QStringList());
    }
};

QTEST_MAIN(TestContextMenus)
#include "tst_context_menus.moc"
