// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/result_writes.h"

#include "engine/simulator/verdicts/members.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

/// Pairs each fate of one write with its sentence for several.
constexpr std::array kFatesOfSeveral{std::pair(Lost, WritesLost), std::pair(Survived, WritesSurvived),
                                     std::pair(SurvivedCommitted, WritesSurvivedCommitted),
                                     std::pair(Undecided, WritesUndecided),
                                     std::pair(CommittedUntold, WritesCommittedUntold)};

struct WriteRange {
    Zxid first, last;

    bool has(Zxid zxid) const { return first <= zxid && zxid <= last; }
};

Zxid zxidOfFate(const ResultLine& line) { return std::get<Zxid>(line.clause.values.front()); }

std::optional<ClauseId> sentenceForSeveral(const ResultLine& line) {
    for (const auto& [one, several] : kFatesOfSeveral)
        if (line.clause.id == one && line.rank < Rank::Hidden) return several;
    return {};
}

/// Returns the writes that the proposer had left open, and that share the fate of `write`.
WriteRange openWritesLike(const Explainer& q, const Write& write) {
    const ActorId proposer = write.proposed->actor;
    const Epoch epoch = write.zxid.epoch();
    const Event* nextTerm = q.firstAfter(K::LeaderEstablished, proposer, *write.proposed);
    const auto newest = [&](EventKind kind) {
        const Event* e = q.last(kind, proposer, nextTerm);
        return std::max(e ? fields::Write{*e}.zxid() : Zxid(), Zxid::make(epoch, 0));
    };
    WriteRange open{newest(K::Committed).next(), newest(K::ProposalMade)};
    const Zxid kept = write.successor ? fields::Established{*write.successor}.lastZxid() : Zxid();
    if (write.isCommitted) open.last = std::min(open.last, kept);
    else if (kept.epoch() == epoch) open.first = std::max(open.first, kept.next());
    // A wiped disk or a recovery bug can give one of them another fate.
    const auto isAlike = [&](Zxid zxid) {
        const Write other(q, zxid);
        return other.successor == write.successor && other.isCommitted == write.isCommitted;
    };
    const bool isCertain = open.has(write.zxid) && isAlike(open.first) && isAlike(open.last);
    return isCertain ? open : WriteRange{write.zxid, write.zxid};
}

/// Returns nothing while the write's leader still has it open, and once that leader has committed it.
std::optional<Clause> fateOfOpenWrite(const Explainer& q, const Write& write) {
    if (!write.proposed || write.committed) return {};
    if (!write.successor) return write.outstanding ? std::nullopt : std::optional(clauseOf(Undecided, write.zxid));
    if (wasNamed(*write.successor, q, q.trace)) return {};
    return clauseOf(write.isCommitted ? Survived : Lost, write.zxid, write.successor->actor);
}

/// The open writes end in those that were lost, so a line about each end covers both fates.
void addOpenWritesOfHistory(const Explainer& q, std::vector<ResultLine>& lines) {
    const Event* proposed = q.trace.newest({{K::ProposalMade}, {}, q.trace.beginning().event});
    const Write last = proposed ? Write(q, *proposed) : Write();
    if (!fateOfOpenWrite(q, last)) return;
    const ExperimentOutline& outline = q.lab.experiment()->outline();
    const Write lastKept = last.isLost() ? Write(q, openWritesLike(q, last).first.previous()) : Write();
    for (const Write& write : {lastKept, last}) {
        const std::optional<Clause> fate = fateOfOpenWrite(q, write);
        const EventId since = write.successor ? write.successor->id : outline.lastActions;
        if (!fate || since < outline.first) continue;
        const WriteRange alike = openWritesLike(q, write);
        const auto isTold = [&](const ResultLine& line) {
            return sentenceForSeveral(line) && alike.has(zxidOfFate(line));
        };
        if (std::ranges::any_of(lines, isTold)) continue;
        const bool isNews = since >= outline.lastActions;
        ResultLine line{{*fate, Verdict::Topic::Write}, isNews ? rankOf(fate->id) : Rank::Listed, since};
        line.isNews = isNews;
        lines.insert(std::ranges::upper_bound(lines, line.rank, {}, &ResultLine::rank), std::move(line));
    }
}

