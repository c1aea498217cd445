// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/interest_filter.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab {
namespace {

/// Whom and what a command names.
struct NamedInCommand {
    std::vector<ActorId> actors;
    std::string path;
    bool hasAllServers = false;

    template <class C>
    void operator()(const C& c) {
        if constexpr (requires { c.client; }) actors.emplace_back(c.client);
        if constexpr (requires { c.who; }) actors.emplace_back(c.who.client);
        if constexpr (requires { c.last; })
            for (std::int32_t next = c.client.value + 1; next <= c.last.value; ++next)
                actors.emplace_back(ClientId{next});
        if constexpr (requires { c.server; }) actors.emplace_back(c.server);
        if constexpr (requires { c.servers; }) actors.insert(actors.end(), c.servers.begin(), c.servers.end());
        if constexpr (requires { c.a; }) actors.insert(actors.end(), {c.a, c.b});
        if constexpr (requires { c.path; }) path = c.path;
        if constexpr (requires { c.options.path; }) path = c.options.path;
        if constexpr (requires { c.request; }) path = c.request.path();
        if constexpr (std::is_same_v<C, SetFsync> || std::is_same_v<C, SetLying>) hasAllServers = !c.server;
        if constexpr (std::is_same_v<C, Partition> || std::is_same_v<C, HealAll>) hasAllServers = true;
    }
};

bool namesOneWrite(const Event& e) {
    using enum MessageType;
    // Other events about a packet, such as its being held on a cut link, have no zxid.
    const bool isPacket = e.kind == EventKind::PacketSent || e.kind == EventKind::PacketDelivered;
    return hasTrait(e.kind, trait::OfWrite) ||
           (isPacket && (e.message == Proposal || e.message == Ack || e.message == Commit || e.message == Inform));
}

}  // namespace

bool InterestFilter::passes(const Event& e) {
    if (m_interest.isInAll() || e.kind == EventKind::Violation) return true;
    if (isLessonText(e.kind)) return false;
    if (e.kind == EventKind::ClientConnected && m_interest.clients.contains(e.actor))
        m_sessions.insert(fields::Session{e}.session());
    Match match = e.kind == EventKind::Command ? matchOfCommand(e) : matchOf(e);
    followWrites(e, match);
    return (match.client || m_interest.clients.empty()) && (match.server || m_interest.servers.empty()) &&
           (match.path || m_interest.paths.empty());
}

void InterestFilter::note(Match& match, ActorId actor) const {
    match.client = match.client || m_interest.clients.contains(actor);
    match.server = match.server || m_interest.servers.contains(actor);
}

InterestFilter::Match InterestFilter::matchOf(const Event& e) const {
    Match match{.path = coversPath(m_trace.text(e.text), hasTrait(e.kind, trait::PathFirst))};
    note(match, e.actor);
    note(match, e.peer);
    const std::span<const Operand> operands = e.rule == RuleId::None ? operandsOf(e) : ruleInfo(e.rule).operands;
    for (std::size_t i = 0; i < operands.size(); ++i)
        if (operands[i].type == OperandType::Session && m_sessions.contains({fields::all(e).at(i)}))
            match.client = true;
    return match;
}

InterestFilter::Match InterestFilter::matchOfCommand(const Event& e) const {
    NamedInCommand named;
    if (const AnyCommand* command = m_trace.command(e)) std::visit(named, *command);
    Match match{.server = named.hasAllServers, .path = coversPath(named.path, false)};
    for (const ActorId actor : named.actors) note(match, actor);
    return match;
}

bool InterestFilter::coversPath(std::string_view text, bool isFirstWord) const {
    return std::ranges::any_of(m_interest.paths, [&](const std::string& path) {
        if (!text.starts_with(path)) return false;
        const std::string_view rest = text.substr(path.size());
        return path == "/" || rest.empty() || rest.front() == '/' || (isFirstWord && rest.front() == ' ');
    });
}

void InterestFilter::followWrites(const Event& e, Match& match) {
    constexpr std::size_t kMostFollowed = 20'000;
    const fields::Call call{e};
    if (e.kind == EventKind::RequestReceived && match.path) m_requests.emplace(call.xid(), call.session());
    if (e.kind == EventKind::ReplySent) m_requests.erase({call.xid(), call.session()});
    if (e.kind == EventKind::ProposalMade) {
        const fields::Proposal proposal{{e}};
        match.path = m_requests.contains({proposal.xid(), proposal.session()});
        if (match.client || match.path) m_writes[proposal.zxid()] = match;
    } else if (const auto write = namesOneWrite(e) ? m_writes.find(fields::Write{e}.zxid()) : m_writes.end();
               write != m_writes.end()) {
        match.client = write->second.client;
        match.path = write->second.path;
    }
    if (m_requests.size() > kMostFollowed) m_requests.erase(m_requests.begin());
    if (m_writes.size() > kMostFollowed) m_writes.erase(m_writes.begin());
}

}  // namespace zab
