// SPDX-License-Identifier: GPL-3.0-or-later
// The same run with one thing changed: it is the same up to that thing, and comes to its end whatever happens then.
#include "engine/core/base/phrases.h"
#include "engine/runs/compare/lock_step.h"
#include "engine/runs/compare/replay_script.h"
#include "engine/runs/compare/varied.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

namespace {

using Kind = Variation::Kind;
const std::string kThree =
    "servers 3\nstart all\nrun until leader S3\nsay \"S3 leads.\"\nC1 connect S3\nrun until quiet\n";

Variation by(Kind kind, std::int64_t number = 0) { return {kind, number, Seal::FsyncBeforeAck, {3, 4, 11}}; }
Script changed(const PlayedRun& run, Kind kind, std::int64_t number = 0) {
    return std::get<Script>(varied(run, by(kind, number)));
}

void addShipped(const QStringList& folders) {
    QTest::addColumn<QByteArray>("text");
    for (const QString& folder : folders)
        for (const QFileInfo& info : QDir(ZAB_SOURCE_DIR "/resources/" + folder).entryInfoList({"*.lab"}))
            if (QFile file(info.filePath()); file.open(QIODevice::ReadOnly))
                QTest::newRow(qPrintable(info.fileName())) << file.readAll();
}

bool isReplayedExactly(const PlayedRun& run) {
    Script script;
    script.scenario = run.lab.scenario();
    script.statements = replayScript(run).value_or(ReplayScript()).statements;
    script.lenient = true;
    return !finishSlices(partingOf(run, PlayedRun(script), {}));
}

SimTime timeOf(PlayedRun run, const std::string& line) {
    run.player.play();
    for (const LoggedCommand& c : run.lab.commands())
        if (c.line == line) return c.time;
    qFatal("never done: %s", line.c_str());
}

}  // namespace

class TestVaried : public QObject {
    Q_OBJECT

private slots:
    void whatShipsIsVariedInEveryWay_data() {
        addShipped(qEnvironmentVariableIsSet("ZAB_ALL") ? QStringList{"lessons", "exhibits", "scenarios"}
                                                        : QStringList{"lessons", "exhibits"});
    }
    void whatShipsIsVariedInEveryWay() {
        QFETCH(QByteArray, text);
        PlayedRun run(scriptOf(text.toStdString()));
        run.player.nextBeat();
        QVERIFY(isReplayedExactly(run));
        for (const Variation& variation : {by(Kind::FaultLater, 2000), by(Kind::WithoutRule), by(Kind::AsIn),
                                           by(Kind::Servers, 2), by(Kind::Servers, 5), by(Kind::Seed, 777)}) {
            const auto result = varied(run, variation);
            if (const auto* why = std::get_if<Phrase>(&result)) {
                QVERIFY(variation.kind != Kind::Seed);
                QVERIFY(*why == say::noFaultToMove || *why == say::changesNothing || *why == say::votersAreNamed ||
                        *why == say::serverIsAdded);
                continue;
            }
            PlayedRun other(std::get<Script>(result));
            QCOMPARE(other.player.says(), 0);
            QVERIFY(other.player.play());
        }
    }

    void anExhibitEndsWellWithAllRules_data() { addShipped({"exhibits"}); }
    void anExhibitEndsWellWithAllRules() {
        QFETCH(QByteArray, text);
        PlayedRun exhibit(scriptOf(text.toStdString()));
        const Variants& variants = exhibit.lab.scenario().ensemble.variants;
        if (variants.broken.empty() && variants.defects.empty()) {
            QVERIFY(std::get<Phrase>(varied(exhibit, by(Kind::AllRules))) == say::changesNothing);
            return;
        }
        PlayedRun sound(changed(exhibit, Kind::AllRules));
        QVERIFY(sound.player.play() && exhibit.player.play());
        QVERIFY(sound.lab.checker().violations().empty());
        if (exhibit.lab.checker().violations().empty()) return;

        // The rule decides where the exhibit's own lines, played with all rules, first go another way.
        Script plain = exhibit.player.script();
        plain.scenario.ensemble.variants = {};
        const auto parting = finishSlices(partingOf(exhibit, sound, {}));
        QVERIFY(parting &&
                parting->time <= exhibit.lab.trace().timeOfViolation(exhibit.lab.checker().violations().front().event));
        QVERIFY(parting == finishSlices(partingOf(exhibit, PlayedRun(plain), {})));
    }

    void aPersonActsBetweenAnyTwoSteps() {
        for (int step = 1; step < 60; step += 4) {
            PlayedRun run(scriptOf("latency 2ms jitter 0ms\npacket-time 0us\n" + kThree));
            run.player.seek(step);
            if (step % 3 == 0) run.lab.advanceTo(run.lab.nextDue());
            if (step % 8 == 1) run.player.leave();
            QVERIFY(run.player.execute(CrashServer{ServerId{1}}).empty());
            run.player.seek(step / 2);
            QVERIFY2(isReplayedExactly(run), qPrintable(QString::number(step)));
        }
    }

