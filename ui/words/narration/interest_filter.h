// SPDX-License-Identifier: GPL-3.0-or-later
// Which events of a run concern certain clients, servers and paths.
#pragma once

#include "engine/simulator/trace/trace.h"

#include <map>
#include <set>

namespace zab {

/// An event has to concern one entry of each list that is not empty.
struct Interest {
    std::set<ActorId> clients = {}, servers = {};
    std::vector<std::string> paths = {};  ///< each with all that is below it
    bool isInAll() const { return clients.empty() && servers.empty() && paths.empty(); }
};

/// A write concerns the client that asked for it and its path, also where only its zxid is named. A violation concerns
/// everybody.
class InterestFilter {
public:
    InterestFilter(Interest interest, const Trace& trace) : m_interest(std::move(interest)), m_trace(trace) {}

    /// Call it for every event, in order: it follows sessions and the newest writes.
    bool passes(const Event& e);

private:
    struct Match {
        bool client = false, server = false, path = false;
    };
    Match matchOf(const Event& e) const;
    Match matchOfCommand(const Event& e) const;
    void note(Match& match, ActorId actor) const;
    bool coversPath(std::string_view text, bool isFirstWord) const;
    void followWrites(const Event& e, Match& match);

    Interest m_interest;
    const Trace& m_trace;
    std::set<SessionId> m_sessions;  ///< of the clients of interest

    std::set<std::pair<std::int64_t, SessionId>> m_requests;  ///< open ones for a path of interest: xid and session
    std::map<Zxid, Match> m_writes;                           ///< the newest for such a client or path
};

}  // namespace zab
