// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/plain_words.h"

#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/parts.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

/// Looks back from the event `last`, which it includes.
template <class Matches>
const Event* newestUpTo(const ViewInput& in, EventId last, EventKind kind, Matches matches) {
    return in.trace.newest({{kind}, {}, std::min(last, in.trace.size() - 1) + 1, in.oldestEvent()}, matches);
}

/// A recipe's calls come from no command, so only their kind and path are known.
QString carriedRequestWords(const ViewInput& in, const PacketView& packet) {
    const Event* made = callCarriedBy(in, packet);
    if (!made) return {};
    const Event* cause = in.trace.find(made->cause);
    const auto* call = cause ? std::get_if<ClientCall>(in.trace.command(*cause)) : nullptr;
    const std::string path = call ? call->request.path() : std::string(in.trace.text(made->text));
    if (call && !call->request.data().empty()) return holdingWord(path, call->request.data());
    if (made->actor.isClient() && in.cluster.traffic.has(made->actor.client()) && !packet.data.empty())
        return holdingWord(path, packet.data);
    if (call && call->request.watch()) return ViewText::tr("watches %1").arg(shortPathWord(path));
    return path.empty() ? QString() : shownCallWords(in, opName(opFamily(fields::Call{*made}.op())), path);
}

/// In a race, the class has to see whose request is ahead.
QString ownedRequestWords(const ViewInput& in, const PacketView& packet) {
    const QString words = carriedRequestWords(in, packet);
    const Event* call = words.isEmpty() || !namesClients(in) ? nullptr : callCarriedBy(in, packet);
    return call ? clientWord(call->actor.client()) + QStringLiteral(": ") + words : words;
}

ErrorCode errorCarriedBy(const ViewInput& in, const PacketView& packet) {
    const Event* reply = newestUpTo(in, packet.event, EventKind::ReplySent, [&](const Event& e) {
        return e.peer == packet.to && fields::Call{e}.xid() == packet.xid;
    });
    return reply ? fields::Call{*reply}.error() : ErrorCode::Ok;
}

QString clientPacketWords(const ViewInput& in, const PacketView& packet) {
    if (isPing(packet)) return ViewText::tr("still here");
    if (!packet.watchPath.empty())
        return shortPathWord(packet.watchPath) + QLatin1Char(' ') + shownEventWord(in, packet.watchEvent);
    if (packet.type == MessageType::ClientRequest) return carriedRequestWords(in, packet);
    if (packet.type != MessageType::ClientReply) return packetWord(packet, in.cluster.myIds);
    const Event* read = packet.data.empty() ? nullptr : callCarriedBy(in, packet);
    if (read) return holdingWord(std::string(in.trace.text(read->text)), packet.data);
    return shownErrorWord(in, errorCarriedBy(in, packet));
}

/// A DIFF is named after the last write that follows it, but what the class wants to know is where those begin.
QString diffWords(const ViewInput& in, const PacketView& packet) {
    const Event* plan =
        newestUpTo(in, packet.event, EventKind::SyncPlanned, [&packet](const Event& e) { return e.peer == packet.to; });
    const Zxid first = plan ? fields::Sync{*plan}.peerLast().next() : Zxid();
    if (first.epoch() != packet.zxid.epoch() || first >= packet.zxid) return packetWord(packet, in.cluster.myIds);
    return QStringLiteral("DIFF %1–%2").arg(zxidWord(first), zxidWord(packet.zxid));
}

QString serverPacketWords(const ViewInput& in, const PacketView& packet) {
    switch (packet.type) {
        case MessageType::Proposal: return carriedRequestWords(in, packet);
        case MessageType::Ack: return ViewText::tr("saved it");
        case MessageType::Commit: return ViewText::tr("it's final");
        default: return {};
    }
}

}  // namespace

const Event* callCarriedBy(const ViewInput& in, const PacketView& packet) {
    const auto callOf = [&](SessionId session, std::int64_t xid) {
        return newestUpTo(in, packet.event, EventKind::ClientRequest, [&](const Event& e) {
            return fields::Call{e}.session() == session && fields::Call{e}.xid() == xid;
        });
    };
    if (packet.type == MessageType::Proposal) {
        const Event* made = newestUpTo(in, packet.event, EventKind::ProposalMade,
                                       [&](const Event& e) { return fields::Write{e}.zxid() == packet.zxid; });
        return made ? callOf(fields::Proposal{*made}.session(), fields::Proposal{*made}.xid()) : nullptr;
    }
    if (packet.type == MessageType::Request) {
        const Event* forwarded = newestUpTo(in, packet.event, EventKind::RequestForwarded,
                                            [&](const Event& e) { return e.actor == packet.from; });
        return forwarded ? callOf(fields::Call{*forwarded}.session(), fields::Call{*forwarded}.xid()) : nullptr;
    }
    const ActorId client = packet.from.isClient() ? packet.from : packet.to;
    return newestUpTo(in, packet.event, EventKind::ClientRequest,
                      [&](const Event& e) { return e.actor == client && fields::Call{e}.xid() == packet.xid; });
}

QString shownStateWord(const ViewInput& in, const ServerView& server) {
    if (in.shows(Detail::States)) return stateWord(server);
    if (server.life == ServerLife::Frozen) return ViewText::tr("frozen");
    if (server.life != ServerLife::Up) return ViewText::tr("off", "a server");
    if (isStandalone(server)) return QStringLiteral("ZooKeeper");
    if (!in.shows(Detail::Roles)) return ViewText::tr("server");
    switch (server.state) {
        case ServerState::Leading: return ViewText::tr("leader");
        case ServerState::Following: return ViewText::tr("follower");
        case ServerState::Observing: return StageText::tr("observer");
        default: return ViewText::tr("no leader");
    }
}