    void savedRunsAndVariationsAreRunsLikeAnyOther() {
        PlayedRun run(
            scriptOf(kThree + "C1 create /a\nstep packet 3\nstep back packet\ncrash S3\nrun until leader S2\n"));
        QVERIFY(run.player.play() && isReplayedExactly(run));
        QVERIFY(isReplayedExactly(PlayedRun(scriptOf(run.player.document()))));
        const PlayedRun five(changed(run, Kind::Servers, 5));
        QVERIFY(isReplayedExactly(five));
        QVERIFY(!finishSlices(partingOf(five, PlayedRun(scriptOf(five.player.document())), {})));
    }

    void theNewestFaultComesLaterAndNothingElse() {
        PlayedRun run(scriptOf(kThree + "crash S1\nrun 1s\nstart S1\nrun 1s\ncrash S2 S3\nrun 1s\nstart S2\n"));
        const PlayedRun first(changed(run, Kind::FaultLater, 2000));
        QCOMPARE((timeOf(first, "crash S1") - timeOf(run, "crash S1")).us, 2000);
        QVERIFY(run.player.play());
        const PlayedRun last(changed(run, Kind::FaultLater, 2000)), twice(changed(first, Kind::FaultLater, 2000));
        QCOMPARE(finishSlices(partingOf(run, last, {})).value_or(Parting()).time.us, timeOf(run, "crash S2").us);
        for (const char* line : {"crash S2", "crash S3"}) QCOMPARE((timeOf(last, line) - timeOf(run, line)).us, 2000);
        QCOMPARE(timeOf(last, "start S2").us, timeOf(run, "start S2").us);
        QCOMPARE((timeOf(twice, "crash S1") - timeOf(run, "crash S1")).us, 4000);
    }

    void theLeadersCrashStaysTheLeadersCrash() {
        const PlayedRun run(scriptOf(kThree + "partition S1 | S2 S3\ncrash S3\nstart S3\ncrash all\n"));
        const Script five = changed(run, Kind::Servers, 5);
        const std::string lines = formatStatements(five.statements);
        QVERIFY2(lines.starts_with("start S1 S2 S3 S4 S5\nrun until leader S5\n"), lines.c_str());
        QVERIFY2(
            lines.ends_with(
                "partition S1 S3 | S2 S4 S5\ncrash S5\nstart S5\ncrash S1\ncrash S2\ncrash S5\ncrash S3\ncrash S4\n"),
            lines.c_str());
        const std::vector<Phrase> notes{say::takesPartOf("S1", "S3"), say::leftOutWithServer("'partition S1 | S2 S3'")};
        QVERIFY(PlayedRun(changed(run, Kind::Servers, 1)).player.takeNotes() == notes);
    }

    void aPacketIsFoundUnderAnotherNumber() {
        PlayedRun run(scriptOf(kThree + "C1 create /a\n"));
        QVERIFY(run.player.play());
        const PendingInput* request = run.lab.world().pending().find(
            [](const PendingInput& in) { return nameOf(in).message == MessageType::ClientRequest; });
        QVERIFY(request && run.player.execute(DropPacket{request->sequence}).empty());
        QVERIFY(isReplayedExactly(run));
        PlayedRun five(changed(run, Kind::Servers, 5));
        QVERIFY(five.player.play());
        QVERIFY(five.lab.anyEvent(0, [](const Event& e) {
            return e.kind == EventKind::PacketLost && e.message == MessageType::ClientRequest;
        }));
    }

    void whatDoesNotComeIsSaidOnceAndStallsNothing() {
        const std::string write =
            "C1 create /a sequential\nrun until rule WithoutFsyncBeforeAck at S1\ndeliver ACK S1-S3\nrun until quiet\n";
        PlayedRun sound(
            changed(PlayedRun(scriptOf("without fsync-before-ack\n" + kThree + write + write)), Kind::AllRules));
        QVERIFY(sound.player.play() && sound.lab.world().now() < sec(1));
        QCOMPARE(sound.player.leftOut(), 2);
        QCOMPARE(sound.player.takeNotes().size(), 2U);
    }

    void oneSentenceSaysWhyNot() {
        const auto why = [](const std::string& text, Kind kind, std::int64_t number) {
            return std::get<Phrase>(varied(PlayedRun(scriptOf(text)), by(kind, number)));
        };
        QVERIFY(why(kThree, Kind::FaultLater, 2000) == say::noFaultToMove);
        QVERIFY(why(kThree, Kind::Seed, 1) == say::changesNothing);
        QVERIFY(why(kThree, Kind::Servers, 3) == say::changesNothing);
        QVERIFY(why("servers 4\nobservers S4", Kind::Servers, 15) == say::serversFromTo(15));
        QVERIFY(why("servers 3\ngroup 1 all", Kind::Servers, 5) == say::votersAreNamed);
        QVERIFY(why("servers 3\nset reconfigEnabled yes\nset maxServers 4\nstart all\nrun 1s\nadd S4", Kind::Servers,
                    5) == say::serverIsAdded);
    }
};

QTEST_APPLESS_MAIN(TestVaried)
#include "tst_varied.moc"
