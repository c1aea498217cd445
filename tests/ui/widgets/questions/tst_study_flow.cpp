// SPDX-License-Identifier: GPL-3.0-or-later
// Alone at home, through the real window: a question waits, a hint comes before the answer, and what was wrong comes
// back.
#include "tests/ui/widgets/questions/question_window.h"
#include "ui/features/course/study_record.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/questions/study_map.h"
#include "ui/widgets/questions/study_mode.h"

#include <QSettings>
#include <QTemporaryDir>

using namespace zab;

class TestStudyFlow : public QuestionWindow {
    Q_OBJECT

    /// The first offer, if it names that lesson by its number and the start of its title.
    QString nextLesson(int number) const {
        const QString title = QString::fromStdString(courseLessons().at(static_cast<std::size_t>(number) - 1).title);
        const QString start = QStringLiteral("Lesson %1: %2").arg(number).arg(title.left(12));
        return offers().filter(start).value(0, start);
    }

private slots:
    void initTestCase() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
    }  // other tests clear theirs meanwhile
    void init() {
        QSettings().clear();
        makeWindow();
    }
    void cleanup() {
        dropWindow();
        StudyRecord::setToday({});
    }

    void progressComesBackFromItsFile() {
        const CourseChallenge& challenge = courseChallenges().front();
        const std::string& question = courseLessons().front().questions.front().text;
        StudyRecord::noteWon(challenge, 3, "zab1:long");
        StudyRecord::noteFinished(courseLessons().back());
        StudyRecord::note(question, true);
        const QTemporaryDir folder;
        const QString path = folder.filePath("mine.zabprogress");
        const auto open = [&](const QByteArray& bytes) {
            QVERIFY(writeWholeFile(path, bytes).isEmpty());
            shell().documents.openAll({path});
        };
        const QByteArray file = StudyRecord::toFile();
        StudyRecord::erase();
        for (const QByteArray& bad : {file.chopped(9), QByteArray(file).replace("Progress\": 1", "Progress\": 2")}) {
            open(bad);
            QVERIFY(StudyRecord::isEmpty() && message("document").startsWith("Cannot load"));
        }
        StudyRecord::noteWon(challenge, 2, "zab1:short");
        StudyRecord::setToday(QDate(2026, 3, 1));
        StudyRecord::note(question, false);
        StudyRecord::setToday({});
        open(file);
        QVERIFY(StudyRecord::isFinished(courseLessons().back()));
        QCOMPARE(StudyRecord::resultOf(question), StudyRecord::Result::Right);
        QCOMPARE(StudyRecord::codeOfWin(challenge), "zab1:short");
    }

    void progressThatCannotBeStoredSaysSo() {
        const QTemporaryDir folder;
        QVERIFY(writeWholeFile(folder.filePath("file"), "x").isEmpty());
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.filePath("file/settings"));
        StudyRecord::noteFinished(courseLessons().back());
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
        QTRY_VERIFY(message("progress").contains("cannot be saved"));
        StudyRecord::noteFinished(courseLessons().back());
        QTRY_VERIFY(message("progress").isEmpty());
    }

    void aQuestionWaitsAndAWrongAnswerGetsAHintFirst() {
        toTheQuestion();
        trigger("study");
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_Right, Qt::Key_PageDown}) press(key);
        QVERIFY(poll().takesVotes() && hint().startsWith("Choose an answer first"));
        click("option1");
        QVERIFY(poll().takesVotes());
        QCOMPARE(hint(), "Think again: Compare the logs.");
        press(Qt::Key_2);
        QCOMPARE(tile(1).accessibleDescription(), "wrong; Misconception: Small ids win.; your first choice");
        QCOMPARE(tile(2).accessibleDescription(), "correct; your second choice");
        QCOMPARE(StudyRecord::resultOf(poll().question()->text), StudyRecord::Result::Wrong);

        press(Qt::Key_V);
        press(Qt::Key_H);
        QCOMPARE(hint(), "Hint: Compare the logs.");
        press(Qt::Key_2);
        QVERIFY(poll().isRevealed());
        QCOMPARE(StudyRecord::resultOf(poll().question()->text), StudyRecord::Result::Wrong);  // the answer was known

        tile(2).setFocus();
        press(Qt::Key_Space);  // is the run's, and the option that goes gives the keys back to the stage
        QCOMPARE(caption(), "The end.");
        QCOMPARE(QApplication::focusWidget(), &stage());
    }

    void nextAfterARightAnswerDoesNotSkipTheDemonstration() {
        toTheQuestion();
        trigger("study");
        run().setPacing({Pacing::Mode::VirtualTime, 0.001});
        action("question.option2").trigger();
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return !m_window->feed().waits(); }, tests::kHangMs));
        QVERIFY(progress().playing && !poll().isRevealed() && study().words().startsWith("Watch"));
        trigger("run.next");
        QVERIFY(poll().isRevealed());
    }

    void whilePresentingNothingWaitsAndNothingIsKept() {
        trigger("study");
        trigger("present");
        toTheQuestion();
        press(Qt::Key_1);
        press(Qt::Key_Space);
        QVERIFY(poll().isRevealed() && StudyRecord::isEmpty());
    }

    void theFirstQuestionOffersStudyingAloneAndTheStripOnlyInterruptsIt() {
        toTheQuestion();
        clickText("I'm studying alone");
        QVERIFY(study().isAlone() && message("voting").isEmpty());
        for (const bool alone : {false, true}) {
            press(Qt::Key_F7);
            QCOMPARE(study().isAlone(), alone);
        }
    }

    void whatWasWrongComesBackOnTheNextDayAndNotByReplaying() {
        const CourseLesson& first = courseLessons().front();
        for (const int wrong : {0, -1}) {
            study().setOn(true);
            trigger("lesson.1");
            answerAll(wrong);
            QVERIFY(StudyRecord::wrong().size() == 1 && StudyRecord::due().empty());
        }
        QCOMPARE(offers(), QStringList{nextLesson(2)});
        StudyRecord::setToday(QDate::currentDate().addDays(1));
        trigger("home");
        click("path");
        QCOMPARE(poll().question()->text, first.questions.front().text);
        press(static_cast<Qt::Key>(Qt::Key_1 + static_cast<int>(poll().question()->right)));
        QVERIFY(StudyRecord::wrong().empty() && StudyRecord::due().empty());
    }

    void aFinishedLessonIsMarkedUntilTheRecordIsDeleted() {
        trigger("lesson.1");
        press(Qt::Key_Space);
        QVERIFY(!isMarked(1) && offers().isEmpty());  // it is only begun
        watchToTheEnd(1);
        QVERIFY(isMarked(1) && !isMarked(2));

        dropWindow();
        makeWindow();
        QVERIFY(isMarked(1) && !isMarked(2));
        trigger("home");
        QCOMPARE(button("path")->text(), "Next: lesson 2");
        trigger("study.progress");
        click("erase");
        QVERIFY(!StudyRecord::isEmpty());
        click("reallyErase");
        QCOMPARE(button("path")->text(), "Start here: the first hour");
        QVERIFY(!isMarked(1));
    }

    void progressThatIsDeletedAtTheEndOfALessonStaysDeleted() {
        watchToTheEnd(1);
        trigger("study.progress");
        click("erase");
        click("reallyErase");
        m_window->findChild<StudyMap*>()->reject();
        trigger("home");
        QVERIFY(StudyRecord::isEmpty() && !isMarked(1));
    }

    void theEndOfALessonOffersTheNextUnfinishedOne() {
        for (const int lesson : {2, 3}) watchToTheEnd(lesson);
        trigger("study");
        trigger("lesson.1");
        answerAll(-1);
        QVERIFY(isMarked(1));
        QCOMPARE(offers(), QStringList{nextLesson(4)});
        clickText(nextLesson(4));
        QVERIFY(m_window->documents().name().startsWith("04") && progress().beat == 1);
        QVERIFY(!isMarked(4) && message("lesson").isEmpty());
    }

    void theOfferGoesBackToASkippedLessonAndEndsWithTheCourse() {
        for (const CourseLesson& lesson : courseLessons())
            if (lesson.number != 1 && lesson.number != 3) StudyRecord::noteFinished(lesson);
        trigger("study");
        trigger("lesson.3");
        answerAll(-1);
        clickText(nextLesson(1));
        answerAll(-1);
        QVERIFY(!message("lesson").isEmpty() && offers().isEmpty());
    }

    void aClassGoesOnInOrderAndSeesNoOfferWhilePresenting() {
        for (const int lesson : {2, 1}) watchToTheEnd(lesson);
        QCOMPARE(offers(), QStringList{nextLesson(2)});
        trigger("present");
        QVERIFY(message("lesson").isEmpty());
    }

    void questionsThatWereNotAnsweredAreNotCountedAsWrong() {
        watchToTheEnd(1);
        trigger("study");
        QVERIFY2(!message("lesson").isEmpty() && !message("lesson").contains("You got"), qPrintable(message("lesson")));
    }

    void playStopsAtEachText() {
        trigger("study");
        m_window->documents().open(tests::scriptOf(kLesson));
        press(Qt::Key_Space);
        QCOMPARE(caption(), "Three serve.");
    }

    void theMapShowsTheRecordAndOneClickDeletesIt() {
        const CourseLesson& fifth = courseLessons().at(4);
        StudyRecord::note(fifth.questions[0].text, true);
        StudyRecord::note(fifth.questions[1].text, false);
        toTheQuestion();
        trigger("study.progress");
        const auto* idea = m_window->findChild<StudyMap*>()->findChild<QWidget*>("idea5");
        QCOMPARE(idea->accessibleDescription(), "Correct: 1. Incorrect: 1. Not asked yet: 0.");
        click("erase");
        click("reallyErase");
        QCOMPARE(idea->accessibleDescription(), "Correct: 0. Incorrect: 0. Not asked yet: 2.");
        QVERIFY(idea->accessibleName().endsWith('?'));  // its idea would be the answer
        QVERIFY(QSettings().allKeys().filter("answers").isEmpty());
        click("idea5");
        QVERIFY(study().isAlone() && m_window->documents().name().startsWith("05"));
    }

