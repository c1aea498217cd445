// SPDX-License-Identifier: GPL-3.0-or-later
// Quotes lines and compares facts.
#include "engine/real_ensemble/logs/log_piece.h"

#include "engine/core/base/utf8.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <algorithm>
#include <set>

namespace zab::real {

namespace {

/// Eight bytes at a time: a byte below ' ' borrows and one above '~' carries, and either sets a high bit.
bool isPrintableAscii(std::string_view text) {
    if (text.size() < 8) return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
    const auto marksAt = [&](std::size_t at) {
        const std::uint64_t word = scan::wordAt(text.data() + at);
        return word | (word - scan::kEachByte * ' ') | (word + scan::kEachByte);
    };
    std::uint64_t found = marksAt(text.size() - 8);
    for (std::size_t at = 0; at + 8 < text.size(); at += 8) found |= marksAt(at);
    return (found & scan::kEachByte * 0x80) == 0;
}

}  // namespace

LineRef LogPiece::lastLine() const { return quoteLogLine(file, lastNumber, lastText); }

void appendBytes(std::string& result, std::string_view bytes) { result.append(bytes); }

void appendQuotable(std::string& result, std::string_view text) {
    constexpr std::string_view kEllipsis = "\xe2\x80\xa6";
    if (const std::string_view front = text.substr(0, kLongestQuote); isPrintableAscii(front)) {
        appendBytes(result, front);
        if (text.size() > kLongestQuote) result.append(kEllipsis);
        return;
    }
    const std::size_t limit = result.size() + kLongestQuote;
    while (!text.empty() && result.size() < limit) {
        if (const std::string_view run = text.substr(0, std::min<std::size_t>(64, limit - result.size()));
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
    if (!text.empty()) result.append(kEllipsis);
}

std::string quotableText(std::string_view text) {
    std::string result;
    appendQuotable(result, text);
    return result;
}

LineRef quoteLogLine(const std::string& file, std::int64_t number, std::string_view text) {
    return std::make_shared<SourceLine>(SourceLine{file, number, quotableText(text)});
}

std::string_view addressWithoutPort(std::string_view address) { return address.substr(0, address.rfind(':')); }

bool sharesAStamp(const LogPiece& a, const LogPiece& b) {
    std::set<WallTime> stamps{a.firstStamp, a.lastStamp};
    for (const LogFact& fact : a.facts) stamps.insert(fact.stamp);
    return stamps.contains(b.firstStamp) || stamps.contains(b.lastStamp) ||
           std::ranges::any_of(b.facts, [&](const LogFact& fact) { return stamps.contains(fact.stamp); });
}

bool saysTheSame(const LogFact& a, const LogFact& b) {
    return saysTheSame(a, a.text, b, b.text) && a.servers == b.servers;
}

bool saysTheSame(const FactValues& a, std::string_view textOfA, const FactValues& b, std::string_view textOfB) {
    // The texts of CannotReach facts are not compared, because the exception is only appended with the next line.
    if (a.kind == FactKind::CannotReach) return b.kind == a.kind && a.peer == b.peer;
    if (a.kind == FactKind::Started) return b.kind == a.kind;
    const bool hasClientPort =
        a.kind == FactKind::ClientRefused || a.kind == FactKind::ElectionRequest || a.kind == FactKind::SessionInvalid;
    return a.kind == b.kind && a.state == b.state && a.myState == b.myState && a.phase == b.phase && a.sync == b.sync &&
           a.problem == b.problem && a.peer == b.peer && a.candidate == b.candidate && a.zxid == b.zxid &&
           a.had == b.had && a.epoch == b.epoch && a.round == b.round && a.session == b.session &&
           a.number == b.number &&
           (hasClientPort ? addressWithoutPort(textOfA) == addressWithoutPort(textOfB) : textOfA == textOfB);
}

}  // namespace zab::real
