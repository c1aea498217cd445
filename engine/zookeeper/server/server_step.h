// SPDX-License-Identifier: GPL-3.0-or-later
// Private to the server's files: one input being handled.
#pragma once

#include "engine/zookeeper/server/server.h"

namespace zab {

class Server::Step {
public:
    Step(Server& server, const EnsembleConfig& config, SimTime now, Effects& out)
        : m_s(server), m_config(config), m_now(now), m_out(out), m_applied(server.applied()) {}

    /// Lets `input` call the replica, and then takes in its output, each at its place among the effects.
    template <class Input>
    void toReplica(Input input) {
        const std::size_t from = m_out.list().size();
        input(m_s.m_replica);
        takeOutput(from);
    }

    // Clients
    void clientPacket(ClientId client, ConnectionId connection, const Message& m);
    void sessionTick();
    void expire(SessionId session, RuleId why);
    void containerCheck();
    void startReadOnly();
    void prepareDone();
    void finalDone();
    /// The end of every input: what waited in a socket that is read again.
    void readOn() {
        if (m_s.m_unread > 0) readUnread();
    }

private:
    class Asker;   // a connection, as the records of engine/zookeeper/ops see it

    // The replica's output (server.cpp)
    void takeOutput(std::size_t from);
    void take(const output::Apply& o);
    void take(const output::Restore& o);
    void take(const output::Picture& o);
    void take(const output::StartServing& o);
    void take(const output::StopServing& o);
    void take(const output::Looks& o);
    void take(const output::Carried& o);
    void take(const output::Pinged& o);
    void apply(const output::Apply& o);
    void tell(const Txn& txn, Reply& reply, const TreeChanges& changes);   ///< who waits for it, and who watches
    void revalidate(ServerId from, const Revalidation& r);
    void showMembers();

    void planContainerCheck();
    void findEmptyContainers();
    void deleteNextContainer();
    void connect(ClientId client, ConnectionId connection, const ConnectRequest& request);
    void newSession(Connection& c);
    void reopen(Connection& c, const std::string& password);
    bool hasOnlyGlobalSessions() const { return m_s.isReadOnly() && m_config.variants.answersAsIn; }   ///< and so can open and renew none
    bool hasMoved(SessionId session) const;
    void close(ClientId client, bool tell);
    void closeSilent();
    void endHere(SessionId session);
    void closed(SessionId session);
    void sessionConfirmed(Connection& c, bool valid);
    void refuseSession(Connection& c);
    bool touch(SessionId session, std::int32_t timeoutMs);   ///< false: the session is gone, or being closed

    // The request pipeline (pipeline.cpp)
    void packet(Connection& c, const Message& m);
    void call(Connection& c, std::shared_ptr<const ClientCallBody> body);
    void process(Connection& c, std::shared_ptr<const ClientCallBody> body);
    void read(Connection& c, std::shared_ptr<const ClientCallBody> body);   ///< now, or behind a write of its session
    void submit(Connection& c, std::shared_ptr<const ClientCallBody> body);
    /// At the leader: check, make the transaction, propose. `owner` is the server that holds the session's connection.
    void propose(Waiting request, ServerId owner, const std::shared_ptr<const AuthIds>& ids);
    void proposeOwn(SessionId session, Request request, ServerId owner);   ///< nobody is answered
    void enter(Waiting request);
    Waiting leave(std::map<SessionId, Fifo<Waiting>>::iterator queue);
    Waiting takeFinished(SessionId session, std::int32_t xid);             ///< without a call: it came in elsewhere
    void completed(SessionId session, std::int32_t xid, Reply* r);   ///< takes the reply; without one: a sync
    void release(SessionId session);
    Connection* askedBy(const Waiting& request);
    /// Before 3.8.5 a check outside a multi is a write (ZOOKEEPER-2623).
    Route routeOf(OpCode op) const { return op == OpCode::Check && m_config.variants.answersAsBefore({3, 8, 5}) ? Route::Write : opInfo(op).route; }
    bool goesToLeader(OpCode op) const { return routeOf(op) >= Route::Leader; }
    bool goesToLeader(const ClientCallBody& call) const { return call.injectedError == ErrorCode::Ok && goesToLeader(call.request.op()); }
    bool needsCommit(const ClientCallBody& call) const { return goesToLeader(call) && !(call.request.op() == OpCode::Sync && leading()); }
    SessionId queueOf(SessionId session) const { return m_config.standalone() ? SessionId{} : session; }
    bool tooMuch(const Connection& c) const;
    void pauseIfTooMuch(Connection& c);
    void answered(Connection& c);
    void readUnread();

    // Its first and its last processor (processors.cpp)
    void toPrepare(Submitted s);
    void prepared(Submitted s);
    void toFinal(Committed c);
    void finish(const Committed& c);
    void releaseAll();
    void endProcessors();

    // The end of the pipeline (answers.cpp)
    void answerRead(Connection& c, const ClientCallBody& body);
    void answerAtOnce(Connection& c, const ClientCallBody& body);
    void refuseWrite(Connection& c, const ClientCallBody& body);   ///< while it is read-only
    Reply answerOf(Connection& c, const ClientCallBody& call);
    void fire(Connection& c, WatchEventType type, const std::string& path, RuleId rule);
    void reply(Connection& c, const ClientCallBody& body, Reply r);
    void fireWatches(const TreeChanges& changes);

    Connection* bySession(SessionId session);
    SimTime bucket(std::int32_t timeoutMs) const;
    bool leading() const {
        const auto* l = std::get_if<Leading>(&m_s.m_replica.role());
        return l && !l->closing;
    }
    ServerId self() const { return m_s.m_replica.self(); }
    std::int64_t clockMs() const { return m_config.clockStartMs + m_now.us / 1000; }

    Server& m_s;
    const EnsembleConfig& m_config;
    SimTime m_now;
    Effects& m_out;
    Zxid m_applied;   ///< the newest in the tree: the replica may be further, with output that is still to be taken
};

}  // namespace zab
