// SPDX-License-Identifier: GPL-3.0-or-later
// What a program asked of the ensemble in one run, and where the fault hit.
#pragma once

#include "app/testing/sweep/holdings.h"
#include "engine/runs/document/branch_info.h"
#include "engine/simulator/world/request_fault.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zab {

class Trace;
class World;

/// A request that the program has sent.
struct ProgramCall {
    SessionId session{};
    OpCode op = OpCode::None;  ///< a value of opFamily()
    std::string path{};
    std::optional<ErrorCode> result{};  ///< none: the server sent no reply
    bool isSequential = false;          ///< a create that got another name than it asked for
    bool asksWatch = false, setsWatch = false;
    SimTime repliedAt{};  ///< If there is no reply, this is the time of the request.
    /// If the connection broke before the reply arrived: the index of the first call after that.
    std::optional<std::size_t> interruptedAt{};
    /// The client may now rely on an ephemeral znode without asking again: the request has created one, or its session
    /// owns one and then pauses or sends nothing more.
    bool leavesOwnerIdle = false;
};

struct CreatedEphemeral {
    std::string path;
    SessionId session{};
    std::size_t call = 0;                    ///< the index of its create in RunLog::calls()
    std::optional<std::size_t> deletedBy{};  ///< This indexes the delete call, if there is one.
};

/// A one-shot watch has fired.
struct WakeUp {
    SessionId session{};
    std::string path;
    WatchEventType type{};
    SimTime time{};
    std::size_t nextCall = 0;  ///< the index of the first call after it
};

struct FaultHit {
    RunPlace place{};
    SessionId session{};
    std::size_t call = 0;                   ///< its index in RunLog::calls()
    std::vector<std::string> ephemerals{};  ///< of the session, at that time
    bool hasLearnedOfExpiry = false;
    std::set<SessionId> newSessions{};       ///< opened after the client learned that its session had expired
    std::set<SessionId> laterSessions{};     ///< all that were opened after the hit
    std::optional<SimTime> reconnectedAt{};  ///< when the client got its session back, or learned of the expiry
    /// The paths of the watches that have since ended with a connection, and that nobody has set again.
    std::set<std::string> lostWatches{};
};

class RunLog {
public:
    static constexpr std::size_t kMostCalls = 1'000'000;  ///< later ones are not kept
    static constexpr int kBusyRepeats = 1000;

    explicit RunLog(std::optional<RequestFault> fault = {}) : m_fault(std::move(fault)) {}
    /// `steps` counts the run's steps so far, including the one that produced the event.
    void observe(const Event& e, const Trace& trace, const World& world, std::int64_t steps);
    void noteHoldings(const World& world) { m_holdings = holdingsOf(m_sessions, world); }

    const std::optional<RequestFault>& fault() const { return m_fault; }
    const std::vector<ProgramCall>& calls() const { return m_calls; }
    const std::optional<FaultHit>& hit() const { return m_hit; }
    /// Call this if the program under test cannot have noticed the fault.
    void forgetHit() { m_hit.reset(); }
    /// Where two clients first claimed one lock.
    const std::optional<RunPlace>& overlap() const { return m_overlap; }
    bool hasClaims() const { return m_hasClaims; }
    /// In the order of their creation, without those that a multi has created.
    const std::vector<CreatedEphemeral>& ephemerals() const { return m_ephemerals; }
    const std::vector<WakeUp>& wakeUps() const { return m_wakeUps; }
    /// A call that its session has sent kBusyRepeats times within seconds, while no write succeeded.
    std::optional<std::size_t> busyCall() const { return m_busyCall; }
    /// The newest request is repeated fast enough to become a busyCall().
    bool isRepeatingFast() const { return m_isRepeatingFast; }
    /// As of the last noteHoldings().
    const Holdings& holdings() const { return m_holdings; }
    /// Some session holds a watch of the same kind on that path.
    bool isWatching(const HeldWatch& watch) const;
    /// O(calls).
    bool readsDataOf(const std::string& path) const;
    /// kNever unless the session was closed or has expired.
    SimTime endOf(SessionId session) const;
    bool hasConnections() const { return !m_sessions.empty(); }
    std::int64_t connectionChanges() const { return m_connectionChanges; }

private:
    /// A session that owned an ephemeral znode at its last reply.
    struct Owner {
        std::string znode;                    ///< This is any one of the session's ephemeral znodes.
        std::optional<std::size_t> lastCall;  ///< This is unset if the call created such a znode, or another followed.
        SimTime repliedAt;
    };

    struct Repeats {
        int count = 0;
        SimTime since;
    };

    void observeConnection(const Event& e);
    void noteEphemerals(const Event& reply, const std::string& path, const World& world, std::size_t call);
    void countRepeats(std::size_t call);
    void observeCall(const Event& e, const std::string& path, const World& world);
    void beginIdling(const Event& reply, const std::string& path, const World& world, std::size_t call);
    void endIdling(SessionId session, SimTime now);
    void observeWatch(const Event& e, const std::string& path);
    void noteHit(const Event& e, const std::string& path, const World& world, RunPlace place);

    std::optional<RequestFault> m_fault;
    std::vector<ProgramCall> m_calls;
    std::map<std::pair<ClientId, std::int64_t>, std::size_t> m_unanswered;  ///< by xid
    std::map<SessionId, std::set<std::string>> m_watches;
    bool m_hasJustSetWatch = false;  ///< The next reply belongs to the request that set the watch.
    std::set<SessionId> m_sessions;
    std::map<SessionId, Owner> m_owners;
    std::optional<FaultHit> m_hit;
    std::optional<RunPlace> m_overlap;
    bool m_hasClaims = false;
    std::vector<CreatedEphemeral> m_ephemerals;
    std::map<std::string, std::size_t> m_undeleted;  ///< the index in m_ephemerals
    std::vector<WakeUp> m_wakeUps;
    std::map<std::tuple<SessionId, OpCode, std::string>, Repeats> m_repeats;  ///< since the last write
    std::optional<std::size_t> m_busyCall;
    bool m_isRepeatingFast = false;
    std::map<SessionId, SimTime> m_ends;
    std::int64_t m_connectionChanges = 0;
    Holdings m_holdings;
};

}  // namespace zab
