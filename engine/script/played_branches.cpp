// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/played_branches.h"

namespace zab {

std::vector<BranchFailure> failedComparisons(const std::deque<PlayedRun>& runs) {
    std::vector<BranchFailure> failed;
    for (const PlayedRun& own : runs)
        for (const BranchComparison& comparison : own.player.script().comparisons)
            for (const PlayedRun& other : runs) {
                if (other.player.script().branch != comparison.other) continue;
                if (Phrase why = judge(comparison, own.lab, other.lab, own.player.script().file); !why.empty())
                    failed.push_back({std::move(why), own.player.script().branch});
            }
    return failed;
}

BranchResults resultsOf(Script file) {
    BranchResults results;
    std::deque<PlayedRun> runs;
    for (Script& branch : branchesOf(std::move(file))) {
        auto& [lab, player] = runs.emplace_back(std::move(branch));
        lab.keepNewest();
        if (!player.play()) results.failures.push_back({player.problem(), player.script().branch});
        results.ends[player.script().branch] = {lab.step(), lab.world().now()};
    }
    if (results.failures.empty()) results.failures = failedComparisons(runs);
    return results;
}

}  // namespace zab
