// SPDX-License-Identifier: GPL-3.0-or-later
// Quotes lines and compares facts.
#include "engine/logs/log_piece.h"

#include "engine/base/utf8.h"

#include <algorithm>

namespace zab::real {

LineRef LogPiece::lastLine() const { return quoteLogLine(file, lastNumber, lastText); }

std::string quotableText(std::string_view text) {
    unsigned char isUnusual = text.size() > kLongestQuote ? 1 : 0;
    for (const char c : text.substr(0, kLongestQuote))
        isUnusual |= static_cast<unsigned char>(static_cast<unsigned char>(c - ' ') > '~' - ' ');
    if (isUnusual == 0) return std::string(text);
    std::string result;
    while (!text.empty() && result.size() < kLongestQuote) {
        const std::size_t length = utf8Length(text);
        const char32_t c = length == 0 ? 0 : utf8Character(text, length);
        const bool isControl = (c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0);
        result.append(isControl ? "\xef\xbf\xbd" : text.substr(0, length));
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return text.empty() ? result : result + "\xe2\x80\xa6";
}

LineRef quoteLogLine(const std::string& file, std::int64_t number, std::string_view text) {
    return std::make_shared<const SourceLine>(SourceLine{file, number, quotableText(text)});
}

std::string_view addressWithoutPort(std::string_view address) { return address.substr(0, address.rfind(':')); }

bool saysTheSame(const Fact& a, const Fact& b) {
    // Its text gets the exception only with the next line.
    if (a.kind == FactKind::CannotReach) return b.kind == a.kind && a.peer == b.peer;
    const bool hasClientPort =
        a.kind == FactKind::ClientRefused || a.kind == FactKind::ElectionRequest || a.kind == FactKind::SessionInvalid;
    return a.kind == b.kind && a.state == b.state && a.myState == b.myState && a.phase == b.phase && a.sync == b.sync &&
           a.trouble == b.trouble && a.peer == b.peer && a.candidate == b.candidate && a.zxid == b.zxid &&
           a.had == b.had && a.epoch == b.epoch && a.round == b.round && a.session == b.session &&
           a.number == b.number && a.servers == b.servers &&
           (hasClientPort ? addressWithoutPort(a.text) == addressWithoutPort(b.text) : a.text == b.text);
}

}  // namespace zab::real
