// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer types a textbook's starting state into the table of a new ensemble, and gets the book's outcome.
#include "engine/runs/playback/result_spans.h"
#include "engine/simulator/trace/event_fields.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/features/plans/ensemble_examples.h"
#include "ui/widgets/playback/scrubber.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/sandbox/ensemble_table.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QTemporaryDir>

using namespace zab;

class TestOwnExample : public LectureFixture {
    Q_OBJECT
    using State = Situation::State;

private slots:
    void init() {
        openSandbox();
        trigger("sandbox.setUp");
        m_clicks = 2;  // the File menu and its entry
    }
    void cleanup() { dropWindow(); }

    void theThirdOfFiveEmptyServersLeads() {
        countedClick("paused");
        countedClick("inTurn");
        create(0);
        QVERIFY(server(1).life == ServerLife::Down && progress().actions->empty());
        QVERIFY(nextUntil([this] { return server(5).serving; }, 150));
        QCOMPARE(view().leader, ServerId{3});
    }

    void theServersWithEightSwitchToS3() {
        typeColumn("last", {"9", "9", "9", "8", "8"});
        QCOMPARE(
            problem(),
            "S1 cannot be a follower with zxid 9, because its leader, S5, is only at 8. Let S1 lead, or set it to “starts”.");
        QVERIFY(!button("use")->isEnabled());
        chooseState(2, State::Leads);
        QVERIFY2(caption().startsWith("ZabLab shows your 9 as 1.9"), qPrintable(caption()));
        create(1);
        QCOMPARE(lastZxids(), "1.9 1.9 1.9 1.8 1.8");
        QVERIFY(shell().isShown("logs"));
        clickPower(1);
        clickPower(2);
        QVERIFY(nextUntil([this] { return progress().shownResult && view().leader == ServerId{3}; }));
        QVERIFY2(caption().contains("S3") && caption().contains("newer"), qPrintable(caption()));
        QVERIFY(progress().branch.leftAt == kNoEvent);  // It is no "What if".
        QCOMPARE(resultsOf(m_window->feed().trace(), progress().start.step, progress().branch).back().experiment, 1);
        click("sandbox.newExperiment");
        QVERIFY(lastZxids() == "1.9 1.9 1.9 1.8 1.8" && view().leader == ServerId{2});
    }

    void theNewerZxidBeatsTheLargerId() {
        countedClick("servers3");
        chooseState(2, State::Leads);
        typeColumn("last", {"123", "123", "122"});
        create(2);
        QCOMPARE(lastZxids(), "1.123 1.123 1.122");
        clickPower(2);
        QVERIFY(nextUntil([this] { return view().leader == ServerId{1}; }));
    }

    void theCommittedWriteIsKeptAndTheNextIsDropped() {
        countedClick("servers3");
        typeColumn("last", {"2", "2", "3"});
        typeColumn("applied", {"1", "1", "2"});
        create(3);
        QVERIFY(server(3).tree.find("/w2") && !server(1).tree.find("/w2") && !server(3).tree.find("/w3"));
        QCOMPARE(picture().count("not applied"), 2);
        clickPower(3);
        QVERIFY(nextUntil([this] { return server(1).serving && view().leader == ServerId{2}; }));
        clickPower(3);
        QVERIFY(nextUntil([this] { return server(3).serving; }));
        QVERIFY(server(3).tree.find("/w2") && !server(3).tree.find("/w3"));
        QCOMPARE(lastZxids(), "1.2 1.2 1.2");
    }

    void aFollowerThatIsBehindGetsADiff() {
        countedClick("servers3");
        chooseState(1, State::Starts);
        typeColumn("last", {"5.3", "5.5", "5.5"});
        create(4);
        QCOMPARE(lastZxids(), "5.3 5.5 5.5");
        QCOMPARE(nextSyncOfS1(), SyncMode::Diff);
    }

