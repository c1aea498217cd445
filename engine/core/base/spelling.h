// SPDX-License-Identifier: GPL-3.0-or-later
// The forms in which people save and type a script: what keyboards, word processors and slides make of a sign.
#pragma once

#include <string_view>

namespace zab::script {

/// Leaves out the byte order mark, and what only fills the end of a file.
std::string_view withoutPadding(std::string_view text);
/// Text that says by its first bytes that it is no plain text: RTF, or the archive that a word processor writes.
bool isWordProcessor(std::string_view text);

/// What a character outside quotes stands for: ' ' for every blank, '-' for every dash, 'u' for µ, '*' for a bullet, the ASCII form of a
/// full-width one; kUnseen where there is nothing to see. 0: it stands for itself.
char plainForm(char32_t c);
constexpr char kUnseen = '\x7f';
/// An unseen character that joins what stands around it, and so belongs to a name.
bool isJoiner(char32_t c);

/// Ends a line wherever it stands; outside quotes the separators of Unicode do so as well.
bool endsLine(char32_t c, bool inQuotes);

/// The characters that close a string which `c` opens; empty if it opens none.
std::u32string_view closersOf(char32_t c);

}  // namespace zab::script
