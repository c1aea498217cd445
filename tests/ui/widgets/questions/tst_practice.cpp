// SPDX-License-Identifier: GPL-3.0-or-later
// Problems in the real window: on a path, in a round of ten, from a link, and in front of a class.
#include "tests/ui/widgets/classroom/painted_text.h"
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/features/course/link.h"
#include "ui/features/course/skills.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/questions/study_mode.h"

#include <QTextBrowser>

using namespace zab;

class TestPractice : public PathWindow {
    Q_OBJECT

    const Question& question() const { return *poll().question(); }
    void choose(std::size_t option) { press(static_cast<Qt::Key>(Qt::Key_1 + option)); }
    void miss() { choose(question().right == 0 ? 1 : 0); }
    QString why() {
        trigger("question.why");
        auto& details = part<DetailsPanel>();
        return fastForwardUntil([&] { return !details.findChild<AnswerPage*>()->isWaiting(); })
                   ? details.findChild<QTextBrowser*>()->toPlainText()
                   : QString();
    }
    /// Answers everything right until a page comes, and returns the documents on the way.
    QStringList finishRound() {
        QStringList documents;
        for (; !state().isHome && documents.size() < 20; press(Qt::Key_Right)) {
            if (documents.isEmpty() || documents.back() != lesson()) documents << lesson();
            for (choose(question().right); isAtProblem() && progress().beat < progress().beats;
                 choose(question().right))
                press(Qt::Key_Right);
        }
        return documents;
    }
    void goToProblem() {
        playAtFullSpeed();
        shell().bench.client.ask(SeekToCaption{progress().beats});
        rest();
        press(Qt::Key_Right);
    }
    void openLink(const QString& link, const QSize& size = {1366, 768}) {
        WindowFixture::makeWindow(size);
        playAtFullSpeed();
        QVERIFY(part<ShareCodes>().open(link));
        rest();
    }
    HitTarget targetOfAnswer() const {
        const std::string& name = question().choices[question().right].text;
        for (const ShapeGroup& thing : stage().scene().things) {
            const HitTarget& is = thing.target;
            if ((is.kind == HitKind::Server && toString(is.server) == name) ||
                (is.kind == HitKind::Client && toString(is.client) == name) ||
                (is.kind == HitKind::LogCell && toString(is.zxid) == name))
                return is;
        }
        return {};
    }
    QString homeLine(const char* card) const { return button(card)->accessibleDescription(); }

private slots:
    void init() { useFreshSettings(); }
    void cleanup() {
        dropWindow();
        StudyRecord::setToday({});
    }

    void aStopEndsWithAProblemThatCanBeSkipped() {
        beginAt("08-committed-survives.lab");
        goToProblem();
        QVERIFY(isAtProblem() && lesson().contains("election") && shell().mode.layout().isQuiet);
        QCOMPARE(StudyRecord::place(firstHour())->stop, 6U);
        click("problem.skip");
        QCOMPARE(lesson(), "11-old-reads.lab");
        QVERIFY(!levelOf(Skill::Election).isBegun);
    }

    void aMissedSkillReturnsTwoStopsLaterWithOtherNumbers() {
        beginAt("08-committed-survives.lab");
        goToProblem();
        const QString missed = lesson();
        miss();
        QVERIFY(poll().isRevealed() && levelOf(Skill::Election).isMissed());
        press(Qt::Key_Right);
        QStringList problems;
        for (const char* stop : {"11-old-reads.lab", "14-watch-once.lab"}) {
            QCOMPARE(lesson(), stop);
            for (goToProblem(); isAtProblem(); walk()) problems << lesson();
        }
        QCOMPARE(problems.size(), 3);
        QVERIFY(problems.last().contains("election") && problems.last() != missed);
        QCOMPARE(levelOf(Skill::Election).casesInARow, 1);
    }

