// SPDX-License-Identifier: GPL-3.0-or-later
// Every question that people ask has its moment in a run that holds, and the page leads there in both languages.
#include "engine/teaching/questions/trial.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/help/faq_page.h"
#include "ui/widgets/help/search_dialog.h"

#include <QComboBox>
#include <QDir>
#include <QPushButton>
#include <QTextBrowser>
#include <QtTest>

using namespace zab;

class TestFaq : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void everyRunHoldsAndHasItsMoment() {
        QVERIFY(faqEntries().size() >= 43);
        QVERIFY(std::ranges::is_sorted(faqEntries(), {}, &FaqEntry::topic));
        QSet<QString> played;
        for (const FaqEntry& entry : faqEntries()) {
            const std::optional<Script> script = faqScript(entry);
            if (!script) QFAIL(entry.run);
            QVERIFY2(faqPlaceIn(*script, entry.moment), entry.question);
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
        for (const FaqEntry& entry : faqEntries()) {
            if (!entry.path().startsWith(":/questions/")) continue;
            PlayedRun run(faqScript(entry).value_or(Script()));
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

    void aMomentIsFoundByItsQuestion() {
        const auto script = std::get<Script>(parseScript(
            "servers 1\nsay \"1\"\nask \"2\"\nsay \"3\"\nsay \"4\"\nask \"5\"\noption \"a\" holds leader\noption \"b\" holds otherwise\nsay \"6\"\nreveal \"7\"\nask \"8\"\n",
            "x"));
        const auto place = [&](FaqMoment::Kind kind, int number) {
            const FaqPlace found = faqPlaceIn(script, {kind, number}).value_or(FaqPlace{-1, -1});
            return QPoint(found.question, found.answer);
        };
        using enum FaqMoment::Kind;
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
            QCOMPARE(list()->currentItem()->text(1), inEnglish ? "wrong" : "错误");
            QTest::keyClick(field(), Qt::Key_Return);
            rest();
            QVERIFY2(caption().contains(inEnglish ? "C1's znode lasts" : "只要 C1 的会话还在"), qPrintable(caption()));
            QVERIFY(m_page->isHidden());
            QTRY_VERIFY(m_window->isActiveWindow());
        }
        QVERIFY(progress().branch.id != BranchInfo::kLesson);  // that waits for L
    }

    void everyQuestionOpensAtItsMoment() {
        begin();
        for (const FaqEntry& entry : faqEntries()) {
            const Script script = faqScript(entry).value_or(Script());
            QStringList texts;
            for (const Statement& statement : script.statements)
                if (const Say* text = textOf(statement)) texts << QString::fromStdString(text->text);
            m_page->open(&entry);
            m_page->findChild<QPushButton*>("show")->click();
            rest();
            QVERIFY2(caption().contains(texts.at(faqPlaceIn(script, entry.moment).value_or(FaqPlace()).answer - 1)),
                     entry.question);
        }
    }

    void predictingStopsAtTheQuestion() {
        begin();
        QVERIFY(openByKey());
        auto* predict = m_page->findChild<QPushButton*>("predict");
        field()->setText("observer stand in");  // its scenario asks nothing
        QVERIFY(m_page->chosen() && !predict->isEnabled());
        QTest::keyClick(field(), Qt::Key_Return, Qt::ShiftModifier);
        QVERIFY(m_page->isVisible());
        field()->setText("BADVERSION");
        QVERIFY(predict->isEnabled());
        QTest::keyClick(list(), Qt::Key_Return, Qt::ShiftModifier);
        rest();
        QVERIFY(caption().contains("What will the count be?"));
        QVERIFY(progress().asking.value_or(Asking{{}, Asking::Stage::Revealed}).stage == Asking::Stage::Open);
    }

    void topicsKeysAndNothingFound() {
        begin();
        QVERIFY(!field());  // nothing is built before it is wanted
        QVERIFY(openByKey());
        for (const FaqEntry& entry : faqEntries()) {  // past the headings
            QCOMPARE(m_page->chosen(), &entry);
            QTest::keyClick(field(), Qt::Key_Down);
        }
        m_look.setLanguage("zh_CN");
        QCOMPARE(m_page->chosen(), &faqEntries().back());
        QVERIFY(answer().contains("全部停机"));
        m_look.setLanguage("en");
        m_page->findChild<QComboBox*>()->setCurrentText("Watches");
        QCOMPARE(m_page->chosen()->topic, FaqTopic::Watches);
        field()->setText("Eureka");
        QVERIFY(answer().startsWith("No matches in this topic"));
        field()->setText("<b>zebra");
        QCOMPARE(answer(), "No matching question. Try different words.");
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
            for (const FaqEntry& entry : faqEntries()) {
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
    void begin() {
        makeWindow();
        playAtFullSpeed();
        m_page = &part<FaqPage>();
    }
    bool openByKey() {
        m_window->activateWindow();
        if (!QTest::qWaitFor([this] { return QApplication::activeWindow() == m_window.get(); })) return false;
        QTest::keyClick(m_window.get(), Qt::Key_F4);
        return m_page->isVisible() && QTest::qWaitForWindowActive(m_page);
    }
    QLineEdit* field() const { return m_page->findChild<QLineEdit*>(); }
    QTreeWidget* list() const { return m_page->findChild<QTreeWidget*>(); }
    QString answer() const { return m_page->findChild<QTextBrowser*>()->toPlainText(); }

    FaqPage* m_page = nullptr;
};

QTEST_MAIN(TestFaq)
#include "tst_faq.moc"
