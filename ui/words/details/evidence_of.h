// SPDX-License-Identifier: GPL-3.0-or-later
// Which observations of a real ensemble are behind the thing that the user has clicked.
#pragma once

#include "engine/real_ensemble/observed/observed_run.h"
#include "ui/models/lens/lens.h"

namespace zab {

/// A few of those before `position`, newest first. For a server, the one that its state rests on comes first.
std::vector<EventId> observationsBehind(const Selection& selection, const real::ObservedRun& run, EventId position);

}  // namespace zab
