// SPDX-License-Identifier: GPL-3.0-or-later
// Terminals and mail programs wrap long lines. This joins the rows again, and passes the lines on to LineOrder.
#pragma once

#include "engine/real_ensemble/logs/line_order.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

namespace zab::real {

struct LineWrap {
    std::size_t width = 0;  ///< 0 if the lines are whole
    bool isAtSpaces = false;
};

/// The width is not known in advance, so the joiner infers it from a block of rows at a time.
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
