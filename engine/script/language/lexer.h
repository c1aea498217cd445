// SPDX-License-Identifier: GPL-3.0-or-later
// One line of a .lab script as words, strings and the signs | ( ).
#pragma once

#include "engine/core/base/phrase.h"

#include <string>
#include <string_view>
#include <vector>

namespace zab::script {

/// Thrown inside the parser only; parseScript and parseLine turn it into a ScriptError.
struct ParseFailure {
    int column = 1;
    Phrase message;
    int line = 0;   ///< 0: the one that is being read
};

struct Token {
    enum class Kind { Word, String, Sign, End } kind = Kind::End;
    std::string text;   ///< of a string: its content
    int column = 1;     ///< in characters, from 1
    bool isKey = false;   ///< the first of its line, with '=' behind it, as in zoo.cfg
};

/// It begins a line that only a zoo.cfg has (zoo_lines.cpp).
bool isOfZooCfg(const Token& first);
/// The tokens of the first line of `text`, closed by one of kind End; the line is taken off. Words have their plain form (spelling.h),
/// what stands in quotes stays as it is. Throws ParseFailure. O(length).
std::vector<Token> takeLine(std::string_view& text);
/// How a token is named in an error: 'S9', the string "abc", the end of the line.
Phrase nameOf(const Token& token);
/// A string as the language writes it, with quotes; what is not well-formed UTF-8 is written as \xHH.
std::string quoted(std::string_view text);

}  // namespace zab::script
