// SPDX-License-Identifier: GPL-3.0-or-later
// A textbook's starting state is reached by a real history, or refused for a reason that holds.
#include "engine/script/player/played_run.h"
#include "engine/teaching/situation/history_lines.h"
#include "engine/teaching/situation/stored_situation.h"
#include "tests/engine/teaching/situation/random_situation.h"
#include "tests/sample.h"

#include <QTest>

using namespace zab;

class TestSituation : public QObject {
    Q_OBJECT
    using State = Situation::State;
    using Kind = SituationProblem::Kind;

private slots:
    void readsZxidsAsBooksWriteThem() {
        using List = std::vector<Zxid>;
        QVERIFY(parseZxidList(" 9 ") == List{Zxid{9}});
        QVERIFY(parseZxidList("0x200000009") == List{Zxid::make(2, 9)});
        QVERIFY(parseZxidList("５。２，６．２") == (List{Zxid::make(5, 2), Zxid::make(6, 2)}));
        QVERIFY(parseZxidList("(5, 2), ⟨6,2⟩ （７，１）") ==
                (List{Zxid::make(5, 2), Zxid::make(6, 2), Zxid::make(7, 1)}));
        QVERIFY(parseZxidList("") == List());
        QVERIFY(parseZxidList("99999999999999999999999")->front().counter() > Situation::kMostWritesOnDisk);
        for (const char* bad : {"nine", "-1", "2.", "1.2.3", "(1,2", "1)", "(1,2,3)", "0x", "\xff", "九"})
            QVERIFY2(!parseZxidList(bad), bad);
    }

    void whatAFollowerLacksIsLostWithItsLeader() {
        PlayedRun run = played(situationOf("9 F|9 L|9 F|8 F|8 F"));
        QVERIFY(lastOf(run, 4) == Zxid::make(1, 8));
        QVERIFY(carriesOut(run,
                           "crash S1 drop-acks\ncrash S2 drop-queued\nrun until leader S3 within 1s\n"
                           "run until quiet\nexpect sync S4 DIFF and znode /w9"));
    }

    void aStoppedServerAheadOfTheLeaderMakesItsEpochNew() {
        PlayedRun run = played(situationOf("9 S|8 F|8 L"));
        QVERIFY(run.player.play());
        QVERIFY(carriesOut(run, "run until quiet\nexpect epoch 2 and sync S1 TRUNC and S1 not logged 1.9"));
    }

    void anOpenHistoryKeepsAsMuchAsItCan() {
        QVERIFY(stateOf("5.3 O|6.2 O|6.2 O").servers[1].log.front() == Zxid::make(5, 3));
        // Epoch 6 needs a quorum, so S3 has joined it, and wins over S1's longer log.
        const StartingState state = stateOf("5.3 S|5.2 6.1 O|5.2 S");
        QCOMPARE(state.servers[0].epoch, 5);
        QCOMPARE(state.servers[2].epoch, 6);
    }

    void blankRowsAreUpToDate() {
        const StartingState state = stateOf("F|L|7 F|O|F");
        QVERIFY(state.servers[0].logged == 7 && state.servers[1].applied == 7 && state.servers[3].log.empty());
        QCOMPARE(stateOf("F|F|L").clients, Situation::kUsualClients);
    }

    void serversStartOneAfterAnother() {
        Situation situation = situationOf("S|S|S|S|S");
        for (const bool inTurn : {true, false}) {
            situation.startsInTurn = inTurn;
            PlayedRun run = played(situation);
            QVERIFY(run.player.play());
            QVERIFY(carriesOut(run, inTurn ? "run until quiet\nexpect leader S3" : "run until leader S5"));
        }
    }

    void theLargestCountersAreReached_data() {
        QTest::addColumn<QString>("rows");
        for (const char* rows : {"10000 S|9999 S|1 O", "1000 L|1000 F|999 F", "1 F|1000 L|500 F|250 S|1000 F",
                                 "1000/900 L|1000/900 F|950/900 F", "1000 L|1 F|1 F", "1000 L", "3.7 L", "20 L|0 F|0 F",
                                 "1999999999.10000 O|1999999999.9 L|1999999999.9 F", "123 F|123 L|122 F",
                                 "100 F|200 F|300 F|400 S|500 F|600 F|700 L|50 O|650 F|10 F|20 F|30 F|40 F|60 F|70 F"})
            QTest::newRow(rows) << rows;
    }
    void theLargestCountersAreReached() {
        QFETCH(QString, rows);
        const Situation situation = situationOf(rows);
        QCOMPARE(differenceFrom(situation, std::get<StartingState>(startingStateOf(situation))), "");
    }

