// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/questions/question.h"

#include "engine/core/base/check.h"
#include "engine/core/base/phrases.h"
#include "engine/script/language/lexer.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/step_tracker.h"
#include "engine/teaching/questions/options.h"

namespace zab {
namespace {

void countForPace(Question& question, const PlayedRun& run, EventId first) {
    if (first == run.lab.trace().size()) return;
    ++(run.lab.steps() && run.lab.steps()->wasRoutine() ? question.pings : question.inputs);
    question.milestones += run.player.isAtStop(StepSize::Milestone) ? 1 : 0;
}

/// Plays from the question to right behind its reveal.
std::variant<std::size_t, Phrase> answerOf(PlayedRun& run, const QuestionLines& lines, Question* counted = nullptr) {
    const EventId since = run.lab.trace().size();
    const std::int64_t last = run.lab.step() + Question::kMostSteps;
    while (run.player.beat() <= lines.revealAt) {
        const EventId first = run.lab.trace().size();
        if (run.player.next() == Unit::Failed) return run.player.problem();
        if (run.lab.step() > last) return say::revealIsTooFar(Question::kMostSteps);
        if (counted) countForPace(*counted, run, first);
    }
    return optionThatHolds(lines, run.lab, since);
}

Phrase problemWithSeeds(const PlayedRun& run, const QuestionLines& lines, std::size_t right, int otherSeeds) {
    for (int i = 1; i <= otherSeeds && run.player.script().version == 0; ++i) {
        const std::uint64_t seed = run.lab.scenario().seed + static_cast<std::uint64_t>(i);
        PlayedRun other(run);
        other.lab.reseed(seed);
        const auto answer = answerOf(other, lines);
        if (const auto* why = std::get_if<Phrase>(&answer)) return say::withAnotherSeed(seed, *why);
        if (const std::size_t holds = std::get<std::size_t>(answer); holds != right)
            return say::withAnotherSeed(seed, say::otherOptionHolds(script::quoted(lines.choices[holds].option->text),
                                                                    script::quoted(lines.choices[right].option->text)));
    }
    return {};
}

Phrase findAnswer(Question& question, const PlayedRun& run, const QuestionLines& lines, int otherSeeds) {
    PlayedRun silent(run);
    const auto answer = answerOf(silent, lines, &question);
    if (const auto* why = std::get_if<Phrase>(&answer)) return *why;
    question.right = std::get<std::size_t>(answer);
    question.revealedStep = silent.lab.step();
    const Option& right = *lines.choices[question.right].option;
    if (!right.belief.empty()) return say::rightOptionIsBelief(script::quoted(right.text));
    question.evidence = evidenceFor(lines.because ? *lines.because : right.holds, silent.lab, run.lab.trace().size());
    return problemWithSeeds(run, lines, question.right, otherSeeds);
}

}  // namespace

Question questionAt(const PlayedRun& run, int otherSeeds) {
    const Script& script = run.player.script();
    const std::optional<QuestionLines> lines = questionLinesAt(script, run.player.beat());
    ZAB_CHECK(lines.has_value());
    const Statement& ask = script.statements[lines->askAt];
    Question question;
    question.text = textOf(ask)->text;
    question.hint = lines->hint;
    question.reveal = textOf(script.statements[lines->revealAt])->text;
    for (const QuestionLines::Choice& choice : lines->choices)
        question.choices.push_back({choice.option->text, choice.option->belief, !choice.tries.empty()});
    question.askAt = lines->askAt;
    question.revealAt = lines->revealAt;
    question.askedStep = run.lab.step() + 1;
    if (Phrase why = findAnswer(question, run, *lines, otherSeeds); !why.empty())
        question.problem = ScriptError{script.file, ask.line, ask.column, say::questionIsBroken(why)}.phrase();
    return question;
}

std::vector<Question> questionsAhead(const PlayedRun& run, const std::function<bool()>& givesUp) {
    const Script& script = run.player.script();
    std::vector<Question> questions;
    std::optional<PlayedRun> silent;
    for (std::size_t at = run.player.beat(); at < script.statements.size(); ++at) {
        if (!questionLinesAt(script, at)) continue;
        if (!silent) silent.emplace(run);
        while (silent->player.beat() < at || silent->player.isOnItsWay())
            if ((givesUp && givesUp()) || silent->player.next() == Unit::Failed) return questions;
        questions.push_back(questionAt(*silent));
    }
    return questions;
}

}  // namespace zab
