// SPDX-License-Identifier: GPL-3.0-or-later
// The gateway to the shown branch. Real clients cannot go back in time: they wait while the run is rewound, and
// they reconnect if it continues in another branch.
#pragma once

#include "engine/runs/branches/branches.h"
#include "engine/runtime/serve/gateway.h"

namespace zab {

class BranchGateway : public Gateway {
public:
    /// `execute` carries out a client's command. `wake` is called from the event loop when serve() has work to do.
    BranchGateway(GatewayOptions options, Branches& branches, std::function<void(const Command&)> execute,
                  const std::function<void()>& wake);

    /// Takes in what the clients have sent, and sends them what the run has produced.
    void serve();
    /// Delivers a packet unless its step is being replayed.
    void deliverOnce(const PendingInput& packet);
    /// Keeps the sessions alive during a long request.
    void pingForClients();

private:
    bool isInPast() const { return m_branches.shown().player.isReplaying(); }
    Lab& lab() const { return m_branches.shown().lab; }

    Branches& m_branches;
    std::int64_t m_toldStep = 0;  ///< the clients have heard the results of the steps before this one
    bool m_isWaking = false;
};

}  // namespace zab
