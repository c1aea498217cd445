// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/played_branches.h"

namespace zab {

std::vector<Phrase> failedComparisons(const std::deque<PlayedRun>& runs) {
    std::vector<Phrase> failed;
    for (const PlayedRun& own : runs)
        for (const BranchComparison& comparison : own.player.script().comparisons)
            for (const PlayedRun& other : runs) {
                if (other.player.script().branch != comparison.other) continue;
                if (Phrase why = judge(comparison, own.lab, other.lab, own.player.script().file); !why.empty()) failed.push_back(std::move(why));
            }
    return failed;
}

}  // namespace zab
