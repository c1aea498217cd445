// SPDX-License-Identifier: GPL-3.0-or-later
// The menu of faults, the request editor, and the forms for a new ensemble.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/sandbox/request_editor.h"

#include <QListWidget>

using namespace zab;

class TestSandboxControls : public ControlsFixture {
    Q_OBJECT

    void expect(const char* id, const QString& entry, const QString& commands) {
        const EventId first = trace().size();
        trigger(id);
        if (!entry.isEmpty()) chooseFromOpenMenu(entry);
        QCOMPARE(commandsSince(first).join("; "), commands);
    }
    void expectSent(const QString& command) {
        click("request.send");
        expectCommand(command);
    }

private slots:
    void init() { openThree("C1 create /a \"6\"\nC1 set /a \"7\"\nrun 100ms\n", "set extendedTypesEnabled yes\n"); }
    void cleanup() { dropWindow(); }

    void aFaultHitsTheSelectedServer() {
        clickOn(serverCard(2));
        expect("fault.freeze", {}, "freeze S2");
        expect("fault.freeze", {}, "thaw S2");
        expect("fault.timeout", {}, "force timeout S2");
        expect("fault.crashKeep", {}, "crash S2 keep drop-queued");
        expect("fault.restart", {}, "start S2");
    }

    void aFaultAsksWhichServer() {
        expect("fault.restart", {}, "");
        QVERIFY(isSaid("All servers are running."));
        expect("fault.crash", "S3 (leader)", "crash S3 drop-queued");
        expect("fault.allOff", {}, "crash S1 drop-queued drop-acks; crash S2 drop-queued drop-acks");
        expect("fault.freeze", {}, "");
        QVERIFY(isSaid("No server is running.") && !action("fault.allOff").isEnabled());
        expect("fault.restart", "S2", "start S2");
        expect("fault.allOn", {}, "start S1 S3");
        QVERIFY(!action("fault.allOn").isEnabled());
    }

    void aLinkIsChosenOrSelected() {
        expect("fault.cut", "S3's links > Cut S3 – S2", "cut S2-S3");
        expect("fault.cut", "S2's links > Heal S2 – S3", "heal S2-S3");
        expect("fault.cut", "S2's links > Cut off from", "cut S2");
        expect("fault.cut", "S2's links > Heal all", "heal S2");
        select(Selection::ofLink({3}, {1}));
        expect("fault.cut", {}, "cut S1-S3");
        expect("fault.cut", {}, "heal S1-S3");
        perform("cut S3-S1 one-way");
        expect("fault.cut", {}, "heal S1-S3");
        select({});
        expect("fault.cut", "S2's links > Cut off together", "partition S1 S3 C1 | S2 C2");
    }

    void aFaultHitsTheSelectedPacket() {
        perform("C1 create /b\nrun until commit");
        const PacketView packet = view().packets.back();
        const std::pair<const char*, const char*> faults[] = {{"fault.drop", "drop packet %1"},
                                                              {"fault.delay", "delay packet %1 by 100ms"},
                                                              {"fault.duplicate", "duplicate packet %1"},
                                                              {"fault.deliver", "deliver packet %1"}};
        for (const auto& [id, command] : faults) {
            select(Selection::ofServer({1}));
            QVERIFY(!action(id).isEnabled());
            select(Selection::ofPacket(packet.sequence, packet.event));
            expect(id, {}, QString(command).arg(packet.sequence));
            trigger("undo");
        }
    }

    void theSelectedClientSendsEachRequest() {
        clickOn(clientCard(2));
        expect("client.sync", {}, "C2 sync /a");
        const std::pair<const char*, const char*> requests[] = {
            {"client.getData", "C2 get /a"},         {"client.setData", "C2 set /a \"8\""},
            {"client.exists", "C2 exists /a watch"}, {"client.getChildren", "C2 children / watch"},
            {"client.create", "C2 create /b \"9\""}, {"client.delete", "C2 delete /b"}};
        for (const auto& [id, command] : requests) {
            trigger(id);
            expectSent(command);
        }
    }

    void theEditorCreatesEachKindOfZnode() {
        const std::tuple<QString, bool, QString> kinds[] = {{"Persistent", true, "sequential"},
                                                            {"Ephemeral", false, "ephemeral"},
                                                            {"Ephemeral", true, "ephemeral sequential"},
                                                            {"Container", true, "container"},
                                                            {"TTL", false, "ttl 25000ms"},
                                                            {"TTL", true, "sequential ttl 25000ms"}};
        for (const auto& [kind, isSequential, words] : kinds) {
            trigger("client.create");
            enter("Path", "/k");
            enter("Value", "v");
            pick("Client", "by C2");
            if (isSequential) toggle("Sequential");
            clickText(kind);
            QCOMPARE(control<QCheckBox>("Sequential").isEnabled(), kind != "Container");
            QCOMPARE(labelsOf(part<RequestEditor>()).last().contains("session ends"), kind == "Ephemeral");
            if (kind == "TTL") enter("Time to live", 25);
            expectSent("C2 create /k \"v\" " + words);
        }
        trigger("client.create");
        pick("Client", "by a new client");
        enter("Value", "w");
        expectSent("C3 create /b \"w\"");
    }

