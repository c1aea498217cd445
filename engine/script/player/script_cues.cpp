// SPDX-License-Identifier: GPL-3.0-or-later
// What a script asks of the window at the present step.
#include "engine/script/player/script_player.h"

#include <algorithm>

namespace zab {

// A line after a caption counts from the next step on, so that the caption keeps its picture.
std::size_t ScriptPlayer::statementsDone() const {
    const auto isDone = [this](const Mark& mark) { return mark.step < m_lab->step(); };
    const auto done = static_cast<std::size_t>(std::ranges::partition_point(m_marks, isDone) - m_marks.begin());
    return std::min(done, m_script->statements.size());
}

ShownDetails ScriptPlayer::shownDetails() const {
    if (m_left) return {};
    const auto& all = m_script->statements;
    const auto opening = static_cast<std::size_t>(std::ranges::find_if_not(all, isRemark) - all.begin());
    return {*m_script, std::max(opening, statementsDone())};
}

const Command* ScriptPlayer::nextCommand() const {
    if (isReplaying()) {
        const LoggedCommand* next = commandAt(m_lab->step());
        return next && !textAt(m_lab->step()) && next->time == m_lab->world().now() ? &next->command : nullptr;
    }
    if (m_left || m_goal || m_goalOfPerson) return nullptr;
    const auto& all = m_script->statements;
    const auto next = std::find_if_not(all.begin() + static_cast<std::ptrdiff_t>(beat()), all.end(), isRemark);
    return next != all.end() && !textOf(*next) ? std::get_if<Command>(&next->what) : nullptr;
}

bool ScriptPlayer::isAtInvitation() const {
    if (m_left || !textAt(m_lab->step() - 1)) return false;
    const auto& all = m_script->statements;
    const auto first = all.begin() + static_cast<std::ptrdiff_t>(statementsDone());
    return std::any_of(first, std::find_if_not(first, all.end(), isRemark), cueOf<Invitation>);
}

}  // namespace zab
