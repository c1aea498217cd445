// SPDX-License-Identifier: GPL-3.0-or-later
// Challenges in the window: each one is won with the clicks that its last hint describes.
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/deciding_actions.h"
#include "tests/engine/script_of.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/challenges/win_drawer.h"

#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>
#include <QTextDocumentFragment>

using namespace zab;

class TestChallengeFlow : public LectureFixture {
    Q_OBJECT

    HitTarget targetOf(const QString& name) const {
        const int id = name.mid(1, 1).toInt();
        if (name.startsWith('C') && shell().isShown("locks"))
            return {.kind = HitKind::RecipePart, .client = ClientId{id}};
        return name.startsWith('S') ? serverCard(id) : clientCard(id);
    }
    /// "power S3", "select C1", "S3: MENU ENTRY", or the name of a button.
    void perform(const QString& clicks) {
        for (const QString& one : clicks.split(", ")) {
            if (QTest::currentTestFailed()) return;
            const QString last = one.section(' ', -1);
            const HitTarget card = targetOf(one.contains(':') ? one.section(':', 0, 0) : last);
            if (one.contains(':')) chooseFromMenu(card, one.section(": ", 1));
            else if (one.startsWith("power"))
                clickOn({.kind = HitKind::Power, .server = card.server, .client = card.client});
            else if (one.startsWith("drag")) drag(pointOn(targetOf(one.section(' ', 1, 1))), pointOn(card));
            else if (one.startsWith("select")) clickOn(card);
            else click(one == "play" ? "run.play" : one);
        }
    }
    QString shown(const char* label) const {
        return QTextDocumentFragment::fromHtml(m_window->findChild<QLabel*>(label)->text()).toPlainText();
    }
    QString explanation() const { return part<WinDrawer>().findChild<QTextBrowser*>()->toPlainText(); }
    bool takesTwoLines() const {
        return std::ranges::all_of(std::array{"goal", "goalText"}, [this](const char* name) {
            const auto* label = m_window->findChild<QLabel*>(name);
            return label->heightForWidth(label->width()) < 2 * label->fontMetrics().height();
        });
    }
    bool hasWon() const { return progress().attempt && progress().attempt->win; }
    static const CourseChallenge& challenge(const QString& name) {
        return *std::ranges::find_if(courseChallenges(),
                                     [&](const CourseChallenge& c) { return c.path.contains(name); });
    }
    void open(const QString& name) {
        QVERIFY(shell().documents.open(challenge(name).path));
        rest();
    }

private slots:
    void initTestCase() { QCoreApplication::setApplicationName("tst_challenge_flow"); }
    void init() {
        StudyRecord::erase();
        makeWindow();
        playAtFullSpeed();
    }
    void cleanup() { dropWindow(); }

    void theFirstTakesThreeClicksFromHome() {
        trigger("home");
        perform("challenge.continue, power S3");
        QCOMPARE(shown("moves"), "Moves: 1");
        QVERIFY(!hasWon() && !action("show.win").isEnabled());
        perform("play");
        QVERIFY(!button("write") && !button("client.plays") && action("write").isEnabled());
        QVERIFY(shown("goal").contains("You won"));
        QCOMPARE(progress().attempt->win->step, view().step);
        QVERIFY(shown("goalText").startsWith("Remember:") && shell().isShown(WinDrawer::kId));
        for (const char* words : {"S3 crashed", "Why is S2 the leader?"})
            QVERIFY2(explanation().contains(words), words);
        shell().hide(WinDrawer::kId);
        perform("challenge.why");
        QVERIFY(shell().isShown(WinDrawer::kId));
        shell().hide(WinDrawer::kId);
        trigger("show.win");
        QVERIFY(part<WinDrawer>().isVisible() && explanation().contains("S3 crashed"));
        perform("home, challenge.continue");
        QCOMPARE(shell().documents.title(), "Stop all writes");
        QVERIFY(!shell().isShown(WinDrawer::kId));
    }

    void aForbiddenRepairHasNoButton() {
        open("back-in-time");
        perform("write");
        trigger("details");
        auto* page = details().findChild<QTextBrowser*>();
        const QString question = QStringLiteral("Why does S3's tree lack");
        QTRY_VERIFY(page->toPlainText().contains(question));
        emit page->anchorClicked(QUrl(page->document()->find(question).charFormat().anchorHref()));
        QTRY_VERIFY(!details().answers().outlook().value_or(Outlook()).repairs.empty());
        for (const auto* repair : page->findChildren<QPushButton*>())
            QVERIFY2(repair->isHidden(), qPrintable(repair->text()));
    }

