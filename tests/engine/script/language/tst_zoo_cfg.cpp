// SPDX-License-Identifier: GPL-3.0-or-later
// A zoo.cfg is read as Java and QuorumPeerConfig read it, and its servers keep their ids.
#include "engine/core/base/prng.h"
#include "engine/runs/compare/recast.h"
#include "engine/runs/document/document.h"
#include "engine/script/language/properties.h"
#include "engine/script/player/played_run.h"
#include "engine/teaching/lesson_check/claims.h"
#include "engine/teaching/quiz/quiz.h"

#include <QRegularExpression>
#include <QTest>

using namespace zab;

namespace {

const char* const kCfgHead = "dataDir=/data\ntickTime=2000\ninitLimit=10\nsyncLimit=5\n";
const char* const kCfgServers = "server.0=a:2888:3888;2181\nserver.7=b:2888:3888\nserver.1001=c:2888:3888\n";

std::variant<Script, ScriptError> readCfg(const std::string& text, const std::string& file = "zoo.cfg") {
    return parseScript(text, file, {}, [](const std::string& path) {
        return path == "/conf/list" ? std::optional<std::string>(kCfgServers) : std::nullopt;
    });
}

/// The line `servers` and what differs from the defaults, on one line; or the error.
QString cfgMeaning(const std::string& text, const std::string& file = "zoo.cfg") {
    const auto parsed = readCfg(text, file);
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return QString::fromStdString(error->text());
    const std::string setup = withoutDefaults(formatScript(std::get<Script>(parsed).scenario, {}, {}));
    return QString::fromStdString(setup).trimmed().section('\n', 1).replace('\n', "; ");
}

QString cfgWarnings(const std::string& text, const std::string& file = "zoo.cfg") {
    const Script script = std::get<Script>(readCfg(text, file));
    QStringList all;
    for (const ScriptError& warning : script.warnings) all << QString::fromStdString(warning.text());
    return all.join('\n');
}

/// Writes properties in any of the ways that mean the same to Java.
class PropertySpeller {
public:
    explicit PropertySpeller(std::uint64_t seed) : m_random(seed) {}

    std::string anyText(std::uint64_t least) {
        std::string text;
        for (std::uint64_t n = least + m_random.next() % 8; n > 0; --n)
            text += pick({"a", "u", "0", ".", "=", ":", " ", "\t", "\n", "\\", "#", "!", "\"", "'", ";"});
        return text;
    }
    std::string line(const std::string& key, const std::string& value) {
        std::string out = pick({"", "", "\n", " \t\r\n", "# a comment \\\n", " ! it's one, too\r"});
        out += pick({"", " ", "\f\t"});
        out += escaped(key);
        out += pick({"=", ":", " ", "\t= ", " : "});
        out += escaped(value);
        return out + pick({"\n", "\r", "\r\n"});
    }

private:
    std::string pick(std::initializer_list<const char*> all) { return all.begin()[m_random.next() % all.size()]; }
    std::string escaped(const std::string& text) {
        std::string out;
        for (const char c : text) {
            if (m_random.next() % 10 == 0) out += pick({"\\\n", "\\\r\n  ", "\\\r\t"});
            if (m_random.next() % 10 == 0) out += QString::asprintf("\\u%04X", c).toStdString();
            else if (c == '\n') out += "\\n";
            else if (std::string_view("=: \t\\#!").find(c) != std::string_view::npos) out += {'\\', c};
            else out += c;
        }
        return out;
    }

    Prng m_random;
};

PlayedRun playedWithIds(const std::string& statements) {
    PlayedRun run(std::get<Script>(readCfg(kCfgServers + statements, "ids.lab")));
    if (!run.player.play()) qFatal("%s", english(run.player.problem()).c_str());
    return run;
}

bool namesARank(const std::string& text) {
    static const QRegularExpression rank("\\bS[1-3]\\b");
    return QString::fromStdString(text).contains(rank);
}

}  // namespace

class TestZooCfg : public QObject {
    Q_OBJECT

private slots:
    void anySpellingGivesTheSameProperties() {
        for (std::uint64_t seed = 1; seed <= 3000; ++seed) {
            PropertySpeller speller(seed);
            std::vector<std::pair<std::string, std::string>> meant, read;
            std::string text;
            for (int i = 0; i < 4; ++i) {
                std::string key = speller.anyText(1);
                meant.emplace_back(std::move(key), speller.anyText(0));
                text += speller.line(meant.back().first, meant.back().second);
            }
            for (const script::JavaProperty& one : script::readProperties(text)) read.emplace_back(one.key, one.value);
            QVERIFY2(read == meant, qPrintable(QString("seed %1:\n%2").arg(seed).arg(text.c_str())));
        }
    }

