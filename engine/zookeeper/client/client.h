// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated client, as ZooKeeper's client library has it: a SendThread with an outgoing and a pending queue, an EventThread, the maps
// of watches, a list of servers, and the newest zxid that it has seen (§6, §7.4).
#pragma once

#include "engine/core/base/prng.h"
#include "engine/zookeeper/client/call_manner.h"
#include "engine/zookeeper/client/client_state.h"
#include "engine/zookeeper/client/client_watches.h"
#include "engine/zookeeper/client/event_thread.h"
#include "engine/zookeeper/client/host_provider.h"
#include "engine/zookeeper/client/kept_replies.h"
#include "engine/zookeeper/client/recipes/recipes.h"
#include "engine/zookeeper/client/traffic_job.h"
#include "engine/zookeeper/server/protocol.h"
#include "engine/zookeeper/zab/effects.h"
#include "engine/zookeeper/zab/variants.h"

#include <deque>

namespace zab {

struct Load {
    static constexpr std::string_view kPathPrefix = "/load-";
    int outstanding = 0;       ///< 0 = no load
    int bytes = 100;
    std::int64_t total = 0;    ///< 0 = for ever
    std::int64_t sent = 0;
};

/// A regular value; inputs append their effects in order. Three timers: TimerKind::ClientWake of the SendThread, which this class is,
/// TimerKind::ClientCallback of its EventThread, and TimerKind::ClientRecipe of its recipes.
class Client {
public:
    /// Cleaning: the connection has gone, and nobody is told yet (SendThread.cleanup); then Waiting for the next attempt.
    enum class State : std::uint8_t { Idle, Connecting, Connected, Cleaning, Waiting, Closed, Dead, Expired, AuthFailed };

    /// A call that has no answer yet.
    struct Call {
        std::shared_ptr<const ClientCallBody> body;
        CallManner manner = {};
        bool keepsReply = false;
    };

    Client();
    /// `timeout`: what its sessions ask for unless connect() says otherwise. `seed`: of the scenario. `defects`: of its release.
    Client(ClientId id, int servers, SimTime timeout, std::uint64_t seed = 1, EnumSet<Defect> defects = {}, MyIds myIds = {});

    /// A new session, or the present one moves; server 0 = the next in its list, timeout 0 = the usual one, of a session its own.
    void connect(SimTime now, ServerId server, SimTime timeout, Effects& out);
    void trackList() { m_tracksList = true; }          ///< it watches /zookeeper/config, and goes by that list (Curator's EnsembleTracker)
    void allowReadOnly() { m_canBeReadOnly = true; }   ///< from its next connection on a server without a quorum will do
    void keepTo(ServerId server);                      ///< its connection string has only this server; 0 = all again
    ServerId onlyServer() const { return m_only; }
    void setServerCount(int servers) { m_servers = servers; }   ///< a handle keeps the list that it was made with
    void call(SimTime now, Request request, Effects& out, CallManner manner = {}, bool keepsReply = false);
    void close(SimTime now, Effects& out);
    void die(Effects& out);
    void setLoad(SimTime now, Load load, Effects& out);
    void receive(SimTime now, ServerId from, ConnectionId connection, const Message& m, Effects& out);
    void wake(SimTime now, Effects& out, bool reached = true);
    void setCallbackTime(SimTime t);
    void callbackDone(SimTime now, Effects& out);

    // A real client (client_real.cpp) is a program outside: it has no timer here, and only keeps the books of what goes through its socket.
    /// `address`: with its port. A connection that it has is closed first.
    void openReal(SimTime now, ServerId server, const std::string& address, const Handshake& handshake, bool isStrict, Effects& out);
    void sendReal(SimTime now, std::int32_t xid, Request request, Effects& out);
    void hangUp(SimTime now, Effects& out);
    bool isReal() const { return !m_address.empty(); }
    const std::string& address() const { return m_address; }
    ConnectionId connection() const { return m_connection; }
    bool isLinked() const { return m_state == State::Connected || m_state == State::Connecting; }

    // Recipes (§10). After every input runRecipes() has to follow: it lets them act on what has come.
    void seedRecipes(std::uint64_t seed) { m_recipes.seed(seed); }
    bool startRecipe(SimTime now, const RecipeOptions& options, Effects& out);   ///< false: it takes part there already
    bool leaveRecipe(SimTime now, const std::string& path, Effects& out);        ///< false: it takes no part there
    void recipeTimer() { m_recipeTimer = kNever, m_recipes.timerFired(); }
    void runRecipes(SimTime now, Effects& out);
    const Recipes& recipes() const { return m_recipes; }
    const TrafficJob& traffic() const { return m_traffic; }
    TrafficJob& editTraffic() { return m_traffic; }   ///< the next runRecipes() acts on the change

