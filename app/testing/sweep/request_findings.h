// SPDX-License-Identifier: GPL-3.0-or-later
// What a program did about a request that a fault has interrupted.
#pragma once

#include "app/testing/sweep/hit_run.h"

namespace zab {

std::optional<TraceFinding> findOrphan(const HitRun& r);
std::optional<TraceFinding> findUnreleasedZnode(const HitRun& r);
std::optional<TraceFinding> findIgnoredError(const HitRun& r);
/// Finds a wrong or missing retry in a run that has failed.
std::optional<TraceFinding> findMishandledRequest(const HitRun& r);

}  // namespace zab
