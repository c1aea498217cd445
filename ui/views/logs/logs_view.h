// SPDX-License-Identifier: GPL-3.0-or-later
// The Logs view.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

void drawLogs(Canvas& canvas, const ViewInput& in, const Roster& roster);

}  // namespace zab
