// SPDX-License-Identifier: GPL-3.0-or-later
// The place in a course survives a recovery, another language and a side trip, and a self-test changes no setting.
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/features/course/guide_courses.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/playback/course_lead.h"

#include <QTextBrowser>

using namespace zab;

class TestCourseFlow : public PathWindow {
    Q_OBJECT

    QString place() const {
        const Course* course = part<CourseLead>().shown();
        return course ? placeText(*course) + ' ' + idOf(course->stop()) : QString();
    }
    void choose(std::size_t option) { press(static_cast<Qt::Key>(Qt::Key_1 + option)); }
    /// Answers what is asked, until the course is at the question of another stop.
    void passStop() {
        const QString before = place();
        for (int presses = 0; presses < 20 && place() == before; ++presses)
            poll().takesVotes() && state().studies() ? choose(poll().question()->right) : press(Qt::Key_PageDown);
        QCOMPARE_NE(place(), before);
    }
    void start(const QString& journal) {
        WindowFixture::makeWindow();
        playAtFullSpeed();
        part<DocumentActions>().keepJournal(journal);
        rest();
    }
    bool isInJournal(const QByteArray& text) const {
        return std::ranges::any_of(QDir(m_journal->path()).entryInfoList(QDir::Files), [&text](const QFileInfo& one) {
            QFile file(one.filePath());
            return file.open(QIODevice::ReadOnly) && file.readAll().contains(text);
        });
    }
    /// Starts another window on what a killed one would have left.
    void killAndRecover() {
        QByteArray run;
        shell().documents.fetchText([&run](const QByteArray& text) { run = text.mid(text.indexOf("\nfuture")); });
        QVERIFY(QTest::qWaitFor([&run] { return !run.isEmpty(); }, tests::kHangMs));
        const QByteArray place = QByteArray::fromStdString(part<CourseLead>().text()).toPercentEncoding("/");
        const QByteArray votes = QByteArray::fromStdString(shell().documents.claimVotes()).toPercentEncoding("/");
        QVERIFY(QTest::qWaitFor([&] { return isInJournal(place) && isInJournal(votes) && isInJournal(run); },
                                tests::kHangMs));
        auto left = std::make_unique<QTemporaryDir>();
        for (const QFileInfo& one : QDir(m_journal->path()).entryInfoList(QDir::Files))
            if (one.suffix() != "lock") QVERIFY(QFile::copy(one.filePath(), left->filePath(one.fileName())));
        dropWindow();
        m_journal = std::move(left);
        start(m_journal->path());
        clickText("Recover");
    }
    void begin(const QString& kind) {
        for (const GuideEntry* claim : claimsOfNote(kind == "retry" ? GuideTopic::Locks : GuideTopic::Count_))
            StudyRecord::noteJudged(*claim, Truth::Wrong);
        for (std::size_t lesson = 0; lesson < 3 && kind == "review"; ++lesson)
            StudyRecord::note(courseLessons().at(lesson).questions.front().text, false);
        const std::map<QString, const char*> actions{
            {"note", "guide.note"}, {"retry", "guide.retry"}, {"round", "practice"}, {"review", "study.retry"}};
        if (actions.contains(kind)) return trigger(actions.at(kind));
        part<GuideRun>().open(*claimsOfNote(GuideTopic::Watchers).front());
        rest();
    }
    static void addKinds() {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"note", "self-test", "retry", "round", "review"}) QTest::newRow(kind) << kind;
    }

    std::unique_ptr<QTemporaryDir> m_journal;

