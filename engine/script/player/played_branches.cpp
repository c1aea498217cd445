// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/played_branches.h"

#include "engine/core/base/phrases.h"
#include "engine/script/language/words.h"
#include "engine/script/player/until.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab {
namespace {

using ComparedBy = BranchComparison::Subject;
using ComparedAs = BranchComparison::Relation;

struct RunTotals {
    std::int64_t packets = 0, commits = 0;
    SimTime waited;  ///< from each proposal to its commit
};

RunTotals totalsOf(const Lab& lab) {
    RunTotals totals;
    std::map<Zxid, SimTime> proposed;
    lab.anyEvent(0, [&](const Event& e) {
        if (e.kind == EventKind::PacketSent && !isNoise(e)) ++totals.packets;
        if (e.kind == EventKind::ProposalMade) proposed[fields::Write{e}.zxid()] = e.time;
        if (e.kind != EventKind::Committed) return false;
        ++totals.commits;
        if (const auto since = proposed.extract(fields::Write{e}.zxid())) totals.waited += e.time - since.mapped();
        return false;
    });
    return totals;
}

/// Of the running server that has come furthest; nullptr if none runs.
const DataTree* newestTreeOf(const World& world) {
    const Server* newest = nullptr;
    for (const MemberConfig& member : world.config().members) {
        const Host& host = world.host(member.id);
        if (host.life != Life::Up && host.life != Life::Frozen) continue;
        if (!newest || host.server.replica().lastProcessed() > newest->replica().lastProcessed()) newest = &host.server;
    }
    return newest ? &newest->tree() : nullptr;
}

/// A path that one lacks, or at which their data differ; "" if there is none. Times and zxids are never the same in two
/// runs, and the list of servers is not the clients' work.
std::string pathThatDiffers(const DataTree& a, const DataTree& b) {
    for (std::vector<std::string> open{"/"}; !open.empty();) {
        std::string path = std::move(open.back());
        open.pop_back();
        if (path == "/zookeeper/config") continue;
        if (!a.find(path) || !b.find(path) || a.find(path)->data != b.find(path)->data) return path;
        std::vector<std::string> names;
        std::ranges::set_union(a.children(path), b.children(path), std::back_inserter(names));
        if (path != "/") path += '/';
        for (const std::string& name : names) open.push_back(path + name);
    }
    return {};
}

Phrase compareTrees(ComparedAs relation, const World& own, const World& other) {
    const DataTree *a = newestTreeOf(own), *b = newestTreeOf(other);
    if (!a || !b) return say::noServerRuns;
    const std::string path = pathThatDiffers(*a, *b);
    if (path.empty() == (relation == ComparedAs::Same)) return {};
    return path.empty() ? Phrase(say::treesAreSame) : say::treesDifferAt(path);
}

struct ComparedValue {
    std::optional<std::int64_t> number;  ///< none: nothing holds of it
    Phrase words;
};

ComparedValue comparedValue(ComparedBy subject, const Lab& lab) {
    if (subject == ComparedBy::Leader) {
        const ServerId leader = script::leaderOf(lab.world());
        return leader ? ComparedValue{leader.value, lab.trace().myIds().in(say::leads(leader))}
                      : ComparedValue{{}, say::nobodyLeads};
    }
    const RunTotals totals = totalsOf(lab);
    if (subject == ComparedBy::Packets) return {totals.packets, totals.packets};
    if (subject == ComparedBy::Commits) return {totals.commits, totals.commits};
    if (totals.commits == 0) return {{}, say::nothingIsCommitted};
    const SimTime mean{totals.waited.us / totals.commits};
    return {mean.us, script::timeText(mean)};
}

Phrase compareValues(ComparedAs relation, const ComparedValue& a, const ComparedValue& b) {
    const ComparedAs is = a.number == b.number            ? ComparedAs::Same
                          : relation == ComparedAs::Other ? relation
                          : a.number > b.number           ? ComparedAs::More
                                                          : ComparedAs::Less;
    return a.number && b.number && is == relation ? Phrase() : say::hereAndThere(a.words, b.words);
}

/// Empty if it holds; else a sentence with its place in `file` and what both have. O(events + znodes).
Phrase judge(const BranchComparison& c, const Lab& own, const Lab& other, const std::string& file) {
    const Phrase seen = c.subject == ComparedBy::Tree
                            ? compareTrees(c.relation, own.world(), other.world())
                            : compareValues(c.relation, comparedValue(c.subject, own), comparedValue(c.subject, other));
    return seen.empty() ? seen : ScriptError{file, c.line, c.column, say::doesNotHold(c.source, seen)}.phrase();
}

}  // namespace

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
