// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the facts of one piece from its records.
#include "engine/logs/piece_writer.h"

#include "engine/logs/text_scan.h"

#include <algorithm>
#include <utility>

namespace zab::real {

namespace {

constexpr int kRepeatsKeptApart = 20;
constexpr WallTime kLongestGapInRun = 300'000, kLongestReasonAge = 30'000;
/// So long after a change of state, even routine facts are worth their memory.
constexpr WallTime kAftermath = 120'000;
constexpr std::size_t kMostRuns = 1024, kMostReasons = 32;
constexpr std::string_view kAnyThread = "*";

std::string learnerThreadOf(const LogLine& line) {
    return scan::begins(line.thread, "LearnerHandler-") ? quotableText(line.thread.substr(0, 100)) : std::string();
}

/// Before 3.7 the reason for a leader's shutdown is in an exception that exists only for its stack trace.
std::string_view withoutShutdownWrapper(std::string_view exception) {
    scan::take(exception, "java.lang.Exception: shutdown Leader! reason: ");
    if (exception.ends_with(": null")) exception.remove_suffix(6);  // logback's word for no message
    return exception;
}

}  // namespace

bool PieceWriter::isStart(const LogMatch* match) const {
    if (match == nullptr || match->fact.kind != FactKind::Started) return false;
    if (match->pattern->use == LogPattern::Use::LateStart) return !m_awaitsPeer;
    return match->pattern->use == LogPattern::Use::Fact && !m_rereadsConfiguration;
}

void PieceWriter::addRecord(const LogLine& line, std::int64_t number, LogMatch* match) {
    LogPiece& piece = *m_piece;
    m_stamp = line.stamp.time;
    m_awaitsException.reset();
    m_awaitingReason.reset();
    m_lastTrouble.reset();
    if (piece.records++ == 0) {
        piece.firstStamp = piece.lastStamp = m_stamp;
        piece.firstLine = m_budget->quote(piece.file, number, line.text);
    }
    if (match != nullptr && match->fact.kind == FactKind::SessionDropped && !match->fact.session) match = nullptr;
    if (match != nullptr && m_stamp - m_lastChange > kAftermath && m_budget->refuses(match->fact.kind)) match = nullptr;
    if (match != nullptr) {
        match->fact.stamp = match->fact.lastStamp = m_stamp;
        if (!match->text.empty()) match->fact.text = quotableText(match->text);
        if (match->fact.kind == FactKind::Trouble) m_lastTrouble = match->fact.trouble;
    }
    if (match == nullptr || !folds(match->fact)) {
        const WallTime gap = m_stamp - piece.lastStamp;
        if (gap >= kShortestSilence && !isStart(match))
            add({.stamp = m_stamp,
                 .kind = FactKind::Silence,
                 .number = gap,
                 .line = m_budget->quote(piece.file, number, line.text),
                 .before = m_budget->quote(piece.file, piece.lastNumber, piece.lastText),
                 .lastStamp = m_stamp});
        if (match != nullptr) useMatch(line, number, *match);
    }
    piece.hasZone = piece.hasZone && line.stamp.hasZone;
    piece.lastStamp = std::max(piece.lastStamp, m_stamp);
    piece.lastNumber = number;
    piece.lastText.assign(line.text.substr(0, kLongestQuote + 4));
}

void PieceWriter::useMatch(const LogLine& line, std::int64_t number, LogMatch& match) {
    using Use = LogPattern::Use;
    LogPiece& piece = *m_piece;
    Fact& fact = match.fact;
    const Use use = match.pattern->use;
    if (use == Use::Identity) return;
    // Release 3.4 takes the first bytes of any stranger on the election port for a server's id.
    if (fact.kind == FactKind::ChannelBroken && fact.peer > INT32_MAX) return;
    if (fact.kind == FactKind::SessionOpened && wasRenewed(fact)) fact.kind = FactKind::SessionSeen;
    if (use == Use::Release) {
        piece.release = scan::takeWhile(match.text, [](char c) { return scan::isDigit(c) || c == '.'; }).substr(0, 20);
    } else if (use == Use::Standalone) {
        piece.isStandalone = true;
        m_rereadsConfiguration = line.isWarning;  // the warning comes before the second reading, the other line after
    } else if (use == Use::Reason || use == Use::ReasonForAny) {
        if (m_reasons.size() >= kMostReasons) m_reasons.clear();
        const std::string thread = use == Use::Reason ? learnerThreadOf(line) : std::string(kAnyThread);
        m_reasons[thread] = {quotableText(line.message), m_budget->quote(piece.file, number, line.text), m_stamp};
        if (use == Use::Reason) m_awaitingReason = thread;
    } else if (use == Use::LostWhom) {
        nameLostLearner(fact.peer, learnerThreadOf(line));
    } else if (fact.kind == FactKind::Started && !isStart(&match)) {
        m_awaitsPeer = m_rereadsConfiguration = false;
    } else {
        fact.line = m_budget->quote(piece.file, number, line.text);
        fact.thread = learnerThreadOf(line);
        if (fact.kind == FactKind::Started) {
            m_awaitsPeer = use == Use::Fact;
            m_isLeading = piece.isStandalone = false;
            if (piece.records > 1) fact.before = m_budget->quote(piece.file, piece.lastNumber, piece.lastText);
            fact.number = piece.records > 1 ? m_stamp - piece.lastStamp : 0;
        }
        if (fact.kind == FactKind::State) m_isLeading = fact.state == ServerState::Leading;
        if (fact.kind == FactKind::State || fact.kind == FactKind::Started) {
            m_lastChange = m_stamp;
            m_runs.clear();
            m_droppedLearners.clear();
        }
        if (fact.kind == FactKind::LostLearner) explainLoss(fact);
        if (fact.kind == FactKind::LearnerJoined)
            fact.state = scan::contains(fact.text, ":observer") ? ServerState::Observing : ServerState::Following;
        if (use == Use::FactWithException) m_awaitsException = piece.facts.size();
        add(std::move(fact));
    }
}

/// "Established session" also follows a request to renew one.
bool PieceWriter::wasRenewed(const Fact& fact) const {
    const std::vector<Fact>& facts = m_piece->facts;
    const auto recent = std::span(facts).last(fact.text.empty() ? 0 : std::min<std::size_t>(facts.size(), 32));
    return std::ranges::any_of(recent, [&](const Fact& earlier) {
        return earlier.kind == FactKind::SessionSeen && earlier.session == fact.session;
    });
}

void PieceWriter::addDroppedSession(std::string_view exception, std::string_view wholeLine, std::int64_t number) {
    LogMatch match;
    scan::takeWord(exception);
    if (!matchLogMessage(scan::trimmed(exception), match)) return;
    if (match.fact.kind != FactKind::SessionDropped || !match.fact.session) return;
    match.fact.stamp = match.fact.lastStamp = m_stamp;
    match.fact.text = quotableText(match.text);
    match.fact.line = m_budget->quote(m_piece->file, number, wholeLine);
    add(std::move(match.fact));
}

/// A socket closes after its thread's goodbye, or before it if the leader has dropped the learner.
void PieceWriter::nameLostLearner(MyId peer, const std::string& thread) {
    const auto dropped = m_reasons.find(kAnyThread);
    if (dropped != m_reasons.end() && dropped->second.line->number == m_piece->lastNumber) {
        if (m_droppedLearners.size() < kMostReasons) m_droppedLearners.push_back(peer);
        return;
    }
    std::vector<Fact>& facts = m_piece->facts;
    for (Fact& lost : std::span(facts).last(std::min<std::size_t>(facts.size(), 16))) {
        if (lost.kind != FactKind::LostLearner || lost.peer != kNoServer || lost.thread != thread) continue;
        if (m_stamp - lost.stamp > kShortestSilence) continue;
        lost.peer = peer;
        return;
    }
}

/// The leader's own decision comes first: the exception in the learner's thread is only its result.
void PieceWriter::explainLoss(Fact& fact) {
    for (const std::string_view thread : {std::string_view(fact.thread), kAnyThread}) {
        const auto found = m_reasons.find(thread);
        if (found == m_reasons.end()) continue;
        if (fact.stamp - found->second.stamp <= (thread == kAnyThread ? kShortestSilence : kLongestReasonAge)) {
            fact.text = found->second.text;
            fact.before = found->second.line;
        }
        if (thread != kAnyThread) m_reasons.erase(found);
    }
    if (m_droppedLearners.empty()) return;
    if (fact.thread.empty()) fact.peer = m_droppedLearners.front();
    m_droppedLearners.erase(m_droppedLearners.begin());
}

void PieceWriter::addException(std::string_view exception, std::string_view wholeLine, std::int64_t number) {
    LogPiece& piece = *m_piece;
    if (m_awaitsException) {
        Fact& fact = piece.facts[*m_awaitsException];
        fact.text += (fact.text.empty() ? "" : ": ") + quotableText(withoutShutdownWrapper(exception));
        m_budget->countText(fact.text.size());
    }
    if (m_awaitingReason) m_reasons[*m_awaitingReason].text = quotableText(withoutShutdownWrapper(exception));
    m_awaitsException.reset();
    m_awaitingReason.reset();
    if (scan::contains(exception, "EndOfStreamException")) return addDroppedSession(exception, wholeLine, number);
    LogMatch match;
    if (!matchLogTrouble(exception, match) || m_lastTrouble == match.fact.trouble) return;
    m_lastTrouble = match.fact.trouble;
    match.fact.stamp = match.fact.lastStamp = m_stamp;
    match.fact.text = quotableText(exception);
    if (folds(match.fact)) return;
    match.fact.line = m_budget->quote(piece.file, number, wholeLine);
    if (number != piece.lastNumber) match.fact.before = m_budget->quote(piece.file, piece.lastNumber, piece.lastText);
    add(std::move(match.fact));
}

void PieceWriter::forgetPlaces() {
    m_runs.clear();
    m_awaitsException.reset();
}

/// A fact that is not folded is expected to be added, behind at most a Silence.
bool PieceWriter::folds(const Fact& fact) {
    using enum FactKind;
    const FactKind kind = fact.kind;
    const bool isAboutClient = kind == ClientRefused || kind == SessionInvalid || kind == ElectionRequest;
    if (!isAboutClient && kind != Notification && kind != CannotReach && kind != Trouble) return false;
    const std::uint64_t subject = kind == Trouble ? std::hash<std::string_view>()(fact.text)
                                  : isAboutClient ? std::hash<std::string_view>()(addressWithoutPort(fact.text))
                                                  : static_cast<std::uint64_t>(fact.peer);
    if (m_runs.size() >= kMostRuns) m_runs.clear();
    Run& run = m_runs[subject << 8 | static_cast<std::uint8_t>(kind)];
    std::vector<Fact>& facts = m_piece->facts;
    if (run.place < facts.size() && facts[run.place].kind == Silence) ++run.place;
    Fact* const last = run.length > 0 && run.place < facts.size() ? &facts[run.place] : nullptr;
    const bool continues =
        last != nullptr && fact.stamp - last->lastStamp < kLongestGapInRun && saysTheSame(*last, fact);
    if (continues && run.length >= kRepeatsKeptApart) {
        ++last->repeats;
        last->lastStamp = std::max(last->lastStamp, fact.stamp);
        return true;
    }
    run = {facts.size(), continues ? run.length + 1 : 1};
    return false;
}

void PieceWriter::add(Fact&& fact) {
    m_budget->count(fact);
    m_piece->facts.push_back(std::move(fact));
}

}  // namespace zab::real
