// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer chooses a result's answer, and that choice reaches the class, the document and the exports.
#include "tests/app/cli/export_fixture.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/views/election/election_race.h"
#include "ui/widgets/results/result_editor.h"
#include "ui/widgets/results/topic_menu.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace zab;
using namespace zab::tests;

class TestTopics : public LectureFixture {
    Q_OBJECT

    static constexpr const char* kLockIsKept = "C1 still holds /lock, because its session survived.";

    void crashTheLeaderUnderALock() {
        click("lock");
        clickPower(5);
        click("run.play");
    }
    void readFromACutOffServer(const std::function<void()>& atTheWrite) {
        click("write");
        chooseFromMenu(serverCard(2), "Cut S2 off");
        click("write");
        atTheWrite();
        rest();
        clickOn(serverCard(2));
        click("card.getData");
    }
    QStringList offered() const {
        QStringList labels;
        for (const QAction* entry : part<TopicMenu>().menu()->actions())
            if (entry->isVisible() && part<TopicMenu>().isVisible()) labels << entry->text();
        return labels;
    }
    QAction& entry(const QString& name) const { return *part<TopicMenu>().findChild<QAction*>("topic." + name); }
    void choose(const QString& name) {
        QVERIFY(button("topics") && entry(name).isVisible());
        QMenu& menu = *part<TopicMenu>().menu();
        menu.popup({});
        clickInMenu(menu, &entry(name));
        rest();
    }
    void edit(const QString& title, const QString& answer) {
        choose("edit");
        auto& editor = part<ResultEditor>();
        editor.findChild<QLineEdit*>()->setText(title);
        editor.findChild<QPlainTextEdit*>()->setPlainText(answer);
        QTest::keyClick(editor.findChild<QPlainTextEdit*>(), Qt::Key_Return);
        rest();
    }
    QByteArray saved() {
        QByteArray text;
        shell().documents.fetchText([&text](const QByteArray& bytes) { text = bytes; });
        rest();
        return text;
    }
    void reopen(const QByteArray& text) {
        m_window->shell().bench.client.openDocument(std::get<Document>(parseDocument(text.toStdString(), "saved.lab")));
        rest();
    }
    QString exported(const QString& format = "markdown") {
        const QString out = m_files.filePath("out");
        const Called called = callZab({"export", fileWith(m_files, saved()), "--" + format, out});
        return called.code == 0 ? QString::fromUtf8(contentOf(out)) : called.err;
    }
    std::string shownView() const { return shell().mode.layout().view; }

    QTemporaryDir m_files;

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void oneCrashAnswersSeveralQuestions() {
        QCOMPARE(offered(), QStringList());
        crashTheLeaderUnderALock();
        const QString first = caption();
        const QSize picture = stage().size();
        QCOMPARE(offered(), QStringList({"Servers", "Requests", "Sessions", "Locks", "Edit"}));
        choose("servers");
        QVERIFY(caption().startsWith("S4 took over from S5") && !caption().contains("/lock"));
        QCOMPARE(shownView(), "election");
        choose("sessions");
        QVERIFY2(caption().startsWith("The sessions of C1, C2, and C3 survived"), qPrintable(caption()));
        QCOMPARE(part<CaptionBar>().forClass().caption, caption());
        QCOMPARE(stage().options().highlights.size(), 3U);
        choose("locks");
        QVERIFY(caption().startsWith(kLockIsKept) && entry("locks").isChecked());
        QCOMPARE(shownView(), "locks");
        choose("locks");
        QCOMPARE(caption(), first);
        click("run.back");
        QCOMPARE(offered(), QStringList());
        QCOMPARE(stage().size(), picture);
    }

    void aReadWithoutAQuorumPlaysUntilItFails() {
        click("write");
        for (const int server : {1, 2, 3}) clickPower(server);
        click("run.play");
        click("read");
        QVERIFY2(caption().contains("never sent (CONNECTIONLOSS)") && offered().contains("Requests"),
                 qPrintable(caption()));
        trigger("client.plays");
        click("read");
        choose("requests");
        QVERIFY2(caption().contains("keeps the request in its outgoing queue"), qPrintable(caption()));
    }

    void aSingleTopicHasNoButton() {
        click("write");
        click("write");
        QCOMPARE(offered(), QStringList("Edit"));
    }

    void aRepairIsNotAnsweredWithTheOutageBeforeIt() {
        crashTheLeaderUnderALock();
        clickPower(5);
        click("run.play");
        QVERIFY(offered().contains("Servers") && !offered().contains("Requests"));
        choose("servers");
        QCOMPARE(exported().count("the clients reconnected"), 1);
    }

