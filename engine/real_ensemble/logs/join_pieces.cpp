// SPDX-License-Identifier: GPL-3.0-or-later
// Makes one log per server from its pieces: rotated files in any order, copies, and excerpts that overlap.
#include "engine/real_ensemble/logs/log_piece.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>

namespace zab::real {

namespace {

/// Without a limit, thousands of overlapping pieces would take hours.
constexpr std::ptrdiff_t kMostFactsCompared = 2000;

bool isEarlierFact(const LogFact& a, const LogFact& b) { return a.stamp < b.stamp; }

/// std::partition_point cannot be used, because the timestamps are only nearly sorted.
std::ptrdiff_t countBefore(const std::vector<LogFact>& facts, WallTime stamp) {
    std::size_t low = 0;
    for (std::size_t high = facts.size(); low < high;) {
        const std::size_t middle = (low + high) / 2;
        if (facts[middle].stamp < stamp) low = middle + 1;
        else high = middle;
    }
    return static_cast<std::ptrdiff_t>(low);
}

/// Removes from `later` what `known` has too. Each known line cancels one line only.
void dropKnownFacts(std::span<LogFact> known, std::vector<LogFact>& later) {
    std::multimap<WallTime, LogFact*> single;
    std::vector<const LogFact*> folded;
    for (LogFact& fact : known) {
        if (fact.repeats == 1) single.emplace(fact.stamp, &fact);
        else if (std::ssize(folded) < kMostFactsCompared) folded.push_back(&fact);
    }
    std::erase_if(later, [&](const LogFact& fact) {
        auto it = single.lower_bound(fact.stamp);
        for (std::ptrdiff_t n = 0; it != single.end() && it->first == fact.stamp && n < kMostFactsCompared; ++it, ++n) {
            LogFact& other = *it->second;
            // An excerpt may lack the exception below a line, or the reason above it.
            const bool isSameLine = other.kind == fact.kind && other.line->text == fact.line->text;
            if (fact.repeats > 1 || !(isSameLine || saysTheSame(other, fact))) continue;
            if (fact.text.starts_with(other.text)) other.text = fact.text;
            if (other.peer == kNoServer) other.peer = fact.peer;
            single.erase(it);
            return true;
        }
        return std::ranges::any_of(folded, [&](const LogFact* run) {
            return run->stamp <= fact.stamp && fact.lastStamp <= run->lastStamp && saysTheSame(*run, fact);
        });
    });
}

void addOverlapping(ServerLog& log, LogPiece& piece, bool isWrittenLater) {
    std::vector<LogFact>& facts = log.facts;
    const std::ptrdiff_t start = countBefore(facts, piece.firstStamp - kShortestSilence);
    const std::ptrdiff_t end = std::max(start, countBefore(facts, piece.lastStamp + kShortestSilence));
    const auto from = facts.begin() + start;
    // Where pieces overlap, the earlier piece is assumed to be more complete, so the later piece's gaps are dropped.
    std::erase_if(piece.facts, [&](const LogFact& fact) {
        return fact.kind == FactKind::Silence && fact.stamp - fact.number < log.lastStamp;
    });
    dropKnownFacts({from - std::min(start, kMostFactsCompared), facts.begin() + end}, piece.facts);
    if (piece.facts.empty()) return;
    // Threads write slightly out of order, so a piece that barely overlaps the end is appended instead of merged.
    constexpr WallTime kDisorder = 50;
    if (piece.facts.front().stamp >= log.lastStamp - kDisorder) isWrittenLater = true;
    if (!isWrittenLater) {
        const auto isDisproved = [&](const LogFact& gap) {
            if (gap.kind != FactKind::Silence) return false;
            const auto next = piece.facts.begin() + countBefore(piece.facts, gap.stamp - gap.number + 1);
            return next != piece.facts.end() && next->stamp < gap.stamp;
        };
        facts.erase(std::remove_if(from, facts.end(), isDisproved), facts.end());
    }
    std::vector<LogFact> tail(std::make_move_iterator(facts.begin() + start), std::make_move_iterator(facts.end()));
    facts.erase(facts.begin() + start, facts.end());
    auto next = piece.facts.begin();
    for (LogFact& fact : tail) {
        for (; !isWrittenLater && next != piece.facts.end() && isEarlierFact(*next, fact); ++next)
            facts.push_back(std::move(*next));
        facts.push_back(std::move(fact));
    }
    facts.insert(facts.end(), std::make_move_iterator(next), std::make_move_iterator(piece.facts.end()));
}

void addFollowing(ServerLog& log, LogPiece& piece) {
    const WallTime gap = piece.firstStamp - log.lastStamp;
    LogFact* const first = piece.facts.empty() ? nullptr : &piece.facts.front();
    if (first != nullptr && first->kind == FactKind::Started && !first->before) {
        first->before = log.lastLine;
        first->number = gap;
    } else if (gap >= kShortestSilence) {
        LogFact silence{
            {.stamp = piece.firstStamp, .kind = FactKind::Silence, .number = gap, .lastStamp = piece.firstStamp}};
        silence.line = piece.firstLine;
        silence.before = log.lastLine;
        log.facts.push_back(std::move(silence));
    }
    std::ranges::move(piece.facts, std::back_inserter(log.facts));
}

/// A LearnerHandler names its learner only once. Without thread names, a sync belongs to the oldest unanswered
/// comparison that fits it.
void nameLearners(ServerLog& log) {
    std::map<std::string, MyId> ofThread;
    std::vector<const LogFact*> unanswered;
    for (LogFact& fact : log.facts) {
        if (fact.kind == FactKind::State) unanswered.clear();
        if (fact.kind == FactKind::Member && fact.peer == kNoServer) fact.peer = log.id;
        if (!fact.thread.empty() && fact.peer != kNoServer) ofThread[fact.thread] = fact.peer;
        if (fact.kind == FactKind::SyncCompared && unanswered.size() < 64) unanswered.push_back(&fact);
        if (fact.kind != FactKind::SyncSent && fact.kind != FactKind::LostLearner && fact.kind != FactKind::ReadTimeout)
            continue;
        if (const auto found = ofThread.find(fact.thread); found != ofThread.end()) fact.peer = found->second;
        if (fact.kind != FactKind::SyncSent) continue;
        const auto fits = [&](const LogFact* asked) { return !fact.had || asked->had == fact.had; };
        if (const auto first = std::ranges::find_if(unanswered, fits);
            fact.peer == kNoServer && first != unanswered.end())
            fact.peer = (*first)->peer;
        std::erase_if(unanswered, [&](const LogFact* asked) { return asked->peer == fact.peer; });
    }
}

/// A Started fact comes with the line before it, and with the gap as its number.
void addLastLines(ServerLog& log) {
    const auto lastLine = [](WallTime stamp, const LineRef& line) {
        LogFact fact{{.stamp = stamp, .kind = FactKind::LastLine, .lastStamp = stamp}};
        fact.line = line;
        return fact;
    };
    const auto endsProcess = [](const LogFact& fact) { return fact.kind == FactKind::Started && fact.before; };
    std::vector<LogFact> facts;
    facts.reserve(log.facts.size() + static_cast<std::size_t>(std::ranges::count_if(log.facts, endsProcess)) + 1);
    for (LogFact& fact : log.facts) {
        if (endsProcess(fact)) facts.push_back(lastLine(fact.stamp - fact.number, fact.before));
        facts.push_back(std::move(fact));
    }
    facts.push_back(lastLine(log.lastStamp, log.lastLine));
    log.facts = std::move(facts);
}

/// Two appenders may write one log in two zones, such as local text and JSON in UTC. The first that was read stays.
void dropShiftedCopies(std::vector<LogPiece*>& pieces) {
    constexpr std::size_t kFewestFacts = 10;  // fewer could agree by chance
    std::map<std::pair<WallTime, std::size_t>, const LogPiece*> byShape;
    std::erase_if(pieces, [&](const LogPiece* piece) {
        if (piece->facts.size() < kFewestFacts) return false;
        const std::pair shape(piece->facts.back().stamp - piece->facts.front().stamp, piece->facts.size());
        const LogPiece& first = *byShape.try_emplace(shape, piece).first->second;
        const WallTime shift = piece->facts.front().stamp - first.facts.front().stamp;
        const auto isShifted = [&](const LogFact& a, const LogFact& b) {
            return a.kind == b.kind && a.stamp + shift == b.stamp;
        };
        return shift != 0 && first.file != piece->file && std::ranges::equal(first.facts, piece->facts, isShifted) &&
               std::ranges::any_of(piece->facts, [](const LogFact& fact) { return fact.kind == FactKind::State; });
    });
}

ServerLog joinPiecesOfServer(std::vector<LogPiece*>& pieces) {
    dropShiftedCopies(pieces);
    std::ranges::stable_sort(pieces, {}, &LogPiece::firstStamp);
    ServerLog log;
    const LogPiece* before = nullptr;
    for (LogPiece* piece : pieces) {
        if (before == nullptr) {
            log.id = piece->id;
            log.name = piece->origin.empty() ? piece->file : piece->origin;
            log.hasZone = piece->hasZone;
            log.firstStamp = piece->firstStamp;
            log.firstLine = piece->firstLine;
            log.facts = std::move(piece->facts);
        } else if (piece->firstStamp > log.lastStamp) {
            addFollowing(log, *piece);
        } else {
            const bool isBelow = piece->source == before->source && piece->lastNumber > before->lastNumber;
            addOverlapping(log, *piece, isBelow);
        }
        piece->facts = std::vector<LogFact>();
        if (before == nullptr || piece->lastStamp > log.lastStamp) {
            log.lastStamp = piece->lastStamp;
            log.lastLine = piece->lastLine();
            log.isStandalone =
                piece->isStandalone || (log.isStandalone && piece->identity.certainty != Certainty::Logged);
        }
        if (before == nullptr || piece->identity.certainty < log.identity.certainty) log.identity = piece->identity;
        if (piece->jump) log.clockJumps.push_back(*piece->jump);
        if (!piece->release.empty()) log.release = piece->release;
        log.hasZone = log.hasZone && piece->hasZone;
        if (std::ranges::find(log.files, piece->file) == log.files.end()) log.files.push_back(piece->file);
        before = piece;
    }
    nameLearners(log);
    addLastLines(log);
    return log;
}

}  // namespace

std::vector<ServerLog> joinLogPieces(LogPieces& pieces) {
    std::map<MyId, std::vector<LogPiece*>> byServer;
    for (LogPiece& piece : pieces) byServer[piece.id].push_back(&piece);
    std::vector<ServerLog> logs;
    logs.reserve(byServer.size());
    for (auto& [id, ofServer] : byServer) logs.push_back(joinPiecesOfServer(ofServer));
    return logs;
}

}  // namespace zab::real
