// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/practice/problem_writer.h"

#include "engine/core/base/check.h"
#include "engine/script/language/lexer.h"
#include "engine/script/player/played_run.h"
#include "engine/teaching/quiz/quiz_lines.h"
#include "engine/teaching/situation/history_lines.h"

namespace zab::practice {

Servers firstServers(int count) {
    Servers servers;
    for (ServerId id{1}; id.value <= count; ++id.value) servers.push_back(id);
    return servers;
}

Servers ProblemWriter::serversInAnyOrder(int count) {
    Servers servers = firstServers(count);
    shuffle(servers);
    return servers;
}

void ProblemWriter::goOnFrom(const Lab& lab) {
    auto copy = std::make_unique<const Lab>(lab);
    m_run.emplace(*copy, m_random.next());
    m_asked = std::move(copy);
}

void ProblemWriter::setUp(const std::vector<std::string>& lines) {
    for (const std::string& line : lines) m_lines += line.ends_with('\n') ? line : line + '\n';
    auto parsed = parseScript(m_lines, {});
    ZAB_CHECK(std::holds_alternative<Script>(parsed));
    PlayedRun played(std::get<Script>(std::move(parsed)));
    m_hasFailed = !played.player.play();
    goOnFrom(played.lab);
}

std::optional<StartingState> ProblemWriter::setUp(const Situation& situation, std::vector<std::string> lines) {
    const auto outcome = startingStateOf(situation);
    const auto* state = std::get_if<StartingState>(&outcome);
    if (!state) return std::nullopt;
    lines.insert(lines.begin(), historyLinesOf(*state));
    setUp(lines);
    return *state;
}

void ProblemWriter::ask(const Draft& draft, const Subject& subject, std::optional<ClauseId> why) {
    const QuizOption* right = quiz::answerThatHolds(draft.answers, m_run->lab(), m_asked->trace().size());
    m_hasFailed = m_hasFailed || m_run->failed() || !right || right->reason.empty();
    if (m_hasFailed) return;
    std::vector<const QuizOption*> options;
    options.reserve(draft.answers.size());
    for (const QuizOption& answer : draft.answers) options.push_back(&answer);
    if (!draft.keepsOrder) shuffle(options);
    const auto quote = [this](const Phrase& phrase, std::size_t) { return script::quoted(m_wording(phrase)); };
    m_lines += quiz::questionLines(draft, options, *right, *m_run, quote) + '\n';
    Problem::Asked asked{m_wording(draft.ask), m_wording(right->text), 0, {}, subject, why};
    for (const QuizOption* option : options) {
        ZAB_CHECK(option == right || !option->rebuttal.empty());
        if (option == right) asked.right = asked.rebuttals.size();
        asked.rebuttals.push_back(option == right ? std::string() : m_wording(option->rebuttal));
    }
    m_problem.questions.push_back(std::move(asked));
    goOnFrom(m_run->lab());
}

std::optional<Problem> ProblemWriter::finish() const {
    if (m_hasFailed || m_problem.questions.empty()) return std::nullopt;
    Problem problem = m_problem;
    const Phrase title = say::problemTitle(skillTitle(problem.name.skill), problem.name.seed);
    problem.text = "title " + script::quoted(m_wording(title)) + '\n' + m_lines;
    problem.text.insert(problem.text.rfind("\nreveal ") + 1, m_lateDetails + '\n');
    return problem;
}

}  // namespace zab::practice
