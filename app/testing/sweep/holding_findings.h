// SPDX-License-Identifier: GPL-3.0-or-later
// What a program has lost through a fault, and has not got back: znodes, watches, or its session.
#pragma once

#include "app/testing/sweep/hit_run.h"

namespace zab {

std::optional<TraceFinding> findExpiredZnode(const HitRun& r);
std::optional<TraceFinding> findLackingZnode(const HitRun& r);
std::optional<TraceFinding> findLostWatch(const HitRun& r);
std::optional<TraceFinding> findNoSession(const HitRun& r);

QString lostWatchClause(const std::string& path);

}  // namespace zab
