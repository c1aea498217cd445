// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the facts of any amount of input within a fixed amount of memory.
#include "engine/logs/fact_budget.h"

#include <algorithm>
#include <array>

namespace zab::real {

namespace {

constexpr std::size_t kFactKinds = static_cast<std::size_t>(FactKind::LastLine) + 1;

std::size_t bytesOfQuote(const LineRef& line) {
    constexpr std::size_t kAllocations = 80;
    return line ? sizeof(SourceLine) + kAllocations + line->file.size() + line->text.size() : 0;
}

std::size_t bytesOfFact(const Fact& fact) {
    return sizeof(Fact) + fact.text.size() + fact.thread.size() + fact.servers.size() * sizeof(MyId) +
           bytesOfQuote(fact.line) + bytesOfQuote(fact.before);
}

constexpr std::size_t kRoutine = 64;

/// How readily facts of a kind are dropped.
std::size_t dispensability(FactKind kind) {
    using enum FactKind;
    for (const FactKind routine :
         {SessionOpened, SessionSeen, SessionDropped, SessionClosed, Snapshot, NewLogFile, ElectionRequest})
        if (kind == routine) return kRoutine;
    for (const FactKind detail :
         {SessionExpiring, SessionInvalid, ClientRefused, Silence, CannotReach, ChannelBroken, Notification})
        if (kind == detail) return 8;
    return kind == State || kind == Started || kind == QuorumFormed ? 1 : 2;
}

}  // namespace

LineRef FactBudget::quote(const std::string& file, std::int64_t number, std::string_view text) {
    if (m_spares.empty()) return quoteLogLine(file, number, text);
    std::shared_ptr<SourceLine> line = std::move(m_spares.back());
    m_spares.pop_back();
    line->file = file;
    line->number = number;
    if (isQuotableAsItIs(text)) line->text = text;
    else line->text = quotableText(text);
    return line;
}

// A long quote would keep its memory, which nothing counts.
void FactBudget::keepSpare(LineRef& line) {
    constexpr std::size_t kLongestSpare = 512;
    if (line.use_count() == 1 && line->text.capacity() <= kLongestSpare)
        m_spares.push_back(std::const_pointer_cast<SourceLine>(std::move(line)));
}

void FactBudget::count(const Fact& fact) { m_used += bytesOfFact(fact); }

bool FactBudget::refuses(FactKind kind) {
    if (m_dropped == 0 || dispensability(kind) < kRoutine) return false;
    ++m_dropped;
    return true;
}

void FactBudget::makeRoom(LogPieces& pieces) {
    struct Kind {
        std::vector<WallTime> stamps;
        std::size_t bytes = 0, dropped = 0;
        WallTime keptFrom = 0;
    };
    std::array<Kind, kFactKinds> kinds;
    std::size_t used = 0;
    for (const LogPiece& piece : pieces) {
        for (const Fact& fact : piece.facts) {
            Kind& kind = kinds[static_cast<std::size_t>(fact.kind)];
            const std::size_t bytes = bytesOfFact(fact);
            kind.stamps.push_back(fact.stamp);
            kind.bytes += bytes;
            used += bytes;
        }
    }
    while (used > m_limit / 2) {
        std::size_t worst = 0;
        const auto burden = [&](std::size_t i) { return kinds[i].bytes * dispensability(static_cast<FactKind>(i)); };
        for (std::size_t i = 1; i < kFactKinds; ++i)
            if (burden(i) > burden(worst)) worst = i;
        Kind& kind = kinds[worst];
        kind.dropped += (kind.stamps.size() - kind.dropped + 1) / 2;
        used -= (kind.bytes + 1) / 2;
        kind.bytes /= 2;
    }
    for (Kind& kind : kinds) {
        if (kind.dropped == 0) continue;
        const auto last = kind.stamps.begin() + static_cast<std::ptrdiff_t>(kind.dropped - 1);
        std::ranges::nth_element(kind.stamps, last);
        kind.keptFrom = *last;
        // From here on it counts those to drop among the facts with just that stamp.
        kind.dropped = static_cast<std::size_t>(std::count(kind.stamps.begin(), last + 1, kind.keptFrom));
    }
    std::size_t dropped = 0;
    m_spares.clear();
    for (LogPiece& piece : pieces) {
        dropped += std::erase_if(piece.facts, [&](Fact& fact) {
            Kind& kind = kinds[static_cast<std::size_t>(fact.kind)];
            const bool isAtEdge = fact.stamp == kind.keptFrom && kind.dropped > 0;
            if (!isAtEdge && fact.stamp >= kind.keptFrom) return false;
            kind.dropped -= isAtEdge ? 1 : 0;
            keepSpare(fact.line);
            keepSpare(fact.before);
            return true;
        });
        if (piece.facts.capacity() > 4 * piece.facts.size()) piece.facts.shrink_to_fit();
    }
    m_used = used;
    m_dropped += static_cast<std::int64_t>(dropped);
}

}  // namespace zab::real
