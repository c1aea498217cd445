// SPDX-License-Identifier: GPL-3.0-or-later
// The Sequence view: it tells an experiment in order, every arrow is a packet of the run, and it can be read.
#include "engine/simulator/trace/event_fields.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/views/sequence/sequence_story.h"
#include "ui/views/sequence/sequence_view.h"

using namespace zab;

class TestSequenceView : public ViewFixture {
    Q_OBJECT

    const std::string m_start = "servers 5\nseed 9\nstart all\nrun 1s\nC1 connect S2\nrun 1s\n";
    const tests::Moments m_moments = tests::randomMoments();

    /// The labels of the columns, from left to right.
    static QString toldIn(const StageScene& scene) {
        QStringList labels;
        for (const ShapeGroup* part : thingsOf(scene, HitKind::Moment))
            if (part->target.sequence < 8 && !part->name.endsWith(" later")) labels << part->name;
        return labels.join(" | ");
    }

    QString toldAfter(const std::string& steps, QSize size = {2600, 520}) const {
        return toldIn(sceneOf(ViewKind::Sequence, tests::momentAfter(m_start + steps), size));
    }

private slots:
    void aWriteGoesToTheLeaderAndBack() {
        QCOMPARE(toldAfter("C1 create /a \"x\"\nrun 1s\n"),
                 "create /a \"x\" | forward | PROPOSAL 1.2 | ACK 1.2 | 1.2 committed | COMMIT 1.2 | OK");
    }

    void aReadTellsItsValueAndAWatchItsEvent() {
        const QString told = toldAfter("C1 create /a \"x\"\nrun 1s\nC1 get /a watch\nrun 1s\nC1 delete /a\nrun 1s\n");
        QVERIFY2(told.contains("getData /a + watch | \"x\" | delete /a") && told.contains("NodeDeleted /a"),
                 qPrintable(told));
    }

    void aWriteThatOneFollowerHasSurvivesItsLeader() {
        const std::string steps =
            "link S5 latency 3ms\nlink S1-S5 latency 1ms\nC1 create /a\nrun until S1 logged 1.2\ncrash S5 drop-queued\nrun 3s\n";
        QCOMPARE(
            toldAfter(steps),
            "link S5 changed | link S1–S5 changed | create /a | forward | PROPOSAL 1.2: 3 lost | crashed | vote S1 · 1.2 | CONNECTIONLOSS | elected | "
            "DIFF up to 1.2 | ACK NEWLEADER | leads epoch 2, commits 1.2 | reconnected");
    }

    void aWriteThatNoFollowerHasDoesNot() {
        const QString told = toldAfter("C1 create /a\nrun until S5 logged 1.2\ncrash S5 drop-queued\nrun 3s\n");
        QVERIFY2(told.contains("PROPOSAL 1.2: 4 lost") && told.contains("leads epoch 2, without 1.2"),
                 qPrintable(told));
    }

    void aPacketThatWasHeldArrivesAfterTheRepair() {
        const QString told = toldAfter("cut S1-S5\nC1 create /a\nrun 1s\nheal all\nrun 3s\n");
        QVERIFY2(told.contains("PROPOSAL 1.2: 1 held") && told.indexOf("PROPOSAL 1.2, late") > told.indexOf("healed"),
                 qPrintable(told));
    }

    void whatCameBeforeTheExperimentIsSummedUpUntilOneScrolls() {
        tests::Moment moment = tests::momentAfter(m_start + "C1 create /a\nrun 1s\ncrash S1\nrun 1s\n");
        const StageScene scene = sceneOf(ViewKind::Sequence, moment);
        QCOMPARE(toldIn(scene), "create /a: OK | crashed");
        moment.options.sequenceStart = thingsOf(scene, HitKind::Scroll).at(0)->target.event;
        QVERIFY(toldIn(sceneOf(ViewKind::Sequence, moment)).contains("1.2 committed | COMMIT 1.2 | OK"));
    }

    void aLongExperimentKeepsItsActionsAndItsOutcome() {
        const QString told =
            toldAfter("C2 connect S5\nrun 1s\npartition S1 S2 S3 | S4 S5\nC2 create /p\nrun 14s\nheal all\nrun 15s\n",
                      {1366, 520});
        QVERIFY2(told.startsWith("partition") && told.contains("PROPOSAL 1.3: 3 lost") &&
                     told.contains("without 1.3") && told.contains("TRUNC to 1.2") && !told.contains("late"),
                 qPrintable(told));
    }

    void anExpiryNamesTheEphemeralZnodesThatItDeletes() {
        const QString told =
            toldAfter("C1 create /e ephemeral\nC1 create /f ephemeral\nC1 delete /f\nrun 1s\nC1 crash\nrun 40s\n");
        QVERIFY2(told.endsWith("C1's session expires: /e deleted"), qPrintable(told));
    }

    void repeatsAreFoldedAndTrafficIsLeftOut() {
        std::string reads;
        for (int i = 0; i < 6; ++i) reads += "C1 get /zookeeper\nrun 10ms\n";
        QCOMPARE(toldAfter(reads), "getData /zookeeper | no data | 5 more times");
        const QString busy = toldAfter("traffic on\nrun 5s\ncrash S5\nrun 8s\n");
        QVERIFY2(busy.contains("elected") && !busy.contains("PROPOSAL") && !busy.contains("job-lock"),
                 qPrintable(busy));
    }

    void otherClientsThatReconnectAreNoRepeat() {
        const QString told = toldAfter("C2 connect S2\nC3 connect S2\nC4 connect S2\nrun 1s\ncrash S5\nrun 9s\n");
        QVERIFY2(told.contains("reconnected") && !told.contains("more times"), qPrintable(told));
    }

    void aFileShrinksWhatAWindowScrolls() {
        tests::Moment moment = tests::momentAfter(
            m_start +
            "C1 create /a\nrun 8ms\ncrash S5\nrun 100ms\ncrash S4\nrun 3s\nstart S4 S5\nC1 create /b\nC1 create /c\nC1 set /b \"1\"\nrun 3s\n");
        const StageScene window = sceneOf(ViewKind::Sequence, moment, {640, 520});
        QVERIFY(isSequenceCutOff(window) && textOf(window).contains("not shown"));
        moment.options.isFile = true;
        const StageScene file = sceneOf(ViewKind::Sequence, moment, {640, 520});
        QVERIFY2(!isSequenceCutOff(file) && toldIn(file).startsWith("create /a"), qPrintable(toldIn(file)));
    }

    void everyArrowThatArrivesIsAPacketThatArrived() {
        int arrows = 0;
        for (const tests::Moment& moment : m_moments)
            for (const SequenceColumn& column : sequenceStoryOf({moment.cluster, moment.trace, moment.options}).columns)
                for (const SequenceArrow& arrow : column.arrows) {
                    if (arrow.fate != SequenceArrow::Fate::Arrived) continue;
                    const auto isIt = [&](const Event& e) { return e.peer == arrow.from && e.time >= column.from; };
                    QVERIFY2(moment.trace.newest({{EventKind::PacketDelivered}, arrow.to, column.last + 1}, isIt),
                             whereIs(moment) + ' ' + column.label.toUtf8());
                    ++arrows;
                }
        QVERIFY(arrows > 500);
    }

    void everyPictureCanBeRead() { expectLegible(ViewKind::Sequence, m_moments); }
};

QTEST_MAIN(TestSequenceView)
#include "tst_sequence_view.moc"