private:
    StudyMode& study() const { return part<StudyMode>(); }
    QString hint() const { return message("question"); }
    bool isMarked(int lesson) const { return action("lesson." + std::to_string(lesson)).text().endsWith("✓"); }
    /// What the message at the end of a lesson offers.
    QStringList offers() const {
        QStringList labels;
        if (const UserMessage* shown = shell().messages.find("lesson"))
            for (const UserMessage::Offer& offer : shown->offers) labels << offer.label;
        return labels;
    }
    void watchToTheEnd(int lesson) {
        trigger("lesson." + std::to_string(lesson));
        for (int presses = 0; progress().beat < progress().beats; ++presses) {
            QVERIFY(presses < 200);
            press(Qt::Key_Space);
        }
    }
    /// To the end of the lesson; the question with that number wrongly.
    void answerAll(int wrong) {
        rest();
        for (int question = 0; progress().beat < progress().beats;) {
            if (!poll().takesVotes()) {
                press(Qt::Key_Space);
                continue;
            }
            const int right = static_cast<int>(poll().question()->right);
            if (question++ == wrong) press(right == 0 ? Qt::Key_2 : Qt::Key_1);
            press(static_cast<Qt::Key>(Qt::Key_1 + right));
        }
    }

    QTemporaryDir m_settings;
};

QTEST_MAIN(TestStudyFlow)
#include "tst_study_flow.moc"
