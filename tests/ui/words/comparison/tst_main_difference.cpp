// SPDX-License-Identifier: GPL-3.0-or-later
// The sentence about two branches, from what the engine hands to the window.
#include "engine/runs/compare/difference.h"
#include "tests/engine/script_of.h"
#include "ui/bridge/replay.h"
#include "ui/words/comparison/main_difference.h"

#include <QTest>

using namespace zab;

class TestMainDifference : public QObject {
    Q_OBJECT

private slots:
    void aCrashedAndAFrozenLeaderForwardAndBack() {
        open("crash S3", "freeze S3");
        const std::vector<std::pair<SimTime, QString>> expected{
            {msec(900), ""},
            {msec(1100), "S3 is down in A and is frozen in B."},
            {sec(4), "Writes have been stalled for 3 s in B, but in A they resumed after 321 ms."},
            {sec(30), "Writes stalled for 321 ms in A and for 9.9 s in B."}};
        for (const auto& [time, sentence] : expected) QCOMPARE(at(time), sentence);
        for (auto back = expected.rbegin(); back != expected.rend(); ++back) QCOMPARE(at(back->first), back->second);
        m_engine->ask(SwapShown{m_engine->now().run + 1});
        QCOMPARE(at(sec(30)), expected.back().second);
    }

    void sentences_data() {
        QTest::addColumn<QString>("a");
        QTest::addColumn<QString>("b");
        QTest::addColumn<QString>("sentence");
        QTest::newRow("follower or leader") << "crash S1"
                                            << "crash S3"
                                            << "Writes stalled for 321 ms in B, but not in A.";
        QTest::newRow("no quorum") << "crash S1\ncrash S2"
                                   << "crash S1"
                                   << "Writes have been stalled for 29 s in A, but they are going through in B.";
        QTest::newRow("short cut") << "cut S3\nrun 2s\nheal all"
                                   << "cut S1\nrun 2s\nheal all"
                                   << "Writes stalled for 2 s in A, but not in B.";
        QTest::newRow("two stops") << "freeze S3\nrun 1s\nthaw S3\nrun 1s\nfreeze S3\nrun 2s\nthaw S3"
                                   << "run 1s\nfreeze S3\nrun 1s\nthaw S3"
                                   << "Writes stalled for a total of 3 s in A and 1 s in B.";
        QTest::newRow("both stopped") << "crash S1 S2"
                                      << "run 9s\ncrash S1 S2"
                                      << "Writes have been stalled for 29 s in A and for 20 s in B.";
        QTest::newRow("shared stop") << "freeze S3\nrun 2s\nthaw S3\nrun 1s"
                                     << "freeze S3\nrun 2s\nthaw S3\nrun 1s\ncrash S3"
                                     << "Writes stalled for 321 ms in B, but not in A.";
        QTest::newRow("leader") << "crash S3"
                                << "crash S2\nC1 set /a \"2\"\nrun 1s\ncrash S3\nstart S2"
                                << "The leader is S2 in A and S1 in B.";
        QTest::newRow("lock") << "C1 lock /l"
                              << "C2 connect S2\nC2 lock /l"
                              << "Lock /l is held by C1 in A and by C2 in B.";
        QTest::newRow("session") << "run 1s"
                                 << "freeze C1\nrun 20s\nthaw C1"
                                 << "In B, C1 has learned that its session expired. In A, it has not.";
        QTest::newRow("waiting") << "run to 29s\nC1 get /a"
                                 << "run to 30s\nC1 get /a"
                                 << "C1 has a result in A, but is still waiting in B.";
        QTest::newRow("read") << "C1 set /a \"x\"\nC1 get /a"
                              << "C1 set /a \"y\"\nC1 get /a"
                              << "C1's getData /a request returned \"x\" in A and \"y\" in B.";
    }
    void sentences() {
        QFETCH(QString, a);
        QFETCH(QString, b);
        open(a.toStdString(), b.toStdString());
        QTEST(at(sec(30)), "sentence");
    }

    void aViolationOutweighsAllElse() {
        QFile file(ZAB_SOURCE_DIR "/resources/exhibits/rule-fsync-before-ack.lab");
        QVERIFY(file.open(QIODevice::ReadOnly));
        openText(file.readAll().toStdString());
        m_engine->ask(Vary{{.kind = Variation::Kind::AllRules}});
        const QString said = mainDifferenceOf(*m_engine->ask(PlayScript{}).differences);
        QVERIFY2(said.startsWith("The property ") && said.endsWith(" is violated in A, but not in B."),
                 qPrintable(said));
    }

private:
    void openText(const std::string& text) {
        m_engine.emplace();
        OpenScript request;
        request.run = 1;
        request.script = tests::scriptOf(text);
        m_engine->ask(request);
    }
    /// The branches part at 1 s, with S3 as the leader.
    void open(const std::string& a, const std::string& b) {
        openText(
            "servers 3\nstart all\nrun 500ms\nC1 connect S1 timeout 10s\nC1 create /a \"1\"\nrun to 1s\nbranch \"A\"\n" +
            a + "\nrun to 31s\nbranch \"B\"\n" + b + "\nrun to 31s\n");
        m_engine->ask(PlayScript{});
    }
    QString at(SimTime time) { return mainDifferenceOf(*m_engine->ask(SeekToTime{time}).differences); }

    std::optional<Replay> m_engine;
};

QTEST_GUILESS_MAIN(TestMainDifference)
#include "tst_main_difference.moc"
