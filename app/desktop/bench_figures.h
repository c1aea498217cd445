// SPDX-License-Identifier: GPL-3.0-or-later
// What the measurements of both programs share: the run, the clock, and the two figures that summarize many.
#pragma once

#include "engine/core/platform/process.h"
#include "engine/script/language/script.h"

#include <QJsonObject>

#include <algorithm>
#include <ctime>
#include <optional>
#include <variant>
#include <vector>

namespace zab {

/// How long the run may be in which the window is measured.
constexpr int kLeastBenchEvents = 20'000, kMostBenchEvents = 2'000'000;

/// Ready for events without end: a quorum, and a client that always has so many writes on their way.
inline Script benchRun(int servers, int outstanding) {
    const std::string text = "servers " + std::to_string(servers) +
                             "\nstart all\nrun until leader\nC1 connect\nrun 1s\nC1 load outstanding " +
                             std::to_string(outstanding) + " bytes 100\n";
    return std::get<Script>(parseScript(text, "bench"));
}

/// Of the processor, whatever else the machine is busy with.
template <class Work>
double millisecondsOf(Work work) {
    const std::clock_t begin = std::clock();
    work();
    return static_cast<double>(std::clock() - begin) * 1000 / CLOCKS_PER_SEC;
}

inline QJsonValue bytesSince(std::optional<double> before) {
    const std::optional<double> now = platform::allocatedBytes();
    return before && now ? QJsonValue(*now - *before) : QJsonValue();
}

inline QJsonObject medianAndWorst(std::vector<double> values) {
    if (values.empty()) return {};
    std::sort(values.begin(), values.end());
    return {{"median", values[values.size() / 2]}, {"worst", values.back()}};
}

}  // namespace zab
