// SPDX-License-Identifier: GPL-3.0-or-later
// Stamps go back when daylight saving time ends, or when a clock is corrected. Sorted by its stamps, such a log would
// tell of crashes and lost data. They also go back where somebody has joined files, or pasted an excerpt twice.
#include "engine/real_ensemble/logs/log_piece.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace zab::real {

namespace {

constexpr WallTime kJumpSlack = 1000, kMinuteOfJump = 60'000;

/// Returns 0 if no line names an epoch.
Epoch newestEpochOf(const LogPiece& piece) {
    Epoch newest = 0;
    for (const LogFact& fact : piece.facts)
        if (fact.kind != FactKind::ClientRefused && fact.zxid && fact.zxid->value > 0)
            newest = std::max(newest, fact.zxid->epoch());
    return newest;
}

bool beginsWithStart(const LogPiece& piece) {
    return !piece.facts.empty() && piece.facts.front().kind == FactKind::Started;
}

bool endsDaylightSaving(const LogPiece& below, WallTime back) {
    return !below.hasZone && fitsDaylightSaving(below.firstStamp, back);
}

bool areOfTwoServers(const LogPiece& a, const LogPiece& b) {
    return a.id != b.id && a.id != kNoServer && b.id != kNoServer;
}

/// In a merged file, each server's lines are a log of their own.
using LogKey = std::pair<std::size_t, MyId>;
LogKey logOf(const LogPiece& piece) { return {piece.source, piece.isMerged ? piece.id : kNoServer}; }

/// Europe, North America and Australia repeat an hour between 1 and 4 o'clock on one of these Sundays.
bool mayBeRepeatedHour(WallTime stamp) {
    using namespace std::chrono;
    const sys_days day = floor<days>(sys_time<milliseconds>(milliseconds(stamp)));
    const year of = year_month_day(day).year();
    const WallTime hour = stamp / kRepeatedHour % 24;
    return hour >= 1 && hour <= 3 &&
           (day == sys_days(of / October / Sunday[last]) || day == sys_days(of / November / Sunday[1]) ||
            day == sys_days(of / April / Sunday[1]));
}

/// `below` follows `above` in one file, and begins at an earlier time.
struct StepBack {
    LogPiece *above = nullptr, *below = nullptr;
    WallTime from = 0, to = 0;  ///< the two stamps, as they were written
    WallTime jump = 0;          ///< by how much the clock went back, or 0 if it did not

    WallTime back() const { return from - to; }
    bool mayBeOneLog() const { return !areOfTwoServers(*above, *below) && !sharesAStamp(*above, *below); }
};

bool showsJump(const StepBack& step) {
    const LogPiece &above = *step.above, &below = *step.below;
    const bool isAboutAnHour = endsDaylightSaving(below, step.back()) && step.back() >= 55 * kMinuteOfJump;
    if (above.id != below.id || above.id == kNoServer) return isAboutAnHour && !beginsWithStart(below);
    const Epoch before = newestEpochOf(above), after = newestEpochOf(below);
    if (before > 0 && after > 0 && before != after) return after > before;
    if (below.lastStamp > above.firstStamp + kJumpSlack) return true;
    // Rotated files in the wrong order fit together with hardly a gap.
    const bool isApart = above.firstStamp - below.lastStamp > kMinuteOfJump;
    const bool mayBeCorrection = step.back() <= kRepeatedHour && beginsWithStart(above) && !beginsWithStart(below);
    return isApart && (isAboutAnHour || mayBeCorrection);
}

std::vector<StepBack> stepsBackIn(LogPieces& pieces) {
    constexpr std::size_t kMostSteps = 1000;
    std::vector<StepBack> steps;
    std::map<LogKey, LogPiece*> lastOfLog;
    for (LogPiece& piece : pieces) {
        LogPiece* above = std::exchange(lastOfLog[logOf(piece)], &piece);
        if (above == nullptr || piece.records == 0 || above->lastStamp - piece.firstStamp <= kJumpSlack) continue;
        StepBack step{above, &piece, above->lastStamp, piece.firstStamp};
        if (steps.size() == kMostSteps || !step.mayBeOneLog()) continue;
        if (showsJump(step))
            step.jump = endsDaylightSaving(piece, step.back()) ? std::max(step.back(), kRepeatedHour) : step.back();
        steps.push_back(step);
    }
    return steps;
}

/// A log hides as much of a jump as its server was quiet, so the servers of one change all get the largest size.
void shareJumps(std::vector<StepBack>& steps) {
    std::vector<StepBack> shown = steps;
    std::erase_if(shown, [](const StepBack& step) { return step.jump == 0; });
    for (StepBack& step : steps) {
        for (const StepBack& other : shown) {
            const bool isAtSameTime = step.from <= other.to + other.jump + kMinuteOfJump &&
                                      other.from <= step.to + other.jump + kMinuteOfJump;
            if (isAtSameTime && step.back() <= other.jump + kJumpSlack && logOf(*step.below) != logOf(*other.below))
                step.jump = std::max({step.jump, other.jump, step.back()});
        }
    }
}

void moveForward(LogPiece& piece, WallTime ms) {
    if (ms == 0) return;
    piece.movedBy += ms;
    piece.firstStamp += ms;
    piece.lastStamp += ms;
    for (LogFact& fact : piece.facts) {
        fact.stamp += ms;
        fact.lastStamp += ms;
    }
}

}  // namespace

