// SPDX-License-Identifier: GPL-3.0-or-later
// zab check: all that ships passes, what is false is found with its place, and what claims nothing is left alone. And
// the questions in zab run.
#include "engine/script/player/played_run.h"
#include "engine/teaching/lesson_check/claim_judge.h"
#include "engine/teaching/lesson_check/lesson_check.h"
#include "tests/app/zab_process.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

namespace {

QStringList shippedFolders() {
    QStringList folders;
    for (const char* name : {"lessons", "scenarios", "exhibits", "questions", "claims", "challenges"})
        if (const QString folder = QStringLiteral(ZAB_SOURCE_DIR "/resources/") + name; QFileInfo::exists(folder))
            folders << folder;
    return folders;
}

/// S3 leads in epoch 2, S2 follows, S1 has crashed; C1 has the lock, C2 waits and is frozen. Next S1 starts.
std::string lessonAround(const std::string& line) {
    return "servers 3\ndisk all accepted 1 current 1 log 1.1-1.2\nstart all\nrun until quiet\nC1 connect S2\nC2 connect S3\nrun until quiet\nC1 lock /l\nrun until quiet\n"
           "C2 lock /l\nrun until quiet\nfreeze C2\ncrash S1\nrun 100ms\n" +
           line + "\nstart S1\nrun 1s\n";
}

constexpr const char* kQuestion = R"(servers 3
ask "Who will be the leader?"
option "The first" believes "Age wins." holds leader S1
option "The last" holds leader S3
start all
run until leader
reveal "S3 leads."
translate "The last" "最后一台"
)";

/// The slip of a pen: the next server or client that exists, the next zxid, the next epoch.
std::string slipped(const std::string& text, const Mention& named, int servers, int clients) {
    Mention other = named;
    other.value = named.kind == Mention::Kind::Server   ? named.value % servers + 1
                  : named.kind == Mention::Kind::Client ? named.value % std::max(clients, 2) + 1
                                                        : named.value + 1;
    return text.substr(0, named.at) +
           (named.kind == Mention::Kind::Epoch ? std::to_string(other.value) : other.name()) + text.substr(named.end);
}

struct Catch {
    int slips = 0, byRun = 0, byEither = 0;
};

/// One play judges all slips of a script, each under a tag of its own.
void countCaught(const Script& script, std::map<Mention::Kind, Catch>& counts) {
    int clients = 0;
    for (const Statement& statement : script.statements)
        for (const Mention& named : mentionsIn(statement.source))
            clients = std::max(clients, named.kind == Mention::Kind::Client ? static_cast<int>(named.value) : 0);
    PlayedRun run(script);
    ClaimJudge judge(script.scenario);
    std::vector<std::pair<Mention::Kind, bool>> slips;  // and whether a right translation would give it away
    while (!run.player.atEnd()) {
        if (const Say* said = textOf(script.statements[run.player.beat()])) {
            judge.nextText(run.lab);
            for (const Mention& named : mentionsIn(said->text)) {
                const std::string text = slipped(said->text, named, script.scenario.ensemble.serverCount(), clients);
                if (text == said->text) continue;
                judge.hear(claimsIn(text), slips.size(), run.lab);
                slips.emplace_back(named.kind, !mentionsMissing(text, said->text).empty() ||
                                                   !mentionsMissing(said->text, text).empty());
            }
        }
        run.player.playStatement();
        judge.look(run.lab);
    }
    judge.finish();
    for (std::size_t i = 0; i < slips.size(); ++i) {
        const bool byRun = std::ranges::count(judge.refuted(), i, &ClaimJudge::Refuted::tag) > 0;
        Catch& count = counts[slips[i].first];
        ++count.slips, count.byRun += byRun ? 1 : 0, count.byEither += byRun || slips[i].second ? 1 : 0;
    }
}

}  // namespace

