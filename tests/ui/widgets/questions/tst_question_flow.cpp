// SPDX-License-Identifier: GPL-3.0-or-later
// A question in class, through the real window: by keys, by hands and by phone; its reveal; the lecturer's own screen.
#include "tests/ui/widgets/classroom/phone_clients.h"
#include "tests/ui/widgets/questions/question_window.h"
#include "tests/waiting.h"
#include "ui/features/course/curriculum.h"
#include "ui/widgets/classroom/phone_room.h"
#include "ui/widgets/classroom/presenter_strip.h"
#include "ui/widgets/classroom/presenter_votes.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/words/narration/step_caption.h"

#include <QAccessible>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QTextBrowser>

using namespace zab;

class TestQuestionFlow : public QuestionWindow {
    Q_OBJECT

private slots:
    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void theClassVotesThenSeesThenLearnsWhy() {
        toTheQuestion();
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_1, Qt::Key_2, Qt::Key_Return, Qt::Key_9, Qt::Key_Return,
                                  Qt::Key_Return, Qt::Key_3, Qt::Key_4})
            press(key);
        QVERIFY(poll().votes(0) == 12 && poll().votes(1) == 9 && poll().votes(2) == 1 && poll().total() == 22);
        QVERIFY(rings().isEmpty() && !tile(4).isVisible());
        const QRect place = onScreen(tile(2));

        press(Qt::Key_Space);
        QCOMPARE(caption(), "Equal logs, larger id.");
        QCOMPARE(tile(1).accessibleDescription(), "wrong; Misconception: Small ids win.; 12 of 22");
        QCOMPARE(tile(2).accessibleDescription(), "correct; 9 of 22");
        QCOMPARE(onScreen(tile(2)), place);
        QCOMPARE(rings(), "S2");
        QCOMPARE(message("question"), "Option 1 reflects a misconception: “Small ids win.”");
        press(Qt::Key_Y);
        QTRY_COMPARE(details().inspection().event, poll().question()->evidence.event);

        press(Qt::Key_Left);
        QVERIFY(view().leader == ServerId{3} && poll().isAtQuestion() && poll().total() == 22 && !rings().isEmpty());
        QCOMPARE(caption(), "Next S3 crashes. Who leads then?");  // the caption is true of the picture
        QCOMPARE(tile(2).accessibleDescription(), "correct; 9 of 22");
        press(Qt::Key_V);
        QVERIFY(poll().takesVotes() && poll().total() == 0 && rings().isEmpty() && caption().endsWith('?'));
    }

    void theNumbersStayBesideABranchAndGoAtHome() {
        toTheQuestion();
        press(Qt::Key_1);
        m_window->client().execute(CrashServer{ServerId{1}});
        rest();
        QVERIFY(!poll().question() && !tile(1).isVisible());
        press(Qt::Key_L);
        QCOMPARE(poll().total(), 1);
        press(Qt::Key_Home);
        press(Qt::Key_Space);
        QVERIFY(poll().takesVotes() && poll().total() == 0);
    }

    void tryItOpensABranchInWhichTheWrongAnswerIsRight() {
        toTheQuestion();
        press(Qt::Key_3);
        press(Qt::Key_PageDown);
        QVERIFY(soon([&] { return offersToTry(); }));  // nobody has written a change for it
        press(Qt::Key_T);
        QVERIFY2(caption().startsWith("Here is the same run"), qPrintable(caption()));
        press(Qt::Key_Space);
        QVERIFY(caption().startsWith("Now “<b>Nobody</b>” is correct") && !view().leader);
        press(Qt::Key_L);
        click("option1");
        clickText("Try it");
        QCOMPARE(caption(), "Here is the same run with a change: S2 is behind.");
        press(Qt::Key_Space);
        QCOMPARE(view().leader, ServerId{1});
        press(Qt::Key_K);
        QCOMPARE(progress().branch.name, "When “The first” is correct");
    }

    void whyTellsTheStoryOfTheAnswer() {
        QVERIFY(m_window->documents().open(":/lessons/09-no-answer.lab"));
        trigger("present");
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_PageDown, Qt::Key_Y}) press(key);
        const auto* told = details().findChild<QTextBrowser*>();
        const QRegularExpression story(
            "\\n1\\n.*1\\.2.*S3 crashed.*S2",
            QRegularExpression::DotMatchesEverythingOption);  // logged, before the leader crashed
        QTRY_VERIFY2(told->isVisible() && told->toPlainText().contains(story), qPrintable(told->toPlainText()));
        press(Qt::Key_Escape);
        QVERIFY(!told->isVisible() && tile(1).isVisible() && shell().mode.state().presents);
    }

    void tryItIsOfferedOnlyWhereAChangeIsKnown() {
        m_window->documents().open(
            tests::scriptOf(QString(kLesson).replace("holds no leader", "holds leader S3").toStdString()));
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_3, Qt::Key_PageDown}) press(key);
        for (const int option : {1, 2, 3}) {
            click(QStringLiteral("option%1").arg(option));
            QCOMPARE(offersToTry(), option == 1);
        }
        for (const Qt::Key key : {Qt::Key_T, Qt::Key_L, Qt::Key_T}) press(key);
        QCOMPARE(caption(), "Here is the same run with a change: S2 is behind.");
        QCOMPARE(progress().branches.size(), 2U);
    }

    void theOptionsStayBesideTheTimelineWhilePresenting() {
        toTheQuestion();
        press(Qt::Key_F5);
        for (const bool isOpen : {true, false}) {
            trigger("show.timeline");
            QCOMPARE(shell().isShown("timeline"), isOpen);
            QVERIFY(tile(1).isVisible());
        }
    }

    void optionsNeverStandWithoutWordsAboveThem() {
        QVERIFY(m_window->documents().openReadyLesson());
        for (int i = 0; i < 2; ++i) press(Qt::Key_Space);
        for (std::int64_t step = view().step; step > 0; --step) {
            m_window->client().seek(step);
            rest();
            QVERIFY2(!caption().isEmpty(), qPrintable(QString::number(step)));
        }
    }

    void aComparisonTellsNoAnswerThatItHasJumpedTo() {
        m_window->documents().open(tests::scriptOf(QString(kLesson).replace("run 1s", "run 5s").toStdString()));
        m_window->client().nextBeat();
        m_window->client().execute(CrashServer{ServerId{1}});
        m_window->client().runAtOnce(tests::scriptOf("servers 3\nrun 15001ms").statements.front());
        rest();
        press(Qt::Key_D);
        QVERIFY(progress().comparison);
        const TraceFeed& lesson = m_window->feed().beside();
        const Narration n = narrationOf(lesson.trace());
        QVERIFY(n.text && !headlineOf(n, lesson.trace(), *lesson.view(), lesson.progress()).contains("Equal logs"));
    }

    void handsAreCountedWithTabAndWithWideDigits() {
        toTheQuestion();
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_9, Qt::Key_Tab, Qt::Key_1, Qt::Key_Tab}) press(key);
        QTest::sendKeyEvent(QTest::Click, m_window->focusWidget(), Qt::Key_unknown, QString("２"), Qt::NoModifier);
        QCOMPARE(QList<int>({poll().hands(0), poll().hands(1), poll().hands(2)}), QList<int>({9, 1, 2}));
    }

    void aBrokenQuestionStandsWithoutOptionsAndTheLecturerIsTold() {
        m_window->documents().open(
            tests::scriptOf(QString(kLesson).replace("holds no leader", "holds leader").toStdString()));
        press(Qt::Key_Space);
        QVERIFY(caption().endsWith('?') && !tile(1).isVisible());
        QVERIFY2(message("script").contains("both correct"), qPrintable(message("script")));
    }

    void aPhoneVotesForTheSixthOptionOfAProblem() {
        QVERIFY(part<ShareCodes>().open("#problem=election&seed=7"));
        rest();
        trigger("phones");
        click("phoneStart");
        SocketPhone phone(part<PhoneRoom>().url());
        QVERIFY(phone.state().body.contains("Nobody"));
        QVERIFY(phone.vote(5) < 300);
        QVERIFY(soon([&] { return poll().votes(5) == 1; }));
    }

    void phonesVoteAndLearnTheAnswerOnlyAtTheReveal() {
        PhoneRoom& phones = part<PhoneRoom>();
        toTheQuestion();
        trigger("phones");
        click("phoneStart");
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        press(Qt::Key_Q);
        SocketPhone a(phones.url()), b(phones.url());
        for (SocketPhone* phone : {&a, &b}) {
            const QByteArray state = phone->state().body;
            QVERIFY(state.contains("The second") && !state.contains("Equal logs") && !state.contains("Small ids"));
            QVERIFY(phone->vote(1) < 300);
        }
        press(Qt::Key_1);
        QVERIFY(soon([&] { return poll().votes(1) == 2 && poll().total() == 3; }));
        QCOMPARE(tile(2).accessibleDescription(), "Votes: 0");  // nobody shall follow the phones of the others
        PresenterVotes votes(poll());
        votes.refresh(2);
        QCOMPARE(labelsOf(votes), "Votes: 3 · phones: 2|1|1|2 ✓|2|3|0");
        for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Space}) press(key);  // away, and back to the question
        b.state();
        QVERIFY(b.vote(2) < 300 && soon([&] { return poll().votes(2) == 1; }));
        press(Qt::Key_PageDown);
        QCOMPARE(tile(2).accessibleDescription(), "correct; 1 of 3");
        QVERIFY(a.state().body.contains("Equal logs") && a.vote(0) >= 400);
    }

    void theStripTellsTheAnswerWhileAKeyIsHeld() {
        toTheQuestion();
        press(Qt::Key_F7);
        auto& own = part<PresenterStrip>();
        QTest::keyPress(m_window->windowHandle(), Qt::Key_I);
        QVERIFY(wordsIn(own).contains("Equal logs"));
        QTest::keyRelease(m_window->windowHandle(), Qt::Key_I);
        QVERIFY(soon([&] { return !wordsIn(own).contains("Equal logs"); }));
        for (int i = 0; i < 8 && !own.isAncestorOf(QApplication::focusWidget()); ++i) press(Qt::Key_F6);
        QVERIFY(own.isAncestorOf(QApplication::focusWidget()));
    }

    void theStripHidesTheAnswerBelowTheOptions() {
        toTheQuestion();
        press(Qt::Key_F7);
        auto& own = part<PresenterStrip>();
        QVERIFY(own.isVisible() && !wordsIn(own).contains(QRegularExpression(
                                       "Equal logs|Wait a minute")));  // on one screen the class may see the strip
        for (const Qt::Key key : {Qt::Key_F5, Qt::Key_F5}) {
            press(key);
            QVERIFY(soon([&] {
                return own.isVisible() &&
                       own.mapToGlobal(QPoint()).y() >= tile(1).mapToGlobal(tile(1).rect().bottomLeft()).y();
            }));
        }
    }

    void aPlanLeadsThroughItsLessonsByOneClock() {
        const PlanMenus& plans = part<PlanMenus>();
        QMenu& menu = shell().actions.menu("plans");
        emit menu.aboutToShow();
        QList<QAction*> entries = menu.actions();
        entries.removeIf([](const QAction* entry) { return !entry->menu(); });
        entries.at(2)->menu()->actions().at(0)->trigger();
        for (const char* number : {"story-purpose", "story-copies", "02", "05", "08", "11", "16", "16"}) {
            rest();
            QVERIFY2(m_window->documents().name().startsWith(number) && plans.minutesPlanned() == 45, number);
            press(Qt::Key_PageDown, Qt::ControlModifier);
        }
    }

    void aWholeLessonGoesByPageDownAloneInBothLanguages() {
        trigger("present");
        for (const CourseLesson& lesson : courseLessons()) {
            if (lesson.number != 9 && !qEnvironmentVariableIsSet("ZAB_ALL")) continue;
            for (const char* language : {"en", "zh_CN"}) {
                m_look.setLanguage(language);
                QVERIFY(m_window->documents().open(lesson.path));
                rest();
                std::set<const Question*> asked, revealed;
                for (int presses = 0; progress().beat < progress().beats; ++presses) {
                    QVERIFY(presses < 200);
                    press(Qt::Key_PageDown);
                    if (!poll().question()) continue;
                    (poll().isRevealed() ? revealed : asked).insert(poll().question());
                    QCOMPARE(caption().contains(QRegularExpression("\\p{Han}")), language[0] == 'z');
                }
                QVERIFY2(asked.size() == lesson.questions.size() && asked == revealed && !asked.empty(),
                         qPrintable(lesson.path));
            }
        }
    }

    void theQuestionsActionsWaitForTheirTurn() {
        const auto enabled = [this] {
            QStringList ids;
            for (const char* id : {"study.hint", "question.why", "question.try", "question.again"})
                if (action(id).isEnabled()) ids << id;
            return ids.join(' ');
        };
        QCOMPARE(enabled(), "");
        toTheQuestion();
        QCOMPARE(enabled(), "question.again");
        press(Qt::Key_PageDown);
        QTRY_COMPARE(enabled(), "question.why question.try question.again");
        trigger("question.again");
        trigger("study");
        trigger("study.hint");
        QCOMPARE(message("question"), "Hint: Compare the logs.");
        QCOMPARE(enabled(), "question.again");
    }

    void theLecturerSeesEachOptionsHands() {
        toTheQuestion();
        for (const Qt::Key key :
             {Qt::Key_Return, Qt::Key_9, Qt::Key_Tab, Qt::Key_4, Qt::Key_Backtab, Qt::Key_7, Qt::Key_Escape, Qt::Key_3})
            press(key);
        PresenterVotes votes(poll());
        votes.refresh(5);
        QCOMPARE(labelsOf(votes), "Votes: 12 · phones: 5|1|7|2 ✓|4|3|1");
        QCOMPARE(votes.findChildren<QProgressBar*>().at(1)->text(), "33%");
    }

    void theStripsButtonsMoveTheLesson() {
        toTheQuestion();
        press(Qt::Key_F7);
        auto& own = part<PresenterStrip>();
        const auto notes = [&own] { return own.findChild<QLabel*>("notes")->text(); };
        QTest::mousePress(button("peek", &own), Qt::LeftButton);
        QCOMPARE(notes(), "Wait a minute.");
        QTest::mouseRelease(button("peek", &own), Qt::LeftButton);
        QCOMPARE(notes(), "Hidden until the answer is revealed.");
        click("on", &own);
        QCOMPARE(caption(), "Equal logs, larger id.");
        click("back", &own);
        QVERIFY(poll().isAtQuestion());
        click("reset", &own);
        QCOMPARE(view().step, 0);
        click("blank", &own);
        QVERIFY(shell().mode.state().isBlank);
    }