private slots:
    void init() {
        useFreshSettings();
        m_journal = std::make_unique<QTemporaryDir>();
        start(m_journal->path());
    }
    void cleanup() {
        dropWindow();
        m_look.setLanguage("en");
    }

    void aRecoveryReturnsToTheSameStop_data() { addKinds(); }
    void aRecoveryReturnsToTheSameStop() {
        const QFETCH(QString, kind);
        begin(kind);
        passStop();
        const QString before = place(), asked = caption();
        QVERIFY2(before.contains("2 of "), qPrintable(before));
        killAndRecover();
        QCOMPARE(place(), before);
        QCOMPARE(caption(), asked);
        QVERIFY(poll().takesVotes() && state().studies() == (kind != "note"));
        QCOMPARE(poll().ofProblem() != nullptr, kind == "round");
        passStop();
        QVERIFY2(place().contains("3 of "), qPrintable(place()));
        QVERIFY(!action("study").isChecked());
    }

    void oneKeyAndOneButtonLeadBackFromASideTrip_data() { addKinds(); }
    void oneKeyAndOneButtonLeadBackFromASideTrip() {
        const QFETCH(QString, kind);
        begin(kind);
        passStop();
        const QString before = place();
        QVERIFY(!button("course.resume"));
        trigger("lesson.12");
        QCOMPARE(place(), QString());
        click("course.resume");
        QCOMPARE(place(), before);
        trigger("sandbox.open");
        press(Qt::Key_Home, Qt::ShiftModifier);
        QCOMPARE(place(), before);
        QVERIFY(poll().takesVotes());
    }

    void votesStayWithTheirClaim() {
        begin("note");
        for (const std::size_t option : {0, 0, 2}) choose(option);
        passStop();
        choose(1);
        m_look.setLanguage("zh_CN");
        press(Qt::Key_Home);
        m_look.setLanguage("en");
        trigger("lesson.12");
        killAndRecover();
        click("course.resume");
        QCOMPARE(poll().allVotes(), StopVotes({{0, 1, 0}, false}));
        press(Qt::Key_PageUp);
        QCOMPARE(poll().allVotes(), StopVotes({{2, 0, 1}, true}));
    }

    void votesOnAClaimAreWorkThatTheDocumentSaves() {
        Documents& documents = shell().documents;
        begin("note");
        passStop();
        QVERIFY(!documents.isModified());
        for (const std::size_t option : {0, 0, 2}) choose(option);
        QVERIFY(documents.isModified());
        const QTemporaryDir folder;
        const QString file = folder.filePath("class.lab");
        documents.save(file);
        QVERIFY(QTest::qWaitFor([&] { return documents.path() == file; }, tests::kHangMs));
        passStop();
        QVERIFY(!documents.isModified());

        const auto votesOnSecondClaim = [this] {
            rest();
            begin("note");
            passStop();
            return poll().allVotes();
        };
        trigger("file.new");
        QCOMPARE(votesOnSecondClaim(), StopVotes({{0, 0, 0}, false}));
        QVERIFY(documents.open(file));
        QCOMPARE(votesOnSecondClaim(), StopVotes({{2, 0, 1}, false}));
        QVERIFY(!documents.isModified());
    }

    void stepsByVoteLeadThroughAQuestionAboutRounds() {
        trigger("lesson.3");
        for (int presses = 0; presses < 20 && !poll().takesVotes(); ++presses) press(Qt::Key_PageDown);
        press(Qt::Key_8, Qt::AltModifier);
        for (int presses = 0; presses < 10 && !caption().contains("ignored") && !poll().isRevealed(); ++presses)
            press(Qt::Key_PageDown);
        QVERIFY2(caption().contains("S2 ignored a vote from round 1"), qPrintable(caption()));
    }

    void aKeyThatComesEarlyWaitsForTheEngine() {
        begin("note");
        press(Qt::Key_PageDown);
        action("run.next").trigger();
        action("run.next").trigger();
        QVERIFY(QTest::qWaitFor([this] { return place().contains("2 of ") && poll().isRevealed(); }, tests::kHangMs));
    }

    void onlyTheFirstAnswerOfADayToAClaimCounts() {
        trigger("study");
        for (const Truth guess : {Truth::Wrong, Truth::Right}) {
            begin("note");
            choose(static_cast<std::size_t>(guess));
            QCOMPARE(StudyRecord::judgmentOf(*claimsOfNote({}).front()), Truth::Wrong);
        }
    }

    void testingYourselfGradesAClick() {
        part<GuidePage>().open(guideEntryNamed("zab"));
        click("guidePredict");
        const std::string asked = poll().question()->text;
        choose(poll().question()->right);
        QCOMPARE(StudyRecord::resultOf(asked), StudyRecord::Result::Right);
        QVERIFY(!action("study").isChecked() && !shell().documents.isModified());
    }

    void aCoreQuestionHidesItsAnswerAndComesBackIfMissed() {
        trigger("guide.interview");
        GuidePage& page = part<GuidePage>();
        const auto showsAnswer = [&page] {
            return page.findChild<QTextBrowser*>()->toPlainText().contains(guideWords(page.chosen()->answer));
        };
        for (const GuideEntry* question : coreQuestions()) {
            QVERIFY(page.chosen() == question && !showsAnswer());
            click("guideReveal");
            QVERIFY(showsAnswer());
            click(question == coreQuestions().at(4) ? "guideMissed" : "guideKnew");
        }
        StudyRecord::setToday(StudyRecord::today().addDays(1));
        trigger("home");
        QCOMPARE(button("path")->accessibleDescription(), "1 question that you missed");
        click("path");
        QVERIFY(page.chosen() == coreQuestions().at(4) && !showsAnswer());
        StudyRecord::setToday({});
    }

    void homeKeepsItsShape() {
        const auto cards = [this] {
            trigger("home");
            QList<QRect> places;
            for (const char* card : {"lesson.0", "guide.note", "practice", "faq", "file.open"})
                places << (button(card) ? button(card)->geometry() : QRect());
            return places;
        };
        const QList<QRect> before = cards();
        QVERIFY(!before.contains(QRect()));
        click("path");
        press(Qt::Key_PageDown);
        QCOMPARE(cards(), before);
        QVERIFY(!action("study").isChecked());
    }
};

QTEST_MAIN(TestCourseFlow)
#include "tst_course_flow.moc"
