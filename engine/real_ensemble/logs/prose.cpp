// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a line from the left until a word shows whether a person or a program wrote the line.
#include "engine/real_ensemble/logs/prose.h"

#include "engine/real_ensemble/logs/record_signs.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

namespace zab::real {

namespace {

/// No program uses these before it has said what is wrong.
constexpr std::string_view kConversationWords[] = {
    "i",      "i'm",     "i've",   "we",    "we're", "you",     "your",   "it's",   "anyone", "but",
    "when",   "if",      "how",    "why",   "what",  "would",   "should", "might",  "says",   "means",
    "shows",  "getting", "throws", "about", "this",  "fix",     "fixed",  "fixes",  "saw",    "see",
    "seeing", "due",     "like",   "todo",  "note",  "whether", "maybe",  "happens"};

bool isConversation(std::string_view word) {
    while (!word.empty() && !scan::isLetter(word.back())) word.remove_suffix(1);
    return std::ranges::any_of(kConversationWords,
                               [&](std::string_view known) { return std::ranges::equal(word, known, {}, lowerCase); });
}

/// A program gives an exception's package, or ends a clause with its name.
bool isExceptionAsNoun(std::string_view word, bool isLast) {
    const bool endsSentence = word.ends_with('.') || word.ends_with(',');
    if (endsSentence) word.remove_suffix(1);
    if (!std::ranges::all_of(word, scan::isLetter) || (isLast && !endsSentence)) return false;
    return std::ranges::any_of(std::array<std::string_view, 2>{"Exception", "Error"},
                               [word](std::string_view end) { return word.ends_with(end) && word != end; });
}

bool isChinese(std::string_view word) {
    const auto beginsHan = [](unsigned char byte) { return byte >= 0xe4 && byte <= 0xe9; };
    const bool isPath = word.find_first_of("/\\") < 3;
    return !isPath && std::ranges::any_of(word, beginsHan);
}

bool isSourceCode(std::string_view line) {
    const bool callsWithText = scan::contains(line, "(\"") && scan::contains(line, ");");
    return callsWithText || line.ends_with(';') || line.ends_with('{') || line.ends_with("=>") ||
           line.starts_with("//") || line.starts_with("except ") || line.starts_with("import ") ||
           line.starts_with("raise ");
}

}  // namespace

bool isProse(std::string_view line) {
    std::string_view rest = scan::trimmed(line);
    if (isSourceCode(rest) || scan::contains(rest, "`, ")) return true;
    for (std::string_view before; !rest.empty(); scan::skipBlanks(rest)) {
        const bool followsColon = before.ends_with(':');
        const bool isMessage = RecordSigns::beginsWithSign(rest);
        const bool isQuoted = rest.starts_with('"') || rest.starts_with('`');
        if (isQuoted && !before.empty() && !followsColon && RecordSigns::beginsWithSign(rest.substr(1))) return true;
        const std::string_view word = before = scan::takeWord(rest);
        if (isExceptionAsNoun(word, rest.empty())) return true;
        if (isMessage) return false;
        if (isChinese(word) && !word.ends_with(':')) return !followsColon;  // the system translates its own messages
        if (isConversation(word)) return true;
    }
    return line.ends_with('?');
}

}  // namespace zab::real