private:
    static QString labelsOf(const PresenterVotes& votes) {
        QStringList shown;
        for (const QLabel* label : votes.findChildren<QLabel*>())
            if (label->isVisibleTo(&votes)) shown << label->text();
        return shown.join('|');
    }

    static bool soon(const std::function<bool()>& holds) { return QTest::qWaitFor(holds, 60000); }
    static QRect onScreen(const QWidget& widget) {
        QCoreApplication::sendPostedEvents();
        return {widget.mapToGlobal(QPoint()), widget.size()};
    }
    bool offersToTry() const {
        const UserMessage* shown = shell().messages.find("question");
        return shown && std::ranges::count(shown->offers, "Try it", &UserMessage::Offer::label) == 1;
    }
    QString rings() const {
        QString servers;
        for (const ShapeGroup& g : stage().scene().things)
            if (g.state.contains("decided the answer")) servers += QStringLiteral("S%1").arg(g.target.server.value);
        return servers;
    }
    static void addWords(QAccessibleInterface& thing, QStringList& words) {
        for (const QAccessible::Text kind : {QAccessible::Name, QAccessible::Description, QAccessible::Value})
            words << thing.text(kind);
        for (int i = 0; i < std::min(thing.childCount(), 500); ++i)
            if (QAccessibleInterface* child = thing.child(i)) addWords(*child, words);
    }
    /// Of hidden widgets too.
    static QString wordsIn(QWidget& window) {
        QStringList words;
        addWords(*QAccessible::queryAccessibleInterface(&window), words);
        for (const QWidget* part : window.findChildren<QWidget*>())
            words << part->property("text").toString() << part->property("plainText").toString() << part->toolTip()
                  << part->accessibleName();
        return words.join('\n');
    }
};

QTEST_MAIN(TestQuestionFlow)
#include "tst_question_flow.moc"
