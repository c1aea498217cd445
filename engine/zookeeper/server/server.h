// SPDX-License-Identifier: GPL-3.0-or-later
// One ZooKeeper server: Replica + tree + sessions + watches + the request pipeline (chapters 3 to 7).
#pragma once

#include "engine/core/base/fifo.h"
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/server/processor.h"
#include "engine/zookeeper/server/protocol.h"
#include "engine/zookeeper/tree/prep.h"
#include "engine/zookeeper/tree/watches.h"
#include "engine/zookeeper/zab/replica.h"

#include <array>
#include <deque>
#include <list>
#include <map>
#include <variant>

namespace zab {

/// A regular value; nothing in it points outside. Inputs append their effects in order.
class Server {
public:
    Server(const EnsembleConfig& config, ServerId self);

    void start(const EnsembleConfig& config, SimTime now, Effects& out);
    void receive(const EnsembleConfig& config, SimTime now, ActorId from, ConnectionId connection, const Message& m, Effects& out);
    void timer(const EnsembleConfig& config, SimTime now, TimerKind kind, Effects& out, bool votesDelivered = true);   ///< as Replica::timer
    void fsyncDone(const EnsembleConfig& config, SimTime now, Effects& out);
    void snapshotDone(const EnsembleConfig& config, SimTime now, Zxid name, Effects& out);
    void fileWritten(const EnsembleConfig& config, SimTime now, Effects& out);
    void forceTimeout(const EnsembleConfig& config, SimTime now, Effects& out, bool votesDelivered = true);
    /// It leads, and the session is alive.
    bool canExpire(SessionId session) const;
    /// As if the session's timeout had passed. Only if canExpire().
    void expire(const EnsembleConfig& config, SimTime now, SessionId session, Effects& out);
    /// As Replica::crash.
    void crash(std::size_t lost, bool torn = false, bool power = false);

    /// For each write or transaction that it begins from now on. It outlasts a crash.
    void setTimeOf(Processor p, SimTime time) { m_processorTimes[static_cast<std::size_t>(p)] = time; }
    SimTime timeOf(Processor p) const { return m_processorTimes[static_cast<std::size_t>(p)]; }

    struct Queue {
        std::size_t size = 0;
        std::vector<std::pair<OpCode, std::string>> first;   ///< each with its path
    };
    struct Queues {
        Queue prepare, commit, final;   ///< commit: session by session
        std::size_t throttled = 0;      ///< connections that it does not read from
    };
    /// With the first `most` of each. O(requests in process + connections).
    Queues queues(std::size_t most) const;
    /// The newest transaction in its tree. The replica's lastProcessed is further while commits wait for the final processor.
    Zxid applied() const { return m_committed.empty() ? m_replica.lastProcessed() : m_applied; }

    void addTo(StateDigest& d) const;   ///< all that can matter (state_digest.cpp)
    /// Paths of the containers that a check of the leader has found empty and not yet asked to delete.
    std::size_t emptyContainers() const { return m_emptyContainers.size(); }
    /// See World::unsharedEntries. O(sessions that wait).
    std::int64_t unsharedEntries() const;
    const Replica& replica() const { return m_replica; }
    Replica& editReplica() { return m_replica; }   ///< before start(): the scenario's disk
    const DataTree& tree() const { return m_tree; }
    const WatchTable& watches() const { return m_watches; }
    int connectionCount() const { return static_cast<int>(m_connections.size()); }
    /// It has no quorum, and answers the reads of clients that can do with that (§8.5).
    bool isReadOnly() const { return m_firstLocalSession != 0; }
    bool serves() const { return m_replica.serving() || isReadOnly(); }
    std::int64_t inProcess() const { return m_inProcess; }   ///< requests of its own clients that wait for a commit, or behind one that does
    const Prep& outstandingChanges() const { return m_prep; }
    std::vector<std::pair<SessionId, SimTime>> expiries() const;   ///< of the leader's tracker, by its clock
    SimTime expiryOf(SessionId session) const { return m_tracked.at(session).expires; }   ///< only if canExpire()
    bool willReport(SessionId session) const { return m_touched.contains(session); }      ///< to its leader, with the next ping
    /// The ids that a client's connection has proved, in order: "digest anna".
    std::vector<std::string> authOf(ClientId client) const;
    SessionId sessionOf(ClientId client) const;   ///< 0: it has no connection here
    /// Open client connections: (client, connection).
    std::vector<std::pair<ClientId, ConnectionId>> clientConnections() const;

private:
    struct Waiting {   ///< a request in process: it waits for its commit, or behind one that does
        SessionId session;
        ConnectionId connection = 0;   ///< of the client that is answered; 0: it came through another server, or from this one itself
        std::shared_ptr<const ClientCallBody> call;
    };
    struct Submitted {   ///< a request before the leader's PrepRequestProcessor
        Waiting request;
        ServerId owner;   ///< the server that holds the session's connection
        std::shared_ptr<const AuthIds> ids;
    };
    using Committed = std::variant<output::Apply, Waiting>;   ///< a transaction, or the leader's answer to a sync
    struct Connection {
        ClientId client;
        ConnectionId id = 0;
        SessionId session;
        std::int32_t timeoutMs = 0;
        bool ready = false;   ///< the session is confirmed
        std::shared_ptr<const AuthIds> ids;   ///< its address, then those that it has proved; they end with the connection
        SimTime used;                    ///< when a packet came or went last
        int outstanding = 0;             ///< requests that are not answered yet, pings apart
        bool paused = false;             ///< too much is in process: what comes stays in the socket
        std::deque<Message> unread;
    };
    struct Tracked {          ///< the leader's session tracker (§6.7)
        std::int32_t timeoutMs = 0;
        SimTime expires;
        ServerId owner;
        bool closing = false;
    };
    class Step;               // one input being handled
    friend class Step;

    DataTree committedTree() const;   ///< with what waits for the final processor

    Replica m_replica;
    DataTree m_tree;
    Prep m_prep;
    WatchTable m_watches;
    std::map<ClientId, Connection> m_connections;
    std::map<SessionId, ClientId> m_bySession;
    /// CommitProcessor.pendingRequests: behind a write of a session waits everything else of that session, whatever connection it came by.
    /// A server alone has no such queues; its one thread for the log is a queue for all (session 0).
    std::map<SessionId, Fifo<Waiting>> m_pending;
    std::list<Submitted> m_submitted;       ///< lists, for these are nearly always empty, and servers are copied often
    std::list<Committed> m_committed;
    Zxid m_applied;                         ///< while m_committed has something
    std::array<SimTime, 2> m_processorTimes{};
    std::int64_t m_inProcess = 0;           ///< requests of its own clients in m_pending and m_submitted
    std::int64_t m_unread = 0;              ///< packets in the sockets of clients that it does not read from
    std::map<SessionId, Tracked> m_tracked;
    std::map<SessionId, std::int32_t> m_touched;
    std::int64_t m_nextSession = 0;
    std::int64_t m_firstLocalSession = 0;   ///< while it is read-only: from this id on no other server knows its sessions
    SimTime m_leadsSince;                   ///< the ContainerManager's timer began then
    SimTime m_containerCheck = kNever;      ///< when it fires next
    std::deque<std::pair<std::string, std::int32_t>> m_emptyContainers;   ///< still to be deleted: path, cversion
};

}  // namespace zab
