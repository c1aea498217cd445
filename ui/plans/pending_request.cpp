// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plans/pending_request.h"

#include "engine/zookeeper/tree/paths.h"
#include "ui/text/event_text.h"
#include "ui/text/recipe_words.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

QString briefData(const std::string& data) {
    constexpr int kMostLetters = 40;
    const QString text = QString::fromStdString(data).replace(QLatin1Char('\n'), QLatin1Char(' '));
    return text.size() > kMostLetters ? text.left(kMostLetters) + QChar(0x2026) : text;
}

const Znode* znodeAtServer(const ClusterView& view, ServerId server, std::string_view path) {
    return server ? view.servers[server.value - 1].tree.find(path) : nullptr;
}

/// The zxid of the write that fired the watch of this notification; 0 if the write was applied before event `first`.
std::int64_t zxidThatFired(const Event& notification, const Trace& trace, EventId first) {
    bool isFired = false;
    for (EventId id = notification.id - 1; id >= std::max(first, trace.firstKept()); --id) {
        const Event& e = trace.at(id);
        if (e.actor != notification.peer) continue;
        if (isFired && e.kind == EventKind::TxnApplied) return fields::Write{e}.zxid().value;
        isFired = isFired || (e.kind == EventKind::WatchFired && e.peer == notification.actor &&
                              trace.text(e.text) == trace.text(notification.text));
    }
    return 0;
}

}  // namespace

PendingRequest::PendingRequest(Command command, EventId events)
    : m_command(std::move(command)), m_first(events), m_next(events) {}

void PendingRequest::follow(const Trace& trace, const ClusterView& view) {
    const auto* call = std::get_if<ClientCall>(&m_command);
    if (!call) return;
    const Request& request = call->request;
    for (m_next = std::max(m_next, trace.firstKept()); m_next < trace.size(); ++m_next) {
        const Event& e = trace.at(m_next);
        if (e.kind == EventKind::ClientWatchEvent && isWrite(request.op()) && trace.text(e.text) == request.path() &&
            m_notifications.size() < kMostNotifications)
            m_notifications.push_back({e, zxidThatFired(e, trace, m_first)});
        if (m_reply || e.actor != ActorId(call->client)) continue;
        if (m_request && !m_sent && e.kind == EventKind::PacketSent && e.message == MessageType::ClientRequest)
            m_sent = e;
        if (!m_request && e.kind == EventKind::ClientRequest && fields::Call{e}.op() == request.op() &&
            trace.text(e.text) == request.path())
            m_request = e;
        if (!m_request || e.kind != EventKind::ClientReply || fields::Call{e}.xid() != fields::Call{*m_request}.xid())
            continue;
        m_reply = e;
        m_path = trace.text(e.text);
        // The trace holds no data. A znode that has not changed since the zxid of the reply holds what was read; so
        // does a client that has made no call since.
        const Znode* znode = znodeAtServer(view, e.peer.server(), m_path);
        m_read = znode && znode->mzxid <= fields::Call{e}.zxid() ? std::optional(znode->data) : std::nullopt;
        if (const ClientView* c = clientIn(view, call->client);
            c && c->lastXid == fields::Call{e}.xid() && c->read.path == m_path)
            m_read = c->read.value;
    }
}

bool PendingRequest::undo(EventId size) {
    m_next = std::min(m_next, size);
    for (std::optional<Event>* e : {&m_reply, &m_sent})
        if (*e && (*e)->id >= size) e->reset();
    std::erase_if(m_notifications, [size](const Notification& n) { return n.event.id >= size; });
    return size > (m_request ? m_request->id : m_first);
}

const RecipeView* PendingRequest::lockIn(const ClusterView& view) const {
    const auto* start = std::get_if<StartRecipe>(&m_command);
    const std::string& path = start ? start->options.path : std::get<LeaveRecipe>(m_command).path;
    return recipeIn(view, path);
}

bool PendingRequest::isAnswered(const ClusterView& view) const {
    if (std::holds_alternative<ClientCall>(m_command)) return m_reply.has_value();
    if (const auto* connect = std::get_if<ConnectClient>(&m_command)) {
        const ClientView* client = clientIn(view, connect->client);
        return client && (client->connected || !client->alive || client->expired);
    }
    const RecipeView* lock = lockIn(view);
    if (!lock) return std::holds_alternative<LeaveRecipe>(m_command);
    const auto any = [lock](RecipeState state) {
        return std::any_of(lock->parts.begin(), lock->parts.end(),
                           [state](const RecipePartView& p) { return p.state == state; });
    };
    const auto* leave = std::get_if<LeaveRecipe>(&m_command);
    const ClientView* leaver = leave ? clientIn(view, leave->client) : nullptr;
    return !(leaver && leaver->outstanding > 0) && !any(RecipeState::Starting) &&
           (any(RecipeState::Holding) || !any(RecipeState::Waiting));
}

