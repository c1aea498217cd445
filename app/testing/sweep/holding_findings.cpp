// SPDX-License-Identifier: GPL-3.0-or-later
// What a program has lost through a fault, and has not got back: znodes, watches, or its session.
#include "app/testing/sweep/fault_plan.h"
#include "app/testing/sweep/hit_run.h"
#include "app/testing/sweep/watch_probe.h"

namespace zab {
namespace {

/// The first of `expected` whose sort is rarer in `found`. Names may be random, so `found` must be shorter too.
template <class Item, class SortOf>
const Item* firstLacking(const std::vector<Item>& expected, const std::vector<Item>& found, SortOf sortOf) {
    if (found.size() >= expected.size()) return nullptr;
    std::map<std::string, int> left;
    for (const Item& one : found) ++left[sortOf(one)];
    const auto lacking = std::ranges::find_if(expected, [&](const Item& one) { return --left[sortOf(one)] < 0; });
    return lacking == expected.end() ? nullptr : &*lacking;
}

QString lostZnodeClause(const std::string& path) {
    return HitRun::tr("its ephemeral znode %1 is gone, and the program does not create it again").arg(shownZnode(path));
}

/// Whether the program has dealt with the loss of that ephemeral znode, or had no need to.
bool isSettled(const HitRun& r, const std::string& znode) {
    const std::string_view parent = parentPath(znode);
    const bool isLock = deletesUnder(parent, r.baseline.log);  // A lock's znode is not meant to come back.
    if (isLock && !r.hasFailed && !(r.serves && r.hit.laterSessions.empty())) return true;
    const auto contendsAgain = [&](const ProgramCall& call) {
        const bool writesNearIt = isWrite(call.op) && parentPath(call.path) == parent;
        // In a failed run, reading the znode does not count as recovery, because the read may be what failed.
        if (r.hasFailed) return writesNearIt && (call.op != OpCode::Delete || call.path == znode);
        return call.session != r.hit.session && (writesNearIt || call.path == znode);
    };
    const ProgramCall* interrupted = r.interruptedCall();
    const bool wasAtIt = r.hasFailed && interrupted && !interrupted->result && contendsAgain(*interrupted);
    return wasAtIt || r.sendsLater(contendsAgain);
}

/// Where a program deletes its ephemeral znodes, they and the watches on them come and go.
bool isBusyFolder(const HitRun& r, std::string_view path) {
    return deletesUnder(path, r.baseline.log) || deletesUnder(path, r.log);
}

std::vector<std::string> lastingZnodes(const HitRun& r, const RunLog& log) {
    std::vector<std::string> znodes = log.holdings().ephemerals;
    std::erase_if(znodes, [&r](const std::string& znode) { return isBusyFolder(r, parentPath(znode)); });
    return znodes;
}

/// Nobody waits for a leftover watch: it is on an already deleted predecessor, or from checking that a parent exists.
bool isLeftOver(const HeldWatch& watch, const RunLog& log) {
    if (watch.isOnChildren || watch.isPersistent) return false;
    const Znode* znode = log.holdings().tree.find(watch.path);
    if (!znode) return withoutRandomParts(watch.path) != watch.path;
    return znode->numChildren > 0 && !log.readsDataOf(watch.path);
}

std::optional<std::string> lackingWatch(const HitRun& r) {
    const auto lasting = [&r](const RunLog& log) {
        std::vector<HeldWatch> watches = log.holdings().watches;
        std::erase_if(watches, [&](const HeldWatch& watch) {
            const Znode* znode = log.holdings().tree.find(watch.path);
            const bool isContended = !watch.isOnChildren && (!znode || znode->isEphemeral());
            return isBusyFolder(r, isContended ? parentPath(watch.path) : watch.path) ||
                   baseName(watch.path).starts_with(kProbeChild) || isLeftOver(watch, log);
        });
        return watches;
    };
    const auto sortOf = [](const HeldWatch& one) {
        return withoutRandomParts(one.path) + (one.isOnChildren ? "/" : "");
    };
    const std::vector<HeldWatch> expected = lasting(r.baseline.log);
    const HeldWatch* watch = firstLacking(expected, lasting(r.log), sortOf);
    return watch ? std::optional(watch->path) : std::nullopt;
}

std::optional<std::string> droppedWatch(const HitRun& r) {
    if (r.hasFailed && !r.hit.lostWatches.empty()) return *r.hit.lostWatches.begin();
    if (!r.hasHadTimeToRecover()) return std::nullopt;
    for (const std::string& path : r.hit.lostWatches) {
        const auto isContended = [&path](const CreatedEphemeral& one) {
            return parentPath(one.path) == path ||
                   (parentPath(one.path) == parentPath(path) && (one.deletedBy || one.path == path));
        };
        const auto looksAgain = [&path](const ProgramCall& call) { return call.path == path; };
        if (path != kConfigPath && std::ranges::none_of(r.log.ephemerals(), isContended) && !r.sendsLater(looksAgain))
            return path;
    }
    return std::nullopt;
}

}  // namespace

QString lostWatchClause(const std::string& path) {
    return HitRun::tr("its watch on %1 is gone, and the program does not set it again").arg(shownZnode(path));
}

std::optional<TraceFinding> findExpiredZnode(const HitRun& r) {
    if (!r.hit.hasLearnedOfExpiry || !(r.hasFailed || r.hasHadTimeToRecover())) return std::nullopt;
    for (const std::string& znode : r.hit.ephemerals) {
        if (isSettled(r, znode)) continue;
        const auto takesOver = [&](const CreatedEphemeral& one) { return one.path == znode && one.call > r.hit.call; };
        if (!r.hasFailed && std::ranges::any_of(r.log.ephemerals(), takesOver))
            return TraceFinding{BugCause::Kind::LostZnode,
                                HitRun::tr("another client takes over %1, and its former owner never contends again")
                                    .arg(shownZnode(znode)),
                                kAfterExpiry + sortOfPath(znode), HitRun::adviceOnExpiry()};
        return TraceFinding{BugCause::Kind::LostZnode, lostZnodeClause(znode), kAfterExpiry + sortOfPath(znode),
                            HitRun::adviceOnExpiry()};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findLackingZnode(const HitRun& r) {
    if (!r.serves) return std::nullopt;
    const auto parentOf = [](const std::string& znode) { return withoutRandomParts(std::string(parentPath(znode))); };
    const std::vector<std::string> expected = lastingZnodes(r, r.baseline.log);
    const std::string* znode = firstLacking(expected, lastingZnodes(r, r.log), parentOf);
    if (!znode) return std::nullopt;
    return TraceFinding{BugCause::Kind::LostZnode,
                        HitRun::tr("the program keeps running without its ephemeral znode %1").arg(shownZnode(*znode)),
                        r.faultSort() + sortOfPath(*znode), r.adviceOnFault()};
}

std::optional<TraceFinding> findLostWatch(const HitRun& r) {
    const std::optional<std::string> path = r.serves ? lackingWatch(r) : droppedWatch(r);
    if (!path) return std::nullopt;
    const auto hasSetIt = [&path](const ProgramCall& call) { return call.setsWatch && call.path == *path; };
    const QString clause = std::ranges::any_of(r.log.calls(), hasSetIt)
                               ? lostWatchClause(*path)
                               : HitRun::tr("the program keeps running without its watch on %1").arg(shownZnode(*path));
    return TraceFinding{BugCause::Kind::LostWatch, clause, r.faultSort() + sortOfPath(*path), r.adviceOnFault()};
}

std::optional<TraceFinding> findNoSession(const HitRun& r) {
    const bool hasNone = r.hasFailed ? r.hit.newSessions.empty() : r.serves && r.hit.laterSessions.empty();
    if (!r.hit.hasLearnedOfExpiry || !hasNone) return std::nullopt;
    return TraceFinding{
        BugCause::Kind::NoSession, HitRun::tr("the program does not open a new session"), {}, HitRun::adviceOnExpiry()};
}

}  // namespace zab
