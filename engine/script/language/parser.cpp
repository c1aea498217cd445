// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"
#include "engine/script/language/branch_lines.h"
#include "engine/core/base/spelling.h"
#include "engine/script/language/words.h"

#include <algorithm>
#include <set>
#include <utility>

namespace zab {
namespace {

using script::LineReader;
using script::ParseFailure;
using script::Token;

constexpr std::size_t kMostStatements = 1000000;   // of a file that a person wrote; a record may have more

/// "at 4.2s [after 17 [mark 5f0c1a2b]] …": the run goes there before the statement.
RunUntil parseAt(LineReader& line) {
    RunUntil r;
    r.what = RunUntil::What::Time;
    r.time = line.time(say::timeSinceBeginning);
    if (line.acceptWord("after")) {
        r.count = line.number(say::inputsBefore, 0, 999999999999999999);
        if (r.count == 0) r.count = -1;   // 0 means: every input up to that time
        if (line.acceptWord("mark")) r.mark = line.mark();
    }
    return r;
}

/// Set-up lines that say one thing stand once: the second would silently win.
class Once {
public:
    explicit Once(const LineReader& line) : m_word(line.peek()), m_name(line.peek(line.isWord("set") ? 1 : 0)), m_setting(script::settingOf(line)) {}
    void check(std::set<std::string>& seen) const {
        if (!m_setting.empty() && !seen.insert(m_setting).second) throw ParseFailure{m_word.column, say::lineStandsAlready(nameOf(m_name))};
    }

private:
    Token m_word, m_name;
    std::string m_setting;
};

void parseOne(LineReader& line, int lineNumber, std::vector<Statement>& out) {
    const int column = line.peek().column;
    if (line.acceptWord("at")) {
        const RunUntil at = parseAt(line);
        const std::string source = at.count == 0 ? "run to " + script::secondsText(at.time) : script::momentText(at.time, std::max<std::int64_t>(at.count, 0), at.mark);
        out.push_back({lineNumber, source, at, column});
    }
    if (script::isComparison(line)) line.fail(line.peek(), say::comparisonEndsBranch);
    const bool crashesAll = line.isWord("crash") && line.isWord("all", 1);
    for (LineReader& one : line.oneForEach()) {
        std::string source = one.text();
        auto what = parseStatement(one);
        one.expectEnd();
        out.push_back({lineNumber, std::move(source), std::move(what), column, crashesAll});
    }
}

/// Runs were saved without their version at first: the steps in them say that a lab has written it.
int versionOf(const script::Setup& setup, const std::vector<Statement>& statements) {
    const bool saved = std::any_of(statements.begin(), statements.end(), [](const Statement& s) { return script::momentOf(s) != nullptr; });
    return setup.version == 0 && saved ? 1 : setup.version;
}

/// Before the first command the set-up is whole. Who has misspelt a line of it hears of that word, not of what is missing.
void beginCommands(const LineReader& line, Scenario& scenario, const script::Setup& setup) {
    try {
        script::finishSetup(scenario, setup);
    } catch (const ParseFailure&) {
        try {
            LineReader probe = line;
            parseStatement(probe);
        } catch (const ParseFailure& f) {
            if (f.column == line.peek().column) throw;
        }
        throw;
    }
}

/// Whether a comment is open at the end of this beginning of a line.
bool endsInComment(std::string_view front) {
    if (front.starts_with('!')) return true;   // as in a zoo.cfg
    const std::string probe = std::string(front) + '\xff';
    try {
        for (std::string_view rest = probe; !rest.empty();) script::takeLine(rest);
        return true;
    } catch (const ParseFailure& f) {
        return !(f.message == Phrase(say::isNotUtf8)) && front.find('#') != front.npos;
    }
}

/// Whatever was found first: where a file is no UTF-8 text outside its comments, that is what is wrong with it.
std::optional<ScriptError> encodingProblem(std::string_view text, const std::string& file) {
    int line = 1, column = 1;
    if (script::isWordProcessor(text)) return ScriptError{file, line, column, say::fileIsNotPlainText};
    bool good = true;
    for (std::size_t at = 0, start = 0; good && at < text.size();) {
        std::size_t n = utf8Length(text.substr(at));
        if (n == 0 && endsInComment(text.substr(start, at - start))) n = std::min(text.find_first_of("\r\n", at), text.size()) - at;
        good = n > 0 && text[at] != '\0';   // UTF-16 has zeros, and perhaps no byte order mark
        const bool ends = good && (text[at] == '\n' || (text[at] == '\r' && !text.substr(at + 1).starts_with('\n')));
        if (ends) ++line;
        if (good) column = ends ? 1 : column + 1;
        at += n;
        if (ends) start = at;
    }
    if (good) return std::nullopt;
    return ScriptError{file, line, column, say::fileIsNotUtf8};
}

/// Nothing may happen after a comparison, or it would seem to be about that moment.
void checkComparisonsAreLast(const Script& script) {
    if (script.comparisons.empty()) return;
    const BranchComparison& first = script.comparisons.front();
    for (const Statement& s : script.statements)
        if (s.line > first.line && !textOf(s) && !isRemark(s)) throw ParseFailure{first.column, say::comparisonEndsBranch, first.line};
}

std::vector<const script::ZooLine*> propertiesOf(const script::BranchLines& branch) {
    std::vector<const script::ZooLine*> properties;
    for (const script::SourceLine& line : branch.lines)
        if (line.property) properties.push_back(line.property);
    return properties;
}

/// For Setup::lines: "server." for all of them.
std::string stemOf(const std::string& word) { return word.substr(0, std::min(word.find('.'), word.size()) + 1); }

/// It is looked at only after a line has failed, so a caption may still quote such a command.
bool isForShell(std::string_view whole, int lineNumber) {
    const std::vector<std::string_view> lines = splitAt('\n', whole);
    if (lineNumber < 1 || lineNumber > std::ssize(lines)) return false;
    const std::string line = lowered(lines[static_cast<std::size_t>(lineNumber - 1)]);
    const std::string front = line.substr(0, line.find_first_of("\"#"));
    const bool pipesToNc = front.find("echo ") != front.npos && line.find("nc ", line.find('|')) != line.npos;
    return pipesToNc || front.find("zkserver") != front.npos;
}

/// Throws ParseFailure with its line.
Script parseBranch(const script::BranchLines& branch, bool isWholeZooCfg, std::set<std::string> names, const std::string& file, const Scenario& usual) {
    Script script;
    script.scenario = usual;
    script.file = file;
    script.branch = branch.name;
    names.erase(branch.name);
    script::Setup setup;
    int number = 0;
    std::set<std::string> seen;
    const std::vector<const script::ZooLine*> properties = propertiesOf(branch);
    try {
        script::ZooCfg zooCfg(properties, isWholeZooCfg, script, setup);
        const bool waitsForServersLine = !properties.empty() && std::ranges::any_of(branch.lines, script::isServersLine);
        if (!waitsForServersLine) zooCfg.applyServers(false);
        for (script::SourceLine source : branch.lines) {
            number = source.number;
            if (const script::ZooLine* property = source.property) {
                if (!script.statements.empty()) throw ParseFailure{1, say::setupBeforeCommands};
                const bool isNew = !zooCfg.apply(*property) || isWholeZooCfg || !property->setting || seen.insert(lowered(property->key)).second;
                if (!isNew) throw ParseFailure{property->keyColumn, say::lineStandsAlready(property->name())};
                setup.lines[stemOf(property->key)] = number;
                continue;
            }
            LineReader line(script::takeLine(source.text), script.scenario);
            const Once once(line);
            const bool isServers = line.isWord("servers");
            if (isServers && !usual.ensemble.members.empty() && !setup.lines.contains("servers")) script.scenario.ensemble.members.clear();
            const std::string word = line.peek(line.isWord("set") ? 1 : 0).text;
            if (parseSetup(line, script.scenario, setup)) {
                line.expectEnd();
                once.check(seen);
                setup.lines[stemOf(word)] = number;
                if (!setup.warnings.empty() && setup.warnings.back().line == 0) setup.warnings.back().line = number;
                if (!script.statements.empty()) throw ParseFailure{1, say::setupBeforeCommands};
                if (isServers && waitsForServersLine) zooCfg.applyServers(true);
                continue;
            }
            if (script.statements.empty()) beginCommands(line, script.scenario, setup);
            if (setup.version == 0 && (script.statements.size() + script.comparisons.size()) * (names.size() + 1) >= kMostStatements) throw ParseFailure{1, say::mostCommands};
            if (script::isComparison(line)) script.comparisons.emplace_back(script::parseComparison(line, names)).line = number;
            else parseOne(line, number, script.statements);
        }
        number = branch.end;
        if (script.statements.empty() && setup.lines.empty() && script.file.ends_with(".cfg")) throw ParseFailure{1, say::zooCfgIsEmpty};
        if (script.statements.empty()) script::finishSetup(script.scenario, setup);
        zooCfg.checkWhole();
        checkComparisonsAreLast(script);
        if (versionOf(setup, script.statements) == 0) {   // a saved run may have left its lesson anywhere
            script::checkChallengeLines(script);
            script::checkQuestions(script.statements);
        }
    } catch (const ParseFailure& f) {
        const int line = f.line > 0 ? f.line : number;
        const bool isShared = !branch.name.empty() && line < branch.end;
        // A key that is set twice may be why a line that the user sees does not count.
        const auto repeat = std::ranges::find_if(setup.warnings, [](const ParseFailure& warning) { return warning.message.id == PhraseId::settingIsRepeated; });
        const Phrase message = script.scenario.ensemble.myIds.in(repeat == setup.warnings.end() ? f.message : say::mayFollowFrom(f.message, repeat->message));
        throw ParseFailure{f.column, isShared ? say::inBranch(message, nameOf(Token{Token::Kind::Word, branch.name})) : message, line};
    }
    script.title = setup.title;
    for (ParseFailure& f : setup.warnings) script.warnings.push_back({file, f.line, f.column, script.scenario.ensemble.myIds.in(std::move(f.message))});
    script.version = versionOf(setup, script.statements);
    // The first releases had the holes of 3.8's recovery where nothing else was said.
    if (script.version == 1 && !setup.curedRecovery) script.scenario.ensemble.variants.setCuredRecovery(false);
    return script;
}

/// Those of all branches in the first, by line, and each once.
void gatherWarnings(Script& first) {
    std::vector<ScriptError>& all = first.warnings;
    for (Script& other : first.others)
        for (ScriptError& warning : std::exchange(other.warnings, {})) all.push_back(std::move(warning));
    std::ranges::stable_sort(all, {}, &ScriptError::line);
    std::set<std::string> told;
    std::erase_if(all, [&told](const ScriptError& warning) { return !told.insert(warning.text()).second; });
}

}  // namespace

Phrase ScriptError::phrase() const {
    std::string place = file;
    const auto add = [&](const std::string& part) { place += (place.empty() ? "" : ":") + part; };
    if (line > 0) add(std::to_string(line));
    if (column > 0) add((line > 0 ? "" : "column ") + std::to_string(column));
    return place.empty() ? message : say::at(place, message);
}

std::variant<Script, ScriptError> parseScript(std::string_view bytes, const std::string& file) { return parseScript(bytes, file, {}); }

std::variant<Script, ScriptError> parseScript(std::string_view bytes, const std::string& file, const Scenario& usual, const FileReader& readFile, int firstLine) {
    const std::string_view whole = script::withoutPadding(bytes);
    try {
        const script::FileLines lines(whole, file, readFile, firstLine);
        const std::vector<script::BranchLines>& branches = lines.branches();
        std::set<std::string> names;
        for (const script::BranchLines& branch : branches) names.insert(branch.name);
        Script first = parseBranch(branches.front(), lines.isWholeZooCfg(), names, file, usual);
        for (std::size_t i = 1; i < branches.size(); ++i) first.others.push_back(parseBranch(branches[i], false, names, file, usual));
        for (const ParseFailure& f : lines.warnings()) first.warnings.push_back({file, f.line, f.column, f.message});
        if (lines.isWholeZooCfg() && script::isYaml(whole, file)) first.warnings.push_back({file, 0, 0, say::fileIsYaml});
        gatherWarnings(first);
        first.portableText = lines.portableText(first);
        return first;
    } catch (const ParseFailure& f) {
        if (script::isYaml(whole, file)) return ScriptError{file, 0, 0, say::fileIsYaml};
        if (isForShell(whole, f.line - firstLine + 1)) return ScriptError{file, f.line, 1, say::shellLineInFile};
        // A zoo.cfg may be in any encoding that keeps ASCII.
        std::optional<ScriptError> badBytes = script::isWholeZooCfg(whole, file) ? std::nullopt : encodingProblem(whole, file);
        if (badBytes && badBytes->line > 0) badBytes->line += firstLine - 1;
        return badBytes.value_or(ScriptError{file, f.line, f.column, f.message});
    }
}

std::vector<Script> branchesOf(Script script) {
    std::vector<Script> all = std::exchange(script.others, {});
    all.insert(all.begin(), std::move(script));
    return all;
}

std::variant<std::vector<Statement>, ScriptError> parseTyped(std::string_view text, const Scenario& scenario) {
    try {
        std::string_view rest = text;
        LineReader line(script::takeLine(rest), scenario);
        if (!rest.empty()) throw ParseFailure{1, say::oneLineOnly};
        if (line.atEnd()) line.failExpected(say::aCommand);
        if (script::isSetupLine(line)) throw ParseFailure{1, say::setupInFile};
        if (line.isWord("branch")) throw ParseFailure{1, say::branchInFile};
        if (line.isWord("at")) throw ParseFailure{1, say::atInFile};
        std::vector<Statement> statements;
        const Token first = line.peek();
        parseOne(line, 1, statements);
        if (std::holds_alternative<Cue>(statements.front().what)) throw ParseFailure{1, say::worksInFile(nameOf(first))};
        return statements;
    } catch (const ParseFailure& f) {
        return ScriptError{{}, 0, f.column, scenario.ensemble.myIds.in(f.message)};
    }
}

std::variant<Statement, ScriptError> parseLine(std::string_view text, const Scenario& scenario) {
    auto parsed = parseTyped(text, scenario);
    if (auto* error = std::get_if<ScriptError>(&parsed)) return std::move(*error);
    auto& statements = std::get<std::vector<Statement>>(parsed);
    if (statements.size() != 1) return ScriptError{{}, 0, 1, say::oneLineOnly};
    return std::move(statements.front());
}

std::optional<Command> parseCommand(std::string_view line, const Scenario& scenario) {
    const auto parsed = parseLine(line, scenario);
    const auto* statement = std::get_if<Statement>(&parsed);
    const auto* command = statement ? std::get_if<Command>(&statement->what) : nullptr;
    return command ? std::optional(*command) : std::nullopt;
}

std::string typedPath(std::string_view typed) {
    try {
        std::string_view rest = typed;
        const std::vector<Token> tokens = script::takeLine(rest);
        if (tokens.size() == 2 && rest.empty()) return tokens.front().text;
    } catch (const ParseFailure&) {   // whoever looks at the path says what is wrong with it
    }
    return std::string(typed);
}

}  // namespace zab