    void theOldLeaderGetsASnapshot() {
        countedClick("servers3");
        chooseState(1, State::Starts);
        typeColumn("last", {"5.3", "5.2 6.2", "5.2 6.2"});
        create(5);
        QCOMPARE(lastZxids(), "5.3 6.2 6.2");
        QCOMPARE(nextSyncOfS1(), SyncMode::Snap);
    }

    void aBadEntryKeepsTheTableAndThePicture() {
        typeColumn("last", {"９", "0x100000009", "1。9", "8", "9"});
        QCOMPARE(lastZxids(), "1.9 1.9 1.9 1.8 1.9");
        const QPoint below = cell("last5").pos();
        typeColumn("applied", {"", "", "", "<b>x"});
        QCOMPARE(cell("last5").pos(), below);
        QCOMPARE(problem(), "S4's last applied write must be one zxid, such as 9 or 2.9.");
        QVERIFY(cell("applied4").property("isFaulty").toBool() && !cell("last4").property("isFaulty").toBool());
        QCOMPARE(lastZxids(), "1.9 1.9 1.9 1.8 1.9");
        press(Qt::Key_Return);
        press(Qt::Key_Return);
        QVERIFY(shell().isShown("ensemble") && cell("last2").text() == "0x100000009");
    }

    void aRefusedTableStaysUntilItIsCorrected() {
        typeColumn("last", {"8", "8", "8", "8", "9"});
        typeColumn("applied", {"", "", "", "", "9"});
        const QString warning = problem();
        QVERIFY(!button("use")->isEnabled());
        click("lecture.ask");
        QVERIFY(!QApplication::activeModalWidget());
        press(Qt::Key_K, Qt::ControlModifier);
        clickPower(1);
        press(Qt::Key_F5);
        QVERIFY(shell().isShown("ensemble") && !progress().branch.hasWork() && !shell().mode.state().isPresenting());
        QCOMPARE(message("ensemble"), "Correct the table first, or click Cancel.");
        QCOMPARE(caption(), warning);
        typeColumn("applied", {"8"});
        cell("applied5").clear();
        emit cell("applied5").textEdited({});
        rest();
        QVERIFY(button("use")->isEnabled());
        clickPower(1);
        QVERIFY(!shell().isShown("ensemble") && !shell().messages.find("ensemble"));
    }

    void theFirstStepShowsTheVotesForThemselves() {
        countedClick("servers3");
        countedClick("paused");
        typeColumn("last", {"8", "9", "8"});
        click("use");
        QVERIFY(shell().isShown("logs"));
        press(Qt::Key_PageDown);
        QVERIFY2(caption().startsWith("All three servers started. Each voter first votes for itself."),
                 qPrintable(caption()));
        QVERIFY(shell().isShown("election") && view().subject.election.stage == ElectionStage::VoteForSelf);
    }

    void thePictureKeepsNoHalfTypedEntry() {
        typeColumn("last", {"7", ""});
        for (const char digit : std::string_view("50000")) press(static_cast<Qt::Key>(digit));
        QVERIFY(!problem().isEmpty());
        QCOMPARE(lastZxids(), "1.7 1.7 1.7 1.7 1.7");
    }

    void aPastedColumnFillsTheRows() {
        typeColumn("last", {"7"});
        QApplication::clipboard()->setText("8\r\n8\r\n9\r\n9\r\n9\r\n7\r\n");
        press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(lastZxids(), "1.8 1.8 1.9 1.9 1.9 1.7");
        QApplication::clipboard()->setText(QString("1\n").repeated(kMaxServers + 1));
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(problem().startsWith("Nothing was pasted") && cell("last1").text() == "8");
    }

    void thePreviousTableComesBack() {
        typeColumn("last", {"7", "8", "9"});
        click("use");
        trigger("sandbox.setUp");
        QCOMPARE(cell("last1").text(), "");
        click("examples");
        chooseFromOpenMenu("Your previous table");
        QCOMPARE(lastZxids(), "1.7 1.8 1.9 1.9 1.9");
    }

