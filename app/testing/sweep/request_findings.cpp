// SPDX-License-Identifier: GPL-3.0-or-later
// What a program did about a request that a fault has interrupted.
#include "app/testing/sweep/diagnosis.h"
#include "app/testing/sweep/fault_plan.h"
#include "app/testing/sweep/hit_run.h"

#include <QRegularExpression>

namespace zab {
namespace {

bool isOrphan(const HitRun& r, const CreatedEphemeral& znode) {
    const ProgramCall& create = r.log.calls()[znode.call];
    if (!create.interruptedAt || znode.deletedBy || !r.hit.reconnectedAt || r.hit.hasLearnedOfExpiry) return false;
    const std::string_view parent = parentPath(znode.path);
    const bool blocksOthers =
        !r.run.hasExited && r.log.holdings().tree.find(znode.path) && deletesUnder(parent, r.baseline.log);
    if (blocksOthers) return true;
    for (const ProgramCall& call : std::span(r.log.calls()).subspan(*create.interruptedAt)) {
        if (call.session != znode.session) continue;
        if (call.op == OpCode::Create && call.path == create.path) return create.isSequential;
        if (call.path == znode.path || (call.op == OpCode::GetChildren && call.path == parent)) return false;
    }
    return !r.run.hasExited && r.log.holdings().tree.find(znode.path);
}

QString adviceOnOrphan(const HitRun& r, const CreatedEphemeral& znode) {
    const auto createsOrLists = [parent = parentPath(znode.path)](const ProgramCall& call) {
        return call.op == OpCode::Create ? parentPath(call.path) == parent
                                         : call.op == OpCode::GetChildren && call.path == parent;
    };
    const ProgramCall* next = r.laterCall(znode.session, znode.call + 1, createsOrLists);
    if (next && next->op == OpCode::GetChildren)
        return HitRun::tr(
            "The program lists the children after the connection loss, so check how it recognizes its own: getChildren returns names, but create returns a whole path.");
    return HitRun::tr(
        "A plain retry leaves the orphan in place. Mark the znode with an id of your own, and look for it after a connection loss.");
}

/// The gist of an exception that the program raises itself. Unlike the library's, no retry loop would catch it.
QString ownErrorIn(const QString& lastWords) {
    static const QRegularExpression exception(QStringLiteral(R"(^([\w.$]*(?:Error|Exception)): )"));
    static const QRegularExpression library(QStringLiteral("kazoo|keeper|curator|zk"),
                                            QRegularExpression::CaseInsensitiveOption);
    const bool isOwn = lastWords.contains(exception) && !lastWords.contains(library) &&
                       !namesConnectionError(exception.match(lastWords).captured(1));
    return isOwn ? gistOf(lastWords) : QString();
}

const ProgramCall* retryOf(const HitRun& r, const ProgramCall& call) {
    const std::string pattern = withoutRandomParts(call.path);
    return r.laterCall(call.session, call.interruptedAt.value_or(0),
                       [&](const ProgramCall& later) { return isLike(later, call.op, pattern); });
}

std::optional<TraceFinding> badRetry(const HitRun& r, const ProgramCall& call) {
    const ProgramCall* retry = isWrite(call.op) && call.result == ErrorCode::Ok ? retryOf(r, call) : nullptr;
    if (!retry || !retry->result) return std::nullopt;
    const QString cause = shownOp(call.op) + sortOfPath(call.path);
    if (retry->result != ErrorCode::Ok) {
        QString clause = HitRun::tr("the write has taken effect, so the retry gets %1");
        if (call.op == OpCode::Create) clause = HitRun::tr("the znode exists, so the retry gets %1");
        if (call.op == OpCode::Delete) clause = HitRun::tr("the znode is already gone, so the retry gets %1");
        return TraceFinding{BugCause::Kind::BadRetry,
                            clause.arg(QString::fromStdString(std::string(errorName(*retry->result)))), cause};
    }
    // A program that writes the same path several times anyway has repeated a write only if there is one more.
    const auto isSuccess = [&, pattern = withoutRandomParts(call.path)](const ProgramCall& one) {
        return one.result == ErrorCode::Ok && isLike(one, call.op, pattern);
    };
    if (std::ranges::count_if(r.log.calls(), isSuccess) <= std::ranges::count_if(r.baseline.log.calls(), isSuccess))
        return std::nullopt;
    return TraceFinding{BugCause::Kind::BadRetry,
                        call.isSequential ? HitRun::tr("the znode exists, and the program creates another")
                                          : HitRun::tr("the write has taken effect, and the program repeats it"),
                        cause};
}

/// Finds an interrupted request that should have renewed a fired watch, and was never retried.
std::optional<TraceFinding> noNewWatch(const HitRun& r, const ProgramCall& call) {
    const auto hasLedToIt = [&](const WakeUp& one) { return one.session == call.session && one.path == call.path; };
    if (!call.asksWatch || retryOf(r, call) || std::ranges::none_of(r.log.wakeUps(), hasLedToIt)) return std::nullopt;
    return TraceFinding{BugCause::Kind::LostWatch, lostWatchClause(call.path), "new watch " + sortOfPath(call.path)};
}

std::optional<TraceFinding> noRetry(const HitRun& r, const ProgramCall& call) {
    const bool endsOfError = !r.run.hasHung && namesConnectionError(lastWordsOf(r.run.output));
    const auto continues = [&](const ProgramCall& later) {
        const bool cleansUp = endsOfError && later.op == OpCode::Delete && call.op != OpCode::Delete;
        return !cleansUp;
    };
    if (r.laterCall(call.session, call.interruptedAt.value_or(0), continues)) return std::nullopt;
    // One retry loop cures all requests whose error ends the program. If it survives, each has its own effect.
    const QString effect = (r.run.hasHung ? "hang " : "failure ") + shownOp(call.op) + sortOfPath(call.path);
    return TraceFinding{BugCause::Kind::NoRetry, HitRun::tr("the program does not retry"),
                        endsOfError ? ownErrorIn(lastWordsOf(r.run.output)) : effect};
}

/// The connection broke after a reply, so the next request failed in the client, and no server saw it.
bool endsOfUnsentRequest(const HitRun& r) {
    const bool wasAnswered = r.hit.call < r.log.calls().size() && !r.log.calls()[r.hit.call].interruptedAt &&
                             r.log.calls()[r.hit.call].result == ErrorCode::Ok;
    return wasAnswered && !r.run.hasHung && !r.hit.hasLearnedOfExpiry &&
           namesConnectionError(lastWordsOf(r.run.output)) && !r.sendsLater([](const ProgramCall&) { return true; });
}

std::optional<TraceFinding> unnoticedWrite(const HitRun& r, const ProgramCall& call) {
    if (!isWrite(call.op) || call.result != ErrorCode::Ok || retryOf(r, call)) return std::nullopt;
    // This client continued, so a connection error comes from another client, which may never have connected.
    if (namesConnectionError(lastWordsOf(r.run.output)) &&
        !lastWordsOf(r.run.output).contains(QString::fromStdString(call.path)))
        return std::nullopt;
    return TraceFinding{BugCause::Kind::UnnoticedWrite,
                        HitRun::tr("the write has taken effect, although the program gets an error"),
                        shownOp(call.op) + sortOfPath(call.path)};
}

/// One fault can interrupt several requests, even of other clients, so all of them are looked at.
std::optional<TraceFinding> firstOfInterrupted(const HitRun& r,
                                               std::optional<TraceFinding> (*look)(const HitRun&, const ProgramCall&)) {
    constexpr int kMostLooks = 20;  // Examining one request takes time linear in the number of calls.
    if (const ProgramCall* aimedAt = r.interruptedCall())
        if (std::optional<TraceFinding> finding = look(r, *aimedAt)) return finding;
    int looks = 0;
    for (const ProgramCall& call : r.log.calls()) {
        if (!call.interruptedAt || ++looks > kMostLooks) continue;
        std::optional<TraceFinding> finding = look(r, call);
        if (!finding) continue;
        finding->clause = HitRun::tr("another request, %1 of %2, is interrupted too; %3")
                              .arg(shownOp(call.op), shownZnode(call.path), finding->clause);
        return finding;
    }
    return std::nullopt;
}

}  // namespace

std::optional<TraceFinding> findOrphan(const HitRun& r) {
    for (const CreatedEphemeral& znode : r.log.ephemerals()) {
        if (!isOrphan(r, znode)) continue;
        return TraceFinding{BugCause::Kind::Orphan,
                            HitRun::tr("the create has taken effect, and the program leaves %1 behind as an orphan")
                                .arg(shownZnode(znode.path)),
                            sortOfPath(znode.path), adviceOnOrphan(r, znode)};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findUnreleasedZnode(const HitRun& r) {
    const ProgramCall* lost = r.interruptedCall();
    if (r.run.hasExited || !lost || lost->op != OpCode::Delete || lost->result) return std::nullopt;
    const Znode* znode = r.log.holdings().tree.find(lost->path);
    if (!znode || znode->ephemeralOwner != r.hit.session) return std::nullopt;
    return TraceFinding{BugCause::Kind::Orphan,
                        HitRun::tr("the program does not retry the delete, and leaves %1 behind as an orphan")
                            .arg(shownZnode(lost->path)),
                        "delete " + sortOfPath(lost->path),
                        HitRun::tr("Retry the delete until it succeeds or the session ends.")};
}

std::optional<TraceFinding> findIgnoredError(const HitRun& r) {
    const ProgramCall* lost = r.interruptedCall();
    // Libraries send these while they shut down, and the end of the session does the same.
    if (!lost || lost->op == OpCode::Delete || lost->op == OpCode::RemoveWatches) return std::nullopt;
    const auto followsUp = [lost](const ProgramCall& call) {
        // Whether one child exists says nothing about the others.
        if (lost->op == OpCode::GetChildren && call.op == OpCode::Exists && parentPath(call.path) == lost->path)
            return false;
        const std::string_view parent = parentPath(lost->path);
        const bool isNear =
            call.path == parent || parentPath(call.path) == parent || parentPath(call.path) == lost->path;
        return call.op != OpCode::Delete && (isNear || call.op == lost->op);
    };
    // Without a sign of giving up, the request may be a background one that is still waiting for its retry.
    const bool hasGivenUp = r.serves || namesConnectionError(lastWordsOf(r.run.output)) ||
                            r.sendsLater([](const ProgramCall& call) { return call.op == OpCode::Delete; });
    if (!hasGivenUp || r.sendsLater(followsUp)) return std::nullopt;
    return TraceFinding{BugCause::Kind::IgnoredError,
                        HitRun::tr("the program neither retries the request nor checks its result"),
                        shownOp(lost->op) + sortOfPath(lost->path),
                        HitRun::tr("Make sure that it does not continue as if the request had succeeded, for "
                                   "example as the holder of a lock.")};
}

std::optional<TraceFinding> findMishandledRequest(const HitRun& r) {
    for (const auto look : {badRetry, noNewWatch, noRetry, unnoticedWrite})  // the most specific first
        if (std::optional<TraceFinding> finding = firstOfInterrupted(r, look)) return finding;
    if (!endsOfUnsentRequest(r)) return std::nullopt;
    return TraceFinding{BugCause::Kind::NoRetry, HitRun::tr("its next request fails, and the program does not retry"),
                        ownErrorIn(lastWordsOf(r.run.output))};
}

}  // namespace zab
