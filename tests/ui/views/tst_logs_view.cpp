// SPDX-License-Identifier: GPL-3.0-or-later
// The Logs view over random runs and over each kind of recovery: it can be read, and what it says of an entry is true.
#include "engine/simulator/trace/event_fields.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/words/text/stage_words.h"

#include <set>

using namespace zab;

class TestLogsView : public ViewFixture {
    Q_OBJECT

    using Entries = std::set<std::pair<int, QString>>;  ///< server and zxid

    static QString scenarioFile(const char* name) {
        return QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/%1.lab").arg(QLatin1String(name));
    }

    /// Each press of Next in the Logs view, from the last start of a server in that scenario to its end.
    static tests::Moments stepsOfRecovery(const char* name) {
        QFile file(scenarioFile(name));
        if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", name);
        tests::OwnPlayer player(tests::scriptOf(file.readAll().toStdString()));
        if (!player.play()) qFatal("%s fails", name);
        Lab& lab = player.own;
        const std::int64_t end = lab.step();
        lab.seek(lab.stepOf(lab.trace().lastMoment(EventKind::ServerStarted, lab.trace().size())->id));
        tests::Moments steps;
        const auto look = [&] {
            steps.push_back(tests::momentOf(lab, QStringLiteral("%1-%2").arg(name).arg(lab.step())));
        };
        for (look(); lab.step() < end && lab.stepForward(StepSize::OfLogs, sec(1));) look();
        look();
        return steps;
    }

    /// The entries on which that is written.
    static Entries entriesSaying(const StageScene& scene, const char* words) {
        Entries entries;
        for (const ShapeGroup* cell : thingsOf(scene, HitKind::LogCell))
            if (textOf(*cell).contains(QLatin1String(words)))
                entries.emplace(cell->target.server.value, zxidWord(cell->target.zxid));
        return entries;
    }

    static bool isSolid(const ShapeGroup& cell) { return cell.shapes.front().fill == cell.shapes.front().stroke; }

    /// From the trace alone: a leader has committed it, or a later leader was established with it in its history.
    static bool traceCommits(const Trace& trace, Zxid zxid) {
        for (EventId id = trace.firstKept(); id < trace.size(); ++id) {
            const Event& e = trace.at(id);
            if (e.kind == EventKind::Committed && fields::Write{e}.zxid() == zxid) return true;
            if (e.kind == EventKind::LeaderEstablished && fields::Established{e}.epoch() > zxid.epoch())
                return zxid <= fields::Established{e}.lastZxid();
        }
        return false;
    }

    static tests::Moments allMoments() {
        tests::Moments moments = tests::randomMoments();
        if (qEnvironmentVariableIsSet("ZAB_LAB") || qEnvironmentVariableIsSet("ZAB_SEED")) return moments;
        for (const char* lesson : {"04-zxid", "08-committed-survives", "09-no-answer"})
            tests::addTextsOfFile(moments, QStringLiteral(ZAB_SOURCE_DIR "/resources/lessons/%1.lab").arg(lesson));
        for (const char* name : {"short-absence-diff", "old-leader-truncated", "old-leader-snapshot",
                                 "far-behind-snapshot", "disk-log-diff"})
            std::ranges::move(stepsOfRecovery(name), std::back_inserter(moments));
        return moments;
    }

    const tests::Moments m_moments = allMoments();

private slots:
    void everyPictureCanBeRead() {
        tests::Moments moments = m_moments;
        for (std::size_t i = 0; i < moments.size(); i += 3)
            moments[i].options.hovered = {.kind = HitKind::LogCell, .zxid = Zxid::make(12, 34567)};
        expectLegible(ViewKind::Logs, moments);
    }

    void aReusedZxidShowsEachServersNewerWrite() {
        tests::Moments moments;
        tests::addTextsOfFile(moments, ZAB_SOURCE_DIR "/resources/exhibits/zookeeper-1277-before.lab");
        const StageScene scene = sceneOf(ViewKind::Logs, moments.back());
        std::map<int, QString> writes;
        for (const ShapeGroup* entry : thingsOf(scene, HitKind::LogCell))
            if (entry->target.zxid == Zxid::make(2, 1)) writes[entry->target.server.value] = textOf(*entry);
        QCOMPARE(writes[1], "2.1 create /d");
        QCOMPARE(writes[2], "2.1 create /d");
        QCOMPARE(writes[3], "2.1 create /c on disk");  // S3 crashed before the zxid was used again.
    }