    void aTypedTableIsWorkAndComesBackFromItsFile() {
        typeColumn("last", {"7", "8", "9"});
        click("use");
        QVERIFY(m_window->documents().isModified());
        const QTemporaryDir folder;
        m_window->documents().save(folder.filePath("table.lab"));
        rest();
        dropWindow();
        openSandbox();
        QVERIFY(m_window->documents().open(folder.filePath("table.lab")));
        rest();
        trigger("sandbox.setUp");
        click("examples");
        chooseFromOpenMenu("The open ensemble's table");
        QCOMPARE(cell("last2").text(), "1.8");
        QCOMPARE(lastZxids(), "1.7 1.8 1.9 1.9 1.9");
    }

    void theZxidAndThenTheIdDecide() {
        chooseState(3, State::Leads);
        typeColumn("last", {"8", "8", "8", "7", "7"});
        click("use");
        clickPower(3);
        clickPower(5);
        QVERIFY(nextUntil([this] { return progress().shownResult && view().leader == ServerId{2}; }));
        QVERIFY2(caption().contains("a newer history than S4's, and with a larger id than S1"), qPrintable(caption()));
        trigger("show.election");
        QVERIFY2(picture().contains("best tied") && !picture().contains("unused"), qPrintable(picture()));
    }

    void anObserverMakesTheElectionSkipNothing() {
        click("servers3");
        click("observers+");
        typeColumn("last", {"12", "11", "12", "12"});
        click("use");
        clickPower(3);
        QVERIFY(nextUntil([this] { return progress().shownResult && server(4).serving && view().leader.value == 1; }));
        trigger("show.election");
        QVERIFY(drawn({.kind = HitKind::ElectionStage}));
        for (const ShapeGroup& thing : stage().scene().things) QVERIFY(!thing.state.contains("skips"));
    }

    void idleTimeBringsBackNoStepOfTheHistory() {
        click("use");
        QCOMPARE(m_window->findChild<Scrubber*>()->value(), 0);
        m_window->client().ask(RunStatement{std::get<Statement>(parseLine("run 3s", {}))});
        rest();
        QVERIFY2(!caption().contains("connected"), qPrintable(caption()));
    }

    void aNoteOnThePreviewAcceptsIt() {
        m_window->client().post(SetBookmark{{progress().start, "Who leads?"}});
        QVERIFY(fastForwardUntil([this] { return !shell().isShown("ensemble"); }));
        QCOMPARE(progress().branch.bookmarks.size(), 1U);
    }

    void theKeyboardAloneFillsTheTable() {
        for (const Qt::Key key : {Qt::Key_3, Qt::Key_P, Qt::Key_Down, Qt::Key_7, Qt::Key_Tab, Qt::Key_O, Qt::Key_Tab,
                                  Qt::Key_6, Qt::Key_Return, Qt::Key_5, Qt::Key_Return})
            press(key);
        QVERIFY(!shell().isShown("ensemble"));
        QCOMPARE(lastZxids(), "1.7 1.6 1.5");
        const QString entry = drawn({.kind = HitKind::LogCell, .server = ServerId{1}})->state;
        QVERIFY2(entry.contains("on disk") && !entry.contains("not committed"), qPrintable(entry));
        QVERIFY(nextUntil([this] { return progress().shownResult != nullptr; }));
        QVERIFY2(caption().contains("S2 had the newest history: zxid 1.6 against S3's 1.5"), qPrintable(caption()));
        QCOMPARE(server(1).life, ServerLife::Down);
    }

    void theStartsAreActionsThatCanBeUndoneAndRepeated() {
        chooseExample(4);
        QCOMPARE(nextSyncOfS1(), SyncMode::Diff);
        QCOMPARE(progress().actions->size(), 1U);
        trigger("undo");
        QCOMPARE(nextSyncOfS1(), SyncMode::Diff);
        click("sandbox.newExperiment");
        QCOMPARE(nextSyncOfS1(), SyncMode::Diff);
        click("sandbox.newExperiment");
        clickPower(2);  // The user takes over, so S1 stays off.
        click("run.next");
        QVERIFY(server(1).life == ServerLife::Down && progress().branch.leftAt == kNoEvent);
    }

