// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/caption_numbers.h"

#include "engine/script/language/script.h"

#include <algorithm>

namespace zab {
namespace {

std::vector<std::string> allCaptionNumbers(const Script& script) {
    std::vector<std::string> numbers;
    int numbered = 0, asides = 0;
    for (const Statement& statement : script.statements) {
        const Say* text = textOf(statement);
        if (!text) continue;
        asides = text->isAside ? asides + 1 : 0;
        if (!text->isAside) ++numbered;
        numbers.push_back(std::to_string(numbered) + (text->isAside ? "." + std::to_string(asides) : ""));
    }
    return numbers;
}

}  // namespace

std::optional<int> placeOfCaption(const Script& script, std::string_view number) {
    while (number.size() > 1 && number[0] == '0' && number[1] != '.') number.remove_prefix(1);
    const std::vector<std::string> numbers = allCaptionNumbers(script);
    const auto found = std::ranges::find(numbers, number);
    if (found == numbers.end()) return std::nullopt;
    return static_cast<int>(found - numbers.begin()) + 1;
}

std::string numberOfCaption(const Script& script, int place) {
    const std::vector<std::string> numbers = allCaptionNumbers(script);
    if (place < 1 || numbers.empty()) return "0";
    return numbers[std::min(static_cast<std::size_t>(place), numbers.size()) - 1];
}

int numberedCaptions(const Script& script) {
    return static_cast<int>(std::ranges::count_if(script.statements, [](const Statement& statement) {
        return textOf(statement) && !textOf(statement)->isAside;
    }));
}

}  // namespace zab
