// SPDX-License-Identifier: GPL-3.0-or-later
// The columns for the calls of clients, their writes and their sessions.
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/roster/roster.h"
#include "ui/views/sequence/sequence_reader.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

std::int64_t valueOfData(std::string_view data) {
    return static_cast<std::int64_t>(qHash(QByteArrayView(data.data(), std::ssize(data))));
}

/// The server that ended a session lacks the znode, although nobody has deleted it since. So it was ephemeral.
bool hasVanished(const ViewInput& in, const Event& end, const std::string& path) {
    const ServerView* server = in.server(end.actor.server());
    const auto deletes = [&](const Event& e) {
        const OpCode op = fields::Call{e}.op();
        return op == OpCode::Multi || (op == OpCode::Delete && in.trace.text(e.text) == path);
    };
    return server && server->serving && !server->tree.find(path) &&
           !in.trace.newest({.kinds = {EventKind::ClientRequest, EventKind::ClientReply}, .from = end.id}, deletes);
}

/// Only the referee has seen the server's tree at that moment, so the picture takes its word.
bool wasJudgedStale(const Trace& trace, const Event& reply, EventId action) {
    constexpr std::size_t kMostVerdicts = 4;
    const auto saysSo = [&reply](const Clause& clause) {
        if (clause.id != ClauseId::ReadOldValue && clause.id != ClauseId::Stale) return false;
        return clause.values.front() == Clause::Value(clause.id == ClauseId::Stale ? reply.peer : reply.actor);
    };
    const auto& verdicts = trace.verdicts();
    const std::size_t first = verdicts.partitionPoint([&reply](const auto& one) { return one->event < reply.id; });
    for (std::size_t i = first;
         i < std::min(verdicts.end(), first + kMostVerdicts) && verdicts[i]->event < trace.size(); ++i)
        if (std::ranges::count(verdicts[i]->actions, action) > 0)
            return std::ranges::any_of(verdicts[i]->clauses, saysSo);
    return false;
}

}  // namespace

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

bool SequenceReader::isOfCrowd(ActorId client) const {
    constexpr std::size_t kMostToldApart = 16;
    return m_roster && m_roster->chips.size() > kMostToldApart && !m_roster->hasRow(client);
}

const Event* SequenceReader::connectionBefore(ActorId client, const Event& e) const {
    return isOfCrowd(client) ? nullptr : m_in.trace.newest({{EventKind::ClientConnected}, client, e.id});
}

// Undisturbed traffic would leave the diagram empty, so it shows one write, and a new one every few seconds.
bool SequenceReader::isTrafficSample(const Event& request) const {
    constexpr SimTime kPeriod = sec(4), kHeadStart = msec(500);
    const ClusterView& cluster = m_in.cluster;
    if (!cluster.traffic.has(request.actor.client()) || m_story.hasTrafficSample || m_hasCallInTraffic) return false;
    const std::int64_t begin = (cluster.now - kHeadStart).us / kPeriod.us * kPeriod.us;
    return request.time.us >= begin && request.id >= m_start && fields::Call{request}.op() == OpCode::SetData &&
           !cluster.experiment.hasFault();
}

// A real client's call has no command in the trace, so only its operation and its path are known.
void SequenceReader::takeRequest(const Event& e) {
    const fields::Call call{e};
    m_calls.erase({e.actor.client(), call.xid()});  // a new session counts from 1 again
    const Event* cause = m_in.trace.find(e.cause);
    const auto* own = cause ? std::get_if<ClientCall>(m_in.trace.command(*cause)) : nullptr;
    const bool isSample = !own && isTrafficSample(e);
    if (call.xid() <= 0 || !(own || isSample || (isRealClient(e.actor.client()) && isProgramCall(call.op())))) return;
    if (isSample) m_story.hasTrafficSample = true;
    else if (e.id >= m_start) m_hasCallInTraffic = true;
    m_calls[{e.actor.client(), call.xid()}] = {
        .words = own ? requestWords(own->request) : callWords(opName(opFamily(call.op())), m_in.trace.text(e.text)),
        .values = {static_cast<std::int64_t>(call.op()), own ? cause->text : e.text},
        .chapter = isWrite(call.op()) ? Chapter::Write : Chapter::Read,
        .made = e.id,
        .makesEphemeral =
            (call.op() == OpCode::Create || call.op() == OpCode::Create2) && (!own || isEphemeral(own->request.mode())),
        .action = e.cause};
}

