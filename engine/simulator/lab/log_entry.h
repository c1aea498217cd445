// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/simulator/lab/cluster_view.h"

#include <algorithm>

namespace zab {

/// Returns the entry with this zxid, or nullptr. A bug such as ZOOKEEPER-1277 can put one zxid into a log twice. The
/// newer entry is then the one that the server proposes and applies, so all views show that one.
inline const LogCell* entryAt(const std::vector<LogCell>& entries, Zxid zxid) {
    const auto found = std::ranges::find(entries.rbegin(), entries.rend(), zxid, &LogCell::zxid);
    return found == entries.rend() ? nullptr : &*found;
}

}  // namespace zab
