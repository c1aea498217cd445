// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/check.h"
#include "engine/core/base/phrases.h"

// Marks the sentences for lupdate; the engine itself knows nothing of translation.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

constexpr bool isPlace(std::string_view text, std::size_t at) { return text[at] == '%' && at + 1 < text.size() && text[at + 1] >= '1' && text[at + 1] <= '9'; }

constexpr int placesOf(std::string_view text) {
    int most = 0;
    for (std::size_t i = 0; i < text.size(); ++i)
        if (isPlace(text, i) && text[i + 1] - '0' > most) most = text[i + 1] - '0';
    return most;
}

#define ZAB_PHRASE(id, places, sentence) static_assert(placesOf(sentence) == (places), #id);
#include "engine/core/base/phrases_list.h"
#undef ZAB_PHRASE

constexpr const char* kSentences[] = {
    "",
#define ZAB_PHRASE(id, places, sentence) sentence,
#include "engine/core/base/phrases_list.h"
#undef ZAB_PHRASE
};

}  // namespace

const char* sentenceOf(PhraseId id) {
    ZAB_CHECK(id < PhraseId::Count_);
    return kSentences[static_cast<std::size_t>(id)];
}

std::string english(const Phrase& phrase) {
    if (phrase.id == PhraseId::None) return phrase.text;
    const std::string_view sentence = sentenceOf(phrase.id);
    std::string out;
    for (std::size_t i = 0; i < sentence.size(); ++i) {
        if (!isPlace(sentence, i)) {
            out += sentence[i];
            continue;
        }
        const auto number = static_cast<std::size_t>(sentence[++i] - '1');
        if (number < phrase.parts.size()) out += english(phrase.parts[number]);
    }
    return out;
}

}  // namespace zab
