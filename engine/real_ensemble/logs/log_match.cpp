// SPDX-License-Identifier: GPL-3.0-or-later
// Matches messages against the table of patterns, which is cut into steps once.
#include "engine/core/base/check.h"
#include "engine/real_ensemble/logs/log_patterns.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <algorithm>
#include <array>

namespace zab::real {

namespace {

/// Reads a field from the front of the text.
using FieldReader = bool (*)(std::string_view& text, LogMatch& match);

template <typename Value, std::size_t Count>
bool takeOneOf(std::string_view& text, Value& value, const std::pair<std::string_view, Value> (&words)[Count]) {
    for (const auto& [word, meaning] : words) {
        if (!scan::take(text, word)) continue;
        value = meaning;
        return true;
    }
    return false;
}

bool takeServerState(std::string_view& text, ServerState& state) {
    using enum ServerState;
    return takeOneOf(text, state,
                     {{"LOOKING", Looking},
                      {"FOLLOWING", Following},
                      {"LEADING", Leading},
                      {"OBSERVING", Observing},
                      {"looking", Looking},
                      {"following", Following},
                      {"leading", Leading},
                      {"observing", Observing}});
}

bool takeZabPhase(std::string_view& text, LogMatch& match) {
    using enum Phase;
    return takeOneOf(text, match.fact.phase,
                     {{"discovery", Discovery}, {"synchronization", Synchronization}, {"broadcast", Broadcast}});
}

bool takeSyncMode(std::string_view& text, LogMatch& match) {
    using enum SyncMode;
    return takeOneOf(text, match.fact.sync,
                     {{"DIFF", Diff},
                      {"diff", Diff},
                      {"SNAP", Snap},
                      {"snapshot", Snap},
                      {"snap", Snap},
                      {"TRUNC", Trunc},
                      {"trunc", Trunc},
                      {"Truncating", Trunc}});
}

/// Hexadecimal after "0x". Release 3.3 prints decimal numbers.
bool takeLong(std::string_view& text, std::int64_t& value) {
    if (scan::take(text, "0x")) return scan::takeNumber(text, value, 16);
    if (!scan::take(text, "-")) return scan::takeNumber(text, value);
    if (!scan::takeNumber(text, value)) return false;
    value = -value;
    return true;
}

/// No real duration is longer than Java's int holds, and sums of these must not overflow.
bool takeDuration(std::string_view& text, LogMatch& match) {
    if (!scan::takeNumber(text, match.fact.number)) return false;
    match.fact.number = std::min<std::int64_t>(match.fact.number, INT32_MAX);
    return true;
}

/// "[ 1, 3 ]", "[[1, 3]]", or two such sets during a reconfiguration.
bool takeServerIds(std::string_view& text, LogMatch& match) {
    std::vector<MyId>& ids = match.servers;
    while (!text.empty() && text.front() != ';') {
        MyId id = 0;
        if (!scan::takeNumber(text, id)) text.remove_prefix(1);
        else if (ids.size() < 255 && std::ranges::find(ids, id) == ids.end()) ids.push_back(id);
    }
    return true;
}

FieldReader readerOfField(std::string_view name) {
    using Text = std::string_view;
    static constexpr std::pair<Text, FieldReader> kReaders[] = {
        {"me", [](Text& t, LogMatch& m) { return scan::takeNumber(t, m.me); }},
        {"peer", [](Text& t, LogMatch& m) { return scan::takeNumber(t, m.fact.peer); }},
        {"candidate", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.candidate); }},
        {"zxid", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.zxid.emplace().value); }},
        {"hexZxid", [](Text& t, LogMatch& m) { return scan::takeNumber(t, m.fact.zxid.emplace().value, 16); }},
        {"had", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.had.emplace().value); }},
        {"hexHad", [](Text& t, LogMatch& m) { return scan::takeNumber(t, m.fact.had.emplace().value, 16); }},
        {"epoch", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.epoch); }},
        {"round", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.round); }},
        {"session", [](Text& t, LogMatch& m) { return takeLong(t, m.fact.session.value); }},
        {"state", [](Text& t, LogMatch& m) { return takeServerState(t, m.fact.state); }},
        {"myState", [](Text& t, LogMatch& m) { return takeServerState(t, m.fact.myState); }},
        {"end", [](Text& t, LogMatch&) { return t.empty(); }},
        {"number", takeDuration},
        {"phase", takeZabPhase},
        {"sync", takeSyncMode},
        {"servers", takeServerIds},
    };
    for (const auto& [known, reader] : kReaders)
        if (known == name) return reader;
    return nullptr;
}

