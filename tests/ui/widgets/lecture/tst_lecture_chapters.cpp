// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer finds an earlier experiment on the slider, plays it again, and hands the lecture out.
#include "tests/app/zab_process.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/widgets/files/export_action.h"
#include "ui/widgets/playback/scrubber.h"

#include <QListWidget>
#include <QTemporaryDir>

using namespace zab;

class TestLectureChapters : public LectureFixture {
    Q_OBJECT

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void playStopsAtTheResultOfEachExperiment() {
        const QStringList results = giveLecture();
        for (const bool isReopened : {false, true}) {
            if (isReopened) reopen();
            QCOMPARE(experiments(), 3);
            clickStretch(stretches().own(2));
            QCOMPARE(view().experiment.first, stretches().own(2).span.first);
            QVERIFY(part<Scrubber>().accessibleDescription().startsWith("Experiment 2: S4 crashed\n" + results[1]));
            QTest::keyClick(&part<Scrubber>(), Qt::Key_Left);
            rest();
            for (const QString& result : results) {
                click("run.play");
                QCOMPARE(caption(), result);
            }
        }
    }

    void aClickShowsTheAnswerAndASecondOneItsStart() {
        const QStringList results = giveLecture();
        clickPower(1);
        click("run.play");
        for (const int number : {1, 3, 2}) {
            clickStretch(stretches().own(number));
            QCOMPARE(caption(), results.at(number - 1));
            const std::int64_t answered = view().step;
            clickStretch(stretches().own(number));
            QVERIFY(view().step < answered);
            click("run.play");
            QCOMPARE(view().step, answered);
        }
    }

    void anExperimentOpensInTheViewOfItsResult() {
        std::vector<std::string> views;
        const auto noteView = [&] {
            if (view().subject.verdict == kNoEvent) click("run.play");
            views.push_back(shownView());
            press(Qt::Key_M);
        };
        for (const char* action : {"write", "lock"}) {
            click(action);
            noteView();
        }
        clickPower(5);
        noteView();
        QVERIFY(views == std::vector<std::string>({"writes", "locks", "election"}));
        for (const int number : {2, 3, 1, 2}) {
            clickStretch(stretches().own(number));
            QVERIFY2(shownView() == views.at(static_cast<std::size_t>(number - 1)),
                     qPrintable(stretches().description(stretches().own(number))));
        }
        clickStretch(stretches().own(2));
        click("run.next");
        QCOMPARE(shownView(), "locks");
        for (int clicks = 0; clicks < 2; ++clicks) clickStretch(stretches().own(3));
        clickPower(1);
        QCOMPARE(shownView(), "election");
        shell().mode.set(&WindowState::chosenView, "logs");
        clickStretch(stretches().own(2));
        QCOMPARE(shownView(), "logs");
    }

    void aPartOfALectureKeepsItsNumbers() {
        giveLecture();
        const Trace& trace = shell().bench.feed.trace();
        const auto step = trace.actions()[trace.actionsBefore(stretches().own(3).span.first)].step;
        const QString range = QStringLiteral("step%1..").arg(step + 1);
        const QString board = tests::callZab({"export", save(), "--lang", "en", "--at", range, "--svg", "-"}).out;
        QVERIFY(board.contains("Experiment 3: S1 crashed") && !board.contains("Experiment 1"));
    }

    void aBookmarkSeparatesExperiments() {
        click("write");
        const RunPlace between{view().step, view().now};
        click("write");
        QCOMPARE(experiments(), 1);
        ask(SetBookmark{{between, {}}});
        QCOMPARE(experiments(), 2);
        click("undo");
        click("redo");
        reopen();
        QCOMPARE(experiments(), 2);
        ask(SeekToPlace{between});
        click("read");
        reopen();
        QVERIFY(progress().branch.bookmarks.empty());
        QCOMPARE(experiments(), 2);
        trigger("branch.back");
        ask(DropBookmark{between.step});
        QCOMPARE(experiments(), 1);
    }

