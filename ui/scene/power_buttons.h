// SPDX-License-Identifier: GPL-3.0-or-later
// The button on each server's card that crashes it or restarts it.
#pragma once

#include "ui/scene/shape_builder.h"
#include "ui/scene/stage_layout.h"

namespace zab {

void addPowerButtons(std::vector<ShapeGroup>& groups, const ClusterView& view, const StageLayout& layout,
                     const ShapeBuilder& draw);

/// "Crash S3" or "Restart S3".
QString powerButtonName(const QString& server, bool isRunning);

}  // namespace zab
