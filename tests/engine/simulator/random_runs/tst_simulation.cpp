// SPDX-License-Identifier: GPL-3.0-or-later
// Seeded random runs (2,000 with ZAB_ALL=1), each twice: nothing is ever violated, everybody comes back after healing, and the same
// seed leaves the same digest. One run again, with what happened in it:
//     build/tests/tst_simulation seed:1234            (also: seeds:1-20000, and seed:1234 with a file name to write a .lab to)
// Without known holes: with those of ZooKeeper's own recovery about one run of a thousand loses data (tst_cured_recovery shows how).
#include "tests/engine/simulator/random_runs/random_run.h"

#include "engine/script/language/script.h"
#include "tests/sample.h"

#include <QtTest>

#include <atomic>
#include <cstdio>
#include <fstream>
#include <thread>

using namespace zab;
using namespace zab::simulation;

namespace {

constexpr std::uint64_t kRuns = 1000;

QString describe(const Outcome& o) {
    QString text = QString("seed %1: %2").arg(o.seed).arg(QString::fromStdString(o.failure));
    return text + QString("; again: build/tests/tst_simulation seed:%1").arg(o.seed);
}

/// The runs of the seeds first..last, on as many threads as there are cores; in the order of the seeds.
std::vector<Outcome> playAll(std::uint64_t first, std::uint64_t last, int times, const Variants& variants = {}) {
    std::vector<Outcome> outcomes(last - first + 1);
    std::atomic<std::uint64_t> next{first};
    const auto work = [&] {
        for (std::uint64_t seed = next++; seed <= last; seed = next++) {
            Outcome o = RandomRun(seed, variants).play();
            for (int i = 1; i < times; ++i)
                if (RandomRun(seed, variants).play().digest != o.digest) o.failure += " a second run of it leaves another digest";
            outcomes[seed - first] = std::move(o);
        }
    };
    std::vector<std::thread> threads;
    for (unsigned i = 1; i < std::max(1U, std::thread::hardware_concurrency()); ++i) threads.emplace_back(work);
    work();
    for (std::thread& t : threads) t.join();
    return outcomes;
}

struct Sum {
    std::int64_t events = 0, commits = 0, elections = 0, crashes = 0, turns = 0, taken = 0, refused = 0, failed = 0;
    SimTime longest;
};

Sum sumUp(const std::vector<Outcome>& outcomes) {
    Sum sum;
    for (const Outcome& o : outcomes) {
        sum.events += o.events;
        sum.commits += o.commits;
        sum.elections += o.elections;
        sum.crashes += o.crashes;
        sum.turns += o.turns;
        sum.taken += o.taken;
        sum.refused += o.refused;
        sum.failed += !o.failure.empty();
        sum.longest = std::max(sum.longest, o.healing);
    }
    return sum;
}

void print(const std::vector<Outcome>& outcomes) {
    for (const Outcome& o : outcomes)
        if (!o.failure.empty()) std::printf("%s\n", qPrintable(describe(o)));
    const Sum s = sumUp(outcomes);
    std::printf("%zu runs: %lld failed; %lld events, %lld commits, %lld leaders, %lld crashes, %lld turns, %lld elements, "
                "%lld servers refused to start or to join; healed within %.1f s\n",
                outcomes.size(), static_cast<long long>(s.failed), static_cast<long long>(s.events),
                static_cast<long long>(s.commits), static_cast<long long>(s.elections), static_cast<long long>(s.crashes), static_cast<long long>(s.turns), static_cast<long long>(s.taken),
                static_cast<long long>(s.refused), static_cast<double>(s.longest.us) / 1e6);
}

/// One seed by hand: its commands, and the chain of causes of what went wrong.
int playOne(std::uint64_t seed, const char* file) {
    RandomRun run(seed);
    const Outcome& o = run.play();
    const Trace& trace = run.lab().trace();
    for (const LoggedCommand& c : run.lab().commands())
        std::printf("%12.6f s  %s\n", static_cast<double>(c.time.us) / 1e6, formatCommand(c.command).c_str());
    if (o.decisive != kNoEvent)
        for (const EventId id : trace.causes(o.decisive)) std::printf("%s\n", toJson(trace.at(id), trace).c_str());
    if (file) std::ofstream(file) << formatScript(run.lab().scenario(), run.lab().commands(), "Random run " + std::to_string(seed));
    print({o});
    return o.failure.empty() ? 0 : 1;
}

}  // namespace