QString shownCallWords(const ViewInput& in, std::string_view op, const std::string& path) {
    if (in.shows(Detail::Calls)) return callWords(op, path);
    const QString name = shortPathWord(path);
    if (op.starts_with("create") && !path.empty()) return ViewText::tr("create %1").arg(name);
    if (op == "setData") return ViewText::tr("sets %1").arg(name);
    if (op == "delete") return ViewText::tr("delete %1").arg(name);
    if (op == "getData") return ViewText::tr("get %1").arg(name);
    if (op == "closeSession") return ViewText::tr("close session");
    if (op == "exists") return ViewText::tr("checks %1").arg(name);
    if (op.starts_with("getChildren")) return ViewText::tr("lists %1").arg(name);
    return callWords(op, path);
}

QString shownErrorWord(const ViewInput& in, ErrorCode error) {
    if (!in.shows(Detail::Calls)) {
        if (error == ErrorCode::NodeExists) return ViewText::tr("it exists");
        if (error == ErrorCode::NoNode) return ViewText::tr("not found");
        if (error == ErrorCode::ConnectionLoss) return ViewText::tr("connection lost");
    }
    return QString::fromUtf8(errorName(error));
}

QString shownEventWord(const ViewInput& in, std::string_view type) {
    if (in.shows(Detail::Calls)) return QString::fromUtf8(type);
    if (type == "NodeDeleted") return ViewText::tr("deleted");
    return type == "NodeCreated" ? ViewText::tr("created") : ViewText::tr("changed");
}

QString lastNewsOf(const ViewInput& in, ClientId client) {
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor != ActorId(client)) continue;
        if (e.kind == EventKind::ClientRequest && fields::Call{e}.xid() > 0) break;
        if (e.kind != EventKind::ClientWatchEvent || fields::Watch{e}.type() == WatchEventType::None) continue;
        return shortPathWord(std::string(in.trace.text(e.text))) + QLatin1Char(' ') +
               shownEventWord(in, watchEventName(fields::Watch{e}.type()));
    }
    return {};
}

bool isShownPacket(const ViewInput& in, const PacketView& packet) {
    // A client's pings are what keeps its session open.
    if (isPing(packet))
        return !in.options.hidePings || (in.isPlain() && in.shows(Detail::Sessions) && packet.from.isClient());
    if (in.shows(Detail::Sync)) return true;
    const bool acksNewLeader = packet.type == MessageType::Ack && packet.zxid.counter() == 0;
    const bool isOfConnection = packet.type == MessageType::Connect || packet.type == MessageType::Disconnect ||
                                packet.type == MessageType::Revalidate;
    return !acksNewLeader && !isOfConnection && Theme::packetInk(packet.type) != Ink::Sync;
}

QString shownPacketWords(const ViewInput& in, const PacketView& packet) {
    QString name = packetWord(packet, in.cluster.myIds);
    if (!packet.from.isServer() || !packet.to.isServer()) {
        const bool isOfCall = packet.xid > 0;
        const QString carried = isOfCall || !in.shows(Detail::Calls) ? clientPacketWords(in, packet) : QString();
        return carried.isEmpty() && in.shows(Detail::Calls) ? name : carried;
    }
    if (packet.type == MessageType::Request) {
        const QString carried = ownedRequestWords(in, packet);
        return carried.isEmpty() && in.shows(Detail::Packets) && in.shows(Detail::Zxids) ? name : carried;
    }
    if (packet.type == MessageType::Notification)
        return in.shows(Detail::Rounds) ? name
                                        : StageText::tr("vote %1").arg(serverWord(packet.voteLeader, in.cluster.myIds));
    if (packet.type == MessageType::Diff) return diffWords(in, packet);
    if (Theme::packetInk(packet.type) == Ink::Sync) return name;
    if (!in.shows(Detail::Packets)) return serverPacketWords(in, packet);
    if (in.shows(Detail::Zxids)) return name;
    return (name.section(QLatin1Char(' '), 0, 0) + QLatin1Char(' ') + shownWriteName(in, packet.zxid)).trimmed();
}

bool namesClients(const ViewInput& in) {
    const auto counts = [&in](const ClientView& client) {
        return in.isPlain() ? client.outstanding > 0 : client.alive && !client.isLeftOver;
    };
    return std::ranges::count_if(in.cluster.clients, counts) > 1;
}

bool isRefusedWrite(const LogCell& entry) {
    return entry.isDescribed && (entry.op == OpCode::None || entry.op == OpCode::Error);
}

bool isRefusedWrite(const ServerView& server, Zxid zxid) {
    const LogCell* entry = entryAt(server.log, zxid);
    return entry && isRefusedWrite(*entry);
}

bool isRefusal(const ViewInput& in, const PacketView& packet) {
    const ServerView* leader = packet.type == MessageType::Proposal ? in.server(packet.from.server()) : nullptr;
    if (leader) return isRefusedWrite(*leader, packet.zxid);
    return packet.type == MessageType::ClientReply && errorCarriedBy(in, packet) != ErrorCode::Ok;
}

QString shownWriteName(const ViewInput& in, Zxid zxid) {
    if (in.shows(Detail::Zxids)) return zxidWord(zxid);
    for (const ServerView& server : in.cluster.servers)
        if (const LogCell* entry = entryAt(server.log, zxid)) return shortPathWord(entry->path);
    return {};
}

}  // namespace zab
