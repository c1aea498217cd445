// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/branch_lines.h"

#include "engine/script/language/words.h"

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
    const auto setsUp = [](const SourceLine& line) { return line.property || isSetupLine(readerOf(line)); };
    const auto settingIn = [](const SourceLine& line) {
        return line.property ? lowered(line.property->key) : settingOf(readerOf(line));
    };
    const auto sharedCommands = std::ranges::find_if_not(shared, setsUp),
               ownCommands = std::ranges::find_if_not(own, setsUp);
    std::set<std::string> replaced;
    for (auto line = own.begin(); line != ownCommands; ++line) replaced.insert(settingIn(*line));
    replaced.erase("");

    std::vector<SourceLine> lines;
    std::copy_if(shared.begin(), sharedCommands, std::back_inserter(lines),
                 [&](const SourceLine& line) { return !replaced.contains(settingIn(line)); });
    lines.insert(lines.end(), own.begin(), ownCommands);
    std::stable_partition(lines.begin(), lines.end(), isServersLine);  // the others name them
    lines.insert(lines.end(), sharedCommands, shared.end());
    lines.insert(lines.end(), ownCommands, own.end());
    return lines;
}

}  // namespace

bool isSetupLine(LineReader line) {
    try {
        Scenario scratch = line.scenario();
        Setup setup;
        return isOfZooCfg(line.peek()) || parseSetup(line, scratch, setup);
    } catch (const ParseFailure&) {
        return true;
    }
}

std::string settingOf(const LineReader& line) {
    constexpr std::string_view kSeveral[] = {"observers", "weights", "group", "disk"};
    const std::string name = lowered(line.peek(line.isWord("set") ? 1 : 0).text);
    return std::ranges::count(kSeveral, name) > 0 ? std::string() : name;
}

bool isServersLine(const SourceLine& line) {
    try {
        return !line.property && readerOf(line).isWord("servers");
    } catch (const ParseFailure&) {
        return false;
    }
}

FileLines::FileLines(std::string_view text, std::string_view file, const FileReader& readFile, int firstLine)
    : m_text(text), m_isWholeZooCfg(script::isWholeZooCfg(text, file)) {
    std::vector<SourceLine> shared;
    if (m_isWholeZooCfg)
        for (ZooLine& line : readWholeZooCfg(text))
            shared.push_back({line.line += firstLine - 1, line.source, &m_properties.emplace_back(std::move(line))});
    const int end = m_isWholeZooCfg ? shared.back().number : splitLabFile(shared, firstLine);
    addDynamicFile(shared, {}, readFile);
    for (BranchLines& branch : m_branches) {
        addDynamicFile(branch.lines, shared, readFile);
        branch.lines = withShared(shared, branch.lines);
    }
    if (m_branches.empty()) m_branches.push_back({{}, std::move(shared), end});
}

/// Gives the line after the last.
int FileLines::splitLabFile(std::vector<SourceLine>& shared, int number) {
    const Scenario noServers;
    for (std::string_view text = m_text; !text.empty();) {
        std::vector<SourceLine>& lines = m_branches.empty() ? shared : m_branches.back().lines;
        const SourceLine source{number, text};
        std::optional<LineReader> line;
        try {
            line.emplace(takeLine(text), noServers);
        } catch (const ParseFailure&) {
            line.reset();  // a zoo.cfg may have what the language has not
        }
        if (std::string_view rest = source.text; !line || mayBePasted(line->peek())) {
            if (std::optional<ZooLine> property; takePastedLine(rest, number, property)) {
                if (property)
                    lines.push_back({source.number, source.text, &m_properties.emplace_back(std::move(*property))});
                text = rest;
                continue;
            }
        }
        if (!line && m_branches.empty() && std::ranges::any_of(shared, isServersLine)) {
            shared.push_back(source);  // a mistake above it is told first
            break;
        }
        try {
            if (!line) line = readerOf(source);
            if (!m_branches.empty() && (line->isWord("title") || line->isWord("version")))
                line->fail(line->peek(), say::beforeBranches(nameOf(line->peek())));
            if (line->isWord("branch")) m_branches.push_back({takeBranchName(*line, m_branches), {}, number});
            else if (!line->atEnd()) lines.push_back(source);
        } catch (const ParseFailure& f) {
            throw ParseFailure{f.column, f.message, number};
        }
        ++number;
    }
    return number;
}

/// Inserts the file's lines after the line that names it, unless the servers are already listed.
void FileLines::addDynamicFile(std::vector<SourceLine>& lines, const std::vector<SourceLine>& shared,
                               const FileReader& readFile) {
    const auto names = [](const SourceLine& line) { return line.property && line.property->is("dynamicConfigFile"); };
    const auto lists = [](const SourceLine& line) {
        return isServersLine(line) || (line.property && line.property->is("server.*"));
    };
    const auto last = std::find_if(lines.rbegin(), lines.rend(), names);
    if (last == lines.rend() || std::ranges::any_of(lines, lists) || std::ranges::any_of(shared, lists)) return;
    const ZooLine& naming = *last->property;
    const std::string path(javaTrimmed(naming.value));
    std::optional<std::string> content = readFile ? readFile(path) : std::nullopt;
    const std::string name = path.substr(path.find_last_of("/\\") + 1);
    if (!content)
        throw naming.remark(naming.valueColumn, say::dynamicFileUnreadable(nameOf({Token::Kind::Word, name})));

    std::vector<SourceLine> added;
    auto& [length, inlined] = m_inlined[naming.source.data()];
    length = naming.source.size();
    for (ZooLine& line : readDynamicFile(naming, m_dynamicFiles.emplace_back(std::move(*content)), m_warnings)) {
        inlined.append(line.source).append(line.source.ends_with('\n') ? "" : "\n");
        added.push_back({naming.line, line.source, &m_properties.emplace_back(std::move(line))});
    }
    lines.insert(last.base(), added.begin(), added.end());
}

std::string FileLines::portableText(const Script& script) const {
    if (m_properties.empty()) return {};
    const auto isProperty = [](const SourceLine& line) { return line.property != nullptr; };
    if (script.branch.empty() && std::ranges::all_of(m_branches.front().lines, isProperty)) {
        const std::string saved = withoutDefaults(formatScript(script.scenario, {}, {}));
        return saved.substr(saved.find('\n') + 1);  // without the version: no run is saved here
    }
    std::string text(m_text);
    for (auto edit = m_inlined.rbegin(); edit != m_inlined.rend(); ++edit)
        text.replace(static_cast<std::size_t>(edit->first - m_text.data()), edit->second.first, edit->second.second);
    try {
        for (std::string_view rest = text; !rest.empty() && takeLine(rest).size() == 1;) {}
    } catch (const ParseFailure&) {
        return "#\n" + text;  // in a document a script must begin with a line that the .lab lexer reads
    }
    return m_inlined.empty() ? std::string() : text;
}

}  // namespace zab::script
