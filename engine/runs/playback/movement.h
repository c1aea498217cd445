// SPDX-License-Identifier: GPL-3.0-or-later
// How a run has come to its present place, so that a picture can move there instead of jumping.
#pragma once

#include "engine/simulator/lab/keyframe.h"

#include <algorithm>
#include <vector>

namespace zab {

struct Movement {
    /// Time has simply passed, as it does in every frame of a timeout.
    bool flows = false;
    double speed = 1;
    /// The run has made a step, so the way here is shown. After a jump or a click, the picture is here at once.
    bool isStep = false;
    bool isOfPlay = false;
    /// The step brings a new caption, and the last one needs this much more time to be read.
    int unreadMs = 0;
    /// These are the moments within the step. The earliest comes first, also after a step back.
    std::vector<Keyframe> keyframes = {};
};

/// A step with that many keyframes may move for this long at 1×. A picture that needs more time moves faster.
constexpr int longestMotionMs(std::size_t keyframes) {
    constexpr std::size_t kMostWaitedFor = 6;
    return 1900 + 500 * static_cast<int>(std::min(keyframes, kMostWaitedFor));
}

}  // namespace zab
