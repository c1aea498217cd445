// SPDX-License-Identifier: GPL-3.0-or-later
// The password of an `auth` request is saved as it was sent, because a replay needs it.
#pragma once

#include "engine/runs/document/document.h"

namespace zab {

bool holdsPassword(const Command& command);
/// A lesson's passwords are made up, so they count only if a real client has taken part in the run.
bool holdsRealPassword(const Document& document);

}  // namespace zab
