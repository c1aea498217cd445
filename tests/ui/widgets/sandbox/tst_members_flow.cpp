// SPDX-License-Identifier: GPL-3.0-or-later
// Growing and shrinking the sandbox's ensemble with the mouse.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/views/views.h"
#include "ui/words/text/event_text.h"

#include <QLabel>
#include <QTemporaryDir>

using namespace zab;

class TestMembersFlow : public LectureFixture {
    Q_OBJECT

    void expectCaption(const QString& text) { QVERIFY2(caption().contains(text), qPrintable(caption())); }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void aVoterJoinsAndOneUndoTakesItBack() {
        trigger("sandbox.addServer");
        expectCaption("S6 became a voter, making the quorum 4 of 6.");
        QVERIFY(!shell().isShown("tree"));
        for (const char* name : {"overview", "election", "writes", "logs", "tree", "locks", "sequence", "all", "cap"})
            showView(name);
        shell().bench.lens.select(Selection::ofServer(ServerId{6}));
        shell().bench.client.undo();
        rest();
        QCOMPARE(view().servers.size(), 5U);
        shell().bench.client.redo();
        rest();
        QCOMPARE(view().servers.size(), 6U);
    }
    void playStopsAtTheResultWhileAMinorityVotes() {
        click("write");
        shell().bench.client.runAtOnce(
            std::get<Statement>(parseLine("partition S1 S2 C1 | S3 S4 S5", shell().bench.client.scenario())));
        rest();
        trigger("sandbox.addServer");
        expectCaption("S6 became a voter");
        QVERIFY(!client(2).alive);
    }
    void anObserverJoins() {
        trigger("sandbox.addObserver");
        expectCaption("S6 became an observer");
        QCOMPARE(server(6).state, ServerState::Observing);
    }
    void theLeaderIsRemovedAndAddedAgain() {
        chooseFromMenu(serverCard(5), "Remove S5");
        expectCaption("S5 was removed from the ensemble, leaving a quorum of 3 of 4.");
        expectCaption("took over from S5 without an election");
        const EventId removal = view().experiment.first;
        chooseFromMenu(serverCard(5), "Add S5 as a voter");
        expectCaption("S5 became a voter");
        QVERIFY(view().experiment.first > removal);
        QVERIFY(std::ranges::none_of(view().clients, &ClientView::alive) && !drawn({HitKind::Client}));
    }
    void theAdministratorsClientDoesNotWrite() {
        trigger("sandbox.addObserver");
        QVERIFY(m_window->findChild<QLabel*>("caption")->text().contains("C1 connected as the administrator"));
        trigger("write");
        expectCaption("C2");
        QCOMPARE(view().clients.size(), 2U);
    }
    void undoStillNamesTheChangeAfterReopening() {
        trigger("sandbox.addObserver");
        const std::string change = progress().actions->back().last.line;
        const QTemporaryDir folder;
        shell().documents.save(folder.filePath("members.lab"));
        rest();
        QVERIFY(shell().documents.open(folder.filePath("members.lab")));
        rest();
        QCOMPARE(progress().actions->back().last.line.c_str(), change.c_str());
    }
    void anAdministratorThatTheUserHasMovedStays() {
        trigger("client.plays");
        chooseFromMenu(serverCard(2), "Remove S2");
        drag(drawn(clientCard(1))->middle().toPoint(), drawn(serverCard(4))->middle().toPoint());
        trigger("run.play");
        QCOMPARE(progress().actions->size(), 2U);
        QVERIFY(client(1).alive);
    }
    void withoutAQuorumItSaysWhy() {
        for (const int id : {3, 4, 5}) clickPower(id);
        trigger("run.play");
        chooseFromMenu(serverCard(5), "Remove S5");
        expectCaption("quorum");
        QVERIFY(server(5).member);
    }
    void aRunWithoutTheSettingsSaysWhatItNeeds() {
        shell().documents.open(std::get<Script>(parseScript("servers 3\nstart all\nrun 1s", "old.lab")));
        rest();
        trigger("sandbox.addServer");
        QVERIFY(message("members").contains("reconfigEnabled"));
        QCOMPARE(view().servers.size(), 3U);
    }

    void aRemovedServerDoesNotSimplyRestart() {
        chooseFromMenu(serverCard(2), "Remove S2");
        clickPower(2);
        trigger("run.play");
        clickPower(2);
        trigger("run.play");
        expectCaption("ZabLab put S2 back into its own configuration file");
    }

    void aRemovedLeaderDoesNotCountItself() {
        chooseFromMenu(serverCard(5), "Remove S5");
        const Trace& trace = m_window->feed().trace();
        const Event* loss = trace.newest({{EventKind::QuorumLost}});
        QVERIFY(loss);
        QCOMPARE(narrate(*loss, trace), "S5 loses its quorum (voters: 0 left, 3 needed).");
    }

    void theLastVoterCannotBeRemoved() {
        for (int id = 1; id <= 5; ++id) chooseFromMenu(serverCard(id), QString("Remove S%1").arg(id));
        expectCaption("An ensemble needs a voter");
    }

    void anAdditionSurvivesBackUndoRedoAndRecovery_data() {
        QTest::addColumn<QString>("detour");
        for (const char* detour : {"back", "undo", "recover"}) QTest::newRow(detour) << detour;
    }
    void anAdditionSurvivesBackUndoRedoAndRecovery() {
        QFETCH(QString, detour);
        trigger("client.plays");
        trigger("sandbox.addServer");
        QVERIFY(!server(6).member);
        if (detour == "back") QVERIFY(clickUntil("run.back", [this] { return view().servers.size() == 5; }));
        if (detour == "undo") {
            trigger("undo");
            trigger("redo");
        }
        if (detour == "recover") {
            Document journal;
            shell().bench.client.post(FetchDocument{[&journal](const Document& document) {
                journal = std::get<Document>(parseDocument(formatDocument(document), "journal.lab"));
            }});
            rest();
            shell().documents.recover(journal, {}, {});
            rest();
        }
        const auto isDone = [this] { return view().servers.size() == 6 && server(6).member && !client(1).alive; };
        QVERIFY(clickUntil("run.play", isDone, 4));
        expectCaption("S6 became a voter");
        trigger("undo");
        QCOMPARE(view().servers.size(), 5U);
    }

    void aRemovedServerThatIsOffCanBeClearedAway() {
        click("lock");
        chooseFromMenu(serverCard(1), "Remove S1");
        clickPower(1);
        chooseFromMenu(serverCard(1), "Clear S1 away");
        QCOMPARE(parseView(formatView(shell().viewState()), 5).cleared, std::set{ServerId{1}});
        clickPower(5);
        for (int step = 0; step < 25; ++step) {
            for (const ViewKind kind : kAllViews) {
                const StageScene scene = buildView(kind, view(), m_window->feed().trace(), stage().options(),
                                                   Theme::light(), stage().size());
                QVERIFY(kind == ViewKind::Sequence || !scene.find(serverCard(1)));
            }
            click("run.next");
        }
        for (int undone = 0; undone < 2; ++undone) click("undo");
        QVERIFY(drawn(serverCard(1)));
    }

    void theAdministratorAlsoLeavesWithoutAQuorum() {
        for (const int id : {3, 4, 5}) clickPower(id);
        trigger("run.play");
        chooseFromMenu(serverCard(5), "Remove S5");
        trigger("run.play");
        expectCaption("quorum");
        QVERIFY(client(1).closes);
    }
};

QTEST_MAIN(TestMembersFlow)
#include "tst_members_flow.moc"