/// Puts one line in place of `lines[first]` and of those that say the same of other writes. Programs still get those.
void mergeFate(const Explainer& q, std::vector<ResultLine>& lines, std::size_t first, ClauseId several) {
    const ResultLine model = lines[first];
    const Write write(q, zxidOfFate(model));
    const bool wasOpen = write.proposed && !write.committed;
    WriteRange range = wasOpen ? openWritesLike(q, write) : WriteRange{write.zxid, write.zxid};
    const auto isAlike = [&](const ResultLine& line) {
        const auto& values = line.clause.values;
        return line.clause.id == model.clause.id && line.rank < Rank::Hidden &&
               std::equal(values.begin() + 1, values.end(), model.clause.values.begin() + 1) &&
               (wasOpen ? range.has(zxidOfFate(line)) : zxidOfFate(line).epoch() == write.zxid.epoch());
    };
    std::set<Zxid> told;
    for (const ResultLine& line : lines)
        if (isAlike(line)) told.insert(zxidOfFate(line));
    if (!wasOpen) range = {*told.begin(), *told.rbegin()};
    const bool hasGap = !wasOpen && range.last.counter() - range.first.counter() >= std::ssize(told);
    // One request of the user must not disappear among the writes of a load.
    const bool isOfHistory = wasOpen && q.trace.beginning().hides(write.proposed->id);
    if (range.first == range.last || hasGap || (told.size() == 1 && !isOfHistory)) return;

    for (ResultLine& line : lines)
        if (isAlike(line)) line.rank = Rank::Hidden;
    ResultLine merged = model;
    merged.clause.id = several;
    merged.clause.values.front() = range.last;
    merged.clause.values.insert(merged.clause.values.begin(), range.first);
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(first), std::move(merged));
}

/// Returns the oldest write of the epoch that the server has lost along with its last one.
Zxid firstLostUpTo(const Explainer& q, Zxid last, ServerId s) {
    std::int64_t low = 1, high = last.counter();
    while (low < high) {
        const std::int64_t middle = (low + high) / 2;
        if (Write(q, Zxid::make(last.epoch(), middle), s).isLost()) high = middle;
        else low = middle + 1;
    }
    return Zxid::make(last.epoch(), low);
}

}  // namespace

void tellOfWriteFates(const Explainer& q, std::vector<ResultLine>& lines) {
    if (q.trace.beginning().followsHistory()) addOpenWritesOfHistory(q, lines);
    const auto fates = std::ranges::count_if(
        lines, [](const ResultLine& line) { return sentenceForSeveral(line) && line.rank < Rank::Listed; });
    const std::size_t size = lines.size();
    for (std::size_t i = 0; i < lines.size(); ++i)
        if (const std::optional<ClauseId> several = sentenceForSeveral(lines[i])) mergeFate(q, lines, i, *several);
    if (fates < 2 && lines.size() == size) return;
    // Each of those writes has left its client in doubt, which is worth saying once, after the winner.
    std::set<ActorId> inDoubt;
    for (ResultLine& line : std::span(lines).subspan(1))
        if (line.clause.id == LeftInDoubt && line.rank < Rank::Hidden)
            line.rank = inDoubt.insert(subjectOfClause(line.clause).actor).second ? Rank::Listed : Rank::Hidden;
    std::ranges::stable_sort(lines.begin() + 1, lines.end(), {}, &ResultLine::rank);
}

void addDiscardsOfElection(const Explainer& q, std::vector<ResultLine>& lines) {
    const ServerId leader = q.workingLeader;
    const Event* term = leader ? q.last(K::LeaderEstablished, leader) : nullptr;
    const EventId first = q.lab.experiment()->outline().lastActions;
    if (!term || term->id < first || !q.lab.checker().violations().empty()) return;
    std::map<Zxid, ServerSet> byFirstLost;
    ServerSet unseen = q.inService() - only(leader);
    for (const ResultLine& line : lines)
        if (line.clause.id == Discarded) unseen = unseen - std::get<ServerSet>(line.clause.values.front());
    unseen.forEach([&](ServerId s) {
        const Event* planned = q.trace.newest({{K::SyncPlanned}, leader, INT64_MAX, first}, withPeer(s));
        if (!planned || fields::Sync{*planned}.mode() == SyncMode::Diff) return;
        const Write last(q, fields::Sync{*planned}.peerLast(), s);
        if (last.isLost() && !last.wasEverCommitted(q)) byFirstLost[firstLostUpTo(q, last.zxid, s)].add(s);
    });
    // The result keeps the winner and its reason.
    auto place = std::ranges::find_if(lines.begin() + 1, lines.end(),
                                      [](const ResultLine& line) { return line.rank > Rank::Reason; });
    const Rank rank = std::max(std::prev(place)->rank, rankOf(Discarded));
    for (const auto& [zxid, servers] : byFirstLost) {
        const ResultLine line{{clauseOf(Discarded, servers, leader, zxid), Verdict::Topic::Recovery}, rank, term->id};
        place = std::next(lines.insert(place, line));
    }
}

}  // namespace zab::why
