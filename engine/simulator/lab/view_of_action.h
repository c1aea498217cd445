// SPDX-License-Identifier: GPL-3.0-or-later
// Which view shows what is going on, when neither the lesson nor the user has chosen one.
#pragma once

#include "engine/simulator/lab/view_kind.h"

namespace zab {

class Lab;

/// The view of the last command, or of the election, recovery or watch that followed it. It depends only on the run up
/// to the present step, so stepping back shows the same views again.
ViewKind viewOfAction(const Lab& lab);

}  // namespace zab
