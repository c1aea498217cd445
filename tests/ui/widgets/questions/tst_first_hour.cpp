// SPDX-License-Identifier: GPL-3.0-or-later
// A newcomer's first hour in the real window: how the student gets from one screen to the next.
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/widgets/files/document_actions.h"

using namespace zab;

class TestFirstHour : public PathWindow {
    Q_OBJECT

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void aClickOnWhatGlowsIsNext() {
        beginPath();
        goTo("Turn S1 off");
        QVERIFY(stage().options().invited);
        clickPower(1);
        QVERIFY(caption().contains("one server is not enough"));
        QCOMPARE(progress().branch.id, BranchInfo::kLesson);
        QVERIFY(state().isOnPath && !stage().options().invited);
    }

    void aMoveInAChallengeHasNotLeftThePath() {
        beginPath();
        trigger("challenge.continue");
        clickPower(3);
        QCOMPARE(progress().branch.parent, BranchInfo::kLesson);
        QCOMPARE(message("path"), QString());
    }

    void aCaptionAndAnAnswerWaitForTheirPicture() {
        beginPath();
        const auto captionWhilePlaying = [this](Qt::Key key) {
            run().setPacing({Pacing::Mode::VirtualTime, 0.000001});
            QTest::keyClick(m_window->windowHandle(), key);
            const bool plays = QTest::qWaitFor([this] { return progress().playing; }, tests::kHangMs);
            tests::finishDeferredWork(*m_window);
            QString during = plays ? caption() : QString();
            run().setPacing({.unlimited = true});
            rest();
            return during;
        };
        goTo("are its clients");
        QVERIFY(captionWhilePlaying(Qt::Key_Right).contains("are its clients"));
        QVERIFY(caption().startsWith("C1 claims the job"));
        press(Qt::Key_Right);
        QVERIFY(captionWhilePlaying(Qt::Key_1).endsWith("What will happen?"));
    }

    void showEverythingIsRemembered() {
        beginPath();
        const qsizetype few = controls().size();
        click("view.everything");
        QVERIFY(stage().options().details.isEverything() && controls().size() > few);
        dropWindow();
        beginPath();
        QVERIFY(stage().options().details.isEverything());
    }

    void thePlaceIsKeptInTheSettingsAndInAProgressFile() {
        beginPath();
        goTo("That many is a quorum");
        const QString sentence = caption();
        const QByteArray file = StudyRecord::toFile();
        for (const bool isFromFile : {false, true}) {
            dropWindow();
            if (isFromFile) {
                QSettings().clear();
                QCOMPARE(StudyRecord::addFile(file), QString());
            }
            makeWindow();
            trigger("home");
            click("path");
            QCOMPARE(caption(), sentence);
            QVERIFY(state().isOnPath);
        }
    }

    void aRecoveredLessonIsStillOnThePath() {
        for (const int number : {6, 5}) {
            dropWindow();
            StudyRecord::notePlace(firstHour(), {2, 1});
            const QTemporaryDir folder;
            QFile lesson(courseLessons().at(number - 1).path), journal(folder.filePath("left.lab"));
            QVERIFY(lesson.open(QIODevice::ReadOnly) && journal.open(QIODevice::WriteOnly));
            journal.write("# \nversion 3\nfuture 1\n bookmark 0s after 0\n" + lesson.readAll() + "end\n");
            journal.close();
            makeWindow();
            trigger("home");
            part<DocumentActions>().keepJournal(folder.path());
            rest();
            clickText("Recover");
            QCOMPARE(state().isOnPath, number == 5);
            QCOMPARE(state().studies(), number == 5);
        }
        press(Qt::Key_PageDown), press(Qt::Key_PageDown);
        QCOMPARE(StudyRecord::place(firstHour()).value_or(StudyRecord::Place()).caption, 2);
    }

    void thePathGradesAClickAndChangesNoSetting() {
        beginPath();
        QVERIFY(state().studies() && !action("study").isChecked());
        trigger("lesson.1");
        QVERIFY(!state().studies());
    }

    void aTermSaysWhatItMeansToThePointerAndToTheKeyboard() {
        beginPath();
        goTo("is a znode");
        const QString meaning = termNamed("znode")->definition();
        const QRect before = stage().geometry();
        const QPoint word = captionLabel().placeOf(captionLabel().terms().front()).center().toPoint();
        QTest::mouseClick(&captionLabel(), Qt::LeftButton, {}, word);
        rest();
        QCOMPARE(message("term"), meaning);
        QCOMPARE(stage().geometry(), before);
        press(Qt::Key_Left);
        QCOMPARE(message("term"), QString());

        goTo("is a znode");
        for (int presses = 0; presses < 20 && !captionLabel().hasFocus(); ++presses) press(Qt::Key_Tab);
        QCOMPARE(message("term"), meaning);
    }
};

QTEST_MAIN(TestFirstHour)
#include "tst_first_hour.moc"
