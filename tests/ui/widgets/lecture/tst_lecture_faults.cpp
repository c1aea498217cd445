// SPDX-License-Identifier: GPL-3.0-or-later
// A crash, a partition and a dragged client do what the picture implies, through the real window.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/words/text/branch_words.h"

using namespace zab;

class TestLectureFaults : public LectureFixture {
    Q_OBJECT

    std::vector<PacketView> queued(MessageType type) const {
        std::vector<PacketView> found = view().packets;
        std::erase_if(found, [type](const PacketView& packet) { return packet.type != type; });
        return found;
    }
    std::string valueOn(int id) const {
        const Znode* znode = server(id).tree.find("/a");
        return znode ? znode->data : std::string();
    }
    void letPass(SimTime time) {
        RunUntil run;
        run.time = time;
        m_window->client().runAtOnce({0, {}, run});
        rest();
    }
    void goBackIntoASecondWrite(MessageType type, std::size_t inQueues) {
        click("write");
        click("write");
        QVERIFY(clickUntil("run.back", [&] { return queued(type).size() == inQueues; }, 30));
    }
    void crashLeaderAndExpect(const std::string& value) {
        clickPower(5);
        QVERIFY(queued(MessageType::Proposal).empty() && queued(MessageType::Commit).empty());
        const auto allServe = [this] { return std::ranges::count(view().servers, true, &ServerView::serving) == 4; };
        QVERIFY(nextUntil([&] { return view().epoch == 2 && allServe(); }));
        for (int id = 1; id <= 4; ++id) QCOMPARE(valueOn(id), value);
    }
    void cutOffTheLeaderWithAClient() {
        click("write");
        chooseFromMenu(serverCard(5), "Connect a client here");
        drawPartition({serverCard(4), serverCard(5), clientCard(2)});
        QCOMPARE(lastLine(), "partition S1 S2 S3 C1 | S4 S5 C2");
    }
    std::string lastLine() const {
        const Trace& trace = m_window->feed().trace();
        return std::string(trace.text(trace.lastMoment(EventKind::Command, trace.size())->text));
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void aWriteThatNobodyGotIsLost() {
        goBackIntoASecondWrite(MessageType::Proposal, 4);
        crashLeaderAndExpect("value 1");
    }

    void theOneFollowerThatGotTheWriteWins() {
        goBackIntoASecondWrite(MessageType::Proposal, 3);
        std::set<int> informed{1, 2, 3, 4};
        for (const PacketView& packet : queued(MessageType::Proposal)) informed.erase(packet.to.value);
        QVERIFY2(!informed.contains(4), "S4 would win by its id anyway");
        crashLeaderAndExpect("value 2");
        QCOMPARE(view().leader.value, *informed.begin());
    }

    void aCommittedWriteSurvivesWithoutItsCommits() {
        goBackIntoASecondWrite(MessageType::Commit, 4);
        QCOMPARE(valueOn(1), "value 1");
        crashLeaderAndExpect("value 2");
    }

    void aDroppedPacketNamesItsBranch() {
        goBackIntoASecondWrite(MessageType::Proposal, 4);
        chooseFromMenu({HitKind::Packet}, "Drop");
        const QString name = branchName(progress().branch);
        QVERIFY2(name.contains(QRegularExpression(" · PROPOSAL to S\\d dropped$")), qPrintable(name));
    }

    void aClientInTheMinorityStaysThere() {
        cutOffTheLeaderWithAClient();
        clickOn(clientCard(2));
        click("write");
        QCOMPARE(server(5).outstanding.size(), 1U);
        clickOn(clientCard(1));
        const QSize size = stage().size();
        click("write");
        QCOMPARE(stage().size(), size);
        clickText("Write again after the election");
        QTRY_COMPARE_WITH_TIMEOUT(valueOn(3), "value 3", tests::kHangMs);
        rest();
        letPass(sec(20));
        QVERIFY(client(1).connected && !client(2).connected);
        click("fault.heal");
        QVERIFY(!client(1).at && !client(2).at);
        letPass(sec(60));
        QCOMPARE(valueOn(5), "value 3");
    }

    void aClientTakesTheSideOfTheServerThatItIsGivenTo() {
        cutOffTheLeaderWithAClient();
        trigger("client.plays");
        chooseFromMenu(serverCard(4), "Connect a client here");
        QCOMPARE(client(3).at, ServerId{4});
        letPass(sec(15));
        showView("overview");
        QVERIFY(!client(3).connected);
        drag(pointOn(clientCard(3)), pointOn(serverCard(2)));
        letPass(sec(1));
        QVERIFY(client(3).connected && client(3).server == ServerId{2});
    }

    void aClientIsDraggedInEachViewThatDrawsIt() {
        click("lock");
        const SessionId session = client(1).session;
        for (const char* name : {"overview", "writes", "tree", "locks", "all"}) {
            showView(name);
            const int to = client(1).server.value % 5 + 1;
            const HitTarget part{.kind = HitKind::RecipePart, .client = ClientId{1}};
            drag(pointOn(drawn(part) ? part : clientCard(1)), pointOn(serverCard(to)));
            QVERIFY2(client(1).connected && client(1).server.value == to && client(1).session == session, name);
        }
    }

    void aPartitionFollowsAnArcOrALoop() {
        click("fault.partition");
        const QRect two = (drawn(serverCard(4))->bounds | drawn(serverCard(5))->bounds).toRect();
        dragAlong({two.topLeft(), two.topRight(), two.bottomRight()});
        QCOMPARE(lastLine(), "partition S1 S2 S3 | S4 S5");
        click("fault.heal");
        click("fault.partition");
        const QRect one = drawn(serverCard(2))->bounds.toRect();
        dragAlong({one.topLeft(), one.topRight(), one.bottomRight(), one.bottomLeft(), one.topLeft()});
        QCOMPARE(lastLine(), "partition S1 S3 S4 S5 | S2");
    }

    void sidesAreChosenByClicks() {
        click("write");
        click("fault.partition");
        QVERIFY(shell().messages.all().empty() && caption().startsWith("Drag a line"));
        for (const HitTarget& card : {serverCard(1), clientCard(1), serverCard(3)}) clickOn(card);
        click("fault.split");
        QCOMPARE(lastLine(), "partition S1 S3 C1 | S2 S4 S5");
        QVERIFY(!button("fault.split") && !caption().contains("Enter"));
    }

    void oneUndoRemovesAPartitionWithItsClients() {
        cutOffTheLeaderWithAClient();
        m_window->activateWindow();  // without a window manager, a closed menu keeps the keys
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        press(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(client(2).connected && !client(2).at && !button("fault.heal"));
    }

    void sidesAreChosenByKeys() {
        click("write");
        press(Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
        for (int i = 0; i < 6 && stage().selection() != clientCard(1); ++i) press(Qt::Key_Tab);
        press(Qt::Key_Space);
        press(Qt::Key_Return);
        QCOMPARE(lastLine(), "partition S1 S2 | S3 S4 S5 C1");
    }

    void theListOfServersToCrashMarksTheLeader() {
        trigger("fault.crash");
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        QCOMPARE(menu->actions().back()->text(), "S5 (leader)");
        menu->close();
    }

    void aCutOffLeaderTakesAWriteWithoutADetour() {
        click("write");
        chooseFromMenu(serverCard(5), "Cut S5 off");
        clickOn(serverCard(5));
        click("card.setData");
        QVERIFY(client(2).connected && client(2).server == ServerId{5} && client(2).outstanding == 1);
        QVERIFY2(caption().contains("stuck"), qPrintable(caption()));
        click("undo");
        QCOMPARE(view().clients.size(), 1U);
    }

    void aReaderThatCameTooLateIsConnectedBeforeTheCut() {
        click("write");
        chooseFromMenu(serverCard(2), "Cut S2 off");
        click("write");
        clickOn(serverCard(2));
        click("card.getData");
        QVERIFY(message("second try").endsWith("C2 was connected before the cut."));
        QCOMPARE(valueOn(5), "value 2");
        QCOMPARE(client(2).read.value, "value 1");
    }

    void undoingALateReadKeepsTheCutAndTheWrite() {
        click("write");
        chooseFromMenu(serverCard(2), "Cut S2 off");
        click("write");
        const RunPlace clicked{view().step, view().now};
        clickOn(serverCard(2));
        click("card.getData");
        for (int round = 0; round < 2; ++round) {
            trigger("undo");
            QCOMPARE(valueOn(5), "value 2");
            QVERIFY(clicked == (RunPlace{view().step, view().now}));
            trigger("redo");
            QCOMPARE(client(2).read.value, "value 1");
        }
    }
};

QTEST_MAIN(TestLectureFaults)
#include "tst_lecture_faults.moc"
