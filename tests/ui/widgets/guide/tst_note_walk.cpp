// SPDX-License-Identifier: GPL-3.0-or-later
// One key teaches the study note: each claim comes before its verdict, and only a student who is alone is graded.
#include "tests/ui/widgets/results/own_questions_fixture.h"
#include "ui/features/course/poll.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/guide/corrections_dialog.h"
#include "ui/widgets/guide/guide_page.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPointer>
#include <QSettings>
#include <QTextBrowser>
#include <QTreeWidget>

using namespace zab;
using namespace zab::tests;

class TestNoteWalk : public OwnQuestionsFixture {
    Q_OBJECT

    static ClaimGrade gradeOf(const GuideEntry& claim) { return claim.grade.value_or(ClaimGrade()); }
    static int judgedClaims() {
        return StudyRecord::countClaims(StudyRecord::Result::Right) +
               StudyRecord::countClaims(StudyRecord::Result::Wrong);
    }
    bool isAtClaim(const GuideEntry& claim) const {
        return onWall().question.contains(guideWords(claim.question)) && !isAtVerdict(claim);
    }
    bool isAtVerdict(const GuideEntry& claim) const {
        return onWall().question.contains(guideWords(claim.question)) &&
               caption().contains(truthSentence(gradeOf(claim).truth));
    }
    CorrectionsDialog* corrections() const {
        return qobject_cast<CorrectionsDialog*>(QApplication::activeModalWidget());
    }
    void openSection(int number) {
        QVERIFY(part<ShareCodes>().open(QString("https://example.org/lab/#guide=note&section=%1").arg(number)));
        rest();
    }

private slots:
    void init() {
        StudyRecord::erase();
        makeWindow();
        playAtFullSpeed();
    }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void pageDownAloneTeachesTheWholeNote_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "zh_CN"}) QTest::newRow(language) << language;
    }
    void pageDownAloneTeachesTheWholeNote() {
        const QFETCH(QString, language);
        m_look.setLanguage(language);
        for (const GuideEntry& claim : guideClaims()) StudyRecord::noteJudged(claim, Truth::HalfRight);
        const QByteArray record = StudyRecord::toFile();
        trigger("home");
        click("guide.note");
        present();
        for (const GuideEntry* claim : claimsOfNote({})) {
            const ClaimGrade grade = gradeOf(*claim);
            const QString words = guideWords(grade.truth == Truth::Right ? claim->answer : grade.correction);
            const PaintedText asked(wall());
            QVERIFY2(asked.contains(guideWords(claim->question)) && asked.contains(truthWord(Truth::HalfRight)),
                     claim->id);
            QVERIFY2(!asked.contains(truthSentence(grade.truth)) && !asked.contains(words), claim->id);
            press(Qt::Key_PageDown);
            const PaintedText answered(wall());
            QVERIFY2(answered.contains(guideWords(claim->question)) && answered.contains(words), claim->id);
            QVERIFY2(onWall().caption.startsWith(truthSentence(grade.truth)) && caption().contains(words), claim->id);
            press(Qt::Key_PageDown);
        }
        QVERIFY(corrections() && PaintedText(wall()).contains(guideTopicTitle(GuideTopic::Locks)));
        QCOMPARE(StudyRecord::toFile(), record);
        QVERIFY(progress().branches.size() <= 2 && !shell().documents.isModified());
    }

    void aSectionEndsOnItsOwnCorrectionsAndPageUpRetracesIt() {
        const std::vector<const GuideEntry*> claims = claimsOfNote(GuideTopic::Recovery);
        openSection(5);
        for (std::size_t presses = 0; presses < 2 * claims.size(); ++presses) press(Qt::Key_PageDown);
        QVERIFY(corrections());
        const QString page = corrections()->findChild<QTextBrowser*>()->toPlainText();
        QVERIFY(page.contains(guideTopicTitle(GuideTopic::Recovery)) &&
                !page.contains(guideTopicTitle(GuideTopic::Cap)));
        QTest::keyClick(corrections()->focusWidget(), Qt::Key_PageUp);
        focusWindow();
        for (auto claim = claims.rbegin(); claim != claims.rend(); ++claim) {
            QVERIFY2(isAtVerdict(**claim), (*claim)->id);
            press(Qt::Key_PageUp);
            QVERIFY2(isAtClaim(**claim), (*claim)->id);
            press(Qt::Key_PageUp);
        }
        QVERIFY(isAtClaim(*claims.front()));
        QVERIFY(!part<ShareCodes>().open("#guide=note&section=10"));
    }

    void aClickerPagesThroughLargeCorrectionsAndLeavesThem() {
        present();
        part<GuidePage>().showCorrections();
        const auto* page = corrections()->findChild<QTextBrowser*>();
        QVERIFY(QFontInfo(page->document()->defaultFont()).pixelSize() >= shell().mode.layout().panelTextPixels);
        const QPointer<CorrectionsDialog> dialog = corrections();
        int pages = 0;
        // A button may have the focus, and the clicker must work all the same.
        for (; pages < 100 && dialog && dialog->isVisible(); ++pages)
            QTest::keyClick(dialog->findChild<QAbstractButton*>("copyCorrections"), Qt::Key_PageDown);
        QVERIFY(pages > 2 && pages < 100 && part<GuidePage>().isVisible());
    }

    void afterItsCorrectionsASectionLeadsToTheNext() {
        const std::size_t claims = claimsOfNote(GuideTopic::Broadcast).size();
        openSection(4);
        for (std::size_t presses = 1; presses < 2 * claims; ++presses) press(Qt::Key_PageDown);
        shell().bench.client.stepForward(StepSize::Normal);
        rest();
        QVERIFY2(message("run").contains("still in flight"), qPrintable(message("run")));
        press(Qt::Key_PageDown);
        QTest::keyClick(corrections()->focusWidget(), Qt::Key_PageDown);
        focusWindow();
        QVERIFY(isAtClaim(*claimsOfNote(GuideTopic::Recovery).front()));
    }

    void anotherRunClosesTheCorrections() {
        part<GuidePage>().showCorrections();
        openSection(2);
        QVERIFY(!corrections());
    }

    void aSearchShowsAFaultyClaimOnlyWithItsVerdict() {
        GuidePage& page = part<GuidePage>();
        page.open();
        page.findChild<QLineEdit*>()->setText("CAP fault tolerance");
        const auto rows = page.findChild<QTreeWidget*>()->findItems("CAP stands for", Qt::MatchStartsWith);
        QVERIFY(rows.size() == 1 && rows.front()->text(1) == "Half right");
        page.open(guideEntryNamed("cap-letters"));
        QCOMPARE(page.findChild<QLineEdit*>()->text(), "CAP fault tolerance");
    }

    void theTourThatNobodyOpenedIsNotSavedWithALecture() {
        QVERIFY(shell().documents.openReadyLesson());
        trigger("home");
        click("guide.note");
        QVERIFY(progress().branches.front().script->statements.empty());
    }

    void aSecondPressSkipsToTheVerdict() {
        openSection(7);
        trigger("speed.0.5×");
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return progress().playing && !m_window->feed().waits(); }));
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return !m_window->feed().waits(); }));
        QVERIFY(!progress().playing && isAtVerdict(*claimsOfNote(GuideTopic::Voting).front()));
    }

    void aClassVotesAndNobodyIsGraded() {
        press(Qt::Key_F4, Qt::ShiftModifier);
        for (const Qt::Key option : {Qt::Key_1, Qt::Key_1, Qt::Key_3}) press(option);
        Poll& poll = part<Poll>();
        poll.setPhones(poll.round(), {0, 7, 0});
        press(Qt::Key_PageDown);
        QVERIFY(poll.isRevealed() && poll.votes(0) == 2 && poll.votes(1) == 7 && poll.votes(2) == 1);
        QVERIFY(caption().startsWith("This claim is right.") && judgedClaims() == 0);
        press(Qt::Key_V);
        QVERIFY(poll.takesVotes() && poll.total() == 0 && !shell().documents.isModified());
    }

    void aStudentAloneIsAskedAndGraded() {
        const std::vector<const GuideEntry*> claims = claimsOfNote(GuideTopic::Locks);
        trigger("study");
        openSection(1);
        press(Qt::Key_PageDown);
        QVERIFY(isAtClaim(*claims[0]) && message("question").startsWith("Choose an answer first"));
        for (const auto& [key, result] : {std::pair(Qt::Key_1, "You got it."), {Qt::Key_3, "You chose “Wrong”."}}) {
            press(key);
            QVERIFY2(caption().startsWith(result), qPrintable(caption()));
            press(Qt::Key_PageDown);
        }
        QVERIFY(isAtClaim(*claims[2]) && judgedClaims() == 2);
        QCOMPARE(StudyRecord::judgmentOf(*claims[1]), Truth::Wrong);
    }

    void theWalkGoesOnAfterAWhatIf() {
        openSection(1);
        clickPower(1);
        const auto isBack = [this] { return progress().branch.tells; };
        QVERIFY(!isBack() && nextUntil(isBack));
        QVERIFY(isAtClaim(*claimsOfNote({}).front()));
    }

    void theListShowsEitherKindAloneAndNoRehearsalToAClass() {
        const GuideEntry& claim = *guideEntryNamed("old-leader-never");
        StudyRecord::noteJudged(claim, Truth::Right);
        GuidePage& page = part<GuidePage>();
        page.open(&claim);
        const auto* list = page.findChild<QTreeWidget*>();
        const auto rowsWith = [list](const QString& mark) {
            return list->findItems(mark, Qt::MatchContains, 1).size();
        };
        QCOMPARE(rowsWith("(missed)"), 1);
        page.findChild<QComboBox*>()->setCurrentText("Interview questions");
        QCOMPARE(rowsWith("interview") + rowsWith("often missed"), std::ssize(guideQuestions()));
        QCOMPARE(rowsWith("Right or wrong?"), 0);
        page.findChild<QComboBox*>()->setCurrentText("Claims of the note");
        present();
        page.open(&claim);
        QCOMPARE(rowsWith("Right or wrong?"), std::ssize(guideClaims()));
        QVERIFY(rowsWith("interview") == 0 && !PaintedText(wall()).contains("Your answer"));
        click("guideShow");
        QVERIFY(isAtClaim(claim));
    }
};

QTEST_MAIN(TestNoteWalk)
#include "tst_note_walk.moc"
