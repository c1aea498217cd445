// SPDX-License-Identifier: GPL-3.0-or-later
// Quotes lines and compares facts.
#include "engine/logs/log_piece.h"

#include "engine/base/utf8.h"

#include <algorithm>
#include <cstring>

namespace zab::real {

namespace {

/// Eight bytes at a time: a byte below ' ' borrows and one above '~' carries, and either sets a high bit.
bool isPrintableAscii(std::string_view text) {
    constexpr std::uint64_t kOnes = 0x0101010101010101;
    std::uint64_t found = 0, word = 0;
    for (; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
        std::memcpy(&word, text.data(), sizeof word);
        found |= word | (word - kOnes * ' ') | (word + kOnes);
    }
    return (found & kOnes * 0x80) == 0 && std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

LineRef LogPiece::lastLine() const { return quoteLogLine(file, lastNumber, lastText); }

bool isQuotableAsItIs(std::string_view text) { return text.size() <= kLongestQuote && isPrintableAscii(text); }

std::string quotableText(std::string_view text) {
    if (isQuotableAsItIs(text)) return std::string(text);
    std::string result;
    while (!text.empty() && result.size() < kLongestQuote) {
        if (const std::string_view run = text.substr(0, std::min<std::size_t>(64, kLongestQuote - result.size()));
            isPrintableAscii(run)) {
            result.append(run);
            text.remove_prefix(run.size());
            continue;
        }
        const std::size_t length = utf8Length(text);
        const char32_t c = length == 0 ? 0 : utf8Character(text, length);
        const bool isControl = (c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0);
        result.append(isControl ? "\xef\xbf\xbd" : text.substr(0, length));
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return text.empty() ? result : result + "\xe2\x80\xa6";
}

LineRef quoteLogLine(const std::string& file, std::int64_t number, std::string_view text) {
    return std::make_shared<SourceLine>(SourceLine{file, number, quotableText(text)});
}

std::string_view addressWithoutPort(std::string_view address) { return address.substr(0, address.rfind(':')); }

bool saysTheSame(const Fact& a, const Fact& b) {
    // Its text gets the exception only with the next line.
    if (a.kind == FactKind::CannotReach) return b.kind == a.kind && a.peer == b.peer;
    if (a.kind == FactKind::Started) return b.kind == a.kind;
    const bool hasClientPort =
        a.kind == FactKind::ClientRefused || a.kind == FactKind::ElectionRequest || a.kind == FactKind::SessionInvalid;
    return a.kind == b.kind && a.state == b.state && a.myState == b.myState && a.phase == b.phase && a.sync == b.sync &&
           a.trouble == b.trouble && a.peer == b.peer && a.candidate == b.candidate && a.zxid == b.zxid &&
           a.had == b.had && a.epoch == b.epoch && a.round == b.round && a.session == b.session &&
           a.number == b.number && a.servers == b.servers &&
           (hasClientPort ? addressWithoutPort(a.text) == addressWithoutPort(b.text) : a.text == b.text);
}

}  // namespace zab::real