    void addTo(StateDigest& d) const;   ///< all that can matter (state_digest.cpp); of a client without recipes
    ClientId id() const { return m_id; }
    State state() const { return m_state; }
    /// ZooKeeper.States.isAlive; one that is not never comes back, a new handle has to be made.
    bool isAlive() const { return m_state != State::Closed && m_state != State::Dead && m_state != State::Expired && m_state != State::AuthFailed; }
    bool isClosing() const { return m_closing; }
    bool canBeReadOnly() const { return m_canBeReadOnly; }
    bool cleansUp() const { return m_cleanups > 0; }   ///< its next timer ends a sleep of SendThread.cleanup
    ServerId server() const { return m_server; }
    SessionId session() const { return m_session; }
    Zxid lastZxid() const { return m_lastZxid; }
    int outstanding() const { return static_cast<int>(m_outgoing.size() + m_pending.size()); }
    std::int64_t done() const { return m_done; }
    const Request& lastCall() const { return m_lastCall; }
    const Reply& lastReply() const { return m_lastReply; }
    const Reply& lastRead() const { return m_lastRead; }        ///< the last getData that a server has answered, with its path
    const KeptReplies& keptReplies() const { return m_keptReplies; }
    const Load& load() const { return m_load; }
    std::string loadPath() const { return std::string(Load::kPathPrefix) + std::to_string(m_id.value); }
    /// A load that has sent all of its writes then repeats none that fails.
    void endSentLoad() { if (m_load.total > 0 && m_load.sent >= m_load.total) m_load = {}; }
    OpCode answered() const { return m_answered; }              ///< what the last reply is the answer to
    SessionId lastSession() const { return m_lastSession; }     ///< the present one, or the one that it had last
    bool hasReply() const { return m_done > 0; }
    const ClientWatches& watches() const { return m_watches; }

    const EventThread& events() const { return m_events; }
    const std::vector<EventThread>& oldEvents() const { return m_oldEvents; }   ///< of handles before this one: they empty their queues
    const std::deque<Call>& outgoing() const { return m_outgoing; }   ///< not yet written
    const std::deque<Call>& pending() const { return m_pending; }     ///< written, awaiting the reply
    std::int32_t lastXid() const { return m_lastXid; }                ///< of the call made last; 0 = none
    const HostProvider& hosts() const { return m_hosts; }
    ServerId next() const { return m_state == State::Waiting ? m_next : ServerId{}; }   ///< which server it will try; 0 unless it sleeps
    SimTime retryAt() const { return m_state == State::Waiting ? m_due : SimTime{}; }   ///< and when
    SimTime negotiated() const { return m_negotiated; }
    SimTime readTimeout() const { return usec(m_negotiated.us * 2 / 3); }
    SimTime connectTimeout() const { return usec((m_recipes.kazoo() ? m_wanted : m_negotiated).us / std::max(1, m_addresses)); }
    SimTime lastHeard() const { return m_lastHeard; }
    SimTime lastSend() const { return m_lastSend; }
    const std::vector<Request>& auth() const { return m_auth; }       ///< what it says of itself on every new connection

    ClientState apiState() const;   ///< Closed if the process is dead
    std::string_view stateWord() const { return clientStateName(apiState()); }

private:
    // client.cpp: calls, answers, events
    void addAuth(SimTime now, Request request, Effects& out);
    void tell(SimTime now, KeeperState state, Effects& out);
    void notified(SimTime now, ServerId from, const WatcherEventBody& event, Effects& out);
    void replied(SimTime now, const ClientReplyBody& r, Effects& out);
    void failPending(SimTime now, ErrorCode why, Effects& out);
    void failAll(SimTime now, ErrorCode why, Effects& out);
    void finish(SimTime now, const Call& call, Reply reply, Effects& out);
    void unregister(SimTime now, const Call& call, Reply& reply, Effects& out);
    ErrorCode lossError() const;
    void flush(SimTime now, Effects& out);
    void write(SimTime now, Call c, Effects& out);
    void feed(SimTime now, Effects& out);
    void armCallbacks(Effects& out);

    // client_real.cpp
    void receiveReal(SimTime now, const Message& m, Effects& out);
    void connectedReal(SimTime now, const ConnectResponse& r, Effects& out);
    void repliedReal(SimTime now, const ClientReplyBody& r, Effects& out);
    void writeReal(SimTime now, Call c, Effects& out);
    void endReal(SimTime now, State state, Effects& out);
    // client_traffic.cpp
    SimTime runTraffic(SimTime now, Effects& out);   ///< returns when it has to run again
    // client_recipes.cpp
    void makeCalls(SimTime now, Effects& out);
    bool hearEvents(SimTime now);
    bool endSessionByClock(SimTime now, Effects& out);
    SimTime lostAt() const { return m_suspended == kNever ? kNever : m_suspended + m_negotiated; }

