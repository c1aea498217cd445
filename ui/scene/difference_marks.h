// SPDX-License-Identifier: GPL-3.0-or-later
// Yellow means "differs now": a ring around what is in another state in the other future, a ground under a field that
// differs.
#pragma once

#include "engine/compare/difference.h"
#include "ui/scene/shape_builder.h"
#include "ui/scene/stage_layout.h"

namespace zab {

/// Puts the ground under the labels among the group's shapes from number `first` on, at most so many.
void markLabels(ShapeGroup& g, std::size_t first, const ShapeBuilder& draw, int most = 1);
/// Puts a ring of that width, at scale 1, behind the group.
void markWithRing(ShapeGroup& g, const QRectF& around, double radius, double width, const ShapeBuilder& draw);
/// Adds to the group's words that it differs.
void sayItDiffers(ShapeGroup& g, const ShapeBuilder& draw);

/// Marks all groups that differ as a whole, and adds the places of servers that only the other future has. A card marks
/// its own fields.
void markDifferences(std::vector<ShapeGroup>& groups, const Differences& differences, const StageLayout& layout,
                     const ShapeBuilder& draw);

}  // namespace zab