    void aWriteToTheLeadersFullDiskPlaysUntilTheTakeover() {
        reopen(contentOf(ZAB_SOURCE_DIR "/tests/compat/lecture-1.1.0.lab"));
        trigger("undo");  // The lecture ends with that write.
        QVERIFY(view().leader == ServerId{4} && server(4).dataLogDirFull);
        click("write");
        QVERIFY2(caption().contains("S4's disk was full") && caption().contains("took over from S4"),
                 qPrintable(caption()));
    }

    void theKeyGoesThroughTheTopicsAndBack() {
        crashTheLeaderUnderALock();
        const QString first = caption();
        for (int quickPresses = 0; quickPresses < 4; ++quickPresses) action("result.topic").trigger();
        rest();
        QVERIFY(caption().startsWith(kLockIsKept));
        press(Qt::Key_T, Qt::ShiftModifier);
        QCOMPARE(caption(), first);
    }

    void aLineOfWhatChangedBecomesTheAnswer() {
        crashTheLeaderUnderALock();
        press(Qt::Key_W, Qt::AltModifier);
        details().follow(QUrl("answer:1"));
        rest();
        QCOMPARE(caption(), kLockIsKept);
        reopen(saved());
        QCOMPARE(caption(), kLockIsKept);
    }

    void aNewerHistoryIsShownWithTheNumbersThatWon() {
        clickPower(5);
        click("run.play");
        for (const int server : {1, 2, 3, 4, 1, 2, 3, 4, 5}) clickPower(server);
        click("run.play");
        QVERIFY2(caption().contains("a newer history than S5's"), qPrintable(caption()));
        const TraceFeed& feed = shell().bench.feed;
        const ElectionRace race = electionRaceOf({*feed.view(), feed.trace(), stage().options()});
        const auto epochOf = [&race](int id) {
            return race.candidates.at(ServerId{id}).has.value_or(VoteView()).peerEpoch;
        };
        // The epoch has put S5 out, and the id has decided between S4 and S3.
        QVERIFY(epochOf(4) == 2 && epochOf(3) == 2 && epochOf(5) == 1 && race.decides == VoteComparison::Field::MyId);
    }

    void aChosenTopicIsSavedUntilItIsTakenBack() {
        crashTheLeaderUnderALock();
        const QString unchosen = saved();
        choose("sessions");
        const QString chosen = caption();
        QCOMPARE_NE(saved(), unchosen);
        reopen(saved());
        QCOMPARE(caption(), chosen);
        choose("sessions");
        QCOMPARE(saved(), unchosen);
    }

    void aResultKeepsTheViewThatTheClassSaw() {
        crashTheLeaderUnderALock();
        showView("logs");
        click("run.back");
        showView("tree");
        click("run.next");
        trigger("view.auto");
        QCOMPARE(shownView(), "locks");
        click("run.back");
        click("run.next");
        QCOMPARE(shownView(), "logs");
    }

    void exportsPrintTheChosenAnswerFirstAndTheOthersBelow() {
        crashTheLeaderUnderALock();
        QVERIFY(exported().contains("\nSessions: The sessions of C1, C2, and C3 survived"));
        choose("sessions");
        const QString text = exported();
        QVERIFY(text.contains("**" + caption() + "**\n\nServers: S4 took over from S5"));
        QVERIFY(text.contains(QString("\nLocks: ") + kLockIsKept) && text.count(caption()) == 1);
    }

    void ownWordsStayTextAndOutlastAnotherTopic() {
        crashTheLeaderUnderALock();
        const QString first = caption(), answer = R"(<b>锁</b> "stays" \ %1 # here)";
        edit("<i>Kept?</i>", answer);
        reopen(saved());
        QCOMPARE(caption(), answer);
        QVERIFY(entry("own").isChecked() && offered().contains("Edited"));
        const auto prepared = std::pair(progress().branch.choices, shownView());
        choose("servers");
        QVERIFY(caption().startsWith("S4 took over") && exported().contains("Actions: S5 crashed"));
        const QString page = exported("html");
        QVERIFY(page.contains("&lt;i&gt;Kept?") && page.contains("&lt;b&gt;锁") && !page.contains("<b>锁"));
        choose("own");
        QCOMPARE(caption(), answer);
        QVERIFY(std::pair(progress().branch.choices, shownView()) == prepared);

        choose("edit");
        for (auto* one : part<ResultEditor>().findChildren<QPushButton*>())
            if (one->text() == "Reset") one->click();
        part<ResultEditor>().accept();
        rest();
        QCOMPARE(caption(), first);
        QVERIFY(progress().branch.choices.empty());
    }

