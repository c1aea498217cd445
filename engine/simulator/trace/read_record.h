// SPDX-License-Identifier: GPL-3.0-or-later
// What a read returned. Its events have only the error code, and cannot gain more without changing every digest.
#pragma once

#include "engine/core/base/event.h"

#include <string>

namespace zab {

/// Compares a reply with the writes that were committed when the server sent it. If neither field is set, no log tells.
struct Freshness {
    bool isFresh = false;
    Zxid missed = {};  ///< the newest committed write that would have changed the reply
    bool operator==(const Freshness&) const = default;
};

struct ReadRecord {
    EventId reply = kNoEvent;  ///< its ClientReply event
    std::string value = {};    ///< the beginning of the data, or of the list of children
    bool isCut = false;
    Freshness freshness = {};
    bool operator==(const ReadRecord&) const = default;
};

}  // namespace zab
