// SPDX-License-Identifier: GPL-3.0-or-later
// What a person does to the ensemble, told as a sentence: "crash S1" -> "We crash S1."
#pragma once

#include "engine/script/language/script.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace zab {

/// The command that the trace records as this .lab line; none for any other line.
std::optional<Command> commandOf(const std::string& line);

enum class Doer : std::uint8_t {
    Lecturer,  ///< a fault, its repair, the end of a client
    Caller,    ///< a client makes one call
    Client,    ///< a client connects, plays a recipe or a load
};
/// Of a command as a .lab line.
Doer doerOf(const std::string& line);

/// Of a command as a .lab line; empty where the line itself says it best.
QString commandSentence(const std::string& line);
/// Of several servers that crash at one instant.
QString crashSentence(const std::vector<ServerId>& servers);
/// Of any line, as a part of a sentence: "S5 crashed", "the rule vote-order is off"; else the line itself.
QString lineWords(const std::string& line);
/// The same in two or three words, for a button: "S5 crashed"; else the beginning of the line.
QString actionWords(const std::string& line);

}  // namespace zab
