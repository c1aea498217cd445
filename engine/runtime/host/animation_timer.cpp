// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/animation_timer.h"

#include <atomic>

namespace zab {
namespace {

std::atomic<qint64> skippedNs{0};

}  // namespace

void AnimationTimer::skip(std::chrono::milliseconds time) { skippedNs += std::chrono::nanoseconds(time).count(); }

qint64 AnimationTimer::restart() {
    const qint64 passedMs = elapsed();
    start();
    return passedMs;
}

qint64 AnimationTimer::nowNs() {
    return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count() + skippedNs;
}

}  // namespace zab
