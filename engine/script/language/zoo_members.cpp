// SPDX-License-Identifier: GPL-3.0-or-later
// The lines server.N, group.N and weight.N of a zoo.cfg (QuorumMaj, QuorumHierarchical, QuorumPeer.QuorumServer).
#include "engine/core/base/split.h"
#include "engine/script/language/words.h"
#include "engine/script/language/zoo_cfg.h"

#include <algorithm>

namespace zab::script {
namespace {

/// Java's String.split drops empty parts at the end.
std::vector<std::string_view> javaSplit(char separator, std::string_view text) {
    std::vector<std::string_view> parts = splitAt(separator, text);
    while (parts.size() > 1 && parts.back().empty()) parts.pop_back();
    return parts;
}

/// The host and what follows it. The colons in "[::1]" separate nothing.
std::vector<std::string_view> partsOfAddress(std::string_view address) {
    if (!address.starts_with('[')) return javaSplit(':', address);
    const std::size_t close = address.find(']');
    if (close == std::string_view::npos || close + 2 >= address.size()) return {address};
    std::vector<std::string_view> parts = javaSplit(':', address.substr(close + 2));
    parts.insert(parts.begin(), address.substr(0, close + 1));
    return parts;
}

bool isPort(std::string_view text) {
    const std::int64_t port = javaLong(text).value_or(-1);
    return port >= 0 && port <= UINT16_MAX;
}

/// Of "zk4:2888:3888:observer|[::1]:2888:3888;2181"; nothing where ZooKeeper refuses the line.
std::optional<bool> namesObserver(std::string_view value) {
    const std::vector<std::string_view> halves = javaSplit(';', value), forClients = partsOfAddress(halves.back());
    if (halves.size() > 2 || (halves.size() == 2 && (forClients.size() > 2 || !isPort(forClients.back())))) return {};
    std::string role;
    for (const std::string_view address : javaSplit('|', halves.front())) {
        const std::vector<std::string_view> parts = partsOfAddress(address);
        if (parts.size() < 3 || parts.size() > 4 || !isPort(parts[1]) || !isPort(parts[2])) return {};
        if (parts.size() == 3) continue;
        const std::string named = lowered(javaTrimmed(parts[3]));
        if ((named != "observer" && named != "participant") || (!role.empty() && role != named)) return {};
        role = named;
    }
    return role == "observer";
}

bool hasOnePortTwice(std::string_view value) {
    return namesObserver(value).has_value() &&
           std::ranges::any_of(javaSplit('|', javaSplit(';', value).front()), [](std::string_view address) {
               const std::vector<std::string_view> parts = partsOfAddress(address);
               return javaLong(parts[1]) == javaLong(parts[2]);
           });
}

using PortOwners = std::map<std::pair<std::string, std::int64_t>, const ZooLine*>;

/// Enters the quorum and election ports of a valid server line. Returns a warning if another server has one of them.
Phrase claimPorts(const ZooLine& line, std::string_view value, PortOwners& owners) {
    Phrase conflict;
    for (const std::string_view address : javaSplit('|', javaSplit(';', value).front())) {
        const std::vector<std::string_view> parts = partsOfAddress(address);
        const std::string host = sameWord(parts[0], "localhost") ? "127.0.0.1" : lowered(parts[0]);
        for (const std::string_view port : {parts[1], parts[2]}) {
            const ZooLine* owner = owners.try_emplace({host, javaLong(port).value_or(0)}, &line).first->second;
            if (owner != &line && conflict.empty())
                conflict = say::portIsShared(owner->name(), port, nameOf({Token::Kind::Word, std::string(parts[0])}));
        }
    }
    return conflict;
}

[[noreturn]] void failExpectedIn(const ZooLine& line, int column, const Phrase& what, std::string_view found) {
    throw line.remark(column, say::expectedFound(what, nameOf({Token::Kind::Word, std::string(found)})));
}

std::int64_t numberInKey(const ZooLine& line, const Phrase& what) {
    const std::optional<std::int64_t> number = javaLong(std::string_view(line.key).substr(line.key.find('.') + 1));
    if (!number) failExpectedIn(line, line.keyColumn, what, line.key);
    return *number;
}

void growTo(EnsembleConfig& ensemble, int servers) {
    while (ensemble.serverCount() < servers) ensemble.members.push_back({ServerId{ensemble.serverCount() + 1}});
}

}  // namespace

MemberConfig* ZooCfg::memberWithId(std::int64_t id) {
    EnsembleConfig& ensemble = m_script.scenario.ensemble;
    const ServerId server = ensemble.myIds.find(id);
    if (!m_isWhole && !find("server.*")) growTo(ensemble, server.value);  // in a .lab file its groups may be all it has
    return ensemble.has(server) ? &ensemble.members[static_cast<std::size_t>(server.value - 1)] : nullptr;
}

std::string ZooCfg::memberValue(const ZooLine& line) {
    const auto isPlain = [](char c) { return c > ' ' && c != '#'; };
    if (std::ranges::all_of(line.value, isPlain)) return line.value;
    std::string value = line.bareValue();
    std::erase(value, ' ');
    Phrase why = say::valueIsInvalid(nameOf({Token::Kind::Word, line.value}), line.name());
    if (line.hasComment()) why = say::commentIsInValue;
    else if (javaTrimmed(line.value) == value) why = say::spaceIsInValue;
    const bool isOnlyHost = line.is("server.*") && namesObserver(line.value).has_value();
    if (!isOnlyHost) warn(line, line.valueColumn, say::zooKeeperWouldRefuse(std::move(why)));
    return isOnlyHost ? line.value : value;
}

void ZooCfg::applyServerLines(bool afterServersLine) {
    std::map<std::int64_t, bool> observes;
    PortOwners owners;
    for (const ZooLine* line : m_lines) {
        if (!line->is("server.*")) continue;
        const std::int64_t id = numberInKey(*line, say::aServerId);
        if (id == kNoMyId) failExpectedIn(*line, line->keyColumn, say::aServerId, line->key);
        const std::string value = memberValue(*line);
        const std::optional<bool> observer = namesObserver(value);
        if (hasOnePortTwice(value)) throw line->remark(line->valueColumn, say::portsMustDiffer);
        if (!observer) throw line->remark(line->valueColumn, say::badServerLine);
        if (javaSplit('|', javaSplit(';', value).front()).size() > 1)
            warn(*line, line->valueColumn, say::needsMultiAddress);
        if (Phrase conflict = claimPorts(*line, value, owners); !conflict.empty())
            warn(*line, line->valueColumn, std::move(conflict));
        observes[id] = *observer;
        if (std::ssize(observes) > kMaxServers) throw line->remark(line->keyColumn, say::tooManyServers(kMaxServers));
    }
    std::vector<std::int64_t> ids;
    ids.reserve(observes.size());
    for (const auto& [id, observer] : observes) ids.push_back(id);
    const MyIds myIds(ids);

    EnsembleConfig& ensemble = m_script.scenario.ensemble;
    if (myIds != ensemble.myIds || ensemble.members.size() > ids.size()) {
        if (afterServersLine) throw find("server.*")->remark(1, say::serversLineDiffers);
        ensemble.members.clear();
    }
    ensemble.myIds = myIds;
    growTo(ensemble, static_cast<int>(ids.size()));
    for (MemberConfig& member : ensemble.members) member.observer = member.observer || observes.at(myIds.of(member.id));
}

void ZooCfg::applyGroups() {
    std::map<std::int64_t, std::vector<const ZooLine*>> groups;
    for (const ZooLine* line : m_lines)
        if (line->is("group.*")) groups[numberInKey(*line, say::aGroup)].push_back(line);
    // Only the grouping matters, so numbers that the .lab language cannot write are replaced.
    const bool keepsNumbers = groups.empty() || (groups.begin()->first >= 1 && groups.rbegin()->first <= kMaxServers);
    int count = 0;
    for (const auto& [number, lines] : groups) {
        const int group = keepsNumbers ? static_cast<int>(number) : ++count;
        for (const ZooLine* line : lines) {
            const std::string value = memberValue(*line);
            for (const std::string_view id : javaSplit(':', value)) {
                const std::optional<std::int64_t> myId = javaLong(id);
                if (!myId) failExpectedIn(*line, line->valueColumn, say::aServerId, id);
                MemberConfig* member = memberWithId(*myId);
                if (!member) throw line->remark(line->valueColumn, say::serverHasNoLine(*myId));
                if (member->group != 0) throw line->remark(line->keyColumn, say::isInGroupAlready(member->id));
                member->group = group;
            }
        }
    }
}

void ZooCfg::applyWeight(const ZooLine& line) {
    MemberConfig* member = memberWithId(numberInKey(line, say::aServerId));
    const std::string value = memberValue(line);
    const std::int64_t weight = javaLong(value).value_or(-1);
    if (weight < 0 || weight > kMostWeight) failExpectedIn(line, line.valueColumn, say::fromTo(0, kMostWeight), value);
    if (!find("group.*") && m_isWhole)
        warn(line, line.keyColumn, say::zooKeeperWouldRefuse(say::settingIsMissing("group.1")));
    if (!member || (member->observer && (member->group == 0 || weight == 0))) {
        if (member) member->group = 0;  // without weight an observer does not count in its group
        return warn(line, line.keyColumn, say::weightOfNoVoter(line.name()));
    }
    member->weight = static_cast<int>(weight);
}

}  // namespace zab::script