class TestZabCheck : public QObject {
    Q_OBJECT

private slots:
    void whyLeavesOutNoActionOfAMomentAndNamesTheRightState() {
        const auto told = [](const char* name) {
            return callZab({"run", QStringLiteral(ZAB_SOURCE_DIR "/resources/questions/%1.lab").arg(name)}).out;
        };
        QVERIFY(told("two-rooms").contains("Why: S1, S2, and S3 crashed."));
        QVERIFY(told("leader-fails").contains("Why: S3 chose S2 as its leader."));
        const QTemporaryDir folder;
        const auto why = [&](const QByteArray& deeds) {
            const QByteArray head =
                "servers 7\nstart all\nrun 1s\nask \"Who leads?\"\noption \"None\" holds no leader\noption \"One\" holds leader\n";
            return callZab({"run", fileWith(folder, head + deeds + "run 5s\nreveal \"None.\"\n")})
                .out.split('\n')
                .filter("Why:")
                .join('\n');
        };
        QVERIFY(
            why("fsync S1 3ms\nfsync S2 3ms\nfsync S3 3ms\nfsync S4 3ms\ncrash S7\ncrash S6\ncrash S5\ncrash S4\nfsync S1 4ms\nfsync S2 4ms\n")
                .contains("S7, S6, S5, and S4 crashed."));
        const QString fourMoments = why("crash S1\nrun 2s\ncrash S7\nrun until leader\nfreeze S5\nrun 2s\ncrash S4\n");
        for (const char* deed : {"S1 crashed.", "S7 crashed.", "S5 froze.", "S4 crashed."})
            QVERIFY2(fourMoments.contains(deed) && !fourMoments.contains("…"), deed);
        const QByteArray cutBefore =
            "servers 5\nstart all\nrun 1s\ncrash S1\npartition S1 S2 | S3 S4 S5\nask \"Who?\"\noption \"None\" holds no leader\noption \"One\" holds leader\n";
        QVERIFY(callZab({"run", fileWith(folder, cutBefore + QByteArray("fsync S1 3ms\nrun 1s\n").repeated(4) +
                                                     "crash S3\nrun 30s\nreveal \"None.\"\n")})
                    .out.contains("Why: S1 crashed. A partition"));
        QCOMPARE(why(QByteArray("fsync S1 3ms\nrun 1s\n").repeated(9) + "crash all\n").count("…"), 1);
    }

    void allThatShipsHolds() {
        const Called r = callZab(QStringList{"check"} + shippedFolders());
        QVERIFY2(r.code == 0, qPrintable(r.out + r.err));
        QVERIFY2(
            QRegularExpression(
                "^Challenges: \\d{2}\\..*\nFiles: \\d{3}\\..* numbers\\): \\d{4}\\..* languages: \\d{3,}\\. Problems: 0\\.\n$")
                .match(r.out)
                .hasMatch(),
            qPrintable(r.out));
    }

