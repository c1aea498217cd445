// SPDX-License-Identifier: GPL-3.0-or-later
// A list of children depends on every create and delete in its znode, so a search has too many orders to try. Yet most
// impossible lists are impossible because of a single child, and that is quick to show.
#pragma once

#include "engine/simulator/calls/znode_model.h"

namespace zab {

/// Returns true only if no order explains the replies in `known`. False says nothing.
bool isImpossibleForOneChild(const CallHistory& history, const CallSet& known);

}  // namespace zab
