// SPDX-License-Identifier: GPL-3.0-or-later
// What the details drawer says about a recipe as a whole, and about a server's or a client's part in a service.
#pragma once

#include "ui/words/details/inspection.h"

namespace zab {

/// Its clients, its newest turns, and what a release costs, also in the other locks of the run.
Inspection inspectRecipe(const std::string& path, const ClusterView& cluster);
/// Adds nothing unless the selection is a server or a client of a run with services.
void addServiceFacts(Inspection& inspection, const Selection& selection, const ClusterView& cluster);

}  // namespace zab
