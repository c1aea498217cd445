// SPDX-License-Identifier: GPL-3.0-or-later
// Rings around what has decided a question.
#pragma once

#include "ui/scene/shape_builder.h"
#include "ui/scene/stage_layout.h"

namespace zab {

/// Around the log entry or the value that a spot names; where that is not in the picture, around its server. O(spots ×
/// groups).
void markEvidence(std::vector<ShapeGroup>& groups, const std::vector<Evidence::Spot>& spots, const StageLayout& layout,
                  const ShapeBuilder& draw);

}  // namespace zab
