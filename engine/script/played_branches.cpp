// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/played_branches.h"

#include <algorithm>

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

std::vector<Phrase> failedComparisons(Script file) {
    std::vector<Script> branches = branchesOf(std::move(file));
    if (std::ranges::all_of(branches, [](const Script& branch) { return branch.comparisons.empty(); })) return {};
    std::deque<PlayedRun> runs;
    for (Script& branch : branches) {
        PlayedRun& run = runs.emplace_back(std::move(branch));
        run.lab.keepNewest();
        while (!run.player.atEnd())
            if (run.player.next() == Unit::Failed) return {};
    }
    return failedComparisons(runs);
}

}  // namespace zab
