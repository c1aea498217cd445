// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the transaction logs and snapshots in a version-2 folder.
#pragma once

#include "engine/core/base/split.h"
#include "engine/core/base/types.h"

namespace zab {

struct DataFileName {
    bool isLog = false;  ///< false for a snapshot
    Zxid zxid;
    /// The name has an ending that no server writes, as in log.5.fixed.
    bool hasOddEnding = false;
};

/// Like ZooKeeper's Util.getZxidFromName, this accepts anything after a second dot.
inline std::optional<DataFileName> parseDataFileName(std::string_view name) {
    const std::vector<std::string_view> parts = splitAt('.', name);
    if (parts.size() < 2 || (parts[0] != "log" && parts[0] != "snapshot")) return std::nullopt;
    const Zxid zxid{wholeNumber(parts[1], 16).value_or(-1)};
    if (zxid.value < 0) return std::nullopt;
    const bool isCompressed = parts.size() == 3 && (parts[2] == "gz" || parts[2] == "snappy");
    return DataFileName{parts[0] == "log", zxid, parts.size() > 2 && !isCompressed};
}

}  // namespace zab
