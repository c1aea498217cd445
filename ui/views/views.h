// SPDX-License-Identifier: GPL-3.0-or-later
// The way to any view, for the window, the exports and the tests alike.
#pragma once

#include "engine/lab/view_kind.h"
#include "engine/trace/trace.h"
#include "ui/scene/stage_options.h"

namespace zab {

/// A pure function. `size` is in pixels.
StageScene buildView(ViewKind kind, const ClusterView& cluster, const Trace& trace, const StageOptions& options,
                     const Theme& theme, QSizeF size);

}  // namespace zab
