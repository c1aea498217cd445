// SPDX-License-Identifier: GPL-3.0-or-later
// The benchmarks in zab and zablab share this workload, this clock, and these summary statistics.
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

/// These limits bound the length of the run in which the window is measured.
constexpr int kLeastBenchEvents = 20'000, kMostBenchEvents = 2'000'000;

inline Script benchScript(const std::string& text) { return std::get<Script>(parseScript(text, "bench")); }

inline void carryOutForBench(const Script& script, Lab& lab) {
    bool hasFailed = false;
    for (const Statement& statement : script.statements) carryOut(statement, lab, hasFailed);
}

/// Returns a script that never runs out of events, because its client keeps `outstanding` writes in flight.
inline Script benchRun(int servers, int outstanding) {
    const std::string text = "servers " + std::to_string(servers) +
                             "\nstart all\nrun until leader\nC1 connect\nrun 1s\nC1 load outstanding " +
                             std::to_string(outstanding) + " bytes 100\n";
    return benchScript(text);
}

/// Measures processor time, so that other load on the machine does not count.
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
