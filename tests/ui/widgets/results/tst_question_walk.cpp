// SPDX-License-Identifier: GPL-3.0-or-later
// One key leads through a lecture: a press for each question, and one for each result. Its list edits the lecture.
#include "engine/runs/document/bookmark_texts.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "tests/ui/widgets/results/own_questions_fixture.h"
#include "ui/widgets/branches/lecture_list.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/playback/scrubber.h"

#include <QListWidget>
#include <QSettings>

using namespace zab;
using namespace zab::tests;

class TestQuestionWalk : public OwnQuestionsFixture {
    Q_OBJECT

    static constexpr const char* kEnd = "That was the end of the lecture.";

    void openCase(const QString& name) {
        QVERIFY(shell().documents.open(ZAB_SOURCE_DIR "/tests/ui/widgets/results/lectures/" + name + ".lab"));
        rest();
    }
    bool isAtEnd() const { return message("lecture") == kEnd; }
    QStringList storedQuestions() const {
        QStringList texts;
        for (const LectureStop& stop : progress().outline) texts << QString::fromStdString(stop.question.text);
        return texts;
    }
    std::size_t resultsOfShownRun() const {
        std::size_t count = 0;
        for (const ResultSpan& span : part<QuestionWalk>().results()->spans) count += span.results.size();
        return std::max<std::size_t>(count, 1);  // The first election is no experiment.
    }

    /// Returns what the wall shows after each press, up to the last question's last result.
    std::vector<Screen> walk() {
        std::vector<Screen> seen{onWall()};
        for (press(Qt::Key_PageDown); !isAtEnd() && seen.size() < 200; press(Qt::Key_PageDown)) {
            seen.push_back(onWall());
            m_results[progress().branch.id] = resultsOfShownRun();
        }
        return seen;
    }
    void checkWalk() {
        present();
        trigger("lecture.start");
        m_results.clear();
        const std::vector<Screen> seen = walk();
        QVERIFY(PaintedText(wall()).contains(kEnd));
        QStringList posed;
        for (const Screen& screen : seen) {
            if (screen.caption.isEmpty()) posed << screen.question;
            QCOMPARE(screen.question, posed.value(posed.size() - 1));
        }
        QCOMPARE(posed, storedQuestions());
        std::size_t most = 2 * static_cast<std::size_t>(posed.size());
        for (const auto& [run, results] : m_results) most += results;
        QVERIFY(seen.size() <= most);
        for (auto screen = std::next(seen.rbegin()); screen != seen.rend(); ++screen) {
            press(Qt::Key_PageUp);
            QCOMPARE(onWall().question, screen->question);
            QCOMPARE(onWall().caption, screen->caption);
        }
    }
    void playOut() {
        shell().bench.client.runAtOnce(std::get<Statement>(parseLine("run 15s", shell().bench.client.scenario())));
        rest();
    }
    void prepareThreeExamples() {
        for (const int server : {1, 5, 3}) {
            ask(QString("What if S%1 fails?").arg(server));
            crash(server);
            if (server != 3) trigger("sandbox.newExperiment");
        }
        showView("future");
    }
    void clickQuestion(const QString& text) {
        auto* list = part<LectureList>().findChild<QListWidget*>();
        const QList<QListWidgetItem*> rows = list->findItems(text, Qt::MatchContains);
        QCOMPARE(rows.size(), 1);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(rows.front()).center());
        rest();
    }
    void edit(const char* actionId) {
        auto* list = part<LectureList>().findChild<QListWidget*>();
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {5, 5}, list->mapToGlobal(QPoint(5, 5)));
        QApplication::sendEvent(list->viewport(), &event);
        chooseFromOpenMenu(action(actionId).text());
    }
    QString serversAskedAbout() const { return storedQuestions().join("").remove(QRegularExpression("\\D")); }

    std::map<int, std::size_t> m_results;