    void limitsNameTheirRow() {
        const std::tuple<const char*, Kind, int> cases[] = {
            {"1 S|10001 S|1 S", Kind::TooManyOnDisk, 2},    {"1.6000 2.6000 S|S|1.6000 S", Kind::TooManyOnDisk, 1},
            {"F|F|1001 L", Kind::TooManyOfLeader, 3},       {"500/1 F|500 F|500 L", Kind::TooManyUnapplied, 1},
            {"0 F|0 F|21 L", Kind::TooManyBeforeFirst, 3},  {"S|6.2 5.2 S|S", Kind::EpochsOutOfOrder, 2},
            {"S|S|2000000000.1 S", Kind::EpochTooLarge, 3}, {"5000 F|F|L", Kind::TooManyOfLeader, 1}};
        for (const auto& [rows, kind, server] : cases) {
            const auto outcome = startingStateOf(situationOf(rows));
            const auto* problem = std::get_if<SituationProblem>(&outcome);
            QVERIFY2(problem && problem->kind == kind && problem->server == ServerId{server}, rows);
        }
    }

    void anObserverIsBlamedIfTheVotersAloneArePossible() {
        Situation situation = situationOf("2.3 O|1.4 S|1.5 O");
        situation.observers = 1;
        const auto outcome = startingStateOf(situation);
        const auto* problem = std::get_if<SituationProblem>(&outcome);
        QVERIFY(problem && problem->kind == Kind::ObserverAhead && problem->server == ServerId{3});
    }

