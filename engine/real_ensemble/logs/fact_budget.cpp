// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the facts of any amount of input within a fixed amount of memory.
#include "engine/real_ensemble/logs/fact_budget.h"

#include <algorithm>
#include <array>
#include <limits>
#include <type_traits>

namespace zab::real {

namespace {

constexpr std::size_t kFactKinds = std::numeric_limits<std::underlying_type_t<FactKind>>::max() + 1;

/// Estimates the memory that the draft will need as a LogFact.
std::size_t bytesOfFact(const FactDraft& draft, const LogPiece& piece) {
    constexpr std::size_t kAllocations = 80;
    const std::size_t quotes = draft.beforeNumber != 0 ? 2 : 1;
    return sizeof(LogFact) + draft.size() + quotes * (sizeof(SourceLine) + kAllocations + piece.file.size());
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

void FactBudget::count(const FactDraft& draft, const LogPiece& piece) { m_used += bytesOfFact(draft, piece); }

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
        for (const FactDraft& draft : piece.drafts.all()) {
            const FactValues& fact = draft.fact;
            Kind& kind = kinds[static_cast<std::size_t>(fact.kind)];
            const std::size_t bytes = bytesOfFact(draft, piece);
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
        // From here on, `dropped` counts only the facts to drop whose timestamp equals `keptFrom`.
        kind.dropped = static_cast<std::size_t>(std::count(kind.stamps.begin(), last + 1, kind.keptFrom));
    }
    std::size_t dropped = 0;
    for (LogPiece& piece : pieces) {
        dropped += piece.drafts.dropIf([&](const FactDraft& draft) {
            const FactValues& fact = draft.fact;
            Kind& kind = kinds[static_cast<std::size_t>(fact.kind)];
            const bool isAtEdge = fact.stamp == kind.keptFrom && kind.dropped > 0;
            if (!isAtEdge && fact.stamp >= kind.keptFrom) return false;
            kind.dropped -= isAtEdge ? 1 : 0;
            return true;
        });
    }
    m_used = used;
    m_dropped += static_cast<std::int64_t>(dropped);
}

}  // namespace zab::real
