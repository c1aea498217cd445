// SPDX-License-Identifier: GPL-3.0-or-later
// The faults that a test aims at a client, and what happens when they hit. Private to the world's files.
#pragma once

#include "engine/simulator/world/command_frame.h"

namespace zab {

/// Adds nothing where no fault has been set up, so that other runs keep their digests.
void addFaultsTo(Digest& d, const ClientFaults& faults);

class FaultCommands : CommandFrame {
public:
    using CommandFrame::CommandFrame;

    Phrase operator()(const ExpireSession& c);
    Phrase operator()(const DisconnectSession& c);
    Phrase operator()(const RefuseConnections& c);
    Phrase operator()(const DelayClient& c);
    Phrase operator()(const RequestFault& c);
    Phrase operator()(const ClaimLock& c);

    /// Sees a packet just before its receiver does, and may change it. True if the packet is lost.
    bool intercept(PendingInput& in);

private:
    bool interceptConnect(const PendingInput& in, const ConnectRequest& request);
    bool interceptRequest(PendingInput& in, const ClientCallBody& call);
    bool interceptReply(const PendingInput& in, const ClientReplyBody& reply);
    void noteHit(const PendingInput& in, std::int32_t xid, const RequestFault& fault);
    void lose(const PendingInput& in);
    void crashLeader();
    void expire(SessionId session);
    /// nullptr if there is no such client, or no client has that session.
    const Client* find(const SessionName& name) const;
};

}  // namespace zab
