// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/practice/problem_writer.h"

#include "engine/core/base/check.h"
#include "engine/script/language/lexer.h"
#include "engine/script/player/played_run.h"
#include "engine/teaching/quiz/quiz_lines.h"
#include "engine/teaching/situation/history_lines.h"

#include <algorithm>

namespace zab::practice {

Servers firstServers(int count) {
    Servers servers;
    for (ServerId id{1}; id.value <= count; ++id.value) servers.push_back(id);
    return servers;
}

Servers sortedServers(Servers servers) {
    std::ranges::sort(servers);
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

void ProblemWriter::ask(const Draft& draft) {
    const QuizOption* right = quiz::answerThatHolds(draft.answers, m_run->lab(), m_asked->trace().size());
    m_hasFailed = m_hasFailed || m_run->failed() || !right || right->reason.empty();
    if (m_hasFailed) return;
    std::vector<const QuizOption*> options;
    options.reserve(draft.answers.size());
    for (const QuizOption& answer : draft.answers) options.push_back(&answer);
    if (!draft.keepsOrder) shuffle(options);
    const auto quote = [this](const Phrase& phrase, std::size_t) { return script::quoted(m_wording(phrase)); };
    m_lines += quiz::questionLines(draft, options, *right, *m_run, quote) + '\n';
    ++m_questions;
    goOnFrom(m_run->lab());
}

std::optional<std::string> ProblemWriter::finish() const {
    if (m_hasFailed || m_questions == 0) return std::nullopt;
    // The power buttons come with the last answer, so that a click on a card can only answer until then.
    return std::string(m_lines).insert(m_lines.rfind("\nreveal ") + 1, "details power\n");
}

}  // namespace zab::practice
