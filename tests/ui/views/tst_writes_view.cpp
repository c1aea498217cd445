// SPDX-License-Identifier: GPL-3.0-or-later
// The Writes view over random runs: it can be read, and its queues and ACK counters are the engine's.
#include "tests/ui/views/view_fixture.h"

using namespace zab;

class TestWritesView : public ViewFixture {
    Q_OBJECT

    /// The messages from one server to another as they are drawn, the one nearest to the receiver first.
    static std::vector<std::uint64_t> drawnQueue(const StageScene& scene, const ClusterView& cluster, ActorId from,
                                                 ActorId to) {
        std::vector<const ShapeGroup*> cells = thingsOf(scene, HitKind::Packet);
        std::erase_if(cells, [&](const ShapeGroup* cell) {
            const auto packet = std::ranges::find(cluster.packets, cell->target.sequence, &PacketView::sequence);
            return packet->from != from || packet->to != to;
        });
        const double receiver = scene.find({HitKind::Server, to.server()})->bounds.center().x();
        std::ranges::sort(cells, {},
                          [receiver](const ShapeGroup* cell) { return std::abs(cell->middle().x() - receiver); });
        std::vector<std::uint64_t> sequences;
        sequences.reserve(cells.size());
        for (const ShapeGroup* cell : cells) sequences.push_back(cell->target.sequence);
        return sequences;
    }

    static std::vector<std::uint64_t> queueOfEngine(const ClusterView& cluster, ActorId from, ActorId to) {
        std::vector<std::uint64_t> sequences;
        for (const PacketView& packet : cluster.packets)
            if (packet.from == from && packet.to == to && packet.type != MessageType::Ping &&
                packet.type != MessageType::Notification)
                sequences.push_back(packet.sequence);
        std::ranges::sort(sequences, {}, [&cluster](std::uint64_t sequence) {  // the order in which they will arrive
            return std::pair(std::ranges::find(cluster.pending, sequence, &PendingView::sequence), sequence);
        });
        return sequences;
    }

    const tests::Moments m_moments = tests::randomMoments();

private slots:
    void everyPictureCanBeRead() { expectLegible(ViewKind::Writes, m_moments); }

    void eachQueueHoldsWhatWasSentAndNotYetReceivedInOrder() {
        std::size_t cells = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            const ServerId leader = moment.cluster.leader;
            const auto leads = [](const ServerView& s) { return s.state == ServerState::Leading; };
            if (!leader || std::ranges::count_if(moment.cluster.servers, leads) > 1) continue;
            for (const ShapeGroup* link : thingsOf(scene, HitKind::Link)) {
                const ServerId follower = link->target.server == leader ? link->target.other : link->target.server;
                for (const auto& [from, to] : {std::pair(leader, follower), std::pair(follower, leader)}) {
                    std::vector<std::uint64_t> sent = queueOfEngine(moment.cluster, from, to);
                    const std::vector<std::uint64_t> drawn = drawnQueue(scene, moment.cluster, from, to);
                    if (drawn.size() >= 4) sent.resize(drawn.size());  // a last cell counts the rest
                    QVERIFY2(drawn == sent, whereIs(moment));
                    cells += drawn.size();
                }
            }
        }
        QVERIFY(cells > 0);
    }

    void eachCounterHasTheAcksThatTheLeaderHas() {
        int lamps = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Writes, moment);
            for (const ShapeGroup* lamp : thingsOf(scene, HitKind::AckLamp)) {
                const ServerView& leader = moment.cluster.servers.at(lamp->target.server.value - 1);
                const auto open = std::ranges::find(leader.outstanding, lamp->target.zxid, &ProposalView::zxid);
                const bool isOpen = open != leader.outstanding.end();
                const QString counter = textOf(*std::ranges::find_if(scene.still, [lamp](const ShapeGroup& thing) {
                    return thing.target.kind == HitKind::Proposal && thing.target.zxid == lamp->target.zxid;
                }));
                QVERIFY2(counter.contains(isOpen ? "waiting" : "committed"), whereIs(moment));
                if (!isOpen) continue;
                QVERIFY2((lamp->state == "counted") == (std::ranges::count(open->acks, lamp->target.other) > 0),
                         whereIs(moment));
                ++lamps;
            }
        }
        QVERIFY(lamps > 0);
    }
};

QTEST_MAIN(TestWritesView)
#include "tst_writes_view.moc"