class TestSimulation : public QObject {
    Q_OBJECT

private slots:
    void randomRunsHold_data() {
        QTest::addColumn<quint64>("first");
        for (std::uint64_t first = 1; first <= kRuns; first += 500)
            QTest::addRow("seeds from %d", int(first)) << quint64(first);
        QTest::newRow("with slow processors") << quint64(kFirstWithSlowProcessors);
        QTest::newRow("with aimed faults") << quint64(kFirstWithAimedFaults);
    }
    void randomRunsHold() {
        QFETCH(quint64, first);
        const std::int64_t runs = tests::sampleSize(60, 500);
        first += tests::sampleNumber() * std::uint64_t{61} % (501 - runs);   // A sample stays inside its 500 seeds.
        const std::vector<Outcome> outcomes = playAll(first, first + runs - 1, 2);
        const Sum sum = sumUp(outcomes);
        for (const Outcome& o : outcomes)
            if (!o.failure.empty()) qInfo("%s", qPrintable(describe(o)));
        qInfo("%lld events, %lld commits, %lld leaders, %lld crashes, %lld turns in recipes, %lld elements taken; healed within %.1f s", static_cast<long long>(sum.events),
              static_cast<long long>(sum.commits), static_cast<long long>(sum.elections), static_cast<long long>(sum.crashes), static_cast<long long>(sum.turns), static_cast<long long>(sum.taken),
              static_cast<double>(sum.longest.us) / 1e6);
        QCOMPARE(sum.failed, std::int64_t{0});
        QVERIFY2(sum.refused <= 5, "more servers refuse to start or to join than such rare crashes explain");
        // The runs are what they claim to be: something happens in them.
        QVERIFY(sum.commits > runs * 20);
        QVERIFY(sum.elections > runs * 2);
        QVERIFY(sum.crashes > runs * 2);
        QVERIFY(sum.turns > runs);
        QVERIFY(sum.taken * 25 > runs || (tests::sampleNumber() > 0 && !tests::triesAll()));   // Another 60 runs may have no queue.
    }
    // The runs can fail: with the holes of ZooKeeper's own recovery some of them lose data.
    void asReleasedSomeRunLosesData() {
        Variants asReleased;
        asReleased.setCuredRecovery(false);
        QVERIFY(sumUp(playAll(tests::sampleSize(2941, 2501), 3000, 1, asReleased)).failed > 0);
    }
    void everySizeOfEnsembleOccurs() {
        std::array<int, 6> sizes{};
        int observers = 0;
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            const RandomRun run(seed);
            ++sizes[static_cast<std::size_t>(run.lab().world().config().serverCount())];
            for (const MemberConfig& m : run.lab().world().config().members) observers += m.observer;
        }
        QVERIFY(sizes[3] == 20 && sizes[4] == 20 && sizes[5] == 20);
        QVERIFY(observers > 5);
    }
    void otherSeedsLeaveOtherDigests() { QVERIFY(RandomRun(1).play().digest != RandomRun(4).play().digest); }
};

int main(int argc, char** argv) {
    const std::string_view wish = argc > 1 ? argv[1] : "";
    if (wish.rfind("seed:", 0) == 0) return playOne(std::strtoull(argv[1] + 5, nullptr, 10), argc > 2 ? argv[2] : nullptr);
    if (wish.rfind("seeds:", 0) == 0) {
        char* end = nullptr;
        const std::uint64_t first = std::strtoull(argv[1] + 6, &end, 10);
        const std::uint64_t last = *end == '-' ? std::strtoull(end + 1, nullptr, 10) : first;
        const auto outcomes = playAll(first, std::max(first, last), 1);
        print(outcomes);
        return sumUp(outcomes).failed ? 1 : 0;
    }
    TestSimulation test;
    return QTest::qExec(&test, argc, argv);
}
#include "tst_simulation.moc"
