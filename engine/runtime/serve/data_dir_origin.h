// SPDX-License-Identifier: GPL-3.0-or-later
// Notices data that was copied into a data directory from elsewhere. ZAB compares only zxids, so servers with the
// data of different ensembles would form a quorum and serve different trees. Everything here throws DataDirError.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/zookeeper/zab/txn_log.h"

namespace zab {

struct FolderData {
    std::string folder;
    std::shared_ptr<const Durable> disk;  ///< has a snapshot
};

/// Throws if two folders have different transactions under one zxid. Returns a warning if two have none in common,
/// which a server that is far behind can cause too. O(n log n) in the znodes and transactions, for each pair.
Phrase checkCommonOrigin(std::vector<FolderData> folders);

/// A checksum of the logs and snapshots in a folder; empty if there are none. O(their bytes).
std::string fingerprintOfData(const std::string& folder);

}  // namespace zab
