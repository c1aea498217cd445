// SPDX-License-Identifier: GPL-3.0-or-later
// The network: the order in each FIFO queue, the direction of each message, and the direction of a cut.
#pragma once

#include "tests/ui/views/audit/picture.h"
#include "tests/ui/views/expected_packets.h"

namespace zab::tests::pictures {

inline bool isHeartbeat(const PacketView& m) {
    return m.type == MessageType::Ping || m.type == MessageType::ClientPing || m.xid == kPingXid;
}

/// Votes have a connection of their own, and a lesson may leave out how a learner joins.
inline bool belongsInQueue(const Picture& p, const PacketView& m) {
    using enum MessageType;
    if (m.type == Ping)
        return !p.options.hidePings || (p.isPlain() && p.shows(Detail::Queues) && p.shows(Detail::Phases));
    constexpr std::array kOfJoining{Connect, Disconnect, FollowerInfo, ObserverInfo, LeaderInfo, AckEpoch,
                                    Diff,    Trunc,      Snap,         NewLeader,    UpToDate,   Revalidate};
    const bool isOfJoining = has(kOfJoining, m.type) || (m.type == Ack && m.zxid.counter() == 0);
    return m.type != Notification && (p.shows(Detail::Sync) || !isOfJoining);
}

/// The engine lists packets in the order of their arrival. The learner is on the left, and the leader on the right.
inline void auditQueue(const Picture& p, ActorId from, ActorId to, ActorId learner, const Item& rest) {
    QStringList due, drawn;
    for (const PacketView& m : p.cluster.packets)
        if (m.from == from && m.to == to && belongsInQueue(p, m) &&
            isOfConnectionTo((to == learner ? from : to).server(), m, p.trace))
            due << spell(m.sequence);
    std::map<std::pair<int, double>, std::int64_t> cells;
    for (const Item& cell : p.all("message")) {
        const PacketView* m = p.packetOf(cell);
        if (!m || m->from != from || m->to != to) continue;
        const QPointF center = cell.bounds.center();
        cell.holds<"a cell moves along its learner's row to its receiver">(
            p.isInRow(learner, center) && (cell.route.last().x() < cell.route.first().x()) == (to == learner));
        cells[{qRound(center.y()), to == learner ? center.x() : -center.x()}] = cell.first;
    }
    for (const auto& [place, number] : cells) drawn << spell(number);
    p.card(learner).equal<"a queue is first in, first out">(drawn, due.mid(0, drawn.size()), drawn.size() > 2);
    p.card(learner).equal<"a queue counts the messages that it hides">(drawn.size() + rest.more(), due.size(),
                                                                       rest.more() > 1);
}

inline void auditLinksToLeaders(const Picture& p) {
    for (const Item& link : p.all("link")) {
        ServerId learner = link.target.server, leader = link.target.other;
        if (!p.isInRow(learner, link.path.last())) std::swap(learner, leader);
        const bool isOutCut = p.isCut(leader, learner), isBackCut = p.isCut(learner, leader);
        link.holds<"a line runs from a leader to its learner">(p.server(learner).leader == leader &&
                                                               p.isInRow(leader, link.path.first()));
        link.equal<"a learner's line is red if either direction is cut">(
            Picture::hasInk(link.shapes.at(0).stroke, Ink::Down), isOutCut || isBackCut, isOutCut != isBackCut);
    }
}

inline void auditQueues(const Picture& p) {
    for (const Item& link : p.all("link")) {
        ServerId learner = link.target.server, leader = link.target.other;
        if (!p.isInRow(learner, link.path.first())) std::swap(learner, leader);
        auditQueue(p, leader, learner, learner, p.one("more out", learner.value));
        auditQueue(p, learner, leader, learner, p.one("more back", learner.value));
        const bool isOutCut = p.isCut(leader, learner), isBackCut = p.isCut(learner, leader);
        for (const Arrow& arrow : link.arrows())
            link.equal<"only the arrow of a cut direction is dashed">(
                arrow.isDashed, arrow.tip.x() < arrow.tail.x() ? isOutCut : isBackCut, isOutCut != isBackCut);
        const auto held = std::ranges::count_if(p.cluster.packets, [&](const PacketView& m) {
            return m.held && m.from == ActorId(leader) && m.to == ActorId(learner) && belongsInQueue(p, m);
        });
        const Item& remark = p.one("queue labels", learner.value);
        remark.saysOnlyIf<"a queue blames only a cut that exists">("(link cut)", isOutCut || isBackCut);
        remark.reads<"a cut queue counts what it holds">(R"((\d+) held)", held, held > 1);
        remark.reads<"a frozen learner has unread proposals">(R"(unread: (\d+)|(\d+) unread)",
                                                              p.server(learner).unreadProposals);
        if (p.isRoomy)
            link.equal<"a cut in either direction has scissors">(p.one("scissors", link.first, link.second).isDrawn,
                                                                 isOutCut || isBackCut, isOutCut != isBackCut);
    }
    for (const ServerView& s : p.cluster.servers) {
        if (!follows(s) || !p.card(s.id) || !leads(p.server(s.leader)) ||
            std::ranges::count_if(p.cluster.servers, leads) > 2)
            continue;
        const Item& link = p.one("link", std::min(s.id, s.leader).value, std::max(s.id, s.leader).value);
        p.card(s.id).holds<"every learner has a queue from its leader">(link && !p.one("no queue", s.id.value));
    }
}

inline void auditWordsOfWires(const Picture& p) {
    for (const Item& words : p.all("on wire of")) {
        const ActorId client = ClientId{static_cast<std::int32_t>(words.first)};
        const auto isNamed = [&](const PacketView& m) {
            const QString way = m.from == client ? spell("to", m.to) : spell("from", m.from);
            return (m.from == client || m.to == client) && words.labels.join(u' ').endsWith(way);
        };
        if (!words.text().isEmpty() && !words.text().contains(u'…'))
            words.holds<"a client's packet names its server">(std::ranges::any_of(p.cluster.packets, isNamed));
    }
}

inline void auditMessages(const Picture& p) {
    auditWordsOfWires(p);
    for (const Item& item : p.all("message")) {
        const PacketView* m = p.packetOf(item);
        item.holds<"every message is in the network">(m != nullptr);
        if (!m) continue;
        item.reads<"a message has its type">("^(PROPOSAL|ACK|COMMIT|INFORM|DIFF|SNAP|TRUNC)(?: |$)",
                                             messageName(m->type));
        item.reads<"a message has its zxid">(R"(^[A-Z]* ?(\d+\.\d+)$)", m->zxid);
        item.reads<"a vote in flight names its candidate">(R"(^(?:vote |v )?(S\d+))", m->voteLeader,
                                                           ActorId(m->voteLeader) != m->from);
        item.reads<"an incoming entry is blocked only by a cut">("^(blocked|in flight)$",
                                                                 m->held ? "blocked" : "in flight", m->held);
        item.reads<"a plain message says what it means">("^(saved it|it's final)$",
                                                         m->type == MessageType::Ack ? "saved it" : "it's final");
        if (!p.card(m->from) || !p.card(m->to)) continue;
        if (p.showsElection())
            item.holds<"a message goes from its sender's row to its receiver's">(
                p.isInRow(m->from, item.route.first()) && p.isInRow(m->to, item.route.last()));
        if (p.view != ViewKind::Overview) continue;
        // Between two cards that nearly touch, a point is close to both.
        const auto isAt = [&p](QPointF end, ActorId actor, ActorId other) {
            return p.isNearer(end, actor, other) || Picture::distance(end, p.card(actor).bounds) < 12;
        };
        item.holds<"a message goes from its sender's card to its receiver's">(
            isAt(item.route.first(), m->from, m->to) && isAt(item.route.last(), m->to, m->from));
        item.equal<"a held message is dashed">(item.isDashed(), m->held, m->held);
        for (const Arrow& arrow : item.arrows())
            item.holds<"a message's arrow points ahead">(QLineF(arrow.tip, item.route.first()).length() >
                                                             QLineF(arrow.tail, item.route.first()).length() ||
                                                         p.cluster.servers.size() > 3);
    }
}

inline void auditOverviewLinks(const Picture& p) {
    for (const Item& link : p.all("link")) {
        ServerId from = link.target.server, to = link.target.other;
        if (!p.isCut(from, to)) std::swap(from, to);
        const bool isCut = p.isCut(from, to), isOneWay = isCut && !p.isCut(to, from);
        link.equal<"a cut link is red">(Picture::hasInk(link.shapes.at(0).stroke, Ink::Down), isCut, isCut);
        link.equal<"a link that carries nothing is dashed">(
            link.isDashed(), isCut || !isRunning(p.server(from)) || !isRunning(p.server(to)));
        if (p.isRoomy) link.equal<"only a one-way cut has an arrow">(link.arrows().size(), isOneWay, isOneWay);
        for (const Arrow& arrow : link.arrows()) {
            const QRectF& receiver = p.card(from).bounds;
            link.holds<"a link's arrow points the way that still works">(Picture::distance(arrow.tip, receiver) <
                                                                         Picture::distance(arrow.tail, receiver));
        }
        const Item& note = p.one("link note", link.first, link.second);
        for (const LinkView& due : p.cluster.links) {
            if (due.a != link.target.server || due.b != link.target.other) continue;
            note.reads<"a slow link has its latency">(R"(slow, (\d+) ms)", due.latency.us / 1000);
            note.reads<"a lossy link has its rate">(R"((\d+)% loss)", due.lossPpm / 10'000);
        }
        note.reads<"a note names the direction of a cut">(R"(from (S\d+) to (S\d+))", spell(from, to));
    }
    if (!p.isRoomy || p.all("side").size() > 2) return;
    int held = 0, flying = 0;
    for (const PacketView& m : p.cluster.packets)
        if (!(isHeartbeat(m) && p.options.hidePings) && !p.one("message", static_cast<std::int64_t>(m.sequence)))
            ++(m.held ? held : flying);
    p.whole.reads<"the Overview counts the held packets that it hides">(R"((\d+) packets? held)", held, held > 1);
    if (p.all("side").empty())
        p.whole.equal<"the Overview counts the other packets that it hides">(
            p.whole.read(R"(not shown: .*?(\d+) packet)").toInt(), flying, flying > 1);
}

}  // namespace zab::tests::pictures
