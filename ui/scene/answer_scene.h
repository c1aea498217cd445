// SPDX-License-Identifier: GPL-3.0-or-later
// What a client knows, written beside it: the value that it has read, its last answer or error, the calls that it waits
// for.
#pragma once

#include "ui/scene/client_places.h"

namespace zab {

/// A note for each of the first few clients that were told to ask something, where there is room near them. Fills
/// scene.answers.
void addAnswers(StageScene& scene, const ClusterView& view, const StageLayout& layout, const ClientPlaces& clients,
                const ShapeBuilder& draw, const StageOptions& options);

}  // namespace zab
