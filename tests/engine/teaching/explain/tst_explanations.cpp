// SPDX-License-Identifier: GPL-3.0-or-later
// In random runs and in the shipped scripts, everything that can be clicked has an answer, every fact is true, every
// forecast comes true and every repair works. With -v1, the answers are printed.
#include "engine/teaching/explain/forecast.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/engine/teaching/explain/explanation_audit.h"
#include "tests/sample.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestExplanations : public QObject {
    Q_OBJECT

private slots:
    void holdInRandomLectures() {
        ExplanationAudit audit;
        std::vector<std::uint64_t> seeds = tests::seedsToTry(5, 12);
        if (seeds.size() > 1) seeds.push_back(30008);  // A write survives two changes of leader.
        for (const std::uint64_t seed : seeds) {
            RandomLecture run(seed);
            for (int i = 0; i < 20; ++i) {
                const std::string line = run.act();
                if (QCoreApplication::arguments().contains("-v1"))
                    qInfo("%s: > %s", qPrintable(run.place()), line.c_str());
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) {}
                audit.look(run.own, run.place());
            }
        }
        audit.report(tests::sampleSize(70, 100));
    }

    // These add slow and full disks, lossy links, Eureka, changed zoo.cfg files and disabled rules.
    void holdInRougherRuns() {
        ExplanationAudit audit;
        for (const std::uint64_t seed : tests::seedsToTry(10, 10)) {
            Improvisation lecturer(seed);
            OwnPlayer run(scriptOf(lecturer.opening()));
            run.play();
            for (int i = 0; i < 16; ++i) {
                const std::string line = lecturer.act(run.own.view().leader);
                const auto parsed = parseLine(line, run.own.scenario());
                bool hasFailed = false;
                if (const auto* statement = std::get_if<Statement>(&parsed)) carryOut(*statement, run.own, hasFailed);
                const auto place = [&] {
                    return QString("ZAB_SEED=%1, %2 ms").arg(seed).arg(run.own.world().now().us / 1000);
                };
                if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: > %s", qPrintable(place()), line.c_str());
                for (const SimTime end = run.own.world().now() + lecturer.pause(); run.own.stepInput(end);) {}
                audit.look(run.own, place());
            }
        }
        audit.report(80);
    }

    void holdInTheLessons() {
        ExplanationAudit audit;
        for (const QFileInfo& info : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"})) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            OwnPlayer run(scriptOf(file.readAll().toStdString()));
            for (int captions = 0; !run.atEnd() && run.playStatement();)
                if (std::exchange(captions, run.saysDone()) != run.saysDone() &&
                    (captions % 3 == 0 || qEnvironmentVariableIsSet("ZAB_ALL")))
                    audit.look(run.own, QString("%1 --at text%2").arg(info.fileName()).arg(captions));
        }
        audit.report(60);
    }

    void aWriteThatTheNextLeaderHasKeptIsNotForecast() {
        OwnPlayer run(
            scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S3\nrun 1s\ncut S1-S3 one-way\ncut S2-S3 one-way\n"
                     "C1 create /a\nrun 50ms\nfreeze S3\nrun 15s\n"));
        QVERIFY(run.play());
        const ClusterView view = run.own.view();
        QCOMPARE(view.servers[2].outstanding.size(), std::size_t{1});
        QVERIFY(run.own.world().host(ServerId{2}).server.tree().find("/a"));
        const Subject missingAck{
            .kind = Subject::Kind::Write, .other = ServerId{1}, .zxid = view.servers[2].outstanding.front().zxid};
        const Answer answer = explain(run.own, missingAck).at(0);
        QCOMPARE(answer.question.id, ClauseId::WhyNoAck);
        QCOMPARE(answer.goal.kind, Goal::Kind::None);
    }

    void aWriteThatTheNextLeaderHasOnlyInASnapshotIsNotCalledLost() {
        OwnPlayer run(
            scriptOf("servers 3\nstart S1 S2\nrun 1s\nC1 connect S1\nC1 create /a\nrun 1s\ncrash S2\nrun 1s\n"
                     "start S2\nrun 5s\nstart S3\nrun 5s\nC1 create /b\nrun 5s\ncrash S2\n"));
        QVERIFY(run.play());
        const Server& next = run.own.world().host(ServerId{3}).server;
        QVERIFY(next.tree().find("/a"));
        const Zxid created = next.tree().find("/a")->czxid;
        QVERIFY(next.replica().disk().log.files().front().name() > created);
        why::Forecast forecast(run.own.world(), run.own.trace(), {Goal::Kind::Commit, {}, created}, {});
        while (!forecast.play()) continue;
        QVERIFY(!forecast.outcome());
        QCOMPARE(std::ranges::count(forecast.story(), ClauseId::WillLead, &Clause::id), 1);
    }

    void theChecksRefute() {
        const RandomLecture run(2);
        const ClusterView view = run.own.view();
        const ServerId s1{1}, s5{5};
        ServerSet first;
        first.add(s1);
        for (const Clause& clause :
             {clauseOf(ClauseId::HaveCrashed, first), clauseOf(ClauseId::CutFrom, first, s5),
              clauseOf(ClauseId::HasNoAcks, Zxid::make(1, 4), 3), clauseOf(ClauseId::NeverCreated, std::string("/a")),
              clauseOf(ClauseId::KeepsQuorum, s1, 3, 3), clauseOf(ClauseId::WhyDown, s1)})
            QVERIFY2(!FactCheck(run.own, view, {clause}).isTrue(), qPrintable(englishOf(clause)));
        for (const Clause& clause :
             {clauseOf(ClauseId::WillLead, SimTime(), s1), clauseOf(ClauseId::WontElect, SimTime())})
            QVERIFY2(!ForecastCheck(run.own, view, clause, view.events).isTrue(), qPrintable(englishOf(clause)));
    }
};

QTEST_GUILESS_MAIN(TestExplanations)
#include "tst_explanations.moc"
