// SPDX-License-Identifier: GPL-3.0-or-later
// The clients of one server in the Writes view, with their calls, their replies and the messages in between.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/writes/writes_facts.h"

namespace zab {

/// `area` begins at the right edge of the server's card.
void drawClientsBeside(Canvas& canvas, const ViewInput& in, ServerId server, std::vector<SeatedClient> clients,
                       const QRectF& area);

}  // namespace zab
