// SPDX-License-Identifier: GPL-3.0-or-later
// Questions about writes: when they are committed, what a change of leader does to them, and how a server catches up.
#include "engine/script/language/lexer.h"
#include "engine/script/player/until.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/quiz/quiz_dry_run.h"

#include <algorithm>

namespace zab::quiz {
namespace {

constexpr SimTime kLongestChange = sec(15);

/// The next leader; 0 if none comes.
ServerId afterCrashOf(DryRun& r, ServerId leader) {
    r.act(lineOf("crash", leader));
    return r.waitFor("leader", kLongestChange) ? soleLeader(r.world()) : ServerId();
}

/// Lets the client create the znode. The options are yes and no, with reasons that come from the ACKs.
std::optional<Draft> writeInTime(DryRun& r, ClientId client, const std::string& path, Phrase ask, bool disksAreSlow) {
    const World& w = r.world();
    const ServerId server = clientOf(w, client).server(), leader = replicaOf(w, server).leader();
    // Whether a packet is lost within that second, nobody can tell.
    if (!leader || !serversWhere(w, [&](ServerId s) { return s != leader && w.line(s, leader).lossPpm > 0; }).empty())
        return std::nullopt;
    const SessionId session = clientOf(w, client).session();
    const std::string done = lineOf(client, "reply OK", script::quoted(path));
    r.act(lineOf(client, "create", path));
    r.waitFor(done, sec(1));
    QuizOption yes{say::quizYes, done, say::quizBeliefLeaderIsEnough},
        no{say::quizNo, "otherwise", say::quizBeliefAllAck};
    const Event* made = r.newest(
        [&](const Event& e) { return e.kind == EventKind::ProposalMade && fields::Proposal{e}.session() == session; });
    const Event* counted = made ? r.newest([&](const Event& e) {
        return e.kind == EventKind::AckCounted && fields::Write{e}.zxid() == fields::Write{*made}.zxid();
    })
                                : nullptr;
    const Zxid zxid = made ? fields::Write{*made}.zxid() : Zxid();
    const std::int64_t acks = counted ? fields::Acks{*counted}.count() : 0,
                       needed = counted ? fields::Acks{*counted}.needed() : quorumSize(w.configOf(leader));
    if (counted && fields::Acks{*counted}.areEnough()) {
        if (acks < w.configOf(leader).voterCount())
            yes.reason = say::quizCommittedBy(zxid, acks, w.configOf(leader).voterCount());
        if (w.host(leader).dataLogDir.fsync >= sec(1)) no.belief = say::quizBeliefLeadersDisk;
    } else if (made && replicaOf(w, leader).serving() && replicaOf(w, leader).state() == ServerState::Leading) {
        const bool waitsForDisks = disksAreSlow && r.config().variants.holds(Seal::FsyncBeforeAck);
        no.reason =
            waitsForDisks ? say::quizAcksWaitForDisks(zxid, acks, needed) : say::quizAcksMissing(zxid, acks, needed);
    } else if (server != leader && w.line(server, leader).cut && r.wasForwarded(client)) {
        no.reason = say::quizCannotForward(server, leader);
        yes.belief = say::quizBeliefOwnServerWrites;
    }
    if (const Phrase why = whyNoQuorum(w); !why.empty() && !disksAreSlow) {
        yes.belief = say::quizBeliefLiving;
        if (no.reason.empty()) no.reason = why;
    }
    // `acks` reads the whole trace, and what is forgotten of it would have to be computed again.
    yes.because = no.because = counted && r.lab().trace().firstKept() == 0 ? lineOf("acks", zxid, acks) : std::string();
    return Draft{std::move(ask), say::quizHintAcks, {std::move(yes), std::move(no)}, true};
}

/// In the words of the rule that has chosen the way.
Phrase whySynchronizedSo(const Event& planned, RuleId rule) {
    const auto mode = fields::Sync{planned}.mode();
    const Zxid upTo = fields::Sync{planned}.zxid(), last = fields::Sync{planned}.peerLast();
    switch (rule) {
        case RuleId::SyncEqual:
        case RuleId::SyncDiff:
        case RuleId::SyncDiffFromEpochStart:
            if (mode != SyncMode::Diff) return {};
            return upTo > last ? say::quizSyncDiff(planned.peer, last, upTo) : say::quizSyncEqual(planned.peer, last);
        case RuleId::SyncTruncAboveMax:
        case RuleId::SyncTruncThenDiff:
            return mode == SyncMode::Trunc ? say::quizSyncTrunc(planned.peer, last, upTo) : Phrase();
        case RuleId::SyncCannotTruncAcrossEpochs:
            return mode == SyncMode::Snap ? say::quizSyncAcrossEpochs(planned.peer, last) : Phrase();
        case RuleId::SyncDiskLogUnusable:
        case RuleId::SyncSnap: return mode == SyncMode::Snap ? say::quizSyncSnap(planned.peer, last) : Phrase();
        default: return {};
    }
}

}  // namespace

std::optional<Draft> openProposal(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    const Variants& variants = r.config().variants;
    // Without these two the log of the next leader is not the history of all.
    if (!leader || !variants.holds(Seal::TruncateSurplus) || !variants.holds(Seal::SyncBeforeServe))
        return std::nullopt;
    const auto& open = std::get<Leading>(replicaOf(r.before(), leader).role()).outstanding;
    if (open.empty()) return std::nullopt;
    const Zxid zxid = (r.draw(2) == 0 ? open.front() : open.back()).txn->zxid;
    const ServerId next = afterCrashOf(r, leader);
    if (!next) return std::nullopt;
    const bool isApplied = r.world().host(next).server.applied() >= zxid;
    return Draft{say::quizAskOpenProposal(zxid, leader),
                 say::quizHintOpenProposal,
                 {{say::quizIsKept, lineOf(next, "logged", zxid, "and leader", next), say::quizBeliefAlwaysKept,
                   isApplied ? say::quizNewLeaderHasIt(next, zxid) : Phrase()},
                  {say::quizIsDropped, lineOf(next, "not logged", zxid, "and leader", next), say::quizBeliefAlwaysLost,
                   say::quizNewLeaderLacksIt(next, zxid)}}};
}

std::optional<Draft> nextZxid(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader) return std::nullopt;
    const Zxid last = std::get<Leading>(replicaOf(r.before(), leader).role()).lastProposed;
    const ServerId next = afterCrashOf(r, leader);
    if (!next) return std::nullopt;
    const Epoch epoch = std::get<Leading>(replicaOf(r.world(), next).role()).epoch;
    const ClientId client{static_cast<int>(r.world().clients().size()) + 1};
    r.act(lineOf(client, "connect", next));
    if (!r.waitFor("commit", DryRun::kPatience)) return std::nullopt;
    const Zxid first = replicaOf(r.world(), next).lastProcessed();
    const auto answer = [&](Zxid zxid, Phrase belief) {
        return QuizOption{zxid, lineOf(next, "zxid", zxid), std::move(belief)};
    };
    QuizOption right = answer(first, {});
    if (first == Zxid::make(epoch, 1) && epoch > last.epoch()) right.reason = say::quizNewEpoch(next, epoch);
    return Draft{say::quizAskNextZxid(leader, last, client),
                 say::quizHintNextZxid,
                 {right, answer(last.next(), say::quizBeliefCountsOn),
                  answer(Zxid::make(last.epoch() + 1, 1), say::quizBeliefEpochPlusOne),
                  answer(Zxid::make(epoch, last.counter() + 1), say::quizBeliefCounterStays),
                  answer(Zxid::make(epoch, 0), say::quizBeliefCounterZero)}};
}

