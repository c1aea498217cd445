// SPDX-License-Identifier: GPL-3.0-or-later
// Facts that wait as drafts keep all their parts, whichever others are dropped.
#include "engine/real_ensemble/logs/log_collector.h"
#include "tests/engine/real_ensemble/logs/log_fixture.h"

#include <set>

using namespace zab;
using namespace zab::real;
using namespace zab::tests;

namespace {

/// Without the last lines, which are added after reading.
std::vector<std::string> wholeFactsOf(const LogFacts& facts) {
    std::vector<std::string> texts;
    for (const LogFact& fact : facts.servers.at(0).facts) {
        if (fact.kind == FactKind::LastLine) continue;
        std::string& text = texts.emplace_back(textOfFact(fact) + " in " + fact.thread);
        for (const LineRef& line : {fact.line, fact.before})
            if (line) text += "\n" + line->file + ":" + std::to_string(line->number) + ":" + line->text;
    }
    return texts;
}

LogFacts readWithin(std::size_t factBytes, const std::string& log) {
    LogCollector collector(factBytes);
    collector.beginFile("log");
    std::int64_t number = 0;
    for (const std::string& line : linesOfLog(log)) collector.addLine(line.substr(0, line.size() - 1), ++number);
    collector.endFile(0, true);
    return collector.finish();
}

class TestLogDrafts : public QObject {
    Q_OBJECT

private slots:
    void whatIsLeftHasItsOwnTexts() {
        FactDrafts drafts;
        const std::vector<MyId> servers = {1, INT64_MAX};
        drafts.add({.number = 1}, {{1, "first"}, {}, "one"});
        drafts.add({.number = 2}, {{3, "second\x07"}, {2, "before"}, "two", "thread", servers});
        drafts.add({.number = 3}, {{4, "third"}, {3, "second"}});
        drafts.add({.number = 4}, {{5, "fourth"}, {}, "four"});
        QCOMPARE(drafts.dropIf([](const FactDraft& draft) { return draft.fact.number % 2 == 1; }), 2U);
        QCOMPARE(drafts.extendLastText("more"), 6U);
        QVERIFY(drafts.threadOf(drafts.all()[0]) == "thread" && drafts.textOf(drafts.all()[0]) == "two");
        QVERIFY(drafts.lineOf(drafts.all()[1]) == "fourth");

        const std::vector<LogFact> facts = drafts.finish("log");
        QVERIFY(facts.size() == 2 && drafts.all().empty());
        QVERIFY(facts[0].number == 2 && facts[0].text == "two" && facts[0].thread == "thread");
        QCOMPARE(facts[0].servers, servers);
        QVERIFY(facts[0].line->number == 3 && facts[0].line->text == "second\xef\xbf\xbd");
        QVERIFY(facts[0].before->number == 2 && facts[0].before->text == "before");
        QVERIFY(facts[1].text == "four: more" && facts[1].line->file == "log" && !facts[1].before);
    }

    void lossesShareTheLineOfTheirReason() {
        const std::string log =
            logLine(0, peerThread(1), "Closing connection to peer due to transaction timeout.", "WARN ") +
            logLine(1, "LearnerHandler-/10.0.0.2:1", "******* GOODBYE /10.0.0.2:1", "WARN ") +
            logLine(2, "LearnerHandler-/10.0.0.3:1", "******* GOODBYE /10.0.0.3:1", "WARN ");
        const std::vector<LogFact> lost = factsOfKind(readLogText(log, "log").servers.at(0), FactKind::LostLearner);
        QVERIFY(lost.size() == 2 && lost[0].before && lost[0].before == lost[1].before);
    }

    void aTightBudgetLeavesWholeFactsAndCountsTheRest() {
        const QByteArray once = QByteArray::fromStdString(recordedLog("leader-killed-under-load", 1));
        std::string log;
        for (int minute = 10; minute < 30; ++minute)
            log += QByteArray(once).replace("02:38:", "02:" + QByteArray::number(minute) + ":").toStdString();
        const LogFacts all = readLogText(log, "log"), some = readWithin(200'000, log);
        const std::vector<std::string> expected = wholeFactsOf(all), left = wholeFactsOf(some);
        QVERIFY(left.size() > 100 && left.size() < expected.size() / 2);
        QCOMPARE(std::ssize(left) + some.counts.droppedFacts, std::ssize(expected));
        // A fact misses its exception if room is made between the two lines.
        const std::set<std::string> known(expected.begin(), expected.end());
        QVERIFY(std::ranges::count_if(left, [&](const std::string& fact) { return !known.contains(fact); }) <= 2);
        QCOMPARE(factsOfKind(some.servers[0], FactKind::State).back().stamp,
                 factsOfKind(all.servers[0], FactKind::State).back().stamp);
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestLogDrafts)
#include "tst_log_drafts.moc"
