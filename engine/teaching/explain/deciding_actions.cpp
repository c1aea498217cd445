// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/deciding_actions.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/lab/goal_observer.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/teaching/explain/hindsight.h"
#include "engine/teaching/explain/questions.h"
#include "engine/teaching/explain/replays.h"

#include <algorithm>

namespace zab::why {
namespace {

using FaultSet = Replays::FaultSet;
using Persistence = Replays::Persistence;
using Faults = std::vector<Replays::Fault>;

// --- Which facts name which faults -----------------------------------------------------------------------------------

static_assert(std::variant_size_v<AnyCommand> == 52,
              "If a reason lists the servers that have the new fault, add it below, and then update this count.");

/// The server, if the fault is of the kind that the clause lists servers for.
ServerId serverListed(const Command& fault, const Clause& clause) {
    const ClauseId id = clause.id;
    if (const auto* cut = std::get_if<CutLink>(&fault); cut && (id == CutFrom || id == WereCut)) {
        const ActorId from = std::get<ActorId>(clause.values.at(1));
        if (cut->a == from) return cut->b.server();
        return cut->b == from ? cut->a.server() : ServerId();
    }
    if (const auto* crash = std::get_if<CrashServer>(&fault); crash && (id == Crashed || id == HaveCrashed))
        return crash->server;
    if (const auto* freeze = std::get_if<FreezeServer>(&fault); freeze && (id == WereFrozen || id == Frozen))
        return freeze->server;
    if (const auto* fill = std::get_if<FillDisk>(&fault); fill && id == DisksAreFull) return fill->server;
    const auto* disk = std::get_if<SetFsync>(&fault);
    return disk && id == Fsync ? disk->server : ServerId();
}

FaultSet faultsNamedBy(const Fact& fact, const Faults& faults, const Trace& trace) {
    const EventId action = actionOf(fact, trace);
    const auto* list = fact.clause.values.empty() ? nullptr : std::get_if<ServerSet>(&fact.clause.values.front());
    ServerSet left = list ? *list : ServerSet();
    FaultSet named;
    for (std::size_t i = faults.size(); i-- > 0;) {
        const ServerId s = serverListed(faults[i].command, fact.clause);
        const bool isListed = s && left.has(s) && faults[i].event <= fact.event;
        if (isListed) left = left - only(s);
        named[i] = isListed || faults[i].event == action;
    }
    return named;
}

FaultSet faultsNamedIn(const std::vector<Answer>& answers, const Faults& faults, const Trace& trace) {
    FaultSet named;
    for (const Answer& answer : answers)
        for (const Fact& one : answer.facts) named |= faultsNamedBy(one, faults, trace);
    return named;
}

/// The trace leads from these faults to an event of the answers, so they were causes even if others would have done.
FaultSet directCausesIn(const std::vector<Answer>& answers, const Faults& faults, const Explainer& q) {
    FaultSet direct;
    for (const Answer& answer : answers) {
        for (const Fact& one : answer.facts) {
            const Event* e = actionOf(one, q.trace) == kNoEvent ? q.trace.find(one.event) : nullptr;
            const Event* root = e ? q.among(*e, ofKind(K::Command)) : nullptr;
            for (std::size_t i = 0; root && i < faults.size(); ++i)
                if (faults[i].event == root->id) direct.set(i);
        }
    }
    return direct;
}

/// A cut link no longer matters once the server at one of its ends is down.
FaultSet cutsToStoppedServers(const Faults& faults, const Reach& reach) {
    const auto isDown = [&reach](ActorId end) { return end.isServer() && !reach.runs(end.server()); };
    FaultSet cuts;
    for (std::size_t i = 0; i < faults.size(); ++i)
        if (const auto* cut = std::get_if<CutLink>(&faults[i].command)) cuts[i] = isDown(cut->a) || isDown(cut->b);
    return cuts;
}

// --- Trying ----------------------------------------------------------------------------------------------------------

struct Findings {
    FaultSet deciding;  ///< together they bring about the outcome, and none of them can be left out
    FaultSet idle;      ///< the reason names them, but they cannot even stand in for a deciding one
};

/// Faults that are left out stay out. So if four of five servers are down, three crashes remain, although no single
/// one decides. A fault without which the outcome takes luck stays in, because any other fault could then tip the
/// race and seem to decide. It gets a second trial once the needless ones are gone.
Slices<Findings> tryFaults(Replays& replays, FaultSet named, FaultSet overtaken) {
    const Slices<bool> preparation = replays.prepare();
    if (!co_await preparation) co_return Findings();
    const std::size_t count = replays.faults().size();
    const Slices<Persistence> needsNoFault = replays.persistsWithout(FaultSet((1U << count) - 1));
    if (co_await needsNoFault != Persistence::Never) co_return Findings();
    FaultSet omitted, doubtful;
    Findings found;
    // Where either of two faults would do, the one that the reason names is kept, or else the one that still matters.
    const std::array turns{overtaken & ~named, ~overtaken & ~named, named};
    for (std::size_t turn = 0; turn <= turns.size(); ++turn) {
        const FaultSet tried = turn < turns.size() ? turns.at(turn) : doubtful;
        for (std::size_t i = count; i-- > 0;) {
            if (!tried[i]) continue;
            const Slices<Persistence> trial = replays.persistsWithout(FaultSet(omitted).set(i));
            const Persistence persistence = co_await trial;
            omitted[i] = persistence == Persistence::Always;
            doubtful[i] = persistence == Persistence::ByLuck;
            found.deciding[i] = persistence == Persistence::Never;
        }
    }
    found.idle = omitted & named;
    for (std::size_t spare = 0; spare < count; ++spare) {
        for (std::size_t needed = 0; needed < count && found.idle[spare]; ++needed) {
            if (!found.deciding[needed]) continue;
            const Slices<Persistence> standsIn = replays.persistsWithout(FaultSet(omitted).reset(spare).set(needed));
            if (co_await standsIn != Persistence::Never) found.idle.reset(spare);
        }
    }
    co_return replays.isExhausted() || found.deciding.none() ? Findings() : found;
}

// --- Correcting the reason -------------------------------------------------------------------------------------------

void dropIdleFaults(Answer& answer, FaultSet idle, const Faults& faults, const Trace& trace) {
    std::vector<Fact> kept;
    for (Fact one : answer.facts) {
        const FaultSet dropped = faultsNamedBy(one, faults, trace) & idle;
        const Clause whole = one.clause;
        bool isLeft = true;
        for (std::size_t i = 0; i < faults.size(); ++i) {
            if (!dropped[i]) continue;
            const ServerId s = serverListed(faults[i].command, one.clause);
            if (s) one.clause.values.front() = std::get<ServerSet>(one.clause.values.front()) - only(s);
            isLeft = s && any(std::get<ServerSet>(one.clause.values.front()));
        }
        // A longer list is told as a number, which would pass for that of all such servers.
        constexpr int kMostNamed = 4;
        if (isLeft && dropped.any() && std::get<ServerSet>(one.clause.values.front()).count() > kMostNamed)
            one.clause = whole;
        if (isLeft) kept.push_back(std::move(one));
    }
    if (!kept.empty()) answer.facts = std::move(kept);
}

/// Crashes are told together unless a write was committed between them, which may be the whole point.
std::vector<Fact> withCrashesMerged(const std::vector<Fact>& faults, const Trace& trace) {
    std::vector<Fact> merged;
    for (const Fact& one : faults) {
        const bool followsCrash = !merged.empty() && merged.back().clause.id == Crashed && one.clause.id == Crashed &&
                                  !trace.newest({{K::Committed}, {}, one.event, merged.back().event});
        if (!followsCrash) {
            merged.push_back(one);
            continue;
        }
        auto& servers = std::get<ServerSet>(merged.back().clause.values.front());
        servers = servers + std::get<ServerSet>(one.clause.values.front());
        merged.back().event = one.event;
    }
    return merged;
}

/// They go among the faults with which the reason begins, in the order in which they happened.
void addMissedFaults(Answer& answer, FaultSet missed, const Faults& faults, const Explainer& q) {
    constexpr std::ptrdiff_t kMostFaultsTold = 4;
    const Trace& trace = q.trace;
    const TimeInQuestion time = timeInQuestion(q, answer);
    // Another fault can keep a client from opening its next session, but has not made it close this one.
    const bool isOwnDoing = answer.question.id == WhySessionEnded && Facts(Answers{answer}).has(ClosedItself);
    for (std::size_t i = 0; i < faults.size(); ++i)
        if (!time.has(faults[i].event) || (isOwnDoing && !isOneOf<CloseClient>(faults[i].command))) missed.reset(i);
    // A client's fault can lead to a write, but it is not why a server lacks that write or gets it in a DIFF.
    const Facts facts(Answers{answer});
    const ClauseId question = answer.question.id;
    const bool isOfLag =
        question == WhyBehind || question == WhyOldValue || (question == WhyMissing && facts.has(LacksWrite));
    if (isOfLag || (question == WhySynced && facts.has(SyncedByDiff)))
        for (std::size_t i = 0; i < faults.size(); ++i)
            if (const CommandTraits traits = traitsOf(faults[i].command, q.lab.scenario());
                traits.client && !any(traits.servers))
                missed.reset(i);
    if (missed.none()) return;
    if (answer.isGeneric()) answer.facts.clear();
    const auto rest =
        std::ranges::find_if(answer.facts, [&](const Fact& one) { return actionOf(one, trace) == kNoEvent; });
    std::vector<Fact> told(answer.facts.begin(), rest);
    for (std::size_t i = 0; i < faults.size(); ++i) {
        const auto* crash = std::get_if<CrashServer>(&faults[i].command);
        const ServerId crashed = crash ? crash->server : ServerId();
        // Three of five crashes may be enough, but the class has seen all that came at that moment.
        for (std::size_t other = 0; other < faults.size() && crashed; ++other)
            if (missed[other] && faults[other].time == faults[i].time && isOneOf<CrashServer>(faults[other].command))
                missed.set(i);
        if (missed[i]) told.push_back({crashed ? clauseOf(Crashed, only(crashed)) : clauseOf(Acted), faults[i].event});
    }
    std::ranges::stable_sort(told, {}, &Fact::event);
    told = withCrashesMerged(told, trace);
    told.erase(told.begin(), told.end() - std::min(std::ssize(told), kMostFaultsTold));
    told.insert(told.end(), rest, answer.facts.end());
    answer.facts = std::move(told);
}

/// Replays keep the oldest faults that suffice. But if the cuts leave no quorum even with all servers running, they
/// are the reason now. A crash then comes last, behind the cut that would keep its server out anyway.
void putCutsBeforeCrashes(Answer& answer, const Explainer& q) {
    const auto couldLead = [&q](ServerId s) { return q.isQuorumFor(s, q.linkedWith(s, q.all)); };
    if (!Facts(Answers{answer}).has(TooFewLinked) || any(serversWith(q.all, couldLead))) return;
    const auto crashes = std::stable_partition(answer.facts.begin(), answer.facts.end(),
                                               [](const Fact& one) { return one.clause.id != Crashed; });
    if (crashes == answer.facts.end()) return;
    const ServerId down = firstOf(std::get<ServerSet>(crashes->clause.values.front()) - q.up);
    const Facts cut = down ? q.cutOff(down, q.up).first() : Facts();
    answer.facts.insert(crashes, cut.all().begin(), cut.all().end());
}

Slices<std::vector<Answer>> corrected(Lab lab, std::int64_t firstStep, std::int64_t lastStep, Replays::Outcome outcome,
                                      std::vector<Answer> answers) {
    if (lab.step() != lastStep) lab.seek(lastStep);
    const Explainer q(lab);
    Replays replays(lab, firstStep, std::move(outcome));
    const FaultSet named = faultsNamedIn(answers, replays.faults(), lab.trace());
    const Slices<Findings> trial = tryFaults(replays, named, cutsToStoppedServers(replays.faults(), q));
    const Findings found = co_await trial;
    const FaultSet idle = found.idle & ~directCausesIn(answers, replays.faults(), q);
    for (Answer& answer : answers) dropIdleFaults(answer, idle, replays.faults(), lab.trace());
    if (!answers.empty()) addMissedFaults(answers.front(), found.deciding & ~named, replays.faults(), q);
    for (Answer& answer : answers) {
        putCutsBeforeCrashes(answer, q);
        bringUpToDate(q, answer);
    }
    co_return answers;
}

// --- The same question in another run --------------------------------------------------------------------------------

/// Zxids and event ids shift in a replay, but a client numbers its requests in the same way.
struct CallName {
    ClientId client;
    std::int64_t xid = 0;
};

std::optional<CallName> callBehind(const Explainer& q, const Subject& subject) {
    if (subject.kind == Subject::Kind::Event) {
        const Event* e = q.trace.find(subject.event);
        if (!e || e->kind != K::ClientReply) return {};
        return CallName{e->actor.client(), fields::Call{*e}.xid()};
    }
    const Write write(q, subject.zxid, subject.actor.server());
    if (!write.proposed) return {};
    const fields::Proposal proposal{{*write.proposed}};
    const ClientId client = q.ownerOf(proposal.session());
    if (!client || proposal.xid() == 0) return {};
    return CallName{client, proposal.xid()};
}

std::vector<Answer> explainCall(const Lab& replay, Subject subject, const CallName& call) {
    const Explainer q(replay);
    const bool isReply = subject.kind == Subject::Kind::Event;
    const Event* e = q.last(isReply ? K::ClientReply : K::ClientRequest, call.client, nullptr,
                            [&](const Event& one) { return fields::Call{one}.xid() == call.xid; });
    if (!e) return {};
    if (isReply) subject.event = e->id;
    else subject.zxid = writeBehind(q, *e).zxid;
    return explain(replay, subject);
}

bool isSameQuestion(Clause a, const Clause& b) {
    if (a.id == WhySynced && b.id == WhySynced) a.values.back() = b.values.back();  // any leader would have sent it
    return publicNameOf(a.id) == publicNameOf(b.id) &&
           std::ranges::equal(a.values, b.values, [](const auto& one, const auto& other) {
               return one == other || std::holds_alternative<Zxid>(one);
           });
}

/// The clicked subject may stop offering a related question although the thing in question has still happened. So a
/// replay asks about the write, the server or the client that the question names.
Subject subjectOfQuestion(const Lab& lab, const Subject& clicked, const Clause& question) {
    const Subject named = subjectOfClause(question);
    const bool isClicked = named == Subject() || (named.actor != ActorId() && named.actor == clicked.actor) ||
                           clicked.kind == Subject::Kind::Event;
    if (named.kind == Subject::Kind::Write && !callBehind(Explainer(lab), named)) return clicked;
    return !isClicked && std::ranges::count(explain(lab, named), question, &Answer::question) > 0 ? named : clicked;
}

/// These are asked about the faults that are in force, or about something that any run has.
bool needsNoTrial(const Answer& answer) {
    constexpr std::array kQuestions{WhatIsUnusual, WhyNoSlowWrites, WhyStillServing, WhyDown,       WhyFrozen,
                                    WhyLink,       WhyCut,          WhyConnected,    WhyValue,      WhyZxid,
                                    WhyTimeout,    WhyNumbered,     WhyRead,         WhySucceeded,  WhyHappened,
                                    WhyLookups,    WhyDidConnect,   WhyRestored,     WhyValueUnseen};
    // No fault makes a write get its ACKs.
    const Facts facts(Answers{answer});
    const bool hadItsAcks = answer.question.id == WhyCommitted && (!facts.has(Survived) || facts.has(MissedCommit));
    return hadItsAcks || std::ranges::count(kQuestions, answer.question.id) > 0 ||
           answer.facts.front().clause.id == NoWatch;
}

}  // namespace
}  // namespace zab::why

