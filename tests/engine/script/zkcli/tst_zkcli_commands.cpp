// SPDX-License-Identifier: GPL-3.0-or-later
// zkCli commands on a simulated ensemble: what they send, what they print, and how faults end them.
#include "engine/script/zkcli/input.h"
#include "engine/script/zkcli/shell_line.h"
#include "engine/script/zkcli/terminal.h"
#include "engine/script/zkcli/typing.h"
#include "engine/simulator/lab/lab.h"

#include <QtTest>

using namespace zab;

class TestZkCliCommands : public QObject {
    Q_OBJECT

    void perform(const Statement& statement) {
        const EventId first = m_lab->trace().size();
        bool failed = false;
        QCOMPARE(QString::fromStdString(english(carryOut(statement, *m_lab, failed))), "");
        const ClusterView view = m_lab->view();
        for (EventId id = first; id < m_lab->trace().size(); ++id)
            m_terminal.observe(m_lab->trace().at(id), m_lab->trace(), view);
    }
    void lab(std::initializer_list<const char*> lines) {
        for (const char* line : lines) perform(std::get<Statement>(parseLine(line, m_lab->scenario())));
    }
    static zkcli::Invocation parsed(std::string_view line) {
        return zkcli::parseInvocation(line).value_or(zkcli::Invocation());
    }
    void start(const std::string& line, int client = 1) {
        m_terminal.begin(parsed(line), {ClientId{client}, ServerId{client}, {}}, m_lab->view());
        if (const auto statement = m_terminal.next(m_lab->view())) perform(*statement);
    }
    QString finish() {
        while (const auto statement = m_terminal.next(m_lab->view())) perform(*statement);
        QStringList lines;
        for (const zkcli::Printed& printed : m_terminal.takeOutput())
            lines << QString::fromStdString(english(printed.text));
        return lines.join('\n');
    }
    /// Returns the output of the last command.
    QString enter(const char* text, int client = 1) {
        QString output;
        for (const std::string& line : zkcli::commandLines(text)) {
            start(line, client);
            output = finish();
        }
        return output;
    }
    static QString watched(const QString& rest) { return "WATCHER::\nWatchedEvent state:SyncConnected type:" + rest; }

    std::unique_ptr<Lab> m_lab;
    zkcli::Terminal m_terminal;

private slots:
    void init() {
        m_lab = std::make_unique<Lab>(std::get<Script>(parseScript("servers 3", {})).scenario);
        m_terminal = {};
        lab({"start all", "run until quiet"});
        QVERIFY(enter("create /a one").endsWith(watched("None path:null\nCreated /a")));
    }

