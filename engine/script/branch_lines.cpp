// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/branch_lines.h"

#include "engine/script/words.h"

#include <algorithm>

namespace zab::script {
namespace {

LineReader readerOf(SourceLine line) {
    static const Scenario kNoServers;
    return {takeLine(line.text), kNoServers};
}

std::string takeBranchName(LineReader& line, const std::vector<BranchLines>& before) {
    if (before.size() == Script::kMostBranches) line.fail(line.peek(), say::mostBranches(Script::kMostBranches));
    line.expectWord("branch");
    const Token where = line.peek();
    if (where.text.find_first_not_of(' ') == std::string::npos) line.failExpected(say::inQuotes(say::aBranchName));
    std::string name = line.string(say::aBranchName);
    line.expectEnd();
    if (std::ranges::count(before, name, &BranchLines::name) > 0) line.fail(where, say::branchStandsAlready);
    return name;
}

std::vector<SourceLine> withShared(const std::vector<SourceLine>& shared, const std::vector<SourceLine>& own) {
    const auto setsUp = [](const SourceLine& line) { return isSetupLine(readerOf(line)); };
    const auto sharedCommands = std::ranges::find_if_not(shared, setsUp), ownCommands = std::ranges::find_if_not(own, setsUp);
    std::set<std::string> replaced;
    for (auto line = own.begin(); line != ownCommands; ++line) replaced.insert(settingOf(readerOf(*line)));
    replaced.erase("");

    std::vector<SourceLine> lines;
    std::copy_if(shared.begin(), sharedCommands, std::back_inserter(lines), [&](const SourceLine& line) { return !replaced.contains(settingOf(readerOf(line))); });
    lines.insert(lines.end(), own.begin(), ownCommands);
    std::stable_partition(lines.begin(), lines.end(), [](const SourceLine& line) { return readerOf(line).isWord("servers"); });  // the others name them
    lines.insert(lines.end(), sharedCommands, shared.end());
    lines.insert(lines.end(), ownCommands, own.end());
    return lines;
}

}  // namespace

bool isSetupLine(LineReader line) {
    try {
        Scenario scratch = line.scenario();
        Setup setup;
        return parseSetup(line, scratch, setup);
    } catch (const ParseFailure&) {
        return true;
    }
}

std::string settingOf(const LineReader& line) {
    constexpr std::string_view kSeveral[] = {"observers", "weights", "group", "disk"};
    const std::string name = lowered(line.peek(line.isWord("set") ? 1 : 0).text);
    return std::ranges::count(kSeveral, name) > 0 ? std::string() : name;
}

std::vector<BranchLines> splitBranches(std::string_view text) {
    const Scenario noServers;
    std::vector<SourceLine> shared;
    std::vector<BranchLines> branches;
    int number = 1;
    for (; !text.empty(); ++number) {
        const SourceLine source{number, text};
        bool isLegible = false;
        try {
            LineReader line(takeLine(text), noServers);
            isLegible = true;
            if (line.atEnd()) continue;
            if (!branches.empty() && (line.isWord("title") || line.isWord("version"))) line.fail(line.peek(), say::beforeBranches(nameOf(line.peek())));
            if (line.isWord("branch")) branches.push_back({takeBranchName(line, branches), {}, number});
            else (branches.empty() ? shared : branches.back().lines).push_back(source);
        } catch (const ParseFailure& f) {
            const auto hasServers = [](const SourceLine& line) { return readerOf(line).isWord("servers"); };
            if (isLegible || !branches.empty() || std::ranges::none_of(shared, hasServers)) throw ParseFailure{f.column, f.message, number};
            shared.push_back(source);  // a mistake above it is told first
            break;
        }
    }
    for (BranchLines& branch : branches) branch.lines = withShared(shared, branch.lines);
    if (branches.empty()) branches.push_back({{}, std::move(shared), number});
    return branches;
}

}  // namespace zab::script
