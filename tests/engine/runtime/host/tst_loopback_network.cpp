// SPDX-License-Identifier: GPL-3.0-or-later
// A packet leaves its sender's node as a signal and reaches only its receiver's, and the run stays the same.
#include "engine/runtime/host/loopback_network.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::OwnPlayer;
using zab::tests::scriptOf;

namespace {

constexpr const char* kFailover = R"(
servers 5
start all
run until leader
run until quiet
C1 connect S1
run until quiet
C1 create /a "x"
run until commit
freeze S2
crash S5
run until leader
thaw S2
start S5
run 5s
)";

void playToEnd(OwnPlayer& player) {
    Unit unit = player.next();
    while (unit != Unit::Ended && unit != Unit::Failed) unit = player.next();
    QCOMPARE(unit, Unit::Ended);
}

/// How many packets went from the first actor to the second.
using PacketCounts = std::map<std::pair<ActorId, ActorId>, int>;

PacketCounts countEvents(const Trace& trace, EventKind kind) {
    PacketCounts counts;
    for (EventId id = 0; id < trace.size(); ++id) {
        const Event& event = trace.at(id);
        if (event.kind != kind) continue;
        if (kind == EventKind::PacketSent) ++counts[{event.actor, event.peer}];
        else ++counts[{event.peer, event.actor}];
    }
    return counts;
}

}  // namespace

class TestLoopbackNetwork : public QObject {
    Q_OBJECT

private slots:
    void signalsAndDirectCallsLeaveTheSameTrace() {
        for (const std::uint64_t seed : {1U, 2U, 3U, 4U}) {
            Script script = scriptOf(kFailover);
            script.scenario.seed = seed;
            script.scenario.network.lossPpm = 20'000;
            OwnPlayer direct(script), signaled(script);
            signaled.lab().useTransport<LoopbackNetwork>();
            playToEnd(direct);
            playToEnd(signaled);
            QVERIFY(direct.lab().trace().size() > 1000);
            QCOMPARE(signaled.lab().trace().digest(), direct.lab().trace().digest());
            QCOMPARE(signaled.lab().world().digest(), direct.lab().world().digest());
        }
    }

    void everyPacketLeavesItsSenderAndReachesOnlyItsReceiver() {
        OwnPlayer player(scriptOf("servers 3\nstart all\nrun until quiet\nC1 connect S1\nC1 create /a\nrun 5s\n"));
        auto& network = player.lab().useTransport<LoopbackNetwork>();
        PacketCounts left, arrived;
        for (const ActorId actor : std::vector<ActorId>{ServerId{1}, ServerId{2}, ServerId{3}, ClientId{1}}) {
            const LoopbackNetwork::Link& link = network.linkOf(actor);
            connect(link.node, &NetworkNode::sent, this, [&, actor](PendingInput& p) { ++left[{actor, p.to}]; });
            connect(link.port, &NetworkPort::arrived, this,
                    [&, actor](PendingInput& p) { ++arrived[{p.from, actor}]; });
        }
        playToEnd(player);

        // S1 also sends votes to servers that have not started yet, and these are lost.
        const PacketCounts sent = countEvents(player.lab().trace(), EventKind::PacketSent);
        const PacketCounts delivered = countEvents(player.lab().trace(), EventKind::PacketDelivered);
        QCOMPARE(sent.size(), std::size_t{8});
        QCOMPARE(left, sent);
        QCOMPARE(arrived, delivered);
    }

    void theNetworkSurvivesARewindAndIsNotCopied() {
        OwnPlayer player(scriptOf(kFailover));
        const LoopbackNetwork& network = player.lab().useTransport<LoopbackNetwork>();
        playToEnd(player);
        const Lab copy = player.lab();
        QCOMPARE(copy.world().transport(), nullptr);
        player.seek(0);
        QCOMPARE(player.lab().world().transport(), &network);
        player.seek(copy.step());
        QCOMPARE(player.lab().trace().digest(), copy.trace().digest());
    }
};

QTEST_GUILESS_MAIN(TestLoopbackNetwork)
#include "tst_loopback_network.moc"
