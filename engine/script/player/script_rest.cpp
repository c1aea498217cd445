// SPDX-License-Identifier: GPL-3.0-or-later
// The lines of a reopened script that must outlast an action which is undone.
#include "engine/script/language/words.h"
#include "engine/script/player/script_player.h"

#include <algorithm>

namespace zab {

std::vector<Statement> ScriptPlayer::statementsAfter(std::int64_t step) const {
    std::vector<Statement> statements;
    const auto add = [&](const std::string& line) {
        auto parsed = parseLine(line, m_script->scenario);
        if (auto* statement = std::get_if<Statement>(&parsed)) statements.push_back(std::move(*statement));
    };
    for (const LoggedCommand& logged : m_lab->commands()) {
        if (logged.step <= step || logged.command.isOfRealClient()) continue;
        add("run to " + script::secondsText(logged.time));
        add(formatCommand(logged.command, m_script->scenario.ensemble.myIds));
    }
    add("run to " + script::secondsText(m_frontierTime));
    ScriptPlayer changed(*this);
    changed.m_saved.leave();  // the saved steps no longer apply
    for (const Statement& statement : changed.rest()) add(statement.source);
    const auto isCommand = [](const Statement& statement) { return std::holds_alternative<Command>(statement.what); };
    if (std::ranges::none_of(statements, isCommand)) statements.clear();
    return statements;
}

}  // namespace zab
