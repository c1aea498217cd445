// SPDX-License-Identifier: GPL-3.0-or-later
// What a person does to the ensemble, told as a sentence: "crash S1" -> "S1 crashed."
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/world/command.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace zab {

class Trace;

/// Empty if there is no command, or if its .lab line says it best.
QString commandSentence(const Command* command, const MyIds& ids);
/// The same for a Command event. Its run tells a waiter that gives up from a holder that releases its lock.
QString commandSentence(const Event& action, const Trace& trace);
/// Whether the Command event is the `release` of a client that was only waiting.
bool endsWaitForLock(const Event& action, const Trace& trace);
/// For several servers that crash at the same instant.
QString crashSentence(const std::vector<ServerId>& servers, const MyIds& ids);
/// "S1, S2, C1 | S3"
QString partitionWords(const Partition& partition, const MyIds& ids);
/// Two or three words: "S5 crashed". Every fault and repair has them, but a rare request has none.
QString commandWords(const Command& command, const MyIds& ids);
/// The same for a button, which shows the beginning of the line for a rare command.
QString actionWords(const std::shared_ptr<const Command>& command, const std::string& line, const MyIds& ids);
/// "rule vote-order disabled" for a `without` line; any other line as it is.
QString lineWords(const std::string& line);

/// Curator and kazoo begin a znode's name with a random id, which tells a reader nothing. It becomes an ellipsis.
QString withoutRecipeId(const std::string& path);

}  // namespace zab
