// SPDX-License-Identifier: GPL-3.0-or-later
// A failed check in the window costs the user no work, and the class goes on. Only these cases turn the net on.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/bridge/safety_net.h"
#include "ui/widgets/guide/guide_run.h"
#include "ui/widgets/stage/stage_private.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QTemporaryDir>

using namespace zab;

class TestSafetyNet : public WindowFixture {
    Q_OBJECT

    const Trace& trace() const { return m_window->feed().trace(); }
    const GuideEntry* claim() const { return part<GuideRun>().shown(); }
    static void expectReport() { QTest::ignoreMessage(QtCriticalMsg, QRegularExpression("^Internal error: ")); }

    /// A client's card then takes an entry of a log for its last callback.
    std::map<int, ClientStory> falseStories() const {
        ClientStory story;
        story.callback = trace().newest({{EventKind::LogAppended}, ServerId{1}, trace().size()})->id;
        return {{1, story}};
    }
    void spoilPicture() { stage().set(&StageOptions::stories, falseStories()); }
    void expectNextClaim() {
        const GuideEntry* first = claim();
        for (int i = 0; i < 3 && claim() == first; ++i) press(Qt::Key_PageDown);
        QVERIFY(claim() && claim() != first);
        QVERIFY(!caption().isEmpty() && !stage().scene().things.empty());
        QCOMPARE(message("error"), QString());
    }

private slots:
    void init() {
        makeWindow();
        QVERIFY(m_window->start("#guide=note&section=8", false));
        rest();
        SafetyNet::shared().setOn(true);
    }
    void cleanup() {
        SafetyNet::shared().setOn(false);
        dropWindow();
    }

    void withoutTheNetACheckStaysAFailure() {
        SafetyNet::shared().setOn(false);
        spoilPicture();
        QVERIFY_THROWS_EXCEPTION(BrokenPromise, stage().scene());
    }

    void aPictureThatFailsIsReportedOnce() {
        expectReport();
        const QSignalSpy said(&shell().messages, &Messages::announced);
        spoilPicture();
        for (const int width : {1300, 1366}) {
            m_window->resize(width, 768);
            m_window->grab();
            rest();
        }
        QCOMPARE(message("error"), "ZabLab had an internal error, but your work is safe and you can continue.");
        QCOMPARE(said.count(QVariantList{message("error")}), 1);
        expectNextClaim();
    }

    void aMotionThatFailsEndsAtItsStep() {
        const QObject listener;
        connect(&m_window->feed(), &TraceFeed::batchArrived, &listener,
                [this] { StageViewAccess::of(stage()).stills.optionsAtStart.stories = falseStories(); });
        AnimationTimer::skip(std::chrono::seconds(1));  // Steps in quick succession do not move.
        stage().grab();
        const std::int64_t before = view().step;
        expectReport();
        press(Qt::Key_Right);
        QVERIFY(view().step > before && !stage().scene().things.empty() && !message("error").isEmpty());
        expectNextClaim();
    }

    void aListenerThatFailsDoesNotStopTheWalk() {
        const QObject listener;
        int failures = 0;
        connect(&m_window->feed(), &TraceFeed::batchArrived, &listener, [&failures] { ZAB_CHECK(++failures > 2); });
        expectReport();
        press(Qt::Key_PageDown);
        QVERIFY(failures > 2 && !message("error").isEmpty());
        expectNextClaim();
    }

    void anActionThatFailsLeavesTheWorkAndAFile() {
        trigger("sandbox.open");
        clickPower(5);
        const std::uint64_t digest = trace().digest();
        QAction* failing = shell().actions.add({.id = "failing", .label = "Fail"}, [] { ZAB_CHECK(2 + 2 == 5); });
        expectReport();
        failing->trigger();
        rest();
        clickText("Save a file that reproduces it");
        const QTemporaryDir folder;
        auto* dialog = m_window->findChild<QFileDialog*>();
        dialog->findChild<QLineEdit*>("fileNameEdit")->setText(folder.filePath("error.lab"));
        static_cast<QDialog*>(dialog)->accept();
        rest();
        QVERIFY(shell().documents.isModified() && shell().documents.path().isEmpty());
        QCOMPARE(trace().digest(), digest);

        QFile file(folder.filePath("error.lab"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readLine().contains("1366x768, en: 2 + 2 == 5"));
        dropWindow();
        makeWindow();
        QVERIFY(m_window->start(file.fileName(), false));
        rest();
        QCOMPARE(trace().digest(), digest);
        QCOMPARE(message("document"), QString());
    }
};

QTEST_MAIN(TestSafetyNet)
#include "tst_safety_net.moc"
