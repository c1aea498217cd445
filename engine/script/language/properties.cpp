// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/properties.h"

#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"

#include <algorithm>

namespace zab::script {
namespace {

constexpr std::string_view kPropertySpaces = " \t\f";

std::size_t afterSpaces(std::string_view text, std::size_t from) {
    return std::min(text.find_first_not_of(kPropertySpaces, from), text.size());
}

/// Without its end, which is \n, \r or \r\n.
std::string_view takeNaturalLine(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    if (!text.empty()) text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    return line;
}

bool endsWithOddBackslashes(std::string_view line) {
    const std::size_t last = line.find_last_not_of('\\');
    return (line.size() - (last == std::string_view::npos ? 0 : last + 1)) % 2 == 1;
}

std::string withoutEscapes(std::string_view text, bool& hasBadEscape) {
    constexpr std::string_view kLetters = "tnrf", kControls = "\t\n\r\f";
    std::string plain;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] != '\\' || at + 1 == text.size()) {
            plain += text[at];
            continue;
        }
        const char c = text[++at];
        const std::string_view digits = text.substr(at + 1, 4);
        const auto code = c == 'u' && digits.size() == 4 && digits[0] != '-' ? wholeNumber(digits, 16) : std::nullopt;
        if (code) {
            appendUtf8(plain, static_cast<char32_t>(*code));
            at += digits.size();
        } else {
            hasBadEscape = hasBadEscape || c == 'u';
            const std::size_t control = kLetters.find(c);
            plain += control == std::string_view::npos ? c : kControls[control];
        }
    }
    return plain;
}

void splitLogicalLine(std::string_view line, JavaProperty& property) {
    const auto isSeparator = [](char c) { return c == '=' || c == ':'; };
    std::size_t end = 0;
    while (end < line.size() && !isSeparator(line[end]) && kPropertySpaces.find(line[end]) == std::string_view::npos)
        end += line[end] == '\\' ? 2 : 1;
    end = std::min(end, line.size());
    std::size_t value = afterSpaces(line, end);
    if (value < line.size() && isSeparator(line[value])) {
        property.hasEquals = line[value] == '=';
        value = afterSpaces(line, value + 1);
    }
    property.key = withoutEscapes(line.substr(0, end), property.hasBadEscape);
    property.value = withoutEscapes(line.substr(value), property.hasBadEscape);
    property.valueColumn = property.keyColumn + static_cast<int>(value);
}

}  // namespace

std::optional<JavaProperty> takeProperty(std::string_view& text, int& line, const MayContinue& mayContinue) {
    const std::string_view whole = text;
    JavaProperty property;
    property.line = line;
    property.keyColumn = static_cast<int>(afterSpaces(text, 0)) + 1;
    std::string logical;
    for (bool continues = true; continues;) {
        std::string_view natural = takeNaturalLine(text);
        ++line;
        natural.remove_prefix(afterSpaces(natural, 0));
        if (logical.empty() && (natural.starts_with('#') || natural.starts_with('!'))) break;
        continues = endsWithOddBackslashes(natural);
        logical += natural.substr(0, natural.size() - (continues ? 1 : 0));
        continues = continues && !text.empty() && (!mayContinue || mayContinue(text));
    }
    if (logical.empty()) return std::nullopt;
    property.source = whole.substr(0, whole.size() - text.size());
    splitLogicalLine(logical, property);
    return property;
}

std::vector<JavaProperty> readProperties(std::string_view text) {
    std::vector<JavaProperty> all;
    for (int line = 1; !text.empty();)
        if (std::optional<JavaProperty> property = takeProperty(text, line)) all.push_back(std::move(*property));
    return all;
}

std::string_view javaTrimmed(std::string_view text) {
    const auto isSpace = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
    while (!text.empty() && isSpace(text.front())) text.remove_prefix(1);
    while (!text.empty() && isSpace(text.back())) text.remove_suffix(1);
    return text;
}

}  // namespace zab::script