    void undoPinsAnEditAndRedoTakesItBack() {
        crashTheLeaderUnderALock();
        edit("Kept?", "It is.");
        edit("Kept?", "A mistake");
        trigger("undo");
        QCOMPARE(caption(), "It is.");
        clickPower(1);  // An edit that is older than an action is no longer undone by itself.
        trigger("undo");
        const QString before = exported();
        trigger("undo");
        QVERIFY(message("sandbox").contains("pinned branch") && progress().branch.choices.empty());
        trigger("redo");
        QCOMPARE(caption(), "It is.");
        QCOMPARE(exported(), before);
        trigger("undo");
        clickPower(1);
        click("run.play");
        QVERIFY(caption() != "It is.");
        QCOMPARE(exported().count("**It is.**"), 1);
    }

    void redoRestoresAnUndoneEditUntilTheNextAction() {
        click("write");
        const QString computed = caption();
        edit({}, "It commits.");
        trigger("undo");
        QCOMPARE(caption(), computed);
        trigger("redo");
        QCOMPARE(caption(), "It commits.");
        for (const char* id : {"undo", "undo", "redo", "redo"}) trigger(id);
        QCOMPARE(caption(), "It commits.");
        QVERIFY(saved().contains("It commits.") && !action("redo").isEnabled());
        trigger("undo");
        clickPower(1);
        trigger("undo");
        QVERIFY(action("redo").text().contains("S1"));
    }

    void branchesShareTheChoicesOfTheirCommonPast() {
        crashTheLeaderUnderALock();
        choose("locks");
        const RunPlace result{view().step, view().now};
        for (const int server : {1, 2}) {
            clickPower(server);
            shell().bench.client.ask(SeekToPlace{result});
            rest();
        }
        QVERIFY(progress().branch.parent > 0 && caption().startsWith(kLockIsKept));
        edit("Kept?", "It is.");
        QVERIFY(progress().branches.at(1).choices == progress().branch.choices);
        QVERIFY(exported().contains(": Kept?\n"));
    }

    void anEditOutlivesARunThatGoesAnotherWay() {
        crashTheLeaderUnderALock();
        edit("Kept?", "It is.");
        click("write");
        reopen(saved().replace("\nseed 1\n", "\nseed 2\n"));
        QVERIFY(saved().contains("Kept?") && exported().contains("It is."));
    }

    void aLateReadLeavesOneLectureWithItsNotes() {
        RunPlace clicked;
        readFromACutOffServer([&] {
            clicked = {view().step, view().now};
            edit({}, "It commits.");
            shell().bench.client.post(SetBookmark{{clicked, "Four are enough"}});
        });
        reopen(saved());
        const QString text = exported();
        QVERIFY2(text.count(": Four are enough\n") == 1 && text.count("**It commits.**") == 1, qPrintable(text));
        QVERIFY2(text.contains("read an old value") && !text.contains("\n## "), qPrintable(text));
        trigger("undo");
        QVERIFY(clicked == (RunPlace{view().step, view().now}));
        QCOMPARE(progress().branches.size(), 2U);
    }

    void soDoesALateReadThatRelease11Saved() {
        reopen(contentOf(ZAB_SOURCE_DIR "/tests/compat/late-read-1.1.0.lab"));
        const QString text = exported();
        QVERIFY2(text.count("### Experiment") == 1 && text.count("Four are enough") == 1, qPrintable(text));
        trigger("undo");
        QCOMPARE(view().step, 139);
    }

    void anAnswerThatIsCorrectedAfterALateReadIsToldOnce() {
        RunPlace written;
        readFromACutOffServer([&] {
            written = {view().step, view().now};
            edit({}, "Four are needed.");
        });
        const BranchInfo withRead = progress().branch;
        shell().documents.show(*std::ranges::find(progress().branches, withRead.parent, &BranchInfo::id));
        shell().bench.client.ask(SeekToPlace{written});
        rest();
        edit({}, "Three are enough.");
        const auto expectOneLecture = [this] {
            const QString text = exported();
            QVERIFY2(text.count("Three are enough.") == 1 && !text.contains("Four are needed."), qPrintable(text));
            QVERIFY2(text.contains("read an old value") && !text.contains("\n## "), qPrintable(text));
        };
        expectOneLecture();
        shell().documents.show(withRead);
        rest();
        expectOneLecture();
    }

    void soIsOneThatRelease12Saved() {
        reopen(contentOf(ZAB_SOURCE_DIR "/tests/compat/corrected-1.2.0.lab"));
        QVERIFY2(exported().count("A write without S2") == 1 && exported().contains("Corrected"),
                 qPrintable(exported()));
        shell().bench.client.post(SetBookmark{{{view().step, view().now}, "Only in the first run"}});
        QVERIFY(exported().contains("Only in the first run"));
    }
};

QTEST_MAIN(TestTopics)
#include "tst_topics.moc"