namespace zab {

Slices<Answer> withDecidingActions(const Lab& lab, const Subject& clicked, const Answer& answer) {
    using namespace why;
    const Subject subject = subjectOfQuestion(lab, clicked, answer.question);
    const bool isOfCall = subject.kind == Subject::Kind::Write || subject.kind == Subject::Kind::Event;
    const std::optional<CallName> call = isOfCall ? callBehind(Explainer(lab), subject) : std::nullopt;
    if ((isOfCall && !call) || needsNoTrial(answer)) return [answer] { return answer; };
    Subject fixed = subject;
    if (subject.kind == Subject::Kind::Znode && subject.actor == ActorId()) fixed.actor = Explainer(lab).reference();
    const auto raisesQuestion = [fixed, call, question = answer.question](const Lab& replay) {
        return std::ranges::any_of(call ? explainCall(replay, fixed, *call) : explain(replay, fixed),
                                   [&](const Answer& one) { return isSameQuestion(one.question, question); });
    };
    return [next = corrected(lab, 0, lab.step(), raisesQuestion, {answer})]() -> std::optional<Answer> {
        const std::optional<std::vector<Answer>> done = next();
        return done ? std::optional(done->front()) : std::nullopt;
    };
}

Slices<std::vector<Answer>> withDecidingMoves(const Lab& lab, std::int64_t startStep, std::int64_t winStep,
                                              std::vector<Answer> answers) {
    const auto isWon = [](const Lab& replay) { return replay.goal()->hasBeenReached(); };
    return why::corrected(lab, startStep, winStep, isWon, std::move(answers));
}

}  // namespace zab
