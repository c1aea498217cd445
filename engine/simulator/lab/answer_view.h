// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a reply that the views show.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/zookeeper/wire/records.h"

namespace zab {

class SafetyChecker;
class Trace;
class World;

/// `path` is the path of the call, and is used unless the reply names one. Only the first 120 bytes of a read are kept,
/// so the cost does not grow with the reply.
AnswerView answerView(OpCode op, const std::string& path, const Reply& reply);

/// Adds a ReadRecord to the trace if the ClientReply ends a read. It must be an event of the world's last step.
void recordRead(const Event& reply, const World& world, const SafetyChecker& checker, Trace& trace);

}  // namespace zab
