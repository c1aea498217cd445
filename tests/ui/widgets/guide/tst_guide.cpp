// SPDX-License-Identifier: GPL-3.0-or-later
// Every claim and question of the study guide has its moment in a run that holds, and the page leads there in both
// languages.
#include "engine/teaching/questions/trial.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/help/search_dialog.h"

#include <QDir>
#include <QTextBrowser>
#include <QtTest>

using namespace zab;

class TestGuide : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void everyRunHoldsAndHasItsMoment() {
        QCOMPARE(guideClaims().size(), 47U);
        QVERIFY(std::ranges::is_sorted(guideEntries(), {}, &GuideEntry::topic));
        QSet<QString> played;
        for (const GuideEntry& entry : guideEntries()) {
            const std::optional<Script> script = guideScript(entry);
            if (!script) QFAIL(entry.run);
            QVERIFY2(guidePlaceIn(*script, entry.moment), entry.question);
            QCOMPARE(QString(entry.usual).isEmpty(), entry.verdict == UsualAnswer::Unremarkable);
            if (played.contains(entry.path())) continue;
            played << entry.path();
            PlayedRun run(*script);
            for (const Question& question : questionsAhead(run))
                QVERIFY2(question.problem.empty(), english(question.problem).c_str());
            const bool holds = run.player.play();
            QVERIFY2(holds, english(run.player.problem()).c_str());
        }
        for (const QFileInfo& file : QDir(":/questions").entryInfoList())
            QVERIFY2(played.contains(file.filePath()), qPrintable(file.filePath()));
    }

    void itsOwnRunsAskWithOptionsAndEveryTryWorks() {
        for (const GuideEntry& entry : guideEntries()) {
            if (!entry.path().startsWith(":/questions/")) continue;
            PlayedRun run(guideScript(entry).value_or(Script()));
            const std::vector<Question> questions = questionsAhead(run);
            QVERIFY2(!questions.empty() && run.player.play(), entry.run);
            for (const Question& question : questions) {
                QVERIFY2(!question.hint.empty(), question.text.c_str());
                for (std::size_t i = 0; i < question.choices.size(); ++i)
                    QCOMPARE(question.choices[i].belief.empty(), i == question.right);
                QCOMPARE(problemsOfTries(run, question), QString());
            }
        }
    }

    void noRunOpensOnAnAnswer() {
        for (const GuideEntry& entry : guideEntries()) {
            const Script script = guideScript(entry).value_or(Script());
            const int start = guidePlaceIn(script, entry.moment).value_or(GuidePlace()).start;
            int number = 0;
            for (const Statement& statement : script.statements)
                if (const Say* text = textOf(statement); text && ++number == start)
                    QVERIFY2(text->kind != Say::Kind::Reveal, entry.id);
        }
    }

    void aMomentIsFoundByItsQuestion() {
        const auto script = std::get<Script>(parseScript(
            "servers 1\nsay \"1\"\nask \"2\"\nsay \"3\"\nsay \"4\"\nask \"5\"\noption \"a\" holds leader\noption \"b\" holds otherwise\nsay \"6\"\nreveal \"7\"\nask \"8\"\n",
            "x"));
        const auto place = [&](GuideMoment::Kind kind, int number) {
            const GuidePlace found = guidePlaceIn(script, {kind, number}).value_or(GuidePlace{-1, -1});
            return QPoint(found.question, found.answer);
        };
        using enum GuideMoment::Kind;
        QCOMPARE(place(Answer, 1), QPoint(2, 3));  // not the reveal of the next question
        QCOMPARE(place(Answer, 2), QPoint(5, 7));
        QCOMPARE(place(Answer, 3), QPoint(-1, -1));
        QCOMPARE(place(Text, 1), QPoint(0, 1));
        QCOMPARE(place(Text, 9), QPoint(-1, -1));
        QCOMPARE(place(LastText, 0), QPoint(5, 8));
    }

    void enterShowsTheAnswerInTheRun() {
        begin();
        for (const bool inEnglish : {true, false}) {
            m_look.setLanguage(inEnglish ? "en" : "zh_CN");
            QVERIFY(openByKey());
            field()->setText(inEnglish ? "持有锁的客户端挂了，锁马上释放吗"
                                       : "is the lock free at once if its holder dies?");
            QVERIFY(answer().contains(inEnglish ? "The usual answer is wrong" : "常见的回答是错的"));
            QCOMPARE(list()->currentItem()->text(1), inEnglish ? "often missed" : "容易答错");
            QTest::keyClick(field(), Qt::Key_Return);
            watch();
            QVERIFY2(caption().contains(inEnglish ? "C1's znode lasts" : "只要 C1 的会话还在"), qPrintable(caption()));
            QVERIFY(m_page->isHidden());
        }
        QVERIFY(progress().branch.id != BranchInfo::kLesson);  // that waits for L
    }

    void everyEntryPlaysFromBeforeItsEventToItsAnswer() {
        begin();
        for (const GuideEntry& entry : guideEntries()) {
            const Script script = guideScript(entry).value_or(Script());
            const GuidePlace place = guidePlaceIn(script, entry.moment).value_or(GuidePlace());
            QVERIFY2(place.start < place.answer, entry.id);
            m_page->open(&entry);
            pageButton(entry.truth ? "guess0" : "guideShow")->click();
            watch();
            QVERIFY2(progress().beat == place.answer, entry.id);
            QVERIFY2(!entry.truth || message("guide").contains(entry.answer), entry.id);
        }
    }

    void aClaimKeepsItsVerdictUntilItIsJudgedAndThenRemembersTheFirstChoice() {
        begin();
        const GuideEntry& claim = *guideEntryNamed("old-leader-never");
        QVERIFY(part<ShareCodes>().open("https://example.org/lab/#guide=old-leader-never"));
        QVERIFY(m_page->isVisible() && m_page->chosen() == &claim);
        QVERIFY(!answer().contains("can win again") && !pageButton("guideShow")->isVisible());
        pageButton("guess0")->click();
        watch();
        QVERIFY2(caption().startsWith("S3 leads again") && message("guide").contains("This claim is wrong."),
                 qPrintable(caption()));
        shell().messages.takeOffer("guide", 0);
        QCOMPARE(m_page->chosen()->id, "uncommitted-cleared");
        m_page->open(&claim);
        QVERIFY(answer().contains("Your answer: Right") && list()->currentItem()->font(0).strikeOut());
        StudyRecord::noteJudged(claim, Truth::Wrong);
        QCOMPARE(StudyRecord::judgmentOf(claim), Truth::Right);
        QVERIFY(!part<ShareCodes>().open("#guide=nothing"));
    }

    void aRunWaitsAtItsSetupAndKeepsItsVerdictAfterAnAction() {
        begin();
        run().setReadingPauses(true);
        m_page->open(guideEntryNamed("old-leader-never"));
        pageButton("guess2")->click();
        rest();
        QVERIFY2(caption().startsWith("S3 has restarted") && message("guide").startsWith("Claim:"),
                 qPrintable(caption()));
        run().setReadingPauses(false);
        trigger("write");
        trigger("undo");
        for (int texts = 0; texts < 2; ++texts) m_window->client().nextBeat();
        watch();
        QVERIFY2(message("guide").startsWith("You got it. This claim is wrong."), qPrintable(message("guide")));
    }

    void predictingStopsAtTheQuestion() {
        begin();
        QVERIFY(openByKey());
        field()->setText("observer stand in");  // its scenario asks nothing
        QVERIFY(m_page->chosen() && !pageButton("guidePredict")->isVisible());
        QTest::keyClick(field(), Qt::Key_Return, Qt::ShiftModifier);
        QVERIFY(m_page->isVisible());
        field()->setText("BADVERSION");
        QVERIFY(pageButton("guidePredict")->isVisible());
        QTest::keyClick(list(), Qt::Key_Return, Qt::ShiftModifier);
        rest();
        QVERIFY(caption().contains("What will the count be?"));
        QVERIFY(progress().asking.value_or(Asking{{}, Asking::Stage::Revealed}).stage == Asking::Stage::Open);
    }

    void keysAndNothingFound() {
        begin();
        QVERIFY(!field());  // nothing is built before it is wanted
        QVERIFY(openByKey());
        for (const GuideEntry& entry : guideEntries()) {  // past the headings
            QCOMPARE(m_page->chosen(), &entry);
            QTest::keyClick(field(), Qt::Key_Down);
        }
        m_look.setLanguage("zh_CN");
        QCOMPARE(m_page->chosen(), &guideEntries().back());
        QVERIFY(answer().contains("组提交"));
        m_look.setLanguage("en");
        field()->setText("<b>zebra");
        QCOMPARE(answer(), "Nothing matches. Try different words.");
        QTest::keyClick(field(), Qt::Key_Return);
        QVERIFY(m_page->isVisible() && !m_page->chosen());
        QTest::keyClick(field(), Qt::Key_Escape);
        QVERIFY(m_page->isHidden());
    }

    void theProjectorShowsEveryAnswerWhole() {
        begin();
        trigger("present");
        m_window->resize(1366, 768);  // the offscreen platform has a smaller screen than any projector
        rest();
        QCOMPARE(m_window->size(), QSize(1366, 768));
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            QVERIFY(openByKey());
            const auto* text = m_page->findChild<QTextBrowser*>();
            QVERIFY(QFontInfo(text->font()).pixelSize() * 40 >= m_window->height());
            for (const GuideEntry& entry : guideEntries()) {
                m_page->open(&entry);
                QVERIFY2(text->document()->size().height() <= text->viewport()->height(), entry.question);
            }
        }
    }

    void theSearchOfTheWindowLeadsToThePage() {
        begin();
        trigger("search");
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        input->setText("question 惊群");
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(m_page->isVisible());
        QVERIFY(answer().contains("herd effect"));
    }

    void theSearchOfTheWindowAnswersASentenceWithQuestionsAndLessons() {
        begin();
        trigger("search");
        auto* input = part<SearchDialog>().findChild<QLineEdit*>();
        const auto* rows = part<SearchDialog>().findChild<QTreeWidget*>();
        input->setText("为什么zk集群的机器要是单数？");
        QCOMPARE(rows->findItems("7. ", Qt::MatchStartsWith, 1).size(), 1);
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(m_page->isVisible() && m_page->chosen());
        QCOMPARE(m_page->chosen()->id, "odd-number");
    }

    void theSearchOfTheWindowRanksTeachingAboveCommands() {
        begin();
        trigger("search");
        part<SearchDialog>().findChild<QLineEdit*>()->setText("CAP");
        const auto* rows = part<SearchDialog>().findChild<QTreeWidget*>();
        QVERIFY(rows->topLevelItem(0)->text(0) != "Action");
    }

