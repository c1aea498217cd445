// SPDX-License-Identifier: GPL-3.0-or-later
// Numbers, times and zxids as the language writes them, both ways.
#pragma once

#include "engine/core/base/split.h"
#include "engine/core/base/types.h"
#include "engine/zookeeper/client/event_thread.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/variants.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace zab::script {

constexpr SimTime kLongestTime = sec(1000000);
/// Of the runs that this lab saves: raised where the same lines mean something else than before. All older ones are read as they were meant.
constexpr std::int64_t kRunVersion = 2;
/// Of a file with several runs, their marks and their votes (engine/runs/document).
constexpr std::int64_t kDocumentVersion = 6;
constexpr std::int64_t kFirstDocumentVersion = 3;

/// Ignores case, as the language does.
bool sameWord(std::string_view a, std::string_view b);
/// The value from `first` to before `end` that has this name: spelt exactly so if there is one, else whatever its case.
template <class T, class NameOf>
std::optional<T> byName(std::string_view name, NameOf nameOf, int first = 0, int end = static_cast<int>(T::Count_)) {
    std::optional<T> found;
    for (int i = first; i < end; ++i) {
        if (nameOf(static_cast<T>(i)) == name) return static_cast<T>(i);
        if (!found && sameWord(nameOf(static_cast<T>(i)), name)) found = static_cast<T>(i);
    }
    return found;
}

/// Where the two names of "S1-S2" part; npos for one name. An id may be negative.
inline std::size_t dashOfLink(std::string_view word) { return word.find('-', 2); }

std::optional<std::int64_t> parseNumber(std::string_view text);   ///< decimal digits, at most 18
std::optional<std::uint64_t> parseSeed(std::string_view text);    ///< the whole range of 64 bits
std::optional<SimTime> parseTime(std::string_view text);          ///< "2s", "1.5ms", "500us"; up to kLongestTime
std::optional<Zxid> parseZxid(std::string_view text);             ///< "2.8", or "0x200000008" as in ZooKeeper
std::optional<std::int64_t> parsePercent(std::string_view text);  ///< "5%", "0.25%" -> millionths
std::optional<double> parseFactor(std::string_view text);         ///< "0.33", "-1", "0"; up to four decimals

std::string timeText(SimTime t);                                  ///< the shortest exact form: "2s", "1500us"
std::string secondsText(SimTime t);                               ///< "4.218300s"
/// "at 4.218300s after 1234 mark 5f0c1a2b"; without a mark where it is 0.
std::string momentText(SimTime time, std::int64_t step, std::uint32_t mark);
std::string percentText(std::int64_t ppm);
std::string factorText(double factor);

std::optional<ErrorCode> errorByName(std::string_view name);
std::optional<WatchEventType> watchEventByName(std::string_view name);   ///< of a znode: not None
std::optional<KeeperState> keeperStateByName(std::string_view name);
std::optional<OpCode> callByName(std::string_view name);   ///< of a call that a client can make: "getData"

}  // namespace zab::script
