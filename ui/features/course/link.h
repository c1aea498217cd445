// SPDX-License-Identifier: GPL-3.0-or-later
// Links to ZabLab in a browser. Only what follows the '#' counts, so the desktop app opens them too:
// "#lesson=9&step=3&view=logs", "#challenge=two-leaders", "#guide=old-leader", "#guide=note&section=4",
// "#problem=election&seed=7", or "#zab1:…" with a share code.
#pragma once

#include "engine/runs/document/moment.h"
#include "engine/teaching/practice/problem.h"
#include "ui/features/course/guide.h"

#include <QString>

namespace zab {

struct ScriptLink {
    QString path;      ///< of a shipped script
    int step = 0;      ///< the caption's place, from 1; 0: where the script opens
    std::string view;  ///< empty: whichever the run needs
};

struct GuideLink {
    const GuideEntry* entry = nullptr;
    bool opensRun = false;  ///< The link ends in "&run", and skips the entry's page.
};

struct NoteLink {
    std::optional<GuideTopic> section = {};  ///< Without one, the walk covers the whole note.
};

using LinkTarget = std::variant<ScriptLink, GuideLink, NoteLink, ProblemName, SharedMoment, QString>;

/// The text has a link or a share code, which may be damaged.
bool hasLink(const QString& text);

/// What the first link or share code in the text opens, or a sentence that says why it opens nothing.
LinkTarget readLink(const QString& text);

}  // namespace zab
