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
    "reconfigenabled", "dynamicconfigfile", "autopurge.", "admin.", "metricsprovider.", "4lw.", "ssl", "portunification", "authprovider.",
    "quorum.auth.", "quorum.cnxn.", "kerberos.", "jaasloginrenew", "requireclientauthscheme", "skipacl", "audit.", "servercnxnfactory",
    "electionportbindretry", "fsync.warningthresholdms", "jvm.pause.", "multiaddress.", "snapshot.compression.", "extendedtypesenabled"};

/// Keys of which the lab plays ZooKeeper's default and nothing else.
constexpr std::pair<std::string_view, std::string_view> kAsByDefault[] = {
    {"electionAlg", "3"},
    {"forceSync", "yes"},
    {"leaderServes", "yes"},
    {"syncEnabled", "true"},
    {"tcpKeepAlive", "false"},
    {"cnxTimeout", "5000"},
    {"readonlymode.enabled", "false"},
    {"localSessionsEnabled", "false"},
    {"localSessionsUpgradingEnabled", "false"},
    {"snapshot.trust.empty", "false"},
};

/// The rest of the line in small letters, split at every '=' and ':'.
std::vector<std::string> fieldsOf(LineReader& line) {
    std::vector<std::string> fields;
    while (!line.atEnd()) {
        fields.emplace_back();
        for (const char c : lowered(line.take().text)) {
            if (c == '=' || c == ':') fields.emplace_back();
            else fields.back() += c;
        }
    }
    return fields;
}

/// "server.4=host:2888:3888:observer;2181", "group.1=1:2:3" and "weight.4=2", in any order.
void parseMembers(LineReader& line, Scenario& s, Setup& setup) {
    const LineReader whole = line;
    const std::vector<std::string> fields = fieldsOf(line);
    const std::string& key = fields.front();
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
        if (!setup.listed.insert(m.id.value).second) whole.fail(whole.peek(), say::lineStandsAlready("'" + key + "'"));
        m.observer = m.observer || (fields.size() > 2 && std::find(fields.begin() + 2, fields.end(), "observer") != fields.end());  // behind the host's name
    } else if (key.starts_with("weight.")) {
        server(number).weight = within(fields.back(), 0, 1000, say::fromTo(key + "=0", key + "=1000"));
    } else {
        const int group = within(number, 1, kMaxServers, say::fromTo("group.1", "group." + std::to_string(kMaxServers)));
        for (std::size_t i = 1; i < fields.size(); ++i) {
            MemberConfig& m = server(fields[i]);
            if (m.group != 0) whole.fail(whole.peek(), say::isInGroupAlready(m.id));
            m.group = group;
        }
    }
}

}  // namespace

bool parseZooCfgLine(LineReader& line, Scenario& scenario, Setup& setup) {
    const Token first = line.peek();
    if (first.kind != Token::Kind::Word) return false;
    const auto begins = [key = lowered(first.text)](std::string_view name) { return key.starts_with(name); };
    if (begins("server.") || begins("group.") || begins("weight.")) {
        parseMembers(line, scenario, setup);
        return true;
    }
    for (const auto& [key, value] : kAsByDefault) {
        if (!line.acceptWord(key)) continue;
        if (!line.acceptWord(value)) line.fail(first, say::playsOnlyDefault(key, value));
        return true;
    }
    if (std::none_of(std::begin(kOfMachines), std::end(kOfMachines), begins)) return false;
    while (!line.atEnd()) line.take();
    return true;
}

}  // namespace zab::script
