// SPDX-License-Identifier: GPL-3.0-or-later
// Log viewers export the newest line first. This passes a file's lines on with the oldest first, and with their
// numbers.
#pragma once

#include "engine/real_ensemble/logs/log_collector.h"

namespace zab::real {

class LineOrder {
public:
    explicit LineOrder(LogCollector& collector) : m_collector(collector) {}

    void addLine(std::string_view text, bool isClean) {
        if (m_order == Order::OldestFirst) m_collector.addLine(text, ++m_lines, isClean);
        else hold(text);
    }
    void finish();

private:
    enum class Order : std::uint8_t { Undecided, OldestFirst, NewestFirst };
    struct HeldLine {
        std::size_t begin = 0, size = 0;
        LogLine::Type type = LogLine::Type::Unknown;
    };

    void hold(std::string_view text);
    void countStamp(const LogLine& line);
    void decide();
    void passOn(std::size_t index);
    void passOnBackward();
    [[nodiscard]] bool areTracesUpsideDown() const;

    LogCollector& m_collector;
    LogLineParser m_parser;
    Order m_order = Order::Undecided;
    std::string m_text;
    std::vector<HeldLine> m_held;
    std::int64_t m_lines = 0;                                   ///< how many lines were passed on
    std::map<std::string, WallTime, std::less<>> m_lastStamps;  ///< by origin
    int m_rises = 0, m_falls = 0;
};

}  // namespace zab::real
