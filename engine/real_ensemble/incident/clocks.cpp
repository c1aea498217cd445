// SPDX-License-Identifier: GPL-3.0-or-later
// Estimates clock offsets and time zones. Each message that two servers logged confines the difference of their
// clocks to a range; the estimate is where most ranges overlap (Marzullo's algorithm), so a few wrong pairs do no harm.
#include "engine/real_ensemble/incident/steps.h"

#include <array>
#include <cstdlib>
#include <map>

namespace zab::real {
namespace {

constexpr std::int64_t kStampNoiseMs = 50;      // a sender may log a message after its receiver did
constexpr std::int64_t kCommitSpreadMs = 300;   // between two servers that handle one transaction
constexpr std::int64_t kLongestSyncMs = 2000;   // from a leader's decision to the learner's line about it
constexpr std::int64_t kLongestVoteMs = 60000;  // a vote waits in a queue until there is a connection
constexpr std::int64_t kZoneStepMs = std::int64_t{15} * 60 * 1000, kWidestZonesMs = std::int64_t{26} * 3600 * 1000;
constexpr std::int64_t kZoneSlackMs = std::int64_t{3} * 60 * 1000;

enum MessageKind : std::int64_t { kVoteMessage, kSyncMessage, kSessionMessage, kLogFileMessage, kProposalMessage };
using MessageKey = std::array<std::int64_t, 6>;

/// The lines of one server about one message.
struct MessageLines {
    std::size_t server = 0;
    bool isSender = false;
    const LogFact* first = nullptr;
    WallTime last = 0;
};

/// The second server's clock minus the first one's is in [low, high].
struct ClockRange {
    std::int64_t low = 0, high = 0, measured = 0;
    bool isVote = false;
    bool mayRecur = false;  ///< servers without data send identical messages after each start
    const LogFact *first = nullptr, *second = nullptr;

