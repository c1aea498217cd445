// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/situation/situation.h"

#include "engine/core/base/spelling.h"
#include "engine/core/base/utf8.h"
#include "engine/script/language/words.h"

#include <algorithm>
#include <sstream>
#include <utility>

namespace zab {
namespace {

/// A Chinese input method turns the period into 。 and the digits into full-width ones. Papers write a zxid as
/// a pair in brackets.
std::optional<std::string> asPlainZxidText(std::string_view typed) {
    std::string plain;
    bool isInPair = false;
    while (!typed.empty()) {
        const std::size_t length = utf8Length(typed);
        if (length == 0) return std::nullopt;
        const char32_t typedCharacter = utf8Character(typed, length);
        typed.remove_prefix(length);
        char character = typedCharacter < 0x80 ? static_cast<char>(typedCharacter) : script::plainForm(typedCharacter);
        if (typedCharacter == U'。') character = '.';
        const bool opens = character == '(' || character == '<' || typedCharacter == U'⟨' || typedCharacter == U'〈';
        const bool closes = character == ')' || character == '>' || typedCharacter == U'⟩' || typedCharacter == U'〉';
        if (opens || closes) {
            if (std::exchange(isInPair, opens) == opens) return std::nullopt;
            character = ' ';
        } else if (isInPair && character == ' ') {
            continue;
        }
        if (isInPair && character == ',') character = '.';
        if (typedCharacter == U'、' || character == ',' || character == ';') character = ' ';
        if (character == '\0') return std::nullopt;
        if (character != script::kUnseen) plain += character;
    }
    return isInPair ? std::nullopt : std::optional(plain);
}

}  // namespace

std::optional<std::vector<Zxid>> parseZxidList(std::string_view typed) {
    constexpr std::size_t kLongestCounter = 9;
    const std::optional<std::string> plain = asPlainZxidText(typed);
    if (!plain) return std::nullopt;
    std::vector<Zxid> list;
    std::istringstream words(*plain);
    for (std::string word; words >> word;) {
        const bool isNumber = std::ranges::all_of(word, [](char one) { return one >= '0' && one <= '9'; });
        // Any longer number is beyond the limits too, so its message can name the limit.
        if (isNumber)
            word = "0." + word.substr(std::min(word.find_first_not_of('0'), word.size() - 1), kLongestCounter);
        const std::optional<Zxid> zxid = script::parseZxid(word);
        if (!zxid || zxid->value < 0) return std::nullopt;
        list.push_back(*zxid);
    }
    return list;
}

}  // namespace zab
