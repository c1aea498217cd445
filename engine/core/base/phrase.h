// SPDX-License-Identifier: GPL-3.0-or-later
// What the engine says to a person, as a value: refusals, errors of scripts, goals that were missed. It is put into words where it is
// read: the command line says it in English (english), the window in the language of the moment (ui/words/text/engine_text.h).
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace zab {

/// One phrase of phrases_list.h. Who speaks includes phrases.h and writes say::isFrozen(server).
enum class PhraseId : std::uint16_t;

/// A phrase and what stands at its places %1, %2 ...: other phrases, or texts that are the same in every language.
struct Phrase {
    PhraseId id{};               ///< 0: `text` as it stands
    bool hasRanks = false;       ///< `text` names servers by rank, until MyIds::in() gives them their ids
    std::string text;            ///< a name, a number, a path, a word of the .lab language
    std::vector<Phrase> parts;

    Phrase() = default;
    Phrase(PhraseId phrase, std::vector<Phrase> places) : id(phrase), parts(std::move(places)) {}
    Phrase(std::string words) : text(std::move(words)) {}
    Phrase(std::string_view words) : text(words) {}
    Phrase(const char* words) : text(words) {}
    Phrase(std::integral auto number) : text(std::to_string(number)) {}
    /// What has a name of its own: servers, clients, zxids.
    template <class T> requires requires(const T& t) { { toString(t) } -> std::same_as<std::string>; }
    Phrase(const T& named) : hasRanks(true), text(toString(named)) {}

    /// Nothing is said: all is well.
    bool empty() const { return id == PhraseId{} && text.empty(); }
    bool operator==(const Phrase& other) const { return id == other.id && text == other.text && parts == other.parts; }
};

std::string english(const Phrase& phrase);
/// As phrases_list.h has it, with its places; translated with context "Engine".
const char* sentenceOf(PhraseId id);

}  // namespace zab
