// SPDX-License-Identifier: GPL-3.0-or-later
// The writes that clients have sent and that one server has not applied yet.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct PendingWrite {
    std::string path;
    std::string op;   ///< The name of the operation, from opName().
    ClientId client;  ///< 0 if it is no longer known
};

/// Returns the writes, starting with the logged ones in zxid order. A write that the leader has refused changes no
/// znode, and is left out.
std::vector<PendingWrite> pendingWritesOn(const ViewInput& in, const ServerView& shown);

}  // namespace zab
