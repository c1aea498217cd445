// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/problem_tally.h"

#include "engine/real_ensemble/logs/text/text_scan.h"

#include <algorithm>

namespace zab::real {

namespace {

void addServerOnce(std::vector<MyId>& servers, MyId id) {
    constexpr std::size_t kMostServers = 255;
    if (id != kNoServer && servers.size() < kMostServers && std::ranges::count(servers, id) == 0) servers.push_back(id);
}

void mergeProblems(FoundProblem& all, FoundProblem more) {
    if (all.times == 0 || (!all.from && more.from)) std::swap(all, more);
    all.times += more.times;
    all.to = std::max(all.to, more.to);
    for (const MyId id : more.servers) addServerOnce(all.servers, id);
    for (const MyId id : more.peers) addServerOnce(all.peers, id);
}

/// The number behind the problem's KnownProblem::beforePeer.
MyId peerIn(std::string_view text, const KnownProblem& problem) {
    for (const std::string_view words : splitAt('|', problem.beforePeer)) {
        const std::size_t at = words.empty() ? scan::kNowhere : text.find(words);
        if (at == scan::kNowhere) continue;
        std::string_view rest = text.substr(at + words.size());
        if (std::int64_t id = 0; scan::takeNumber(rest, id)) return id;
    }
    return kNoServer;
}

/// The first number that "ms" follows; 0 if there is none.
std::int64_t millisecondsIn(std::string_view text) {
    while (!text.empty()) {
        scan::takeWhile(text, [](char c) { return !isDigit(c); });
        std::string_view digits = scan::takeWhile(text, isDigit);
        if (std::int64_t ms = 0; text.starts_with("ms") && scan::takeNumber(digits, ms)) return ms;
    }
    return 0;
}

}  // namespace

FoundProblem& ProblemTally::entryFor(Records& records, const LogPiece* piece) {
    constexpr std::size_t kMostEntries = 5000;
    if (piece == nullptr) return records.ofOthers;
    auto& entries = records.ofPieces;
    // Nearly always, the piece is the newest.
    const bool isNewer = entries.empty() || entries.rbegin()->first < piece->serial;
    if (!isNewer && entries.rbegin()->first == piece->serial) return entries.rbegin()->second;
    if (const auto known = isNewer ? entries.end() : entries.find(piece->serial); known != entries.end())
        return known->second;
    if (m_entriesOfPieces == kMostEntries) return records.ofOthers;
    ++m_entriesOfPieces;
    return entries.try_emplace(entries.end(), piece->serial)->second;
}

void ProblemTally::add(const RecordSigns::Reading& reading, const OpenRecord& record, const std::string& file,
                       const LogPiece* piece) {
    // Every start logs these problems. Without times, only the line order shows that the server recovered.
    if (reading.problem->id == "began-to-serve")
        for (const std::string_view id : {"peer-refuses", "peer-hangs-up", "no-call-back", "still-looking"})
            if (const auto earlier = m_records.find(&knownProblem(id));
                earlier != m_records.end() && earlier->second.ofPieces.empty() &&
                earlier->second.ofOthers.evidence.lines.front()->file == file)
                m_records.erase(earlier);
    Records& records = m_records[reading.problem];
    FoundProblem& found = entryFor(records, piece);
    const std::int64_t ms = reading.isServers ? 0 : millisecondsIn(record.parts().front().text);
    const bool isPause = !reading.problem->explains.empty(), isLongestPause = isPause && ms > records.ms;
    if (isLongestPause || (!isPause && ms > 0 && (records.ms == 0 || ms < records.ms))) records.ms = ms;
    if (found.times++ == 0 || isLongestPause) {
        found.known = reading.problem;
        found.quotes = record.quotes();
        found.evidence = record.evidence(file);
        found.isClients = !reading.isServers && record.source != OpenRecord::Source::Bare;
        found.isClients = found.isClients || reading.isClients;
        if (piece != nullptr) found.from = piece->lastStamp;
    }
    addServerOnce(found.peers, peerIn(record.parts().front().text, *reading.problem));
    if (piece != nullptr) found.to = piece->lastStamp;
    else if (reading.isServers) addServerOnce(found.servers, record.id);
}

/// A pause must make up half of the silence that the client reports. If it reports none, the pause must outlast the
/// shortest session that a server grants by default.
bool ProblemTally::explainsALoss(const KnownProblem& pause) const {
    constexpr std::int64_t kShortestSessionMs = 4000;
    for (const std::string_view id : splitAt('|', pause.explains)) {
        const auto loss = m_records.find(&knownProblem(id));
        if (loss == m_records.end()) continue;
        return m_records.at(&pause).ms >= (loss->second.ms > 0 ? loss->second.ms / 2 : kShortestSessionMs);
    }
    return false;
}

std::vector<FoundProblem> ProblemTally::finish(const LogPieces& pieces, bool hasClientLog) {
    const KnownProblem* const sameId = &knownProblem("same-id");
    for (const LogPiece& piece : pieces)
        if (piece.twinOf)
            m_records[sameId].ofOthers = {sameId, {piece.twinOf->id}, {}, {}, 1, {}, piece.twinOf->evidence};
    std::vector<FoundProblem> all;
    for (const KnownProblem* known : knownProblems()) {
        const auto records = m_records.find(known);
        if (records == m_records.end()) continue;
        FoundProblem merged = std::move(records->second.ofOthers);
        for (auto& [serial, found] : records->second.ofPieces) {
            const auto piece = std::ranges::lower_bound(pieces, serial, {}, &LogPiece::serial);
            if (piece != pieces.end() && piece->serial == serial) {
                addServerOnce(found.servers, piece->id);
                for (std::optional<WallTime>* time : {&found.from, &found.to})
                    if (*time) **time += piece->movedBy;
            }
            mergeProblems(merged, std::move(found));
        }
        if (known->needsClientLog && !hasClientLog) continue;
        if (!known->ruledOutBy.empty() && m_records.contains(&knownProblem(known->ruledOutBy))) continue;
        if (known->explains.empty() || explainsALoss(*known)) all.push_back(std::move(merged));
    }
    return all;
}

}  // namespace zab::real
