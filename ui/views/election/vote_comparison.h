// SPDX-License-Identifier: GPL-3.0-or-later
// Votes compared field by field: those of all candidates, or the two that one server has compared.
#pragma once

#include "ui/views/election/election_panel.h"

namespace zab {

/// The candidates that `voter` can hear of. They are ranked once the run has compared them.
ElectionPanel rankingPanel(const ViewInput& in, const ServerView& voter);
/// How a server has compared two votes, or why it did not compare the one that it has just received.
std::optional<ElectionPanel> pairwisePanel(const ViewInput& in);

}  // namespace zab
