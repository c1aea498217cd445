// SPDX-License-Identifier: GPL-3.0-or-later
// Watching three servers of Debian's ZooKeeper on loopback, while kazoo clients contend for a lock and the leader dies.
#include "engine/zookeeper/wire/jute.h"
#include "tests/engine/real_ensemble/live/watching.h"

#include <QDirIterator>
#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>

using namespace zab;
using namespace zab::real;
using namespace zab::test;

namespace {

constexpr const char *kJar = "/usr/share/java/zookeeper.jar", *kPython = "/usr/bin/python3";

class RealServers {
public:
    QTemporaryDir folder;
    QString hosts;

    RealServers() {
        std::array<QTcpServer, 9> free;
        for (QTcpServer& one : free) one.listen(QHostAddress::LocalHost);
        const auto port = [&free](int id, int which) {
            return QString::number(free.at(3 * id - 3 + which).serverPort());
        };
        QString members;
        for (int id = 1; id <= 3; ++id) {
            members += QString("server.%1=127.0.0.1:%2:%3\n").arg(id).arg(port(id, 1), port(id, 2));
            hosts.prepend("127.0.0.1:" + port(id, 0) + (id > 1 ? "," : ""));
        }
        for (int id = 1; id <= 3; ++id) {
            QDir().mkpath(home(id));
            write(home(id) + "/myid", QString::number(id));
            write(home(id) + "/zoo.cfg",
                  "dataDir=" + home(id) + "\nclientPortAddress=127.0.0.1\nclientPort=" + port(id, 0) +
                      "\ntickTime=2000\ninitLimit=30\nsyncLimit=15\nadmin.enableServer=false\npreAllocSize=64\n"
                      "forceSync=no\n4lw.commands.whitelist=srvr,conf\n" +
                      members);
        }
    }
    ~RealServers() {
        for (int id = 1; id <= 3; ++id) kill(id);
    }
    void start(MyId id) {
        QProcess& server = m_servers.at(id - 1);
        server.setStandardOutputFile(QProcess::nullDevice()), server.setStandardErrorFile(QProcess::nullDevice());
        server.start("java", {"-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", kJar,
                              "org.apache.zookeeper.server.quorum.QuorumPeerMain", home(id) + "/zoo.cfg"});
    }
    void kill(MyId id) { m_servers.at(id - 1).kill(), m_servers.at(id - 1).waitForFinished(); }

    /// The operations of each session, in the transaction logs of all servers.
    std::map<std::int64_t, std::set<OpCode>> transactions() const {
        std::map<std::int64_t, std::set<OpCode>> all;
        for (QDirIterator logs(folder.path(), {"log.*"}, QDir::Files, QDirIterator::Subdirectories); logs.hasNext();) {
            QFile file(logs.next());
            const std::string bytes = file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
            JuteReader in(bytes);
            in.raw(16);
            for (std::string record; in.isGood();) {
                std::int64_t checksum = 0, session = 0, zxid = 0, time = 0;
                std::int32_t xid = 0;
                OpCode op = OpCode::None;
                in(checksum, record);
                in.raw(1);
                if (record.empty()) break;
                JuteReader header(record);
                header(session, xid, zxid, time, op);
                all[session].insert(op);
            }
        }
        return all;
    }

private:
    QString home(MyId id) const { return folder.filePath(QString::number(id)); }
    static void write(const QString& path, const QString& text) {
        QFile file(path);
        if (file.open(QIODevice::WriteOnly)) file.write(text.toUtf8());
    }

    std::array<QProcess, 3> m_servers;
};

/// The server that leads the newest epoch.
MyId leaderOf(const Watching& w) {
    for (auto o = w.seen.observations.rbegin(); o != w.seen.observations.rend(); ++o)
        if (o->what == Observed::Serving && o->state == ServerState::Leading) return o->server;
    return kNoServer;
}

}  // namespace

class TestRealEnsemble : public QObject {
    Q_OBJECT

private slots:
    void watchesALockThroughTheLeadersDeath() {
        if (!QFile::exists(kJar) || QProcess::execute(kPython, {"-c", "import kazoo"}) != 0)
            QSKIP("needs Debian's zookeeper and python3-kazoo");
        RealServers servers;
        for (int id = 1; id <= 3; ++id) servers.start(id);
        Watching w(servers.hosts, {.timeoutMs = 10'000});
        ZAB_EVENTUALLY(w.said("may not be its id") == 0 && leaderOf(w) != kNoServer && w.hasRead("/zookeeper"));

        QProcess clients;
        const auto stop = qScopeGuard([&clients] { clients.kill(), clients.waitForFinished(); });
        clients.start(kPython, {"-B", ZAB_SOURCE_DIR "/tests/engine/real_ensemble/live/contenders.py", servers.hosts});
        std::int64_t holder = 0;
        const auto nextHolder = [&] {
            return clients.canReadLine() && (holder = clients.readLine().trimmed().toLongLong());
        };
        const auto isShown = [&] {
            const std::vector<std::int64_t> line = w.line();
            return line.size() == 3 && line[0] == holder && line[1] < 0 && line[2] < 0;
        };
        ZAB_EVENTUALLY(nextHolder());
        ZAB_EVENTUALLY(isShown() && w.warns("An ACL denies reading /private.") && w.warns("mntr is not whitelisted"));
        QCOMPARE(w.view().recipes.at(0).path, "/app/jobs/nightly");

        const MyId first = leaderOf(w);
        const Epoch epoch = w.last(Observed::Serving, first).epoch;
        clients.write("\n");
        QVERIFY(clients.waitForBytesWritten());
        servers.kill(first);
        ZAB_EVENTUALLY(leaderOf(w) != first && w.last(Observed::Serving, leaderOf(w)).epoch > epoch);
        ZAB_EVENTUALLY(nextHolder());
        ZAB_EVENTUALLY(isShown());
        servers.start(first);
        ZAB_EVENTUALLY(w.last(Observed::Role, first).peer == leaderOf(w));
        clients.write("\n");
        ZAB_EVENTUALLY(nextHolder());
        ZAB_EVENTUALLY(isShown());

        std::set<std::int64_t> own;
        for (const Observation& o : w.seen.observations)
            if (o.text.ends_with("in a new session."))
                own.insert(std::stoll(o.evidence.lines.at(0)->text, nullptr, 16));
        QVERIFY(!own.empty());
        w.watcher.stop();
        ZAB_EVENTUALLY(std::ranges::all_of(own, [all = servers.transactions()](std::int64_t session) {
            return all.contains(session) && all.at(session) == std::set{OpCode::CreateSession, OpCode::CloseSession};
        }));
        QVERIFY(servers.transactions().at(holder).contains(OpCode::Create));
    }
};

QTEST_GUILESS_MAIN(TestRealEnsemble)
#include "tst_real_ensemble_posix.moc"
