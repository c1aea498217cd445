// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/pace.h"

#include "engine/script/player/played_run.h"

namespace zab {

int lineAfterLastText(const Script& script) {
    int line = 0;
    for (auto statement = script.statements.rbegin(); statement != script.statements.rend(); ++statement) {
        if (textOf(*statement)) return line;
        const bool changesNothing =
            std::holds_alternative<Expect>(statement->what) || std::holds_alternative<Cue>(statement->what);
        if (!changesNothing) line = statement->line;
    }
    return 0;
}

std::vector<int> linesOfLateTexts(const Script& script) {
    std::vector<const Statement*> texts;
    for (const Statement& statement : script.statements)
        if (textOf(statement)) texts.push_back(&statement);
    const auto isOnWayToAnswer = [&texts](std::size_t next) {
        const auto marked =
            std::find_if(texts.begin() + static_cast<std::ptrdiff_t>(next), texts.end(),
                         [](const Statement* text) { return textOf(*text)->kind != Say::Kind::Sentence; });
        return marked != texts.end() && textOf(**marked)->kind == Say::Kind::Reveal;
    };
    PlayedRun run(script);
    run.lab.keepNewest();
    std::vector<int> lines;
    for (std::size_t next = 0; next < texts.size(); ++next) {
        int presses = 0;
        while (std::cmp_less_equal(run.player.saysDone(), next)) {
            const std::int64_t before = run.lab.step();
            const bool skips = isOnWayToAnswer(next) || presses > kMostPressesWithoutText;
            const Unit unit = skips ? run.player.nextBeat() : run.player.stepForward(StepSize::Normal);
            if (unit == Unit::Failed || run.lab.step() == before) return lines;
            ++presses;
        }
        if (presses > kMostPressesWithoutText) lines.push_back(texts[next]->line);
    }
    return lines;
}

}  // namespace zab
