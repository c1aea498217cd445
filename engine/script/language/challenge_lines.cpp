// SPDX-License-Identifier: GPL-3.0-or-later
// The lines of a challenge, and their order.
#include "engine/script/language/branch_lines.h"
#include "engine/script/language/challenge.h"
#include "engine/script/language/line_reader.h"

#include <algorithm>

namespace zab::script {
namespace {

std::string takeChallengeText(LineReader& line) {
    if (line.peek().text.find_first_not_of(' ') == std::string::npos)
        line.failExpected(say::inQuotes(say::aChallengeText));
    return line.string(say::aChallengeText);
}

GoalLine parseGoalLine(LineReader& line) {
    GoalLine goal{takeChallengeText(line)};
    line.expectWord("holds");
    do {
        const Token where = line.peek();
        if (goal.ways.size() == Expect::kMost) line.fail(where, say::mostConditions(Expect::kMost));
        GoalLine::Way way{parseExpect(line)};
        if (std::ranges::any_of(way.holds.all, isAbsence)) line.fail(where, say::goalIsAbsence);
        if (line.acceptWord("for")) way.lasts = line.time(say::theWait);
        goal.ways.push_back(std::move(way));
    } while (line.acceptWord("or"));
    return goal;
}

ChallengeMove takeMoveKind(LineReader& line) {
    std::string words;
    for (const MoveWords& move : allMoveWords()) {
        if (line.acceptWord(move.word)) return move.kind;
        if (&move != &allMoveWords().back()) words.append(words.empty() ? "" : ", ").append(move.word);
    }
    line.failExpected(say::oneOfWords(words, allMoveWords().back().word));
}

AllowLine parseAllowLine(LineReader& line) {
    AllowLine allow;
    do allow.kinds.add(takeMoveKind(line));
    while (!line.atEnd());
    return allow;
}

ImpossibleLine parseImpossibleLine(LineReader& line) {
    std::string reason = takeChallengeText(line);
    line.expectWord("rule");
    return {std::move(reason), takeSeal(line)};
}

SolutionLine parseSolutionLine(LineReader& line) {
    const Token where = line.peek();
    SolutionLine solution{line.text()};
    if (line.isWord("solution") || line.isWord("try") || line.isWord("step") || isSetupLine(line))
        line.fail(where, say::solutionIsMove);
    for (LineReader& one : line.oneForEach()) {
        const Statement move{0, {}, parseStatement(one)};
        one.expectEnd();
        if (std::holds_alternative<Cue>(move.what) || textOf(move)) line.fail(where, say::solutionIsMove);
    }
    while (!line.atEnd()) line.take();
    return solution;
}

/// The word of a line that a challenge has only once; empty for any other.
std::string_view wordOfSingleLine(const Statement& s) {
    if (cueOf<GoalLine>(s)) return "'goal'";
    if (cueOf<MovesLine>(s)) return "'moves'";
    if (cueOf<RememberLine>(s)) return "'remember'";
    return cueOf<ImpossibleLine>(s) ? "'impossible'" : "";
}

}  // namespace

std::optional<Cue> parseChallengeLine(LineReader& line) {
    constexpr int kMostMoves = 1000;
    if (line.acceptWord("goal")) return parseGoalLine(line);
    if (line.acceptWord("allow")) return parseAllowLine(line);
    if (line.acceptWord("moves")) return MovesLine{static_cast<int>(line.number(say::howMany, 1, kMostMoves))};
    if (line.acceptWord("remember")) return RememberLine{takeChallengeText(line)};
    if (line.acceptWord("impossible")) return parseImpossibleLine(line);
    if (line.acceptWord("solution")) return parseSolutionLine(line);
    return std::nullopt;
}

void checkChallengeLines(const Script& script) {
    const auto fail = [](const Statement& s, Phrase why) { throw ParseFailure{s.column, std::move(why), s.line}; };
    const std::vector<Statement>& all = script.statements;
    const auto goal = std::ranges::find_if(all, cueOf<GoalLine>);
    std::set<std::string_view> seen;
    for (auto at = all.begin(); at != all.end(); ++at) {
        const std::string_view word = wordOfSingleLine(*at);
        if (at < goal && (!word.empty() || cueOf<AllowLine>(*at) || cueOf<SolutionLine>(*at)))
            fail(*at, say::challengeLineNeedsGoal);
        if (goal == all.end()) continue;
        if (at < goal && cueOf<Hint>(*at)) fail(*at, say::challengeLineNeedsGoal);
        if (textOf(*at) || cueOf<DetailsLine>(*at)) fail(*at, say::challengeIsNoLesson);
        if (at > goal && (!std::holds_alternative<Cue>(at->what) || cueOf<ViewChoice>(*at)))
            fail(*at, say::onlyChallengeLinesAfterGoal);
        if (!word.empty() && !seen.insert(word).second) fail(*at, say::lineStandsAlready(word));
    }
    if (goal == all.end()) return;
    if (!script.branch.empty()) fail(*goal, say::challengeIsNoLesson);
    if (std::ranges::none_of(all, cueOf<AllowLine>)) fail(*goal, say::goalNeedsAllow);
}

}  // namespace zab::script
