// SPDX-License-Identifier: GPL-3.0-or-later
// The lines of a pasted zoo.cfg that are no setting of the lab: they give the ensemble that ZooKeeper would run, or a refusal.
#include "engine/script/line_reader.h"
#include "engine/script/spelling.h"
#include "engine/script/words.h"

#include <algorithm>

namespace zab::script {
namespace {

/// How the keys begin that are about machines, ports, security and monitoring: nothing here has any. For peerType the list of servers counts.
constexpr std::string_view kOfMachines[] = {
    "datadir", "datalogdir", "clientport", "secureclientport", "client.", "maxclientcnxns", "maxcnxns", "quorumlistenonallips", "peertype",
    "dynamicconfigfile", "autopurge.", "admin.", "metricsprovider.", "4lw.", "ssl", "portunification", "authprovider.",
    "quorum.auth.", "quorum.cnxn.", "kerberos.", "jaasloginrenew", "requireclientauthscheme", "skipacl", "audit.", "servercnxnfactory",
    "electionportbindretry", "fsync.warningthresholdms", "jvm.pause.", "multiaddress.", "snapshot.compression."};

/// Keys of which the lab plays ZooKeeper's default and nothing else.
constexpr std::pair<std::string_view, std::string_view> kAsByDefault[] = {
    {"electionAlg", "3"},
    {"forceSync", "yes"},
    {"leaderServes", "yes"},
    {"syncEnabled", "true"},
    {"tcpKeepAlive", "false"},
    {"cnxTimeout", "5000"},
    {"localSessionsEnabled", "false"},
    {"localSessionsUpgradingEnabled", "false"},
    {"snapshot.trust.empty", "false"},
};

/// As Java splits, and without the backslashes that it writes into such a file.
std::vector<std::string> javaSplit(char sign, std::string_view text) {
    std::vector<std::string> parts(1);
    for (const char c : text) {
        if (c == sign) parts.emplace_back();
        else if (c != ' ' && c != '\\') parts.back() += c;
    }
    while (parts.size() > 1 && parts.back().empty()) parts.pop_back();
    return parts;
}

/// The colons of "[::1]" part nothing.
std::vector<std::string> partsOfAddress(std::string_view address) { return javaSplit(':', address.substr(address.find(']') + 1)); }

bool isPort(std::string_view text) { return parseNumber(text).value_or(65536) < 65536; }

/// Of "zk4:2888:3888:observer|[::1]:2888:3888;2181", as QuorumPeer.QuorumServer reads it; nothing where that refuses it.
std::optional<bool> namesObserver(const std::string& value) {
    const std::vector<std::string> halves = javaSplit(';', value), forClients = partsOfAddress(halves.back());
    if (halves.size() > 2 || (halves.size() == 2 && (forClients.size() > 2 || !isPort(forClients.back())))) return std::nullopt;
    std::string role;
    for (const std::string& address : javaSplit('|', halves.front())) {
        const std::vector<std::string> parts = partsOfAddress(address);
        if (parts.size() < 3 || parts.size() > 4 || !isPort(parts[1]) || !isPort(parts[2]) || parts[1] == parts[2]) return std::nullopt;
        if (parts.size() == 3) continue;
        if ((parts[3] != "observer" && parts[3] != "participant") || (!role.empty() && role != parts[3])) return std::nullopt;
        role = parts[3];
    }
    return role == "observer";
}

bool isOfMembers(std::string_view key) { return key.starts_with("server.") || key.starts_with("group.") || key.starts_with("weight."); }

/// "server.4=host:2888:3888:observer;2181", "group.1=1:2:3" and "weight.4=2", in any order.
void parseMembers(const LineReader& whole, Scenario& s, Setup& setup) {
    const std::string key = lowered(whole.peek().text), value = lowered(whole.peek(1).text);
    const auto within = [&](std::string_view text, int least, int most, const Phrase& what) {
        const std::int64_t n = parseNumber(text).value_or(-1);
        if (n < least || n > most) whole.failExpected(what);
        return static_cast<int>(n);
    };
    const auto server = [&](std::string_view text) -> MemberConfig& {
        const int id = within(text, 1, kMaxServers, say::aServer(say::fromTo("server.1", "server." + std::to_string(kMaxServers))));
        for (int i = s.ensemble.serverCount() + 1; i <= id; ++i) s.ensemble.members.push_back({ServerId{i}, false, 1, 0});
        return s.ensemble.members[static_cast<std::size_t>(id - 1)];
    };
    const std::string number = key.substr(key.find('.') + 1);
    if (key.starts_with("server.")) {
        MemberConfig& m = server(number);
        const std::optional<bool> observer = namesObserver(value);
        if (!observer) whole.fail(whole.peek(1), say::badServerLine);
        setup.listed.insert(m.id.value);
        m.observer = m.observer || *observer;
    } else if (key.starts_with("weight.")) {
        server(number).weight = within(value, 0, 1000, say::fromTo(key + "=0", key + "=1000"));
    } else {
        const int group = within(number, 1, kMaxServers, say::fromTo("group.1", "group." + std::to_string(kMaxServers)));
        for (const std::string& id : javaSplit(':', value)) {
            MemberConfig& m = server(id);
            if (m.group != 0) whole.fail(whole.peek(), say::isInGroupAlready(m.id));
            m.group = group;
        }
    }
}

}  // namespace

bool isOfZooCfg(const Token& first) {
    if (first.kind != Token::Kind::Word) return false;
    const std::string key = lowered(first.text);
    if (key == "version") return first.isKey;  // of the list of servers; without '=' that of a saved run
    return isOfMembers(key) || std::any_of(std::begin(kOfMachines), std::end(kOfMachines), [&](std::string_view name) { return key.starts_with(name); });
}

bool parseZooCfgLine(LineReader& line, Scenario& scenario, Setup& setup) {
    const Token first = line.peek();
    for (const auto& [key, value] : kAsByDefault) {
        if (!line.acceptWord(key)) continue;
        if (!line.acceptWord(value)) line.fail(first, say::playsOnlyDefault(key, value));
        return true;
    }
    if (!isOfZooCfg(first)) return false;
    if (isOfMembers(lowered(first.text))) parseMembers(line, scenario, setup);
    else setup.readOver[lowered(first.text)] = line.peek(1).text;
    while (!line.atEnd()) line.take();
    return true;
}

}  // namespace zab::script