    void randomSituationsAreReachedOrRightlyRefused() {
        const std::vector<std::uint64_t> seeds = tests::seedsToTry(1000, 10'000);
        std::size_t reached = 0;
        std::set<Kind> reasons;
        for (const std::uint64_t seed : seeds) {
            const Situation situation = tests::randomSituation(seed);
            const QByteArray repeat =
                "ZAB_SEED=" + QByteArray::number(seed) + " ./lab test tst_situation: " + tests::rowsOf(situation);
            const auto outcome = startingStateOf(situation);
            if (const auto* problem = std::get_if<SituationProblem>(&outcome)) {
                QVERIFY2(tests::SituationJudge(situation).confirms(*problem),
                         repeat + " reason " + QByteArray::number(static_cast<int>(problem->kind)));
                reasons.insert(problem->kind);
                continue;
            }
            const QString difference = differenceFrom(situation, std::get<StartingState>(outcome));
            QVERIFY2(difference.isEmpty(), repeat + ' ' + difference.toUtf8());
            ++reached;
        }
        qInfo("%zu reached, and %zu refused for %zu reasons", reached, seeds.size() - reached, reasons.size());
        QVERIFY(seeds.size() < 1000 || (reached > seeds.size() / 2 && reasons.size() >= 12));
    }

private:
    /// A row is its zxids, "/" and the applied one, and the initial of its state: Leads, Follows, Starts or Off.
    static Situation situationOf(const QString& rows) {
        Situation situation;
        for (const QString& row : rows.split('|')) {
            const QStringList cells = row.chopped(1).split('/');
            Situation::Server& server = situation.servers.emplace_back();
            server.log = *parseZxidList(cells.front().toStdString());
            if (cells.size() > 1) server.applied = parseZxidList(cells.back().toStdString())->front();
            server.state = static_cast<State>(QStringLiteral("LFSO").indexOf(row.back()));
        }
        return situation;
    }

    static StartingState stateOf(const QString& rows) {
        return std::get<StartingState>(startingStateOf(situationOf(rows)));
    }

    static PlayedRun played(const Situation& situation) {
        const std::string lines = scriptLinesOf(std::get<StartingState>(startingStateOf(situation)));
        PlayedRun run(std::get<Script>(parseScript(lines, "situation.lab")));
        if (!run.player.playSetup()) qWarning("%s\n%s", english(run.player.problem()).c_str(), lines.c_str());
        return run;
    }

    static bool carriesOut(PlayedRun& run, const QString& lines) {
        return std::ranges::all_of(lines.split('\n'), [&run](const QString& line) {
            const Phrase why =
                run.player.carryOutNow(std::get<Statement>(parseLine(line.toStdString(), run.lab.scenario())));
            if (!why.empty()) qWarning("%s: %s", qPrintable(line), english(why).c_str());
            return why.empty();
        });
    }

    static const Replica& replicaOf(const PlayedRun& run, int server) {
        return run.lab.world().host(ServerId{server}).server.replica();
    }
    static Zxid lastOf(const PlayedRun& run, int server) {
        const Durable& disk = replicaOf(run, server).disk();
        const SnapshotFile* snapshot = disk.newestValidSnapshot();
        return std::max(disk.log.lastSynced(), snapshot ? snapshot->content->contentZxid : Zxid());
    }

    /// A plain number leaves the epoch open.
    static bool isAsAsked(Zxid actual, Zxid asked) {
        if (asked.epoch() == 0) return actual.counter() == asked.counter();
        return actual == asked;
    }

    static const char* differenceOfServer(const PlayedRun& run, int id, const Situation& situation) {
        const Situation::Server& row = situation.servers[static_cast<std::size_t>(id - 1)];
        const Host& host = run.lab.world().host(ServerId{id});
        const Replica& replica = host.server.replica();
        if (!isAsAsked(lastOf(run, id), row.log.empty() ? Zxid() : row.log.back())) return "last zxid";
        if ((host.life == Life::Up) != isInService(row.state)) return "life";
        if (!isInService(row.state)) return nullptr;
        if (!replica.serving() || (replica.leader() == ServerId{id}) != (row.state == State::Leads)) return "role";
        Zxid applied = replica.lastProcessed();
        const auto isApplied = [&](Zxid old) { return old.epoch() < applied.epoch(); };
        if (applied.counter() == 0 && row.applied && isApplied(*row.applied)) applied = *row.applied;
        if (row.applied && !isAsAsked(applied, *row.applied)) return "applied";
        for (const Zxid end : std::span(row.log).first(row.log.size() - 1)) {
            const std::string prefix = "/t-" + std::to_string(end.epoch()) + '-';
            const DataTree& tree = host.server.tree();
            if (!tree.find(prefix + std::to_string(end.counter())) ||
                tree.find(prefix + std::to_string(end.counter() + 1)))
                return "earlier epoch";
        }
        return nullptr;
    }

    static bool hasFiller(const PlayedRun& run, ServerId leader) {
        const std::vector<std::string> names = run.lab.world().host(leader).server.tree().children("/");
        const auto isOfHistory = [](const std::string& name) { return name != "zookeeper" && !name.starts_with("t-"); };
        return std::ranges::count_if(names, isOfHistory) > 5 || std::ranges::count(names, "load-1") > 0;
    }

    static bool comesBackFromItsScript(const StartingState& state) {
        const std::string lines = scriptLinesOf(state);
        const Situation stored = situationAtStartOf(std::get<Script>(parseScript(lines, "a.lab"))).value();
        const auto outcome = startingStateOf(stored);
        const auto* again = std::get_if<StartingState>(&outcome);
        const auto factsOf = [](const StartingState::Server& one) {
            return std::tuple(one.state, one.last(), one.applied);
        };
        return again && again->clients == state.clients &&
               std::ranges::equal(again->servers, state.servers, {}, factsOf, factsOf);
    }

    /// After the state is reached, the leader crashes, all servers start, and they must end with the same tree.
    static QString differenceFrom(const Situation& situation, const StartingState& state) {
        PlayedRun run = played(situation);
        if (!run.player.problem().empty()) return "the history fails";
        for (int id = 1; id <= std::ssize(situation.servers); ++id)
            if (const char* what = differenceOfServer(run, id, situation))
                return QString("%1 of S%2").arg(what).arg(id);
        if (!comesBackFromItsScript(state)) return "the stored table";
        if (state.leader && hasFiller(run, state.leader)) return "filler";
        if (state.leader && !carriesOut(run, QString("crash S%1 drop-queued").arg(state.leader.value))) return "crash";
        for (const ServerId id : state.ids())
            if (run.lab.world().host(id).life != Life::Up) run.lab.execute(StartServers{{id}});
        if (!carriesOut(run, "run until leader\nrun until quiet\nexpect same trees and no violation"))
            return "recovery";
        return {};
    }
};

QTEST_GUILESS_MAIN(TestSituation)
#include "tst_situation.moc"