    [[nodiscard]] bool admits(std::int64_t offset) const { return low <= offset && offset <= high; }
};

struct ClockLink {
    std::size_t first = 0, second = 0;
    std::int64_t offset = 0, support = 0;
    Evidence evidence;
};

std::optional<std::pair<MessageKey, bool>> messageOf(const LogFact& fact, MyId self) {
    const std::int64_t zxid = fact.zxid.value_or(Zxid{}).value;
    switch (fact.kind) {
        case FactKind::Notification:
            if (fact.state != ServerState::Looking) return std::nullopt;
            return {{{kVoteMessage, fact.peer, fact.round, fact.candidate, zxid, fact.epoch}, fact.peer == self}};
        case FactKind::SyncCompared: return {{{kSyncMessage, fact.peer, zxid}, true}};
        case FactKind::SyncReceived: return {{{kSyncMessage, self, zxid}, false}};
        case FactKind::SessionOpened: return {{{kSessionMessage, fact.session.value}, false}};
        case FactKind::NewLogFile: return {{{kLogFileMessage, zxid}, false}};
        case FactKind::FirstProposal: return {{{kProposalMessage, zxid}, false}};
        default: return std::nullopt;
    }
}

std::map<MessageKey, std::vector<MessageLines>> sightingsIn(const ServerLogs& logs) {
    constexpr std::size_t kMostOfAKind = 5000;  // sessions can be millions, and more of them tell nothing new
    std::map<MessageKey, std::vector<MessageLines>> all;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        std::size_t sessions = 0;
        bool sawElectionBegin = false;
        for (const LogFact& fact : logs[i].facts) {
            sawElectionBegin = sawElectionBegin || beginsElection(fact);
            const auto message = messageOf(fact, logs[i].id);
            if (!message || (fact.kind == FactKind::SessionOpened && ++sessions > kMostOfAKind)) continue;
            // A vote is repeated for as long as the election lasts, and a fragment may lack the first time.
            if (fact.kind == FactKind::Notification && message->second && !sawElectionBegin) continue;
            std::vector<MessageLines>& seen = all[message->first];
            if (seen.empty() || seen.back().server != i) seen.push_back({i, message->second, &fact, fact.stamp});
            seen.back().last = std::max({seen.back().last, fact.stamp, fact.repeats > 1 ? fact.lastStamp : fact.stamp});
        }
    }
    return all;
}

std::optional<ClockRange> rangeOf(std::int64_t kind, const MessageLines& a, const MessageLines& b) {
    const bool mayRecur = kind != kSessionMessage && a.first->zxid.value_or(Zxid{}).value <= 0 && a.first->epoch == 0;
    const std::int64_t measured = b.first->stamp - a.first->stamp;
    ClockRange range{measured, measured, measured, kind == kVoteMessage, mayRecur, a.first, b.first};
    const std::int64_t spanA = a.last - a.first->stamp, spanB = b.last - b.first->stamp;
    if (kind != kVoteMessage && kind != kSyncMessage) {
        range.low -= kCommitSpreadMs + spanA;
        range.high += kCommitSpreadMs + spanB;
        return range;
    }
    if (a.isSender == b.isSender) return std::nullopt;
    const std::int64_t longest = range.isVote ? kLongestVoteMs : kLongestSyncMs;
    range.low -= a.isSender ? longest + spanA : kStampNoiseMs + (range.isVote ? 0 : spanA);
    range.high += b.isSender ? longest + spanB : kStampNoiseMs + (range.isVote ? 0 : spanB);
    return range;
}

/// The offsets that most ranges admit.
std::pair<std::int64_t, std::int64_t> widestAgreement(const std::vector<ClockRange>& ranges) {
    std::vector<std::pair<std::int64_t, bool>> ends;  // at one value, the lower ends sort first
    for (const ClockRange& range : ranges) {
        ends.emplace_back(range.low, false);
        ends.emplace_back(range.high, true);
    }
    std::ranges::sort(ends);
    std::pair<std::int64_t, std::int64_t> best;
    std::int64_t depth = 0, deepest = 0;
    for (std::size_t i = 0; i + 1 < ends.size(); ++i) {
        depth += ends[i].second ? -1 : 1;
        if (depth <= deepest) continue;
        deepest = depth;
        best = {ends[i].first, ends[i + 1].first};
    }
    return best;
}

/// The whole quarters of an hour in an offset that looks like a difference of time zones, or else 0.
std::int64_t zonePart(std::int64_t offset) {
    const std::int64_t zone = (offset + (offset < 0 ? -kZoneStepMs : kZoneStepMs) / 2) / kZoneStepMs * kZoneStepMs;
    return std::abs(offset - zone) <= kZoneSlackMs && std::abs(zone) <= kWidestZonesMs ? zone : 0;
}

std::optional<ClockLink> linkOf(const std::vector<ClockRange>& ranges) {
    const auto support = [&](std::int64_t offset) {
        return std::ranges::count_if(ranges, [&](const ClockRange& range) { return range.admits(offset); });
    };
    const auto [low, high] = widestAgreement(ranges);
    std::vector<ClockRange> agreeing;
    for (const ClockRange& range : ranges)
        if (range.admits(low)) agreeing.push_back(range);
    std::ranges::stable_sort(agreeing, {}, &ClockRange::measured);
    const bool isNarrow = high - low <= 2 * kCommitSpreadMs;
    // Fast messages in both directions determine the offset. Otherwise the median pair of lines is the best guess.
    std::int64_t offset = high - low <= 3 * kStampNoiseMs
                              ? low + (high - low) / 2
                              : std::clamp(agreeing[agreeing.size() / 2].measured, low, high);
    // The simplest explanation wins, even against one outlier: no offset, or else only a time zone difference.
    const std::int64_t zone = zonePart(offset), most = std::ssize(agreeing);
    const bool hasOnlyVotes = std::ranges::all_of(agreeing, &ClockRange::isVote);
    if (support(0) > 0 && support(0) + 1 >= most) offset = 0;
    else if (std::abs(offset - zone) <= kJitterMs || (support(zone) > 0 && support(zone) + 1 >= most)) offset = zone;
    else if (most < 2 || (hasOnlyVotes && !isNarrow) || std::ranges::all_of(agreeing, &ClockRange::mayRecur))
        return std::nullopt;
    const auto distance = [&](const ClockRange& range) { return std::abs(range.measured - offset); };
    std::ranges::stable_sort(agreeing, {}, distance);
    if (distance(agreeing.front()) > kLongestSyncMs) return std::nullopt;  // no pair is near the offset
    ClockLink link{0, 0, offset, most, {Certainty::Inferred}};
    for (const ClockRange& range : std::span(agreeing).first(std::min<std::size_t>(2, agreeing.size()))) {
        cite(link.evidence, range.first->line);
        cite(link.evidence, range.second->line);
    }
    return link;
}

/// Returns the offsets between pairs of clocks, with the best-supported offset first.
std::vector<ClockLink> linksOf(const ServerLogs& logs) {
    constexpr std::size_t kMostPartners = 8;
    std::map<std::pair<std::size_t, std::size_t>, std::vector<ClockRange>> ranges;
    for (const auto& [key, seen] : sightingsIn(logs))
        for (std::size_t a = 0; a < seen.size(); ++a)
            for (std::size_t b = a + 1; b < std::min(seen.size(), a + 1 + kMostPartners); ++b)
                if (const auto range = rangeOf(key[0], seen[a], seen[b]))
                    ranges[{seen[a].server, seen[b].server}].push_back(*range);
    std::vector<ClockLink> links;
    for (const auto& [servers, ofPair] : ranges) {
        auto link = linkOf(ofPair);
        if (!link) continue;
        std::tie(link->first, link->second) = servers;
        links.push_back(std::move(*link));
    }
    std::ranges::stable_sort(links, std::greater(), &ClockLink::support);
    return links;
}

/// The common time is that of stamps with a zone, else that of most servers, else that of the lowest id.
void chooseCommonTime(std::vector<ServerClock>& clocks, const std::vector<std::size_t>& group, const ServerLogs& logs) {
    const auto weight = [&](std::size_t i) {
        const auto differsBy = [&](std::int64_t most) {
            return std::ranges::count_if(
                group, [&](std::size_t j) { return std::abs(clocks[j].offsetMs - clocks[i].offsetMs) <= most; });
        };
        return std::tuple(logs[i].hasZone, differsBy(0), differsBy(kZoneSlackMs), -static_cast<std::int64_t>(i));
    };
    const std::int64_t common = clocks[std::ranges::max(group, {}, weight)].offsetMs;
    for (const std::size_t i : group) {
        clocks[i].offsetMs -= common;
        const std::int64_t zone = zonePart(clocks[i].offsetMs);
        if (std::abs(clocks[i].offsetMs - zone) <= kJitterMs) clocks[i].offsetMs = zone;
        clocks[i].zoneMinutes = static_cast<int>(zone / 60000);
    }
}

}  // namespace

std::vector<ServerClock> estimateClocks(const ServerLogs& logs) {
    std::vector<ServerClock> clocks(logs.size());
    std::vector<std::size_t> groupOf(logs.size());
    std::vector<std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        groupOf[i] = i;
        groups.push_back({i});
    }
    for (const ClockLink& link : linksOf(logs)) {
        const std::size_t kept = groupOf[link.first], joined = groupOf[link.second];
        if (kept == joined) continue;
        const std::int64_t shift = clocks[link.first].offsetMs + link.offset - clocks[link.second].offsetMs;
        for (const std::size_t i : groups[joined]) {
            clocks[i].offsetMs += shift;
            groupOf[i] = kept;
            groups[kept].push_back(i);
        }
        groups[joined].clear();
        for (const std::size_t i : {link.first, link.second})
            if (clocks[i].evidence.lines.empty()) clocks[i].evidence = link.evidence;
    }
    for (const auto& group : groups)
        if (!group.empty()) chooseCommonTime(clocks, group, logs);
    return clocks;
}

}  // namespace zab::real
