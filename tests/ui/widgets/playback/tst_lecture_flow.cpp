// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture through the real window: questions stop, a fault of one's own leaves the lesson, and L finds it again.
#include "tests/ui/widgets/window_fixture.h"

using namespace zab;

class TestLectureFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        QVERIFY(m_window->documents().openReadyLesson());
        playAtFullSpeed();
        rest();
    }
    void cleanup() { dropWindow(); }

    void playStopsAtEveryQuestionAndRevealHoweverFast() {
        for (int pass = 0; pass < 2; ++pass) {
            for (const char* end : {"become the leader?", "id won.", "it commits?", "other two.", "be lost?",
                                    "connection dropped.", "Who will be the leader?"}) {
                press(Qt::Key_Space);
                QVERIFY2(caption().endsWith(end), qPrintable(caption()));
            }
            m_window->client().seek(0);
        }
    }

    void questionCrashAndElectionAreThreeThings() {
        run().setStepSize(RunActions::Step::Beat);
        toTheCrash();
        const SimTime asked = view().now;
        press(Qt::Key_Right);
        QCOMPARE(view().now, asked);
        QVERIFY2(caption().contains("S5 crashed"), qPrintable(caption()));
        press(Qt::Key_PageDown);
        QVERIFY(caption().startsWith("The write survived"));
    }

    void aSentenceGoesWhenItsMomentHasPassed() {
        for (int i = 0; i < 2; ++i) press(Qt::Key_Right);
        QVERIFY(caption().startsWith("Each server votes for itself"));
        run().setStepSize(RunActions::Step::Packet);
        press(Qt::Key_Right);
        QVERIFY(!caption().startsWith("Each server"));
        press(Qt::Key_Left);
        QVERIFY(caption().startsWith("Each server"));
    }

    void aFaultOfOnesOwnLeavesTheLessonAndLFindsItAgain() {
        const QSize room = stage().size();
        toTheCrash();
        QCOMPARE(stage().size(), room);  // options take no room from the view
        const QString question = caption();
        const std::uint64_t lesson = digest();
        m_window->client().execute(StartServers{{ServerId{1}}});  // refused: it runs
        rest();
        QCOMPARE(caption(), question);
        m_window->client().execute(CrashServer{ServerId{2}});
        for (int i = 0; i < 8; ++i) press(Qt::Key_Right);
        QVERIFY(caption() != question);
        QCOMPARE(view().servers[4].life, ServerLife::Up);  // nothing of the lesson runs on
        QVERIFY(!button("option1"));
        const std::uint64_t own = digest();

        press(Qt::Key_L);
        QCOMPARE(digest(), lesson);
        QCOMPARE(caption(), question);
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

    void theStateOfABranchIsABadgeAndLeavesTheCaptionAlone() {
        toTheCrash();
        for (const int server : {3, 4, 5}) m_window->client().execute(CrashServer{ServerId{server}});
        rest();
        shell().show("overview");
        for (int i = 0; i < 3; ++i) press(Qt::Key_Right);
        QVERIFY2(caption().startsWith("S1 switched to S2"), qPrintable(caption()));
        m_window->client().runAtOnce(std::get<Statement>(parseLine("run 1s", m_window->client().scenario())));
        rest();
        const auto badge = [this] {
            for (const ShapeGroup& thing : stage().scene().things)
                if (thing.key == "condition") return thing.shapes.back().text;
            return QString();
        };
        const QString tooFew = badge();
        QVERIFY2(tooFew.contains("2 of 5"), qPrintable(tooFew));
        QVERIFY2(!caption().isEmpty() && !caption().contains("2 of 5"), qPrintable(caption()));
        m_window->client().execute(StartServers{{ServerId{3}}});
        rest();
        QVERIFY(badge() != tooFew);
    }

    void theSpeedIsAPlainNumber() {
        run().setPacing({Pacing::Mode::Events, 1500});
        QCOMPARE(run().speedText(), "375×");
    }

private:
    void toTheCrash() {
        for (int i = 0; i < 5; ++i) press(Qt::Key_Space);
    }
    std::uint64_t digest() const { return m_window->feed().trace().digest(); }
};

QTEST_MAIN(TestLectureFlow)
#include "tst_lecture_flow.moc"
