// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/line_order.h"

namespace zab::real {

void LineOrder::hold(std::string_view text) {
    constexpr int kEnoughStamps = 30;
    constexpr std::size_t kMostSampled = std::size_t{256} * 1024;
    // Each block is reversed separately. The collector then joins the blocks like rotated files.
    constexpr std::size_t kBlock = std::size_t{16} * 1024 * 1024;
    const LogLine line = m_parser.parse(text);
    const std::size_t size = m_text.size() + m_held.size() * sizeof(HeldLine);
    if (size > (line.type == LogLine::Type::Record ? kBlock : 2 * kBlock)) passOnBackward();
    m_held.push_back({m_text.size(), text.size(), line.type});
    m_text.append(text);
    if (m_order != Order::Undecided) return;
    if (line.type == LogLine::Type::Record) countStamp(line);
    if (m_rises + m_falls >= kEnoughStamps || size > kMostSampled) decide();
}

void LineOrder::countStamp(const LogLine& line) {
    WallTime& last = m_lastStamps.try_emplace(std::string(line.origin), line.stamp.time).first->second;
    m_rises += line.stamp.time > last ? 1 : 0;
    m_falls += line.stamp.time < last ? 1 : 0;
    last = line.stamp.time;
}

/// Threads write slightly out of order, and people concatenate logs, so a few backward steps in time mean nothing.
void LineOrder::decide() {
    m_order = m_falls >= 2 && m_falls >= 3 * m_rises ? Order::NewestFirst : Order::OldestFirst;
    if (m_order == Order::NewestFirst) return;
    for (std::size_t i = 0; i < m_held.size(); ++i) passOn(i);
    m_lines = std::ssize(m_held);
    m_held.clear();
}

void LineOrder::finish() {
    if (m_order == Order::Undecided) decide();
    passOnBackward();
}

void LineOrder::passOn(std::size_t index) {
    const std::int64_t number = m_lines + static_cast<std::int64_t>(index) + 1;
    m_collector.addLine(std::string_view(m_text).substr(m_held[index].begin, m_held[index].size), number);
}

/// Some viewers reverse every line, and others keep each stack trace below its record.
bool LineOrder::areTracesUpsideDown() const {
    using enum LogLine::Type;
    std::int64_t balance = 0;
    for (std::size_t i = 1; i < m_held.size(); ++i) {
        const LogLine::Type above = m_held[i - 1].type, below = m_held[i].type;
        balance += above == Record && below == Frame ? 1 : 0;
        balance -= above == Frame && below == Record ? 1 : 0;
    }
    return balance > 0;
}

void LineOrder::passOnBackward() {
    const bool isUpsideDown = areTracesUpsideDown();
    for (std::size_t end = m_held.size(); end > 0;) {
        std::size_t begin = end - 1;
        while (!isUpsideDown && begin > 0 && m_held[begin].type != LogLine::Type::Record) --begin;
        for (std::size_t i = begin; i < end; ++i) passOn(i);
        end = begin;
    }
    m_lines += std::ssize(m_held);
    m_held.clear();
    m_text.clear();
}

}  // namespace zab::real
