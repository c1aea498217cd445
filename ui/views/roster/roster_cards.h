// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the column of the roster. It is the same in every view that has it.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

void drawRoster(Canvas& canvas, const ViewInput& in, const Roster& roster, const std::vector<Zxid>& atStake);
/// Removes the clients whose cards the view has drawn elsewhere.
void vacateRowsOfDrawnClients(const Canvas& canvas, Roster& roster);

}  // namespace zab