    void theLastHintWins_data() {
        QTest::addColumn<QString>("clicks");
        const QMap<QString, QString> clicks{
            {"new-leader", "power S3, play"},
            {"stop-writes", "S3: Cut S3 off, S2: Cut S2 off"},
            {"start-order", "power S1, power S2, power S3, play, power S4, power S5, play"},
            {"next-master", "power C1, power C2, play"},
            {"dead-instance", "power C1, play"},
            {"two-leaders", "S3: Freeze, play"},
            {"old-value", "S1: Cut S1 off > From, write, select C2, read"},
            {"leaders-disk", "S3: Slow S3 down > Disk fsync time > 500, write"},
            {"two-holders", "C1: Freeze, play"},
            {"missed-value", "C2: Freeze, write, write, C2: Thaw, play"},
            {"back-in-time", "write, read, drag C1 S3, read"},
            {"snap", "power S1, S1: Files on disk > Delete all, power S1, play"},
            {"smallest-id", "power S2, write, power S3, power S2, play"},
            {"error-but-done", "S1: Freeze, S2: Freeze, select C1, write, play, S1: Thaw, S2: Thaw, play"},
            {"vanishing-write", "S3: Cut S3 off > From, write, play"},
            {"acknowledged-write", "write, power S1, power S2, power S3, power S1, power S2, play"},
            {"trunc", "S3: Cut S3 off > From, write, play, fault.heal, play"},
        };
        QCOMPARE(clicks.size(), std::ssize(courseChallenges()));
        for (auto each = clicks.begin(); each != clicks.end(); ++each) QTest::newRow(qPrintable(each.key())) << *each;
    }
    void theLastHintWins() {
        QFETCH(QString, clicks);
        open(QTest::currentDataTag());
        QVERIFY2(takesTwoLines(), qPrintable(shown("goalText")));
        if (progress().attempt->challenge->isImpossible()) {
            perform(clicks);
            QVERIFY(!hasWon());
            perform("challenge.impossible");
            QVERIFY(shown("goalText").contains("This rule prevents it"));
            perform("challenge.disable");
        }
        perform(clicks);
        QVERIFY2(hasWon(), qPrintable(caption()));
        QVERIFY2(takesTwoLines(), qPrintable(shown("goalText")));
        QCOMPARE(StudyRecord::fewestMoves(challenge(QTest::currentDataTag())),
                 progress().attempt->challenge->solutionMoves());
    }

    void onlyAllowedActionsAreOffered() {
        open("stop-writes");
        QVERIFY(button("fault.partition") && !button("write") && !action("fault.crash").isEnabled());
        const std::unique_ptr<QMenu> menu(stage().menuFor(serverCard(1)));
        QStringList entries;
        for (const QAction* entry : menu->actions())
            if (entry->isVisible() && !entry->isSeparator()) entries << entry->text();
        QCOMPARE(entries, QStringList({"Cut S1 off from the other servers", "Heal all of S1's links", "Inspect"}));
        QVERIFY(!drawn({HitKind::Power}));
        shell().bench.client.execute(powerOff(ServerId{1}));
        rest();
        QVERIFY(message("run").contains("does not allow"));
        QCOMPARE(shown("moves"), "Moves: 0");
        perform("challenge.impossible");
        QVERIFY(shown("goalText").contains("Keep trying") && !button("challenge.disable"));
        trigger("sandbox.open");
        QVERIFY(button("write") && action("fault.crash").isEnabled() && !button("challenge.hint"));
    }

    void keepTryingIsNoVerdictOnTheNextMove() {
        open("new-leader");
        perform("challenge.impossible, power S3");
        QVERIFY2(!shown("goalText").contains("Keep trying"), qPrintable(shown("goalText")));
    }

    void theHintsOfAnotherChallengeStartAtTheFirst() {
        open("new-leader");
        perform("challenge.hint");
        open("stop-writes");
        perform("challenge.hint");
        QVERIFY2(shown("goalText").contains("Hint 1 of"), qPrintable(shown("goalText")));
    }

    void aHintStaysThroughUndoAndStartOver() {
        open("new-leader");
        perform("challenge.hint, challenge.hint, power S1, undo, run.back, power S2, run.restart");
        QVERIFY(shown("goalText").contains("Hint 2 of 2"));
        QCOMPARE(shown("moves"), "Moves: 0");
        perform("run.back, power S3");
        QVERIFY(nextUntil([this] { return hasWon(); }));
        QCOMPARE(progress().attempt->win->step, view().step);
    }

