// SPDX-License-Identifier: GPL-3.0-or-later
// Stale reads, stuck requests and failing lock holders end in the right caption, through the real window.
#include "tests/ui/widgets/lecture/lecture_fixture.h"

using namespace zab;

class TestLectureVerdicts : public LectureFixture {
    Q_OBJECT

    static HitTarget lockCard(int id) { return {.kind = HitKind::RecipePart, .client = ClientId{id}}; }
    void expectCaption(const QString& pattern) {
        QVERIFY2(caption().contains(QRegularExpression(pattern)), qPrintable(caption()));
    }
    void leaveAReaderBehind() {
        click("write");
        chooseFromMenu(serverCard(2), "Connect a client here");
        chooseFromMenu(serverCard(2), "Cut S2 off > Together");
        clickOn(clientCard(1));
        click("write");
        clickOn(clientCard(2));
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void aReadIsStaleAndASyncWaitsForTheHeal() {
        leaveAReaderBehind();
        click("read");
        QCOMPARE(
            caption(),
            "C2 read an old value of /a, “value 1”, because S2 lacked the latest write. S2 is cut off from the leader, S5, and has not noticed.");
        chooseFromMenu(clientCard(2), "Other requests > Sync");
        QCOMPARE(
            caption(),
            "C2's sync request is stuck: S2 cannot reach its leader, S5. Try a repair, or play on to see what happens.");
        QVERIFY(client(2).connected && countdownIn(view(), ClientId{2}) && countdownIn(view(), ServerId{2}));
        click("fault.heal");
        click("run.play");
        expectCaption("^C2's sync returned once S2 had caught up with S5\\.");
        clickOn(clientCard(2));
        click("read");
        expectCaption("^C2 read /a from S2: “value 2”\\. S2 replied from its own tree");
    }

    void aClientThatComesAfterTheCutIsToldWhyItWaits() {
        click("write");
        chooseFromMenu(serverCard(2), "Cut S2 off");
        chooseFromMenu(serverCard(2), "Connect a client here");
        expectCaption("C2 cannot connect yet: a session needs the leader, and S2 gets no reply from S5.");
    }

    void aCrashedHolderKeepsTheLockUntilItsSessionExpires() {
        click("lock");
        clickClientPower(1);
        QVERIFY(countdownIn(view(), ClientId{1}));
        const SimTime deadline = countdownIn(view(), ClientId{1})->deadline;
        click("run.play");
        const QString verdict =
            "C2 holds /lock now, because it was next in line. C1's session expired, so its znode under /lock was deleted.";
        QCOMPARE(caption(), verdict);
        QVERIFY(view().now > deadline && view().now < deadline + msec(100));
        click("run.back");
        QVERIFY(caption() != verdict);
        click("run.next");
        QCOMPARE(caption(), verdict);
    }

    void aFrozenHolderIsFencedOff() {
        click("lock");
        chooseFromMenu(lockCard(1), "Freeze");
        click("run.play");
        expectCaption("^C1 and C2 both think they hold the lock, but only C2 does\\. C1's session expired");
        chooseFromMenu(lockCard(2), "C2 writes to the resource with its token");
        expectCaption("^The resource accepted C2's write");
        chooseFromMenu(lockCard(1), "C1 writes to the resource with its token");
        expectCaption("C1 is frozen, so it gets no reply until it thaws.");
        chooseFromMenu(lockCard(1), "Thaw");
        click("run.play");
        expectCaption("^The resource rejected C1's write, because token 1\\.\\d is older than 1\\.\\d\\.");
    }

    void theResultOfAFailoverShowsTheElectionThatWasWon() {
        drawPartition({serverCard(5)});
        click("run.play");
        expectCaption("S4");
        for (const ShapeGroup& thing : stage().scene().things)
            for (const Shape& shape : thing.shapes)
                QVERIFY2(!shape.text.contains("reaches only"), qPrintable(shape.text));
    }

    void aWriteInTheMinorityIsStuckThenLostThenDiscarded() {
        click("write");
        chooseFromMenu(serverCard(5), "Connect a client here");
        drawPartition({serverCard(4), serverCard(5), clientCard(2)});
        clickOn(clientCard(2));
        click("write");
        QCOMPARE(caption(),
                 "Write 1.4 is stuck: it has 2 ACKs and needs 3. Try a repair, or play on to see what happens.");
        click("run.play");
        expectCaption("^Write 1\\.4 was lost, because S3 won the election without it\\. C2 got only CONNECTIONLOSS");
        click("fault.heal");
        click("run.play");
        expectCaption("^S4 and S5 joined S3 and discarded the uncommitted writes that S3 lacked, starting with 1\\.4");
    }

    void aWriteThatOneFollowerGotSurvives() {
        click("write");
        click("write");
        const auto oneHasIt = [this] {
            return std::ranges::count(view().packets, MessageType::Proposal, &PacketView::type) == 3;
        };
        QVERIFY(clickUntil("run.back", oneHasIt));
        clickPower(5);
        click("run.play");
        expectCaption(
            QString("^Write 1\\.3 survived, because S%1 had it and won the election\\. C1 got only CONNECTIONLOSS")
                .arg(view().leader.value));
    }

    void aSpentWatchIsNamed() {
        for (const char* name : {"write", "watch", "write", "write"}) click(name);
        expectCaption("^C2 was not notified again: its watch fired at write 1\\.4, and a watch fires only once\\.");
    }
};

QTEST_MAIN(TestLectureVerdicts)
#include "tst_lecture_verdicts.moc"