    void theSplitZxidIsNotOneThatTruncRemoved() {
        QFile file(ZAB_SOURCE_DIR "/resources/scenarios/old-leader-truncated.lab");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const StageScene scene =
            sceneOf(ViewKind::Logs, tests::momentAfter(file.readAll().toStdString() + "say \"In hexadecimal\"\n"));
        QVERIFY2(textOf(scene).contains("1.3 removed") && textOf(scene).contains("0x100000002 = zxid 1.2"),
                 qPrintable(textOf(scene)));
    }

    void theEntriesThatASnapshotHasReplacedAreShownAsRemoved() {
        const QString picture = textOf(
            sceneOf(ViewKind::Logs,
                    tests::momentAfter("servers 3\ndisk S1 zxid 1.4\ndisk S2 S3 zxid 1.2 2.1\nstart S1 S2\nrun 1s\n")));
        QVERIFY2(picture.contains("1.3 removed") && picture.contains("1.4 removed"), qPrintable(picture));
        QVERIFY2(!picture.contains("1.2 removed") && picture.contains("in a snapshot"), qPrintable(picture));
    }

    void aSnapshotBarNamesItsZxidOnlyIfItEndsThere() {
        const std::string script =
            "servers 3\nset snapCount 4\nstart S2 S3\nrun 1s\nC1 connect S2\nC1 create /a\nrun 1s\nstart S1\nrun 1s\nC1 set /a \"x\"\nrun 1s\n";
        QVERIFY(textOf(sceneOf(ViewKind::Logs, tests::momentAfter(script))).contains("snapshot up to 1.2"));
        const std::string write = "C1 set /a \"x\"\nrun 1s\n";
        const QString overlapped = textOf(sceneOf(ViewKind::Logs, tests::momentAfter(script + write + write + write)));
        QVERIFY2(overlapped.contains("in a snapshot") && !overlapped.contains("snapshot up to"),
                 qPrintable(overlapped));
    }

