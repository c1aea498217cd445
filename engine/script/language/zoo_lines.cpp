// SPDX-License-Identifier: GPL-3.0-or-later
// Which lines of a file are those of a zoo.cfg.
#include "engine/core/base/spelling.h"
#include "engine/core/base/utf8.h"
#include "engine/script/language/branch_lines.h"
#include "engine/script/language/words.h"
#include "engine/script/language/zoo_cfg.h"

#include <algorithm>

namespace zab::script {
namespace {

/// The first token of the first line; nothing if the .lab lexer cannot read that line.
std::optional<Token> firstTokenOf(std::string_view text) {
    try {
        return takeLine(text).front();
    } catch (const ParseFailure&) {
        return std::nullopt;
    }
}

const ZooSetting* settingNamed(std::string_view key, bool hasEquals) {
    // Without '=' it is the version of a saved run, not that of a list of servers.
    return sameWord(key, "version") && !hasEquals ? nullptr : findZooSetting(key);
}

/// Asks the parser itself, so that there is no second list of its words.
bool isWordOfLanguage(Token word) {
    static const Scenario kNoServers;
    if (word.kind != Token::Kind::Word || settingNamed(word.text, word.isKey)) return false;
    word.isKey = false;
    LineReader line({std::move(word), Token()}, kNoServers);
    if (isSetupLine(line) || !line.acceptOneOf({"at", "branch", "future", "end"}).empty()) return true;
    try {
        parseStatement(line);
    } catch (const ParseFailure& f) {
        return std::ranges::count(f.message.parts, Phrase(say::aCommandSuchAs)) == 0;
    }
    return true;
}

bool beginsLabLine(const JavaProperty& property) {
    std::optional<Token> first = firstTokenOf(property.source);
    if (!first) first = firstTokenOf(property.key);
    return first && isWordOfLanguage(*first);
}

ZooLine zooLineOf(JavaProperty property) {
    ZooLine line{std::move(property)};
    line.key = std::string(javaTrimmed(line.key));
    line.setting = findZooSetting(line.key);
    return line;
}

/// In a .lab file "dataDir=C:\zk\" must not swallow the line after it.
bool isLineOfItsOwn(std::string_view text) {
    int line = 0;
    const std::optional<JavaProperty> next = takeProperty(text, line, [](std::string_view) { return false; });
    if (!next) return false;
    const std::optional<Token> first = firstTokenOf(next->source);
    return findZooSetting(first ? first->text : next->key) != nullptr || beginsLabLine(*next);
}

/// A line that only the .lab lexer reads as a setting: with a line number in front, or in full-width symbols.
ZooLine takeSlideLine(std::string_view& text, int& line) {
    const std::string_view whole = text;
    const std::vector<Token> tokens = takeLine(text);
    ZooLine taken =
        zooLineOf({.key = tokens[0].text, .value = {}, .source = whole.substr(0, whole.size() - text.size())});
    for (std::size_t i = 1; i + 1 < tokens.size(); ++i) taken.value.append(i > 1 ? " " : "").append(tokens[i].text);
    if (!taken.setting->isSetupLine()) std::erase(taken.value, '\\');  // Java writes "\:"
    taken.line = line++;
    taken.keyColumn = tokens[0].column;
    taken.valueColumn = tokens[1].column;
    return taken;
}

}  // namespace

Phrase ZooLine::name() const { return nameOf({Token::Kind::Word, key}); }

std::string ZooLine::bareValue() const {
    std::string bare;
    for (std::string_view rest = value; !rest.empty();) {
        const std::size_t length = utf8Length(rest);
        const char plain = length > 0 ? plainForm(utf8Character(rest, length)) : '\0';
        if (plain == '#') break;
        const std::string_view character = rest.substr(0, std::max<std::size_t>(length, 1));
        if (plain != kUnseen) bare += plain != '\0' ? std::string_view(&plain, 1) : character;
        rest.remove_prefix(character.size());
    }
    return std::string(javaTrimmed(bare));
}

bool ZooLine::hasComment() const {
    const std::string bare = bareValue();
    const auto isInBare = [&bare](const char* sign) { return bare.find(sign) != std::string::npos; };
    const bool hasNoteInBrackets = isInBare("(") && !isInBare("$(");
    return value.find('#') != std::string::npos || hasNoteInBrackets || isInBare(" //");
}

ParseFailure ZooLine::remark(int column, Phrase what) const {
    if (dynamicLine > 0) return {1, say::inDynamicFile(dynamicLine, std::move(what)), line};
    return {column, std::move(what), line};
}

bool isOfZooCfg(const Token& first) {
    const ZooSetting* setting = first.kind == Token::Kind::Word ? settingNamed(first.text, first.isKey) : nullptr;
    return setting != nullptr && !setting->isSetupLine();
}

bool isWholeZooCfg(std::string_view text, std::string_view file) {
    const std::string name = lowered(file);
    if (name.ends_with(".lab")) return false;
    bool isForServer = false;
    for (int line = 1; !text.empty();) {
        const std::optional<JavaProperty> property = takeProperty(text, line);
        if (!property) continue;
        const ZooSetting* setting = settingNamed(property->key, property->hasEquals);
        if (!setting && beginsLabLine(*property)) return false;
        if (!setting || !setting->isSpelled(property->key)) continue;
        // A file with nothing but settings may be meant to adjust the ensemble of zab serve.
        constexpr std::string_view kOfServer[] = {"dataDir", "clientPort", "dynamicConfigFile", "server.*"};
        isForServer = isForServer || name.ends_with(".cfg") || std::ranges::count(kOfServer, setting->key) > 0;
    }
    return isForServer;
}

bool isYaml(std::string_view text, std::string_view file) {
    const std::string name = lowered(file);
    if (name.ends_with(".lab")) return false;
    const auto hasLine = [text](const std::string& start) {
        return text.starts_with(start) || text.find('\n' + start) != std::string_view::npos;
    };
    return name.ends_with(".yml") || name.ends_with(".yaml") || hasLine("services:") || hasLine("apiVersion:");
}

std::vector<ZooLine> readWholeZooCfg(std::string_view text) {
    std::vector<ZooLine> lines;
    for (JavaProperty& property : readProperties(text)) {
        ZooLine& line = lines.emplace_back(zooLineOf(std::move(property)));
        if (line.setting && !line.setting->isSpelled(line.key)) line.setting = nullptr;
    }
    return lines;
}

bool mayBePasted(const Token& first) {
    if (first.kind != Token::Kind::Word) return false;
    return first.isKey || first.text.find_first_of("!\\=") != std::string::npos ||
           findZooSetting(first.text) != nullptr;
}

bool takePastedLine(std::string_view& text, int& line, std::optional<ZooLine>& taken) {
    std::string_view afterLexer = text;
    std::optional<Token> first;
    try {
        first = takeLine(afterLexer).front();
    } catch (const ParseFailure&) {
        afterLexer = {};
    }
    const bool isSetting = first && first->kind == Token::Kind::Word && settingNamed(first->text, first->isKey);

    std::string_view rest = text;
    int next = line;
    bool isCut = false;
    const auto mayContinue = [&isCut](std::string_view after) { return !(isCut = isLineOfItsOwn(after)); };
    std::optional<JavaProperty> property = takeProperty(rest, next, mayContinue);
    if (!property && !javaTrimmed(text.substr(0, text.size() - rest.size())).starts_with('!')) return false;
    const bool isKnown = property && settingNamed(property->key, property->hasEquals);
    const bool endsEarlier = text.size() - afterLexer.size() < std::min(text.find_first_of("\r\n"), text.size());
    if (isSetting && (!isKnown || endsEarlier || !sameWord(property->key, first->text))) {
        taken = takeSlideLine(text, line);
        return true;
    }
    if (property && !isKnown && (!property->hasEquals || beginsLabLine(*property))) return false;
    if (property) taken.emplace(zooLineOf(std::move(*property))).isCut = isCut;
    text = rest;
    line = next;
    return true;
}

std::vector<ZooLine> readDynamicFile(const ZooLine& naming, std::string_view content,
                                     std::vector<ParseFailure>& warnings) {
    std::vector<ZooLine> lines;
    for (ZooLine& line : readWholeZooCfg(content)) {
        line.dynamicLine = line.line;
        line.line = naming.line;
        if (line.is("server.*") || line.is("group.*") || line.is("weight.*")) lines.push_back(std::move(line));
        else warnings.push_back(line.remark(1, say::zooKeeperWouldRefuse(say::notForDynamicFile(line.name()))));
    }
    if (std::ranges::none_of(lines, [](const ZooLine& line) { return line.is("server.*"); }))
        throw naming.remark(naming.valueColumn, say::dynamicFileListsNobody);
    return lines;
}

}  // namespace zab::script
