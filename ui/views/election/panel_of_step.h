// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses what the Election view explains at this step, and fills in the steps that follow the vote.
#pragma once

#include "ui/views/election/election_panel.h"

namespace zab {

ElectionPanel panelOfStep(const ViewInput& in);

}  // namespace zab
