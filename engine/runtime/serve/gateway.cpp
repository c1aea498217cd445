// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/gateway.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/split.h"
#include "engine/core/platform/error_text.h"
#include "engine/runtime/serve/four_letters.h"
#include "engine/simulator/world/world.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTcpServer>
#include <QTimer>

#include <algorithm>

namespace zab {
namespace {

// The gateway stops reading from a client with too many open requests or unsent reply bytes. This bounds memory,
// whatever the client sends.
constexpr std::int64_t kMostQueued = 256, kMostUnsent = std::int64_t{1} << 20, kFewBytes = kMostUnsent / 16;
constexpr std::int64_t kMostHeldForAll = std::int64_t{256} << 20;  // Above this total, the fullest sockets are closed.
constexpr int kFramesToSettle = 16, kFramesInTurn = 256;
constexpr std::int64_t kHandshakeMs = 10'000;     // zookeeper.nio.sessionlessCnxnTimeout
constexpr std::int64_t kLongestStallMs = 20'000;  // ZooKeeper closes such a connection after 10 to 20 s
constexpr int kSweepMs = 250, kListenBacklog = 4096;

std::size_t realIndexOf(ClientId client) { return static_cast<std::size_t>(client.value - kMostOwnClients - 1); }
bool isBurden(const ClientSocket& socket) {
    return !socket.client || socket.isEnding() || socket.heldBytes() > kFewBytes;
}
std::string hostOfSocket(const ClientSocket& socket) {
    return socket.facts.address.substr(0, socket.facts.address.rfind(':'));
}

/// Hands out descriptors instead of QTcpSockets.
class Listener final : public QTcpServer {
public:
    Listener(QObject* parent, std::function<void(qintptr)> accept) : QTcpServer(parent), m_accept(std::move(accept)) {}

private:
    void incomingConnection(qintptr descriptor) override { m_accept(descriptor); }