// It ends at night, and a server may have been quiet for most of the repeated hour.
bool fitsDaylightSaving(WallTime to, WallTime back) {
    const WallTime least = to / kRepeatedHour % 24 <= 3 ? 10 * kMinuteOfJump : 55 * kMinuteOfJump;
    return back >= least && back <= kRepeatedHour + kJumpSlack;
}

void undoClockJumps(LogPieces& pieces) {
    std::vector<StepBack> steps = stepsBackIn(pieces);
    shareJumps(steps);
    auto step = steps.begin();
    std::map<LogKey, const LogPiece*> lastOfLog;
    for (LogPiece& piece : pieces) {
        const LogPiece* above = std::exchange(lastOfLog[logOf(piece)], &piece);
        const WallTime jump = step != steps.end() && step->below == &piece ? (step++)->jump : 0;
        if (above == nullptr || (jump == 0 && areOfTwoServers(*above, piece))) continue;
        const bool isLater = piece.firstStamp + kJumpSlack >= above->lastStamp - above->movedBy;
        if (jump > 0) piece.jump = {jump, {Certainty::Inferred, {above->lastLine(), piece.firstLine}}};
        if (jump > 0 || isLater) moveForward(piece, above->movedBy + jump);
    }
}

std::vector<LineRef> doubtsAboutTime(const LogPieces& pieces) {
    std::map<LogKey, const LogPiece*> lastOfLog;
    for (const LogPiece& below : pieces) {
        const LogPiece* above = std::exchange(lastOfLog[{below.source, below.id}], &below);
        if (below.jump && below.jump->ms != kRepeatedHour) return below.jump->evidence.lines;
        if (above == nullptr || below.id == kNoServer || below.records == 0) continue;
        if (above->lastStamp - below.firstStamp <= kJumpSlack || sharesAStamp(*above, below)) continue;
        // A file that a rotation has begun continues the one below it.
        const bool isRotated = !beginsWithStart(*above) && below.lastStamp <= above->firstStamp + kJumpSlack;
        if (!isRotated) return {above->lastLine(), below.firstLine};
    }
    // Sorting by time has mixed the two hours, and has left no step back.
    if (std::ranges::any_of(pieces, [](const LogPiece& piece) { return piece.jump.has_value(); })) return {};
    for (const LogPiece& piece : pieces) {
        if (!piece.isMerged || piece.hasZone) continue;
        const auto fact = std::ranges::find_if(piece.facts, mayBeRepeatedHour, &LogFact::stamp);
        if (fact != piece.facts.end()) return {fact->line};
    }
    return {};
}

void moveFilesBehindClockJumps(LogPieces& pieces) {
    std::map<MyId, const LogPiece*> lastMoved;
    std::map<std::pair<MyId, std::size_t>, WallTime> startOfSource;
    for (const LogPiece& piece : pieces) {
        startOfSource.try_emplace({piece.id, piece.source}, piece.firstStamp);
        if (piece.movedBy > 0) lastMoved[piece.id] = &piece;
    }
    for (LogPiece& piece : pieces) {
        const auto found = lastMoved.find(piece.id);
        if (found == lastMoved.end() || piece.movedBy > 0 || piece.source == found->second->source) continue;
        const LogPiece& last = *found->second;
        const bool mayBeEarlier = piece.lastStamp <= startOfSource[{last.id, last.source}] + kJumpSlack &&
                                  piece.firstStamp > last.lastStamp - last.movedBy + kMinuteOfJump;
        if (!mayBeEarlier && piece.firstStamp >= last.lastStamp - last.movedBy - kJumpSlack)
            moveForward(piece, last.movedBy);
    }
}

}  // namespace zab::real
