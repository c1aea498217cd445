// SPDX-License-Identifier: GPL-3.0-or-later
// The details drawer in the real window: reasons, related questions, forecasts, repairs, and what a click on them does.
#include "engine/simulator/verdicts/clauses.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"

#include <QPushButton>
#include <QTextBlock>
#include <QTextBrowser>

using namespace zab;

class TestWhyFlow : public LectureFixture {
    Q_OBJECT

    QTextBrowser& page() const { return *details().findChild<QTextBrowser*>(); }
    bool says(const QString& text) const { return page().toPlainText().contains(text); }
    void expect(const QString& text) { QTRY_VERIFY2(says(text), qPrintable(page().toPlainText())); }
    void clickWords(const QString& text) {
        expect(text);
        QTextCursor cursor = page().document()->find(text);
        cursor.setPosition(cursor.selectionStart() + 1);  // The line may break after the first word.
        page().setTextCursor(cursor);
        page().ensureCursorVisible();
        QTest::mouseClick(page().viewport(), Qt::LeftButton, {}, page().cursorRect(cursor).center());
        rest();
    }
    int ringsOfNamed() const {
        return static_cast<int>(std::ranges::count_if(
            stage().scene().things, [](const ShapeGroup& thing) { return thing.key.startsWith("named "); }));
    }
    void strandAWrite() {
        click("write");
        chooseFromMenu(serverCard(5), "Connect a client here");
        drawPartition({serverCard(4), serverCard(5), clientCard(2)});
        clickOn(clientCard(2));
        click("write");
        showView("overview");
        clickOn(clientCard(2));
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void withNothingSelectedItExplainsTheEnsemble() {
        trigger("details");
        expect("Why is S5 the leader?");
        expect("No server changes its role");
        for (const int id : {1, 2, 3}) clickPower(id);
        expect("only 2 voters are working, and a quorum needs 3.");
    }

    void theRoundLeadsToEachBatchOfVotes() {
        clickPower(5);
        trigger("run.play");
        QCOMPARE(view().leader, ServerId{4});
        showView("election");
        const SimTime end = view().now;
        clickOn({.kind = HitKind::Term, .path = "round"});
        expect("Also called the logical clock.");
        expect("S1, S2, S3, S4 → self");
        const QString table = page().toPlainText();
        QVERIFY2(table.contains("→ S4") && !table.contains("S5"), qPrintable(table));
        clickWords("→ self");
        QVERIFY(view().now < end);
        for (const ServerView& server : std::span(view().servers).first(4))
            QVERIFY(server.round == 2 && server.vote.leader == server.id);
        QCOMPARE(page().toPlainText(), table);
        clickWords("→ S4");
        QVERIFY(std::ranges::count(view().servers, ServerId{4}, [](const ServerView& s) { return s.vote.leader; }) > 1);
        clickOn(serverCard(1));
        expect("Why is S1");
    }

    void aRepairIsOneActionThatDoesWhatItSaid() {
        strandAWrite();
        expect("Why is C2 still waiting?");
        expect("C2 gets CONNECTIONLOSS.");
        const Repair heal = details().answers().outlook().value_or(Outlook()).repairs.at(0);
        const SimTime promised = view().now + std::get<SimTime>(heal.outcome.values.front());
        auto* repair = page().findChild<QPushButton*>();
        QCOMPARE(repair->text(), "Heal now");
        QVERIFY(repair->geometry().contains(page().cursorRect(page().document()->find("Heal now")).center()));
        QTest::mouseClick(repair, Qt::LeftButton);
        rest();
        click("run.play");
        const Event* commit = m_window->feed().trace().newest({{EventKind::Committed}});
        QCOMPARE(commit->time.us, promised.us);
        trigger("undo");
        QVERIFY(button("fault.heal"));
    }

    void theViewRingsWhatTheAnswerNames() {
        strandAWrite();
        expect("The partition separates S5 from S1, S2, and S3.");
        QTRY_COMPARE(ringsOfNamed(), 5);
        trigger("details");
        QTRY_COMPARE(ringsOfNamed(), 0);
    }

    void aReasonLeadsToItsStep() {
        clickPower(5);
        const std::int64_t crash = view().step;
        click("run.play");
        showView("overview");
        clickOn(serverCard(4));
        clickWords("S5 crashed.");
        QCOMPARE(view().step, crash);
        expect("Why does S4 still follow S5?");
        clickWords("Back to where you asked");
        expect("Why is S4 the leader?");
    }

    void aRelatedQuestionHasItsOwnAnswerAndRepairs() {
        clickOn(serverCard(4));
        clickWords("Why isn't S4 the leader?");
        expect("so the larger id ranked higher");
        expect("Crash S5");
        clickOn(serverCard(3));
        expect("Why does S3 follow S5?");
        QCOMPARE(details().answers().shown()->question.id, ClauseId::WhyFollows);
    }

    void aBallotIsASubjectOfItsOwn() {
        clickPower(5);
        for (int step = 0; step < 4; ++step) click("run.next");
        showView("election");
        clickOn({HitKind::Tally, ServerId{1}});
        expect("Why did S1 vote for S4?");
        click("run.play");
        clickOn(serverCard(1));
        expect("Why does S1 follow S4?");
        QCOMPARE(details().answers().shown()->question.id, ClauseId::WhyFollows);
    }

    void aCloseBlamesItsSender() {
        m_window->shell().bench.client.execute(FreezeServer{ServerId{5}, true});
        clickPower(4);
        const Event* close =
            m_window->feed().trace().newest({{EventKind::PacketSent}, ServerId{4}},
                                            [](const Event& e) { return e.message == MessageType::Disconnect; });
        QVERIFY(close);
        shell().bench.lens.select(Selection::ofEvent(close->id));
        shell().show("details");
        expect("S4 crashed.");
        QVERIFY(!says("was frozen"));
    }

    void aWatchIsASubjectOfItsOwn() {
        click("write");
        click("watch");
        showView("tree");
        const auto isWatch = [](const ShapeGroup& thing) { return thing.key.startsWith("watches"); };
        clickOn(HitTarget(std::ranges::find_if(stage().scene().things, isWatch)->target));
        expect("data watch fires when /a is created, set or deleted");
        QCOMPARE(details().answers().shown()->question.id, ClauseId::WhyNotNotified);
    }

    void itFollowsTrafficWithoutPausingIt() {
        action("traffic").trigger();
        action("details").trigger();
        expect("Why is S5 the leader?");
        m_window->shell().bench.client.execute(powerOff(ServerId{5}));
        // The winner depends on which followers have logged the write that is in flight at the crash.
        const QRegularExpression successor(QStringLiteral("Why is S[1-4] the leader"));
        QTRY_VERIFY2(page().toPlainText().contains(successor), qPrintable(page().toPlainText()));
        expect("No server changes its role");
        QVERIFY(progress().playing);
    }

    void anOpenQuestionIsNotGivenAway() {
        QVERIFY(shell().documents.open(":/lessons/01-first-election.lab"));
        rest();
        QVERIFY(progress().asks || nextUntil([this] { return progress().asks; }, 1));
        clickOn(serverCard(5));
        expect("Explanations are hidden until the open question is answered.");
        QVERIFY(!details().answers().shown() && !details().answers().outlook() && ringsOfNamed() == 0);
    }

    void aUsersPathStaysText() {
        const std::string path = "/<img src=x>%2";
        click("write");
        shell().bench.client.execute(ClientCall{ClientId{1}, createRequest(path)});
        click("run.play");
        shell().bench.lens.select(Selection::ofZnode(ServerId{1}, path));
        shell().show("details");
        expect("Why does /<img src=x>%2 look like this on S1?");
    }

    void aRepairThatIsARequestPlays() {
        click("write");
        trigger("client.add");
        chooseFromMenu(serverCard(2), "Slow S2 down > Latency > 1000");
        click("write");
        chooseTarget("C2");
        click("read");
        clickOn({.kind = HitKind::Answer, .client = ClientId{2}});
        expect("Sync, then read");
        clickText("Sync, then read");
        QVERIFY2(caption().contains("C2 read /a from S2: “value 2”"), qPrintable(caption()));
    }
};

QTEST_MAIN(TestWhyFlow)
#include "tst_why_flow.moc"
