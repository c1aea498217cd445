// SPDX-License-Identifier: GPL-3.0-or-later
// A lost packet leaves nothing to draw, so the step of an injected fault gets a label at its client, in any view.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

void addFaultMark(StageScene& scene, const ViewInput& in, const Theme& theme);

}  // namespace zab
