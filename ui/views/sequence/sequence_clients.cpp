// SPDX-License-Identifier: GPL-3.0-or-later
// The columns for the calls of clients, their writes, their sessions and their recipes.
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/sequence/sequence_reader.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {

SequenceReader::Call* SequenceReader::callOf(ActorId client, std::int64_t xid) {
    const auto found = m_calls.find({client.client(), xid});
    return found == m_calls.end() ? nullptr : &found->second;
}

// Its clients keep their ids after it has been turned off.
bool SequenceReader::isOfTraffic(ActorId client) const {
    Traffic traffic = m_in.cluster.traffic;
    traffic.isOn = static_cast<bool>(traffic.first);
    return traffic.has(client.client());
}

void SequenceReader::takeCall(const Event& e) {
    if (e.kind == EventKind::ClientRequest) {
        const fields::Call call{e};
        m_calls.erase({e.actor.client(), call.xid()});  // a new session counts from 1 again
        const Event* cause = m_in.trace.find(e.cause);
        const Command* command = cause ? m_in.trace.command(*cause) : nullptr;
        const Request* request = nullptr;
        if (const auto* own = std::get_if<ClientCall>(command)) request = &own->request;
        if (const auto* real = std::get_if<RealSend>(command)) request = &real->request;
        if (!request || call.xid() <= 0) return;
        m_calls[{e.actor.client(), call.xid()}] = {requestWords(*request),
                                                   isWrite(call.op()) ? Chapter::Write : Chapter::Read, e.id};
        callOf(e.actor, call.xid())->makesEphemeral =
            call.op() == OpCode::Create && request->mode() == CreateMode::Ephemeral;
        if (m_hasHadLeader && m_firstAction == kNoEvent) m_firstAction = e.id;
    } else if (e.kind == EventKind::RequestReceived && e.peer.isClient()) {
        const fields::Call call{e};
        if (callOf(e.peer, call.xid())) m_received.insert({call.session(), call.xid()});
    } else if (e.kind == EventKind::RequestForwarded) {
        const fields::Call call{e};
        m_forwarder = m_received.contains({call.session(), call.xid()}) ? e.actor : ActorId();
    } else if (e.kind == EventKind::ClientReply) {
        takeReply(e);
    }
}

// An error that no server has sent comes from the client's own library.
void SequenceReader::takeReply(const Event& e) {
    const fields::Call reply{e};
    Call* call = callOf(e.actor, reply.xid());
    // A delete may have taken effect even if its client got an error.
    if (reply.op() == OpCode::Delete) m_ephemerals.erase(m_in.trace.text(e.text));
    if (reply.op() == OpCode::Multi) m_ephemerals.clear();
    if (!call) return;
    if (call->makesEphemeral && reply.error() == ErrorCode::Ok) m_ephemerals[m_in.trace.text(e.text)] = reply.session();
    call->answered = e.id;
    const bool hasArrived = m_arrival && m_arrival->actor == e.actor && m_arrival->time == e.time &&
                            m_arrival->message == MessageType::ClientReply;
    if (!hasArrived || !call->reply) {
        const QString error = QString::fromUtf8(errorName(reply.error()));
        return addMark({.chapter = Chapter::Clients,
                        .label = call->wasSent ? error : ViewText::tr("%1: %2").arg(call->words, error),
                        .ink = Ink::Down,
                        .icon = "close"},
                       e, e.actor, m_story.together);
    }
    const ClientView* client = clientIn(m_in.cluster, e.actor);
    const Reply* kept = client ? client->replies.find(e.time, reply.xid()) : nullptr;
    if (kept && reply.error() == ErrorCode::Ok && reply.op() == OpCode::GetData)
        m_story.columns[*call->reply].label = kept->data.empty() ? ViewText::tr("no data") : quotedData(kept->data, 12);
}

void SequenceReader::takeClientPacket(const Event& e) {
    if (e.message == MessageType::ClientRequest) {
        Call* call = callOf(e.actor, fields::Packet{e}.xid());
        if (!call || call->answered != kNoEvent) return;
        call->wasSent = true;
        addPacket({.chapter = call->chapter, .label = call->words, .call = call->made}, e);
    } else if (e.message == MessageType::ClientReply && m_previous && m_previous->kind == EventKind::ReplySent) {
        const fields::Call reply{*m_previous};
        if (Call* call = callOf(e.peer, reply.xid()); call && call->answered == kNoEvent)
            call->reply = addPacket(
                {.chapter = call->chapter, .label = QString::fromUtf8(errorName(reply.error())), .call = call->made},
                e);
    } else if (e.message == MessageType::ClientWatchEvent && m_previous && m_previous->kind == EventKind::WatchFired) {
        if (isOfTraffic(e.peer)) return;
        const QString type =
            operandText(static_cast<std::int64_t>(fields::Watch{{*m_previous}}.type()), OperandType::Watch);
        addPacket({.chapter = Chapter::Clients,
                   .label = type + QLatin1Char(' ') + shortPathWord(m_in.trace.text(m_previous->text))},
                  e);
    }
}

// --- Writes ----------------------------------------------------------------------------------------------------------

void SequenceReader::takeWrite(const Event& e) {
    const ServerId server = e.actor.server();
    if (e.kind == EventKind::ProposalMade) {
        const fields::Proposal proposal{{e}};
        m_writes.erase(proposal.zxid());
        if (!m_received.contains({proposal.session(), proposal.xid()})) return;
        m_writes[proposal.zxid()] = {{server}};
        if (m_arrival && m_arrival->message == MessageType::Request && m_arrived)
            m_story.columns[*m_arrived].write = proposal.zxid();
    } else if (e.kind == EventKind::FsyncDone) {
        for (auto& [zxid, write] : m_writes)
            if (zxid <= fields::Write{e}.zxid() && write.writing.erase(server) > 0)
                addMark({.kind = Column::Kind::Disk, .label = zxidWord(zxid), .write = zxid, .depth = Depth::Full}, e,
                        server, m_story.together);
    } else if (e.kind == EventKind::ServerCrashed) {
        for (auto& [zxid, write] : m_writes) write.writing.erase(server), write.receivers.erase(server);
    } else if (e.kind == EventKind::LogAppended || e.kind == EventKind::Committed) {
        const auto write = m_writes.find(fields::Write{e}.zxid());
        if (write == m_writes.end() || !write->second.receivers.contains(server)) return;
        if (e.kind == EventKind::LogAppended) {
            write->second.writing.insert(server);
            return;
        }
        write->second.isDecided = true;
        addMark({.chapter = Chapter::Write,
                 .label = ViewText::tr("%1 committed").arg(zxidWord(write->first)),
                 .ink = Ink::Ack,
                 .icon = "check",
                 .write = write->first,
                 .depth = Depth::Brief},
                e, server);
    }
}

void SequenceReader::takeWritePacket(const Event& e) {
    using enum MessageType;
    if (e.message == Request && std::exchange(m_forwarder, {}) == e.actor) {
        addPacket({.chapter = Chapter::Write, .label = ViewText::tr("forward"), .depth = Depth::Full}, e);
        return;
    }
    if (e.message != Proposal && e.message != Ack && e.message != Commit && e.message != Inform) return;
    const auto write = m_writes.find(fields::Write{e}.zxid());
    if (write == m_writes.end() || m_recoveries.contains(e.peer.server())) return;
    if (e.message == Proposal) write->second.receivers.insert(e.peer.server());
    if (!write->second.receivers.contains(e.actor.server())) return;
    const QString label = QString::fromUtf8(messageName(e.message)) + QLatin1Char(' ') + zxidWord(write->first);
    addPacket({.chapter = Chapter::Write, .label = label, .write = write->first, .depth = Depth::Full}, e);
}

// A new leader's history ends with an older epoch's entries in their order, so its last one tells which it has.
QString SequenceReader::decideWrites(const Event& established) {
    const Event* election = m_in.trace.newest({{EventKind::LeaderElected}, established.actor, established.id});
    if (!election) return {};
    const Zxid last = fields::Vote{*election}.zxid();
    QStringList kept, dropped;
    for (auto& [zxid, write] : m_writes) {
        if (std::exchange(write.isDecided, true)) continue;
        if (zxid > last) dropped << zxidWord(zxid);
        else if (zxid.epoch() == last.epoch()) kept << zxidWord(zxid);
    }
    const auto named = [](const QStringList& zxids) {
        return zxids.size() == 1 ? zxids.front() : zxids.front() + QStringLiteral("–") + zxids.back();
    };
    QString words;
    if (!kept.isEmpty()) words += ViewText::tr(", commits %1").arg(named(kept));
    if (!dropped.isEmpty()) words += ViewText::tr(", without %1").arg(named(dropped));
    return words;
}

// --- Sessions and recipes --------------------------------------------------------------------------------------------

// A leader without a quorum expires sessions in vain, so the mark waits for the commit.
void SequenceReader::takeExpiry(const Event& closed) {
    const SessionId session = fields::Session{closed}.session();
    const ClientId owner = m_owners[session];
    if (!owner || isOfTraffic(owner)) return;
    QString words = ViewText::tr("%1's session expires").arg(clientWord(owner));
    QStringList deleted;
    for (const auto& [path, of] : m_ephemerals)
        if (of == session) deleted << shortPathWord(path);
    if (!deleted.isEmpty()) words = ViewText::tr("%1: %2 deleted").arg(words, listText(deleted));
    addMark({.chapter = Chapter::Clients, .label = words, .ink = Ink::Down, .icon = "timeout"}, closed, closed.actor);
}

void SequenceReader::takeSession(const Event& e) {
    if (e.kind == EventKind::SessionExpired) {
        m_expiring.insert(fields::Session{e}.session());
    } else if (e.kind == EventKind::SessionClosed && m_expiring.erase(fields::Session{e}.session()) > 0) {
        takeExpiry(e);
    } else if (e.kind == EventKind::ClientSessionExpired && !isOfTraffic(e.actor)) {
        addMark(
            {.chapter = Chapter::Clients, .label = QStringLiteral("SESSIONEXPIRED"), .ink = Ink::Down, .icon = "close"},
            e, e.actor, m_story.together);
    } else if (e.kind == EventKind::ClientConnected && !isOfTraffic(e.actor)) {
        const SessionId session = fields::Session{e}.session();
        const Event* before = m_in.trace.newest({{EventKind::ClientConnected}, e.actor, e.id});
        m_owners[session] = e.actor.client();
        Column like{.chapter = Chapter::Clients,
                    .label = ViewText::tr("connected"),
                    .ink = Ink::OnClient,
                    .depth = before ? Depth::Brief : Depth::Full};
        if (before)
            like.label = fields::Session{*before}.session() == session ? ViewText::tr("reconnected")
                                                                       : ViewText::tr("new session");
        addArrow(like, e, {e.peer, e.actor});
    }
}

void SequenceReader::takeRecipe(const Event& e) {
    if (e.kind < EventKind::RecipeAsked || e.kind > EventKind::RecipeEnded || isOfTraffic(e.actor)) return;
    const std::string& path = m_in.trace.text(e.text);
    const auto mark = [&](const QString& words, Ink ink, const char* icon) {
        addMark({.chapter = Chapter::Clients, .label = words.arg(shortPathWord(path)), .ink = ink, .icon = icon}, e,
                e.actor);
    };
    const RecipeView* recipe = recipeIn(m_in.cluster, path);
    const bool isHeld = recipe && isChain(recipe->kind);
    if (e.kind == EventKind::RecipeAsked && m_hasHadLeader && m_firstAction == kNoEvent) m_firstAction = e.id;
    if (e.kind == EventKind::RecipeWaits) mark(ViewText::tr("waits for %1"), Ink::Looking, "queue");
    if (e.kind == EventKind::RecipeAcquired)
        mark(isHeld ? ViewText::tr("holds %1") : ViewText::tr("passes %1"), Ink::Leading, "key");
    if (e.kind == EventKind::RecipeUnsure) mark(ViewText::tr("unsure of %1"), Ink::Looking, "why");
    if (e.kind == EventKind::RecipeReleased) mark(ViewText::tr("leaves %1"), Ink::Text, "key");
    if (e.kind == EventKind::RecipeLost) mark(ViewText::tr("loses %1"), Ink::Down, "key");
}

}  // namespace zab
