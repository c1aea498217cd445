// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the facts of any amount of input within a fixed amount of memory.
#pragma once

#include "engine/real_ensemble/logs/log_piece.h"

namespace zab::real {

class FactBudget {
public:
    static constexpr std::size_t kUsualBytes = std::size_t{96} << 20;

    explicit FactBudget(std::size_t bytes = kUsualBytes) : m_limit(bytes) {}

    void count(const FactDraft& draft, const LogPiece& piece);
    void countText(std::size_t bytes) { m_used += bytes; }
    /// Call this for a fact far from any election. Once the budget has dropped any facts, routine ones are refused and
    /// counted as dropped.
    bool refuses(FactKind kind);
    std::int64_t dropped() const { return m_dropped; }
    bool isExceeded() const { return m_used > m_limit; }
    /// Drops the older half of the kind that is most in the way, until there is room. Sessions go long before
    /// elections, and a flood of one kind does not push out a rare one.
    void makeRoom(LogPieces& pieces);

private:
    std::size_t m_limit, m_used = 0;
    std::int64_t m_dropped = 0;
};

}  // namespace zab::real