    void eachResultHasItsOwnStretchAndCanBeRenamedOrLeftOut() {
        clickPower(5);
        if (view().subject.verdict == kNoEvent) click("run.play");
        const QString failover = caption();
        click("read");
        QCOMPARE(stretches().description(stretches().own(1)), "Experiment 1a: S5 crashed\n" + failover);
        QVERIFY(stretches().description(stretches().own(2)).startsWith("Experiment 1b: C1 reads /a\nC1 got NONODE"));
        ask(SetBookmark{{{view().step, view().now}, "Nothing <there>"}});
        QVERIFY(stretches().description(stretches().own(2)).startsWith("Experiment 1b: Nothing <there>\n"));

        trigger("file.export");
        auto* dialog = m_window->findChild<ExportDialog*>();
        dialog->findChildren<QListWidget*>().first()->setCurrentRow(
            static_cast<int>(ExportDialog::Choice::Kind::Narration));
        dialog->findChild<QListWidget*>("results")->item(0)->setCheckState(Qt::Unchecked);
        const QString path = m_folder.filePath("lecture.md");
        part<ExportAction>().start(dialog->choice(), path);
        dialog->reject();
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), 60'000);
        QVERIFY(tests::contentOf(path).contains("Experiment 1b: Nothing") &&
                !tests::contentOf(path).contains("Experiment 1a"));
    }

    void anUndoneBookmarkSeparatesNothing() {
        click("write");
        press(Qt::Key_M);
        click("undo");
        click("write");
        click("write");
        QCOMPARE(experiments(), 1);
    }

    void earlierEnsemblesStayOneClickAway() {
        QVERIFY(!button("sandbox.newExperiment")->isEnabled());
        for (const int id : {5, 1}) {
            click("write");
            clickPower(id);
            click("sandbox.newExperiment");
            QVERIFY(view().clients.empty() && server(id).serving && experiments() == 0);
        }
        reopen();
        clickStretch(stretches().all().front());
        QVERIFY(server(5).life != ServerLife::Up && server(1).life == ServerLife::Up);
        clickStretch(stretches().all().back());
        QVERIFY(server(1).life != ServerLife::Up && server(5).life == ServerLife::Up);
    }

    void newExperimentFitsInAFullStrip() {
        click("lock");
        ask(Execute{CutLink{ServerId{1}, ServerId{2}}});
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            for (const int width : {1366, 1024, 800}) {
                m_window->resize(width, 768);
                rest();
                QVERIFY(button("sandbox.newExperiment"));
                for (const auto* one : m_window->findChild<QWidget*>("actionStrip")->findChildren<QAbstractButton*>())
                    QTRY_VERIFY2(one->isHidden() || one->width() >= one->minimumSizeHint().width(),
                                 qPrintable(one->text()));
            }
        }
    }

    void exportsShowEachResultWithoutBookmarks() {
        QStringList results = giveLecture();
        click("sandbox.newExperiment");
        click("write");
        results << caption();
        QVERIFY(part<Scrubber>().accessibleDescription().startsWith("Experiment 2-1: C1"));
        click("sandbox.newExperiment");
        const QString page = tests::callZab({"export", save(), "--lang", "en", "--html", "-"}).out;
        const QString board = tests::callZab({"export", save(), "--lang", "en", "--at", "..", "--svg", "-"}).out;
        for (const QString& made : {page, board}) {
            QVERIFY(made.contains("<title>4 experiments with ZooKeeper") && !made.contains("Empty run"));
            QVERIFY(made.contains("Experiment 2: S4 crashed") && made.contains("Experiment 2-1: C1"));
            for (const QString& result : results) QVERIFY2(made.contains(result.left(20)), qPrintable(result));
        }
    }

private:
    /// Three crashes, each with its repair. Returns their results.
    QStringList giveLecture() {
        QStringList results;
        for (const int id : {5, 4, 1}) {
            clickPower(id);
            if (view().subject.verdict == kNoEvent) click("run.play");
            results << caption();
            clickPower(id);
            click("run.play");
        }
        return results;
    }
    const Stretches& stretches() const { return part<Scrubber>().stretches(); }
    std::string shownView() const { return shell().mode.layout().view; }
    int experiments() const { return stretches().own(INT_MAX).number; }
    void clickStretch(const Stretch& stretch) {
        QTest::mouseClick(&part<Scrubber>(), Qt::LeftButton, {}, {qRound((stretch.left + stretch.right) / 2), 8});
        rest();
    }
    void ask(const EngineRequest& request) {
        shell().bench.client.ask(request);
        rest();
    }
    QString save() {
        shell().documents.save(m_folder.filePath("lecture.lab"));
        rest();
        return m_folder.filePath("lecture.lab");
    }
    void reopen() {
        QVERIFY(shell().documents.open(save()));
        rest();
    }

    QTemporaryDir m_folder;
};

QTEST_MAIN(TestLectureChapters)
#include "tst_lecture_chapters.moc"