    void oddValuesForServeMeanWhatTheyMeanToZooKeeper() {
        const std::string text = std::string(kCfgHead) + "forceSync=false\nmaxClientCnxns=-1\n";
        const Script script = std::get<Script>(readCfg(text));
        QCOMPARE(script.serveSettings.at("forceSync"), "yes");
        QCOMPARE(script.serveSettings.at("maxClientCnxns"), "0");
        QVERIFY(cfgWarnings(text).contains("forceSync"));
    }

    void theLargestSessionTimeoutMeansNoLimit() {
        const QString meaning = cfgMeaning(std::string(kCfgHead) + "maxSessionTimeout=2147483647\n");
        QVERIFY2(meaning.contains("maxSessionTimeout 1000000s"), qPrintable(meaning));
    }

    void anySpellingGivesTheSameEnsemble() {
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            PropertySpeller speller(seed);
            std::string text = speller.line("tickTime", "overridden");
            for (const auto& [key, value] : {std::pair{"dataDir", "C:\\zk"},
                                             {"server.5", "[::1]:1:2;[::]:3"},
                                             {"tickTime", "500"},
                                             {"server.0", "a:1:2:participant"},
                                             {"server.9", "b:1:2:OBSERVER"}})
                text += speller.line(key, value);
            QVERIFY2(cfgMeaning(text) == "servers S0 S5 S9; observers S9; tick 500ms", text.c_str());
        }
    }

    void theServersAreThoseOfTheFile() {
        const std::string head = kCfgHead;
        QCOMPARE(cfgMeaning("clientPort=2181\n# \xd6\xd0\n"), "servers 1; tick 3s");
        QCOMPARE(cfgMeaning("clientPort=2181\ntickTime=500 # \xd6\xd0\n"), "servers 1; tick 500ms");
        QCOMPARE(cfgMeaning(head + "server.1=a:1:2\nserver.2=b:1:2|c:1:2\n"), "servers 2");
        QCOMPARE(cfgMeaning(head + "dynamicConfigFile=/conf/list"), "servers S0 S7 S1001");
        QCOMPARE(cfgMeaning(head + "server.9223372036854775806=a:1:2\nserver.-5=b:1:2"),
                 "servers S-5 S9223372036854775806");
        QCOMPARE(cfgMeaning(head + kCfgServers + "group.0=0:7\ngroup.99=1001\nweight.7=5000"),
                 "servers S0 S7 S1001; group 1 S0 S7; group 2 S1001; weights S7=5000");
        QVERIFY(cfgMeaning(head + "dynamicConfigFile=/conf/gone")
                    .startsWith("zoo.cfg:5:19: cannot read the dynamicConfigFile 'gone'"));
        QVERIFY(cfgMeaning(head + kCfgServers + "group.1=0:7:8").endsWith("there is no server.8 line"));
        QVERIFY(cfgMeaning(head + kCfgServers + "group.1=0:7").contains("S1001 is not in a group"));
        QVERIFY(cfgMeaning(head + "server.-1=a:1:2").contains("expected a server id"));
    }

    void warnings_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("part");
        const auto row = [](const char* line, const char* part) { QTest::newRow(line) << line << part; };
        row("digest.enabled=TRUE", "");
        row("ssl.keyStore.password=a'b;c", "");
        row("leaderServes=no", "does not simulate leaderServes");
        row("electionAlg=0", "would reject");
        row("forceSync=no", "only zab serve");
        row("made.up some'thing", "does not recognize the setting 'made.up'");
        row("snapcount=5", "use snapCount instead");
        row("maxTimeToWaitForEpoch=2000", "use leader.maxTimeToWaitForEpoch instead");
        row("zookeeper.snapCount=5", "use snapCount instead");
        row("jute.maxbuffer=4096", "--set");
        row("snapCount=5 # few", "uses snapCount=100000");
        row("snapCount=1", "does not simulate this value");
        row("maxClientCnxns=60 # each", "a comment after a value");
        row("clientPort=none", "'none' is not a valid value");
        row("dataLogDir=C:\\users", "four hexadecimal digits");
        row("dynamicConfigFile=/conf/list", "also names a dynamicConfigFile");
        row("weight.3=1\ngroup.1=0:7:1001", "does not refer to a voter");
    }
    void warnings() {
        QFETCH(QString, line);
        QFETCH(QString, part);
        const std::string text = kCfgHead + std::string(kCfgServers) + line.toStdString();
        const QString told = cfgWarnings(text);
        QVERIFY2(part.isEmpty() ? told.isEmpty() : told.startsWith("zoo.cfg:8:") && told.contains(part),
                 qPrintable(told));
        if (!line.contains("group")) QCOMPARE(cfgMeaning(text), "servers S0 S7 S1001");
    }

    void yamlIsNamedAsSuch() {
        const std::string compose =
            "services:\n  a:\n    environment:\n      ZOO_SERVERS: server.1=a:1:2;3 server.2=b:1:2;3\n";
        const std::string map = "---\napiVersion: v1\ndata:\n  zoo.cfg: |\n    dataDir=/d\n";
        for (const std::string& text :
             {compose, "version: \"3\"\n" + compose, "version: '3.1'\n" + compose, "version: 3\n" + compose, map})
            for (const char* file : {"stack.YML", "-"}) {
                const auto parsed = parseDocument(text, file);
                const auto* error = std::get_if<ScriptError>(&parsed);
                QVERIFY2(error && QString::fromStdString(error->text()).contains("needs a zoo.cfg"), text.c_str());
            }
        QVERIFY(cfgWarnings("zookeeper:\n  clientPort: 2181\n", "values.yaml").contains("needs a zoo.cfg"));
        QVERIFY(!cfgMeaning(compose, "a.lab").contains("YAML"));
    }

    void serversOnOneHostNeedDifferentPorts() {
        const std::string first = std::string(kCfgHead) + "server.1=127.0.0.1:2888:3888;2181\nserver.2=";
        for (const char* second : {"127.0.0.1:2888:3888", "LocalHost:2889:2888"}) {
            const QString told = cfgWarnings(first + second);
            QVERIFY2(told.startsWith("zoo.cfg:6:") && told.contains("'server.1' already uses port 2888") &&
                         !told.contains('\n'),
                     qPrintable(told));
        }
        for (const char* second : {"127.0.0.1:2889:3889", "127.0.0.2:2888:3888"})
            QCOMPARE(cfgWarnings(first + second), "");
    }

    void aNoteAfterAValueIsPartOfIt() {
        for (const char* line :
             {"tickTime=2000 (two seconds)", "initLimit=10 // ticks", "syncLimit=5\uff08ticks\uff09"}) {
            const QString told = cfgMeaning(std::string(kCfgHead) + line);
            QVERIFY2(told.contains("would reject this file: a comment after a value"), qPrintable(told));
        }
        QVERIFY(cfgMeaning("tickTime=2000 or so").endsWith("'2000 or so' is not a valid value for tickTime"));
        QVERIFY(cfgMeaning("tickTime=$(TICK)").endsWith("'$(TICK)' is not a valid value for tickTime"));
        // ZooKeeper reads this key as a system property, and so it starts all the same.
        const QString loose = cfgWarnings(std::string(kCfgHead) + "snapCount=5 (few)");
        QVERIFY2(loose.contains("uses snapCount=100000") && !loose.contains("reject"), qPrintable(loose));
    }

    void linesInALabFileKeepTheirFreedom() {
        const auto meaning = [](const std::string& text) { return cfgMeaning(text + "\nstart all", "a.lab"); };
        QCOMPARE(meaning("servers 3\nTICKTIME = 1s # short\njute.maxbuffer=4096"),
                 "servers 3; tick 1s; set jute.maxbuffer 4096");
        QCOMPARE(meaning("1. server.1\uff1da\uff1a1\uff1a2\n2. server.2=b\\:1:2 # two"), "servers 2");
        QCOMPARE(meaning("dataDir=C:\\zk\\\nserver.1=a:1:2\nserver.2=b:\\\n  1:2"), "servers 2");
        QCOMPARE(meaning("! alone\ndataDir=/data"), "servers 1; tick 3s");
        QCOMPARE(meaning("servers=2\nseed=4\nsede=5"), "servers 2; seed 4");
        QVERIFY(meaning("servers 3\nstrat all").contains("found 'strat'"));
        QVERIFY(meaning("servers 3\nserver.0=a:1:2").contains("name different servers"));
    }

    void aSavedDocumentNeedsNoOtherFile() {
        const std::string head = kCfgHead, dynamic = "dynamicConfigFile=/conf/list\n";
        for (const std::string& text :
             {std::string("clientPort=1\njute.maxbuffer=4096"), head + dynamic,
              "a=it's\n" + dynamic + "start all\nbranch \"a\"\ntickTime=500\nbranch \"b\"\ncrash S0"}) {
            const Script read = std::get<Script>(readCfg(text));
            const Document saved =
                std::get<Document>(parseDocument(formatDocument(documentOf(read, text)), "saved.lab"));
            QVERIFY2(!saved.damage && isSameScript(*saved.futures.at(0).info.script, read), text.c_str());
        }
    }

    void aSavedDocumentKeepsCommentsInAnotherEncoding() {
        const std::string text = "# \xc8\xd5\xb1\xbe\nservers 3\nstart all # gr\xf6\xdf\n";
        const std::string saved = formatDocument(std::get<Document>(parseDocument(text, "own.lab")));
        const Document again = std::get<Document>(parseDocument(saved, "saved.lab"));
        QVERIFY(!again.damage);
        QVERIFY(formatDocument(again).find(text) != std::string::npos);
    }

    void aRunNamesServersByTheirIds() {
        PlayedRun run = playedWithIds(
            "reconfigEnabled=true\nDigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=\n"
            "disk S7 accepted 0 current 0\nstart all\nrun until leader S1001\nrun until quiet\nC1 connect S0 "
            "tracks-config\n"
            "C1 create /S0 \"S0\" ephemeral\nrun until C1 reply OK\ncut S0-S7\nheal all\nC1 auth digest "
            "\"super:test\"\n"
            "C1 reconfig remove S0\nrun 10s\nC1 get /S0\nrun until C1 reply OK\nzoo.cfg S7 voters S7 S1001\ncrash "
            "all\n");
        const MyIds& ids = run.lab.scenario().ensemble.myIds;
        for (EventId id = 0; id < run.lab.trace().size(); ++id) {
            const std::string json = toJson(run.lab.trace().at(id), run.lab.trace());
            QVERIFY2(!namesARank(json), json.c_str());
        }
        const std::string saved = run.player.document();
        QVERIFY2(!namesARank(saved), saved.c_str());
        PlayedRun again(std::get<Script>(parseScript(saved, "saved.lab")));
        QVERIFY(again.player.play());
        QCOMPARE(again.lab.trace().digest(), run.lab.trace().digest());
        QCOMPARE(ids.inLines("cut S1-S3\nC1 set /S1-S2 \"S1 \\\" S2\" S2"),
                 std::string("cut S0-S1001\nC1 set /S1-S2 \"S1 \\\" S2\" S7"));
    }

    void idsWithTheSameLowByteMakeDifferentSessions() {
        PlayedRun run(std::get<Script>(parseScript(
            "servers S0 S256\nstart all\nrun until quiet\nC1 connect S0\nC2 connect S256\nrun 1s", "a.lab")));
        QVERIFY(run.player.play());
        const SessionId one = run.lab.world().clients()[0]->client.lastSession(),
                        two = run.lab.world().clients()[1]->client.lastSession();
        QVERIFY(one && two && one != two);
        QCOMPARE(two.value >> 56, 0);
    }

    void lessonsUseTheIdsToo() {
        PlayedRun run = playedWithIds(
            "start all\nrun until leader\nC1 connect S0\nrun until quiet\ncrash S7\nstart S7\nrun until quiet");
        int asked = 0;
        for (int kind = 0; kind < static_cast<int>(QuizKind::Count_); ++kind) {
            const std::string lines = formatStatements(quizOf(run, static_cast<QuizKind>(kind), 1, english).statements);
            QVERIFY2(!namesARank(lines), lines.c_str());
            asked += lines.empty() ? 0 : 1;
        }
        QVERIFY(asked >= 5);
        QCOMPARE(claimsIn("S1001 leads.", run.lab.scenario().ensemble.myIds).back().who.value, 3);

        Script larger = run.player.script();
        QVERIFY(recast(larger, 4, ServerId{3}).empty());
        QCOMPARE(larger.statements.front().source, std::string("start S0 S7 S1001 S1002"));
    }
};

QTEST_APPLESS_MAIN(TestZooCfg)
#include "tst_zoo_cfg.moc"
