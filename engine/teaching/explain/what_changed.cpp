// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/what_changed.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/experiment.h"

#include <algorithm>

namespace zab {
namespace {

/// The write, or else the server or client, that the clause names first.
Subject subjectOfClause(const Clause& clause) {
    using Kind = Subject::Kind;
    if (clause.values.empty()) return {};
    const Clause::Value& first = clause.values.front();
    if (const auto* zxid = std::get_if<Zxid>(&first)) return {.kind = Kind::Write, .zxid = *zxid};
    if (const auto* servers = std::get_if<ServerSet>(&first)) return {Kind::Server, firstOf(*servers)};
    const auto* actor = std::get_if<ActorId>(&first);
    return actor ? Subject{actor->isServer() ? Kind::Server : Kind::Client, *actor} : Subject();
}

Subject subjectOfChange(const Change& change) {
    Subject named = subjectOfClause(change.clause);
    if (!change.stake) return named;
    const std::string& path = change.stake->path;
    if (change.stake->kind == Stake::Kind::Session) return named;
    if (change.stake->kind == Stake::Kind::Znode || !named.actor.isClient())
        return {.kind = Subject::Kind::Znode, .path = path};
    if (change.stake->kind != Stake::Kind::Lock) return named;
    return {.kind = Subject::Kind::Waiter, .actor = named.actor, .path = path};
}

/// These tell of something that happened on the way, which no comparison of before and after can show.
bool isHistory(ClauseId id) {
    using enum ClauseId;
    constexpr std::array kIds{CommittedUntold, Survived,       SurvivedCommitted, Lost,         LostCommitted,
                              Discarded,       RejoinedByDiff, RejoinedBySnap,    RejoinedEmpty};
    return std::ranges::count(kIds, id) > 0;
}

/// In the order in which they were told.
std::vector<ChangeLine> historySince(const Trace& trace, EventId action) {
    constexpr std::size_t kMost = 6;
    std::vector<ChangeLine> lines;
    for (const Verdict* verdict = trace.lastVerdict(trace.size());
         verdict && verdict->event >= action && lines.size() < kMost; verdict = trace.lastVerdict(verdict->event)) {
        auto place = lines.begin();
        for (const Clause& clause : verdict->clauses)
            if (isHistory(clause.id) && std::ranges::count(lines, clause, &ChangeLine::clause) == 0)
                place = lines.insert(place, {clause, subjectOfClause(clause)}) + 1;
    }
    return lines;
}

}  // namespace

std::vector<ChangeLine> whatChanged(const Lab& lab) {
    const Experiment* experiment = lab.experiment();
    if (!experiment || experiment->firstAction() == kNoEvent) return {};
    std::vector<ChangeLine> lines;
    for (const Change& change : experiment->changes(Reach(lab.world())))
        lines.push_back({change.clause, subjectOfChange(change)});
    std::ranges::move(historySince(lab.trace(), experiment->firstAction()), std::back_inserter(lines));
    const OutageTotal outages = lab.commits().outagesSince(experiment->start(), lab.world().now());
    if (outages.count > 0 && !outages.present) lines.push_back({clauseOf(ClauseId::Stopped, outages.length), {}});
    // What became of a write is more surprising than who leads.
    std::stable_partition(lines.begin(), lines.end(),
                          [](const ChangeLine& line) { return line.subject.kind == Subject::Kind::Write; });
    return lines;
}

}  // namespace zab
