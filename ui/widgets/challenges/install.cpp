// SPDX-License-Identifier: GPL-3.0-or-later
// Challenges: the sandbox with a goal, and with only the actions that the challenge allows.
#include "ui/widgets/challenges/challenge_menu.h"
#include "ui/widgets/challenges/goal_bar.h"
#include "ui/widgets/challenges/win_drawer.h"
#include "ui/widgets/shell/features.h"

namespace zab {
namespace {

/// The engine refuses every move that is not allowed. This table only spares the user the attempt.
constexpr std::pair<const char*, std::optional<ChallengeMove>> kMovesOfActions[] = {
    {"write", ChallengeMove::Write},
    {"client.create", ChallengeMove::Write},
    {"client.setData", ChallengeMove::Write},
    {"client.delete", ChallengeMove::Write},
    {"read", ChallengeMove::Read},
    {"client.getData", ChallengeMove::Read},
    {"client.sync", ChallengeMove::Read},
    {"watch", ChallengeMove::Watch},
    {"client.exists", ChallengeMove::Watch},
    {"client.getChildren", ChallengeMove::Watch},
    {"lock", ChallengeMove::Lock},
    {"elect", ChallengeMove::Lock},
    {"release", ChallengeMove::Lock},
    {"recipe.start", ChallengeMove::Lock},
    {"client.add", ChallengeMove::Connect},
    {"fault.crash", ChallengeMove::Crash},
    {"fault.crashKeep", ChallengeMove::Crash},
    {"fault.restart", ChallengeMove::Start},
    {"fault.freeze", ChallengeMove::Freeze},
    {"fault.cut", ChallengeMove::Cut},
    {"fault.heal", ChallengeMove::Cut},
    {"fault.partition", ChallengeMove::Cut},
    {"fault.sides", ChallengeMove::Cut},
    {"fault.drop", ChallengeMove::Drop},
    {"fault.delay", ChallengeMove::Drop},
    {"fault.timeout", {}},
    {"fault.duplicate", {}},
    {"fault.deliver", {}},
    {"race", {}},
    {"traffic", {}},
    {"question.ask", {}},
};

// After the win, everything is allowed, but only from the menus, so that the buttons stay as they were.
void forbidOtherMoves(Shell& shell) {
    std::set<std::string> ids;
    const std::optional<Attempt>& attempt = shell.progress().attempt;
    for (const auto& [id, kind] : kMovesOfActions)
        if (attempt && (!kind || !attempt->challenge->allowed.has(*kind))) ids.insert(id);
    shell.actions.setForbidden(attempt && attempt->win ? std::set<std::string>() : ids);
    const auto isUnneeded = [&ids](const char* id) { return ids.contains(id); };
    if (std::ranges::all_of(std::array{"write", "read", "watch", "lock", "client.add"}, isUnneeded))
        ids.insert({"client.target", "client.plays"});
    shell.frame.setUnneededButtons(std::move(ids));
}

}  // namespace

void installChallenges(Shell& shell) {
    new ChallengeMenu(shell);
    new WinDrawer(shell);
    shell.frame.setGoalBar(new GoalBar(shell));
    for (const auto& [id, kind] : kMovesOfActions) shell.actions.action(id);  // a wrong id stops the program
    QObject::connect(&shell.bench.feed, &TraceFeed::batchArrived, &shell, [&shell] { forbidOtherMoves(shell); });
}

}  // namespace zab
