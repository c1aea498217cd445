// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the values of calls and commits beside the trace. The world has no part in it, so no search copies them.
#pragma once

#include "engine/core/base/event.h"

#include <string>

namespace zab {

class Trace;
class World;
struct Command;

constexpr bool isOfCalls(EventKind kind) {
    using enum EventKind;
    return kind == ClientRequest || kind == ClientReply || kind == TxnApplied || kind == LeaderEstablished ||
           kind == Command;
}

/// `world` is the one right after the event's step, and `command` is that step's, if it had one.
void recordCalls(const Event& e, const Command* command, const World& world, Trace& trace);

/// Returns the data itself, or else its beginning and a digest, which still tells it from other data.
std::string recordedValue(std::string_view data);

}  // namespace zab
