// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/history_span.h"

#include "engine/simulator/verdicts/replies.h"
#include "engine/zookeeper/ops/multi.h"

#include <algorithm>

namespace zab {
namespace {

/// A span has these many calls without a question, and at most these many of a question. It reaches back by at most
/// `kMostAdded` calls, unless the verdict needs more.
constexpr std::size_t kUsualCalls = 12, kMostAsked = 100, kMostAdded = 48, kMostNeeded = 120;

std::span<const Request> partsOfRequest(const Request& request) {
    const auto* multi = request.as<ops::Multi>();
    return multi ? std::span(multi->parts) : std::span(&request, 1);
}

std::optional<std::size_t> uncommittedWriteBefore(const RecentCalls& recent, const RecentCalls::Call& read) {
    const std::string& path = read.sent().request.path();
    const auto isRead = [&path](const Request& part) { return part.path() == path || parentPath(part.path()) == path; };
    for (std::size_t i = recent.calls.size(); i-- > 0;) {
        const RecentCalls::Call& call = recent.calls[i];
        const Request& request = call.sent().request;
        if (call.record->event < read.end->event && !call.commit && isWrite(request.op()) &&
            std::ranges::any_of(partsOfRequest(request), isRead))
            return i;
    }
    return std::nullopt;
}

class SpanFinder {
public:
    /// What a span reaches back for, besides the writes that its reads have missed.
    struct Wishes {
        bool seenWrites = false, quietPoint = false;
    };

    SpanFinder(const RecentCalls& recent, const Trace& trace)
        : m_recent(recent), m_oldest(trace.firstShown()), m_places(recent.calls.size()) {}

    std::size_t firstCallFrom(EventId event) const {
        const auto eventOf = [](const RecentCalls::Call& call) { return call.record->event; };
        return static_cast<std::size_t>(std::ranges::lower_bound(m_recent.calls, event, {}, eventOf) -
                                        m_recent.calls.begin());
    }

    /// Returns nothing if the span would have more than `most` calls.
    std::optional<HistorySpan> reachBack(EventId first, Wishes wishes, std::size_t most) {
        HistorySpan span{first};
        std::size_t taken = 0;
        for (std::size_t i = m_recent.calls.size(); i-- > 0;) {
            const RecentCalls::Call& call = m_recent.calls[i];
            if (call.record->event < m_oldest) break;
            if (wishes.quietPoint && (!call.end || call.end->event > span.first))
                span.first = std::min(span.first, call.record->event);
            if (call.record->event < span.first) continue;
            // An open call takes along the calls that were passed over since it was sent.
            for (; m_recent.calls.size() - taken > i; ++taken) {
                if (taken == most) return std::nullopt;
                includeWritesOf(m_recent.calls.size() - taken - 1, wishes, span);
            }
        }
        return span;
    }

private:
    void includeWritesOf(std::size_t read, Wishes wishes, HistorySpan& span) {
        std::optional<ReadPlace>& known = m_places[read];
        const ReadPlace& place = known ? *known : known.emplace(placeOfRead(m_recent, read));
        const auto include = [&](EventId event) {
            if (event >= m_oldest) span.first = std::min(span.first, event);
            return event >= m_oldest;
        };
        if (place.saw && wishes.seenWrites) include(beginningOf(*place.saw));
        if (place.uncommitted) include(m_recent.calls[*place.uncommitted].record->event);
        if (place.isTooOld || (place.firstMissed && !include(beginningOf(*place.firstMissed)))) span.isWhole = false;
    }

    EventId beginningOf(std::size_t commit) const {
        const RecentCalls::Commit& write = m_recent.commits[commit];
        const EventId sent = write.call ? m_recent.calls[*write.call].record->event : kNoEvent;
        return sent >= m_oldest ? sent : write.event;
    }

    const RecentCalls& m_recent;
    EventId m_oldest;
    std::vector<std::optional<ReadPlace>> m_places;  ///< by call
};

/// A sandbox has no caption besides the one that ends its starting state.
bool isTold(const Trace& trace) {
    const Event* said = trace.lastMoment(EventKind::Say, trace.size());
    const bool isOfStart = said && trace.beginning().followsHistory() && said->id == trace.beginning().event;
    return (said && !isOfStart) || trace.lastMoment(EventKind::Ask, trace.size());
}

}  // namespace

ReadPlace placeOfRead(const RecentCalls& recent, std::size_t call) {
    const RecentCalls::Call& read = recent.calls[call];
    const Request& request = read.sent().request;
    const CallReply* reply = read.reply();
    const bool isRead = readsZnode(request.op()) || request.op() == OpCode::MultiRead;
    if (!isRead || !reply || (reply->error != ErrorCode::Ok && reply->error != ErrorCode::NoNode)) return {};
    ReadPlace place{.isTooOld = reply->zxid < recent.before};
    bool isCommitted = reply->zxid <= recent.before || reply->zxid.counter() == 0;
    for (std::size_t i = recent.commits.size(); i-- > 0 && !place.saw;) {
        const RecentCalls::Commit& commit = recent.commits[i];
        if (commit.event > read.end->event) continue;
        isCommitted = isCommitted || commit.txn->zxid == reply->zxid;
        const auto matters = [&commit](const Request& part) {
            return changesRead(*commit.txn, part.op(), part.path());
        };
        if (std::ranges::none_of(partsOfRequest(request), matters)) continue;
        if (commit.txn->zxid <= reply->zxid && !commit.isLost) {
            place.saw = i;
        } else {
            place.firstMissed = i;
            if (!place.lastMissed && commit.event < read.record->event) place.lastMissed = i;
        }
    }
    if (!isCommitted) place.uncommitted = uncommittedWriteBefore(recent, read);
    return place;
}

HistorySpan historySpanOf(const RecentCalls& recent, const Trace& trace, EventId question) {
    SpanFinder finder(recent, trace);
    const std::size_t end = recent.calls.size(), shown = end - finder.firstCallFrom(trace.firstShown());
    std::size_t wanted = isTold(trace) ? kMostAsked : kUsualCalls;
    if (question != kNoEvent) wanted = std::min(kMostAsked, end - finder.firstCallFrom(question));
    wanted = std::min(wanted, shown);
    if (wanted == 0) return {question};
    const EventId first = recent.calls[end - wanted].record->event;
    using Wishes = SpanFinder::Wishes;
    for (const Wishes wishes : {Wishes{true, true}, Wishes{true, false}, Wishes{false, true}})
        if (const auto span = finder.reachBack(first, wishes, std::min(kMostNeeded, wanted + kMostAdded))) return *span;
    return finder.reachBack(first, {}, kMostNeeded).value_or(HistorySpan{first, false});
}

}  // namespace zab
