// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture through the real window: questions stop, a fault of one's own leaves the lesson, and L finds it again.
#include "tests/ui/widgets/shown_window.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/documents.h"

using namespace zab;

class TestLectureFlow : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_window = shownWindow(m_look);
        QVERIFY(m_window && QTest::qWaitForWindowActive(m_window.get()) && m_window->documents().openReadyLesson());
        m_window->runActions().readingPauses->setChecked(false);
        m_window->runActions().setSpeed(RunActions::kSpeedSteps);
        rest();
    }
    void cleanup() { m_window.reset(); }

    void playStopsAtEveryQuestionAndRevealHoweverFast() {
        for (int pass = 0; pass < 2; ++pass) {
            for (const char* end : {"will lead?", "has won.", "it commits?", "other two.", "write lost?", "connection broke.", "leads then?"}) {
                press(Qt::Key_Space);
                QVERIFY2(headline().endsWith(end), qPrintable(headline()));
                QVERIFY(m_window->stage().scene().bubbles.empty());
            }
            m_window->client().seek(0);
        }
    }

    void questionCrashAndElectionAreThreeThings() {
        m_window->runActions().setStepSize(RunActions::Step::Beat);
        toTheCrash();
        const SimTime asked = view().now;
        press(Qt::Key_Right);
        QCOMPARE(view().now, asked);
        QVERIFY2(headline().contains("We crash S5"), qPrintable(headline()));
        press(Qt::Key_PageDown);
        QVERIFY(headline().startsWith("The write is kept"));
    }

    void aSentenceGoesWhenItsMomentHasPassed() {
        for (int i = 0; i < 2; ++i) press(Qt::Key_Right);
        QVERIFY(headline().startsWith("Each server votes for itself"));
        m_window->runActions().setStepSize(RunActions::Step::Packet);
        press(Qt::Key_Right);
        QVERIFY(!headline().startsWith("Each server"));
        press(Qt::Key_Left);
        QVERIFY(headline().startsWith("Each server"));
    }

    void aFaultOfOnesOwnLeavesTheLessonAndLFindsItAgain() {
        const QSize stage = m_window->stage().size();  // without options
        toTheCrash();
        const QString question = headline();
        const std::uint64_t lesson = digest();
        m_window->client().execute(StartServers{{ServerId{1}}});  // refused: it runs
        rest();
        QCOMPARE(headline(), question);
        m_window->client().execute(CrashServer{ServerId{2}});
        for (int i = 0; i < 8; ++i) press(Qt::Key_Right);
        QVERIFY(headline() != question);
        QCOMPARE(view().servers[4].life, ServerLife::Up);  // nothing of the lesson runs on
        QTRY_COMPARE(m_window->stage().size(), stage);
        const std::uint64_t own = digest();

        press(Qt::Key_L);
        QCOMPARE(digest(), lesson);
        QCOMPARE(headline(), question);
        press(Qt::Key_Right);
        QCOMPARE(view().servers[4].life, ServerLife::Down);
        press(Qt::Key_L, Qt::ShiftModifier);
        QCOMPARE(digest(), own);

        const std::int64_t step = view().step;  // neither Home nor another lesson takes it away
        press(Qt::Key_Home);
        press(Qt::Key_2, Qt::ControlModifier);
        press(Qt::Key_L, Qt::ShiftModifier);
        m_window->client().seek(step);
        rest();
        QCOMPARE(digest(), own);
    }

    void aCaptionTellsTheStateOfAFutureOfOnesOwn() {
        toTheCrash();
        for (const int server : {3, 4, 5}) m_window->client().execute(CrashServer{ServerId{server}});
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right);
        QVERIFY2(headline().startsWith("Only 2 of 5"), qPrintable(headline()));
        m_window->client().execute(StartServers{{ServerId{3}}});
        rest();
        QVERIFY(!headline().startsWith("Only 2"));
    }

    void theSpeedIsAPlainNumber() {
        m_window->runActions().setPacing({Pacing::Mode::Events, 1500});
        QCOMPARE(m_window->runActions().speedText(), "1500 events/s");
    }

private:
    void rest() { QTRY_VERIFY_WITH_TIMEOUT(!m_window->feed().waits() && !m_window->feed().progress().playing, 30000); }
    void press(Qt::Key key, Qt::KeyboardModifiers with = {}) {
        QTest::keyClick(&m_window->stage(), key, with);
        rest();
    }
    void toTheCrash() {
        for (int i = 0; i < 5; ++i) press(Qt::Key_Space);
    }
    QString headline() const { return m_window->narration().headline(); }
    const ClusterView& view() const { return *m_window->feed().view(); }
    std::uint64_t digest() const { return m_window->feed().trace().digest(); }

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestLectureFlow)
#include "tst_lecture_flow.moc"
