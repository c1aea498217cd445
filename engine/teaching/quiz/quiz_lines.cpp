// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/quiz/quiz_lines.h"

#include "engine/script/player/expectation.h"
#include "engine/teaching/quiz/quiz.h"

namespace zab::quiz {

const QuizOption* answerThatHolds(const std::vector<QuizOption>& answers, const Lab& lab, EventId since) {
    const QuizOption *holds = nullptr, *otherwise = nullptr;
    for (const QuizOption& answer : answers) {
        if (answer.holds == "otherwise") {
            otherwise = &answer;
            continue;
        }
        const auto parsed =
            parseLine(lab.scenario().ensemble.myIds.inLines(lineOf("expect", answer.holds)), lab.scenario());
        const auto* statement = std::get_if<Statement>(&parsed);
        if (!statement) return nullptr;
        if (script::check(std::get<Expect>(statement->what), lab, since).empty() && std::exchange(holds, &answer))
            return nullptr;
    }
    return holds ? holds : otherwise;
}

std::string questionLines(const Draft& draft, const std::vector<const QuizOption*>& options, const QuizOption& right,
                          const DryRun& dryRun, const Quoting& quote) {
    constexpr std::size_t kSentence = QuizAttempt::kLongestSentence;
    std::string lines = "ask " + quote(dryRun.told(draft.ask), QuizAttempt::kLongestQuestion);
    for (const QuizOption* option : options) {
        lines.append("\noption ").append(quote(option->text, QuizAttempt::kLongestOption));
        if (option != &right && !option->belief.empty())
            lines.append(" believes ").append(quote(option->belief, kSentence));
        lines.append(" holds ").append(option->holds);
    }
    lines.append("\nhint ").append(quote(draft.hint, kSentence)).append("\n").append(dryRun.lines());
    lines.append("reveal ").append(quote(right.reason, kSentence));
    if (!right.because.empty()) lines.append("\nbecause ").append(right.because);
    return lines;
}

}  // namespace zab::quiz
