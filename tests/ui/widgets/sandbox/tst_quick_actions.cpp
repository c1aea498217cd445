// SPDX-License-Identifier: GPL-3.0-or-later
// The action strip of a fresh sandbox: each button succeeds with one click, also right after the leader has crashed.
#include "tests/ui/widgets/window_fixture.h"

#include <QLabel>

using namespace zab;

class TestQuickActions : public WindowFixture {
    Q_OBJECT

    void expectAnswer(const char* pattern) {
        const QRegularExpression whole(
            QRegularExpression::anchoredPattern(QString::fromUtf8(pattern) + "( Write \\S+ was committed with .*)?"));
        QVERIFY2(whole.match(caption()).hasMatch(), qPrintable(caption()));
        QVERIFY(!QApplication::activeModalWidget());
        for (const UserMessage& shown : shell().messages.all())
            QVERIFY2(shown.level < UserMessage::Level::Problem, qPrintable(shown.text));
    }
    void crashLeaderIfAsked() {
        QFETCH_GLOBAL(bool, crashes);
        if (!crashes) return;
        const ServerId leader = view().leader;
        clickPower(leader.value);
        QCOMPARE(view().servers.at(leader.value - 1).life, ServerLife::Down);
        QVERIFY(!view().leader);
    }
    std::ptrdiff_t inLock(RecipeState state) const {
        return view().recipes.empty() ? 0
                                      : std::ranges::count(view().recipes.back().parts, state, &RecipePartView::state);
    }
    ClientId holder() const {
        if (inLock(RecipeState::Holding) != 1) return {};
        return std::ranges::find(view().recipes.back().parts, RecipeState::Holding, &RecipePartView::state)->client;
    }

private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("crashes");
        QTest::newRow("fresh") << false;
        QTest::newRow("leader crashed") << true;
    }
    void init() {
        makeWindow();
        action("speed.16×").trigger();
        trigger("sandbox.open");
        QVERIFY(view().leader && view().clients.empty());
    }
    void cleanup() { dropWindow(); }

    void writeReachesEveryRunningServer() {
        crashLeaderIfAsked();
        click("write");
        expectAnswer("C1 created /a with the value “value 1” through S\\d\\.");
        for (const ServerView& server : view().servers) {
            const Znode* znode = server.tree.find("/a");
            QVERIFY(server.life == ServerLife::Down || (znode && znode->data == "value 1"));
        }
    }

    void readNeverWrites() {
        crashLeaderIfAsked();
        click("read");
        expectAnswer("C1 got NONODE, because /a did not exist on S\\d\\..*");
        QVERIFY(!view().servers.front().tree.find("/a"));
        click("write");
        click("read");
        expectAnswer("C1 read /a from S\\d: “value 1”\\. S\\d replied from its own tree.*");
    }

    void watchIsSetAndTheNextWriteFiresIt() {
        crashLeaderIfAsked();
        click("watch");
        QVERIFY(!view().servers.front().tree.find("/a"));
        click("write");
        expectAnswer("C1 created /a .* C2's watch fired: NodeCreated\\.");
        click("watch");
        expectAnswer("C2 set a watch for the next change to /a\\.");
        click("write");
        expectAnswer("C1 wrote .* to /a through S\\d\\. C2's watch fired: NodeDataChanged\\.");
    }

    void aReadIsNotCreditedWithTheWatchThatAWriteFired() {
        click("write");
        click("watch");
        action("client.plays").setChecked(true);
        click("write");
        action("client.plays").setChecked(false);
        click("read");
        expectAnswer("C\\d read /a from S\\d: “value \\d”\\. C\\d wrote [^.]*\\.");
    }

    void theButtonsSayWhatTheyAdd() {
        const auto tip = [this](const char* name) { return action(name).toolTip().section('\n', 0, 0); };
        QCOMPARE(tip("write"), "By C1 on /a. This request adds C1, /a.");
        QCOMPARE(tip("lock"), "By C1–C3 on /lock. This request adds C1–C3, /lock.");
        click("read");
        QVERIFY(m_window->findChild<QLabel*>("caption")->text().endsWith("without asking any other server."));
        QCOMPARE(tip("write"), "By C1 on /a. This request adds /a.");
        click("write");
        QCOMPARE(tip("write"), "By C1 on /a.");
        QCOMPARE(tip("race"), "By C1, C2 on /race. This request adds C2, /race.");
    }

    void theActingClientStaysUntilAnotherIsPicked() {
        click("write");
        trigger("client.add");
        shell().bench.lens.select(Selection::ofClient(ClientId{2}));
        rest();
        shell().bench.lens.select(Selection::ofServer(ServerId{4}));
        rest();
        crashLeaderIfAsked();
        click("write");
        QVERIFY2(caption().contains("C2 wrote"), qPrintable(caption()));
        QCOMPARE(view().clients.size(), 2U);
        QVERIFY(button("watch")->toolTip().startsWith("By C2 on /a."));
    }

    void aRaceSaysWhoWonAndWhy() {
        crashLeaderIfAsked();
        trigger("race");
        QVERIFY2(caption().contains("reached the leader first") && caption().contains("NODEEXISTS"),
                 qPrintable(caption()));
        QVERIFY(view().clients.at(0).server != view().clients.at(1).server);
        for (int again = 0; again < 8; ++again) {
            trigger("race");
            QVERIFY2(caption().contains("reached the leader last"), qPrintable(caption()));
        }
    }

    void heldWritesAreInFlightTogether() {
        trigger("client.plays");
        click("write");
        const SimTime held = view().now;
        click("write");
        QCOMPARE(view().now, held);
        QCOMPARE(view().clients.at(0).outstanding, 2);
        trigger("client.plays");
        QCOMPARE(view().clients.at(0).outstanding, 0);
        QCOMPARE(view().servers.front().tree.find("/a")->data, "value 2");
    }

    void aRequestFromTheViewPlaysAlsoAfterPause() {
        click("lock");
        action("run.play").trigger();
        shell().bench.client.pause();
        rest();
        emit stage().commandRequested(LeaveRecipe{ClientId{1}, RecipeEnd::Release, "/lock"});
        rest();
        QCOMPARE(holder(), ClientId{2});
    }

    void aWriteThatWasNeverSentIsNotInDoubt() {
        for (int server = 1; server <= 3; ++server) clickPower(server);
        playAtFullSpeed();
        click("run.play");
        click("write");
        expectAnswer("C1 had no connection, so its request was never sent .*");
    }

    void lockHasAHolderAndALine() {
        crashLeaderIfAsked();
        click("lock");
        expectAnswer("C3 is in line for /lock and watches C2's znode\\. C1 holds the lock on /lock\\.");
        QVERIFY(shell().isShown("locks"));
        QCOMPARE(holder(), ClientId{1});
        QCOMPARE(inLock(RecipeState::Waiting), 2);
    }

    void releasePassesTheLockOn() {
        click("lock");
        shell().show("overview");
        rest();
        crashLeaderIfAsked();
        shell().show("locks");
        rest();
        click("release");
        expectAnswer("C1 released the lock on /lock\\. C2 holds /lock now, because it was next in line\\.");
        QCOMPARE(holder(), ClientId{2});
    }

    void addClientConnectsOne() {
        crashLeaderIfAsked();
        trigger("client.add");
        expectAnswer("C1 is connected to S\\d\\.");
        QVERIFY(view().clients.size() == 1 && view().clients[0].connected);
    }
};

QTEST_MAIN(TestQuickActions)
#include "tst_quick_actions.moc"
