// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/client_commands.h"

namespace zab {

Phrase ClientCommands::operator()(const ConnectClient& c) {
    if (c.server) {
        if (auto why = unknown(c.server); !why.empty()) return why;
    }
    const auto check = [&](const ConnectClient& one) -> Phrase {
        if (one.client.value < 1 || isRealClient(one.client)) return say::clientsAreNumbered;
        const bool there = one.client.value <= static_cast<int>(m_w.m_clients.size());
        return there && host(one.client).frozen ? say::isFrozen(one.client) : Phrase();
    };
    return each(c, check, [&](const ConnectClient& one) {
        make(one.client);
        if (one.sameSide && one.server) moveToSideOf(one.client, one.server);
        onClient(one.client, [&](Client& client) {
            if (one.readOnly) client.allowReadOnly();
            if (one.tracksList) client.trackList();
            if (one.server) client.keepTo(one.isOnly ? one.server : ServerId());
            client.connect(m_w.m_now, one.server, one.timeout, m_w.m_effects);
        });
    });
}

void ClientCommands::moveToSideOf(ClientId client, ServerId server) {
    m_w.joinSide(client, {server}, m_trace, m_command);
    const std::uint32_t all = ClientHost::allLines(m_w.config().serverCount());
    if ((host(client).cutUp & host(client).cutDown) != all) return;   // else it was on a side of its own
    note(EventKind::ClientHealed, client, {});
    m_w.healClient(client, all, m_trace);
}

Phrase ClientCommands::operator()(const ClientCall& c) {
    return clientCommand(c, [&](Client& client) { client.call(m_w.m_now, c.request, m_w.m_effects, c.manner, /*keepsReply=*/true); });
}

Phrase ClientCommands::operator()(const CloseClient& c) {
    const auto check = [&](const CloseClient& one) {
        auto why = noSession(one.client);
        const bool never = why.empty() && host(one.client).client.state() == Client::State::Idle;   // there because one with a larger number is
        return never ? noProcess(one.client) : why;
    };
    return each(c, check, [&](const CloseClient& one) {
        tell(one, [&](Client& client) { client.close(m_w.m_now, m_w.m_effects); });
        if (!host(one.client).frozen) m_w.leaveServices(one.client, {}, false, m_command, m_trace);
    });
}

Phrase ClientCommands::operator()(const CrashClient& c) {
    return each(c, [&](const CrashClient& one) { return noSession(one.client); }, [&](const CrashClient& one) {
        ClientHost& h = m_w.editClient(one.client);
        h.frozen = false;
        h.arrived.clear();
        h.told.clear();
        onClient(one.client, [&](Client& client) { client.die(m_w.m_effects); });
        m_w.leaveServices(one.client, {}, true, m_command, m_trace);
    });
}

Phrase ClientCommands::operator()(const StartRecipe& c) {
    const auto check = [&](const StartRecipe& one) {
        if (auto why = noSession(one.client); !why.empty()) return why;
        if (host(one.client).client.state() == Client::State::AuthFailed) return say::clientHasNoSession(one.client);
        const RecipePart* part = host(one.client).client.recipes().find(one.options.path);
        if (!part || host(one.client).client.recipes().takes(one.options)) return Phrase();
        const bool isLock = part->kind == RecipeKind::Lock || part->kind == RecipeKind::ReadWriteLock;
        if (isLock && one.options.kind == part->kind) return say::locksAlready(one.client, one.options.path);
        return say::takesPartAlready(one.client, one.options.path);
    };
    return each(c, check, [&](const StartRecipe& one) {
        tell(one, [&](Client& client) { client.startRecipe(m_w.m_now, one.options, m_w.m_effects); });
        const bool provides = one.options.kind == RecipeKind::Service && one.options.role == RecipeRole::Provide;
        if (provides && !host(one.client).frozen) m_w.provideService(one.client, one.options, m_command, m_trace);
    });
}

Phrase ClientCommands::operator()(const LeaveRecipe& c) {
    const auto check = [&](const LeaveRecipe& one) {
        if (auto why = noSession(one.client); !why.empty()) return why;
        const RecipePart* part = host(one.client).client.recipes().find(one.path);
        if (host(one.client).frozen) return Phrase();   // what it will find when it goes on nobody knows
        if (!part) return say::takesNoPart(one.client, one.path);
        const std::string_view word = recipeEndWord(recipeEnd(part->kind, part->role));
        return recipeEnd(part->kind, part->role) == one.end ? Phrase() : say::partEndsOtherwise(one.client, one.path, word);
    };
    return each(c, check, [&](const LeaveRecipe& one) {
        tell(one, [&](Client& client) { client.leaveRecipe(m_w.m_now, one.path, m_w.m_effects); });
        if (!host(one.client).frozen) m_w.leaveServices(one.client, one.path, false, m_command, m_trace);
    });
}

Phrase ClientCommands::operator()(const UseResource& c) {
    const auto check = [&](const UseResource& one) {
        if (isRealClient(one.client)) return say::isRealClient(one.client);
        if (auto why = noClient(one.client); !why.empty()) return why;
        return host(one.client).client.state() == Client::State::Dead ? say::clientIsDead(one.client) : Phrase();
    };
    return each(c, check, [&](const UseResource& one) {
        if (!m_thawing && host(one.client).frozen) m_w.editClient(one.client).told.push_back(one);
        else m_w.useResource(one, m_command, m_trace);
    });
}

Phrase ClientCommands::operator()(const ClientLoad& c) {
    return clientCommand(c, [&](Client& client) {
        client.setLoad(m_w.m_now, Load{c.outstanding, c.bytes, c.total, 0}, m_w.m_effects);
    });
}

namespace {

/// The server that reaches the most others; none if it reaches all of them.
ServerId serverOfLargestSide(const World& world) {
    const auto cutsOf = [&world](const MemberConfig& from) {
        return std::ranges::count_if(world.config().members, [&](const MemberConfig& to) { return world.line(from.id, to.id).cut; });
    };
    const auto best = std::ranges::min_element(world.config().members, {}, cutsOf);
    return cutsOf(*best) > 0 ? best->id : ServerId();
}

}  // namespace

Phrase ClientCommands::operator()(const SetTraffic& c) {
    Traffic& traffic = m_w.m_traffic;
    if (c.isOn && !traffic.first) {
        int used = std::min(static_cast<int>(m_w.m_clients.size()), kMostOwnClients);
        while (used > 0 && host(ClientId{used}).client.state() == Client::State::Idle) --used;
        if (used + Traffic::kClients > kMostOwnClients) return say::clientsAreNumbered;
        traffic.first = ClientId{used + 1};
    }
    begin();
    if (std::exchange(traffic.isOn, c.isOn) == c.isOn) return {};
    // The delay alone must not make anything time out. A new session takes four hops, within the client's connect timeout.
    const SimTime connectTimeout = usec(m_w.scenario().clientTimeout.us / m_w.config().serverCount());
    traffic.delay = c.isOn ? std::min({msec(200), msec(connectTimeout.us / 6000), msec(m_w.config().tickTime.us / 10000)}) : SimTime();
    for (int number = 0; number < Traffic::kClients; ++number) {
        const ClientId client{traffic.first.value + number};
        make(client);
        if (const ServerId side = serverOfLargestSide(m_w); side && c.isOn) moveToSideOf(client, side);
        TrafficJob& job = m_w.editClient(client).client.editTraffic();
        if (c.isOn) job.start(number);
        else job.setState(TrafficJob::State::Stopping);
        if (!host(client).frozen) onClient(client, [](Client&) {});
    }
    return {};
}

Phrase ClientCommands::operator()(const SetCallbackTime& c) {
    if (auto why = noSession(c.client); !why.empty()) return why;
    begin();
    return onClient(c.client, [&](Client& client) { client.setCallbackTime(c.takes); });
}

Phrase ClientCommands::operator()(const FreezeClient& c) {
    if (auto why = noSession(c.client); !why.empty()) return why;
    if (c.frozen && host(c.client).frozen) return say::isFrozenAlready(c.client);
    if (!c.frozen && !host(c.client).frozen) return say::isNotFrozen(c.client);
    begin();
    m_w.editClient(c.client).frozen = c.frozen;
    m_command = note(c.frozen ? EventKind::ClientFrozen : EventKind::ClientThawed, c.client, {});
    if (!c.frozen) thaw(m_w.editClient(c.client));
    return {};
}

Phrase ClientCommands::operator()(const StandAt& c) {
    if (c.server) {
        if (auto why = unknown(c.server); !why.empty()) return why;
    }
    if (c.client.value < 1 || isRealClient(c.client)) return say::clientsAreNumbered;
    begin();
    make(c.client);
    m_w.editClient(c.client).atWhenHealed.reset();
    m_w.standAt(c.client, c.server, m_trace, m_command);
    return {};
}

Phrase ClientCommands::operator()(const LookupService& c) {
    return serviceCommand(c, [&] { m_w.lookUp(c, m_command, m_trace); });
}

Phrase ClientCommands::operator()(const RealOpen& c) {
    if (auto why = unknown(c.server); !why.empty()) return why;
    if (!isRealClient(c.client) || c.client.value > kMostClients || c.address.empty()) return say::realClientsAreNumbered(kMostOwnClients + 1, kMostClients);
    make(c.client);
    const Handshake handshake{c.seen, c.timeoutMs, c.session, c.wrongPassword ? std::string() : passwordOf(c.session), c.readOnly};
    return onClient(c.client, [&](Client& client) { client.openReal(m_w.m_now, c.server, c.address, handshake, c.isStrict, m_w.m_effects); });
}

Phrase ClientCommands::operator()(const RealSend& c) {
    if (auto why = noSocket(c.client); !why.empty()) return why;
    return onClient(c.client, [&](Client& client) { client.sendReal(m_w.m_now, c.xid, c.request, m_w.m_effects); });
}

Phrase ClientCommands::operator()(const RealHangUp& c) {
    if (auto why = noSocket(c.client); !why.empty()) return why;
    if (m_w.m_tap.call) {  // if somebody else has hung up for it, its socket is still open
        PendingInput end;
        end.to = c.client;
        end.connection = host(c.client).client.connection();
        end.message = Disconnect{};
        m_w.m_tap.call(end);
    }
    return onClient(c.client, [&](Client& client) { client.hangUp(m_w.m_now, m_w.m_effects); });
}

}  // namespace zab