    void flagsAndOldFormsBecomeRequests() {
        const std::pair<const char*, const char*> cases[] = {
            {"ls -sw /a", "children2 /a watch"},
            {"ls2 /a", "children2 /a"},
            {"ls /a true", "children /a watch"},
            {"get /a watch", "get /a watch"},
            {"stat\u3000–w\u00a0/a", "exists /a watch"},
            {"create -e -s /a/ 'x y'", "create /a/ \"x y\" ephemeral sequential"},
            {"create -c /c # a comment", "create /c null container"},
            {"create -t 50 /t #fff", "create /t \"#fff\" ttl 50ms"},
            {"set /a x 3", "set /a \"x\" version 3"},
            {"set -v3 /a -- -x", "set /a \"-x\" version 3"},
            {"delete /a 0", "delete /a version 0"},
            {"delete /a -v -1", "delete /a"},
            {"addWatch /a", "watch /a recursive"},
            {"addWatch -m PERSISTENT /a", "watch /a persistent"},
            {"removewatches /a -c", "unwatch /a children"},
        };
        for (const auto& [line, request] : cases)
            QCOMPARE(QString::fromStdString(formatCommand(ClientCall{ClientId{1}, parsed(line).request})).mid(3),
                     request);
    }
    void aRequestHasTheLineThatGivesIt() {
        for (const char* line : {"create /a", "create -s -e /a/ \"x y\"", "create -c /c \"\"", "create -t 50 /t x",
                                 "create /a x world:anyone:r", "set -v 3 /a 'say \"x\"'", "delete -v 0 /a", "get -w /a",
                                 "stat /a", "ls -w /", "sync /"})
            QCOMPARE(QString::fromStdString(zkcli::lineOf(ClientCall{ClientId{1}, parsed(line).request})), line);
        QVERIFY(zkcli::lineOf(ClientCall{ClientId{1}, {OpCode::SetData, "/a", false, "both ' and \" quotes"}}).empty());
        QVERIFY(!zkcli::means(parsed("deleteall /a"), ClientCall{ClientId{1}, parsed("delete /a").request}));
    }
    void otherWordsForACommandGetASuggestion() {
        const std::pair<const char*, const char*> cases[] = {
            {"getData /a", "get /a"},
            {"read /a", "get /a"},
            {"exists /a", "stat /a"},
            {"getChildren(/a) + watch", "ls -w /a"},
            {"setData(/a, \"x y\") if version 2", "set -v 2 /a \"x y\""},
            {"create /price = 10", "create /price 10"},
            {"create /c \"x\" ephemeral", "create -e /c x"},
            {"craete /a", "create /a"},
            {"set /a =", ""},
            {"get /a watch", ""},
            {"ls2 /a", ""},
            {"rmr /a", ""},
            {"start S9", ""},
            {"C1 get /a", ""},
            {"(/)", ""},
            {"", ""},
        };
        for (const auto& [line, meant] : cases) QCOMPARE(QString::fromStdString(zkcli::suggestionFor(line)), meant);
    }
    void labLinesAreNotZkCli() {
        for (const char* line : {"C1 get /a", "crash S1", "set reconfigEnabled yes", "say \"zkCli.sh\"", ""})
            QVERIFY2(!zkcli::parseInvocation(line), line);
    }
    void resultsAndErrorsUseZkClisWords() {
        const std::pair<const char*, const char*> cases[] = {
            {"ls /", "[a, zookeeper]"},
            {"get /a", "one"},
            {"create /a", "Node already exists: /a"},
            {"create -s /a/n", "Created /a/n0000000000"},
            {"get /a/n0000000000", "null"},
            {"delete /a", "Node not empty: /a"},
            {"set -v 4 /a x", "version No is not valid : /a"},
            {"set /a x", ""},
            {"stat /b", "Node does not exist: /b"},
            {"sync /", "Sync is OK"},
            {"getAcl /a", "'world,'anyone\n: cdrwa"},
            {"LS /", "The real zkCli accepts only the spelling 'ls'.\n[a, zookeeper]"},
            {"  12. [zk: h 1] get /a", "x"},
            {"get", "get [-s] [-w] path"},
            {"get a", "Path must start with / character"},
            {"removewatches /a", "KeeperErrorCode = No such watcher for /a"},
            {"redo 2", "This repeats: get /a\nx"},
            {"redo 99", "Command index out of range"},
            {"[zk: h 1] cd /", "Command not found: cd"},
        };
        for (const auto& [line, output] : cases) QCOMPARE(enter(line), output);
    }
    void aStatHasZkClisFormat() {
        QVERIFY(enter("get -s /a").startsWith("one\ncZxid = 0x100000002\nctime = Thu Jan 01 00:00:0"));
        QVERIFY(
            enter("set -s /a four")
                .endsWith("dataVersion = 1\naclVersion = 0\nephemeralOwner = 0x0\ndataLength = 4\nnumChildren = 0"));
        Stat stat;
        stat.mtime = 1'709'251'199'000;
        QVERIFY(QString::fromStdString(zkcli::statText(stat)).contains("mtime = Thu Feb 29 23:59:59 UTC 2024"));
    }
    void recursiveCommandsSendRequests() {
        QCOMPARE(enter("create /a/z\ncreate /a/b\ncreate /a/b/c\nls -R /a"), "/a\n/a/b\n/a/z\n/a/b/c");
        QCOMPARE(enter("setAcl -R /a/b world:anyone:ra\ngetAcl /a/b/c"), "'world,'anyone\n: ra");
        QCOMPARE(enter("rmr /a"), "Failed to delete some node(s) in the subtree!");
        QCOMPARE(enter("setAcl /a/b world:anyone:rd\ndeleteall /a -b 2"), "");
        QCOMPARE(formatCommand(m_lab->commands().back().command), "C1 multi delete /a/b | delete /a");
        QCOMPARE(enter("ls /"), "[zookeeper]");
    }
    void eachClientHasItsOwnIdentityAndWatches() {
        enter("addauth digest ann:secret\nsetAcl /a auth::rw\nget -w /a");
        QVERIFY(enter("get /a", 2).endsWith("Insufficient permission : /a"));
        QCOMPARE(enter("addauth digest ann:secret\nset /a two", 2),
                 "C1 prints:\n" + watched("NodeDataChanged path:/a"));
        QCOMPARE(enter("addWatch /a\nprintwatches off\nset /a three"), "");
        QVERIFY(enter("addauth nothing x", 2).contains("state:AuthFailed"));
    }
    void sessionsEndAndBegin() {
        QVERIFY(enter("create -e /e\nclose").contains("state:Closed"));
        QVERIFY(enter("ls /").startsWith("Not connected"));
        QCOMPARE(enter("connect localhost:2182\nls /"), "[a, zookeeper]");
        lab({"expect C1 at S2"});
        QVERIFY(enter("create -e /e\nquit\nls /").endsWith("[a, zookeeper]"));
    }
    void aReadShowsWhatItsServerReplied() {
        enter("get /a", 2);
        lab({"cut S2"});
        enter("set /a two");
        QVERIFY(enter("get /a", 2).endsWith("\none"));
    }
    void otherRepliesAreNotMistakenForIt() {
        lab({"C1 get /zookeeper", "C1 load outstanding 5 bytes 1 total 200"});
        QCOMPARE(enter("get /a"), "one");
    }
    void faultsEndACommand() {
        start("set /a two");
        lab({"C1 crash"});
        QVERIFY(finish().startsWith("C1 has crashed."));
        enter("connect");
        lab({"freeze C1"});
        QCOMPARE(enter("ls /"), "C1 is frozen.");
        lab({"thaw C1", "cut C1"});
        QVERIFY(enter("ls /").startsWith("KeeperErrorCode = ConnectionLoss for /"));
        lab({"crash S1", "crash S3", "run 1s"});
        QVERIFY(enter("ls /", 2).contains("ConnectionLoss"));
    }
    void anInterruptedCommandSendsNoMoreButPrintsItsReply() {
        for (const char* line : {"deleteall /a", "get /a"}) {
            start(line);
            m_terminal.interrupt(m_lab->view());
            lab({"run 1s"});
        }
        QVERIFY(finish().endsWith("Continue the run to see the result.\none"));
    }
    void aTranscriptKeepsOnlyItsCommands() {
        const auto lines = zkcli::commandLines(
            "Start zkCli.sh\n[zk: h:1(CONNECTED) 0] help\nquit\nls path\n"
            "[zkshell: 1]\nquit\n$ bin/zkCli.sh -server h\ncrash S1");
        QCOMPARE(lines, zkcli::Words({"[zk: h:1(CONNECTED) 0] help", "quit", "$ bin/zkCli.sh -server h"}));
    }
    void pathsComplete() {
        enter("create /a/北京\ncreate /a/化学");
        const DataTree tree = m_lab->view().servers.front().tree;
        QCOMPARE(zkcli::completePath("ls /zoo", tree).addition, "keeper");
        QCOMPARE(zkcli::completePath("ls /a", tree).addition, "/");
        QCOMPARE(zkcli::completePath("ls /a/", tree).addition, "");  // the names share two bytes, but no character
        QCOMPARE(zkcli::completePath("ls /a/", tree).choices.size(), 2U);
        QVERIFY(zkcli::completePath("ls /none/", tree).choices.empty());
    }
    void aShellLineNamesItsServer() {
        const std::pair<const char*, int> lines[] = {
            {"./bin/zkServer.sh start conf/zoo2.cfg", 2},
            {"$ sudo zk3/bin/zkServer.sh stop", 3},
            {"# /opt/zookeeper-3.4.14/bin/zkServer.sh status ../conf/zoo-1.cfg", 1},
            {"/opt/zookeeper-3.8.1/bin/zkServer.sh status", 0},
            {"[root@zk2 bin]# ./zkServer.sh restart", 2},
            {"D:\\zookeeper-2183\\bin>zkServer.cmd", 3},
            {"zkServer.sh --config conf2 start", 2},
            {"zkServer.sh start zoo9.cfg S3", 3},
            {"zkServer.sh start zoo9.cfg", 0},
            {"echo stat|nc -w 1 127.0.0.1 2182|grep Mode", 2},
            {"echo ruok | nc zk3 2181", 3},
            {"echo ruok | nc 192.168.0.2 2181", 0}};
        for (const auto& [text, server] : lines) {
            const auto line = zkcli::parseShellLine(text);
            QVERIFY2(line && line->kind != zkcli::ShellLine::Kind::Usage, text);
            QVERIFY2(zkcli::serverOf(*line, {}, 3) == ServerId{server}, text);
        }
        for (const char* text :
             {"create /a zkServer.sh", "Now run zkServer.sh start", "say \"zkServer.sh\"", "echo hi"})
            QVERIFY2(!zkcli::parseShellLine(text), text);
    }
    void aShellLineInAFileNamesOurCommand() {
        for (const std::string line :
             {"zkServer.sh status", "./bin/zkServer.sh start", "echo stat | nc localhost 2181"})
            QVERIFY(english(std::get<ScriptError>(parseScript("servers 3\n" + line, {})).message).find("'start S1'") !=
                    std::string::npos);
    }
    void oneAddressKeepsToItsServer() {
        enter("zkCli.sh -server localhost:2182", 2);
        lab({"crash S2", "run 5s"});
        QVERIFY(enter("ls /", 2).contains("C2 has only the address of S2"));
        lab({"start S2", "run 3s"});
        QVERIFY(enter("ls /", 2).endsWith("[a, zookeeper]"));
    }
    void aFailedReconfigSaysWhatItNeeds() { QVERIFY(enter("reconfig -remove 3").contains("has reconfigEnabled off")); }

