// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a long story short: it drops details, folds repeats, and marks the time that passes in between.
#include "ui/views/kit/parts.h"
#include "ui/views/sequence/sequence_story.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

using SequenceColumns = std::vector<SequenceColumn>;
using SequenceChapter = SequenceColumn::Chapter;

bool hasMishap(const SequenceColumn& column) {
    return std::ranges::any_of(column.arrows,
                               [](const auto& arrow) { return arrow.fate != SequenceArrow::Fate::Arrived; });
}

/// Writes that lost a packet, have not committed, or were under way during an action or a pause.
std::set<Zxid> eventfulWritesOf(const SequenceStory& story) {
    std::set<Zxid> eventful, open;
    std::map<Zxid, SimTime> begun;
    for (const SequenceColumn& column : story.columns) {
        if (column.isAction()) eventful.insert(open.begin(), open.end());
        if (column.write == Zxid()) continue;
        if (begun.try_emplace(column.write, column.from).second) open.insert(column.write);
        if (column.role == SequenceColumn::Role::Committed) open.erase(column.write);
        if (hasMishap(column) || column.from - begun[column.write] > story.together * 3) eventful.insert(column.write);
    }
    eventful.insert(open.begin(), open.end());
    return eventful;
}

/// The packets of an eventful write are what the story is about, so they last one depth longer.
SequenceDepth leastDepthOf(const SequenceColumn& column, const std::set<Zxid>& eventful) {
    if (hasMishap(column) && column.write != Zxid()) return SequenceDepth::Outline;
    if (!hasMishap(column) && !eventful.contains(column.write)) return column.depth;
    return column.depth == SequenceDepth::Full ? SequenceDepth::Brief : std::min(column.depth, SequenceDepth::Summary);
}

/// Returns whether `reply` has become a part of its request, which is the last column.
bool joinReply(SequenceColumns& columns, const SequenceColumn& reply, SimTime together) {
    if (reply.role != SequenceColumn::Role::Reply || columns.empty() || hasMishap(reply)) return false;
    SequenceColumn& request = columns.back();
    if (request.call != reply.call || hasMishap(request) || reply.from - request.to > together * 3) return false;
    request.label = ViewText::tr("%1: %2").arg(request.label, reply.label);
    for (const std::int64_t value : reply.values) request.values.back() ^= value;
    request.last = reply.last;
    request.to = reply.to;
    return true;
}

/// The chapter that is being stepped through stays whole, and so does an election that has no outcome yet.
SequenceColumns columnsAtDepth(const SequenceStory& story, SequenceDepth depth, EventId deepFrom) {
    const std::set<Zxid> eventful = eventfulWritesOf(story);
    const SequenceColumn& last = story.columns.back();
    const bool isUnderWay =
        (last.depth == SequenceDepth::Full && !story.isDecided) || last.chapter == SequenceChapter::Election;
    SequenceColumns columns;
    for (const SequenceColumn& column : story.columns) {
        const SequenceDepth here = column.first < deepFrom ? std::min(depth, SequenceDepth::Summary) : depth;
        const bool isNewest = isUnderWay && column.first >= deepFrom && last.from - column.from <= story.together &&
                              column.write == last.write;
        if (leastDepthOf(column, eventful) > here && !isNewest) continue;
        if (here > SequenceDepth::Summary || !joinReply(columns, column, story.together)) columns.push_back(column);
        const bool isEstablished = column.role == SequenceColumn::Role::Established;
        const bool followsSync =
            columns.size() > 1 && columns[columns.size() - 2].chapter == SequenceChapter::Synchronization;
        if (here <= SequenceDepth::Summary && isEstablished && !followsSync)
            columns.back().chapter = SequenceChapter::Election;
    }
    return columns;
}

bool areAlike(const SequenceColumn& a, const SequenceColumn& b) {
    if (!a.saysTheSameAs(b) || a.isAction()) return false;
    // The same words for another client are no repeat.
    if (a.role != SequenceColumn::Role::Vote) return a.lanes() == b.lanes();
    // Votes take other ways in each round, but it is another round only if some server adopts the vote again.
    return std::ranges::any_of(a.arrows, [&b](const SequenceArrow& arrow) {
        return findBy(b.arrows, arrow.to, &SequenceArrow::to) != nullptr;
    });
}

/// How often the `period` columns from `first` on come again right after themselves.
std::size_t repeatsAt(const SequenceColumns& columns, std::size_t first, std::size_t period) {
    std::size_t end = first + period;
    while (end < columns.size() && areAlike(columns[end], columns[end - period])) ++end;
    return (end - first) / period - 1;
}

SequenceColumns withRepeatsFolded(const SequenceColumns& columns) {
    constexpr std::size_t kLongestPeriod = 8;
    SequenceColumns folded;
    for (std::size_t first = 0; first < columns.size();) {
        std::size_t period = 1;
        while (period <= kLongestPeriod && repeatsAt(columns, first, period) * period < 3) ++period;
        if (period > kLongestPeriod) {
            folded.push_back(columns[first++]);
            continue;
        }
        const std::size_t repeats = repeatsAt(columns, first, period), end = first + period * (repeats + 1);
        for (std::size_t i = first; i < first + period; ++i) folded.push_back(columns[i]);
        const SequenceColumn& again = columns[first + period];
        const bool isElection = again.chapter == SequenceChapter::Election;
        const auto count = static_cast<int>(repeats);
        folded.push_back({.chapter = again.chapter,
                          .label = isElection ? ViewText::tr("%n more rounds", nullptr, count)
                                              : ViewText::tr("%n more times", nullptr, count),
                          .kind = SequenceColumn::Kind::Repeat,
                          .first = again.first,
                          .last = columns[end - 1].last,
                          .from = folded.back().to,
                          .to = columns[end - 1].to});
        first = end;
    }
    return folded;
}

}  // namespace

std::vector<SequenceColumn> toldColumnsOf(const SequenceStory& story, SequenceDepth depth, EventId deepFrom) {
    if (story.columns.empty()) return {};
    SequenceColumns told;
    SimTime end = story.columns.front().from;
    for (SequenceColumn& column : withRepeatsFolded(columnsAtDepth(story, depth, deepFrom))) {
        const bool isSummary = depth <= SequenceDepth::Summary || column.first <= deepFrom;
        const SimTime longer = std::max(isSummary ? sec(1) : msec(150), story.together);
        // A client that notices something in the middle of a short wait does not cut that wait in two.
        const bool isAside = column.chapter == SequenceChapter::Clients && column.from - end < longer * 2;
        if (column.from - end >= longer && !isAside && depth != SequenceDepth::Outline)
            told.push_back({.label = ViewText::tr("%1 later").arg(outageText(column.from - end)),
                            .kind = SequenceColumn::Kind::Pause,
                            .first = column.first,
                            .last = column.first,
                            .from = end,
                            .to = column.from});
        if (!isAside) end = std::max(end, column.to);
        told.push_back(std::move(column));
    }
    return told;
}

}  // namespace zab
