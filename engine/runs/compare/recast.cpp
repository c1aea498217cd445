// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/compare/recast.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/compare/replay_script.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"

#include <algorithm>
#include <map>

namespace zab {
namespace {

/// By the id of an old server: who takes its part, then who goes along with that one. Empty: nobody does.
using Recasting = std::map<int, std::vector<ServerId>>;

Recasting castOf(const EnsembleConfig& old, int voters, ServerId firstLeader) {
    Recasting participants;
    std::vector<int> parts;
    int last = voters;
    for (const MemberConfig& m : old.members) {
        std::vector<ServerId>& players = participants[m.id.value];
        if (m.observer) players.push_back(ServerId{++last});
        else parts.push_back(m.id.value);
    }
    if (parts.back() == firstLeader.value) {
        participants[parts.back()].push_back(ServerId{voters--});
        if (parts.size() > 1) parts.pop_back();
    }
    for (int i = 0; i < voters; ++i)
        participants[parts[static_cast<std::size_t>(i) % parts.size()]].push_back(ServerId{i + 1});
    return participants;
}

std::vector<ServerId> playersOf(const std::vector<ServerId>& parts, const Recasting& participants) {
    std::vector<ServerId> players;
    for (const ServerId part : parts)
        if (const auto found = participants.find(part.value); found != participants.end())
            players.insert(players.end(), found->second.begin(), found->second.end());
    std::ranges::sort(players, {}, &ServerId::value);
    return players;
}

/// 0 if nobody takes that part.
ServerId playerOf(ServerId part, const Recasting& participants) {
    const auto players = participants.find(part.value);
    return players == participants.end() || players->second.empty() ? ServerId() : players->second.front();
}

/// "S3", "S1-S3", "C1-S3"; any other word stays. The new servers are named by rank; one that is gone becomes "S?",
/// which no line takes.
std::string recastWord(const std::string& word, const Recasting& participants, const MyIds& oldIds) {
    if (!word.starts_with('S') && !word.starts_with('C')) return word;
    if (const std::size_t dash = script::dashOfLink(word); dash != std::string::npos)
        return recastWord(word.substr(0, dash), participants, oldIds) + "-" +
               recastWord(word.substr(dash + 1), participants, oldIds);
    if (!MyIds::idIn(word)) return word;
    const ServerId player = playerOf(oldIds.named(word), participants);
    return player ? toString(player) : "S?";
}

std::string recastLine(const Statement& statement, const Recasting& participants, const MyIds& oldIds) {
    const auto* command = std::get_if<Command>(&statement.what);
    if (const auto* c = std::get_if<StartServers>(command))
        return formatCommand(StartServers{playersOf(c->servers, participants)});
    if (const auto* c = std::get_if<RefuseConnections>(command))
        return formatCommand(RefuseConnections{playersOf(c->servers, participants), c->refuses});
    if (const auto* c = std::get_if<Demand>(command))
        return formatCommand(Demand{playersOf(c->servers, participants), c->within});
    if (const auto* c = std::get_if<ConnectClient>(command)) {
        ConnectClient connect = *c;
        connect.server = playerOf(c->server, participants);
        return formatCommand(connect);
    }
    if (const auto* c = std::get_if<Partition>(command)) {
        Partition partition;
        for (std::size_t side = 0; side < c->sides.size(); ++side) {
            std::vector<ServerId> players = playersOf(c->sides[side], participants);
            if (players.empty() && c->clientsOn(side).empty()) continue;
            partition.sides.push_back(std::move(players));
            partition.clients.push_back(c->clientsOn(side));
        }
        return formatCommand(partition);
    }
    std::string line;
    std::string_view source = statement.source;
    for (const script::Token& token : script::takeLine(source))
        line += (token.kind == script::Token::Kind::String ? script::quoted(token.text)
                                                           : recastWord(token.text, participants, oldIds)) +
                " ";
    return line;
}

/// Nothing if it is a command about a server that is gone.
std::optional<Statement> recastStatement(const Statement& old, const Recasting& participants, const MyIds& oldIds,
                                         const Scenario& scenario) {
    const auto* run = std::get_if<RunUntil>(&old.what);
    if (run && run->goal.empty()) return old;
    auto parsed = parseLine(scenario.ensemble.myIds.inLines(recastLine(old, participants, oldIds)), scenario);
    auto* statement = std::get_if<Statement>(&parsed);
    if (!statement) return run ? std::optional(waitFor(run->time)) : std::nullopt;
    if (run) std::get<RunUntil>(statement->what).time = run->time;
    if (old.packet) {
        InputName& packet = statement->packet.emplace(*old.packet);
        for (ActorId* end : {&packet.from, &packet.to}) {
            if (!end->isServer()) continue;
            if (!playerOf(end->server(), participants)) return {};
            *end = playerOf(end->server(), participants);
        }
    }
    return std::move(*statement);
}

/// Where all servers have just crashed together, as in "crash all", the further ones crash as well.
void completeBlackout(std::vector<Statement>& statements, const Recasting& participants, const MyIds& myIds) {
    const auto crashOf = [](const Statement& s) { return std::get_if<CrashServer>(std::get_if<Command>(&s.what)); };
    const auto crashes = std::find_if_not(statements.rbegin(), statements.rend(), crashOf) - statements.rbegin();
    if (crashes != std::ssize(participants) || crashes < 2) return;
    CrashServer crash = *crashOf(statements.back());
    for (const auto& [part, players] : participants)
        for (std::size_t i = 1; i < players.size(); ++i) {
            crash.server = players[i];
            statements.push_back({0, formatCommand(crash, myIds), Command(crash)});
        }
}

bool addsServer(const Statement& statement) {
    return std::get_if<AddServer>(std::get_if<Command>(&statement.what)) != nullptr;
}

bool namesVoters(const Script& script) {
    const auto inFile = [](const Statement& s) {
        const auto* command = std::get_if<Command>(&s.what);
        const auto* change = std::get_if<ChangeZooCfg>(command);
        return change && !(change->voters.empty() && change->observers.empty());
    };
    return std::ranges::any_of(script.scenario.ensemble.members, [](const MemberConfig& m) { return m.group != 0; }) ||
           std::ranges::any_of(script.statements, inFile);
}

}  // namespace

Phrase recast(Script& script, std::int64_t voters, ServerId firstLeader) {
    Scenario& scenario = script.scenario;
    const std::int64_t observers = scenario.ensemble.serverCount() - scenario.ensemble.voterCount();
    if (voters < 1 || voters > kMaxServers - observers) return say::serversFromTo(kMaxServers);
    if (voters == scenario.ensemble.voterCount()) return say::changesNothing;
    if (std::ranges::any_of(script.statements, addsServer)) return say::serverIsAdded;
    if (namesVoters(script)) return say::votersAreNamed;

    const Recasting participants = castOf(scenario.ensemble, static_cast<int>(voters), firstLeader);
    const MyIds oldIds = scenario.ensemble.myIds;
    scenario.ensemble.myIds = oldIds.resized(static_cast<int>(voters + observers));
    scenario.ensemble.members.clear();
    for (int i = 1; i <= voters + observers; ++i)
        scenario.ensemble.members.push_back({ServerId{i}, i > voters, 1, 0, true});
    for (const auto& [part, disk] : std::exchange(scenario.disks, {}))
        for (const ServerId player : participants.at(part)) scenario.disks[player.value] = disk;
    if (const ServerId player = playerOf(firstLeader, participants); player && player != firstLeader)
        script.notes.push_back(say::takesPartOf(scenario.ensemble.myIds.name(player), oldIds.name(firstLeader)));

    bool isSaid = false;
    for (const Statement& old : std::exchange(script.statements, {})) {
        if (auto statement = recastStatement(old, participants, oldIds, scenario)) {
            script.statements.push_back(std::move(*statement));
            completeBlackout(script.statements, participants, scenario.ensemble.myIds);
        } else if (!std::exchange(isSaid, true)) {
            script.notes.push_back(say::leftOutWithServer("'" + old.source + "'"));
        }
    }
    return {};
}

}  // namespace zab
