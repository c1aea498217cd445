// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/text/legacy_text.h"

#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"
#include "engine/core/platform/code_page.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <QString>

#include <algorithm>

namespace zab::real {

namespace {

bool isWholeUtf8(std::string_view bytes) {
    for (std::size_t length = 0; !bytes.empty(); bytes.remove_prefix(length))
        if (length = utf8Length(bytes); length == 0) return false;
    return true;
}

/// Only the common characters count, whose two bytes are both high. A Latin-1 letter before an ASCII one is GBK too.
bool looksLikeGbk(std::string_view bytes) {
    const auto isHigh = [&](std::size_t at) {
        return at < bytes.size() && static_cast<unsigned char>(bytes[at]) > 0xa0;
    };
    for (std::size_t at = 0; at < bytes.size(); ++at)
        if (static_cast<unsigned char>(bytes[at]) >= 0x80 && !(isHigh(at) && isHigh(++at))) return false;
    return true;
}

/// Accented letters stand alone or inside a Latin word, while nearly all Chinese characters have two high bytes.
bool hasMostlyPairs(std::string_view bytes) {
    const auto isHigh = [&](std::size_t at) {
        return at < bytes.size() && static_cast<unsigned char>(bytes[at]) >= 0x80;
    };
    std::size_t pairs = 0, singles = 0;
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        if (!isHigh(at)) continue;
        const bool isInWord = at > 0 && scan::isLetter(bytes[at - 1]) && !isHigh(at + 2);
        ++at;
        ++(isHigh(at) && !isInWord ? pairs : singles);
    }
    return pairs > singles;
}

/// Some GBK characters are also UTF-8, but then they turn into neighbors from different alphabets.
bool mixesAlphabets(std::string_view utf8) {
    const QString text = QString::fromUtf8(utf8.data(), static_cast<qsizetype>(utf8.size()));
    const auto isForeign = [](QChar c) { return c.unicode() >= 0x80 && c.script() > QChar::Script_Common; };
    const auto clash = [&](QChar a, QChar b) { return isForeign(a) && isForeign(b) && a.script() != b.script(); };
    return std::ranges::adjacent_find(text, clash) != text.end();
}

/// UTF-8 needs three bytes for a Chinese character.
bool hasOnlyShortCharacters(std::string_view utf8) {
    return std::ranges::none_of(utf8, [](char byte) { return static_cast<unsigned char>(byte) >= 0xe0; });
}

/// Other GBK characters turn into what no text has: an accent without a letter, or a code that is not assigned.
bool hasStrayCharacter(std::string_view utf8) {
    QChar before = u' ';
    for (const QChar c : QString::fromUtf8(utf8.data(), std::ssize(utf8))) {
        if (c.isMark() && !before.isLetter() && !before.isMark()) return true;
        if (c.category() == QChar::Other_NotAssigned) return true;
        before = c;
    }
    return false;
}

/// Returns an empty string if the decoded text is not Chinese.
QString fromGbk(std::string_view bytes) {
    const QString text = platform::decodeCodePage(platform::CodePage::Gbk, bytes);
    return std::ranges::any_of(text, [](QChar c) { return c.script() == QChar::Script_Han; }) ? text : QString();
}

}  // namespace

std::string asValidUtf8(std::string_view bytes) {
    if (isWholeUtf8(bytes)) return std::string(bytes);
    const QByteArrayView view(bytes.data(), static_cast<qsizetype>(bytes.size()));
    // A rare character may end in an ASCII byte, so one of those counts only among common ones.
    const QString chinese = looksLikeGbk(bytes) || hasMostlyPairs(bytes) ? fromGbk(bytes) : QString();
    return (chinese.isEmpty() ? QString::fromUtf8(view) : chinese).toStdString();
}

std::string fromAnyCodePage(std::string_view bytes) {
    const auto mayBeGbk = [](std::string_view utf8) { return hasOnlyShortCharacters(utf8) && looksLikeGbk(utf8); };
    const bool isUtf8 = isWholeUtf8(bytes);
    if (isUtf8 && !(mayBeGbk(bytes) && (mixesAlphabets(bytes) || hasStrayCharacter(bytes)))) return std::string(bytes);
    const std::vector<std::string_view> lines = splitAt('\n', bytes);
    std::string legacy, text;
    for (const std::string_view line : lines)
        if (isUtf8 || !isWholeUtf8(line)) legacy.append(line) += '\n';
    const bool isGbk = hasMostlyPairs(legacy) && !fromGbk(legacy).isEmpty();
    const platform::CodePage page = isGbk ? platform::CodePage::Gbk : platform::CodePage::Windows1252;
    for (const std::string_view line : lines) {
        if (line.data() != bytes.data()) text += '\n';
        if (isWholeUtf8(line) && !(isGbk && mayBeGbk(line))) text += line;
        else text += platform::decodeCodePage(page, line).toStdString();
    }
    return text;
}

}  // namespace zab::real