QString PendingRequest::words(const ClusterView& view) const {
    if (const auto* call = std::get_if<ClientCall>(&m_command)) {
        const auto own =
            std::ranges::find(m_notifications, m_reply ? fields::Call{*m_reply}.zxid().value : -1, &Notification::zxid);
        if (own == m_notifications.end()) return callWords(*call, view.myIds);
        return tr("%1 %2's watch fired: %3.")
            .arg(callWords(*call, view.myIds), actorText(own->event.actor, view.myIds),
                 operandText(static_cast<std::int64_t>(fields::Watch{own->event}.type()), OperandType::Watch));
    }
    const auto* connect = std::get_if<ConnectClient>(&m_command);
    if (!connect) return lockWords(view);
    const ClientView* client = clientIn(view, connect->client);
    if (!client || !client->connected) return tr("%1 is not connected.").arg(actorText(connect->client));
    if (client->server == connect->server)
        return tr("%1 is connected to %2.").arg(actorText(client->id), actorText(client->server, view.myIds));
    return tr("%1 is connected to %2 instead of %3.")
        .arg(actorText(client->id), actorText(client->server, view.myIds), actorText(connect->server, view.myIds));
}

QString PendingRequest::lockWords(const ClusterView& view) const {
    const RecipeView* lock = lockIn(view);
    if (!lock) return tr("No client holds the lock.");
    const auto holders = std::count_if(lock->parts.begin(), lock->parts.end(),
                                       [](const RecipePartView& p) { return p.state == RecipeState::Holding; });
    if (holders != 1) return tr("Lock %1: %2.").arg(briefData(lock->path), recipeSummary(*lock));
    const auto who = [lock](std::initializer_list<RecipeState> states) {
        QStringList names;
        for (const RecipePartView& part : lock->parts)
            if (std::find(states.begin(), states.end(), part.state) != states.end()) names << actorText(part.client);
        return names.isEmpty() ? tr("nobody") : briefData(listText(names).toStdString());
    };
    return tr("The lock on %1 was granted to %2. Waiting: %3.")
        .arg(briefData(lock->path), who({RecipeState::Holding}), who({RecipeState::Starting, RecipeState::Waiting}));
}

/// In all of its sentences %1 is the client, %2 the path, %3 the server, %4 the data, %5 the operation and %6 the
/// error.
QString PendingRequest::callWords(const ClientCall& call, const MyIds& ids) const {
    const Request& request = call.request;
    QString pattern = tr("%1 is still waiting for a reply to its %5 request for %2.");
    if (m_reply)
        pattern = error() == ErrorCode::Ok || (request.watch() && error() == ErrorCode::NoNode) ? successWords(request)
                                                                                                : failureWords(request);
    return filled(pattern, {actorText(call.client), briefData(m_reply ? m_path : request.path()),
                            m_reply ? actorText(m_reply->peer, ids) : QString(),
                            briefData(request.op() == OpCode::GetData ? m_read.value_or("") : request.data()),
                            operandText(static_cast<std::int64_t>(request.op()), OperandType::Op),
                            m_reply ? operandText(static_cast<std::int64_t>(error()), OperandType::Error) : QString()});
}

QString PendingRequest::successWords(const Request& request) const {
    switch (request.op()) {
        case OpCode::Create: return tr("%1 created %2 with the value “%4” through %3.");
        case OpCode::SetData: return tr("%1 wrote “%4” to %2 through %3.");
        case OpCode::Delete: return tr("%1 deleted %2 through %3.");
        case OpCode::Exists:
            return error() == ErrorCode::Ok ? tr("%1 set a watch for the next change to %2.")
                                            : tr("%1 set a watch for the creation of %2.");
        case OpCode::GetData:
            if (!m_read) return tr("%1 read %2 from %3. The znode has changed since then.");
            return m_read->empty() ? tr("%1 read %2 from %3: no data.") : tr("%1 read %2 from %3: “%4”.");
        default: return tr("%3 replied to %1's %5 request.");
    }
}

QString PendingRequest::failureWords(const Request& request) const {
    switch (error()) {
        case ErrorCode::NoNode:
            return request.op() == OpCode::Create ? tr("%3 told %1 that the parent of %2 does not exist (%6).")
                                                  : tr("%3 told %1 that %2 does not exist (%6).");
        case ErrorCode::NodeExists: return tr("%3 told %1 that %2 already exists (%6).");
        case ErrorCode::NotEmpty:
            return tr("%1 could not delete %2 because the znode has children (%6). Delete them first.");
        case ErrorCode::NoChildrenForEphemerals:
            return tr("%1 could not create %2: an ephemeral znode cannot have children (%6).");
        case ErrorCode::SessionExpired: return tr("%1's session has ended (%6). Reconnect the client.");
        case ErrorCode::ConnectionLoss:
            if (!m_sent) return tr("%1 could not connect to a server, so its request was never sent (%6).");
            return isWrite(request.op()) ? tr("%1 lost its connection and cannot tell whether %2 was changed (%6).")
                                         : tr("%1 lost its connection before a reply arrived (%6).");
        default:
            return isSpecialPath(request.path())
                       ? tr("%2 is reserved for ZooKeeper, so the %5 request was rejected (%6).")
                       : tr("%1's %5 request for %2 was rejected (%6).");
    }
}

std::vector<Command> PendingRequest::remedy(const ClusterView& view) const {
    if (!m_reply || error() != ErrorCode::NoNode) return {};
    ClientCall call = std::get<ClientCall>(m_command);
    if (call.request.op() != OpCode::SetData && call.request.op() != OpCode::Create) return {};
    std::vector<Command> calls;
    if (call.request.op() == OpCode::SetData)
        call.request = createRequest(call.request.path(), CreateMode::Persistent, call.request.data());
    while (call.request.path().size() > 1 && !znodeAtServer(view, m_reply->peer.server(), call.request.path())) {
        calls.insert(calls.begin(), call);
        call.request = createRequest(std::string(parentPath(call.request.path())));
    }
    return calls;
}

}  // namespace zab
