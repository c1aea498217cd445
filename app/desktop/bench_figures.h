// SPDX-License-Identifier: GPL-3.0-or-later
// The benchmarks in zab and zablab share this workload, this clock, and these summary statistics.
#pragma once

#include "engine/core/base/prng.h"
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

/// Returns a script with fifty calls of five clients on three znodes. Two servers lag, so some of the reads are stale.
inline Script benchCalls(std::uint64_t seed) {
    constexpr std::array kCalls{
        "get /a",       "get /b",    "exists /c", "children /", "set /a \"x\"",          "set /a \"y\"",
        "set /b \"x\"", "create /c", "delete /c", "sync /a",    "set /b \"z\" version 2"};
    std::string text =
        "servers 5\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nC3 connect S3\nC4 connect S4\nC5 connect S5\n"
        "link S1-S5 latency 80ms\nlink S2-S5 latency 30ms\nrun 1s\nsay \"Calls\"\nC5 create /a\nC5 create /b\nrun 1s\n";
    Prng random(seed);
    for (int call = 2; call < 50; ++call) {
        text += "C" + std::to_string(1 + random.below(5)) + ' ';
        text += kCalls.at(static_cast<std::size_t>(random.below(std::ssize(kCalls))));
        text += "\nrun " + std::to_string(random.below(40)) + "ms\n";
    }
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