    void itIsSavedAndShared_data() {
        QTest::addColumn<bool>("isShared");
        QTest::addColumn<bool>("isPlayed");
        QTest::newRow("saved at its start") << false << false;
        QTest::newRow("saved after its result") << false << true;
        QTest::newRow("shared at its start") << true << false;
        QTest::newRow("shared after its result") << true << true;
    }
    void itIsSavedAndShared() {
        const QFETCH(bool, isShared);
        const QFETCH(bool, isPlayed);
        chooseExample(5);
        const RunPlace start = progress().start;
        if (isPlayed) nextSyncOfS1();
        const QTemporaryDir folder;
        if (isShared) trigger("share.copy");
        else m_window->documents().save(folder.filePath("example.lab"));
        rest();
        dropWindow();
        openSandbox();
        if (isShared) trigger("share.paste");
        else QVERIFY(m_window->documents().open(folder.filePath("example.lab")));
        rest();
        QVERIFY(progress().start == start);
        if (isPlayed) click("sandbox.newExperiment");
        QCOMPARE(lastZxids(), "5.3 6.2 6.2");
        QCOMPARE(nextSyncOfS1(), SyncMode::Snap);
        QCOMPARE(progress().actions->size(), 1U);
    }

private:
    QLineEdit& cell(const QString& name) const { return *part<EnsemblePanel>().findChild<QLineEdit*>(name); }

    QString problem() const {
        for (const QLabel* label : part<EnsemblePanel>().findChildren<QLabel*>("problem"))
            if (label->isVisible()) return label->text();
        return button("use")->isEnabled() ? QString() : caption();
    }

    QString picture() const {
        QString texts;
        for (const ShapeGroup& thing : stage().scene().things)
            for (const Shape& shape : thing.shapes) texts += shape.text + '|';
        return texts;
    }

    QString lastZxids() const {
        QStringList all;
        for (const ServerView& one : view().servers) all << QString::fromStdString(toString(one.diskLast));
        return all.join(' ');
    }

    void countedClick(const QString& name) {
        click(name);
        ++m_clicks;
    }

    /// Each text comes as an input method commits it.
    void typeColumn(const QString& column, const QStringList& texts) {
        QTest::mouseClick(&cell(column + '1'), Qt::LeftButton);
        ++m_clicks;
        for (qsizetype row = 0; row < texts.size(); ++row) {
            if (row > 0) press(Qt::Key_Down);
            QInputMethodEvent commit;
            commit.setCommitString(texts[row]);
            QApplication::sendEvent(QApplication::focusWidget(), &commit);
            rest();
        }
    }

    void chooseState(int server, State state) {
        auto& box = *part<EnsemblePanel>().findChild<QComboBox*>(QString("state%1").arg(server));
        box.setCurrentIndex(static_cast<int>(state));
        emit box.activated(box.currentIndex());
        m_clicks += 2;
        rest();
    }

    /// The table that was typed must be that example's, which leaves three clicks for its power buttons.
    void create(std::size_t example) {
        const std::uint64_t typed = m_window->feed().trace().digest();
        click("examples");
        chooseFromOpenMenu(textbookExamples()[example].title);
        QCOMPARE(m_window->feed().trace().digest(), typed);
        countedClick("use");
        QVERIFY2(m_clicks <= 9, QByteArray::number(m_clicks));
    }

    void chooseExample(std::size_t example) {
        click("examples");
        chooseFromOpenMenu(textbookExamples()[example].title);
        click("use");
    }

    SyncMode nextSyncOfS1() {
        if (server(1).life != ServerLife::Down || !nextUntil([this] { return server(1).serving; }))
            return SyncMode::None;
        const Trace& trace = m_window->feed().trace();
        return fields::Sync{*trace.newest({{EventKind::SyncPlanned}})}.mode();
    }

    int m_clicks = 0;
};

QTEST_MAIN(TestOwnExample)
#include "tst_own_example.moc"
