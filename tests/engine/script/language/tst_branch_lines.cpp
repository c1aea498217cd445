// SPDX-License-Identifier: GPL-3.0-or-later
// A file with branches: what they share, how they are compared, and what is said of a wrong line.
#include "engine/script/player/played_branches.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

namespace {

/// Of a line at the end of branch b, which has these lines of its own.
QString verdict(const std::string& own, const std::string& line) {
    const std::string shared =
        "servers 3\nstart all\nrun 1s\nC1 connect S1\nC1 create /a \"1\"\nrun 1s\nbranch \"a\"\nbranch \"b\"\n";
    std::deque<PlayedRun> runs;
    const Script whole = scriptOf(shared + own + "\nexpect " + line + " \"a\"");
    for (const Script& branch : branchesOf(whole)) runs.emplace_back(branch).player.play();
    const std::vector<BranchFailure> failed = failedComparisons(runs);
    return failed.empty() ? QString() : QString::fromStdString(english(failed.front().why));
}

}  // namespace

class TestBranchLines : public QObject {
    Q_OBJECT

private slots:
    void eachBranchIsAWholeScript() {
        const Script a = scriptOf(
            "title \"T\"\nservers 3\nseed 5\ndisk all log 1.1\nstart all\nbranch \"a\"\ncrash S1\nbranch \"b\"\nseed 6\nservers 4\nobservers S4\nrun 1s\n");
        QVERIFY(a.branch == "a" && a.scenario == scriptOf("servers 3\nseed 5\ndisk all log 1.1").scenario);
        QVERIFY(formatStatements(a.statements) == "start all\ncrash S1\n");
        const Script& b = a.others.at(0);
        QVERIFY(b.branch == "b" && b.title == "T" &&
                b.scenario == scriptOf("servers 4\nobservers S4\nseed 6\ndisk all log 1.1").scenario);
        QVERIFY(formatStatements(b.statements) == "start all\nrun 1s\n");
        QCOMPARE(b.statements.back().line, 12);
        const Script saved = scriptOf(PlayedRun(a).player.document());
        QVERIFY(saved.branch.empty() && saved.others.empty() && saved.scenario == a.scenario);
    }

    void aComparisonHoldsOrSaysWhatBothHave() {
        const char* write = "C1 set /a \"2\"\nrun 1s";
        const char* rows[][3] = {{"servers 5", "another leader than", "same leader as"},
                                 {"seed 2", "same leader as", "another leader than"},
                                 {"servers 5", "same tree as", "another tree than"},
                                 {write, "another tree than", "same tree as"},
                                 {"servers 2", "fewer packets than", "more packets than"},
                                 {"run 5s", "same packets as", "more packets than"},
                                 {write, "more commits than", "fewer commits than"},
                                 {"fsync 50ms", "slower commits than", "same commit-time as"},
                                 {"servers 1", "faster commits than", "slower commits than"}};
        for (const auto& [own, holds, fails] : rows) {
            QCOMPARE(verdict(own, holds), QString());
            QVERIFY2(!verdict(own, fails).isEmpty(), fails);
        }
        QCOMPARE(
            verdict("crash all", "another leader than"),
            "test.lab:10:1: 'expect another leader than \"a\"' does not hold: there is no leader (this branch) vs. S3 leads (the other branch).");
        QVERIFY(verdict("C1 delete /a\nrun 1s", "same tree as").endsWith("differ at /a."));
    }

    void aWrongLineHasItsPlace() {
        const std::string two = "servers 3\nbranch \"a\"\nbranch \"b\"\n";
        std::string nine = two;
        for (int i = 3; i <= 9; ++i) nine += "branch \"" + std::to_string(i) + "\"\n";
        const std::pair<std::string, const char*> rows[] = {
            {"servers 3\nstart S9\nsay \"open", "2:7: expected a server"},
            {nine, "10:1: a file can have at most 8"},
            {two + "branch \"a\"", "4:8: another branch already has"},
            {two + "branch \"\"", "4:8: expected a branch name"},
            {two + "title \"T\"", "4:1: 'title' applies to the whole file"},
            {two + "seed 1\nseed 2", "5:1: there is already a 'seed' line"},
            {two + "expect more packets than \"b\"", "4:26: no other branch"},
            {two + "expect more luck than \"a\"", "4:13: expected packets or commits"},
            {two + "expect more packets than \"a\"\nrun 1s", "4:1: branches are compared after they end"},
            {"start S4\nbranch \"a\"\nservers 4\nbranch \"b\"\nservers 3",
             "1:7: expected a server (S1 to S3), found 'S4' (branch 'b')"},
        };
        for (const auto& [text, begins] : rows) {
            const std::string said = std::get<ScriptError>(parseScript(text, "")).text();
            QVERIFY2(said.starts_with(begins), said.c_str());
        }
        for (const char* typed : {"branch \"c\"", "expect more packets than \"a\""})
            QVERIFY(std::get<ScriptError>(parseTyped(typed, scriptOf(two).scenario)).text().ends_with("in a file"));
    }
};

QTEST_APPLESS_MAIN(TestBranchLines)
#include "tst_branch_lines.moc"
