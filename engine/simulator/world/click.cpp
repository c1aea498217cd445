// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/click.h"

#include "engine/simulator/world/command.h"

#include <algorithm>
#include <functional>

namespace zab {
namespace {

template <class Kind, class Target>
bool haveSameTarget(const Command& a, const Command& b, Target targetOf) {
    const auto *first = std::get_if<Kind>(&a), *second = std::get_if<Kind>(&b);
    return first && second && std::invoke(targetOf, *first) == std::invoke(targetOf, *second);
}

bool needsMoreThanClick(const Command& command) {
    const auto* cut = std::get_if<CutLink>(&command);
    const auto* crash = std::get_if<CrashClient>(&command);
    return (cut && cut->oneWay) || (crash && crash->last > crash->client);
}

}  // namespace

bool isSameClick(const Command& a, const Command& b) {
    const auto endsOf = [](const auto& link) { return std::minmax({link.a, link.b}); };
    if (const auto* start = std::get_if<StartServers>(&a)) return start->servers.size() == 1 && a == b;
    if (const auto* split = std::get_if<Partition>(&a))
        return split->sides.size() == 2 && split->clients.empty() && a == b;
    if (std::holds_alternative<HealAll>(a)) return a == b;
    if (needsMoreThanClick(a) || needsMoreThanClick(b)) return false;
    return haveSameTarget<CrashServer>(a, b, &CrashServer::server) ||
           haveSameTarget<CrashClient>(a, b, &CrashClient::client) || haveSameTarget<CutLink>(a, b, endsOf) ||
           haveSameTarget<HealLink>(a, b, endsOf);
}

ClientId typistOf(const Command& command) {
    if (const auto* close = std::get_if<CloseClient>(&command))
        return close->last > close->client ? ClientId() : close->client;
    const auto* call = std::get_if<ClientCall>(&command);
    if (!call || call->manner != CallManner()) return {};
    constexpr OpCode kTyped[] = {OpCode::Create,  OpCode::CreateContainer, OpCode::CreateTtl,
                                 OpCode::SetData, OpCode::Delete,          OpCode::GetData,
                                 OpCode::Exists,  OpCode::GetChildren,     OpCode::Sync};
    return std::ranges::count(kTyped, call->request.op()) > 0 ? call->client : ClientId();
}

}  // namespace zab
