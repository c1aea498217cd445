// SPDX-License-Identifier: GPL-3.0-or-later
// The difference of two branches: exact, blind to what is no state, and said in words.
#include "engine/runs/compare/difference.h"
#include "engine/simulator/world/world_parts.h"
#include "tests/engine/script_of.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "ui/words/text/difference_words.h"

#include <QtTest>

using namespace zab;

namespace {

const std::string kServing = "servers 3\nstart all\nrun 1s\nC1 connect S1\nC1 create /a \"1\"\nrun 1s\n";

/// Lines that make no sense at their moment are passed over.
Lab played(const std::string& text) {
    zab::tests::OwnPlayer player(zab::tests::scriptOf(text));
    while (!player.atEnd()) player.playStatement();
    return player.own;
}

Differences between(const std::string& a, const std::string& b) { return differencesOf(played(a), played(b)); }

QStringList said(const Differences& differences) {
    QStringList lines;
    for (const DifferenceWords& w : differenceWords(differences)) lines << w.subject + "|" + w.a + "|" + w.b;
    return lines;
}

}  // namespace

class TestDifferences : public QObject {
    Q_OBJECT

private slots:
    void textsClockAndConfigurationAreNoState() {
        QCOMPARE(said(between(kServing + "C1 set /a \"2\"\nrun 2ms\n",
                              kServing + "say \"Look.\"\nC1 set /a \"2\"\nrun 2ms\n")),
                 QStringList());
        QCOMPARE(said(between(kServing, kServing + "run 1us\n")), QStringList());
        QCOMPARE(said(between("servers 3\nstart all\n", "servers 3\nwithout fsync-before-ack\nstart all\n")),
                 QStringList());
        QVERIFY(between("servers 3\n", "servers 3\nseed 9\n").empty());
        QVERIFY(between("servers 3\nstart all\n", "servers 3\nseed 9\nstart all\n")
                    .has({Aspect::Timing}));  // the same votes, with other jitter
    }

    void theMostImportantComesFirst() {
        const QStringList lines = said(between(kServing + "run 3s\n", kServing + "crash S3\nrun 3s\n"));
        QCOMPARE(lines.mid(0, 4),
                 QStringList({"leader|S3|S2", "epoch|1|2", "S2|FOLLOWING|LEADING", "S3|LEADING|down"}));
    }

    void oneZxidMayBeTwoWrites() {
        const QStringList lines =
            said(between(kServing + "C1 set /a \"x\"\nrun 1s\n", kServing + "C1 set /a \"y\"\nrun 1s\n"));
        QCOMPARE(lines.mid(0, 2), QStringList({"write 1.3|setData /a x, committed|setData /a y, committed",
                                               "/a at S1, S2, S3|\"x\"|\"y\""}));
    }

    void anOldRecordOnADiskCounts() {
        std::string later;
        for (int i = 0; i < 20; ++i) later += "C1 set /a \"z\"\nrun 50ms\n";
        later += "crash S2\n";
        QVERIFY(between(kServing + "C1 set /a \"x\"\n" + later, kServing + "C1 set /a \"y\"\n" + later)
                    .has({Aspect::Inner, ServerId{2}}));
    }

    void aLargeTreeNamesItsNewestDifferences() {
        std::string many;
        for (int i = 0; i < 100; ++i) many += "C1 create /n sequential async\n";
        const auto run = [&](const std::string& data) {
            return kServing + "C1 set /a " + data + "\n" + many + "C1 create /b " + data + "\nrun 2s\n";
        };
        const Differences d = between(run("\"x\""), run("\"y\""));
        QVERIFY(d.has({Aspect::Znode, ServerId{1}, {}, {}, "/b"}));
        QVERIFY(d.has({Aspect::Tree, ServerId{1}}));
    }

    void aServerMayBeMissing() {
        QCOMPARE(said(between("servers 3\n", "servers 5\n")), QStringList{"S4, S5|does not exist|down"});
    }

    void pingsAreNoNews() {
        const auto after = [](const std::string& more) {
            return between(kServing + more, kServing + "crash S2\n" + more);
        };
        QVERIFY(hasNews(Differences(), after("")));
        QVERIFY(!hasNews(after("run 1s\n"), after("run 5s\n")));
        QVERIFY(hasNews(after("run 1s\n"), after("crash S3\nrun 1s\n")));
    }

    void whatTheExplorerTellsApartDiffers() {
        Lab lab = played(kServing + "C1 set /a \"2\"\nrun 2ms\ncrash S3\n");
        for (int i = 0; i < 300; ++i) {
            const Lab before = lab;
            QVERIFY(lab.stepInput());
            if (worldDigest(before.world()) == worldDigest(lab.world())) continue;
            const Differences d = differencesOf(before, lab);
            QVERIFY(!d.empty() && !d.has({Aspect::Timing}));
        }
    }

    void improvisedBranches() {
        for (const std::uint64_t seed : tests::seedsToTry(40, 2000)) {
            zab::tests::Improvisation lecturer(seed), another(seed + seed % 2);
            std::string a = lecturer.opening(), b = another.opening();
            for (int i = 0; i < 8; ++i) {
                const std::string lines =
                    (i % 2 ? lecturer : another).act({}) + "\nrun " + std::to_string(lecturer.pause().us + 1) + "us\n";
                std::string& text = i % 2 ? a : b;
                if (std::holds_alternative<Script>(parseScript(text + lines, "test.lab"))) text += lines;
            }
            const Lab one = played(a), other = played(b);
            QCOMPARE(said(differencesOf(one, played(a))), QStringList());
            const Differences there = differencesOf(one, other), back = differencesOf(other, one);
            QCOMPARE(there.entries.size(), back.entries.size());
            for (const auto& [key, prints] : there.entries) QVERIFY(back.has(key));
            QVERIFY(!hasNews(there, there));
            QCOMPARE(differenceWords(there).empty(), there.empty());
            for (const DifferenceWords& w : differenceWords(there))
                QVERIFY2(!w.subject.isEmpty() && !w.a.isEmpty() && w.a != w.b, qPrintable(w.subject));
        }
    }
};

QTEST_GUILESS_MAIN(TestDifferences)
#include "tst_differences.moc"
