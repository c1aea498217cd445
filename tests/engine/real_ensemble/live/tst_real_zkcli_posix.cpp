// SPDX-License-Identifier: GPL-3.0-or-later
// The typed story prints what Debian's ZooKeeper prints, with one real zkCli for each client.
#include "engine/script/player/played_run.h"
#include "engine/script/zkcli/typing.h"
#include "engine/simulator/world/click.h"
#include "tests/engine/script_of.h"
#include "tests/waiting.h"

#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QtTest>

using namespace zab;

namespace {

constexpr const char* kJar = "/usr/share/java/zookeeper.jar";

class JavaProgram {
public:
    explicit JavaProgram(const QStringList& arguments) {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.start("java",
                        QStringList{"-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", kJar} + arguments);
    }
    ~JavaProgram() {
        m_process.kill();
        m_process.waitForFinished();
    }

    void enter(const std::string& line) { m_process.write(QByteArray::fromStdString(line + '\n')); }
    /// Returns the output up to and including the line that contains `last`.
    QString readUpTo(const char* last) {
        QString text;
        while (!text.contains(last) && (m_process.canReadLine() || m_process.waitForReadyRead(tests::kHangMs)))
            if (m_process.canReadLine()) text += m_process.readLine();
        return text;
    }
    /// The reply to a sync takes the same way as notifications, so all that are due come before it.
    QString readAllDue() {
        enter("sync /");
        return readUpTo("Sync is OK").remove("Sync is OK");
    }

private:
    QProcess m_process;
};

QString withoutIdsAndTimes(QString text) {
    text.replace(QRegularExpression("0x[1-9a-f][0-9a-f]*"), "ID");
    text.replace(QRegularExpression("time = .*"), "time");
    // ZabLab prints events as ZooKeeper 3.8 does. Debian 13 has 3.9, which adds their zxid.
    text.replace(QRegularExpression(R"((WatchedEvent .*) zxid: -?\d+)"), "\\1");
    return text.split('\n', Qt::SkipEmptyParts).join('\n');
}

QString printedBy(ClientId client, const zkcli::Transcript& transcript) {
    std::string text;
    for (const zkcli::Printed& printed : transcript.reply)
        if (client == transcript.client) text += english(printed.text) + '\n';
    for (const zkcli::Notification& notification : transcript.notifications)
        if (client == notification.client) text += notification.text + '\n';
    return QString::fromStdString(text);
}

/// Returns what the window shows at the caption after each request.
std::vector<zkcli::Transcript> transcriptsOf(const Script& story) {
    std::vector<zkcli::Transcript> transcripts;
    for (PlayedRun run(story); run.player.narrates();) {
        const Command* next = run.player.nextCommand();
        const bool isTyped = next && typistOf(*next);
        run.player.nextBeat();
        if (isTyped) transcripts.push_back(zkcli::lastTranscript(run.lab.trace(), run.lab.view()));
    }
    return transcripts;
}

}  // namespace

class TestRealZkCli : public QObject {
    Q_OBJECT

private slots:
    void theStoryGetsTheSameReplies() {
        if (!QFile::exists(kJar)) QSKIP("needs Debian's zookeeper");
        QFile file(ZAB_SOURCE_DIR "/resources/lessons/story-registry.lab");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const Script story = tests::scriptOf(file.readAll().toStdString());
        const std::vector<zkcli::Transcript> transcripts = transcriptsOf(story);
        QVERIFY(!transcripts.empty());
        QCOMPARE(std::ssize(transcripts), std::ranges::count_if(story.statements, [](const Statement& statement) {
                     const auto* command = std::get_if<Command>(&statement.what);
                     return command && typistOf(*command);
                 }));

        QTcpServer free;
        QVERIFY(free.listen(QHostAddress::LocalHost));
        const QString port = QString::number(free.serverPort());
        free.close();
        const QTemporaryDir folder;
        QFile config(folder.filePath("zoo.cfg"));
        QVERIFY(config.open(QIODevice::WriteOnly));
        QTextStream(&config) << "dataDir=" << folder.path() << "\nclientPortAddress=127.0.0.1\nclientPort=" << port
                             << "\nadmin.enableServer=false\npreAllocSize=64\nforceSync=no\n";
        config.close();
        const JavaProgram server({"org.apache.zookeeper.server.ZooKeeperServerMain", config.fileName()});

        std::map<ClientId, JavaProgram> shells;
        const QStringList zkCli{"org.apache.zookeeper.ZooKeeperMain", "-server", "127.0.0.1:" + port};
        for (const zkcli::Transcript& step : transcripts) shells.try_emplace(step.client, zkCli);
        for (auto& [client, shell] : shells) {
            QVERIFY(shell.readUpTo("SyncConnected").contains("SyncConnected"));
            shell.readAllDue();
        }
        for (const zkcli::Transcript& step : transcripts) {
            qInfo("C%d> %s", step.client.value, step.line.c_str());
            JavaProgram& typist = shells.at(step.client);
            typist.enter(step.line);
            const bool closes = step.line == "close";
            std::map<ClientId, QString> real{{step.client, closes ? typist.readUpTo("Closed") : typist.readAllDue()}};
            if (closes) shells.erase(step.client);
            for (auto& [client, shell] : shells) real[client] += shell.readAllDue();
            for (const auto& [client, text] : real)
                QCOMPARE(withoutIdsAndTimes(printedBy(client, step)), withoutIdsAndTimes(text));
        }
    }
};

QTEST_GUILESS_MAIN(TestRealZkCli)
#include "tst_real_zkcli_posix.moc"
