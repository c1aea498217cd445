// SPDX-License-Identifier: GPL-3.0-or-later
// Every fault has a result at any time, and a repair that ends it.
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/what_changed.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestBrokenParts : public QObject {
    Q_OBJECT

    /// Some lines need a stopped server, a backup, a recipe or a vote in flight.
    static void prepare(RandomLecture& run, std::uint64_t seed, const std::string& form) {
        const auto give = [&run](const std::string& line) { run.own.execute(run.commandOf(line).value(), line); };
        if (seed > 2)
            for (const char* line : {"copy S1", "crash S1", "freeze S2", "freeze C3", "force timeout S3"}) give(line);
        if (seed > 2 && form.starts_with('C'))
            for (const std::string& start : LectureLines::of(StartRecipe{})) give(run.pick({start}));
        for (std::uint64_t step = 0; step < seed % 5; ++step) run.own.stepInput();
    }

    static void checkFault(Lab& lab, const CommandTraits& fault) {
        if (isInForce(fault, lab.world())) QVERIFY(!resultOf(lab).clauses.empty());
        while (lab.awaitsVerdict() && lab.stepInput()) {}
        QVERIFY(!resultOf(lab).clauses.empty());
        if (!isInForce(fault, lab.world())) return;
        const Remedy remedy = repairOf(fault, Reach(lab.world()));
        const auto isIt = [&remedy](const Repair& offer) { return offer.label.id == remedy.label.id; };
        QVERIFY(remedy.label.id == ClauseId::FixConnect || std::ranges::any_of(repairsOf(lab.world()), isIt));
        for (const Command& command : remedy.commands) {
            QVERIFY(traitsOf(command, lab.scenario()).role != CommandRole::Fault);
            QVERIFY(lab.execute(command).empty());
        }
        QVERIFY(!isInForce(fault, lab.world()));
    }

private slots:
    void eachLineCanBeDrawnAndEachFaultAnswered_data() {
        QTest::addColumn<QString>("form");
        for (const std::string& form : linesOfEveryCommand())
            QTest::newRow(form.c_str()) << QString::fromStdString(form);
    }

    void eachLineCanBeDrawnAndEachFaultAnswered() {
        QFETCH(QString, form);
        for (std::uint64_t seed = 2; seed < 80; seed += 2) {
            RandomLecture run(seed, RandomLecture::Draws::Everything);
            prepare(run, seed, form.toStdString());
            const std::optional<Command> command = run.commandOf(run.pick({form.toStdString()}));
            if (!command || !run.own.execute(*command).empty()) continue;
            const CommandTraits traits = traitsOf(*command, run.own.scenario());
            if (traits.role == CommandRole::Fault) checkFault(run.own, traits);
            return;
        }
        QFAIL("No lecture accepts this line.");
    }

    void theJitterOfADiskIsAFault() {
        const RandomLecture run(2);
        QCOMPARE(traitsOf(SetFsync{{}, msec(5), sec(2)}, run.own.scenario()).role, CommandRole::Fault);
        QCOMPARE(traitsOf(SetFsync{{}, msec(5), msec(1)}, run.own.scenario()).role, CommandRole::Repair);
    }
};

QTEST_GUILESS_MAIN(TestBrokenParts)
#include "tst_broken_parts.moc"