std::optional<Draft> write(DryRun& r) {
    const World& w = r.before();
    const ServerId leader = script::leaderOf(w);
    if (!leader || !runs(w, leader)) return std::nullopt;
    const Servers well = servingWith(w, leader);
    const auto isInTrouble = [&](ServerId s) {
        return !runs(w, s) || isCut(w, s, leader) || w.host(s).dataLogDir.fsync >= sec(1);
    };
    // Where all is well, nobody doubts it.
    if (serversWhere(w, [&](ServerId s) { return r.config().isVoter(s) && isInTrouble(s); }).empty())
        return std::nullopt;
    const Servers serving = serversWhere(w, [&](ServerId s) { return runs(w, s) && replicaOf(w, s).serving(); });
    ClientId client = serving.empty() ? ClientId() : r.idleClient({serving[r.draw(serving.size())]});
    if (!client) client = r.someClient(well);
    if (!client) return std::nullopt;
    const std::string path = freshPath(w);
    const Phrase ask = say::quizAskWrite(client, clientOf(r.world(), client).server(), path);
    std::optional<Draft> draft = writeInTime(r, client, path, ask, false);
    // Seven of eight such writes succeed, so a class that always says yes would be right without thinking.
    constexpr std::size_t kSuccessesForEachFailure = 7;
    const bool succeeds = draft && !draft->answers.front().reason.empty();
    return succeeds && r.draw(kSuccessesForEachFailure) > 0 ? std::nullopt : draft;
}

