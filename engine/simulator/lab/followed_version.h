// SPDX-License-Identifier: GPL-3.0-or-later
// Which writes of the traffic a class follows. The steps and the pictures both ask here, so they tell of the same one.
#pragma once

#include "engine/core/base/types.h"
#include "engine/zookeeper/client/traffic_job.h"

#include <charconv>

namespace zab {

/// The traffic writes "v1", "v2" and so on. One write in four has landed before the next such one sets out.
inline bool isFollowedVersion(std::string_view value) {
    constexpr std::int64_t kOneIn = 4;
    std::int64_t version = 0;
    if (value.starts_with('v')) std::from_chars(value.data() + 1, value.data() + value.size(), version);
    return version % kOneIn == 1;
}

/// The first write of an epoch is followed too, because it shows that the ensemble has recovered.
inline bool isFollowedInTraffic(Zxid zxid, std::string_view path, std::string_view value) {
    return zxid.counter() == 1 || (path == TrafficJob::kConfig && isFollowedVersion(value));
}

}  // namespace zab
