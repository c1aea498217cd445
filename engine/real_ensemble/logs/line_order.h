// SPDX-License-Identifier: GPL-3.0-or-later
// Undoes what viewers do to a log: they wrap long lines, and they export the newest line first. A file's lines are
// passed on whole, with the oldest first, and with their numbers.
#pragma once

#include "engine/real_ensemble/logs/log_collector.h"
#include "engine/real_ensemble/logs/text_scan.h"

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

struct LineWrap {
    std::size_t width = 0;  ///< 0 if the lines are whole
    bool isAtSpaces = false;
};

/// Joins the rows into which a terminal or a mail program broke the lines. It judges a block of rows at a time.
class LineJoiner {
public:
    explicit LineJoiner(LogCollector& collector) : m_order(collector) {}

    void addLine(std::string_view text, bool isClean) {
        if (text.size() < m_wholeBelow && !beginsAnotherLog(text)) m_order.addLine(text, isClean);
        else hold(text);
    }
    void finish();

private:
    static bool beginsAnotherLog(std::string_view text) {
        return scan::begins(text, "==> ") || scan::begins(text, "```");
    }
    void hold(std::string_view text);
    void passOnBlock();

    LineOrder m_order;
    LogLineParser m_parser;
    std::vector<std::string> m_block;
    LineWrap m_wrap;
    int m_doubts = 0;
    std::size_t m_wholeBelow = 0;  ///< Shorter rows need no look, because a row of their length was not wrapped.
};

}  // namespace zab::real