    void aClickOnTheThingAnswersAndDoesNothingElse_data() {
        QTest::addColumn<QString>("link");
        QTest::addColumn<QSize>("size");
        for (const char* skill : {"commit", "survival", "vote"}) {
            QTest::newRow(skill) << QString("#problem=%1&seed=2").arg(skill) << QSize(1366, 768);
            QTest::addRow("%s on a phone", skill) << QString("#problem=%1&seed=3").arg(skill) << QSize(390, 780);
        }
        QTest::newRow("lock") << "#problem=lock&seed=2" << QSize(1366, 768);
    }
    void aClickOnTheThingAnswersAndDoesNothingElse() {
        const QFETCH(QString, link);
        const QFETCH(QSize, size);
        openLink(link, size);
        for (std::size_t i = 0; i < question().choices.size(); ++i) {
            const OptionTile& option = tile(static_cast<int>(i) + 1);
            QVERIFY(option.isVisible() && option.width() >= 44 && !option.accessibleName().isEmpty());
        }
        const ShapeGroup* thing = stage().scene().find(targetOfAnswer());
        QVERIFY(thing);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, thing->bounds.center().toPoint());
        rest();
        QVERIFY(poll().isRevealed() && progress().branch.id == BranchInfo::kLesson && state().sideDrawer.empty());
        QCOMPARE(tile(static_cast<int>(question().right) + 1).accessibleDescription(), "correct; your first choice");
    }

    void eachSkillIsSolvedWithTheKeyboard() {
        openLink("#problem=quorum");
        for (const Skill skill : allSkills()) {
            trigger("problem." + std::string(skillId(skill)));
            walk();
            QCOMPARE(levelOf(skill).casesInARow, 1);
        }
    }

    void theVerdictComesAtOnceAndNextEndsTheRun() {
        for (const bool isRight : {true, false}) {
            openLink("#problem=watch&seed=4");
            run().setPacing({Pacing::Mode::VirtualTime, 0.001});
            const std::size_t right = question().right, option = isRight ? right : 4;
            action("question.option" + std::to_string(option + 1)).trigger();
            QVERIFY2(message("question").startsWith(isRight ? "Correct." : "Not quite. The change in step"),
                     qPrintable(message("question")));
            QVERIFY(!poll().isRevealed() &&
                    tile(static_cast<int>(right) + 1).accessibleDescription().startsWith("correct"));
            QVERIFY(
                QTest::qWaitFor([this] { return progress().playing && !m_window->feed().waits(); }, tests::kHangMs));
            trigger("run.next");
            QVERIFY(poll().isRevealed() && lesson() == u"problem-watch-4.lab");
            QCOMPARE(pictureTexts().filter(QRegularExpression("^notification")).size(), static_cast<qsizetype>(right));
            dropWindow();
        }
    }

    void aMissIsAnsweredAndWhyGivesTheReason_data() {
        QTest::addColumn<QString>("link");
        for (const Skill skill : allSkills())
            for (int seed = 1; seed <= casesOf(skill); ++seed)
                QTest::addRow("%s %d", skillId(skill).data(), seed)
                    << QString("#problem=%1&seed=%2").arg(skillId(skill).data()).arg(seed);
    }
    void aMissIsAnsweredAndWhyGivesTheReason() {
        const QFETCH(QString, link);
        openLink(link);
        for (const Problem::Asked& asked : Problem(*poll().problem()).questions) {
            if (poll().isRevealed()) press(Qt::Key_Right);
            miss();
            QCOMPARE(message("question").toStdString(), "Not quite. " + asked.rebuttals.at(asked.right == 0 ? 1 : 0));
            expectNone(tests::faultsOf(stage().scene(), m_look.theme()));
            const QString reason = why();
            if (qEnvironmentVariableIsSet("ZAB_SHOW"))
                qInfo().noquote() << QString::fromStdString(asked.text) << caption() << message("question") << reason;
            const Answer* answer = part<DetailsPanel>().findChild<AnswerPage*>()->shown();
            QVERIFY2(asked.why ? answer && !answer->isGeneric() : reason.contains(caption()), qPrintable(reason));
        }
    }

    void anAnswerKeepsTheLogsThatItSpeaksOf() {
        openLink("#problem=catching-up&seed=1");
        miss();
        QVERIFY(pictureTexts().contains("had " + QRegularExpression(R"(\d\.\d+)").match(caption()).captured()));
    }

    void aSecondMissOffersTheLesson() {
        openLink("#problem=read&seed=1");
        miss();
        QVERIFY(shell().messages.find("question")->offers.empty());
        press(Qt::Key_Right);
        miss();
        clickText("Open the lesson");
        QCOMPARE(lesson(), "11-old-reads.lab");
    }

    void replayingChangesNoScore() {
        openLink("#problem=lock&seed=1");
        for (int times = 0; times < 2; ++times) {
            choose(question().right);
            press(Qt::Key_Right);
            press(Qt::Key_Home);
            while (!poll().takesVotes()) press(Qt::Key_Right);
        }
        QCOMPARE(levelOf(Skill::Lock).casesInARow, 0);
        choose(question().right);
        press(Qt::Key_Right);
        miss();
        const QByteArray missed = StudyRecord::toFile();
        QVERIFY(levelOf(Skill::Lock).isMissed() && part<ShareCodes>().open("#problem=lock&seed=1"));
        rest();
        walk();
        QCOMPARE(StudyRecord::toFile(), missed);
    }

    void anAnswerAfterStartingOverCounts() {
        openLink("#problem=quorum&seed=1");
        press(Qt::Key_Home);
        while (!poll().takesVotes()) press(Qt::Key_Right);
        miss();
        QVERIFY(levelOf(Skill::Quorum).isMissed());
    }

    void aSkillFromTheMenuIsStudiedAlone() {
        makeWindow();
        trigger("problem.quorum");
        miss();
        QVERIFY(message("question").startsWith("Not quite."));
        trigger("study.review");
        QVERIFY(poll().isRevealed());
        StudyRecord::setToday(QDate::currentDate().addDays(1));
        trigger("study.review");
        QVERIFY(poll().takesVotes() && lesson().contains("quorum"));
    }

    void showingEverythingDoesNotShowTheAnswer() {
        openLink("#problem=lock&seed=2");
        shell().mode.set(&WindowState::wantsEverything, true);
        rest();
        QVERIFY(!pictureTexts().contains("HOLDS IT") && !shell().mode.layout().isQuiet);
        for (int questions = 0; questions < 2; ++questions) {
            if (poll().isRevealed()) press(Qt::Key_PageDown);
            choose(question().right);
        }
        QVERIFY(pictureTexts().contains("HOLDS IT"));
    }

    void aLinkOnTheCommandLineIsStudiedAlone() {
        openLink("#problem=quorum&seed=1");
        emit shell().restoringSettings();
        QVERIFY(state().studies());
    }

    void twoInstallationsDrawTheirOwnProblems() {
        openLink("#problem=quorum");
        QSet<QString> problems;
        for (int i = 0; i < 3; ++i) {
            QSettings().remove("practice");
            trigger("problem.quorum");
            problems << lesson();
        }
        QVERIFY(problems.size() > 1);
    }

    void allCasesInARowMasterASkill() {
        openLink("#problem=catching-up&seed=5");
        miss();
        walk();
        for (int solved = 0; solved < casesOf(Skill::CatchingUp); ++solved) {
            QCOMPARE(levelOf(Skill::CatchingUp).casesInARow, solved);
            walk();
        }
        trigger("home");
        QCOMPARE(homeLine("practice"), "Mastered: 1 of 11");
        QCOMPARE(button("practice")->toolTip(), "Skills mastered: 1 of 11");
        trigger("study.progress");
        QCOMPARE(button("skill-catching-up")->text(), "Catching up: mastered ✓");
        QVERIFY(!StudyRecord::toFile().contains("\"right\""));  // A problem's question is never asked again.
    }

    void aRoundEndsOnAPageWithWhatHasChanged() {
        makeWindow();
        playAtFullSpeed();
        trigger("home");
        click("practice");
        const QString missed = skillName(poll().problem()->name.skill);
        miss();
        if (progress().beat < progress().beats) trigger("problem.skip");
        else press(Qt::Key_Right);
        QCOMPARE(finishRound().size(), 9);
        press(Qt::Key_Right);
        QVERIFY(state().isPathEnd);
        QCOMPARE(m_window->findChild<QLabel*>("pathHeading")->text(),
                 "You got 9 of 10 right on the first try. Nothing else is due today.");
        for (int i = 1; i <= 10; ++i) {
            const QAbstractButton* card = button(qPrintable(QString("takeaway%1").arg(i)));
            QVERIFY(card->accessibleDescription().startsWith(
                card->text().startsWith(missed) ? "Missed" : "Kinds of problem solved in a row: 1 of"));
        }
        click("path.challenge");
        QVERIFY(progress().attempt.has_value());
    }

    void afterBothHoursEveryDayHasItsNextStep() {
        const QDate start(2027, 3, 1);
        StudyRecord::setToday(start);
        for (const Plan& path : coursePaths()) StudyRecord::notePlace(path, {path.stops().size()});
        Prng random;
        for (const Skill skill : allSkills())
            while (!levelOf(skill).isMastered()) {
                const Problem problem = problemOf(nextProblem({skill}, random), english);
                for (int i = 0; i < std::ssize(problem.questions); ++i) StudyRecord::noteProblem(problem, i, true);
            }
        StudyRecord::note(courseLessons().at(4).questions[0].text, false);
        makeWindow();
        playAtFullSpeed();
        for (const int day : {0, 1, 2, 4, 11, 32, 33}) {
            StudyRecord::setToday(start.addDays(day));
            trigger("home");
            if (day == 1 || day == 4 || day == 11 || day == 32) {
                QCOMPARE(homeLine("path"), "11 skills, 1 question that you missed");
                click("path");
                QCOMPARE(finishRound().size(), 10);
                click("path.onward");
                QCOMPARE(finishRound().size(), 2);
                trigger("home");
            }
            QCOMPARE(button("path")->text(), "Next: lesson 1");
        }
        for (const CourseLesson& one : courseLessons()) StudyRecord::noteFinished(one);
        emit part<StudyMode>().recordChanged();
        click("path");
        QVERIFY(progress().attempt.has_value());
    }

    void aBeginnerGetsNoProblemThatThePathHasNotTaught() {
        beginAt("story-purpose.lab");
        trigger("home");
        click("practice");
        QCOMPARE(lesson(), "story-purpose.lab");
        trigger("problem.vote");
        QCOMPARE(lesson(), "story-purpose.lab");
        clickText("Try it anyway");
        QVERIFY(isAtProblem());
    }

    void aRecoveredProblemIsStillOnThePath() {
        const QTemporaryDir folder;
        beginAt("08-committed-survives.lab");
        goToProblem();
        const QString asked = caption();
        const QByteArray courses = QByteArray::fromStdString(part<CourseLead>().text()).toPercentEncoding("/");
        m_window->documents().save(folder.filePath("saved"));
        rest();
        dropWindow();
        QFile saved(folder.filePath("saved")), journal(folder.filePath("left.lab"));
        QVERIFY(saved.open(QIODevice::ReadOnly) && journal.open(QIODevice::WriteOnly));
        journal.write("# \n" + saved.readAll());
        journal.close();
        journal.setFileName(folder.filePath("left.view"));
        QVERIFY(journal.open(QIODevice::WriteOnly) && journal.write("auto courses " + courses) > 0);
        journal.close();
        makeWindow();
        trigger("home");
        part<DocumentActions>().keepJournal(folder.path());
        rest();
        clickText("Recover");
        QCOMPARE(caption(), asked);
        walk();
        QCOMPARE(lesson(), "11-old-reads.lab");
    }

    void aClassGetsAProblemOnlyOnRequest() {
        beginAt("04-zxid.lab");
        part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        press(Qt::Key_F5);
        ClassWindow* wall = part<ClassScreens>().classWindow();
        wall->resize(1024, 768);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        goToProblem();
        QCOMPARE(lesson(), "08-committed-survives.lab");
        trigger("problem.here");
        const tests::PaintedText seen(*wall);
        QVERIFY(poll().takesVotes() && seen.contains(caption()) && seen.contains("Nobody"));
        choose(question().choices.size() - 1);
        QCOMPARE(poll().total(), 1);
        walk();
        QCOMPARE(lesson(), "11-old-reads.lab");
        QVERIFY(!levelOf(Skill::Election).isBegun);
    }

    void aDamagedLinkSaysWhy() {
        QVERIFY(std::get<QString>(readLink("#problem=cooking")).contains("no skill “cooking”"));
        for (const char* seed : {"0", "x", "99999999999999999999"})
            QVERIFY(std::get<QString>(readLink(QString("#problem=vote&seed=") + seed)).contains("from 1 to"));
    }
};

QTEST_MAIN(TestPractice)
#include "tst_practice.moc"
#include "ui/widgets/playback/course_lead.h"
