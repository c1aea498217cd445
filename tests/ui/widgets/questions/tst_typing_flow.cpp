// SPDX-License-Identifier: GPL-3.0-or-later
// The story that the student types: commands, mistakes, experiments and keys, in every kind of window.
#include "tests/ui/widgets/classroom/painted_text.h"
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/inspect/lesson_terminal.h"

#include <QLineEdit>
#include <QPlainTextEdit>

using namespace zab;

class TestTypingFlow : public PathWindow {
    Q_OBJECT

    static constexpr const char* kStory = "story-registry.lab";

    LessonTerminal& terminal() const { return part<LessonTerminal>(); }
    QLineEdit& input() const { return *terminal().findChild<QLineEdit*>(); }
    QPlainTextEdit& screenOfTerminal() const { return *terminal().findChild<QPlainTextEdit*>(); }
    QString output() const { return screenOfTerminal().toPlainText(); }
    QString prompt() const { return terminal().findChild<QLabel*>()->text(); }

    void begin(const QSize& size = {1366, 768}) {
        beginAt(kStory, size);
        playAtFullSpeed();
    }
    void enter(const QString& line) {
        for (const QChar letter : line) QTest::keyClick(m_window->windowHandle(), letter.toLatin1());
        press(Qt::Key_Return);
        QVERIFY(fastForwardUntil([this] { return !terminal().isBusy(); }));
        rest();
    }
    void expect(const QString& text) const { QVERIFY2(output().contains(text), qPrintable(output())); }
    void expectInSight(const QString& text) const {
        const QTextCursor found = screenOfTerminal().document()->find(text);
        QVERIFY2(!found.isNull(), qPrintable(output()));
        QVERIFY2(screenOfTerminal().viewport()->rect().contains(screenOfTerminal().cursorRect(found)),
                 qPrintable(text));
    }

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void typingEveryCommandGoesThroughTheStory() {
        begin();
        QSet<QString> known;
        for (int presses = 0; presses < 100 && progress().beat < progress().beats; ++presses) {
            const std::optional<Command> next = progress().nextClick;
            if (!next || !progress().invites) {
                press(keyToGoOn());
                continue;
            }
            const QString line = QString::fromStdString(zkcli::lineOf(*next)), typed = prompt() + u' ' + line;
            const QString kind = line.section(u'/', 0, 0);
            QVERIFY2(known.contains(kind) || caption().endsWith(line), qPrintable(caption()));
            known << kind;
            const int before = progress().beat;
            enter(line);
            QCOMPARE(progress().beat, before + 1);
            QCOMPARE(output().section(u'\n', 0, 0), typed);
            QCOMPARE(progress().branches.size(), 1U);
        }
        QCOMPARE(output(), "C3> ls -w /shops\n[two]");
    }

    void aMistakeGetsHelpAndChangesNothing() {
        begin();
        goTo("create -e");
        const EventId events = m_window->feed().trace().size();
        const QRect picture = stage().geometry();
        for (const char* line : {"craete -e /shops/one host1:80", "create /shops/one host1:80", "create -e shops",
                                 "help", "create /shops/one host1:80 ephemeral", "crash S1"}) {
            enter(line);
            expectInSight(": create -e /shops/one host1:80");
            QCOMPARE(input().text(), line);
            QCOMPARE(m_window->feed().trace().size(), events);
            QCOMPARE(stage().geometry(), picture);
        }
        enter("create /shops/one 'host1:80' -e");
        expect("Created /shops/one");
        QCOMPARE(progress().branches.size(), 1U);
    }

    void anotherCommandIsAnExperiment() {
        begin();
        goTo("type: close");
        const QString asked = caption(), before = output();
        enter("create /shops/three");
        QVERIFY(progress().branch.id != BranchInfo::kLesson);
        expect("C1> create /shops/three\nCreated /shops/three\nC3 prints: WATCHER::");
        enter("ls -R /shops");
        QCOMPARE(output(), "C1> ls -R /shops\n/shops\n/shops/one\n/shops/three\n/shops/two");
        trigger("branch.back");
        QCOMPARE(caption(), asked);
        QCOMPARE(output(), before);
        enter("close");
        QCOMPARE(progress().branch.id, BranchInfo::kLesson);
        expect("NodeChildrenChanged");
    }