    std::function<void(qintptr)> m_accept;
};

}  // namespace

Gateway::Gateway(GatewayOptions options, Run run) : m_options(std::move(options)), m_run(std::move(run)) {
    auto* sweeper = new QTimer(this);
    connect(sweeper, &QTimer::timeout, this, &Gateway::sweep);
    sweeper->start(kSweepMs);
}

Gateway::~Gateway() = default;

Phrase Gateway::open(int servers) {
    m_ports.resize(static_cast<std::size_t>(servers));
    for (int i = 0; i < servers; ++i) {
        Port& port = m_ports[static_cast<std::size_t>(i)];
        port.server = {i + 1};
        port.listener = new Listener(this, [this, &port](qintptr descriptor) { accept(port, descriptor); });
        port.listener->setListenBacklogSize(kListenBacklog);
    }
    for (int tries = m_options.firstPort == 0 ? 100 : 1;;) {
        // Ephemeral ports lie above this range.
        const int first =
            m_options.firstPort != 0 ? m_options.firstPort : QRandomGenerator::global()->bounded(10000, 30000);
        for (Port& port : m_ports) port.listener->close(), port.port = first + port.server.value - 1;
        const auto taken = std::ranges::find_if(m_ports, [this](Port& port) { return !listen(port); });
        if (taken != m_ports.end() && --tries == 0)
            return say::cannotListen(m_options.address + ":" + std::to_string(taken->port),
                                     platform::asReason(taken->listener->errorString()).toStdString());
        if (taken != m_ports.end()) continue;
        m_options.firstPort = first;
        return {};
    }
}

bool Gateway::listen(Port& port) {
    return port.port <= UINT16_MAX && port.listener->listen(QHostAddress(QString::fromStdString(m_options.address)),
                                                            static_cast<quint16>(port.port));
}

GatewayState Gateway::state() const {
    const auto addressOf = [this](const Port& port) { return m_options.address + ":" + std::to_string(port.port); };
    return {m_options, joinEach(m_ports, ",", addressOf), static_cast<int>(m_sockets.size()), m_hasLeftTheirBranch};
}

void Gateway::accept(Port& port, qintptr descriptor) {
    auto made = std::make_unique<ClientSocket>(descriptor, port.server, QDateTime::currentMSecsSinceEpoch());
    int& fromThere = port.fromAddress[hostOfSocket(*made)];
    if (m_options.maxClientCnxns > 0 && fromThere >= m_options.maxClientCnxns) {
        ++port.stats.rejectedConnections;  // Like ZooKeeper, the gateway closes the connection without a reply.
        return;
    }
    ++fromThere;
    ClientSocket* socket = made.get();
    m_sockets.emplace(socket, std::move(made));
    m_burdens.insert(socket);
    socket->stream.changed = [this, socket] { wake(*socket); };
}

ClientSocket* Gateway::socketOf(ClientId client) const {
    return isRealClient(client) && realIndexOf(client) < m_ofClient.size() ? m_ofClient[realIndexOf(client)] : nullptr;
}

Phrase Gateway::refusal(const Command& command) const {
    ClientId client;
    if (const auto* open = std::get_if<RealOpen>(&command)) client = open->client;
    if (const auto* send = std::get_if<RealSend>(&command)) client = send->client;
    return socketOf(client) ? say::isRealClient(client) : Phrase();
}

// The ports observe their servers often, because a committedLog holds only the newest transactions.
void Gateway::settle() {
    m_isRunBehind = !m_run.settle();
    for (Port& port : m_ports) port.observe(m_run.world().host(port.server), m_run.world().now());
}

void Gateway::wake(ClientSocket& socket) {
    if (!std::exchange(socket.isReady, true)) m_ready.push_back(&socket);
    emit arrived();
}

void Gateway::touch(ClientSocket& socket) {
    if (!std::exchange(socket.isDirty, true)) m_dirty.push_back(&socket);
}

bool Gateway::isLinked(ClientId client, ConnectionId connection) const {
    const auto& all = m_run.world().clients();
    const Client* c =
        client && client.value <= std::ssize(all) ? &all[static_cast<std::size_t>(client.value - 1)]->client : nullptr;
    return c && c->isLinked() && c->connection() == connection;
}

void Gateway::feed(bool mayExecute) {
    if (mayExecute)
        for (const auto& [client, connection] : std::exchange(m_gone, {}))
            if (isLinked(client, connection)) m_run.execute(RealHangUp{client});
    for (ClientSocket* socket : std::exchange(m_ready, {})) {
        socket->isReady = !read(*socket, mayExecute);
        if (socket->isReady) m_ready.push_back(socket);
        touch(*socket);
        settle();
    }
}

bool Gateway::read(ClientSocket& socket, bool mayExecute) {
    if (!socket.client && beginsWithWord(socket.stream.input())) {
        if (m_run.world().host(socket.server).life == Life::Frozen) return socket.stream.isReset();
        tellWord(socket);
    }
    for (int frames = 1; const auto frame = socket.peekFrame(m_run.world().configOf(socket.server).maxBuffer);
         ++frames) {
        if (!answersPing(socket, *frame, mayExecute)) {
            if (!mayExecute && m_options.answersPings && socket.facts.session && socket.unsentBytes() <= kMostUnsent)
                socket.answerWaitingPings(portOf(socket.server), QDateTime::currentMSecsSinceEpoch());
            if (!mayExecute || socket.facts.queued >= kMostQueued || socket.unsentBytes() > kMostUnsent) {
                if (socket.stream.isReset()) socket.close();
                return socket.closes();
            }
            // Replies that are still in the simulator take memory too, and kMostUnsent does not count them.
            if (m_isRunBehind && socket.facts.queued >= kFramesToSettle) return false;
            if (socket.client) request(socket, *frame);
            else greet(socket, *frame);
        }
        socket.dropFrame();
        ++portOf(socket.server).stats.traffic.received;
        if (frames % kFramesToSettle == 0) settle();
        if (frames < kFramesInTurn) continue;
        emit arrived();  // The other sockets get a turn before this one continues.
        return false;
    }
    return true;
}

void Gateway::tellWord(ClientSocket& socket) {
    std::vector<SocketFacts*> all;
    for (const auto& [key, one] : m_sockets)
        if (one->server == socket.server) all.push_back(&one->facts);
    Port& port = portOf(socket.server);
    port.observe(m_run.world().host(port.server), m_run.world().now());
    ++socket.facts.traffic.received, ++port.stats.traffic.received;
    socket.facts.isRead = false;
    socket.close(answerFourLetters(socket.stream.input(), m_run.world(), m_options, port, all));
    ++port.stats.traffic.sent;
}

// A session keeps its client id when it reconnects, so that it stays one client in the cluster view.
ClientId Gateway::numberFor(SessionId session) const {
    const World& world = m_run.world();
    const auto lives = [&world](SessionId one) {
        return std::ranges::any_of(world.config().members, [&](const MemberConfig& m) {
            return world.host(m.id).server.tree().sessionTimeout(one).has_value();
        });
    };
    ClientId unused, deserted;
    for (int i = 0; i < m_options.mostClients && (session || !unused); ++i) {
        const ClientId id{kMostOwnClients + 1 + i};
        if (id.value > std::ssize(world.clients())) return unused ? unused : id;
        const ClientSocket* socket = socketOf(id);
        if (socket && !socket->isEnding()) continue;
        const ClientHost& host = *world.clients()[static_cast<std::size_t>(id.value - 1)];
        const SessionId its = host.client.session();
        if (session && its == session) return id;
        if (socket) continue;
        // An id with a fault is not reused, because the new client would inherit the fault.
        if (host.cutUp != 0 || host.cutDown != 0 || host.at || world.clientFaults().names(id)) continue;
        if (!unused && !(its && lives(its))) unused = id;
        deserted = id;
    }
    return unused ? unused : deserted;
}

void Gateway::greet(ClientSocket& socket, std::string_view frame) {
    const std::optional<Handshake> h = readHandshake(frame);
    const ClientId client = h ? numberFor(h->session) : ClientId();
    if (!h || !client) return socket.close();
    if (ClientSocket* old = socketOf(client)) {  // The client abandoned its old socket with replies still due.
        old->client = {};
        old->close();
        touch(*old);
    }
    ServerStats& stats = portOf(socket.server).stats;
    ++stats.connectRequests;
    stats.revalidations += h->session ? 1 : 0;
    m_run.execute(RealOpen{client, socket.server, socket.facts.address, h->timeoutMs, h->session, h->lastZxidSeen,
                           h->session && h->password != passwordOf(h->session), h->readOnly.value_or(false), true});
    socket.client = client;
    socket.connection = m_run.world().clients()[static_cast<std::size_t>(client.value - 1)]->client.connection();
    socket.noteHandshake(h->readOnly, !h->session, QDateTime::currentMSecsSinceEpoch());
    socket.lastInLab = m_run.world().now();
    m_ofClient.resize(std::max(m_ofClient.size(), realIndexOf(client) + 1));
    m_ofClient[realIndexOf(client)] = &socket;
}

void Gateway::request(ClientSocket& socket, std::string_view frame) {
    JuteReader in(frame);
    std::int32_t xid = 0;
    OpCode op{};
    in(xid, op);
    if (!in.isGood()) return socket.close();
    if (!isLinked(socket.client, socket.connection)) return;  // The simulated connection has already ended.
    if (xid == kPingXid && op == OpCode::Ping) ++socket.facts.queued;
    else socket.noteRequest(xid, QDateTime::currentMSecsSinceEpoch());
    socket.lastInLab = m_run.world().now();
    m_run.execute(RealSend{socket.client, xid, Request::read(op, in)});
}

// The gateway replies to pings itself, but forwards enough of them to keep the simulated session alive. It stops
// replying when the server stays silent, as a frozen or cut-off server does.
bool Gateway::answersPing(ClientSocket& socket, std::string_view frame, bool mayExecute) {
    if (!m_options.answersPings || !socket.facts.session || frame != juteOf(kPingXid, OpCode::Ping)) return false;
    const World& world = m_run.world();
    if (mayExecute && isLinked(socket.client, socket.connection)) {
        const ClientHost& host = *world.clients()[static_cast<std::size_t>(socket.client.value - 1)];
        if (world.now() - host.client.lastHeard() > host.client.readTimeout() && socket.pingsAnswered > 0) return false;
        pingIfDue(socket, m_run.execute);
    }
    socket.answerPing(portOf(socket.server), QDateTime::currentMSecsSinceEpoch());
    return true;
}

void Gateway::pingIfDue(ClientSocket& socket, const std::function<void(const Command&)>& execute) {
    const SimTime now = m_run.world().now();
    if (now - socket.lastInLab <= msec(socket.facts.timeoutMs / 6)) return;
    socket.lastInLab = now;
    ++socket.pingsAnswered;
    execute(RealSend{socket.client, kPingXid, Request(OpCode::Ping)});
}

void Gateway::keepAlive(const std::function<void(const Command&)>& execute) {
    for (const auto& [key, socket] : m_sockets)
        if (m_options.answersPings && socket->facts.session && !socket->isEnding() &&
            isLinked(socket->client, socket->connection))
            pingIfDue(*socket, execute);
}

bool Gateway::isAnybodyGreeting() const {
    return std::ranges::any_of(m_sockets, [this](const auto& one) {
        const Host& host = m_run.world().host(one.second->server);
        return one.second->awaitsGreeting() && isLinked(one.second->client, one.second->connection) &&
               host.life == Life::Up && host.server.serves();
    });
}

void Gateway::deliver(const PendingInput& packet) {
    ClientSocket* socket = socketOf(packet.to.client());
    if (!socket || socket->connection != packet.connection) return;
    const Zxid applied = m_run.world().host(socket->server).server.applied();
    socket->answer(packet.message, portOf(socket->server), applied, QDateTime::currentMSecsSinceEpoch());
    touch(*socket);
}

void Gateway::flush(bool isPresent) {
    const bool hadGone = !m_gone.empty();
    bool mayReadOn = false;
    for (ClientSocket* socket : std::exchange(m_dirty, {})) {
        const bool hasSent = socket->unsentBytes() > 0, stays = socket->flush();
        socket->isDirty = false;
        mayReadOn = mayReadOn || (hasSent && socket->isReady && socket->unsentBytes() <= kMostUnsent);
        if (!stays) remove(*socket);
        else if (isBurden(*socket)) m_burdens.insert(socket);
    }
    for (Port& port : m_ports)
        if (isPresent) follow(port);
    if (mayReadOn || (!hadGone && !m_gone.empty())) emit arrived();
}

void Gateway::follow(Port& port) {
    const Host& host = m_run.world().host(port.server);
    const bool runs = host.life == Life::Up || host.life == Life::Frozen;
    if (std::exchange(port.process, host.process) != host.process || (!runs && port.listener->isListening())) {
        port.listener->close();
        port.forgetProcess();
        for (auto at = m_sockets.begin(); at != m_sockets.end();)
            if (ClientSocket& socket = *(at++)->second; socket.server == port.server) remove(socket);
    }
    if (!runs || port.listener->isListening()) return port.observe(host, m_run.world().now());
    const bool wasLost = std::exchange(port.isLost, !listen(port));
    if (port.isLost && !wasLost) emit portLost(port.port);
}

void Gateway::remove(ClientSocket& socket) {
    if (socket.client) m_ofClient[realIndexOf(socket.client)] = nullptr;
    if (socket.client) m_gone.emplace_back(socket.client, socket.connection);
    if (socket.isReady) std::erase(m_ready, &socket);
    if (socket.isDirty) std::erase(m_dirty, &socket);
    auto& counts = portOf(socket.server).fromAddress;
    if (const auto at = counts.find(hostOfSocket(socket)); --at->second == 0) counts.erase(at);
    m_burdens.erase(&socket);
    m_sockets.erase(&socket);
}

void Gateway::dropClients() {
    while (!m_sockets.empty()) remove(*m_sockets.begin()->second);
    m_gone.clear();
    const auto& clients = m_run.world().clients();
    for (std::size_t i = kMostOwnClients; i < clients.size(); ++i)
        m_gone.emplace_back(clients[i]->client.id(), clients[i]->client.connection());  // Past clients leave too.
}

void Gateway::sweep() {
    const std::int64_t nowMs = QDateTime::currentMSecsSinceEpoch();
    std::vector<std::pair<std::int64_t, ClientSocket*>> holders;
    std::int64_t held = 0;
    const std::size_t before = m_gone.size();
    for (auto at = m_burdens.begin(); at != m_burdens.end();) {
        ClientSocket& socket = **at++;
        const bool isOverdue = socket.isEnding() ? socket.stalledMs(nowMs) > kLongestStallMs
                                                 : !socket.client && nowMs - socket.facts.establishedMs > kHandshakeMs;
        if (isOverdue) remove(socket);
        else if (!isBurden(socket)) m_burdens.erase(&socket);
        else if (const std::int64_t bytes = socket.heldBytes(); bytes > kFewBytes)
            holders.emplace_back(bytes, &socket), held += bytes;
    }
    std::ranges::sort(holders, {}, &std::pair<std::int64_t, ClientSocket*>::first);
    for (const std::int64_t most = kMostHeldForAll + m_run.world().config().maxBuffer; held > most; holders.pop_back())
        held -= holders.back().first, remove(*holders.back().second);
    for (Port& port : m_ports)
        if (port.listener->isListening())
            port.listener->resumeAccepting();  // QTcpServer pauses when it runs out of file descriptors.
    if (m_gone.size() > before || !m_ready.empty()) emit arrived();
}

}  // namespace zab
