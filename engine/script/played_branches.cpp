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

std::vector<BranchFailure> failuresOf(Script file) {
    std::vector<BranchFailure> failures;
    std::deque<PlayedRun> runs;
    for (Script& branch : branchesOf(std::move(file))) {
        auto& [lab, player] = runs.emplace_back(std::move(branch));
        lab.keepNewest();
        if (!player.play()) failures.push_back({player.problem(), player.script().branch, lab.step(), lab.world().now()});
    }
    if (!failures.empty()) return failures;
    for (Phrase& why : failedComparisons(runs)) failures.push_back({std::move(why)});
    return failures;
}

}  // namespace zab
