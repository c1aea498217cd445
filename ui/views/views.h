// SPDX-License-Identifier: GPL-3.0-or-later
// The views. The window, the phones and all exports get their pictures here.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/view_kind.h"
#include "engine/simulator/trace/trace.h"
#include "ui/drawing/scene/stage_options.h"

namespace zab {

QString viewTitle(ViewKind kind);
const char* viewKeys(ViewKind kind);
/// Returns the views in the order of their tabs and shortcuts.
std::vector<ViewKind> viewsInOrder();
/// The names that --view takes, for help texts: "overview, election, ..., or cap".
QString viewChoices();
/// A real server reports no queues and ACKs, and its logs do not show locks.
bool canShow(ViewKind kind, ViewSource source);

/// A pure function of its arguments. `trace` ends at the moment of `cluster`.
StageScene buildView(ViewKind kind, const ClusterView& cluster, const Trace& trace, const StageOptions& options,
                     const Theme& theme, QSizeF size);

/// One, two or four views of the same moment in one scene.
StageScene buildSplit(const std::vector<ViewKind>& kinds, const ClusterView& cluster, const Trace& trace,
                      const StageOptions& options, const Theme& theme, QSizeF size);
QRectF splitPane(std::size_t pane, std::size_t panes, QSizeF size);

}  // namespace zab
