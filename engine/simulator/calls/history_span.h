// SPDX-License-Identifier: GPL-3.0-or-later
// Decides where the clients' history begins, whatever the screen.
#pragma once

#include "engine/simulator/calls/recent_calls.h"

namespace zab {

/// Where a read stands among the commits. Each is an index into RecentCalls::commits.
struct ReadPlace {
    std::optional<std::size_t> saw = {};
    std::optional<std::size_t> firstMissed = {};
    std::optional<std::size_t> lastMissed = {};  ///< This is the newest one that was committed before the read began.
    /// A read-only server may show a write that was never committed. This is then the call that may have made it.
    std::optional<std::size_t> uncommitted = {};
    bool isTooOld = false;  ///< Its server is behind all the commits that are listed.
};

/// The place is empty for a call that is no read, or has no reply.
ReadPlace placeOfRead(const RecentCalls& recent, std::size_t call);

struct HistorySpan {
    EventId first = kNoEvent;
    bool isWhole = true;  ///< Every write that a read has missed is in the span.
};

/// See callHistoryOf(). Without a question and without calls, the span has no first event.
HistorySpan historySpanOf(const RecentCalls& recent, const Trace& trace, EventId question);

}  // namespace zab