private slots:
    void init() { openSandbox(); }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void aSavedLectureTakesFewPresses_data() {
        QTest::addColumn<QString>("name");
        for (const QFileInfo& file : QDir(ZAB_SOURCE_DIR "/tests/ui/widgets/results/lectures").entryInfoList({"*.lab"}))
            QTest::newRow(qPrintable(file.baseName())) << file.baseName();
    }
    void aSavedLectureTakesFewPresses() {
        const QFETCH(QString, name);
        openCase(name);
        checkWalk();
    }

    void aRandomLectureTakesFewPresses_data() {
        QTest::addColumn<quint64>("seed");
        for (const std::uint64_t seed : seedsToTry(4, 100))
            QTest::addRow("ZAB_SEED=%llu", quint64{seed}) << quint64{seed};
        QTest::newRow("a result that waits for the votes is far away") << quint64{26};
    }
    void aRandomLectureTakesFewPresses() {
        const QFETCH(quint64, seed);
        Prng random(seed);
        playAtFullSpeed();
        for (int question = 1; question <= 6; ++question) {
            Improvisation lecturer(seed * 10 + static_cast<quint64>(question), 5);
            if (question % 3 == 1) {
                if (question > 1) trigger("sandbox.newExperiment");
                execute({"C1 connect S1", "C2 connect S2", "C3 connect S3", "C1 create /a"});
                playOut();
            }
            ask(QString("Question %1?").arg(question));
            for (std::int64_t actions = random.below(4); actions >= 0; --actions) {
                const auto parsed = parseLine(lecturer.act(view().leader), shell().bench.client.scenario());
                if (const auto* statement = std::get_if<Statement>(&parsed)) shell().bench.client.runAtOnce(*statement);
                playOut();
            }
            execute({"heal all"});
            playOut();
            if (random.below(4) == 0) trigger("lecture.dismiss");
        }
        saveAndReopen();
        playAtFullSpeed();
        checkWalk();
    }

    void eachCrashIsAResultOfTheSameQuestion() {
        openCase("three-crashes");
        trigger("lecture.start");
        const std::vector<Screen> seen = walk();
        QCOMPARE(seen.size(), 4U);
        QVERIFY2(seen.back().caption.contains("quorum"), qPrintable(seen.back().caption));
        for (const Stretch& stretch : part<Scrubber>().stretches().all())
            QVERIFY(!part<Scrubber>().stretches().label(stretch, 400, m_window->fontMetrics()).contains(" · "));
    }

    void aSecondPressGoesToTheResultAtOnce() {
        openCase("follower-cannot-write");
        trigger("lecture.start");
        trigger("speed.0.5×");
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return progress().playing && !m_window->feed().waits(); }));
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return !m_window->feed().waits(); }));
        QVERIFY(!progress().playing && progress().shownResult);
    }

    void theLineBeforeACrashIsPreparation() {
        ask("Who gets the lock?");
        for (int clients = 0; clients < 2; ++clients) click("lock");
        execute({"C1 crash"});
        press(Qt::Key_PageDown);
        trigger("lecture.start");
        const std::vector<Screen> seen = walk();
        QVERIFY2(seen.at(1).caption.contains("C2 holds"), qPrintable(seen.at(1).caption));
    }

    void nextPlaysOnFromARequestThatIsStuck() {
        ask("Is the write kept?");
        execute({"C1 connect S5"});
        playOut();
        execute({"partition S1 S2 S3 S4 | S5 C1", "C1 create /a"});
        walk();
        QVERIFY(isAtEnd() && view().leader == ServerId{4});
    }

    void aQuestionThatIsTypedEarlyLeavesTheResultToTheOneBefore() {
        ask("Who takes over?");
        execute({"crash S5"});
        trigger("speed.0.5×");
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return progress().playing && !m_window->feed().waits(); }));
        ask("And now?");
        playAtFullSpeed();
        trigger("lecture.start");
        press(Qt::Key_PageDown);
        QVERIFY(heading() == "Who takes over?" && caption().contains("S4 took over"));
    }

    void theArrowKeysTakeSingleSteps() {
        openCase("follower-then-leader");
        trigger("lecture.start");
        press(Qt::Key_Right);
        QVERIFY2(caption().startsWith("S1 crashed") && !progress().shownResult, qPrintable(caption()));
        QCOMPARE(action("run.stepBack").shortcut(), QKeySequence(Qt::Key_Left));
        press(Qt::Key_Left);
        QVERIFY(caption().isEmpty() && !heading().isEmpty());
    }

    void steppingByCaptionsSkipsNoQuestion() {
        prepareThreeExamples();
        ask("And then S4?");
        crash(4);
        trigger("lecture.start");
        const std::vector<Screen> seen = walk();
        trigger("lecture.start");
        press(Qt::Key_6, Qt::AltModifier);
        QVERIFY(walk() == seen);
        trigger("lecture.start");
        for (const Screen& screen : seen) {
            QVERIFY(onWall() == screen);
            press(Qt::Key_Right);
        }
    }

    void aQuestionIsRewordedAndRemovedInTheList() {
        prepareThreeExamples();
        clickQuestion("S5");
        QVERIFY(onWall() == Screen({"What if S5 fails?", {}}));
        edit("lecture.reword");
        typeInDialog("Who follows S5 and S4?");
        QCOMPARE(heading(), "Who follows S5 and S4?");
        clickQuestion("S1");
        edit("lecture.remove");
        QCOMPARE(serversAskedAbout(), "543");
        trigger("undo");
        trigger("undo");
        QCOMPARE(serversAskedAbout(), "153");
    }

    void examplesAreMovedAndDeletedAndUndoBringsThemBack() {
        prepareThreeExamples();
        edit("lecture.earlier");
        clickQuestion("S1");
        edit("lecture.later");
        QCOMPARE(serversAskedAbout(), "315");
        edit("lecture.delete");
        QCOMPARE(serversAskedAbout(), "35");
        clickQuestion("S3");
        for (const char* order : {"315", "135", "153"}) {
            trigger("undo");
            QCOMPARE(serversAskedAbout(), order);
        }
        for (int edits = 0; edits < 3; ++edits) trigger("redo");
        saveAndReopen();
        QVERIFY(serversAskedAbout() == "35" && shell().isShown("future"));
        playAtFullSpeed();
        checkWalk();
        QVERIFY(!shell().isShown("future"));
    }

    void theOnlyExampleCanBeDeletedAndRestored() {
        ask("What if S5 fails?");
        crash(5);
        showView("future");
        edit("lecture.delete");
        QVERIFY(std::ranges::none_of(progress().branches, hasOwnQuestions));
        clickText("Undo");
        QVERIFY(heading() == "What if S5 fails?" && view().leader == ServerId{4});
    }

    void anExamplesTableOpensAgain() {
        openCase("two-tables");
        showView("future");
        clickQuestion("Which log is newest");
        edit("lecture.table");
        QVERIFY(shell().isShown("ensemble") && view().servers.size() == 3);
        QCOMPARE(toString(server(2).diskLast), "5.2");
    }
};

QTEST_MAIN(TestQuestionWalk)
#include "tst_question_walk.moc"
