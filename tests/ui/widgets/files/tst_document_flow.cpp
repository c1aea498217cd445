// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture through the real window: saved, killed, recovered, opened elsewhere, copied as a moment, exported.
#include "tests/app/zab_process.h"
#include "tests/size_limit.h"
#include "tests/ui/widgets/questions/question_window.h"
#include "tests/waiting.h"
#include "ui/bridge/journal.h"
#include "ui/models/lens/view_state.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/files/export_action.h"

#include <QClipboard>
#include <QFileDialog>
#include <QInputDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QStandardPaths>

using namespace zab;

class TestDocumentFlow : public QuestionWindow {
    Q_OBJECT

    /// Votes, a note, and a branch in which S1 has crashed.
    void giveALecture() {
        toTheQuestion();
        for (const Qt::Key key : {Qt::Key_1, Qt::Key_2, Qt::Key_2}) press(key);
        press(Qt::Key_M, Qt::ShiftModifier);
        auto* note = m_window->findChild<QInputDialog*>();
        note->setTextValue("<b>ask</b> the last row");
        note->accept();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_window->client().execute(CrashServer{ServerId{1}});
        rest();
    }
    void answer(QMessageBox::StandardButton button) {
        auto* box = m_window->findChild<QMessageBox*>();
        QVERIFY(box && box->isVisible());
        box->button(button)->click();
        QTRY_VERIFY(!m_window->findChild<QMessageBox*>());
        rest();
    }
    void anotherWindow() {
        dropWindow();
        makeWindow();
    }
    bool hasStar() const { return m_window->windowTitle().startsWith('*'); }
    void expectTheLecture() {
        QCOMPARE(progress().branches.size(), 2U);
        QCOMPARE(progress().branch.deeds.at(0).line, "crash S1");
        QVERIFY(*progress().branch.deeds.at(0).command == Command(CrashServer{ServerId{1}}));
        QCOMPARE(progress().branches[0].bookmarks.at(0).note, "<b>ask</b> the last row");
        QCOMPARE(progress().branches[0].votes.begin()->second, (std::vector{1, 2, 0}));
    }

private slots:
    void aFileInAnotherEncodingOpensOnceThatIsChosen() {
        const QTemporaryDir folder;
        QFile file(folder.filePath("gbk.lab"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("title \"\xb1\xb1\xbe\xa9\"\nservers 3\n") > 0);
        file.close();
        QVERIFY(!m_window->documents().open(file.fileName()));
        rest();
        QVERIFY2(message("document").contains("line 1"), qPrintable(message("document")));
        clickText("Choose an encoding…");
        auto* choice = m_window->findChild<QInputDialog*>();
        QVERIFY(choice);
        choice->setTextValue("gbk");
        choice->accept();
        rest();
        QVERIFY2(m_window->windowTitle().contains("北京"), qPrintable(m_window->windowTitle()));
    }

    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void aLectureIsSavedAndOpensElsewhere() {
        const QTemporaryDir folder;
        toTheQuestion();
        QVERIFY(!hasStar());
        giveALecture();
        m_window->lens().select(Selection::ofServer(ServerId{2}));
        QVERIFY(hasStar());
        const std::uint64_t digest = m_window->feed().trace().digest();
        action("file.save").trigger();
        emit m_window->findChild<QFileDialog*>()->fileSelected(folder.filePath("monday.lab"));
        QTRY_VERIFY(m_window->windowTitle().startsWith("monday.lab"));
        QCOMPARE(tests::callZab({"run", folder.filePath("monday.lab")}).code, 0);

        anotherWindow();
        QVERIFY(m_window->documents().open(folder.filePath("monday.lab")));
        rest();
        expectTheLecture();
        QCOMPARE(m_window->feed().trace().digest(), digest);
        QVERIFY(m_window->lens().selection().server == ServerId{2} && !hasStar());
        press(Qt::Key_L);
        QCOMPARE(poll().total(), 3);
        QVERIFY(!hasStar());
        press(Qt::Key_3);
        QVERIFY(hasStar());
    }

    void aBookmarkAloneIsUnsavedWork() {
        const QTemporaryDir folder;
        giveALecture();
        press(Qt::Key_M);  // The first bookmark also pins its branch, which is a change of its own.
        m_window->documents().save(folder.filePath("monday.lab"));
        QTRY_VERIFY(!hasStar());
        press(Qt::Key_Right);
        QVERIFY(!hasStar());
        press(Qt::Key_M);
        QVERIFY(hasStar());
    }

    void nothingIsLostWithoutAQuestion() {
        giveALecture();
        QVERIFY(!m_window->close());
        answer(QMessageBox::Cancel);
        QVERIFY(m_window->isVisible());
        m_window->documents().openReadyLesson();
        rest();
        QVERIFY(std::ranges::any_of(progress().branches, [](const BranchInfo& b) { return !b.votes.empty(); }));
        action("file.new").trigger();
        answer(QMessageBox::Discard);
        QVERIFY(progress().branches.size() == 1 && !hasStar());
    }

    void homeLosesNoVote() {
        toTheQuestion();
        press(Qt::Key_1);
        press(Qt::Key_Home);
        QVERIFY(progress().branch.votes.empty() && hasStar());
        QCOMPARE(progress().branches.at(1).votes.begin()->second, (std::vector{1, 0, 0}));
    }

    void aFileThatCannotBeWrittenKeepsTheStar() {
        giveALecture();
        const QTemporaryDir folder;
        m_window->documents().save(folder.filePath("no/such.lab"));
        QTRY_VERIFY(message("document").contains("Cannot write to"));
        QVERIFY(hasStar());
    }

    void aNameWithADotGetsItsEndingAndAnEditorsChangeIsNotWrittenOver() {
        const QTemporaryDir folder;
        toTheQuestion();
        action("file.save").trigger();
        emit m_window->findChild<QFileDialog*>()->fileSelected(folder.filePath("week 3.2"));
        QTRY_COMPARE(m_window->documents().path(), folder.filePath("week 3.2.lab"));
        QFile file(m_window->documents().path());
        QVERIFY(file.open(QIODevice::Append) && file.write("# mine\n") > 0 && file.flush() &&
                file.setFileTime(QDateTime::currentDateTime().addSecs(5), QFile::FileModificationTime));
        file.close();
        action("file.save").trigger();
        answer(QMessageBox::Cancel);
        QVERIFY(tests::contentOf(file.fileName()).endsWith("# mine\n"));
        action("file.save").trigger();
        answer(QMessageBox::Yes);
        QTRY_VERIFY(tests::contentOf(file.fileName()).endsWith("end\n"));
    }

    void whatIsSavedOnTheWayToOpeningTheSameFileIsInIt() {
        const QTemporaryDir folder;
        toTheQuestion();
        m_window->documents().save(folder.filePath("same.lab"));
        QTRY_VERIFY(!m_window->documents().path().isEmpty());
        const auto timeOfNewFile = [&folder] {
            QTemporaryFile file(folder.filePath("clock"));
            return file.open() ? file.fileTime(QFile::FileModificationTime) : QDateTime();
        };
        QTRY_VERIFY(timeOfNewFile() > QFileInfo(folder.filePath("same.lab")).lastModified());  // that clock is coarse
        press(Qt::Key_M);
        QTRY_VERIFY(hasStar());
        m_window->documents().open(folder.filePath("same.lab"));
        const QSignalSpy opened(&m_window->documents(), &Documents::opened);
        answer(QMessageBox::Save);
        QTRY_COMPARE(opened.size(), 1);
        rest();
        QCOMPARE(progress().branch.bookmarks.size(), 1U);
    }

    void aDamagedFileOpensUpToTheDamageAndIsNotWrittenOver() {
        giveALecture();
        const QTemporaryDir folder;
        QByteArray text;
        m_window->documents().fetchText([&](const QByteArray& all) { text = all; });
        QTRY_VERIFY(!text.isEmpty());
        anotherWindow();
        QVERIFY(m_window->documents().open(tests::fileWith(folder, text.left(text.lastIndexOf("crash S1") + 3))));
        rest();
        QVERIFY2(message("document").contains("damaged"), qPrintable(message("document")));
        QCOMPARE(progress().branches[0].bookmarks.size(), 1U);
        QVERIFY(m_window->documents().path().isEmpty());
    }

    /// ZAB_ALL=1: 50 times.
    void afterAKillTheNextStartOffersAllButTheLastSecond() {
        for (int kill = 0; kill < (qEnvironmentVariableIsSet("ZAB_ALL") ? 50 : 2); ++kill) {
            const QTemporaryDir folder;
            QProcess victim;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert("ZAB_JOURNAL", folder.path());
            victim.setProcessEnvironment(environment);
            victim.start(QCoreApplication::applicationDirPath() + "/tst_document_flow", {"isKilledAtWork"});
            QVERIFY(QTest::qWaitFor([&] { return victim.peek(victim.bytesAvailable()).contains("deed"); }, 60'000));
            QTest::qWait(kill * 137 % 900);  // varies the point of the kill; any point must do
            const QByteArray seen = victim.readAll();
            victim.kill();
            victim.waitForFinished();
            anotherWindow();
            part<DocumentActions>().keepJournal(folder.path());
            clickText("Recover");
            QVERIFY(hasStar());
            QCOMPARE(progress().branches[0].votes.begin()->second, (std::vector{1, 2, 0}));
            QVERIFY(progress().branch.deeds.back().line.starts_with("C1 create /n"));
            QVERIFY2(std::stoi(progress().branch.deeds.back().line.substr(12)) >= seen.count("deed"),
                     progress().branch.deeds.back().line.c_str());
            QTRY_COMPARE(QDir(folder.path()).entryList({"*.lab"}).size(), 1);
            anotherWindow();
            QCOMPARE(QDir(folder.path()).entryList({"*.lab"}), QStringList());
        }
    }

    void isKilledAtWork() {
        if (!qEnvironmentVariableIsSet("ZAB_JOURNAL")) QSKIP("runs only as the child process of the case before");
        part<DocumentActions>().keepJournal(qEnvironmentVariable("ZAB_JOURNAL"));
        giveALecture();
        for (int deed = 1; deed < 3000; ++deed) {
            m_window->client().execute(
                std::get<Command>(std::get<Statement>(parseLine("C1 create /n" + std::to_string(deed),
                                                                progress().branch.script->scenario))
                                      .what));
            m_window->client().ask(Play{});
            QTRY_VERIFY(!m_window->feed().waits());
            std::puts("deed"), std::fflush(stdout);
        }
    }

    void recoveryBringsBackTheView() {
        const QTemporaryDir folder, left;
        const QDir journal(folder.path());
        part<DocumentActions>().keepJournal(folder.path());
        giveALecture();
        const auto written = [&] { return tests::contentOf(journal.filePath(journal.entryList({"*.view"}).value(0))); };
        shell().show("logs");
        QTRY_VERIFY(written().contains("logs"));
        stage().set(&StageOptions::cleared, {ServerId{1}});
        QTRY_VERIFY(written().contains("cleared"));
        for (const QString& name : journal.entryList({"*.lab", "*.view"}))
            QVERIFY(QFile::copy(journal.filePath(name), left.filePath(name)));
        anotherWindow();
        QCOMPARE(journal.entryList({"*.view"}), QStringList());
        part<DocumentActions>().keepJournal(left.path());
        clickText("Recover");
        QTRY_COMPARE(shell().viewState().view, "logs");
        QCOMPARE(stage().options().cleared, std::set{ServerId{1}});
    }

    void aRunningProgramsJournalIsOfferedToNobody() {
        const QTemporaryDir folder;
        part<DocumentActions>().keepJournal(folder.path());
        giveALecture();
        QCOMPARE(QDir(folder.path()).entryList({"*.lab"}).size(), 1);
        QVERIFY(Journal(folder.path()).orphans("").empty());
    }

    void aMomentGoesToAnotherWindow() {
        m_window->documents().open(":/lessons/15-two-threads.lab");
        for (int i = 0; i < 3; ++i) press(Qt::Key_PageDown);
        m_window->client().execute(CrashServer{ServerId{2}});
        m_window->lens().select(Selection::ofServer(ServerId{3}));
        stage().set(&StageOptions::opened, {});
        press(Qt::Key_Right);
        press(Qt::Key_C, Qt::ControlModifier);
        QTRY_VERIFY(QGuiApplication::clipboard()->text().startsWith("zab1:"));
        const ViewState looked = shell().viewState();
        const QString sentence = caption();
        const std::uint64_t digest = m_window->feed().trace().digest();
        anotherWindow();
        press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(m_window->feed().trace().digest(), digest);
        QCOMPARE(caption(), sentence);
        QCOMPARE(formatView(shell().viewState()), formatView(looked));
    }

    void aMomentOfTheOpenLessonLeavesItsVotesWhereTheyAre() {
        m_window->documents().open(":/lessons/09-no-answer.lab");
        press(Qt::Key_Space);
        press(Qt::Key_1);
        press(Qt::Key_C, Qt::ControlModifier);
        press(Qt::Key_Space);
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(caption().endsWith('?') && poll().total() == 1 && progress().branches.size() == 1);
    }

    void theStageOnASlideLooksAsOnTheScreen() {
        const QString renderer = QStandardPaths::findExecutable("rsvg-convert");
        if (renderer.isEmpty()) QSKIP("rsvg-convert (librsvg2-bin) is not installed");
        const QTemporaryDir folder;
        giveALecture();
        QTRY_VERIFY(!tile(1).isVisible());
        const QImage screen = stage().grab().toImage().convertToFormat(QImage::Format_RGB32);
        part<ExportAction>().start({ExportDialog::Choice::Kind::Stage, "svg", "svg", {}}, folder.filePath("stage.svg"));
        QTRY_VERIFY(message("export").startsWith("Exported"));
        QCOMPARE(shell().messages.find("export")->until, UserMessage::Until::Timeout);
        QCOMPARE(
            QProcess::execute(renderer, {"-w", QString::number(screen.width()), "-h", QString::number(screen.height()),
                                         "-o", folder.filePath("slide.png"), folder.filePath("stage.svg")}),
            0);
        const QImage slide(folder.filePath("slide.png"));
        QCOMPARE(slide.size(), screen.size());
        int inked = 0, other = 0;
        // A file has no Play, so its last line lacks the mark that says whether time runs, and the rest moves left.
        const auto mark = std::ranges::find(stage().scene().things, QString("time mark"), &ShapeGroup::key);
        QVERIFY(mark != stage().scene().things.end());
        const auto fromAfar = [above = QSize(screen.width(), qFloor(mark->bounds.top()))](const QImage& image) {
            return image.copy(QRect({}, above)).scaled(above / 6, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
        };  // letters are hinted on a screen
        const QImage seen = fromAfar(screen), shown = fromAfar(slide);
        for (int y = 0; y < seen.height(); ++y)
            for (int x = 0; x < seen.width(); ++x)
                inked += qGray(seen.pixel(x, y)) < 220,
                    other += std::abs(qGray(seen.pixel(x, y)) - qGray(shown.pixel(x, y))) > 50;
        QVERIFY2(other < inked / 10, qPrintable(QStringLiteral("%1 of %2").arg(other).arg(inked)));
    }

    void theOfferToRecoverNamesWhatWasShown() {
        const QTemporaryDir folder;
        tests::fileWith(
            folder,
            "# \nversion 3\nshown 2\nfuture 1\ntitle \"Left\"\nservers 3\nend\nfuture 2\n bookmark 0s after 0 \"mine\"\ntitle \"Shown\"\nservers 1\nend\n",
            "old.lab");
        part<DocumentActions>().keepJournal(folder.path());
        QVERIFY2(message("recovery").contains("“Shown”"), qPrintable(message("recovery")));
    }

    void onAFullDiskARecoveredJournalStays() {
        if (!tests::SizeLimit::kIsAvailable) QSKIP("this system cannot limit the size of files");
        const QTemporaryDir folder;
        const QString old = tests::fileWith(
            folder, "# \nversion 3\nfuture 1\n bookmark 0s after 0 \"mine\"\nservers 3\nend\n", "old.lab");
        toTheQuestion();
        part<DocumentActions>().keepJournal(folder.path());
        rest();
        std::optional<tests::SizeLimit> fullDisk(20);
        clickText("Recover");
        bool isThrough = false;
        m_window->documents().fetchText([&](const QByteArray&) { isThrough = true; });
        const bool warns =
            QTest::qWaitFor([&] { return isThrough && message("journal").contains("Cannot write to"); }, 30'000);
        fullDisk.reset();
        QVERIFY(warns && QFile::exists(old));
        QCOMPARE(progress().branch.bookmarks.at(0).note, "mine");
    }

    void aMarkStandsWhereTheKeysHaveLed() {
        m_window->documents().open(tests::scriptOf(kLesson));
        rest();
        for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Right, Qt::Key_M}) QTest::keyClick(m_window.get(), key);
        rest();
        QTRY_COMPARE(progress().branch.bookmarks.size(), 1U);
        QVERIFY(view().step > 0 && progress().branch.bookmarks.front().at.step == view().step);
    }

    void afterAFailedExportTheDialogHasTheSameChoice() {
        using Choice = ExportDialog::Choice;
        const QTemporaryDir folder;
        const auto offered = [this] {
            trigger("file.export");
            const std::unique_ptr<ExportDialog> dialog(m_window->findChild<ExportDialog*>());
            return dialog->choice();
        };
        m_window->documents().open(ZAB_SOURCE_DIR "/tests/compat/16d64c38/sandbox.lab");
        rest();
        for (const Choice& failed : {Choice{Choice::Kind::Handout, "handout", "pdf", {}, "letter", {"3b"}},
                                     Choice{Choice::Kind::Strip, "png", "png", "here..here"}}) {
            part<ExportAction>().start(failed, folder.filePath("no/folder"));
            QTRY_VERIFY_WITH_TIMEOUT(message("export").startsWith("Export failed"), 60'000);
            const Choice again = offered();
            QCOMPARE(again.kind, failed.kind);
            QCOMPARE(again.format + again.range + again.paper, failed.format + failed.range + failed.paper);
            QCOMPARE(again.omitted, failed.omitted);
        }
        m_window->documents().open(tests::scriptOf(kLesson));
        rest();
        QCOMPARE(offered().kind, Choice::Kind::Lecture);
    }

    void anExportThatIsCancelledLeavesNothing() {
        const QTemporaryDir folder;
        toTheQuestion();
        part<ExportAction>().start({ExportDialog::Choice::Kind::Site, "html", "html", {}}, folder.filePath("site"));
        QTRY_VERIFY(QFileInfo::exists(folder.filePath("site")));
        clickText("Cancel");
        QTRY_VERIFY(action("file.export").isEnabled());
        QVERIFY(QDir(folder.filePath("site")).isEmpty() && message("export").isEmpty());
    }
};

QTEST_MAIN(TestDocumentFlow)
#include "tst_document_flow.moc"
