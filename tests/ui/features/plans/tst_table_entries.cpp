// SPDX-License-Identifier: GPL-3.0-or-later
// The table of a new ensemble reads a book's numbers as the book means them, or says why it cannot.
#include "ui/features/plans/pasted_block.h"
#include "ui/features/plans/situation_words.h"

#include <QTest>

using namespace zab;

class TestTableEntries : public QObject {
    Q_OBJECT

    static EnsemblePlan stoppedServersWith(const QStringList& entries) {
        EnsemblePlan plan{.voters = static_cast<int>(entries.size()), .voterRows = {}};
        for (const QString& entry : entries)
            plan.voterRows.push_back({.last = entry, .state = Situation::State::Starts});
        return plan;
    }

    /// Returns the last zxids and what the user is told about them, or only the reason why they are refused.
    static QString readingOf(const EnsemblePlan& plan) {
        const std::variant<StartingState, SituationProblem> outcome = plan.outcome();
        if (const auto* problem = std::get_if<SituationProblem>(&outcome)) return problemSentence(*problem, plan);
        QStringList words;
        for (const StartingState::Server& server : std::get<StartingState>(outcome).servers)
            words << QString::fromStdString(toString(server.last()));
        words << notationSentences(plan, std::get<StartingState>(outcome));
        return (words << epochChoiceSentence(plan, std::get<StartingState>(outcome))).join(' ');
    }

private slots:
    void anEntryIsReadAsItsBookMeansIt_data() {
        QTest::addColumn<QString>("reading");
        const std::pair<const char*, const char*> rows[] = {
            {"(1,123)||(3,122)", "1.123 0.0 1.122 ZabLab reads your (1,123) as a vote"},
            {"(123, 1)|（122，2）|", "1.123 1.122 0.0 ZabLab reads your (123, 1) as a vote"},
            {"(S1, 0x200000001)|2.1|1.3", "2.1 2.1 1.3 ZabLab reads your (S1, 0x200000001) as a vote"},
            {"（1，8，1）|（1，8，2）|（1，7，3）", "1.8 1.8 1.7 ZabLab reads your (1,8,1) as a vote"},
            {"(1, 1, 11)||(1, 3, 10)", "1.11 0.0 1.10 ZabLab reads your (1, 1, 11) as a vote"},
            {"Zxid: 0x200000001|zxid = 2.1|2.1", "2.1 2.1 2.1"},
            {"(1,5)|(1,5)|(1,4)", "1.5 1.5 1.4 ZabLab shows your (1,5) as 1.5: epoch 1, counter 5."},
            {"0.3|0.2|0.2", "1.3 1.2 1.2 ZabLab shows your 0.3 as 1.3, because an ensemble has no writes in epoch 0."},
            {"(2,3)|9|9", "2.3 2.9 2.9 ZabLab shows your (2,3) as 2.3: epoch 2, counter 3. ZabLab shows your 9 as 2.9"},
            {"0.3|1.1|1.1", "S1 cannot have 0.3, because an ensemble's first writes are in epoch 1."},
            {"1.1|0x3|1.1", "S2 cannot have 0.3"},
            {"0.1 1.0||", "S1 cannot have 0.1"},
            {"1.5|2.0|1.5", "ZabLab cannot make S2 newer than S3, because 2.0 only marks the start of an epoch."},
            {"1.5|1.5|2.0",
             "1.5 1.5 1.5 Your 2.0 marks the start of epoch 2, and is not a write. "
             "ZabLab assumes that S1 and S2 joined epoch 2"},
            {"5.3|6.2|6.2", "5.3 6.2 6.2 ZabLab assumes that S2 has 5.3 too. To leave that out, type 5.2 6.2."},
            {"0x0|1.1|1.1", "0.0 1.1 1.1"},
            {"0x10003||",
             "S1's zxid reads as epoch 0 and counter 65539, because the counter has eight hex digits. "
             "Did you mean 1.3?"}};
        for (const auto& [entries, reading] : rows) QTest::newRow(entries) << QString(reading);
    }
    void anEntryIsReadAsItsBookMeansIt() {
        const QFETCH(QString, reading);
        const QString seen = readingOf(stoppedServersWith(QString(QTest::currentDataTag()).split('|')));
        QVERIFY2(seen.startsWith(reading), qPrintable(seen));
    }

