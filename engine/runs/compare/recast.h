// SPDX-License-Identifier: GPL-3.0-or-later
// A script for another number of servers.
#pragma once

#include "engine/script/language/script.h"

namespace zab {

/// Changes a lenient script so that so many servers vote; observers come after them. Empty = done; else why not.
/// If the voter with the largest id was the first to lead, the new largest id takes its part: the leader's crash stays
/// the leader's crash. Each further server starts with one of the others, with the same disk, and is on its side of a
/// partition.
Phrase recast(Script& script, std::int64_t voters, ServerId firstLeader);

}  // namespace zab