    void theButtonsNameTheirClient() {
        open("old-value");
        QVERIFY(button("client.target")->text().startsWith("by C1 on /"));
        perform("select C2");
        QVERIFY(button("client.target")->text().startsWith("by C2 on /"));
        perform("select S2");
        QVERIFY(button("client.target")->text().startsWith("by C2 on /"));
    }

    void aWinNamesTheFaultThatDecidedIt() {
        open("snap");
        perform("power S1, S1: Files on disk > Delete all, power S1, play");
        QVERIFY(explanation().contains("S1 lost the data on its disk"));
        open("stop-writes");
        perform("S1: Cut S1 off, S2: Cut S2 off");
        QVERIFY2(explanation().contains("S2's link to S3"), qPrintable(explanation()));
    }

    // Only replaying shows that the first crash mattered: without it, S2 has the write too, and wins.
    void aWinNamesAnEarlierMoveThatDecidedIt() {
        open("smallest-id");
        perform("power S2, write, power S3, power S2, play");
        QVERIFY(hasWon());
        const auto namesS2 = [](const Fact& fact) {
            return fact.clause.id == ClauseId::Crashed &&
                   std::get<ServerSet>(fact.clause.values.front()).has(ServerId{2});
        };
        QVERIFY(std::ranges::none_of(progress().attempt->win->answers.front().facts, namesS2));
        QTRY_VERIFY2_WITH_TIMEOUT(
            explanation().contains(QRegularExpression("S2 crashed[^.]*\\. [^.]*because S3 crashed")),
            qPrintable(explanation()), 5000);
    }

    void aWinNamesEachCutLinkOnce() {
        open("stop-writes");
        for (const auto& [a, b] : {std::pair(1, 2), {1, 3}, {2, 3}})
            shell().bench.client.execute(CutLink{ServerId{a}, ServerId{b}});
        perform("play");
        QVERIFY(hasWon());
        const Win& win = *progress().attempt->win;
        QTRY_VERIFY(shell().bench.feed.copyOfRun());
        const Lab& lab = *shell().bench.feed.copyOfRun();
        const Answer reason =
            finishSlices(withDecidingMoves(lab, progress().attempt->startStep, win.step, win.answers)).front();
        const auto repeatsTheFirstCut = [&](const Fact& fact) {
            return fact.clause.id == ClauseId::Acted &&
                   *lab.trace().command(lab.trace().at(fact.event)) == win.moves.front();
        };
        QVERIFY(std::ranges::none_of(reason.facts, repeatsTheFirstCut));
    }

    void theResultTellsTheLastOfTwoWrites() {
        open("leaders-disk");
        perform("S3: Slow S3 down > Disk fsync time > 500, write, write");
        QVERIFY2(caption().startsWith("C1 wrote “12”") && !caption().contains("“11”"), qPrintable(caption()));
        open("next-master");
        perform("power C2, power C1, play");
        QVERIFY2(caption().contains(QRegularExpression("^C3 is the elected client for /master now, .*session expired")),
                 qPrintable(caption()));
    }

    void theBestWinCanBeHandedInLater() {
        open("new-leader");
        perform("power S3, play, run.restart, power S1, power S1, power S3, play, challenge.next");
        QGuiApplication::clipboard()->setText(StudyRecord::codeOfWin(challenge("new-leader")));
        trigger("share.paste");
        QVERIFY(hasWon());
        QCOMPARE(shown("moves"), "Moves: 1");
    }

    void aFriendsCodeIsNotMyWin() {
        open("new-leader");
        perform("power S3, play, share.copy, run.restart, power S1");
        StudyRecord::erase();
        trigger("share.paste");
        QVERIFY(hasWon());
        perform("power S3");
        QCOMPARE(StudyRecord::challengesWon(), 0);
    }

    void anAuthorsTextStaysText() {
        shell().documents.open(
            tests::scriptOf("servers 1\ngoal \"g\" holds leader\nallow start\nhint \"<b>%1</b>\"\n"));
        rest();
        perform("challenge.hint");
        QVERIFY(shown("goalText").contains("<b>%1</b>"));
    }
};

QTEST_MAIN(TestChallengeFlow)
#include "tst_challenge_flow.moc"
