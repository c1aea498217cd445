// SPDX-License-Identifier: GPL-3.0-or-later
// Java's properties format (java.util.Properties.load), in which a zoo.cfg is written.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zab::script {

struct JavaProperty {
    std::string key, value;   ///< without escapes; \uXXXX becomes UTF-8, and other bytes stay as they are
    std::string_view source;  ///< its lines in the text, with their ends
    int line = 1;             ///< the first of them
    int keyColumn = 1, valueColumn = 1;
    bool hasEquals = false;     ///< '=' is its separator, not ':' or a space
    bool hasBadEscape = false;  ///< \u without four hexadecimal digits, for which Java refuses the whole file
};

/// Whether a line that ends with a backslash may continue with the text after it.
using MayContinue = std::function<bool(std::string_view next)>;

/// Takes one logical line off `text` and counts its lines in `line`. Nothing for a blank line or a comment.
std::optional<JavaProperty> takeProperty(std::string_view& text, int& line, const MayContinue& mayContinue = {});
/// All properties in the order of the text, repeated keys included. O(length).
std::vector<JavaProperty> readProperties(std::string_view text);
/// Java's String.trim().
std::string_view javaTrimmed(std::string_view text);

}  // namespace zab::script
