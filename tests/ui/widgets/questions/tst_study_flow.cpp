// SPDX-License-Identifier: GPL-3.0-or-later
// Alone at home, through the real window: a question waits, a hint comes before the answer, and what was wrong comes back.
#include "tests/ui/widgets/questions/question_window.h"
#include "ui/widgets/questions/study_bar.h"
#include "ui/widgets/questions/study_map.h"
#include "ui/widgets/questions/study_mode.h"

#include <QLabel>
#include <QSettings>
#include <QTemporaryDir>

using namespace zab;

class TestStudyFlow : public QuestionWindow {
    Q_OBJECT

private slots:
    void initTestCase() { QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_settings.path()); }  // other tests clear theirs meanwhile
    void init() {
        QSettings().clear();
        makeWindow();
    }
    void cleanup() { dropWindow(); }

    void aStrangerComesIntoLessonOneByOneClick() {
        QVERIFY(m_window->documents().openReadyLesson());
        m_window->restoreLayout();
        rest();
        click("studyOffer1");
        QCOMPARE(m_window->documents().name(), "01-largest-id.lab");
        QVERIFY(study().isAlone() && m_window->feed().progress().beat == 1 && m_window->teaching().studyBar->isHidden());
    }

    void aQuestionWaitsAndAWrongAnswerGetsAHintFirst() {
        toTheQuestion();
        study().on->setChecked(true);
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_Right, Qt::Key_PageDown}) press(key);
        QVERIFY(poll().takesVotes() && hint().startsWith("Choose an answer first"));
        click("option1");
        QVERIFY(poll().takesVotes());
        QCOMPARE(hint(), "Think again: Compare the logs.");
        press(Qt::Key_2);
        QCOMPARE(tile(1).accessibleDescription(), "wrong; Myth: Small ids win.; your first choice");
        QCOMPARE(tile(2).accessibleDescription(), "right; your second choice");
        QCOMPARE(StudyRecord::resultOf(poll().question()->text), StudyRecord::Result::Wrong);

        press(Qt::Key_V);
        press(Qt::Key_H);
        QCOMPARE(hint(), "Hint: Compare the logs.");
        press(Qt::Key_2);
        QVERIFY(poll().isRevealed());
        QCOMPARE(StudyRecord::resultOf(poll().question()->text), StudyRecord::Result::Wrong);  // the answer was known

        tile(2).setFocus();
        press(Qt::Key_Space);  // is the run's, and the option that goes gives the keys back to the stage
        QCOMPARE(headline(), "The end.");
        QCOMPARE(QApplication::focusWidget(), &m_window->stage());
    }

    void onTheProjectorNothingWaitsAndNothingIsKept() {
        study().on->setChecked(true);
        m_window->setProjector(true);
        toTheQuestion();
        press(Qt::Key_1);
        press(Qt::Key_Space);
        QVERIFY(poll().isRevealed() && StudyRecord::isEmpty());
    }

    void aStrangerWhoOpensALessonIsOfferedItAgainAndTheStripOnlyInterruptsIt() {
        m_window->teaching().restoreSettings(true);
        toTheQuestion();
        click("studyOffer1");
        for (const bool alone : {false, true}) {
            press(Qt::Key_F7);
            QCOMPARE(study().isAlone(), alone);
        }
    }

    void whatWasWrongComesBackLater() {
        const CourseLesson& first = courseLessons().front();
        study().study(first);
        answerAll(0);
        QVERIFY(StudyRecord::wrong(QDate::currentDate().addDays(-1)).empty());     // not at once,
        QCOMPARE(StudyRecord::wrong(QDate::currentDate().addDays(1)).size(), 1U);  // but on another day
        click("studyOffer1");
        QVERIFY(m_window->documents().name().startsWith("02"));
        answerAll(-1);  // or after other questions
        click("studyOffer1");
        QVERIFY(poll().takesVotes());
        QCOMPARE(poll().question()->text, first.questions.front().text);
        answerAll(-1);
        QVERIFY(StudyRecord::wrong().empty());
    }

    void playStopsAtEachText() {
        study().on->setChecked(true);
        m_window->documents().open(tests::scriptOf(kLesson));
        press(Qt::Key_Space);
        QCOMPARE(headline(), "Three serve.");
    }

    void aRepeatLeadsOnToTheNextWrongAnswer() {
        for (const int lesson : {0, 4}) StudyRecord::note(courseLessons().at(lesson).questions[0].text, false, QDate::currentDate());
        study().study(courseLessons().front(), &courseLessons().front().questions[0]);
        rest();
        press(static_cast<Qt::Key>(Qt::Key_1 + static_cast<int>(poll().question()->right)));
        click("studyOffer1");
        QCOMPARE(poll().question()->text, courseLessons().at(4).questions[0].text);
    }

    void theMapShowsTheRecordAndOneClickDeletesIt() {
        const CourseLesson& fifth = courseLessons().at(4);
        StudyRecord::note(fifth.questions[0].text, true, QDate::currentDate());
        StudyRecord::note(fifth.questions[1].text, false, QDate::currentDate());
        toTheQuestion();
        m_window->teaching().map->trigger();
        const auto* idea = m_window->findChild<StudyMap*>()->findChild<QWidget*>("idea5");
        QCOMPARE(idea->accessibleDescription(), "Right: 1. Wrong: 1. Not asked yet: 0.");
        click("erase");
        QCOMPARE(idea->accessibleDescription(), "Right: 0. Wrong: 0. Not asked yet: 2.");
        QVERIFY(idea->accessibleName().endsWith('?'));  // its idea would be the answer
        QVERIFY(QSettings().allKeys().filter("answers").isEmpty());
        click("idea5");
        QVERIFY(study().isAlone() && m_window->documents().name().startsWith("05"));
    }

private:
    StudyMode& study() const { return *m_window->teaching().study; }
    QString hint() const { return m_window->findChild<QLabel*>("hint")->text(); }
    /// To the end of the lesson; the question with that number wrongly.
    void answerAll(int wrong) {
        rest();
        for (int question = 0; m_window->feed().progress().beat < m_window->feed().progress().beats;) {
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
