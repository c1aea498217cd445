// SPDX-License-Identifier: GPL-3.0-or-later
// A curious or hasty newcomer: own clicks, Try it, Why?, and a quick Next. If ZAB_SCREENS names a folder, the screens
// are saved there.
#include "tests/ui/widgets/questions/path_window.h"

#include <QTextBrowser>

using namespace zab;

class TestPathDetours : public PathWindow {
    Q_OBJECT

    void clickOn(const HitTarget& target) {
        const ShapeGroup* thing = stage().scene().find(target);
        if (!thing) QFAIL("the picture has no such thing");
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, thing->bounds.center().toPoint());
        rest();
    }
    static HitTarget powerOf(int client) { return {.kind = HitKind::Power, .client = ClientId{client}}; }
    QString drawerText() const { return details().findChild<QTextBrowser*>()->toPlainText(); }
    bool isInLesson() const { return progress().branch.id == BranchInfo::kLesson; }
    void saveScreen() {
        if (const QString folder = qEnvironmentVariable("ZAB_SCREENS"); !folder.isEmpty())
            m_window->grab().save(folder + QString::asprintf("/detour-%03d.png", ++m_saved));
    }
    void note(const QString& what, const QString& words) {
        QStringList picture = pictureTexts();
        picture.removeAll("CRASHED");  // The judge would take this everyday word for a name from the protocol.
        m_screens << Screen{screen({}).where + ", " + what, words, {}, picture, {}, {}};
        saveScreen();
    }
    /// Presses Next until the lesson is back.
    void noteDetour(const QString& what, const std::function<void()>& leave) {
        const QString before = caption();
        const std::string view = shell().mode.layout().view;
        leave();
        QVERIFY(!isInLesson());
        for (int presses = 0; presses < 2 && !isInLesson(); ++presses) {
            QVERIFY(shell().mode.layout().isQuiet && button("branch.back"));
            QVERIFY2(controls().size() <= 9, qPrintable(controls().join(", ")));
            QCOMPARE(shell().mode.layout().view, view);
            note(what, caption());
            press(Qt::Key_PageDown);
        }
        QVERIFY(isInLesson());
        QCOMPARE(caption(), before);
    }
    void noteCuriosityAtAnswer() {
        press(Qt::Key_Y);
        note("Why?", drawerText());
        QVERIFY(drawerText().contains(u"\n2\n"));
        shell().hide("details");
        for (std::size_t option = 0; option < Poll::kMostOptions; ++option) {
            if (!poll().canBeTried(option)) continue;
            press(static_cast<Qt::Key>(Qt::Key_1 + option));
            noteDetour("Try it", [this] { press(Qt::Key_T); });
        }
    }
    void noteOwnClicks() {
        std::vector<HitTarget> buttons;
        for (const ShapeGroup& thing : stage().scene().things)
            if (thing.command) buttons.push_back(thing.target);
        for (const HitTarget& target : buttons) noteDetour("a click", [&] { clickOn(target); });
        for (const Selection& card :
             {Selection::ofServer(ServerId{1}), Selection::ofServer(view().leader), Selection::ofClient(ClientId{1})}) {
            shell().bench.lens.select(card);
            shell().show("details");
            rest();
            note("a card", drawerText());
        }
        shell().hide("details");
    }
    /// The run then hardly moves.
    void startSlowly(Qt::Key key) {
        run().setPacing({Pacing::Mode::VirtualTime, 0.000001});
        rest();
        QTest::keyClick(m_window->windowHandle(), key);
        QVERIFY(QTest::qWaitFor([this] { return progress().playing && !m_window->feed().waits(); }, tests::kHangMs));
    }

    QList<Screen> m_screens;
    int m_saved = 0;

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void curiosityMeetsNoTermBeforeItsIntroduction_data() {
        QTest::addColumn<QString>("stop");
        for (const QString& stop : stopsOf(firstHour())) QTest::newRow(qPrintable(stop)) << stop;
    }
    void curiosityMeetsNoTermBeforeItsIntroduction() {
        const QFETCH(QString, stop);
        m_screens.clear();
        beginAt(stop);
        playAtFullSpeed();
        walk([this] {
            m_screens << screen({});
            if (poll().isRevealed()) noteCuriosityAtAnswer();
            if (progress().beat == progress().beats) noteOwnClicks();
        });
        const QStringList stops = stopsOf(firstHour());
        tests::Introduced introduced = tests::introducedOn(m_screens, stops.first(stops.indexOf(stop)));
        // One Try it needs a sync before its lesson does, and so it gives the meaning itself.
        const auto early =
            std::ranges::find_if(m_screens, [](const Screen& s) { return s.caption.contains(u"a sync, which"); });
        if (early != m_screens.end()) introduced["sync"] = early - m_screens.begin();
        expectNone(tests::faultsOfOrder(m_screens, introduced));
    }

    void anOwnClickPlaysToItsResultAndBackUndoesIt() {
        beginPath({390, 780});
        playAtFullSpeed();
        goTo("Turn S1 off");
        run().setPacing({});
        const QRect picture = stage().geometry();
        clickOn(powerOf(1));
        saveScreen();
        const QString result = caption();
        QVERIFY2(result.startsWith("C1 began to connect. C1 is connected again, with a new session."),
                 qPrintable(result));
        QVERIFY(m_window->feed().movement().isOfPlay);
        QVERIFY(pictureTexts().contains("/job = C2"));
        QCOMPARE(pictureTexts().filter("OK"), QStringList());
        QCOMPARE(stage().geometry(), picture);
        QCOMPARE(button("run.next")->text(), "Resume the lesson");
        clickOn(powerOf(2));
        saveScreen();
        QVERIFY2(caption().startsWith("C2 crashed. C2's session expired, so /job was deleted."), qPrintable(caption()));
        QVERIFY(!pictureTexts().contains("/job = C2"));
        click("run.back");
        QCOMPARE(caption(), result);
        click("run.back");
        QVERIFY(isInLesson() && caption().endsWith("Turn S1 off.") && message("path").isEmpty());
    }

    void aTypedCommandKeepsThePicture() {
        beginAt("05-majority-of-disks.lab");
        trigger("show.console");
        QTest::keyClicks(QApplication::focusWidget(), "create /a 7");
        press(Qt::Key_Return);
        saveScreen();
        QVERIFY(!isInLesson() && shell().mode.layout().isQuiet);
        QVERIFY2(caption().contains("C1 created /a with the value “7”"), qPrintable(caption()));
    }

    void aResultSaysThatNoLeaderCanCome() {
        beginAt("08-committed-survives.lab");
        playAtFullSpeed();
        clickPower(1);
        QVERIFY2(caption().contains("No leader can be elected, because too few"), qPrintable(caption()));
    }

    void anOldReadKeepsItsReason() {
        beginAt("11-old-reads.lab");
        playAtFullSpeed();
        goTo("C2 got 10");
        shell().bench.lens.select(Selection::ofClient(ClientId{2}));
        shell().show("details");
        rest();
        QVERIFY2(drawerText().contains("own tree, which lacked a newer committed write"), qPrintable(drawerText()));
        shell().bench.client.execute(ClientCall{ClientId{3}, Request(OpCode::GetData, "/price")});
        rest();
        QVERIFY2(caption().contains("C3 read an old value of /price, “10”, because S1 lacked"), qPrintable(caption()));
    }

    void aBranchKeepsThePictureUntilShowEverything() {
        beginAt("05-majority-of-disks.lab");
        clickPower(3);
        QVERIFY2(caption().startsWith("S3 crashed. S2 took over from S3"), qPrintable(caption()));
        for (const bool isOn : {true, false}) {
            click("view.everything");
            QCOMPARE(stage().options().details.isEverything(), isOn);
            QCOMPARE(stage().options().badge.hasRow, isOn);
            QCOMPARE(shell().mode.layout().actionStrip, isOn);
        }
        dropWindow();
        makeWindow();
        trigger("lesson.8");
        clickPower(1);
        QVERIFY(!stage().options().details.isEverything() && shell().mode.layout().actionStrip);
        QCOMPARE(shell().mode.layout().view, "logs");
        QCOMPARE(caption(), "S1 crashed.");
        click("view.everything");
        QVERIFY(stage().options().details.isEverything());
    }

    void whyHidesNoLogEntryWithoutAMark() {
        beginAt("06-one-queue-each.lab");
        playAtFullSpeed();
        goTo("All three are committed");
        press(Qt::Key_Y);
        QCOMPARE(pictureTexts().count("/a"), 3);
        for (const char* path : {"/e", "/f", "/g", "/h"})
            shell().bench.client.execute(ClientCall{ClientId{1}, createRequest(path)});
        rest();
        saveScreen();
        QCOMPARE(pictureTexts().count("…"), 3);
    }

    void aPressFromBeforeTheAnswerDoesNotPassIt_data() {
        QTest::addColumn<bool>("isAlone");
        QTest::addColumn<bool>("isHeldClick");
        QTest::newRow("a student's key") << true << false;
        QTest::newRow("a student's click") << true << true;
        QTest::newRow("a lecturer's key") << false << false;
    }
    void aPressFromBeforeTheAnswerDoesNotPassIt() {
        const QFETCH(bool, isAlone);
        const QFETCH(bool, isHeldClick);
        beginPath();
        goTo("C2 tries to create");
        if (!isAlone) trigger("present");
        const int answer = progress().beat + 1;
        startSlowly(keyToGoOn());
        QCOMPARE(button("run.next")->text(), "Playing…");
        saveScreen();
        if (isHeldClick) QTest::mousePress(button("run.next"), Qt::LeftButton);
        // The engine reaches the answer, and the window does not know yet.
        shell().bench.client.post(NextBeat{});
        playAtFullSpeed();
        for (int presses = 0; presses < 3 && !isHeldClick; ++presses) action("run.next").trigger();
        rest();
        if (isHeldClick) QTest::mouseRelease(button("run.next"), Qt::LeftButton);
        rest();
        QCOMPARE(progress().beat, answer);
        QCOMPARE(action("run.next").autoRepeat(), !isAlone);
    }

    void aWrongGuessBetweenTwoOptionsWaitsForTheRun() {
        beginPath();
        playAtFullSpeed();
        goTo("Suppose that C1 crashes");
        press(Qt::Key_1);
        QVERIFY(caption().startsWith("Find out") && message("question").isEmpty());
        QCOMPARE(tile(1).accessibleDescription(), "your first choice");
        goTo("has expired");
        QCOMPARE(tile(1).face().verdict, OptionTile::Face::Mark::Wrong);
    }

    void aQuestionDoesNotMoveThePictureOnAPhone() {
        m_look.setLanguage("zh_CN");
        beginPath({390, 780});
        playAtFullSpeed();
        const auto card = [this] { return stage().scene().find({HitKind::Server, ServerId{1}})->bounds; };
        QRectF before;
        for (press(Qt::Key_Right); !poll().takesVotes(); press(Qt::Key_Right)) before = card();
        saveScreen();
        QCOMPARE(card(), before);
    }

    void aHealedNetworkIsToldBeforeItsElection() {
        makeWindow();
        trigger("lesson.7");
        goTo("There is no leader.");
        press(Qt::Key_Right);
        QVERIFY2(caption().startsWith("All links were healed. A quorum"), qPrintable(caption()));
    }

    void aViolatedGuaranteeIsNotStatedAsAFact() {
        makeWindow();
        trigger("lesson.20");
        shell().bench.client.playScript();
        rest();
        shell().bench.lens.select(Selection::ofProperty("Leadership2"));
        shell().show("details");
        rest();
        QVERIFY2(drawerText().contains("One epoch had two leaders. That violates this guarantee:\nNo epoch"),
                 qPrintable(drawerText()));
    }
};

QTEST_MAIN(TestPathDetours)
#include "tst_path_detours.moc"
