// SPDX-License-Identifier: GPL-3.0-or-later
// In a sandbox the caption says what the last step did, and a standing condition is a badge beside it.
#include "engine/script/language/script.h"
#include "engine/simulator/verdicts/clauses.h"
#include "ui/bridge/replay.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QTest>

using namespace zab;

class TestStepCaption : public QObject {
    Q_OBJECT

    /// Five servers, of which S5 leads, and C1 at S1.
    void open() {
        const auto parsed =
            parseScript("servers 5\nstart all\nrun until leader\nrun 1s\nC1 connect S1\nrun 1s\n", "own");
        m_engine = std::make_unique<Replay>();
        m_engine->ask(OpenScript{1, std::get<Script>(parsed)});
        m_engine->ask(PlayScript{});
    }
    const Batch& now() const { return m_engine->now(); }
    void give(const char* line) {
        const auto parsed = parseLine(line, now().progress.branch.script->scenario);
        const auto& statement = std::get<Statement>(parsed);
        if (const auto* command = std::get_if<Command>(&statement.what)) m_engine->ask(Execute{*command});
        else m_engine->ask(RunStatement{.statement = statement, .atOnce = true});
    }
    QString caption(StepSize size) const { return stepCaptionOf(now().trace, *now().view, now().progress, size); }
    std::optional<Badge> badge() const { return badgeOf(now().progress, false).condition; }

    /// Steps until the step is about such an event. Each caption on the way has to be new, and name all who acted.
    void stepTo(EventKind kind, StepSize size) {
        for (int steps = 0; steps < 60; ++steps) {
            const EventId first = now().trace.size();
            const QString before = caption(size);
            const Trace& trace = m_engine->ask(StepForwardBy{size}).trace;
            const StepSubject& step = now().view->subject;
            QVERIFY2(trace.size() > first && caption(size) != before, qPrintable(before));
            if (step.verdict == kNoEvent && step.actors.size() > 1 &&
                trace.at(step.event).kind != EventKind::AckCounted)
                QVERIFY2(caption(size).contains(actorsText(step.actors, MyIds())), qPrintable(caption(size)));
            if (trace.at(step.event).kind == kind) return;
        }
        QFAIL("no caption has told it");
    }
    /// Long after the last key moment, the condition is still only a badge.
    void expectBadgeAfter(const char* run) {
        give(run);
        const QString text = caption(StepSize::Normal);
        QVERIFY2(!text.isEmpty() && text != badgeText(now().progress.badge.value(), MyIds()), qPrintable(text));
    }

    std::unique_ptr<Replay> m_engine;

private slots:
    void init() { open(); }

    void aHealthyWrite() {
        give("C1 create /a");
        stepTo(EventKind::Committed, StepSize::OfWrites);
        QVERIFY(!badge() || badge()->clause.id != ClauseId::OldReads);
        stepTo(EventKind::ClientReply, StepSize::OfWrites);
        expectBadgeAfter("run 3s");
        QVERIFY2(caption(StepSize::Normal).contains("created /a"), qPrintable(caption(StepSize::Normal)));
    }

    void aLockIsReleased() {
        for (const char* line :
             {"C2 connect S2", "run 1s", "C1 lock /l", "run 1s", "C2 lock /l", "run 1s", "C1 release /l"})
            give(line);
        stepTo(EventKind::WatchFired, StepSize::OfLocks);
        QVERIFY(caption(StepSize::OfLocks).contains("C2") && !caption(StepSize::OfLocks).contains("0x"));
        QVERIFY(!caption(StepSize::OfLocks).contains("_c_"));
        stepTo(EventKind::RecipeAcquired, StepSize::OfLocks);
        const QString handover = caption(StepSize::OfLocks);
        expectBadgeAfter("run 3s");
        QCOMPARE(caption(StepSize::OfLocks), handover);
    }

    void theLeaderIsCutOff() {
        give("partition S1 S2 S3 | S4 S5");
        expectBadgeAfter("run 1s");
        QVERIFY(caption(StepSize::Normal).startsWith("S1, S2, and S3 stopped hearing from S5"));
        stepTo(EventKind::LeaderEstablished, StepSize::Normal);
        expectBadgeAfter("run 3s");
    }

    void theLeaderCrashes() {
        give("crash S5");
        QVERIFY(caption(StepSize::Normal).contains("S5"));
        stepTo(EventKind::LeaderEstablished, StepSize::OfElection);
        expectBadgeAfter("run 5s");
        QVERIFY(badgeText(*badge(), MyIds()).contains("S5"));
    }

    void aFollowerReturns() {
        for (const char* line : {"crash S2", "C1 create /a", "run 1s", "start S2"}) give(line);
        QString told;
        for (int steps = 0; steps < 30 && !now().view->servers.at(1).serving; ++steps) {
            m_engine->ask(StepForwardBy{StepSize::Normal});
            told += caption(StepSize::Normal) + '\n';
        }
        for (const char* sentence : {"S2 heard from a quorum that S5 is already the leader",
                                     "S5 sent the missing writes to S2 (DIFF)", "S2 caught up with S5"})
            QVERIFY2(told.contains(sentence), qPrintable(told));
    }

    void aQuestionHidesTheBadgeAndKeepsItsRow() {
        QVERIFY(!badge());  // a healthy ensemble has none
        give("crash S1");
        give("run 1s");
        QVERIFY(badge());
        QVERIFY(badgeOf(now().progress, true) == ConditionBadge{.hasRow = true});
    }

    void sentencesInARowAreSpacedAsTheirScriptAsks() {
        QCOMPARE(paragraphText({"One.", "Two."}), "One. Two.");
        QCOMPARE(paragraphText({"一。 二。", "三。"}), "一。 二。三。");  // what is inside a sentence stays
    }
};

QTEST_GUILESS_MAIN(TestStepCaption)
#include "tst_step_caption.moc"
