// SPDX-License-Identifier: GPL-3.0-or-later
// One input for an ensemble: libFuzzer calls this, and corpus_main.cpp. The bytes are taken for frames of a client.
// Every request can be recorded as a line and read again as the same, and an ensemble that is sent them all stays safe.
#include "engine/script/language/script.h"
#include "engine/simulator/lab/lab.h"
#include "tests/engine/zookeeper/tree/tree_of_snapshot.h"
#include "tests/fuzz/requests.h"

using namespace zab;
using namespace zab::fuzz;

namespace {

constexpr ClientId kClient{kMostOwnClients + 1};

void settle(Lab& lab, SimTime length) {
    for (const SimTime end = lab.world().now() + length; lab.stepInput(end);) {}
}

const Lab& servingLab() {
    static const Lab ready = [] {
        const char* const setUp =
            "servers 3\nset extendedTypesEnabled yes\nset enforceQuota yes\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"";
        Lab lab(std::get<Script>(parseScript(setUp, "fuzz.lab")).scenario, false);
        lab.execute(StartServers{{{1}, {2}, {3}}});
        settle(lab, sec(1));
        lab.execute(RealOpen{kClient, {1}, "127.0.0.1:5000", 10000});
        settle(lab, msec(100));
        return lab;
    }();
    return ready;
}

std::vector<Command> commandsOf(std::string_view bytes) {
    std::vector<Command> commands;
    for (const Request& request : requestsOf(bytes)) {
        const Command command = RealSend{kClient, static_cast<std::int32_t>(commands.size()) + 1, request};
        const std::string line = formatCommand(command);
        const auto parsed = parseLine(line, servingLab().scenario());
        const auto* read = std::get_if<Statement>(&parsed);
        demand(read && std::get<Command>(read->what) == command, "a request is recorded as another one", line);
        commands.push_back(command);
    }
    return commands;
}

void play(const std::vector<Command>& commands) {
    Lab lab = servingLab();
    lab.setTap([](const PendingInput&) {});
    std::string lines;
    for (const Command& command : commands) lab.execute(command), lines += formatCommand(command) + "\n";
    settle(lab, msec(500));
    demand(lab.checker().violations().empty(), "a client has broken a promise of the ensemble", lines);
    const Server& server = lab.world().host({3}).server;
    const std::optional<DataTree> again =
        tests::treeOfSnapshot(server.tree().toSnapshot(server.replica().lastProcessed()));
    demand(again && again->digest() == server.tree().digest(), "the tree changes in a snapshot", lines);
}

}  // namespace

void zab::fuzz::readRequests(std::string_view bytes) {
    if (const std::vector<Command> commands = commandsOf(bytes); !commands.empty()) play(commands);
}
