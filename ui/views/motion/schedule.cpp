// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/schedule.h"

#include "engine/core/base/check.h"

#include <algorithm>

namespace zab {

void Schedule::require(std::size_t earlier, std::size_t later, double ms) {
    ZAB_CHECK(earlier < later);
    m_needs.at(later).push_back({earlier, ms});
}

void Schedule::settle() {
    for (const std::vector<Need>& needs : m_needs) {
        double ms = m_times.empty() ? 0 : m_times.back();
        for (const Need& need : needs) ms = std::max(ms, m_times[need.earlier] + need.ms);
        m_times.push_back(ms);
    }
}

std::size_t Schedule::stillAt(double ms) const {
    std::size_t still = 0;
    while (still + 1 < end() && m_times[still + 1] <= ms) ++still;
    return still;
}

double softShareOf(double ms, double startMs, double lengthMs) {
    constexpr double kRamp = 0.2, kSpeed = 1 / (1 - kRamp);
    const double time = std::clamp((ms - startMs) / lengthMs, 0.0, 1.0), nearEnd = std::min(time, 1 - time);
    const double way = kSpeed * (nearEnd < kRamp ? nearEnd * nearEnd / (2 * kRamp) : nearEnd - kRamp / 2);
    return time < 0.5 ? way : 1 - way;
}

}  // namespace zab
