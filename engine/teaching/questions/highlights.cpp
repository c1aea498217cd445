// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/questions/highlights.h"

#include "engine/script/player/played_run.h"
#include "engine/teaching/questions/options.h"

namespace zab {

std::vector<Evidence::Spot> highlightsOfCaption(const PlayedRun& run) {
    const Trace& trace = run.lab.trace();
    const Event* last = trace.find(trace.size() - 1);
    if (!run.player.tells() || !last || last->kind != EventKind::Say) return {};
    const std::vector<Statement>& all = run.player.script().statements;
    int captionsLeft = run.player.saysDone();
    for (std::size_t i = 0; i < all.size(); ++i) {
        const Say* caption = textOf(all[i]);
        if (!caption || --captionsLeft != 0) continue;
        const Expect* because = becauseBehind(all, i);
        if (because && caption->kind == Say::Kind::Sentence) return evidenceFor(*because, run.lab, trace.size()).spots;
    }
    return {};
}

}  // namespace zab