/// Words, and the field that follows them.
struct PatternStep {
    std::string_view words;
    FieldReader read = nullptr;
    bool skips = false, isText = false;  ///< up to the words of the next step
};

struct CutPattern {
    const LogPattern* pattern = nullptr;
    std::vector<PatternStep> steps;
    std::uint64_t head = 0, headMask = 0;  ///< up to eight bytes of the first word, which rule out most patterns
    FactValues blank;                      ///< copying it is quicker than making it again
};

/// The first eight bytes as one number, with zeros for those that are missing.
std::uint64_t headOf(std::string_view text) {
    if (text.size() >= 8) return scan::wordAt(text.data());
    std::array<char, 8> padded{};
    text.copy(padded.data(), padded.size());
    return scan::wordAt(padded.data());
}

CutPattern cutIntoSteps(const LogPattern& pattern) {
    const std::string_view firstWord = pattern.words.substr(0, pattern.words.find_first_of(" ,{"));
    CutPattern cut{
        &pattern, {}, headOf(firstWord), headOf(std::string(firstWord.size(), '\xff')), {.kind = pattern.kind}};
    for (std::string_view rest = pattern.words; !rest.empty();) {
        PatternStep step{scan::takeWhile(rest, [](char c) { return c != '{'; })};
        if (scan::take(rest, "{")) {
            const std::string_view name = scan::takeWhile(rest, [](char c) { return c != '}'; });
            scan::take(rest, "}");
            step.read = readerOfField(name);
            step.isText = name == "text";
            step.skips = step.isText || name == "*";
            ZAB_CHECK(step.read != nullptr || step.skips);
        }
        cut.steps.push_back(step);
    }
    return cut;
}

struct PatternIndex {
    std::array<std::vector<CutPattern>, 256> byFirstByte;

    PatternIndex() {
        for (const LogPattern& pattern : logPatterns()) {
            const std::string_view words = pattern.words;
            const std::string_view firsts = words.starts_with("{state}")  ? "LFO"
                                            : words.starts_with("{sync}") ? "T"
                                            : words.starts_with("{me}")   ? "0123456789"
                                                                          : words.substr(0, 1);
            for (const char c : firsts) byFirstByte[static_cast<unsigned char>(c)].push_back(cutIntoSteps(pattern));
        }
    }
};

const PatternIndex& patternIndex() {
    static const PatternIndex index;
    return index;
}

/// Matches loosely, because releases differ in spaces, and in a comma before a space.
bool takePatternWords(std::string_view& text, std::string_view words) {
    if (scan::take(text, words)) return true;
    for (const char c : words) {
        if (c == ' ') scan::skipBlanks(text);
        else if (!text.empty() && text.front() == c) text.remove_prefix(1);
        else if (c != ',') return false;
    }
    return true;
}

void beginMatch(const LogPattern& pattern, const FactValues& blank, std::string_view message, LogMatch& match) {
    match.pattern = &pattern;
    match.fact = blank;
    match.servers.clear();
    match.text = pattern.text == "=" ? message : pattern.text;
    match.me = kNoServer;
}

bool fitsPattern(const CutPattern& cut, std::string_view message, LogMatch& match) {
    std::string_view text = message;
    for (std::size_t i = 0; i < cut.steps.size(); ++i) {
        const PatternStep& step = cut.steps[i];
        if (!takePatternWords(text, step.words)) return false;
        if (i == 0) beginMatch(*cut.pattern, cut.blank, message, match);
        if (!step.skips) {
            scan::skipBlanks(text);
            if (step.read != nullptr && !step.read(text, match)) return false;
            continue;
        }
        std::string_view next = i + 1 < cut.steps.size() ? cut.steps[i + 1].words : "";
        if (next.starts_with("),")) next = ")";
        const std::size_t end = next.empty() ? text.size() : text.find(next.substr(0, 9));
        if (end == scan::kNowhere) return false;
        if (step.isText) match.text = scan::trimmed(text.substr(0, end));
        text.remove_prefix(end);
    }
    return true;
}

}  // namespace

bool matchLogMessage(std::string_view message, LogMatch& match) {
    if (message.empty()) return false;
    const std::uint64_t head = headOf(message);
    for (const CutPattern& cut : patternIndex().byFirstByte[static_cast<unsigned char>(message.front())])
        if ((head & cut.headMask) == cut.head && fitsPattern(cut, message, match)) return true;
    return false;
}

}  // namespace zab::real
