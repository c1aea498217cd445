// SPDX-License-Identifier: GPL-3.0-or-later
// These limits of zab serve are hard to reach from outside. tests/clients has all its other tests.
#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/serving.h"
#include "engine/zookeeper/server/protocol.h"
#include "tests/engine/script_of.h"

#include <QFile>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace zab;
using namespace zab::tests;

namespace {

/// Stands in for zab serve on a computer that the test can make too busy to run the simulator.
struct BusyGatewayHost {
    Lab lab{scriptOf("servers 3\n").scenario};
    bool isBusy = false;
    int requests = 0;
    Gateway gateway{onFreePorts(),
                    {[this]() -> const World& { return lab.world(); },
                     [this](const Command& command) { execute(command); }, [this] { return settle(); }}};

    BusyGatewayHost() {
        lab.setTap([this](const PendingInput& packet) { gateway.deliver(packet); });
        lab.execute(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}});
        runFor(sec(2));
    }

    static GatewayOptions onFreePorts() {
        GatewayOptions options;
        options.firstPort = 0;
        return options;
    }

    void execute(const Command& command) {
        if (std::holds_alternative<RealSend>(command)) ++requests;
        lab.execute(command);
    }

    void runFor(SimTime time) {
        const SimTime until = lab.world().now() + time;
        while (lab.nextDue() <= until) lab.stepInput();
    }

    bool settle() {
        if (!isBusy) runFor(msec(100));
        return !isBusy;
    }

    /// Returns how many requests the simulator has received so far.
    int takeTurn() {
        gateway.feed();
        gateway.flush();
        return requests;
    }
};

class TestServing : public QObject {
    Q_OBJECT
private slots:
    void requestsWaitInTheirSocketWhileTheSimulatorIsBehind() {
        constexpr int kHangMs = 60'000;
        BusyGatewayHost host;
        QVERIFY(host.gateway.open(3).empty());
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, static_cast<quint16>(host.gateway.state().options.firstPort));
        const std::string handshake = juteOf(0, std::int64_t{0}, 30'000, std::int64_t{0}, std::string(16, '\0'));
        client.write(QByteArray::fromStdString(juteOf(handshake)));
        QVERIFY(QTest::qWaitFor([&] { return host.takeTurn() == 0 && client.bytesAvailable() > 0; }, kHangMs));

        host.isBusy = true;
        std::string syncs;
        for (int xid = 1; xid <= 100; ++xid) syncs += juteOf(juteOf(xid, OpCode::Sync, std::string("/")));
        client.write(QByteArray::fromStdString(syncs));
        QVERIFY(QTest::qWaitFor([&] { return host.takeTurn() >= 16; }, kHangMs));
        QCOMPARE(host.takeTurn(), 16);

        host.isBusy = false;
        QVERIFY(QTest::qWaitFor([&] { return host.takeTurn() == 100; }, kHangMs));
    }

    void aFullRecordEndsAtAWholeLineAndServingContinues() {
        for (const bool limitsBytes : {false, true}) {
            const QTemporaryDir folder;
            ServingOptions options;
            options.script = scriptOf("servers 3\n");
            options.gateway.firstPort = 0;
            options.record = folder.filePath("record.lab");
            if (limitsBytes) options.mostRecordBytes = 1000;
            else options.mostRecordCommands = 5;
            std::vector<Phrase> warnings;
            Serving serving(options);
            connect(&serving, &Serving::warns, [&warnings](const Phrase& what) { warnings.push_back(what); });
            QVERIFY(serving.start().empty());
            for (int i = 0; i < 100; ++i) QVERIFY(serving.execute(FreezeServer{ServerId{1}, i % 2 == 0}).empty());
            QVERIFY(serving.finish().empty());
            QVERIFY(warnings == std::vector<Phrase>{say::recordIsFull});
            QFile file(options.record);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray text = file.readAll();
            QVERIFY(text.endsWith('\n'));
            QVERIFY(!scriptOf(text.toStdString()).statements.empty());
            const qsizetype commands = text.count("\nat ");
            QVERIFY2(limitsBytes ? text.size() > 900 && text.size() <= 1000 : commands == 5, text.constData());
        }
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestServing)
#include "tst_serving.moc"