    void sentences_data() {
        QTest::addColumn<QString>("sentence");
        QTest::addColumn<QString>("seen");
        const auto refuted = [](const char* sentence, const char* seen) {
            QTest::newRow(sentence) << sentence << seen;
        };
        refuted("S2 leads.", "S2 is FOLLOWING");
        refuted("S3 still leads in epoch 1.", "currentEpoch");
        refuted("C1 has asked the leader S2.", "S2 is FOLLOWING");
        refuted("S2 follows S1.", "S2 is following S3");
        refuted("S3 leads, S1 and S2 follow.", "S1 is down");
        refuted("S2 is LOOKING.", "S2 is FOLLOWING");
        refuted("S2 ends at 2.6, S3 at 2.1.", "S3's log ends at 2.6");
        refuted("S2 has crashed.", "S2 is FOLLOWING");
        refuted("S3 is frozen.", "S3 is not frozen");
        refuted("C1 is frozen.", "C1 is not frozen");
        refuted("C2 has the lock.", "C2");
        refuted("C1 is connected to S3.", "S2");
        refuted("S2 is cut off.", "none of S2's links are cut");
        refuted("The link between S2 and S3 is cut.", "is not cut");
        refuted("S1 serves.", "is not serving clients");
        refuted("The write was 2.9.", "2.9 has not appeared in the run yet");
        refuted("It was in epoch 3.", "epoch 3 has not appeared");
        refuted("Will S4 lead?", "S4 never appears");
        refuted("Nobody has heard of C3.", "C3 never appears");
        refuted("Next S2 crashes.", "does not happen to S2");
        for (const char* sentence :
             {"S3 leads in epoch 2, and S2 follows S3. S1 has crashed.", "C1 has the lock; C2 is frozen.",
              "S2 and S3 have 1.2.", "Next S1 comes back.", "Now S1 starts. S1 follows S3.", "S2 will lead.",
              "S2 led once.", "S2 does not lead.", "If S3 crashes, S2 leads.", "S2 leads, if S3 crashes.",
              "C1 believes that S1 is up and S2 leads.", "S2 leads?", "S2 would lead in epoch 3, with 3.1.",
              "The disk of S2 is down.", "No server has 2.9.", "It took 1.5 s, as in 3.9.5, and since ZooKeeper 3.6.",
              "The old leader S1 is gone.", "Either S1 leads, or S2 leads.", "Once S3 is down, S2 leads."})
            QTest::newRow(sentence) << sentence << "";
    }
    void sentences() {
        QFETCH(QString, sentence);
        QFETCH(QString, seen);
        const std::string source = lessonAround("say \"" + sentence.toStdString() + "\"");
        QStringList found;
        for (const LessonCheck::Problem& finding : checkLesson(scriptOf(source), source, {}).findings)
            found << QString::fromStdString(english(finding.text));
        QVERIFY2(found.size() == (seen.isEmpty() ? 0 : 1), qPrintable(found.join('\n')));
        if (!seen.isEmpty())
            QVERIFY2(found[0].startsWith("test.lab:15:5: ") && found[0].section(", but ", 1).contains(seen),
                     qPrintable(found[0]));
    }

    void slipsInShippedSentencesAreCaught() {
        std::map<Mention::Kind, Catch> counts;
        for (const QString& folder : shippedFolders())
            for (const QFileInfo& file : QDir(folder).entryInfoList({"*.lab"}))
                if (const Script script = scriptOf(contentOf(file.filePath()).toStdString()); script.others.empty())
                    countCaught(script, counts);
        QCOMPARE(counts.size(), 4U);
        for (const auto& [kind, count] : counts) {
            using enum Mention::Kind;
            const std::map<Mention::Kind, const char*> names{
                {Server, "servers"}, {Client, "clients"}, {Zxid, "zxids"}, {Epoch, "epochs"}};
            const char* name = names.at(kind);
            qInfo("%s: %d changed, %d caught by the run, %d by the run or the other language", name, count.slips,
                  count.byRun, count.byEither);
        }
        for (const auto& [kind, count] : counts)
            QVERIFY(count.byRun * 100 >= count.slips * 18 && count.byEither * 100 >= count.slips * 70);
    }

    void allFindingsAreToldInTheirOrder() {
        const QByteArray text =
            "title \"Mine\"\nservers 3\nstart all\nrun until quiet\nexpect leader S1\nsay \"S2 leads.\"\nexpect epoch 7\n"
            "translate \"S2 leads.\" \"S3 在 epoch 4 领导。\"\ntranslate \"Gone\" \"没了\"\nsay \"只有中文\"\nsay \"S3\"\n";
        const QString file = fileWith(m_dir, text);
        const Called r = callZab({"check", file});
        QCOMPARE(r.code, 1);
        const QStringList lines = r.out.trimmed().split('\n');
        const QStringList wanted{":1:7: \"Mine\" has no Chinese",
                                 ":5:1: 'expect leader S1' does not hold: S3 leads",
                                 ":6:5: The caption says",
                                 ":6:5: The English text mentions S2",
                                 ":6:5: The Chinese text mentions S3",
                                 ":6:5: The Chinese text mentions epoch 4",
                                 ":7:1: ",
                                 ":9:11: This line translates \"Gone\"",
                                 ":10:5: \"只有中文\" has no English"};
        QVERIFY2(lines.size() == wanted.size() + 1, qPrintable(r.out));
        for (qsizetype i = 0; i < wanted.size(); ++i)
            QVERIFY2(lines[i].startsWith(file + wanted[i]), qPrintable(lines[i]));
        QVERIFY(lines.first().contains("--one-language") && lines.last().endsWith("Problems: 9."));
        QVERIFY(
            callZab({"check", "--one-language", file}).out.endsWith("not checked (--one-language). Problems: 3.\n"));
    }