    // client_connection.cpp: the life of a connection
    void startAnew(ServerId server, SimTime timeout, Effects& out);
    void shuffleHosts(ServerId first);
    void endForGood(SimTime now, State state, int cleanups, Effects& out);
    void cleanUp(SimTime now, int times, Effects& out);
    void cleanedUp(SimTime now, Effects& out);
    void tellLoss(SimTime now, Effects& out);
    void sendThreadEnds(SimTime now, Effects& out);
    void open(SimTime now, Effects& out);
    void connected(SimTime now, const ConnectResponse& r, Effects& out);
    void prime(SimTime now, Effects& out);
    void readList(SimTime now, Effects& out);
    void takeList(SimTime now, const std::string& text, Effects& out);
    void giveUp(SimTime now, Effects& out);
    void disconnected(SimTime now, Effects& out);
    void tryNext(SimTime now, Effects& out);
    void tryNextAsKazoo(SimTime now, Effects& out);
    void awaitAnswerAsKazoo(SimTime now, bool reached, Effects& out);
    void lookAsKazoo(SimTime now, Effects& out);
    void idleAsKazoo(SimTime now, Effects& out);
    void ping(SimTime now, Effects& out);
    void wakeBy(SimTime now, SimTime due, Effects& out);
    bool pingDue(SimTime now) const;
    void look(SimTime now, Effects& out);
    void arm(SimTime now, SimTime at, Effects& out);

    ClientId m_id;
    int m_servers = 0;
    int m_addresses = 0;           ///< in the connection string of its handle
    ServerId m_only;
    MyIds m_myIds;                 ///< by which /zookeeper/config lists them
    State m_state = State::Idle;
    Prng m_random;
    HostProvider m_hosts;
    bool m_primed = false;         ///< a socket was connected once (not isFirstConnect)
    ServerId m_server, m_next;
    ConnectionId m_connection = 0;
    SessionId m_session;
    SimTime m_usual = msec(10000), m_wanted = msec(10000), m_negotiated = msec(10000);
    Zxid m_lastZxid;
    SimTime m_lastHeard, m_lastSend;
    SimTime m_due = kNever;        ///< when the SendThread has to look at the clock
    SimTime m_wakeAt = kNever;     ///< when its timer fires: not later
    SimTime m_callbackAt = kNever;
    int m_cleanups = 0;            ///< how often SendThread.cleanup still sleeps
    std::int32_t m_nextXid = 1, m_lastXid = 0, m_writtenXid = 0;
    std::deque<Call> m_outgoing;   ///< not yet written
    std::deque<Call> m_pending;    ///< written, awaiting the reply
    bool m_closing = false;        ///< closeSession was called: nothing more is taken, and a lost connection stays lost
    std::vector<Request> m_auth;
    EnumSet<Defect> m_defects;
    ClientWatches m_watches;
    EventThread m_events;
    std::vector<EventThread> m_oldEvents;
    Recipes m_recipes;
    SimTime m_recipeTimer = kNever;
    bool m_stopped = false;           ///< the program has closed its library, which makes no new handle then
    bool m_lacksPassword = false;     ///< a real one, of the session that it asks for
    bool m_pingOutstanding = false;   ///< only kazoo looks at it
    static constexpr SimTime kFirstRetry = msec(100);
    SimTime m_retryDelay = kFirstRetry;   ///< KazooRetry: the next sleep after a vain round, without what is drawn
    SimTime m_suspended = kNever;  ///< since when its watchers know that it is disconnected; kNever: it is not, or LOST
    Load m_load;
    TrafficJob m_traffic;          ///< outlives a crash: the program starts again with its process
    std::int64_t m_done = 0;
    Request m_lastCall;
    Reply m_lastReply, m_lastRead;
    KeptReplies m_keptReplies;
    OpCode m_answered = OpCode::None;
    SessionId m_lastSession;
    bool m_tracksList = false, m_canBeReadOnly = false;
    bool m_isReadOnly = false;     ///< its server was, at the last connection
    bool m_hasSeenWriter = false;  ///< a server that was not: until then its session is one server's own, and no other is asked for it
    std::string m_address;         ///< of a real one
    bool m_isStrict = false;       ///< See RealOpen::isStrict.
};

}  // namespace zab