    void theSameZxidIsInTheSameColumnAndALaterOneFartherRight() {
        std::size_t pairs = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Logs, moment);
            const std::vector<const ShapeGroup*> cells = thingsOf(scene, HitKind::LogCell);
            for (const ShapeGroup* a : cells)
                for (const ShapeGroup* b : cells) {
                    QVERIFY2((a->target.zxid < b->target.zxid) == (a->bounds.left() < b->bounds.left()),
                             whereIs(moment));
                    ++pairs;
                }
        }
        QVERIFY(pairs > 0);
    }

    void anEntryIsFilledExactlyIfItsServerHasItAndKnowsOfTheCommit() {
        std::array<int, 2> seen{};
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Logs, moment);
            for (const ShapeGroup* cell : thingsOf(scene, HitKind::LogCell)) {
                const ServerView& server = moment.cluster.servers.at(cell->target.server.value - 1);
                const bool isOnDisk = cell->target.zxid <= server.lastSynced;
                const Zxid known = std::max(server.lastCommitted, server.serving ? server.lastProcessed : Zxid());
                const bool isSettled = cell->shapes.front().fill == Theme::light().color(Ink::Track);
                const bool knows = isSettled || cell->target.zxid <= known;
                QVERIFY2(isSolid(*cell) == (isOnDisk && knows && traceCommits(moment.trace, cell->target.zxid)),
                         whereIs(moment));
                ++seen.at(isSolid(*cell) ? 1 : 0);
            }
        }
        QVERIFY(seen[0] > 0 && seen[1] > 0);
    }

    void anElectionComparesTheEndsOfTheLogs() {
        const auto contestAfter = [](const std::string& lines) {
            const StageScene scene =
                sceneOf(ViewKind::Logs, tests::momentAfter("servers 3\nstart all\nrun 1s\nC1 connect S3\nrun 1s\n" +
                                                           lines + "crash S3\nrun 100ms\n"));
            QStringList words;
            for (const int server : {1, 2, 3})
                if (const ShapeGroup* tag = thingWithKey(scene, keyOf("log contender", server))) words << textOf(*tag);
            return words.join(" | ");
        };
        QCOMPARE(contestAfter(""), "last zxid 1.1 tie: smaller id | last zxid 1.1 tie: larger id");
        QCOMPARE(contestAfter("cut S2-S3\nC1 create /a\nrun 12s\n"),
                 "last zxid 1.2 newest log | last zxid 1.1 older log");
    }

    void anEntryThatIsAppliedTooEarlyIsNotDrawnAsCommitted() {
        const tests::Moment moment = tests::momentAfter(
            "servers 3\nwithout apply-on-commit\nstart all\nrun until quiet\nC1 connect S3\nrun until quiet\n"
            "C1 create /a\nrun until znode /a on S1\n");
        QVERIFY(!traceCommits(moment.trace, Zxid::make(1, 2)));
        QVERIFY(textOf(sceneOf(ViewKind::Logs, moment)).contains("committed up to 1.1"));
    }

    void aLogThatIsFarBehindShowsItsEndAndTheOthersCountTheRest() {
        const StageScene scene = sceneOf(ViewKind::Logs, stepsOfRecovery("disk-log-diff").front());
        QVERIFY(scene.find({.kind = HitKind::LogCell, .server = ServerId{1}, .zxid = Zxid::make(1, 2)}));
        qint64 entries = std::ranges::count(thingsOf(scene, HitKind::LogCell), ServerId{3},
                                            [](const ShapeGroup* cell) { return cell->target.server; });
        for (const ShapeGroup& thing : scene.things)
            if (thing.key.startsWith(u"folded entries 3 ")) entries += textOf(thing).section(u' ', 0, 0).toInt();
        QCOMPARE(entries, 802);
        QVERIFY(textOf(scene).contains("committed up to 1.802"));
    }

    void entriesAreMarkedFromTheLeadersDecisionUntilTheyAreRemoved_data() {
        QTest::addColumn<QByteArray>("scenario");
        QTest::newRow("TRUNC") << QByteArray("old-leader-truncated");
        QTest::newRow("SNAP") << QByteArray("old-leader-snapshot");
    }
    void entriesAreMarkedFromTheLeadersDecisionUntilTheyAreRemoved() {
        QFETCH(QByteArray, scenario);
        const HitTarget surplus{.kind = HitKind::LogCell, .server = ServerId{3}, .zxid = Zxid::make(1, 3)};
        bool isDecided = false, isRemoved = false;
        int marked = 0;
        for (const tests::Moment& moment : stepsOfRecovery(scenario.data())) {
            const StageScene scene = sceneOf(ViewKind::Logs, moment);
            const EventId start = moment.trace.lastMoment(EventKind::ServerStarted, moment.trace.size())->id;
            for (EventId id = start; id < moment.trace.size(); ++id)
                isDecided = isDecided || moment.trace.at(id).kind == EventKind::SyncPlanned;
            isRemoved = !scene.find(surplus) || scene.find(surplus)->key.startsWith("removed entry");
            const Entries expected = isDecided && !isRemoved ? Entries{{3, "1.3"}} : Entries{};
            QVERIFY2(entriesSaying(scene, "will be removed") == expected, whereIs(moment));
            marked += static_cast<int>(expected.size());
        }
        QVERIFY(marked > 0 && isRemoved);
    }

    void aSnapshotReplacesTheRow() {
        const StageScene scene = sceneOf(ViewKind::Logs, stepsOfRecovery("old-leader-snapshot").back());
        for (const ShapeGroup* cell : thingsOf(scene, HitKind::LogCell))
            QVERIFY(cell->target.server != ServerId{3} || cell->key.startsWith("removed entry"));
        QVERIFY(textOf(scene).contains("snapshot up to 2.2"));
    }

    void theCopiesOfADiffAreOneStepAndComeFromTheLeadersRow() {
        QStringList arrivals;
        for (const tests::Moment& moment : stepsOfRecovery("short-absence-diff")) {
            const StageScene scene = sceneOf(ViewKind::Logs, moment);
            const std::vector<LogCell>& received = moment.cluster.servers.front().received;
            if (received.empty()) continue;
            HitTarget entry{.kind = HitKind::LogCell, .server = ServerId{1}, .zxid = received.back().zxid};
            const ShapeGroup* copy = scene.find(entry);
            entry.server = moment.cluster.leader;
            QVERIFY(copy && copy->isFocus);
            QVERIFY(scene.find(entry)->bounds.contains(copy->route.first()));
            for (const LogCell& cell : received) arrivals << zxidWord(cell.zxid);
        }
        QCOMPARE(arrivals, (QStringList{"1.3", "1.4", "1.5"}));
    }

    void aLongDiffTakesFewSteps() { QVERIFY(stepsOfRecovery("disk-log-diff").size() < 25); }

    void aZxidIsSplitIntoEpochAndCounter() {
        tests::Moments lesson;
        tests::addTextsOfFile(lesson, ZAB_SOURCE_DIR "/resources/lessons/04-zxid.lab");
        tests::Moment moment = lesson.front();
        moment.options.hovered = {.kind = HitKind::LogCell, .server = ServerId{1}, .zxid = Zxid::make(1, 3)};
        QVERIFY(!textOf(sceneOf(ViewKind::Logs, moment)).contains("bits"));
        moment.options.selected = {.kind = HitKind::LogCell, .server = ServerId{1}, .zxid = Zxid::make(1, 2)};
        QVERIFY(textOf(sceneOf(ViewKind::Logs, moment)).contains("0x100000003 = zxid 1.3"));
        moment.options.hovered = {};
        QVERIFY(textOf(sceneOf(ViewKind::Logs, moment)).contains("0x100000002 = zxid 1.2"));
    }

    void aCaptionInHexadecimalSplitsAZxidWithoutPickingTheNewest() {
        const std::string disks = "servers 3\ndisk S1 S2 zxid 2.26\ndisk S3 zxid 2.27\n";
        QVERIFY(!textOf(sceneOf(ViewKind::Logs, tests::momentAfter(disks))).contains("bits"));
        const tests::Moment told = tests::momentAfter(disks + "say \"S1 has 0x20000001a.\"\n");
        const QString text = textOf(sceneOf(ViewKind::Logs, told));
        QVERIFY2(text.contains("0x20000001a = zxid 2.26 · 64 bits 00000002 epoch 2 · 32 bits 0000001a counter 26"),
                 qPrintable(text));
        tests::Moments claim{told};
        tests::addTextsOfFile(claim, ZAB_SOURCE_DIR "/resources/claims/zxid-bits.lab");
        expectLegible(ViewKind::Logs, claim);
    }

    void aCutLinkShowsInItsRow() {
        tests::Moments lesson;
        tests::addTextsOfFile(lesson, ZAB_SOURCE_DIR "/resources/lessons/08-committed-survives.lab");
        QVERIFY(textOf(*sceneOf(ViewKind::Logs, lesson.front()).find({HitKind::Server, ServerId{2}}))
                    .contains("no link to S3"));
    }

    void onlyDifferencesAndTheNewestWriteHaveColor() {
        const auto coloredAfter = [](const std::string& steps) {
            const StageScene scene =
                sceneOf(ViewKind::Logs,
                        tests::momentAfter("servers 3\nstart all\nrun 1s\nC1 connect S2\nC1 create /a\nrun 1s\n" +
                                           steps + "C1 create /b\nC1 create /c\nrun 1s\n"));
            QStringList colored;
            for (const ShapeGroup* cell : thingsOf(scene, HitKind::LogCell))
                if (cell->target.server == ServerId{2} && cell->shapes.front().fill != Theme::light().color(Ink::Track))
                    colored.prepend(cell->shapes.at(1).text);
            return colored.join(u' ');
        };
        QCOMPARE(coloredAfter(""), "1.4");
        QCOMPARE(coloredAfter("crash S1\n"), "1.3 1.4");
    }
};

QTEST_MAIN(TestLogsView)
#include "tst_logs_view.moc"
