// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of a zoo.cfg. Its list of servers is read in zoo_members.cpp.
#include "engine/script/language/zoo_cfg.h"

#include "engine/core/base/split.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab::script {
namespace {

using Use = ZooSetting::Use;

/// The key that a line without effect was probably meant to have; empty if there is none.
std::string_view intendedKey(const ZooLine& line) {
    if (line.setting) return line.setting->byDefault;
    constexpr std::string_view kJvmPrefix = "zookeeper.";
    const std::string_view key =
        std::string_view(line.key).substr(line.key.starts_with(kJvmPrefix) ? kJvmPrefix.size() : 0);
    const ZooSetting* meant = findZooSetting(key);
    return meant && !meant->key.ends_with('*') && meant->use != Use::JvmOnly ? meant->key : std::string_view();
}

/// Applies a key and its value as the matching setup line of the .lab language, so that both have the same limits.
void applyAsSetupLine(std::vector<Token> tokens, Scenario& scenario, Setup& setup) {
    LineReader line(std::move(tokens), scenario);
    parseSetup(line, scenario, setup);
    line.expectEnd();
}

std::vector<Token> setupTokens(const ZooSetting& setting, std::string value, int column) {
    const Token::Kind kind = setting.type == ZooSetting::Type::Text ? Token::Kind::String : Token::Kind::Word;
    return {{Token::Kind::Word, std::string(setting.key), 1},
            {kind, std::move(value), column},
            {Token::Kind::End, {}, column}};
}

/// What ZooKeeper does with a value that it does not read as it was meant.
Phrase problemOfValue(const ZooLine& line) {
    const ZooSetting& setting = *line.setting;
    const Phrase value = nameOf({Token::Kind::Word, std::string(javaTrimmed(line.value))});
    if (setting.type == ZooSetting::Type::Text) return say::settingKeepsText(line.name());
    if (setting.isLoose()) return say::settingFallsBack(value, setting.key, setting.fallback());
    if (line.hasComment()) return say::zooKeeperWouldRefuse(say::commentIsInValue);
    return say::zooKeeperWouldRefuse(say::valueIsInvalid(value, setting.key));
}

bool givesClientPort(const ZooLine* line) {
    if (!line->is("server.*")) return line->is("clientPort") || line->is("secureClientPort");
    const std::string value = line->bareValue();
    return value.find(';') != std::string::npos && !value.ends_with(';');
}

}  // namespace

ZooCfg::ZooCfg(const std::vector<const ZooLine*>& lines, bool isWhole, Script& script, Setup& setup)
    : m_isWhole(isWhole), m_script(script), m_setup(setup) {
    const auto keyOf = [isWhole](const ZooLine* line) { return isWhole ? line->key : lowered(line->key); };
    for (const ZooLine* line : lines) m_last[keyOf(line)] = line;
    for (const ZooLine* line : lines) {
        const ZooLine* last = m_last.at(keyOf(line));
        if (last == line && line->setting) m_firstOfRow.emplace(line->setting->key, line);
        if (last == line) m_lines.push_back(line);
        else if (javaTrimmed(last->value) != javaTrimmed(line->value))
            warn(*line, line->keyColumn,
                 say::settingIsRepeated(line->name(), last->dynamicLine > 0 ? last->dynamicLine : last->line));
        if (line->hasBadEscape) warn(*line, line->keyColumn, say::zooKeeperWouldRefuse(say::badUnicodeEscape));
        if (line->isCut) warn(*line, line->keyColumn, say::backslashJoinsLines);
    }
    m_isOfMachine = isWhole || find("dataDir") || find("clientPort") || find("secureClientPort");
}

const ZooLine* ZooCfg::find(std::string_view row) const {
    const auto found = m_firstOfRow.find(row);
    return found == m_firstOfRow.end() ? nullptr : found->second;
}

void ZooCfg::warn(const ZooLine& line, int column, Phrase what) {
    m_setup.warnings.push_back(line.remark(column, std::move(what)));
}

void ZooCfg::applyServers(bool afterServersLine) {
    EnsembleConfig& ensemble = m_script.scenario.ensemble;
    if (find("server.*")) {
        applyServerLines(afterServersLine);
    } else if (m_isOfMachine && !afterServersLine && (m_isWhole || (ensemble.members.empty() && !find("group.*")))) {
        ensemble.members = {{ServerId{1}}};
        m_script.isStandaloneByDefault = true;
    } else if (m_isOfMachine && !afterServersLine && !ensemble.members.empty()) {
        warn(*m_lines.front(), 1, say::optionsDecideServers);
    }
    if (m_isWhole || m_script.isStandaloneByDefault)
        ensemble.tickTime = msec(parseNumber(findZooSetting("tickTime")->byDefault).value_or(0));
    applyGroups();
    for (const ZooLine* line : m_lines)
        if (line->is("weight.*")) applyWeight(*line);
}

