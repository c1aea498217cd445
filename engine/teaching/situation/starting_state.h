// SPDX-License-Identifier: GPL-3.0-or-later
// A situation with everything chosen that it left open, or the reason why it cannot arise.
#pragma once

#include "engine/teaching/situation/situation.h"

#include <variant>

namespace zab {

struct StartingState {
    struct Server {
        Situation::State state = Situation::State::Off;
        std::vector<Zxid> log = {};  ///< the last write of each epoch that has any
        Epoch epoch = 0;             ///< its currentEpoch
        /// The counters of its last write, and of the last applied one, in the leader's epoch.
        std::int64_t logged = 0, applied = 0;

        Zxid last() const { return log.empty() ? Zxid() : log.back(); }
    };

    std::vector<Server> servers;
    int voters = 0;
    ServerId leader;
    Epoch epoch = 0;  ///< the leader's
    int clients = 0;  ///< With a leader, their sessions are the first writes of its epoch.
    bool startsInTurn = false;

    int quorum() const { return voters / 2 + 1; }
    const Server& server(ServerId id) const { return servers[static_cast<std::size_t>(id.value - 1)]; }
    std::vector<ServerId> ids() const;
    /// The servers that have joined the leader. Those that are stopped now have crashed since.
    bool isInHistory(ServerId id) const { return leader && server(id).epoch == epoch; }
    /// The counter of the newest write in the leader's epoch that a quorum has logged.
    std::int64_t loggedByQuorum() const;
    /// The counter up to which every packet can take its usual course. After it, some that are due must wait.
    std::int64_t settled() const;
};

/// The situation needs 1 to kMaxServers servers, and at least two voters if it has an observer.
std::variant<StartingState, SituationProblem> startingStateOf(const Situation& situation);

}  // namespace zab
