// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/lecture_cues.h"

#include "engine/script/language/script.h"
#include "ui/words/text/engine_text.h"

namespace zab {

LectureCues lectureCuesAt(const Progress& progress) {
    LectureCues cues;
    if (!progress.branch.tells) return cues;
    int texts = 0;
    for (const Statement& statement : progress.branch.script->statements) {
        if (const auto* note = cueOf<LecturerNote>(statement); note && texts == progress.beat)
            cues.notes << lessonText(note->text);
        const Say* text = textOf(statement);
        if (!text) continue;
        if (++texts == progress.beat + 1) cues.next = lessonText(text->text);
    }
    return cues;
}

}  // namespace zab