void SequenceReader::takeCall(const Event& e) {
    if (e.kind == EventKind::ClientRequest) {
        takeRequest(e);
    } else if (e.kind == EventKind::ReplySent && fields::Call{e}.error() == ErrorCode::Ok) {
        // The znode exists even if this reply is lost.
        const Call* call = callOf(e.peer, fields::Call{e}.xid());
        if (call && call->makesEphemeral) m_ephemerals[m_in.trace.text(e.text)] = fields::Call{e}.session();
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
    call->answered = e.id;
    const bool hasArrived = m_arrival && m_arrival->actor == e.actor && m_arrival->time == e.time &&
                            m_arrival->message == MessageType::ClientReply;
    if (!hasArrived || !call->reply) {
        const QString error = QString::fromUtf8(errorName(reply.error()));
        return addMark({Role::Loss,
                        Chapter::Clients,
                        call->wasSent ? error : ViewText::tr("%1: %2").arg(call->words, error),
                        {static_cast<std::int64_t>(reply.error()), call->wasSent ? 0 : call->made},
                        Depth::Outline,
                        "close"},
                       e, e.actor, m_story.together);
    }
    const ClientView* client = clientIn(m_in.cluster, e.actor);
    const Reply* kept = client ? client->replies.find(e.time, reply.xid()) : nullptr;
    Column& column = m_story.columns[*call->reply];
    if (kept && reply.error() == ErrorCode::Ok && reply.op() == OpCode::GetData) {
        column.label = kept->data.empty() ? ViewText::tr("no data") : quotedData(kept->data, 12);
        column.values.back() = valueOfData(kept->data);
    }
    if (isWrite(reply.op()) || !wasJudgedStale(m_in.trace, e, call->action)) return;
    column.role = Role::StaleReply;
    column.label = ViewText::tr("%1 (stale)").arg(column.label);
}

void SequenceReader::takeClientPacket(const Event& e) {
    if (e.message == MessageType::ClientRequest) {
        Call* call = callOf(e.actor, fields::Packet{e}.xid());
        if (!call || call->answered != kNoEvent) return;
        call->wasSent = true;
        addPacket({.role = Role::Request,
                   .chapter = call->chapter,
                   .label = call->words,
                   .values = call->values,
                   .call = call->made},
                  e);
    } else if (e.message == MessageType::ClientReply && m_previous && m_previous->kind == EventKind::ReplySent) {
        const fields::Call reply{*m_previous};
        if (Call* call = callOf(e.peer, reply.xid()); call && call->answered == kNoEvent)
            call->reply = addPacket({.role = Role::Reply,
                                     .chapter = call->chapter,
                                     .label = QString::fromUtf8(errorName(reply.error())),
                                     .values = {static_cast<std::int64_t>(reply.error())},
                                     .call = call->made},
                                    e);
    } else if (e.message == MessageType::ClientWatchEvent && m_previous && m_previous->kind == EventKind::WatchFired) {
        if (isOfTraffic(e.peer) || (!isAboutParticipants(*m_previous) && !isParticipant(e.peer))) return;
        const auto type = static_cast<std::int64_t>(fields::Watch{{*m_previous}}.type());
        const QString path = shortPathWord(m_in.trace.text(m_previous->text));
        addPacket({Role::Message,
                   Chapter::Clients,
                   operandText(type, OperandType::Watch) + QLatin1Char(' ') + path,
                   {type, m_previous->text}},
                  e);
    }
}

// --- Writes ----------------------------------------------------------------------------------------------------------

void SequenceReader::takeWrite(const Event& e) {
    const ServerId server = e.actor.server();
    if (e.kind == EventKind::ProposalMade) {
        const fields::Proposal proposal{{e}};
        m_writes.erase(proposal.zxid());
        if (e.id < m_start || !m_received.contains({proposal.session(), proposal.xid()})) return;
        m_writes[proposal.zxid()] = {{server}};
        if (m_arrival && m_arrival->message == MessageType::Request && m_arrived)
            m_story.columns[*m_arrived].write = proposal.zxid();
    } else if (e.kind == EventKind::FsyncDone) {
        for (auto& [zxid, write] : m_writes)
            if (zxid <= fields::Write{e}.zxid() && write.writing.erase(server) > 0)
                addMark({.label = zxidWord(zxid),
                         .values = {zxid.value},
                         .depth = Depth::Full,
                         .kind = Column::Kind::Disk,
                         .write = zxid},
                        e, server, m_story.together);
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
        addMark({.role = Role::Committed,
                 .chapter = Chapter::Write,
                 .label = ViewText::tr("%1 committed").arg(zxidWord(write->first)),
                 .values = {write->first.value},
                 .depth = Depth::Brief,
                 .icon = "check",
                 .write = write->first},
                e, server);
    }
}

void SequenceReader::takeWritePacket(const Event& e) {
    using enum MessageType;
    if (e.message == Request && std::exchange(m_forwarder, {}) == e.actor) {
        addPacket({Role::Message, Chapter::Write, ViewText::tr("forward"), {}, Depth::Full}, e);
        return;
    }
    if (e.message != Proposal && e.message != Ack && e.message != Commit && e.message != Inform) return;
    const auto write = m_writes.find(fields::Write{e}.zxid());
    if (write == m_writes.end() || m_recoveries.contains(e.peer.server())) return;
    if (e.message == Proposal) write->second.receivers.insert(e.peer.server());
    if (!write->second.receivers.contains(e.actor.server())) return;
    const QString label = QString::fromUtf8(messageName(e.message)) + QLatin1Char(' ') + zxidWord(write->first);
    addPacket({.role = Role::Message,
               .chapter = Chapter::Write,
               .label = label,
               .values = {write->first.value},
               .depth = Depth::Full,
               .write = write->first},
              e);
}

// A new leader's history ends with an older epoch's entries in their order, so its last one tells which it has.
QString SequenceReader::decideWrites(const Event& established) {
    const Zxid last = fields::Established{established}.lastZxid();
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

// --- Sessions --------------------------------------------------------------------------------------------------------

// A leader without a quorum cannot end a session, so the mark waits until a server has applied the end.
void SequenceReader::takeSessionEnd(const Event& e, SessionId session) {
    const auto ending = m_ending.extract(session);
    const ClientId owner = m_owners[session];
    if (ending.empty() || !owner || isOfTraffic(owner)) return;
    const bool expires = ending.mapped();
    const Event* connected = connectionBefore(owner, e);
    const bool isOld = connected && fields::Session{*connected}.session() != session;
    QString words = ViewText::tr("%1's session ends");
    if (expires) words = isOld ? ViewText::tr("%1's old session expires") : ViewText::tr("%1's session expires");
    words = words.arg(clientWord(owner));
    QStringList deleted;
    for (const auto& [path, of] : m_ephemerals)
        if (of == session && (!isRealClient(owner) || hasVanished(m_in, e, path))) deleted << shortPathWord(path);
    if (!deleted.isEmpty()) words = ViewText::tr("%1: %2 deleted").arg(words, listText(deleted));
    addMark({expires ? Role::Loss : Role::Step,
             Chapter::Clients,
             words,
             {session.value},
             Depth::Outline,
             expires ? "timeout" : "close"},
            e, e.actor);
}

void SequenceReader::takeConnection(const Event& e) {
    const SessionId session = fields::Session{e}.session();
    m_owners[session] = e.actor.client();
    if (e.id < m_start || !isParticipant(e.actor)) return;
    const auto add = [&](const QString& label, std::int64_t value, Depth depth) {
        addArrow({Role::Message, Chapter::Clients, label, {value}, depth}, e, {e.peer, e.actor});
    };
    const Event* before = connectionBefore(e.actor, e);
    if (!before) add(ViewText::tr("connected"), 0, Depth::Full);
    else if (fields::Session{*before}.session() == session) add(ViewText::tr("reconnected"), 1, Depth::Summary);
    else add(ViewText::tr("new session"), 2, Depth::Summary);
}

void SequenceReader::takeSession(const Event& e) {
    if (e.actor.isClient() && isOfTraffic(e.actor)) return;
    if (e.kind == EventKind::SessionExpired) {
        m_ending[fields::Session{e}.session()] = true;
    } else if (e.kind == EventKind::ClientRequest && fields::Call{e}.op() == OpCode::CloseSession) {
        m_ending.try_emplace(fields::Call{e}.session(), false);
        addMark({.role = Role::OtherAction, .label = ViewText::tr("closes its session"), .icon = "power"}, e, e.actor);
    } else if (e.kind == EventKind::TxnApplied && !m_ending.empty()) {
        // A server fires the watches before it notes the end of the session, although the end is their cause.
        for (EventId id = e.id + 1; id < m_in.trace.size(); ++id) {
            const Event& next = m_in.trace.at(id);
            if (next.time != e.time || next.kind == EventKind::TxnApplied) break;
            if (next.kind == EventKind::SessionClosed) return takeSessionEnd(e, fields::Session{next}.session());
        }
    } else if (e.kind == EventKind::SessionClosed) {
        takeSessionEnd(e, fields::Session{e}.session());
    } else if (e.kind == EventKind::ClientSessionExpired && isParticipant(e.actor)) {
        addMark({Role::Loss, Chapter::Clients, QStringLiteral("SESSIONEXPIRED"), {}, Depth::Outline, "close"}, e,
                e.actor, m_story.together);
    } else if (e.kind == EventKind::ClientConnected) {
        takeConnection(e);
    }
}

}  // namespace zab
