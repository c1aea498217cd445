// SPDX-License-Identifier: GPL-3.0-or-later
// From the end of the first hour through the second: the end pages, the stored places, and the class window.
#include "tests/ui/widgets/classroom/painted_text.h"
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/help/manual_window.h"

using namespace zab;

class TestSecondHour : public PathWindow {
    Q_OBJECT

    static void finish(const Plan& path) { StudyRecord::notePlace(path, {path.stops().size()}); }
    void openEndOfFirstHour() {
        finish(firstHour());
        WindowFixture::makeWindow();
        trigger("path");
        QVERIFY(state().isPathEnd);
    }
    void tabTo(const QString& name) {
        for (int presses = 0; presses < 40 && !button(name)->hasFocus(); ++presses) press(Qt::Key_Tab);
        QVERIFY2(button(name)->hasFocus(), qPrintable(name));
    }

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void theKeyboardLeadsFromTheFirstHourIntoTheSecond() {
        beginAt("16-lock-chain.lab");
        walk();
        solveProblems();
        QVERIFY(state().isPathEnd);
        tabTo("path.onward");
        press(Qt::Key_Space);
        QCOMPARE(lesson(), "story-zab.lab");
        QVERIFY(state().isOnPath && StudyRecord::isFinished(firstHour()));
    }

    void aFirstHourThatWasFinishedInVersion110LeadsToTheSecond() {
        QFile file(QStringLiteral(ZAB_SOURCE_DIR "/tests/compat/16d64c38/end.zabprogress"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(StudyRecord::addFile(file.readAll()), QString());
        beginPath();
        QCOMPARE(lesson(), "story-zab.lab");
        QVERIFY(StudyRecord::isFinished(firstHour()));
    }

    void aProgressFileKeepsTheFurtherPlaceOfEachHour() {
        const StudyRecord::Place early{1, 2}, late{6, 3};
        StudyRecord::notePlace(firstHour(), early);
        StudyRecord::notePlace(secondHour(), late);
        const QByteArray file = StudyRecord::toFile();
        StudyRecord::notePlace(firstHour(), late);
        StudyRecord::notePlace(secondHour(), early);
        QCOMPARE(StudyRecord::addFile(file), QString());
        QVERIFY(StudyRecord::place(firstHour()) == late && StudyRecord::place(secondHour()) == late);
    }

    void missedQuestionsComeAgainOneAfterTheOther() {
        const std::vector<const CourseLesson*> stops = firstHour().stops();
        const std::vector<std::string> missed{stops[0]->questions[0].text, stops[0]->questions[1].text,
                                              stops[7]->questions[1].text};
        for (const std::string& question : missed) StudyRecord::note(question, false);
        openEndOfFirstHour();
        trigger("study.retry");
        for (const std::string& question : missed) {
            QCOMPARE(caption().toStdString(), question);
            QVERIFY(shell().mode.layout().isQuiet);
            for (int presses = 0; presses < 10 && !poll().isRevealed(); ++presses) press(keyToGoOn());
            press(Qt::Key_Right);
        }
        QVERIFY(state().isPathEnd);
        QVERIFY(StudyRecord::wrong().empty() && StudyRecord::isFinished(firstHour()));
    }

    void onlyStartAgainMakesAnHourUnfinished() {
        openEndOfFirstHour();
        click("takeaway7");
        QCOMPARE(lesson(), "08-committed-survives.lab");
        QVERIFY(state().isOnPath && StudyRecord::isFinished(firstHour()));
        trigger("path");
        click("path.again");
        QCOMPARE(lesson(), "story-purpose.lab");
        QVERIFY(!StudyRecord::isFinished(firstHour()));
    }

    void aLinkToAnotherStopDoesNotMoveThePlace() {
        finish(firstHour());
        beginAt("story-zab.lab");
        shell().documents.open(courseLessonOf("story-registry.lab")->path);
        rest();
        press(keyToGoOn());
        QCOMPARE(StudyRecord::place(coursePaths()[1])->stop, 0U);
    }

    void theLastPageLeadsToPracticeAndToARealZooKeeper() {
        finish(firstHour());
        beginAt("story-cap.lab");
        walk();
        click("path.practice");
        QVERIFY(isAtProblem());
        trigger("path.second");
        click("path.real");
        QCOMPARE(m_window->findChild<ManualWindow*>()->pageName(), "real-zookeeper.md");
    }

    void aStoryByItselfLeadsToItsLesson() {
        WindowFixture::makeWindow();
        trigger("lesson.story-cap");
        walk();
        QCOMPARE(lesson(), "18-consistent-or-available.lab");
    }

    void theServerThatTwoQuorumsShareIsOutlined() {
        beginAt("08-committed-survives.lab");
        goTo("That server");
        const std::vector<Evidence::Spot> spots = stage().options().highlights;
        QVERIFY(!spots.empty());
        for (const Evidence::Spot& spot : spots) QVERIFY(spot.actor == ActorId(ServerId{1}));
        press(Qt::Key_Right);
        QVERIFY(stage().options().highlights.empty());
    }

    void aColumnWithDifferentNumbersIsNotCalledEqual() {
        beginAt("02-newest-history.lab");
        goTo("S1 is the leader");
        QVERIFY2(pictureTexts().contains("S1=S3") && !pictureTexts().contains("equal"),
                 qPrintable(pictureTexts().join('|')));
    }

    void aClickerTakesTheClassThroughTheSecondHour() {
        beginAt("story-zab.lab");
        playAtFullSpeed();
        part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        press(Qt::Key_F5);
        ClassWindow* wall = part<ClassScreens>().classWindow();
        QVERIFY(wall);
        wall->resize(1024, 768);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QStringList faults;
        for (const QString& stop : stopsOf(secondHour())) {
            QCOMPARE(lesson(), stop);
            walk([&] {
                if (!tests::PaintedText(*wall).contains(caption())) faults << "The class does not see: " + caption();
            });
        }
        expectNone(faults);
        QVERIFY(tests::PaintedText(*wall).contains("That was the second hour"));
    }
};

QTEST_MAIN(TestSecondHour)
#include "tst_second_hour.moc"
