// SPDX-License-Identifier: GPL-3.0-or-later
// One key makes the lab ask about the present moment, in the language of the window; another one goes back.
#include "engine/teaching/quiz/quiz.h"
#include "tests/engine/teaching/quiz/quiz_states.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/words/text/engine_text.h"

using namespace zab;

class TestAskFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void aAsksAndLGoesBack() {
        open("");
        const std::int64_t step = view().step;
        press(Qt::Key_A);
        QTRY_VERIFY(progress().asking && progress().asking->stage == Asking::Stage::Open);
        QCOMPARE(progress().asking->question->text, "Next, the leader S3 crashes. Which server will be elected?");
        press(Qt::Key_L);
        QTRY_COMPARE(progress().branch.id, BranchInfo::kLesson);
        QVERIFY(!progress().asking && view().step == step);
    }

    void fromAQuestionAboutOnesOwnRunLGoesBackToThat() {
        open("");
        m_window->client().execute(CrashServer{ServerId{1}});
        rest();
        const int own = progress().branch.id;
        press(Qt::Key_A);
        QTRY_VERIFY(progress().asking);
        for (const int id : {own, BranchInfo::kLesson}) {
            press(Qt::Key_L);
            QTRY_COMPARE(progress().branch.id, id);
        }
    }

    void whilePresentingItAsksAgainInChineseAndTheRunAnswers() {
        open("");
        m_look.setLanguage("zh_CN");
        trigger("present");
        press(Qt::Key_Question);
        QTRY_VERIFY(progress().asking);
        const std::string first = progress().asking->question->text;
        QVERIFY(QString::fromStdString(first).contains("崩溃"));
        press(Qt::Key_A);
        QTRY_VERIFY(progress().asking && progress().asking->question->text != first);
        QCOMPARE(progress().branches.size(), 2U);  // the question that was skipped has left no trace
        m_window->client().nextBeat();
        QVERIFY(fastForwardUntil(
            [this] { return progress().asking && progress().asking->stage == Asking::Stage::Revealed; }));
    }

    void theCardsShowTheZnodeThatIsAskedAbout() {
        open("C1 connect S1\nrun until quiet\n");
        for (int i = 0;
             i < 18 && !(progress().asking && progress().asking->question->text.find("/new") != std::string::npos);
             ++i) {
            const int before = progress().branch.id;
            press(Qt::Key_A);
            QTRY_VERIFY(progress().branch.id > before && progress().asking);
        }
        QCOMPARE(progress().branch.path, "/new");
    }

    void whereNothingCanBeAskedTheWindowSaysWhatToDo() {
        open("freeze all\n");
        press(Qt::Key_A);
        QTRY_VERIFY(message("run").contains("try again"));
        QCOMPARE(progress().branches.size(), 1U);
    }

    /// A text that is too long loses its question.
    void whatIsAskedInEnglishFitsInChinese() {
        m_look.setLanguage("zh_CN");
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            const tests::QuizState state(seed);
            for (int kind = 0; kind < static_cast<int>(QuizKind::Count_); ++kind) {
                const QuizAttempt chinese = quizOf(state.run(), static_cast<QuizKind>(kind), seed, inPresentLanguage);
                if (chinese.outcome == QuizAttempt::Outcome::Unclear)
                    QCOMPARE(quizOf(state.run(), static_cast<QuizKind>(kind), seed, english).outcome, chinese.outcome);
                if (qEnvironmentVariableIsSet("ZAB_SHOW"))
                    std::printf("%s", formatStatements(chinese.statements).c_str());
            }
        }
    }

private:
    void open(const std::string& afterElection) {
        makeWindow();
        playAtFullSpeed();
        m_window->documents().open(tests::scriptOf("servers 3\nstart all\nrun until quiet\n" + afterElection));
        m_window->client().playScript();
        rest();
    }
};

QTEST_MAIN(TestAskFlow)
#include "tst_ask_flow.moc"