    void aServerCommandRunsBehindAnyPrompt() {
        const std::pair<const char*, int> lines[] = {
            {"$ docker exec zoo5 zkServer.sh stop", 5},
            {"me@host1:~$ sudo docker compose exec -T zoo2 bash -c \"bin/zkServer.sh stop\"", 2},
            {"docker exec -it zoo3 sh -c 'echo srvr | nc localhost 2181'", 3},
            {"➜  bin git:(main) ./zkServer.sh stop ../conf/zoo4.cfg", 4},
            {"［root@zk2 bin］＃ ./zkServer.sh stop", 2},
            {"root@zk3：/opt＃./zkServer.sh stop", 3},
            {"root@zk1 ~ # zkServer.sh stop", 1},
            {"root@3f9a1c27d4b6:/opt/zookeeper# zkServer.sh start", 0},
            {"kubectl exec zk-1 -- zkServer.sh stop", 0}};
        for (const auto& [line, server] : lines) {
            const std::optional<zkcli::ShellLine> parsed = zkcli::parseShellLine(line);
            QVERIFY2(parsed && parsed->number.value_or(0) == server, line);
        }
        for (const char* line :
             {"Then run zkServer.sh stop", "create /a 1 # zkServer.sh stop", "set /a docker zkServer.sh"})
            QVERIFY2(!zkcli::parseShellLine(line), line);
    }

    void skippedCommandsAreNamedButOutputIsNot() {
        const char* text =
            "$ kill -9 4205\n【zk：localhost:2181(CONNECTED) 0】 ls /\n[zookeeper]\nNow zkServer.sh stop\n";
        QCOMPARE(zkcli::commandLines(text).size(), 1U);
        QVERIFY(zkcli::skippedLines(text) == zkcli::Words({"$ kill -9 4205", "Now zkServer.sh stop"}));
    }
};

QTEST_APPLESS_MAIN(TestZkCliCommands)
#include "tst_zkcli_commands.moc"
