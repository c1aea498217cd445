// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/comparison.h"

#include "engine/lab/lab.h"
#include "engine/script/branch_lines.h"
#include "engine/script/until.h"
#include "engine/script/words.h"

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
    std::map<std::int64_t, SimTime> proposed;
    lab.anyEvent(0, [&](const Event& e) {
        if (e.kind == EventKind::PacketSent && !isNoise(e)) ++totals.packets;
        if (e.kind == EventKind::ProposalMade) proposed[e.args[0]] = e.time;
        if (e.kind != EventKind::Committed) return false;
        ++totals.commits;
        if (const auto since = proposed.extract(e.args[0])) totals.waited += e.time - since.mapped();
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
        return leader ? ComparedValue{leader.value, say::leads(leader)} : ComparedValue{{}, say::nobodyLeads};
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

struct ComparingWords {
    std::string_view first, second;
    ComparedAs relation;
    ComparedBy subject;
};
constexpr ComparingWords kComparingWords[] = {
    {"same", "leader", ComparedAs::Same, ComparedBy::Leader},
    {"same", "tree", ComparedAs::Same, ComparedBy::Tree},
    {"same", "packets", ComparedAs::Same, ComparedBy::Packets},
    {"same", "commits", ComparedAs::Same, ComparedBy::Commits},
    {"same", "commit-time", ComparedAs::Same, ComparedBy::CommitTime},
    {"another", "leader", ComparedAs::Other, ComparedBy::Leader},
    {"another", "tree", ComparedAs::Other, ComparedBy::Tree},
    {"more", "packets", ComparedAs::More, ComparedBy::Packets},
    {"more", "commits", ComparedAs::More, ComparedBy::Commits},
    {"fewer", "packets", ComparedAs::Less, ComparedBy::Packets},
    {"fewer", "commits", ComparedAs::Less, ComparedBy::Commits},
    {"slower", "commits", ComparedAs::More, ComparedBy::CommitTime},
    {"faster", "commits", ComparedAs::Less, ComparedBy::CommitTime},
};

}  // namespace

bool script::isComparison(const LineReader& line) {
    if (!line.isWord("expect")) return false;
    if (line.isWord("same", 1))
        return line.isWord("as", 3) || line.isWord("than", 3);  // "expect same trees" is about the servers of one run
    return std::ranges::any_of(kComparingWords,
                               [&](const ComparingWords& words) { return line.isWord(words.first, 1); });
}

BranchComparison script::parseComparison(LineReader& line, const std::set<std::string>& others) {
    const std::string source = line.text();
    const int column = line.take().column;
    const std::string first = lowered(line.take().text);
    std::string possible, last;
    for (const ComparingWords& words : kComparingWords) {
        if (words.first != first) continue;
        if (line.acceptWord(words.second)) {
            line.expectWord(words.relation == ComparedAs::Same ? "as" : "than");
            const Token where = line.peek();
            if (!others.contains(line.string(say::aBranchName))) line.fail(where, say::noSuchBranch);
            line.expectEnd();
            return {words.subject, words.relation, where.text, source, 0, column};
        }
        possible += (possible.empty() ? "" : ", ") + last;
        last = words.second;
    }
    line.failExpected(possible.empty() ? Phrase(last) : say::oneOfWords(possible, last));
}

Phrase judge(const BranchComparison& c, const Lab& own, const Lab& other, const std::string& file) {
    const Phrase seen = c.subject == ComparedBy::Tree
                            ? compareTrees(c.relation, own.world(), other.world())
                            : compareValues(c.relation, comparedValue(c.subject, own), comparedValue(c.subject, other));
    return seen.empty() ? seen : ScriptError{file, c.line, c.column, say::doesNotHold(c.source, seen)}.phrase();
}

}  // namespace zab
