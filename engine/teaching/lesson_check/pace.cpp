// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/ending.h"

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

}  // namespace zab
