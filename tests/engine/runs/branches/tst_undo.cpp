// SPDX-License-Identifier: GPL-3.0-or-later
// Undo and Redo in the tree of branches, before and after it is saved.
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/run_place.h"
#include "tests/engine/script_of.h"
#include "tests/sample.h"

#include <QRegularExpression>
#include <QTest>

#include <random>

using namespace zab;
using namespace zab::tests;

class TestUndo : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_branches = std::make_unique<Branches>();
        m_branches->open(scriptOf("servers 3\nstart all\nrun 1s\nsay \"One\"\ncrash S3\nrun 1s\nsay \"Two\"\n"));
    }

    void inALessonUndoReturnsToTheLesson() {
        m_branches->shown().player.nextBeat();
        const QString before = state();
        toggle(1);
        wait(msec(300));
        const QString after = state();
        reopen(saved());
        m_branches->undo();
        QCOMPARE(state(), before);
        QCOMPARE(m_branches->infos().size(), 1U);
        QVERIFY(m_branches->shown().player.tells());
        m_branches->redo();
        QCOMPARE(state(), after);
    }

    void undoTakesBackTheTimeBeforeTheFirstStep() {
        m_branches->openBeside(scriptOf("servers 3\n"));
        const QString before = state();
        m_branches->beginAction();
        wait(msec(600));
        toggle(1, true);
        m_branches->undo();
        QCOMPARE(state(), before);
    }

    void aPinnedBranchOutlivesUndo() {
        m_branches->shown().player.nextBeat();
        toggle(1);
        const int id = m_branches->shownId();
        const QString after = state();
        m_branches->keep(id, "mine", {});
        m_branches->undo();
        QCOMPARE(m_branches->shownId(), BranchInfo::kLesson);
        m_branches->show(id, false);
        QCOMPARE(state(), after);
    }

    void aBranchKeepsItsParentThroughUndoAndRedo() {
        m_branches->shown().player.nextBeat();
        toggle(1);
        const int parent = m_branches->shownId();
        wait(msec(100));
        const RunPlace middle = placeOf(m_branches->shown());
        wait(sec(3));
        goTo(m_branches->shown(), middle);
        toggle(2);
        QCOMPARE(m_branches->infos().back().parent, parent);
        m_branches->show(parent, false);
        m_branches->undo();
        QCOMPARE(m_branches->shownId(), BranchInfo::kLesson);
        m_branches->redo();
        QCOMPARE(m_branches->infos().back().parent, parent);
    }

    void undoKeepsABookmarkThatFollowedTheAction() {
        openSandbox();
        toggle(5);
        wait(sec(3));
        m_branches->setBookmark({placeOf(m_branches->shown()), "mine"});
        m_branches->undo();
        toggle(1);
        reopen(saved());
        const BranchInfo marked = m_branches->infos().back();
        QCOMPARE(marked.bookmarks.size(), 1U);
        m_branches->show(marked.id, false);
        QVERIFY(isUp(1) && !isUp(5));
    }

    void redoKeepsABookmarkThatWasAddedAfterUndo() {
        openSandbox();
        toggle(5);
        const QString after = state();
        m_branches->undo();
        wait(sec(3));
        m_branches->setBookmark({placeOf(m_branches->shown()), "mine"});
        m_branches->redo();
        QCOMPARE(state(), after);
        reopen(saved());
        const BranchInfo marked = m_branches->infos().back();
        QCOMPARE(marked.bookmarks.size(), 1U);
        QVERIFY(marked.kept && marked.bookmarks.front().note == "mine");
        m_branches->show(marked.id, false);
        QVERIFY(isUp(5));
    }

    void aScriptWithoutCaptionsContinuesAfterUndo() {
        m_branches->open(scriptOf("servers 5\nstart all\nrun 2s\ncrash S5\nrun 1s\n"));
        wait(sec(1));
        toggle(1);
        wait(msec(100));
        PlayedRun without(m_branches->shown());
        toggle(2);
        QVERIFY(m_branches->shown().player.play());
        m_branches->undo();
        QVERIFY(m_branches->shown().player.play() && without.player.play());
        QCOMPARE(m_branches->shown().lab.trace().digest(), without.lab.trace().digest());
    }

    void aReopenedScriptContinuesAfterUndo() {
        for (const SimTime played : {msec(100), sec(2)}) {  // the script's crash is still to come, or has been played
            m_branches = std::make_unique<Branches>();
            m_branches->open(scriptOf("servers 5\nstart all\nrun 2s\ncrash S5\nrun 3s\ncrash S4\nrun 1s\n"));
            wait(sec(1));
            toggle(1);
            wait(msec(100));
            toggle(2);
            wait(played);
            reopen(saved());
            m_branches->undo();
            reopen(saved());
            QVERIFY(m_branches->shown().player.play());
            QVERIFY(!isUp(1) && isUp(2) && !isUp(4) && !isUp(5));
            QCOMPARE(m_branches->shown().lab.world().now(), sec(6));
        }
    }

    void undoingWhatLiesAheadDoesNotMoveTime() {
        openSandbox();
        const QString before = state();
        wait(sec(3));
        toggle(5);
        goTo(m_branches->shown(), m_branches->start());
        m_branches->undo();
        QCOMPARE(state(), before);
        wait(sec(10));
        QVERIFY(isUp(5));
    }

    void aFileWithoutActionLinesCanBeUndoneAndStartedOver() {
        openSandbox();
        const QString ready = state();
        toggle(5);
        wait(sec(1));
        const QString before = state();
        toggle(1);
        reopen(saved().remove(QRegularExpression("  (action|ready) .*\n")));
        m_branches->undo();
        QCOMPARE(state(), before);
        m_branches->startOver();
        QCOMPARE(state(), ready);
        wait(sec(10));
        QVERIFY(isUp(5));
    }

    void reopeningNeverChangesWhatHappensNext() {
        for (const std::uint64_t seed : tests::seedsToTry(25, 500)) {
            const QStringList plain = improvise(seed, false), reopened = improvise(seed, true);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("seed %1").arg(seed)));
            QCOMPARE(reopened, plain);
        }
    }

