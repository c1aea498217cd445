// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer prepares a class from lessons, claims and questions with options, and teaches, shares and prints it.
#include "tests/ui/widgets/results/own_questions_fixture.h"
#include "ui/features/course/lecture_course.h"
#include "ui/features/course/poll.h"
#include "ui/features/export/handout_pages.h"
#include "ui/features/export/worksheet_pages.h"
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/authoring/worksheet_action.h"
#include "ui/widgets/branches/lecture_list.h"
#include "ui/widgets/classroom/presenter_words.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/results/question_dialog.h"

#include <QButtonGroup>
#include <QClipboard>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QSettings>
#include <QSignalSpy>

using namespace zab;
using namespace zab::tests;

class TestLectureOutline : public OwnQuestionsFixture {
    Q_OBJECT

    static constexpr const char *kFirst = "S5 fails. Who leads?", *kSecond = "And after S4?",
                                *kNote = "Mention the myid.";

    Poll& poll() const { return part<Poll>(); }
    static QDialog& dialog() { return *qobject_cast<QDialog*>(QApplication::activeModalWidget()); }
    static void fillIn(const QString& question, const QStringList& options, int right) {
        const QList<QLineEdit*> fields = dialog().findChildren<QLineEdit*>();
        fields.front()->setText(question);
        for (int i = 0; i < options.size(); ++i) fields.at(i + 1)->setText(options[i]);
        if (right >= 0) dialog().findChild<QButtonGroup*>()->button(right)->click();
    }
    void askWith(const QString& question, const QStringList& options, int right, const QString& note = {}) {
        press(Qt::Key_Q, Qt::ShiftModifier);
        fillIn(question, options, right);
        dialog().findChild<QPlainTextEdit*>()->setPlainText(note);
        typeInDialog(question);
    }
    void addBuiltIns(const QStringList& titles) {
        trigger("lecture.add");
        auto* list = dialog().findChild<QListWidget*>();
        for (const QString& title : titles) {
            dialog().findChild<QLineEdit*>()->setText(title);
            const QListWidgetItem* row = list->findItems(title, Qt::MatchContains).front();
            QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(row).center());
        }
        QTest::keyClick(dialog().findChild<QLineEdit*>(), Qt::Key_Return);
        focusWindow();
    }
    void chooseRow(int row) {
        auto* list = part<LectureList>().findChild<QListWidget*>();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(list->item(row)).center());
        rest();
    }
    static QString claim() { return guideWords(guideEntryNamed("vote-order")->question); }
    QStringList order() const {
        QStringList stops;
        for (const LectureStop& stop : progress().outline)
            stops << QString::fromStdString(stop.builtIn + stop.question.text);
        return stops;
    }
    static QStringList preparedOrder() { return {kSecond, "lessons/zxid", kFirst, "guide/vote-order"}; }
    void prepare() {
        askWith(kFirst, {"S1", "S4", "Nobody"}, 1, kNote);
        crash(5);
        askWith(kSecond, {"S3", "Nobody"}, 0);
        crash(4);
        addBuiltIns({"Lesson 4:", claim()});
        chooseRow(0);
        trigger("lecture.later");
        trigger("lecture.later");
        QCOMPARE(order(), preparedOrder());
        playAtFullSpeed();
    }
    int place() const { return static_cast<int>(part<LectureLead>().shownIndex().value_or(99)); }
    void pressUntil(Qt::Key key, int wanted) {
        for (int presses = 0; presses < 60 && place() != wanted; ++presses) press(key);
        QCOMPARE(place(), wanted);
    }
    QString contentOf(const QString& path) const {
        QFile saved(path);
        return saved.open(QIODevice::ReadOnly) ? QString::fromUtf8(saved.readAll()) : QString();
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void oneClickerLeadsThroughTheWholeClass() {
        prepare();
        const LectureOutline before = progress().outline;
        saveAndReopen();
        QVERIFY(isSameLecture(progress().outline, before) && !shell().documents.isModified());
        playAtFullSpeed();
        present();
        trigger("presenter");
        trigger("lecture.start");
        QVERIFY(heading() == kSecond && poll().takesVotes() && PaintedText(wall()).contains("Nobody"));
        press(Qt::Key_2);
        press(Qt::Key_PageDown);
        QVERIFY(poll().isRevealed() && poll().votes(1) == 1 && view().leader == ServerId{3});
        press(Qt::Key_PageDown);
        QVERIFY(place() == 1 && progress().beat == 1);
        pressUntil(Qt::Key_PageDown, 2);
        QVERIFY(heading() == kFirst && poll().takesVotes() && poll().total() == 0);
        QCOMPARE(part<PresenterWords>().notes(), QStringList{kNote});
        QVERIFY(part<PresenterWords>().nextCaption().contains(claim()) && !PaintedText(wall()).contains(kNote));
        pressUntil(Qt::Key_PageDown, 3);
        QVERIFY(poll().isOfClaim() && poll().takesVotes());
        press(Qt::Key_PageDown);
        press(Qt::Key_PageDown);
        QCOMPARE(message("lecture"), "That was the end of the lecture.");
        pressUntil(Qt::Key_PageUp, 1);
        QCOMPARE(progress().beat, progress().beats);
        pressUntil(Qt::Key_PageUp, 0);
        QVERIFY(poll().isRevealed() && poll().votes(1) == 1);
        QCOMPARE(order(), preparedOrder());
    }

    void aWhatIfAfterTheLastAnswerLeavesThePreparedRunAlone() {
        prepare();
        present();
        trigger("lecture.start");
        press(Qt::Key_PageDown);
        const BranchInfo prepared = progress().branch;
        press(Qt::Key_X, Qt::ShiftModifier);
        crash(3);
        QCOMPARE_NE(progress().branch.id, prepared.id);
        const BranchInfo& now = *findBy(progress().branches, progress().outline.front().run, &BranchInfo::id);
        QVERIFY(now.deeds == prepared.deeds && now.bookmarks == prepared.bookmarks);
        pressUntil(Qt::Key_PageDown, 1);
    }

    void aLessonGoesOnAfterAWhatIfAndASideTrip() {
        prepare();
        chooseRow(1);
        present();
        press(Qt::Key_PageDown);
        const int caption = progress().beat;
        crash(1);
        for (int presses = 0; presses < 5 && !progress().branch.tells; ++presses) press(Qt::Key_PageDown);
        QVERIFY(progress().branch.tells && progress().beat == caption && caption > 1);
        trigger("lesson.12");
        press(Qt::Key_Home, Qt::ShiftModifier);
        QVERIFY(place() == 1 && progress().beat == caption);
    }

    void aStopIsDraggedToItsPlaceAndKeepsItsWordsInChinese() {
        prepare();
        auto* list = part<LectureList>().findChild<QListWidget*>();
        QTest::mousePress(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(list->item(2)).center());
        QTest::mouseRelease(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(list->item(0)).center());
        rest();
        QCOMPARE(order().mid(0, 2), QStringList({kFirst, kSecond}));
        m_look.setLanguage("zh_CN");
        rest();
        const QString option = poll().words(poll().question()->choices.back().text);
        m_look.setLanguage("en");
        QCOMPARE(option, "Nobody");
    }

    void oneKeyLeadsBackFromASideTrip() {
        prepare();
        chooseRow(2);
        for (const char* link : {"#lesson=12", "#guide=read-local&run"}) {
            QVERIFY(part<ShareCodes>().open(link));
            rest();
            QCOMPARE(place(), 99);
            press(Qt::Key_Home, Qt::ShiftModifier);
            QVERIFY(place() == 2 && heading() == kFirst);
        }
        trigger("lesson.12");
        press(Qt::Key_Home, Qt::ControlModifier);
        QCOMPARE(heading(), kSecond);
        shell().hide("future");
        trigger("lecture.show");
        QVERIFY(part<LectureList>().isVisible());
    }

    void aRecoveryReturnsToTheSameStopWithItsVotes_data() {
        QTest::addColumn<int>("row");
        for (const int row : {1, 2, 3}) QTest::addRow("%d", row) << row;
    }
    void aRecoveryReturnsToTheSameStopWithItsVotes() {
        const QFETCH(int, row);
        prepare();
        chooseRow(row);
        while (!poll().takesVotes() && place() == row) press(Qt::Key_PageDown);
        press(Qt::Key_2);
        const QTemporaryDir killed, left;
        part<DocumentActions>().keepJournal(killed.path());
        QVERIFY(
            QTest::qWaitFor([&] { return QDir(killed.path()).entryList({"*.lab", "*.view"}).size() == 2; }, kHangMs));
        for (const QFileInfo& one : QDir(killed.path()).entryInfoList({"*.lab", "*.view"}))
            QVERIFY(QFile::copy(one.filePath(), left.filePath(one.fileName())));
        dropWindow();
        makeWindow();
        part<DocumentActions>().keepJournal(left.path());
        rest();
        clickText("Recover");
        QCOMPARE(order(), preparedOrder());
        QVERIFY(place() == row && poll().takesVotes() && poll().votes(1) == 1);
        dropWindow();
    }

    void undoBringsBackARemovedQuestionWithItsPlaceAndOptions() {
        prepare();
        const LectureOutline before = progress().outline;
        trigger("lecture.remove");
        QVERIFY(!order().contains(kFirst));
        trigger("undo");
        QVERIFY(isSameLecture(progress().outline, before));
    }

    void optionsNeedOneThatIsCorrect() {
        press(Qt::Key_Q, Qt::ShiftModifier);
        fillIn(kFirst, {"S1", "S4"}, -1);
        dialog().accept();
        QCOMPARE(dialog().findChild<QLabel*>("problem")->text(), "Mark the option that is correct.");
        dialog().reject();
    }

    void aQuestionWithoutARunShowsItsAnswerAtTheNextPress() {
        askWith("How many of five are a quorum?", {"2", "3"}, 1);
        QVERIFY(poll().takesVotes());
        press(Qt::Key_PageDown);
        QVERIFY(poll().isRevealed() && message("lecture").isEmpty());
    }

    void aShareCodeBringsTheQuestionAndItsAnswerButNoNote() {
        prepare();
        trigger("share.copy");
        dropWindow();
        makeWindow();
        playAtFullSpeed();
        QVERIFY(part<ShareCodes>().open(QGuiApplication::clipboard()->text()));
        rest();
        QVERIFY(heading() == kFirst && poll().takesVotes() && view().leader == ServerId{5});
        QVERIFY(progress().outline.at(0).details == StopDetails({{"S1", "S4", "Nobody"}, 1}));
        press(Qt::Key_PageDown);
        QVERIFY(poll().isRevealed() && view().leader == ServerId{4});
    }

    void theWorksheetAsksAndTheKeyAndTheHandoutAnswer() {
        prepare();
        crash(1);  // This what-if must not print the question once more, above its own result.
        chooseRow(0);
        QSignalSpy saved(&part<WorksheetAction>(), &WorksheetAction::saved);
        part<WorksheetAction>().writeTo(m_files.filePath("sheet.html"));
        QVERIFY(saved.wait(kHangMs));
        const QString sheet = contentOf(m_files.filePath("sheet.html")),
                      key = contentOf(m_files.filePath("sheet-key.html"));
        shell().documents.save(file());
        rest();
        ExportedRun run(OpenDocument{1, std::get<Document>(parseDocument(contentOf(file()).toStdString(), {}))});
        QString handout;
        const Lecture lecture = lectureOf(run, {}, Prelude::InWords);
        for (const Picture& page : handoutPages(lecture, {}, QPageSize(QPageSize::A4), [](double) { return true; }))
            handout += QString::fromUtf8(svgOf(page));
        for (QString pages : {sheet, key, handout}) {
            const bool answers = pages != sheet;
            pages.replace(QChar::Nbsp, u' ');
            const QList<qsizetype> places{pages.indexOf(kSecond), pages.indexOf("Lesson 4"), pages.indexOf(kFirst),
                                          pages.indexOf(claim().left(20))};
            QVERIFY2(places.front() > 0 && std::ranges::is_sorted(places), qPrintable(QDebug::toString(places)));
            QVERIFY(!pages.contains(kNote) && pages.count(kFirst) == 1);
            QCOMPARE(pages.contains("☒ S4"), answers);
            QCOMPARE(pages.contains("S3 took over"), answers);
        }
        QVERIFY(!markdownOf(lecture).contains(kNote));
    }

    void aLessonFromThisRunKeepsTheQuestions() {
        prepare();
        chooseRow(0);
        press(Qt::Key_PageDown);
        press(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        LessonDraft& draft = part<LessonRecorder>().draft();
        QVERIFY(QTest::qWaitFor([&draft] { return draft.isSettled(); }, kHangMs));
        draft.save(file());
        const PlayedRun lesson(std::get<Script>(parseScript(contentOf(file()).toStdString(), {})));
        const std::vector<Question> asked = questionsAhead(lesson);
        QVERIFY2(asked.size() == 2, qPrintable(contentOf(file())));
        QVERIFY(asked[0].problem.empty() && asked[0].text == kFirst && asked[0].choices.size() == 3 &&
                asked[0].right == 1);
        QVERIFY(asked[1].problem.empty() && asked[1].right == 0 && asked[1].reveal.contains("S3 took over"));
    }

    void aLongQuestionIsNeverCutOff_data() {
        QTest::addColumn<bool>("hasClassWindow");
        QTest::newRow("one screen") << false;
        QTest::newRow("two screens") << true;
    }
    void aLongQuestionIsNeverCutOff() {
        const QFETCH(bool, hasClassWindow);
        askWith(QString("Which server takes over, and why? ").repeated(14) + "The end?", {"S1", "S4"}, 1);
        hasClassWindow ? present() : press(Qt::Key_F5);
        const auto isWhole = [&](const char* name) {
            const QWidget& screen = hasClassWindow ? static_cast<QWidget&>(wall()) : part<CaptionBar>();
            return screen.findChild<QLabel*>(name)->text().endsWith("The end?");
        };
        QVERIFY(isWhole("captionHeading"));
        shell().documents.open(std::get<Script>(parseScript(R"(servers 3
            ask "one\ntwo\nthree\nfour\nThe end?"
            option "Yes" holds otherwise
            option "No" holds never
            reveal "Yes.")",
                                                            "long.lab")));
        rest();
        while (!poll().takesVotes() && progress().beat < progress().beats) press(Qt::Key_PageDown);
        QVERIFY(isWhole("caption"));
    }
};

QTEST_MAIN(TestLectureOutline)
#include "engine/script/player/played_run.h"
#include "tst_lecture_outline.moc"
#include "ui/drawing/paint/svg.h"