    void theEditorOffersPathsAndExpectsAVersion() {
        trigger("client.setData");
        QVERIFY(!control<QSpinBox>("Only if the version is").isEnabled());
        toggle("Only if the version is");
        for (const auto& [path, version] : {std::pair("/zookeeper/quota", 0), {"/a", 1}}) {
            control<QLineEdit>("Path").actions().first()->trigger();
            chooseFromOpenMenu(path);
            QCOMPARE(control<QLineEdit>("Path").text(), path);
            QVERIFY(labelsOf(part<RequestEditor>()).contains(QString("It is %1 now.").arg(version)));
        }
        expectSent("C1 set /a \"8\" version 1");
        trigger("client.delete");
        QTest::keyClick(&control<QLineEdit>("Path"), Qt::Key_Escape);
        rest();
        QVERIFY(!button("request.send") && server(3).tree.find("/a"));
    }

    void theFormNamesTheQuorumOfEachSize() {
        trigger("sandbox.setUp");
        const std::tuple<const char*, int, const char*> sizes[] = {
            {"servers1", 1, "Standalone: cannot tolerate any failures."},
            {"servers2", 2, "Quorum = 2 of 2. Failures tolerated: 0"},
            {"servers4", 4, "Quorum = 3 of 4. Failures tolerated: 1"},
            {"servers0", 10, "Quorum = 6 of 10. Failures tolerated: 4"},
            {"servers0", 11, "Quorum = 6 of 11. Failures tolerated: 5"}};
        for (const auto& [name, voters, words] : sizes) {
            click(name);
            QCOMPARE(std::ssize(view().servers), voters);
            QVERIFY(button(name)->isChecked() && !button("servers5")->isChecked());
            QCOMPARE(part<EnsemblePanel>().findChild<QLabel*>("quorum")->text(), words);
        }
    }

    void theFormCountsBothWaysAndMovesTheOddDisk() {
        trigger("sandbox.setUp");
        QVERIFY(!button("observers-")->isEnabled());
        for (const char* name : {"servers3", "observers+", "observers+", "observers-", "clients-"}) click(name);
        QVERIFY(view().servers.size() == 4 && server(4).observer && view().clients.size() == 1);
        for (const Qt::Key key : {Qt::Key_O, Qt::Key_C}) press(key, Qt::ShiftModifier);
        QVERIFY(view().servers.size() == 3 && view().clients.empty());
        click("paused");
        press(Qt::Key_D);
        const std::tuple<Qt::KeyboardModifier, int, const char*> steps[] = {{Qt::NoModifier, 3, "1.3"},
                                                                            {Qt::ShiftModifier, 1, "1.3"},
                                                                            {Qt::NoModifier, 1, "1.6"},
                                                                            {Qt::ShiftModifier, 2, "1.6"}};
        for (const auto& [modifier, odd, last] : steps) {
            press(Qt::Key_D, modifier);
            for (int id = 1; id <= 3; ++id) QCOMPARE(toString(server(id).diskLast), id == odd ? last : "1.5");
        }
        press(Qt::Key_D);
        QCOMPARE(server(1).diskLast.counter(), 0U);
        click("running");
        QCOMPARE(view().leader, ServerId{3});
    }

    void thePanelsActionOpensTheFormAndCancelBringsBackTheRun() {
        const std::int64_t step = view().step;
        trigger("show.ensemble");
        click("servers7");
        QCOMPARE(view().servers.size(), 7U);
        clickText("Cancel");
        QVERIFY(!shell().isShown("ensemble") && view().servers.size() == 3);
        QCOMPARE(view().step, step);
    }

    void aRuleIsDisabledInANewEnsemble() {
        trigger("sandbox.rules");
        pick("Starting point", "a new ensemble of 7");
        auto& rules = *dialog().findChild<QListWidget*>();
        clickRow(rules, rules.model()->index(static_cast<int>(Seal::FsyncBeforeAck), 0));
        QTest::keyClick(&rules, Qt::Key_Space);
        QVERIFY(labelsOf(dialog()).join('\n').contains("If disabled: " + rules.currentItem()->toolTip()));
        answerDialog("New run");
        QCOMPARE(view().servers.size(), 7U);
        EnumSet<Seal> disabled;
        disabled.add(Seal::FsyncBeforeAck);
        QCOMPARE(view().variants.broken, disabled);
    }

    void theSidesOfAPartitionAreChosen() {
        trigger("fault.sides");
        for (const int id : {2, 1}) clickOn(serverCard(id));  // S1 is marked at first.
        click("fault.split");
        for (const LinkView& link : view().links) QCOMPARE(link.cutAB, link.a.value == 2 || link.b.value == 2);
    }

    void aResultGetsItsOwnTitle() {
        trigger("sandbox.open");
        click("write");
        for (const char* answer : {"Cancel", "OK"}) {
            QVERIFY(progress().branch.choices.empty());
            trigger("result.edit");
            typeOver(*dialog().findChild<QLineEdit*>(), "First write");
            answerDialog(answer);
        }
        QCOMPARE(progress().branch.choices.at(0).title, "First write");
        QVERIFY(!progress().branch.choices.at(0).hasOwnAnswer());
    }
};

QTEST_MAIN(TestSandboxControls)
#include "tst_sandbox_controls.moc"