private:
    QStringList improvise(std::uint64_t seed, bool reopens) {
        init();
        if (seed % 3 == 0) m_branches->shown().player.nextBeat();
        else openSandbox();
        std::mt19937 random(seed);
        QStringList states;
        for (int i = 0; i < 30; ++i) {
            const unsigned move = random() % 12, number = random() % 1000;
            // Seeking to the current step may skip to the end of a saved run's wait, which changes only the clock.
            const unsigned stepsBack = std::max(1U, number % 40);
            if (move < 4) actUndoAndRedo(static_cast<int>(number % 3) + 1, move == 0);
            else if (move < 7) wait(msec(number));
            else if (move < 9) m_branches->undo();
            else if (move < 11) m_branches->shown().player.seek(m_branches->shown().lab.step() - stepsBack);
            else m_branches->startOver();
            if (reopens && number % 3 == 0) reopen(saved());
            states << QStringLiteral("seed %1, move %2: %3").arg(seed).arg(move).arg(state());
        }
        return states;
    }
    void actUndoAndRedo(int server, bool hasTwoCommands) {
        const QString before = state();
        toggle(server);
        if (hasTwoCommands) wait(msec(150)), toggle(server, true);
        const QString after = state();
        m_branches->undo();
        QCOMPARE(state(), before);
        m_branches->redo();
        QCOMPARE(state(), after);
    }
    void openSandbox() {
        m_branches->openBeside(scriptOf("servers 5\nstart all\nrun to 500ms\n"));
        QVERIFY(m_branches->shown().player.play());
        m_branches->markStart();
    }
    bool isUp(int server) const { return m_branches->shown().lab.world().host(ServerId{server}).life == Life::Up; }
    void toggle(int server, bool continues = false) {
        const ServerId id{server};
        QVERIFY(
            m_branches->execute(isUp(server) ? Command{powerOff(id)} : Command{StartServers{{id}}}, continues).empty());
    }
    void wait(SimTime time) { m_branches->shown().player.seek(Instant{placeOf(m_branches->shown()).time + time, 0}); }
    QString saved() const { return QString::fromStdString(formatDocument(m_branches->document())); }
    void reopen(const QString& text) {
        const Document document = std::get<Document>(parseDocument(text.toStdString(), "saved.lab"));
        QVERIFY(!document.damage);
        m_branches = std::make_unique<Branches>();
        m_branches->load(document);
        m_branches->playSaved(document, {});
        QVERIFY2(m_branches->takeNotices().empty(), qPrintable(text));
    }
    QString state() const {
        const Lab& lab = m_branches->shown().lab;
        return QStringLiteral("step %1 at %2 us, digest %3")
            .arg(lab.step())
            .arg(lab.world().now().us)
            .arg(lab.trace().digest());
    }

    std::unique_ptr<Branches> m_branches;
};

QTEST_GUILESS_MAIN(TestUndo)
#include "tst_undo.moc"
