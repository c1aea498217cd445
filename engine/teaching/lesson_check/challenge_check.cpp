// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/challenge_check.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/fingerprint.h"
#include "engine/runs/document/run_place.h"
#include "engine/script/player/attempt_observer.h"
#include "engine/script/player/played_run.h"

#include <algorithm>

namespace zab {
namespace {

constexpr SimTime kWaitForGoal = sec(600);
constexpr std::int64_t kMostCheckedSteps = 2'000'000;

/// A challenge at the user's first turn, unless its setup fails.
struct ChallengeRun : PlayedRun {
    explicit ChallengeRun(const Script& script) : PlayedRun(script) {
        lab.keepNewest();
        if (player.playSetup()) player.leave();
    }
    bool isReady() const { return lab.goal() != nullptr; }
    const Attempt& attempt() const { return *attemptOf(lab); }
    bool isTooLong() const { return lab.step() >= kMostCheckedSteps || lab.isFull(); }

    bool winsByWaiting() {
        const SimTime end = lab.world().now() + kWaitForGoal;
        while (!attempt().win && !isTooLong() && lab.stepInput(end)) {}
        return attempt().win != nullptr;
    }
    /// Gives up at the limit.
    Phrase carryOut(const Statement& statement) {
        const Slices<Phrase> next = player.carryOutNowInSlices(statement);
        while (!isTooLong())
            if (std::optional<Phrase> why = next()) return std::move(*why);
        return say::runIsTooLongToCheck(kMostCheckedSteps);
    }
    ScriptError errorAt(int line, Phrase why) const { return {player.script().file, line, 1, std::move(why)}; }
    ScriptError errorAtGoal(Phrase why) const { return errorAt(attempt().challenge->line, std::move(why)); }
};

std::optional<ScriptError> problemOfIdling(const Script& script) {
    ChallengeRun run(script);
    if (!run.isReady()) return ScriptError{{}, 0, 0, run.player.problem()};
    // An ensemble that is down makes no step, and the goal is looked at only after one.
    run.player.execute(Say{});
    if (run.winsByWaiting()) return run.errorAtGoal(say::goalNeedsNoMove);
    if (run.isTooLong()) return run.errorAtGoal(say::runIsTooLongToCheck(kMostCheckedSteps));
    return std::nullopt;
}

std::optional<ScriptError> problemOfSolution(const Script& script) {
    ChallengeRun run(script);
    const std::shared_ptr<const Challenge> challenge = run.attempt().challenge;
    if (challenge->solution.empty()) return run.errorAtGoal(say::lacksSolution);
    for (const Statement& statement : challenge->solution) {
        if (run.attempt().win) return std::nullopt;
        const auto* command = std::get_if<Command>(&statement.what);
        Phrase why = command ? run.player.execute(*command) : run.carryOut(statement);
        const bool wasDown = statement.ifRunning && command && refusalOfMove(run.lab, *command).empty();
        if (!why.empty() && !wasDown && !run.attempt().win) return run.errorAt(statement.line, std::move(why));
    }
    if (run.winsByWaiting()) return std::nullopt;
    return run.errorAt(challenge->solution.back().line, say::solutionMissesGoal(whyNotWon(run.lab)));
}

/// Empty if `run` is now where the share code says.
Phrase replayCode(PlayedRun& run, const ToldRun& told) {
    const auto givesUp = [&run] { return run.lab.step() >= kMostCheckedSteps; };
    run.lab.keepNewest();
    run.player.setInterrupt(givesUp);
    goToStep(run, told.leftAt.value_or(0), givesUp);
    if (told.leftAt) run.lab.setGoal(nullptr), run.player.leave();  // only the trusted challenge judges
    for (const ToldRun::UserAction& action : told.deeds)
        if (follow(run, action.way, givesUp))
            if (Phrase why = run.player.execute(action.command); !why.empty()) return why;
    follow(run, told.cursor, givesUp);
    if (givesUp()) return say::runIsTooLongToCheck(kMostCheckedSteps);
    return isAsTold(told, run) ? Phrase() : say::momentDiffers;
}

Phrase makeMovesOf(const PlayedRun& student, ChallengeRun& run) {
    const std::vector<LoggedCommand> setup = run.lab.commands();
    const std::vector<LoggedCommand>& all = student.lab.commands();
    const auto key = [](const LoggedCommand& c) { return std::tie(c.step, c.time, c.line); };
    const auto firstMove = std::ranges::lower_bound(all, run.lab.step(), {}, &LoggedCommand::step);
    if (student.lab.scenario() != run.lab.scenario() ||
        !std::ranges::equal(setup, std::span(all.begin(), firstMove), {}, key, key))
        return say::codeHasOtherSetup;
    for (auto move = firstMove; move != all.end() && move->step < student.lab.step(); ++move) {
        goTo(run, {move->step, move->time});
        if (Phrase why = run.player.execute(move->command); !why.empty()) return say::at(move->line, why);
    }
    goTo(run, placeOf(student));
    if (run.attempt().win) return {};
    return say::codeMissesGoal(run.attempt().challenge->isImpossible() ? say::codeKeepsRule : whyNotWon(run.lab));
}

}  // namespace

std::vector<ScriptError> checkChallenge(const Script& script) {
    if (!challengeOf(script)) return {};
    const std::optional<Script> winnable = withRuleDisabled(script);
    std::optional<ScriptError> problem = problemOfIdling(script);
    if (!problem && winnable) problem = problemOfIdling(*winnable);
    if (!problem) problem = problemOfSolution(winnable.value_or(script));
    if (problem) return {*problem};
    if (script.title.empty()) return {{script.file, 1, 1, say::lacksTitle}};
    const auto impossible = std::ranges::find_if(script.statements, cueOf<ImpossibleLine>);
    if (impossible == script.statements.end() || (winnable && problemOfSolution(script))) return {};
    return {{script.file, impossible->line, 1, winnable ? Phrase(say::isNotImpossible) : say::ruleIsOffAlready}};
}

SolutionCheck checkSolution(const ToldRun& run, std::span<const Script> challenges) {
    const auto script = std::ranges::find(challenges, run.script().title, &Script::title);
    if (script == challenges.end()) return {.problem = say::codeOfNoChallenge};
    const std::optional<Script> winnable = withRuleDisabled(*script);
    const bool isRuleDisabled = winnable && winnable->scenario == run.script().scenario;
    ChallengeRun trusted(isRuleDisabled ? *winnable : *script);
    if (!trusted.isReady()) return {.problem = trusted.player.problem()};
    const MyIds& ids = script->scenario.ensemble.myIds;
    PlayedRun student(run.script());
    if (const Phrase why = replayCode(student, run); !why.empty()) return {.problem = ids.in(why)};
    const Phrase problem = makeMovesOf(student, trusted);
    return {true, isRuleDisabled, trusted.attempt().moves, ids.in(problem)};
}

}  // namespace zab