private:
    static QString problemsOfTries(const PlayedRun& run, const Question& question) {
        std::string problems;
        std::size_t options = 0;
        const auto& statements = run.player.script().statements;
        for (std::size_t at = question.askAt; at < question.revealAt; ++at) {
            if (!cueOf<Option>(statements[at])) continue;
            const std::size_t option = options++;
            if (!cueOf<Try>(statements[at + 1])) continue;
            const auto trial = trialOf(run, question, option, [](const Phrase& phrase) { return english(phrase); });
            if (const auto* why = std::get_if<Phrase>(&trial)) problems.append(question.text).append(english(*why));
        }
        return QString::fromStdString(problems);
    }
    void watch() {
        for (int texts = 0; texts < 8; ++texts) rest();
    }
    QAbstractButton* pageButton(const char* name) const { return m_page->findChild<QAbstractButton*>(name); }
    void begin() {
        StudyRecord::erase();
        makeWindow();
        playAtFullSpeed();
        m_page = &part<GuidePage>();
    }
    bool openByKey() {
        m_window->activateWindow();
        if (!QTest::qWaitFor([this] { return QApplication::activeWindow() == m_window.get(); })) return false;
        QTest::keyClick(m_window.get(), Qt::Key_F4);
        rest();
        return m_page->isVisible();
    }
    QLineEdit* field() const { return m_page->findChild<QLineEdit*>(); }
    QTreeWidget* list() const { return m_page->findChild<QTreeWidget*>(); }
    QString answer() const { return m_page->findChild<QTextBrowser*>()->toPlainText(); }

    GuidePage* m_page = nullptr;
};

QTEST_MAIN(TestGuide)
#include "tst_guide.moc"
