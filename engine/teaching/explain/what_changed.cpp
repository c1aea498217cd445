// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/what_changed.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/teaching/explain/questions.h"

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

/// How a request or a write went wrong, or almost did. No comparison of before and after can show that.
bool isTrouble(ClauseId id) {
    using enum ClauseId;
    constexpr std::array kIds{CommittedUntold, Survived,     SurvivedCommitted, Lost,         LostCommitted,
                              Undecided,       FailedUntold, NotProposed,       NeverSent,    NoReply,
                              NoParent,        NoZnode,      ZnodeExists,       HasChildren,  EphemeralParent,
                              OtherVersion,    WatchSpent,   WatchEnded,        Rejected,     Stale,
                              CreatedFirst,    WonRace,      WroteLast,         TokenRejected};
    return std::ranges::count(kIds, id) > 0;
}

bool isRoutine(ClauseId id) {
    using enum ClauseId;
    constexpr std::array kIds{Created,   CreatedEmpty,   Wrote,          Deleted,
                              Discarded, RejoinedByDiff, RejoinedBySnap, RejoinedEmpty};
    return std::ranges::count(kIds, id) > 0;
}

/// "That is stale" follows its read in a verdict, but a line has to stand alone.
std::optional<Clause> standingAlone(const Clause& clause, const Verdict& verdict) {
    if (clause.id != ClauseId::Stale) return clause;
    const auto read = std::ranges::find(verdict.clauses, ClauseId::Read, &Clause::id);
    if (read == verdict.clauses.end()) return {};
    return Clause{ClauseId::ReadOldValue,
                  {read->values.at(0), read->values.at(1), read->values.at(3), read->values.at(2)}};
}

/// In the order in which they were told.
std::vector<ChangeLine> historySince(const Trace& trace, EventId action, bool (*isWanted)(ClauseId)) {
    constexpr std::size_t kMost = 4;
    std::vector<ChangeLine> lines;
    for (const Verdict* verdict = trace.lastVerdict(trace.size());
         verdict && verdict->event >= action && lines.size() < kMost; verdict = trace.lastVerdict(verdict->event)) {
        auto place = lines.begin();
        for (const Clause& told : verdict->clauses) {
            const std::optional<Clause> clause = isWanted(told.id) ? standingAlone(told, *verdict) : std::nullopt;
            if (clause && std::ranges::count(lines, *clause, &ChangeLine::clause) == 0)
                place = lines.insert(place, {*clause, subjectOfClause(*clause)}) + 1;
        }
    }
    return lines;
}

}  // namespace

std::vector<ChangeLine> whatChanged(const Lab& lab) {
    const Experiment* experiment = lab.experiment();
    if (!experiment || experiment->firstAction() == kNoEvent) return {};
    const why::Inquiry q(lab);
    std::vector<ChangeLine> lines = historySince(lab.trace(), experiment->firstAction(), isTrouble);
    std::erase_if(lines, [&q](const ChangeLine& line) {
        return line.clause.id == ClauseId::Undecided && why::Write(q, line.subject.zxid).successor;
    });
    for (ChangeLine& line : lines)
        if (line.subject.kind == Subject::Kind::Client && line.clause.id != ClauseId::WatchSpent &&
            line.clause.id != ClauseId::WatchEnded)
            line.subject.kind = Subject::Kind::Reply;
    for (const Change& change : experiment->changes(q)) {
        const auto place = change.surprise == Surprise::Loss ? lines.begin() : lines.end();
        lines.insert(place, {change.clause, subjectOfChange(change)});
    }
    std::ranges::move(historySince(lab.trace(), experiment->firstAction(), isRoutine), std::back_inserter(lines));
    const OutageTotal outages = lab.commits().outagesSince(experiment->start(), lab.world().now());
    if (outages.count > 0 && !outages.present) lines.push_back({clauseOf(ClauseId::Stopped, outages.length), {}});
    return lines;
}

std::optional<ExperimentResult> resultOf(const Lab& lab) {
    constexpr std::size_t kMostClauses = 3;
    const std::vector<ChangeLine> lines = whatChanged(lab);
    if (lines.empty()) return {};
    ExperimentResult result{.subject = lines.front().subject};
    for (auto line = lines.begin(); line != lines.end() && result.clauses.size() < kMostClauses; ++line)
        if (line == lines.begin() || line->subject != std::prev(line)->subject) result.clauses.push_back(line->clause);
    return result;
}

}  // namespace zab
