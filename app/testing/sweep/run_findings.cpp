// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/run_findings.h"

#include "app/testing/sweep/fault_plan.h"

#include <QStringList>

#include <algorithm>
#include <span>

namespace zab {
namespace {

/// Only this many wake-ups are examined, because each takes time linear in the number of calls.
constexpr int kMostWakeUpLooks = 200;

std::span<const ProgramCall> callsAfter(const WakeUp& wakeUp, const RunLog& log) {
    return std::span(log.calls()).subspan(wakeUp.nextCall);
}

QString commandsThatCreate(std::string_view path, const DataTree& tree) {
    QStringList commands;
    for (; !path.empty() && !tree.find(path); path = parentPath(path))
        commands.prepend(QStringLiteral("'create %1'").arg(QString::fromStdString(std::string(path))));
    return commands.join(QLatin1String(", "));
}

bool queuesUnder(std::string_view parent, const WakeUp& wakeUp, const RunLog& log) {
    return std::ranges::any_of(log.ephemerals(), [&](const CreatedEphemeral& one) {
        return one.session == wakeUp.session && parentPath(one.path) == parent && one.call < wakeUp.nextCall &&
               log.calls()[one.call].isSequential && one.deletedBy.value_or(SIZE_MAX) >= wakeUp.nextCall;
    });
}

/// The change was the deletion of the first znode in a queue.
bool followsRelease(std::string_view parent, const WakeUp& wakeUp, const RunLog& log) {
    for (const CreatedEphemeral& one : log.ephemerals()) {
        if (parentPath(one.path) != parent || !one.deletedBy) continue;
        const ProgramCall& deletion = log.calls()[*one.deletedBy];
        if (deletion.repliedAt >= wakeUp.time) return deletion.repliedAt == wakeUp.time;
    }
    return false;
}

/// The client is a contender, and has to wait again. A cache is woken by the same changes, but it wants them all.
bool wakesForNothing(const WakeUp& wakeUp, const RunLog& log) {
    const bool isOnChildren = wakeUp.type == WatchEventType::NodeChildrenChanged;
    const std::string_view parent = isOnChildren ? wakeUp.path : parentPath(wakeUp.path);
    const bool queues = queuesUnder(parent, wakeUp, log) && followsRelease(parent, wakeUp, log);
    int looks = 3;
    for (const ProgramCall& call : callsAfter(wakeUp, log)) {
        if (call.session != wakeUp.session) continue;
        if (call.op == OpCode::Create && call.path == wakeUp.path) return call.result == ErrorCode::NodeExists;
        if (queues && call.setsWatch && (isOnChildren ? call.path : parentPath(call.path)) == parent) return true;
        if (--looks == 0) break;
    }
    return false;
}

}  // namespace

QString adviceOnOneShotWatches() { return SweepText::tr("A watch fires only once. Set it again with each read."); }

std::optional<TraceFinding> findBusyLoop(const RunLog& log) {
    const std::optional<std::size_t> repeated = log.busyCall();
    if (!repeated) return std::nullopt;
    const ProgramCall& call = log.calls()[*repeated];
    return TraceFinding{
        TraceFinding::Kind::BusyLoop,
        SweepText::tr("the program repeats %1 of %2 in a busy loop, at least %3 times while nothing changes")
            .arg(shownOp(call.op), shownZnode(call.path), QString::number(RunLog::kBusyRepeats)),
        shownOp(call.op) + sortOfPath(call.path),
        SweepText::tr("Look for a missing return or break, or wait for a watch instead of asking again.")};
}

std::optional<TraceFinding> findMissingZnode(const RunLog& log, bool countsReads) {
    std::set<std::string_view> handled;  // the program provides these itself, or waits for them
    for (const ProgramCall& call : log.calls())
        if (call.result == ErrorCode::Ok || call.setsWatch) handled.insert(call.path);
    for (const ProgramCall& call : log.calls()) {
        if (call.result != ErrorCode::NoNode) continue;
        const bool uses = call.op == OpCode::GetData || call.op == OpCode::GetChildren || call.op == OpCode::SetData;
        if (call.op != OpCode::Create && !(uses && countsReads)) continue;
        const std::string needed(uses ? call.path : parentPath(call.path));
        if (handled.contains(needed) || log.holdings().tree.find(needed) || withoutRandomParts(needed) != needed)
            continue;
        return TraceFinding{TraceFinding::Kind::MissingZnode,
                            SweepText::tr("the program's %1 of %2 fails, because %3 does not exist")
                                .arg(shownOp(call.op), shownZnode(call.path), shownZnode(needed)),
                            sortOfPath(needed),
                            SweepText::tr("If it expects that znode, write %1 in a file, and add --setup FILE.")
                                .arg(commandsThatCreate(needed, log.holdings().tree))};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findOnlyFailedCreates(const RunLog& log) {
    const ProgramCall* first = nullptr;
    for (const ProgramCall& call : log.calls()) {
        if (call.op != OpCode::Create) continue;
        if (call.result == ErrorCode::Ok || call.result == ErrorCode::NodeExists) return std::nullopt;
        if (!first) first = &call;
    }
    if (!first) return std::nullopt;
    return TraceFinding{TraceFinding::Kind::NoCreate,
                        SweepText::tr("every create fails, starting with that of %1").arg(shownZnode(first->path))};
}

std::optional<TraceFinding> findMissedChange(const RunLog& log) {
    std::map<std::tuple<SessionId, std::string_view, WatchEventType>, const WakeUp*> last;
    for (const WakeUp& wakeUp : log.wakeUps())
        if (wakeUp.type == WatchEventType::NodeDataChanged || wakeUp.type == WatchEventType::NodeChildrenChanged)
            last[{wakeUp.session, wakeUp.path, wakeUp.type}] = &wakeUp;
    int looks = 0;
    for (const auto& [key, wakeUp] : last) {
        if (++looks > kMostWakeUpLooks) break;
        const bool isOnData = wakeUp->type == WatchEventType::NodeDataChanged;
        const auto setsItAgain = [&woken = *wakeUp](const ProgramCall& call) {
            return call.asksWatch && call.path == woken.path && call.session == woken.session;
        };
        const auto changesIt = [&, &woken = *wakeUp](const ProgramCall& call) {
            return call.result == ErrorCode::Ok && call.repliedAt < log.endOf(woken.session) &&
                   (isOnData ? call.op == OpCode::SetData && call.path == woken.path
                             : call.op == OpCode::Create && parentPath(call.path) == woken.path);
        };
        // A contender or a member of a barrier stops watching when its turn has come.
        const auto takesPart = [&woken = *wakeUp](const CreatedEphemeral& one) {
            return one.session == woken.session && parentPath(one.path) == woken.path;
        };
        const auto later = callsAfter(*wakeUp, log);
        if (std::ranges::any_of(later, setsItAgain) || std::ranges::none_of(later, changesIt) ||
            std::ranges::any_of(log.ephemerals(), takesPart))
            continue;
        return TraceFinding{TraceFinding::Kind::LostWatch,
                            SweepText::tr("its watch on %1 fires and is not set again, so it misses the next change")
                                .arg(shownZnode(wakeUp->path)),
                            sortOfPath(wakeUp->path), adviceOnOneShotWatches()};
    }
    return std::nullopt;
}

std::optional<TraceFinding> findHerd(const RunLog& log) {
    constexpr std::ptrdiff_t kSmallestHerd = 3;
    std::map<std::pair<SimTime, std::string_view>, std::vector<const WakeUp*>> byChange;
    for (const WakeUp& wakeUp : log.wakeUps())
        if (wakeUp.type == WatchEventType::NodeDeleted || wakeUp.type == WatchEventType::NodeChildrenChanged)
            byChange[{wakeUp.time, wakeUp.path}].push_back(&wakeUp);
    int looks = 0;
    for (const auto& [change, woken] : byChange) {
        if (std::ssize(woken) < kSmallestHerd || ++looks > kMostWakeUpLooks) continue;
        const auto loses = [&log](const WakeUp* one) { return wakesForNothing(*one, log); };
        if (std::ranges::count_if(woken, loses) < kSmallestHerd - 1) continue;
        const std::string& path = woken.front()->path;
        return TraceFinding{
            TraceFinding::Kind::Herd,
            SweepText::tr("one change of %1 wakes a herd of %2 clients, and only one can win")
                .arg(shownZnode(path), QString::number(woken.size())),
            sortOfPath(path),
            SweepText::tr("Give each contender a sequential znode, and let it watch only the one before its own.")};
    }
    return std::nullopt;
}

}  // namespace zab
