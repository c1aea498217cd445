// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/quiz/quiz.h"

#include "engine/script/language/lexer.h"
#include "engine/script/player/expectation.h"
#include "engine/script/player/played_run.h"
#include "engine/teaching/questions/question.h"
#include "engine/teaching/quiz/quiz_lines.h"

#include <algorithm>
#include <numeric>

namespace zab {
namespace {

constexpr std::array kQuizKinds{
    quiz::election,  quiz::openProposal, quiz::staleRead, quiz::start,        quiz::write,     quiz::newcomer,
    quiz::sync,      quiz::lockHeir,     quiz::herd,      quiz::leaderCrash,  quiz::ephemeral, quiz::watch,
    quiz::partition, quiz::slowDisks,    quiz::nextZxid,  quiz::readAfterCut, quiz::crashes,   quiz::applied};
static_assert(kQuizKinds.size() == static_cast<std::size_t>(QuizKind::Count_));

/// The right one, and the most tempting of the others.
std::vector<const quiz::QuizOption*> quizOptions(const quiz::Draft& draft, const quiz::QuizOption& right,
                                                 quiz::DryRun& dryRun) {
    std::vector<const quiz::QuizOption*> options;
    std::size_t wrong = 0;
    for (const quiz::QuizOption& answer : draft.answers)
        if (&answer == &right || (!answer.belief.empty() && ++wrong < Option::kUsual)) options.push_back(&answer);
    if (!draft.keepsOrder) dryRun.shuffle(options);
    return options;
}

/// The question as a person would write it into a file; nothing if a text is too long.
std::optional<std::string> quizLines(const quiz::Draft& draft, const quiz::QuizOption& right, quiz::DryRun& dryRun,
                                     const Wording& wording) {
    bool fits = true;
    const auto text = [&](const Phrase& phrase, std::size_t longest) {
        const std::string words = wording(dryRun.config().myIds.in(phrase));
        const auto characters =
            std::ranges::count_if(words, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; });
        fits = fits && static_cast<std::size_t>(characters) <= longest;
        return script::quoted(words);
    };
    const std::string lines = quiz::questionLines(draft, quizOptions(draft, right, dryRun), right, dryRun, text);
    return fits ? std::optional(lines) : std::nullopt;
}

/// Through the parser, so that a saved run has the very same. Empty where the draft makes no question.
std::vector<Statement> quizStatements(quiz::Draft draft, quiz::DryRun& dryRun, EventId since, const Wording& wording) {
    std::vector<quiz::QuizOption> distinct;
    for (quiz::QuizOption& answer : draft.answers)
        if (std::ranges::count(distinct, answer.holds, &quiz::QuizOption::holds) == 0)
            distinct.push_back(std::move(answer));
    draft.answers = std::move(distinct);
    const quiz::QuizOption* right = quiz::answerThatHolds(draft.answers, dryRun.lab(), since);
    const std::optional<std::string> lines =
        right && !right->reason.empty() ? quizLines(draft, *right, dryRun, wording) : std::nullopt;
    if (!lines) return {};
    const std::string servers = quiz::namesOf(quiz::serversWhere(dryRun.world(), [](ServerId) { return true; }));
    auto parsed = parseScript(dryRun.config().myIds.inLines(quiz::lineOf("servers", servers) + "\n" + *lines), {});
    auto* script = std::get_if<Script>(&parsed);
    if (!script) return {};
    const auto* because = std::get_if<Expect>(&script->statements.back().what);
    if (because && !script::check(*because, dryRun.lab()).empty()) return {};
    return std::move(script->statements);
}

/// `here` has left its script.
QuizAttempt attemptQuiz(const PlayedRun& here, QuizKind kind, std::uint64_t variation, const Wording& wording) {
    using enum QuizAttempt::Outcome;
    quiz::DryRun dryRun(here.lab, variation);
    std::optional<quiz::Draft> draft = kQuizKinds.at(static_cast<std::size_t>(kind))(dryRun);
    if (!draft || dryRun.failed()) return {Unfit, {}, dryRun.steps()};
    std::vector<Statement> statements = quizStatements(std::move(*draft), dryRun, here.lab.trace().size(), wording);
    if (statements.empty()) return {Unclear, {}, dryRun.steps()};
    PlayedRun asked(here);
    asked.player.goOnWith(statements);
    const Question question = questionAt(asked);
    const std::int64_t steps = dryRun.steps() * (2 + Question::kOtherSeeds);
    // The reason was checked where the dry run ended, so the lines must end there too, plus two steps for the captions.
    if (question.revealedStep != dryRun.lab().step() + 2) return {Unclear, {}, steps};
    if (!question.problem.empty()) return {Chance, {}, steps};
    return {Asked, std::move(statements), steps};
}

}  // namespace

QuizAttempt quizOf(const PlayedRun& run, QuizKind kind, std::uint64_t variation, const Wording& wording) {
    PlayedRun here(run);
    here.player.goOnWith({});
    return attemptQuiz(here, kind, variation, wording);
}

std::variant<std::vector<Statement>, Phrase> QuizMaker::ask(const PlayedRun& run, const Wording& wording) {
    PlayedRun here(run);
    here.player.goOnWith({});
    const std::uint64_t inputs = here.lab.world().events();
    if (std::exchange(m_inputs, inputs) != inputs)
        for (const QuizKind fleeting : {QuizKind::Election, QuizKind::OpenProposal, QuizKind::StaleRead})
            m_askedAt.at(static_cast<std::size_t>(fleeting)) = 0;
    std::array<std::size_t, kQuizKinds.size()> order{};
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [this](std::size_t kind) { return m_askedAt.at(kind); });
    ++m_turn;
    Prng variations(inputs << 16U ^ m_turn);
    std::int64_t steps = 0;
    // Each kind twice: what one choice of servers does not give, another may.
    for (std::size_t i = 0; i < 2 * order.size() && steps < kMostSteps; ++i) {
        const std::size_t kind = order.at(i / 2);
        QuizAttempt attempt = attemptQuiz(here, static_cast<QuizKind>(kind), variations.next(), wording);
        steps += attempt.steps;
        if (attempt.steps >= QuizAttempt::kMostSteps) i |= 1U;  // too dear for a second try
        if (attempt.outcome != QuizAttempt::Outcome::Asked) continue;
        m_askedAt.at(kind) = m_turn;
        return std::move(attempt.statements);
    }
    return quiz::soleLeader(here.lab.world()) ? say::quizNeedsCalm : say::quizNeedsLeader;
}

}  // namespace zab
