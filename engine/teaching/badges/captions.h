// SPDX-License-Identifier: GPL-3.0-or-later
// The ids of all sentences that a caption can be.
#pragma once

#include "engine/teaching/badges/caption.h"

namespace zab {

enum class CaptionId : std::uint8_t {
#define ZAB_CAPTION(id, ...) id,
#include "engine/teaching/badges/captions_list.h"
#undef ZAB_CAPTION
    Count_,
};

}  // namespace zab
