// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/quiz/quiz_dry_run.h"

#include "engine/core/base/split.h"
#include "engine/script/language/words.h"
#include "engine/script/player/until.h"
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/quiz/quiz.h"

#include <algorithm>

namespace zab::quiz {
namespace {

/// The running voters that a server reaches both ways, itself included.
ServerSet votersAround(const World& world, ServerId server) {
    const Reach reach(world);
    return votersOf(world.config(), reach.linkedWith(server, reach.up));
}

/// During a rolling change each server counts in its own way, and no sentence is true for all.
bool allCountAlike(const World& world) {
    return serversWhere(world, [&](ServerId s) { return world.configOf(s).members != world.config().members; }).empty();
}

/// Lists of children, queues and the list of pending inputs grow with the clients and their calls.
std::int64_t weightOfStep(const World& world) {
    constexpr std::int64_t kClientsPerWeight = 12, kCallsPerWeight = 150;
    std::int64_t calls = 0;
    for (const auto& host : world.clients()) calls += host->client.outstanding();
    return 1 + std::ssize(world.clients()) / kClientsPerWeight + calls / kCallsPerWeight;
}

}  // namespace

DryRun::DryRun(const Lab& lab, std::uint64_t variation)
    : m_before(lab), m_lab(lab), m_random(variation), m_stepWeight(weightOfStep(lab.world())) {}

bool DryRun::hasStepsLeft() {
    m_failed = m_failed || steps() >= QuizAttempt::kMostSteps || m_lab.isFull();
    return !m_failed;
}

void DryRun::act(const std::string& line) {
    const auto parsed = parseTyped(config().myIds.inLines(line), m_lab.scenario());
    const auto* statements = std::get_if<std::vector<Statement>>(&parsed);
    m_failed = m_failed || !statements;
    for (std::size_t i = 0; statements && i < statements->size() && hasStepsLeft(); ++i) {
        const Statement& statement = (*statements)[i];
        if (const auto* run = std::get_if<RunUntil>(&statement.what)) {
            script::Until until(*run, m_lab);
            while (hasStepsLeft() && until.next(m_lab) == script::Until::Way::Input) {}
        } else {
            bool ignored = false;
            m_failed = !carryOut(statement, m_lab, ignored).empty();
        }
    }
    m_lines.append(line).append("\n");
}

bool DryRun::waitFor(const std::string& goal, SimTime within) {
    const std::string line = lineOf("run until", goal, "within", script::timeText(within));
    const auto parsed = parseLine(config().myIds.inLines(line), m_lab.scenario());
    const auto* statement = std::get_if<Statement>(&parsed);
    m_failed = m_failed || !statement;
    if (m_failed) return false;
    script::Until until(std::get<RunUntil>(statement->what), m_lab);
    auto way = script::Until::Way::Input;
    while (way == script::Until::Way::Input && hasStepsLeft()) way = until.next(m_lab);
    const bool came = way == script::Until::Way::Reached;
    m_lines.append(came ? line : lineOf("run", script::timeText(within))).append("\n");
    return came;
}

bool DryRun::waitFor(const std::function<std::string()>& goalNow, SimTime within) {
    const SimTime end = world().now() + within;
    while (hasStepsLeft() && m_lab.stepInput(end)) {
        const std::string goal = goalNow();
        if (goal.empty()) continue;
        m_lines.append(lineOf("run until", goal, "within", script::timeText(within))).append("\n");
        return true;
    }
    m_lab.advanceTo(end);
    m_lines.append(lineOf("run", script::timeText(within))).append("\n");
    return false;
}

bool DryRun::waitForReply(ClientId client, SimTime within) {
    m_failed = m_failed || !script::waitsForReply(world(), client);
    return waitFor(
        [&] {
            return script::waitsForReply(world(), client)
                       ? std::string()
                       : lineOf(client, "reply", errorName(clientOf(world(), client).lastReply().error));
        },
        within);
}

const Event* DryRun::newest(const std::function<bool(const Event&)>& isIt) const {
    return m_lab.trace().newest({.from = m_before.trace().size()}, isIt);
}

bool DryRun::wasForwarded(ClientId client) const {
    const SessionId session = clientOf(world(), client).session();
    return newest([&](const Event& e) {
               return e.kind == EventKind::RequestForwarded && fields::Call{e}.session() == session;
           }) != nullptr;
}

ClientId DryRun::idleClient(const Servers& at) const {
    for (const auto& host : world().clients()) {
        const Client& c = host->client;
        const bool isFree = c.outstanding() == 0 && c.load().outstanding == 0 && !host->frozen && host->cutUp == 0 &&
                            host->cutDown == 0;
        if (isFree && c.state() == Client::State::Connected && std::ranges::count(at, c.server()) > 0) return c.id();
    }
    return {};
}

ClientId DryRun::someClient(const Servers& at) {
    if (const ClientId idle = idleClient(at); idle || at.empty()) return idle;
    const ClientId client{static_cast<int>(world().clients().size()) + 1};
    act(lineOf(client, "connect", at.front()));
    m_failed = !waitFor(lineOf(client, "at", at.front()), kPatience);
    m_newClients.emplace_back(client, at.front());
    return m_failed ? ClientId() : client;
}

Phrase DryRun::told(Phrase ask) const {
    for (auto it = m_newClients.rbegin(); it != m_newClients.rend(); ++it)
        ask = say::quizConnectsFirst(it->first, it->second, ask);
    return ask;
}

const Replica& replicaOf(const World& world, ServerId server) { return world.host(server).server.replica(); }
const DataTree& treeOf(const World& world, ServerId server) { return world.host(server).server.tree(); }
const Client& clientOf(const World& world, ClientId client) {
    return world.clients()[static_cast<std::size_t>(client.value - 1)]->client;
}
bool runs(const World& world, ServerId server) { return world.host(server).life == Life::Up; }
bool isCut(const World& world, ServerId a, ServerId b) {
    return a != b && (world.line(a, b).cut || world.line(b, a).cut);
}

Servers serversWhere(const World& world, const std::function<bool(ServerId)>& isIt) {
    Servers found;
    for (const MemberConfig& member : world.config().members)
        if (isIt(member.id)) found.push_back(member.id);
    return found;
}

ServerId soleLeader(const World& world) {
    const ServerId leader = script::leaderOf(world);
    const Servers crowned = serversWhere(
        world, [&](ServerId s) { return runs(world, s) && replicaOf(world, s).state() == ServerState::Leading; });
    return crowned == Servers{leader} ? leader : ServerId();
}

Servers servingWith(const World& world, ServerId leader) {
    Servers serving = serversWhere(world, [&](ServerId s) {
        return s != leader && runs(world, s) && replicaOf(world, s).serving() &&
               replicaOf(world, s).leader() == leader && !isCut(world, s, leader);
    });
    serving.push_back(leader);
    return serving;
}

std::string freshPath(const World& world) {
    for (int n = 1;; ++n) {
        std::string path = "/new";
        if (n > 1) path += std::to_string(n);
        if (serversWhere(world, [&](ServerId s) { return treeOf(world, s).find(path) != nullptr; }).empty())
            return path;
    }
}

Phrase whyQuorum(const World& world, ServerId server) {
    const EnsembleConfig& config = world.config();
    const ServerSet voters = votersAround(world, server);
    if (!allCountAlike(world) || !isQuorum(config, voters)) return {};
    return hierarchical(config) ? say::quizGroupsLeft(server)
                                : say::quizQuorumLeft(server, voters.count(), config.voterCount(), quorumSize(config));
}

Phrase whyNoQuorum(const World& world) {
    const EnsembleConfig& config = world.config();
    int most = 0;
    for (const ServerId s : serversWhere(world, [&](ServerId t) { return runs(world, t) && config.isVoter(t); })) {
        const ServerSet voters = votersAround(world, s);
        if (isQuorum(config, voters)) return {};
        most = std::max(most, voters.count());
    }
    if (!allCountAlike(world)) return {};
    return hierarchical(config) ? say::quizNoGroupsLeft
                                : say::quizNoQuorumLeft(most, config.voterCount(), quorumSize(config));
}

std::string namesOf(const Servers& servers) {
    return joinEach(servers, " ", [](ServerId s) { return toString(s); });
}

/// Two at a time: "%1, %2" joins clauses elsewhere, and Chinese has another comma for lists.
Phrase listOf(const Servers& servers) {
    Phrase list = servers.front();
    std::size_t done = 1;
    for (; servers.size() - done > 3; done += 2) list = say::quizChain(list, servers[done], servers[done + 1]);
    switch (servers.size() - done) {
        case 0: return list;
        case 1: return say::quizTwo(list, servers.back());
        case 2: return say::quizThree(list, servers[done], servers.back());
        default: return say::quizFour(list, servers[done], servers[done + 1], servers.back());
    }
}

std::string secondsOf(SimTime time) { return decimalText(time.us, sec(1).us); }

}  // namespace zab::quiz