std::optional<Draft> slowDisks(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader || r.config().standalone()) return std::nullopt;
    const Servers well = servingWith(r.before(), leader);
    Servers slow;
    ServerSet quick;
    for (const ServerId s : well)
        if (r.config().isVoter(s) && r.before().host(s).dataLogDir.fsync < sec(1)) slow.push_back(s), quick.add(s);
    r.shuffle(slow);
    // At the edge: as many as a write bears, or one more.
    std::size_t fatal = 0;
    while (fatal < slow.size() && isQuorum(r.config(), quick)) quick.remove(slow[fatal++]);
    // If one slow disk is already too many, the answer could only be no.
    slow.resize(fatal > 1 ? fatal - r.draw(2) : 0);
    const ClientId client = slow.empty() ? ClientId() : r.someClient(well);
    if (!client) return std::nullopt;
    std::ranges::sort(slow);
    r.act(lineOf("fsync", namesOf(slow), "2s"));
    const std::string path = freshPath(r.world());
    return writeInTime(r, client, path, say::quizAskSlowDisks(listOf(slow), client, path), true);
}

std::optional<Draft> applied(DryRun& r) {
    const World& w = r.world();
    const ServerId leader = soleLeader(w);
    if (!leader || !r.config().variants.holds(Seal::ApplyOnCommit)) return std::nullopt;
    const Servers well = servingWith(w, leader);
    const ClientId client = well.size() < 3 ? ClientId() : r.someClient(well);
    if (!client) return std::nullopt;
    const std::string path = freshPath(w);
    r.act(lineOf(client, "create", path));
    if (!r.waitFor(lineOf("znode", path, "on", leader), DryRun::kPatience)) return std::nullopt;
    const Servers others = serversWhere(w, [&](ServerId s) { return s != leader && runs(w, s); });
    return Draft{say::quizAskApplied(client, path),
                 say::quizHintApplied,
                 {{say::quizOnlyLeaders,
                   lineOf("znode", path, "on", leader, "and no znode", path, "on", namesOf(others)),
                   {},
                   say::quizCommitTravels(leader, path)},
                  {say::quizThoseOfQuorum, "otherwise", say::quizBeliefAckIsApplied},
                  {say::quizAllTrees, lineOf("znode", path), say::quizBeliefAppliedEverywhere}}};
}

std::optional<Draft> sync(DryRun& r) {
    const World& w = r.before();
    const ServerId leader = soleLeader(w);
    if (!leader || !r.config().variants.holds(Seal::SyncBeforeServe) ||
        !r.config().variants.holds(Seal::TruncateSurplus))
        return std::nullopt;
    const Servers away = serversWhere(w, [&](ServerId s) {
        return isCut(w, s, leader) ? runs(w, s) && replicaOf(w, s).state() == ServerState::Looking
                                   : w.host(s).life == Life::Down;
    });
    if (away.empty()) return std::nullopt;
    const ServerId back = away[r.draw(away.size())];
    r.act(lineOf(runs(w, back) ? "heal" : "start", back));
    const Trace& trace = r.lab().trace();
    EventId next = trace.size(), planned = kNoEvent;
    const auto goalNow = [&] {
        for (; next < trace.size(); ++next)
            if (trace.at(next).kind == EventKind::SyncPlanned && trace.at(next).peer == ActorId(back)) planned = next;
        return planned == kNoEvent ? std::string()
                                   : lineOf("sync", back, syncName(fields::Sync{trace.at(planned)}.mode()));
    };
    if (!r.waitFor(goalNow, kLongestChange) || trace.at(planned).actor != ActorId(leader) ||
        soleLeader(r.world()) != leader)
        return std::nullopt;
    const Phrase why = whySynchronizedSo(trace.at(planned), trace.at(planned - 1).rule);
    return Draft{runs(w, back) ? say::quizAskSyncAfterHeal(back, leader) : say::quizAskSyncAfterStart(back, leader),
                 say::quizHintSync,
                 {{say::quizByDiff, lineOf("sync", back, "DIFF"), say::quizBeliefAlwaysDiff, why},
                  {say::quizByTrunc, lineOf("sync", back, "TRUNC"), say::quizBeliefAlwaysTrunc, why},
                  {say::quizBySnap, lineOf("sync", back, "SNAP"), say::quizBeliefAlwaysSnap, why}}};
}

}  // namespace zab::quiz