bool ZooCfg::apply(const ZooLine& line) {
    if (m_last.at(m_isWhole ? line.key : lowered(line.key)) != &line) return false;
    const ZooSetting* setting = line.setting;
    if (!setting || (m_isWhole && setting->use == Use::LabOnly)) {
        const std::string_view meant = intendedKey(line);
        warn(line, line.keyColumn,
             meant.empty() ? say::settingUnknown(line.name()) : say::settingMisspelled(line.name(), meant));
        return true;
    }
    if (setting->use == Use::JvmOnly && m_isOfMachine)
        warn(line, line.keyColumn,
             m_isWhole ? say::settingIsJvmOnly(setting->key) : say::settingCountsOnlyHere(setting->key));
    if (setting->use == Use::JvmOnly && m_isWhole) return true;

    const std::optional<std::string> plain = setting->plainValue(javaTrimmed(line.value));
    if (!plain && (line.hasEquals || m_isOfMachine) && setting->use != Use::LabOnly && !setting->isList())
        warn(line, line.valueColumn, problemOfValue(line));
    if (setting->isSetupLine()) {
        applySetting(line);
    } else if (setting->use == Use::Serve || setting->use == Use::NotSimulated) {
        std::string value = plain.value_or(setting->isLoose() ? std::string(setting->fallback()) : line.bareValue());
        if (line.is("maxClientCnxns") && javaLong(value).value_or(0) < 0) value = "0";  // both mean no limit
        if (line.is("forceSync") && value != "yes" && value != "no") {
            warn(line, line.valueColumn,
                 say::settingFallsBack(nameOf({Token::Kind::Word, value}), setting->key, "yes"));
            value = "yes";
        }
        const bool differs = !sameWord(value, setting->byDefault);
        if (setting->use == Use::Serve) m_script.serveSettings[std::string(setting->key)] = value;
        if (setting->use == Use::Serve && differs && !setting->byDefault.empty())
            warn(line, line.keyColumn, say::settingIsForServe(setting->key));
        if (setting->use == Use::NotSimulated && differs)
            warn(line, line.keyColumn, say::settingNotSimulated(setting->key));
    }
    return true;
}

void ZooCfg::applySetting(const ZooLine& line) {
    const ZooSetting& setting = *line.setting;
    std::optional<std::string> value = setting.plainValue(javaTrimmed(line.value));
    if (!value && m_isWhole && setting.isLoose()) value = setting.fallback();
    if (!value && m_isWhole && setting.type == ZooSetting::Type::Text) value = javaTrimmed(line.value);
    if (!value) value = setting.plainValue(line.bareValue());
    if (value == "0" && m_isWhole && (line.is("initLimit") || line.is("syncLimit"))) return;  // ZooKeeper's "not set"
    // People write Integer.MAX_VALUE for "no limit", which is more than the longest time of a run.
    if (constexpr std::int64_t kLongestMs = kLongestTime.us / 1000;
        value && line.is("maxSessionTimeout") && javaLong(*value) > kLongestMs)
        value = std::to_string(kLongestMs);
    try {
        // A value that ZooKeeper refuses may still be clear: "2s", "yes", or text in quotes.
        std::string_view source = line.source;
        applyAsSetupLine(value ? setupTokens(setting, *value, line.valueColumn) : takeLine(source), m_script.scenario,
                         m_setup);
    } catch (const ParseFailure& f) {
        if (!value && m_isWhole) throw line.remark(line.valueColumn, problemOfValue(line));
        if (!value || !setting.isLoose() || !m_isOfMachine) throw line.remark(f.column, f.message);
        warn(line, f.column, say::valueNotSimulated(f.message));
    }
}

void ZooCfg::checkWhole() {
    const EnsembleConfig& ensemble = m_script.scenario.ensemble;
    const auto refuses = [this](const ZooLine* line, Phrase why) {
        warn(*line, 1, say::zooKeeperWouldRefuse(std::move(why)));
    };
    const ZooLine* servers = find("server.*");
    if (servers && ensemble.standaloneEnabled && ensemble.voterCount() == 1 && ensemble.serverCount() > 1)
        refuses(servers, say::observersNeedVoters);
    if (servers && ensemble.extendedTypes && ensemble.myIds.of(ensemble.members.back().id) > 254)
        refuses(servers, say::idTooLargeForTtl);
    if (const ZooLine* dynamic = find("dynamicConfigFile");
        dynamic && !m_script.isStandaloneByDefault && (!servers || servers->dynamicLine == 0))
        refuses(dynamic, say::serversInTwoPlaces);
    if (!m_isWhole) return;
    if (!find("dataDir")) refuses(m_lines.front(), say::settingIsMissing("dataDir"));
    if (const ZooLine* line = find("standaloneEnabled"); line && !servers && !ensemble.standaloneEnabled)
        refuses(line, say::settingIsMissing("server.1"));
    for (const std::string_view key : {"initLimit", "syncLimit"}) {
        const ZooLine* limit = find(key);
        if (servers && !ensemble.standalone() && (!limit || javaLong(javaTrimmed(limit->value)) == 0))
            refuses(m_lines.front(), say::settingIsMissing(key));
    }
    // ZooKeeper starts without a client port, but then it takes no clients.
    if (std::ranges::none_of(m_lines, givesClientPort)) warn(*m_lines.front(), 1, say::settingIsMissing("clientPort"));
}

Phrase applySetOption(const ZooSetting& setting, std::string_view value, Scenario& scenario) {
    std::optional<std::string> plain = setting.plainValue(value);
    if (const auto hex = value.starts_with("0x") ? wholeNumber(value.substr(2), 16) : std::nullopt)
        plain = std::to_string(*hex);
    if (setting.type == ZooSetting::Type::Text) plain = value;
    try {
        Setup setup;
        const std::string line = std::string(setting.key) + " " + std::string(value);
        std::string_view rest = line;
        applyAsSetupLine(plain ? setupTokens(setting, *plain, 1) : takeLine(rest), scenario, setup);
        return rest.empty() || plain ? Phrase() : say::oneLineOnly;
    } catch (const ParseFailure& f) {
        return f.message;
    }
}

}  // namespace zab::script
