// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/questions/options.h"

#include "engine/core/base/phrases.h"
#include "engine/script/language/lexer.h"
#include "engine/script/player/expectation.h"

namespace zab {

const Expect* becauseBehind(const std::vector<Statement>& all, std::size_t captionAt) {
    for (std::size_t i = captionAt + 1; i < all.size() && (isRemark(all[i]) || script::momentOf(all[i])); ++i)
        if (const auto* expect = std::get_if<Expect>(&all[i].what); expect && expect->explains) return expect;
    return nullptr;
}

std::optional<QuestionLines> questionLinesAt(const Script& script, std::size_t askAt) {
    const std::vector<Statement>& all = script.statements;
    if (askAt >= all.size() || !textOf(all[askAt]) || !textOf(all[askAt])->asks()) return std::nullopt;
    QuestionLines lines;
    lines.askAt = askAt;
    for (std::size_t i = askAt + 1; i < all.size(); ++i) {
        if (const auto* option = cueOf<Option>(all[i])) lines.choices.push_back({option, {}});
        if (cueOf<Try>(all[i]) && !lines.choices.empty()) lines.choices.back().tries.push_back(&all[i]);
        if (const auto* hint = cueOf<Hint>(all[i])) lines.hint = hint->text;
        const Say* text = textOf(all[i]);
        if (!text || text->kind == Say::Kind::Sentence) continue;
        if (text->asks() || lines.choices.size() < Option::kLeast || lines.choices.size() > Option::kMost) break;
        lines.revealAt = i;
        lines.because = becauseBehind(all, i);
        return lines;
    }
    return std::nullopt;
}

std::variant<std::size_t, Phrase> optionThatHolds(const QuestionLines& lines, const Lab& lab, EventId since) {
    const auto named = [&](std::size_t i) { return script::quoted(lines.choices[i].option->text); };
    std::optional<std::size_t> holds, otherwise;
    Phrase seen;
    for (std::size_t i = 0; i < lines.choices.size(); ++i) {
        if (lines.choices[i].option->isNeverRight) continue;
        const Expect& conditions = lines.choices[i].option->holds;
        if (conditions.all.empty()) {
            otherwise = i;
        } else if (Phrase instead = script::check(conditions, lab, since); !instead.empty()) {
            seen = seen.empty() ? say::optionInstead(named(i), instead)
                                : say::twoChanges(seen, say::optionInstead(named(i), instead));
        } else if (const auto other = std::exchange(holds, i)) {
            return say::optionsHoldTogether(named(*other), named(i));
        }
    }
    if (holds || otherwise) return holds ? *holds : *otherwise;
    return say::noOptionHolds(seen);
}

}  // namespace zab
