// SPDX-License-Identifier: GPL-3.0-or-later
// The findings that need no fault and no other run to compare with.
#pragma once

#include "app/testing/sweep/findings.h"
#include "app/testing/sweep/run_log.h"

namespace zab {

std::optional<TraceFinding> findBusyLoop(const RunLog& log);
/// Finds a znode that the program needs and nobody has created. Without `countsReads`, only a create's parent counts.
std::optional<TraceFinding> findMissingZnode(const RunLog& log, bool countsReads);
std::optional<TraceFinding> findOnlyFailedCreates(const RunLog& log);
/// A watch has fired, and the client that did not set it again has missed the next change.
std::optional<TraceFinding> findMissedChange(const RunLog& log);
/// The release of a lock wakes several contenders, although only one of them can get it.
std::optional<TraceFinding> findHerd(const RunLog& log);

QString adviceOnOneShotWatches();

}  // namespace zab