    void everyKindOfTextNeedsChinese() {
        const QByteArray text =
            QByteArray(kQuestion).replace(
                "option \"The last\"",
                "try \"Two are cut\" disk S1 accepted 1 current 1 log 1.1\nhint \"Think\"\nnote \"Wait\"\noption \"The last\"") +
            "branch \"Mine\"\nbranch \"Yours\"\n";
        const QString out = callZab({"check", fileWith(m_dir, text)}).out;
        for (const char* lacks : {"The first", "Age wins.", "Two are cut", "Think", "Wait", "Mine", "Yours"})
            QVERIFY2(out.count(QStringLiteral("\"%1\" has no Chinese").arg(lacks)) == 1, qPrintable(out));
        QVERIFY(!out.contains("The last"));
    }

    void questionsTrialsAndBranches() {
        const auto check = [this](const QByteArray& text) {
            return callZab({"check", "--one-language", fileWith(m_dir, text)});
        };
        QCOMPARE(check(kQuestion).code, 0);
        QVERIFY(check(QByteArray(kQuestion).replace("holds leader S3", "holds leader S2"))
                    .out.contains(":2:1: This question is shown without its options"));
        QVERIFY(check(QByteArray(kQuestion).replace("option \"The last\"", "try fsync S2 1ms\noption \"The last\""))
                    .out.contains(QRegularExpression(":4:1: option .* is still wrong with these changes")));
        const Called r = check(
            "start all\nrun 1s\nsay \"S3 leads. Is there an S4?\"\nbranch \"three\"\nservers 3\nbranch \"four\"\nservers 4\nexpect same leader as \"three\"\n");
        QVERIFY2(r.code == 1 && r.out.contains("S3 is FOLLOWING. (four)\n") && r.out.contains(":8:1: ") &&
                     r.out.endsWith("Problems: 2.\n"),
                 qPrintable(r.out));
    }

    void badInputDoesNotHideTheOtherFiles() {
        const QTemporaryDir empty;
        for (const QStringList& words : {QStringList{"check"},
                                         {"check", "--fast", "a.lab"},
                                         {"check", empty.path()},
                                         {"check", fileWith(m_dir, "servers 3\ncrash S1\n")}})
            QCOMPARE(callZab(words).code, 2);
        const Called r = callZab({"check", fileWith(m_dir, "servers 99\n", "bad.lab"), m_dir.filePath("none.lab"),
                                  fileWith(m_dir, "servers 3\nexpect leader\n")});
        QVERIFY2(
            r.code == 2 && r.err.contains("bad.lab:1:9") && r.err.contains("none.lab") && r.out.contains("own.lab:2:1"),
            qPrintable(r.out + r.err));
    }

    void runTellsOptionsAndJudgesThem() {
        const Called good = callZab({"run", fileWith(m_dir, kQuestion)});
        QCOMPARE(good.code, 0);
        QVERIFY(QRegularExpression("Who will be the leader\\?\n +1\\) The first\n +2\\) The last\n")
                    .match(good.out)
                    .hasMatch());
        QVERIFY(QRegularExpression("S3 leads\\.\n +Correct: 2\\) The last\n +Wrong: 1\\) The first.*Age wins")
                    .match(good.out)
                    .hasMatch());
        QVERIFY(callZab({"run", fileWith(m_dir, kQuestion)}, "zh_CN.UTF-8").out.contains("2) 最后一台"));
        const Called broken =
            callZab({"run", fileWith(m_dir, QByteArray(kQuestion).replace("holds leader S3", "holds leader S2"))});
        QVERIFY(broken.code == 1 && broken.err.contains(":2:1: ") && !broken.out.contains("The first"));
    }

private:
    QTemporaryDir m_dir;
};

QTEST_GUILESS_MAIN(TestZabCheck)
#include "tst_zab_check.moc"