    void aPastedBlockFillsTheRows_data() {
        QTest::addColumn<QString>("block");
        QTest::addColumn<QString>("rows");
        QTest::newRow("a column") << "1.5\n2.3\n3.1\n" << "1.5/ S|2.3/ S|3.1/ S";
        QTest::newRow("a row") << "9\t9\t8\t8" << "9/ S|9/ S|8/ S|8/ S";
        QTest::newRow("a blank cell") << "9\n\n8" << "9/ S|/ S|8/ S";
        QTest::newRow("two columns") << "2\t1\r\n2\t1\r\n3\t2\r\n" << "2/1 S|2/1 S|3/2 S";
        QTest::newRow("names and states") << "Server\tzxid\tRole\nServer 1\t9\tFollower\nS2\t9\tLEADER\nzk3\t0xa\tdown"
                                          << "9/ F|9/ L|0xa/ O";
        QTest::newRow("myids") << "myid\t数据\n1\t123\n2\t１２３\n3\t122" << "123/ S|123/ S|122/ S";
        QTest::newRow("sideways") << "SID\t1\t2\t3\t4\nZXID\t8\t8\t7\t7" << "8/ S|8/ S|7/ S|7/ S";
        QTest::newRow("labels") << "Zxid: 0x0\tMode: follower\nleader B: zxid = 1.2\n1.1" << "0x0/ F|1.2/ L|1.1/ F";
        QTest::newRow("an epoch") << "myid\tepoch\tzxid\n1\t2\t9\n2\t2\t7\n3\t2\t4" << "2.9/ S|2.7/ S|2.4/ S";
        QTest::newRow("any order") << "名称\tzxid\tmyid\t纪元\nc\t4\t3\t1\na\t9\t1\t2\nb\t7\t2\t2"
                                   << "2.9/ S|2.7/ S|1.4/ S";
        QTest::newRow("Markdown") << "Votes\n\n| Server | **zxid** |\n|---|:-:|\n| S2 | `0x7` |\n| S1 | 9 |"
                                  << "9/ S|0x7/ S|/ S";
        QTest::newRow("commas") << "myid,zxid\n1,9\n2,7\n3,4" << "9/ S|7/ S|4/ S";
        QTest::newRow("bare votes") << "1, 10, 0\n2, 8, 0\n3, 9, 0" << "(1, 10, 0)/ S|(2, 8, 0)/ S|(3, 9, 0)/ S";
        QTest::newRow("no header") << "1\t2\t9\n2\t2\t7\n3\t2\t4" << "need a header";
        QTest::newRow("an unknown column") << "myid\tweight\tzxid\n1\t2\t9\n2\t2\t7" << "“weight” is unknown";
        QTest::newRow("one myid twice") << "myid\tzxid\n1\t9\n1\t7" << "its own myid";
        QTest::newRow("two epochs in a row") << "epoch\tzxid\n3\t2.9\n2\t2.7" << "not a write of the epoch “3”";
        QTest::newRow("zxids that count") << "1\tfollows\n2\tfollows\n3\tleads" << "1/ F|2/ F|3/ L";
    }
    void aPastedBlockFillsTheRows() {
        const QFETCH(QString, block);
        const QFETCH(QString, rows);
        const EnsemblePlan before = stoppedServersWith({"", "", ""});
        const auto pasted = withPastedBlock(before, ServerId{1}, &EnsemblePlan::Row::last, block);
        if (const auto* problem = std::get_if<QString>(&pasted)) {
            QVERIFY2(problem->contains(rows), qPrintable(*problem));
            return;
        }
        const auto& after = std::get<EnsemblePlan>(pasted);
        QStringList seen;
        for (const EnsemblePlan::Row& row : after.voterRows)
            seen << row.last + '/' + row.applied + ' ' + "LFSO"[static_cast<int>(row.state)];
        QCOMPARE(seen.join('|'), rows);
    }

    void theBestVoteLeadsOnceTheServersRun() {
        EnsemblePlan plan = stoppedServersWith({"(1,123)", "(2,122)", "(3,122)"});
        plan.setRunning(true);
        QCOMPARE(plan.row(ServerId{1}).state, Situation::State::Leads);
    }
};

QTEST_GUILESS_MAIN(TestTableEntries)
#include "tst_table_entries.moc"
