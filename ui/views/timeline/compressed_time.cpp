// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/compressed_time.h"

#include <algorithm>
#include <cmath>

namespace zab {

void CompressedTime::note(SimTime time) {
    constexpr SimTime kShortest = msec(12), kMargin = usec(500);  // a hop or an fsync is no silence
    if (time - m_last > kShortest) m_silences.push_back({m_last + kMargin, time - kMargin, placeOf(m_last + kMargin)});
    m_last = std::max(m_last, time);
}

void CompressedTime::rewind(SimTime time) {
    while (!m_silences.empty() && m_silences.back().from > time) m_silences.pop_back();
    m_last = time;
}

double CompressedTime::placeOf(SimTime time) const {
    const auto next =
        std::partition_point(m_silences.begin(), m_silences.end(), [time](const Silence& s) { return s.from <= time; });
    if (next == m_silences.begin()) return static_cast<double>(time.us);
    const Silence& s = *(next - 1);
    if (time >= s.to) return s.place + kWidth + static_cast<double>((time - s.to).us);
    return s.place + kWidth * static_cast<double>((time - s.from).us) / static_cast<double>((s.to - s.from).us);
}

SimTime CompressedTime::timeAt(double place) const {
    const auto next = std::partition_point(m_silences.begin(), m_silences.end(),
                                           [place](const Silence& s) { return s.place <= place; });
    if (next == m_silences.begin()) return usec(std::llround(place));
    const Silence& s = *(next - 1);
    if (place >= s.place + kWidth) return s.to + usec(std::llround(place - s.place - kWidth));
    return s.from + usec(std::llround((place - s.place) / kWidth * static_cast<double>((s.to - s.from).us)));
}

}  // namespace zab