    void theAwaitedCommandEndsAnExperiment() {
        begin();
        goTo("create -e");
        const int asked = progress().beat;
        enter("ls /");
        QVERIFY(input().placeholderText().endsWith("create -e /shops/one host1:80"));
        enter("create -e /shops/one host1:80");
        QCOMPARE(progress().branch.id, BranchInfo::kLesson);
        QCOMPARE(progress().beat, asked + 1);
    }

    void aSlipRunsIfTheStudentInsists() {
        begin();
        goTo("get /shops/one");
        enter("get /shops/two");
        QCOMPARE(progress().branches.size(), 1U);
        enter("");
        QCOMPARE(output(), "C3> get /shops/two\nhost2:80");
    }

    void anEmptyLineLeavesTheLessonItsKeys() {
        begin();
        goTo("create /shops");
        for (const Qt::Key key : {Qt::Key_Right, Qt::Key_PageDown}) {
            input().setFocus();
            press(key);
            QCOMPARE(output(), "C1> create /shops\nCreated /shops");
            press(Qt::Key_Left);
            QCOMPARE(output(), "");
        }
        enter("create /shops");
        QCOMPARE(progress().branches.size(), 1U);
        goTo("What will happen?");
        input().setFocus();
        press(keyToGoOn());
        expect("version No is not valid");
    }

    void aPhoneGetsThroughWithoutItsKeyboard() {
        begin({390, 780});
        const int height = terminal().height();
        walk([&] {
            QVERIFY(terminal().isVisible() && !input().hasFocus());
            QCOMPARE(terminal().height(), height);
            if (caption().contains("cZxid")) expectInSight("cZxid = 0x100000004");
            if (caption().contains("dataVersion")) expectInSight("dataVersion = 0");
            if (caption().contains("WatchedEvent")) expectInSight("path:/shops");
            const QString picture = pictureTexts().join('|');
            QVERIFY2(progress().beat < 5 || (picture.contains("|two") && !picture.contains(" more ")),
                     qPrintable(picture));
        });
        QVERIFY(terminal().isHidden());
    }

    void aStoredCaptionComesWithItsOutput() {
        begin();
        goTo("dataVersion");
        dropWindow();
        beginPath();
        expectInSight("dataVersion = 0");
        enter("set -v 0 /shops 9-17");
        QVERIFY(progress().asks);
    }

    void theClassSeesTheCommandAndItsReply_data() {
        QTest::addColumn<bool>("hasClassWindow");
        QTest::newRow("full screen") << false;
        QTest::newRow("class window") << true;
    }
    void theClassSeesTheCommandAndItsReply() {
        const QFETCH(bool, hasClassWindow);
        begin();
        goTo("create /shops");
        if (hasClassWindow) part<ClassScreens>().choose({ScreenChoice::Kind::Window});
        press(Qt::Key_F5);
        QWidget* wall = m_window.get();
        if (hasClassWindow) wall = part<ClassScreens>().classWindow();
        m_window->activateWindow();
        QVERIFY(wall && QTest::qWaitForWindowActive(m_window.get()));
        enter("create /shops");
        const tests::PaintedText seen(*wall);
        for (const char* words : {"C1> create /shops", "Created /shops"}) {
            const auto isLegible = [&](const tests::PaintedText::Piece& piece) {
                return piece.text.contains(words) && piece.pixels >= wall->height() / 50.0;
            };
            QVERIFY2(std::ranges::any_of(seen.pieces(), isLegible), words);
        }
        press(Qt::Key_B);
        QVERIFY(state().isBlank);
    }
};

QTEST_MAIN(TestTypingFlow)
#include "tst_typing_flow.moc"
