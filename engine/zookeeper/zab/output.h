// SPDX-License-Identifier: GPL-3.0-or-later
// What a replica hands to the server above it. A replica makes no calls. It adds these to its effects, and the
// server handles them in order.
#pragma once

#include "engine/zookeeper/zab/message.h"

#include <variant>

namespace zab {
namespace output {

/// The next transaction. `serving`: it is committed, and whoever waits or watches hears of it; else it comes from the
/// log or from synchronization.
struct Apply {
    TxnRef txn;
    bool serving = false;
    Zxid lastProcessed;         ///< with it
    std::uint64_t history = 0;  ///< the same
};
/// In the place of all that it holds; nullptr: nothing.
struct Restore {
    SnapshotRef snapshot;
};
/// What it holds now goes in there.
struct Picture {
    std::shared_ptr<Snapshot> snapshot;
};
struct StartServing {
    ServerState role = ServerState::Following;
};
struct StopServing {};
/// A search for a leader begins, or has ended.
struct Looks {
    bool begins = true;
};
/// A packet that zab only carries: REQUEST, REVALIDATE, SYNC, or the sessions in a PING reply.
struct Carried {
    ServerId from;
    Forwarded packet;
};
/// The leader's PING, which the server answers with the sessions that it has heard of.
struct Pinged {
    ServerId leader;
    ConnectionId connection = 0;
    Zxid zxid;
};

}  // namespace output

using Output = std::variant<output::Apply, output::Restore, output::Picture, output::StartServing, output::StopServing,
                            output::Looks, output::Carried, output::Pinged>;

}  // namespace zab
