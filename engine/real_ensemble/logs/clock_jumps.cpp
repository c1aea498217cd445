// SPDX-License-Identifier: GPL-3.0-or-later
// Stamps go back when daylight saving time ends, or when a clock is corrected. Sorted by its stamps, such a log would
// tell of crashes and lost data. They also go back where somebody has joined files, or pasted an excerpt twice.
#include "engine/real_ensemble/logs/log_piece.h"

#include <algorithm>
#include <map>

namespace zab::real {

namespace {

constexpr WallTime kJumpSlack = 1000, kMinuteOfJump = 60'000, kHourOfJump = 60 * kMinuteOfJump;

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

/// Daylight saving time ends at night, and a server may have been quiet for most of the repeated hour.
bool fitsDaylightSaving(const LogPiece& below, WallTime back) {
    const WallTime hour = below.firstStamp / kHourOfJump % 24;
    const WallTime least = hour <= 3 ? 10 * kMinuteOfJump : 55 * kMinuteOfJump;
    return !below.hasZone && back >= least && back <= kHourOfJump + kJumpSlack;
}

/// `below` follows `above` in one file, and begins at an earlier time.
struct StepBack {
    LogPiece *above = nullptr, *below = nullptr;
    WallTime from = 0, to = 0;  ///< the two stamps, as they were written
    WallTime jump = 0;          ///< by how much the clock went back, or 0 if it did not

    WallTime back() const { return from - to; }
    bool mayBeOneLog() const {
        const bool hasTwoServers = above->id != below->id && above->id != kNoServer && below->id != kNoServer;
        return !hasTwoServers && !sharesAStamp(*above, *below);
    }
};

bool showsJump(const StepBack& step) {
    const LogPiece &above = *step.above, &below = *step.below;
    const bool isAboutAnHour = fitsDaylightSaving(below, step.back()) && step.back() >= 55 * kMinuteOfJump;
    if (above.id != below.id || above.id == kNoServer) return isAboutAnHour && !beginsWithStart(below);
    const Epoch before = newestEpochOf(above), after = newestEpochOf(below);
    if (before > 0 && after > 0 && before != after) return after > before;
    if (below.lastStamp > above.firstStamp + kJumpSlack) return true;
    // Rotated files in the wrong order fit together with hardly a gap.
    const bool isApart = above.firstStamp - below.lastStamp > kMinuteOfJump;
    const bool mayBeCorrection = step.back() <= kHourOfJump && beginsWithStart(above) && !beginsWithStart(below);
    return isApart && (isAboutAnHour || mayBeCorrection);
}

std::vector<StepBack> stepsBackIn(LogPieces& pieces) {
    constexpr std::size_t kMostSteps = 1000;
    std::vector<StepBack> steps;
    std::map<std::size_t, LogPiece*> lastOfSource;
    for (LogPiece& piece : pieces) {
        LogPiece* above = std::exchange(lastOfSource[piece.source], &piece);
        if (above == nullptr || piece.records == 0 || above->lastStamp - piece.firstStamp <= kJumpSlack) continue;
        StepBack step{above, &piece, above->lastStamp, piece.firstStamp};
        if (steps.size() == kMostSteps || !step.mayBeOneLog()) continue;
        if (showsJump(step))
            step.jump = fitsDaylightSaving(piece, step.back()) ? std::max(step.back(), kHourOfJump) : step.back();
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
            if (isAtSameTime && step.back() <= other.jump + kJumpSlack && step.below->source != other.below->source)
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

void undoClockJumps(LogPieces& pieces) {
    std::vector<StepBack> steps = stepsBackIn(pieces);
    shareJumps(steps);
    auto step = steps.begin();
    std::map<std::size_t, const LogPiece*> lastOfSource;
    for (LogPiece& piece : pieces) {
        const LogPiece* above = std::exchange(lastOfSource[piece.source], &piece);
        const WallTime jump = step != steps.end() && step->below == &piece ? (step++)->jump : 0;
        if (above == nullptr) continue;
        const bool isLater = piece.firstStamp + kJumpSlack >= above->lastStamp - above->movedBy;
        if (jump > 0) piece.jump = {jump, {Certainty::Inferred, {above->lastLine(), piece.firstLine}}};
        if (jump > 0 || isLater) moveForward(piece, above->movedBy + jump);
    }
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
