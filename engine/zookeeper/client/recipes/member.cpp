// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/client/recipes/member.h"

#include <utility>

namespace zab {
namespace {

/// As JsonInstanceSerializer writes a ServiceInstance: by default without "enabled", as older versions did (OldServiceInstance).
std::string instanceJson(std::string_view service, const std::string& id, const std::string& where, SimTime registered) {
    const std::size_t colon = where.rfind(':');
    const std::string address = where.substr(0, colon), port = colon == std::string::npos ? "null" : where.substr(colon + 1);
    return "{\"name\":\"" + std::string(service) + "\",\"id\":\"" + id + "\",\"address\":\"" + address + "\",\"port\":" + port +
           ",\"sslPort\":null,\"payload\":null,\"registrationTimeUTC\":" + std::to_string(registered.us / 1000) +
           ",\"serviceType\":\"DYNAMIC\",\"uriSpec\":null}";
}

}  // namespace

void Member::start(RecipeContext& c) {
    begin(c);
    m_registered = c.now;
    m_cache.reset();
    m_name = group() ? (m_options.data.empty() ? toString(ActorId(c.client)) : m_options.data) : makeUuid(c.random, true);
    enter(c);
}

std::string Member::dataText(RecipeContext& c) const {
    if (group()) return localAddress(c.client);
    return instanceJson(nameIn(m_part.path), m_name, m_options.data.empty() ? serviceAddress(c.client) : m_options.data, m_registered);
}

void Member::enter(RecipeContext& c) {
    m_part.znode = joined(m_part.path, m_name);
    go(c, Step::Create);
}

void Member::go(RecipeContext& c, Step step) {
    m_step = step;
    switch (step) {
    case Step::Create:
        m_existed = m_gone = m_changed = false;
        return create(c, m_part.znode, CreateMode::Ephemeral, dataText(c));
    case Step::MakeParents: return send(c, m_parents.request());
    case Step::Watch: m_changed = false; return ask(c, OpCode::Exists, m_part.znode, true);
    case Step::SetData: {
        return send(c, Request(OpCode::SetData, m_part.znode, false, dataText(c)));
    }
    case Step::ReadMembers: return send(c, m_cache.next());
    case Step::Replace:
    case Step::Deleting: return ask(c, OpCode::Delete, m_part.znode);
    case Step::Rest: return;
    }
}

void Member::isIn(RecipeContext& c) {
    if (m_part.state != RecipeState::Holding) has(c, group() ? RuleId::MemberIsIn : RuleId::ServiceRegistered);
}

// What happened meanwhile has its turn.
void Member::rest(RecipeContext& c) {
    if (m_gone) return go(c, Step::Create);
    if (m_changed) return go(c, Step::Watch);
    if (group() && !m_cache.idle()) return go(c, Step::ReadMembers);
    if (group()) tellMembers(c);
    go(c, Step::Rest);
}

// GroupMember.getCurrentMembers: this one is always among them.
void Member::tellMembers(RecipeContext& c) {
    auto members = m_cache.children();
    members.try_emplace(m_name);
    std::string names;
    for (const auto& [name, data] : members) names += (names.empty() ? "" : " ") + name;
    if (names != m_part.detail) learned(c, std::move(names), static_cast<std::int64_t>(members.size()));
}

// PersistentNode.watchNode. A znode of its name that was there already gets its data, whoever made it.
void Member::watched(RecipeContext& c, const Reply& reply) {
    if (reply.error == ErrorCode::NoNode) return go(c, Step::Create);
    if (reply.error != ErrorCode::Ok) return finish(c);   // AUTHFAILED: nothing can be asked any more
    m_part.watches = m_part.znode;
    if (!std::exchange(m_existed, false)) return rest(c);
    if (reply.stat.ephemeralOwner != c.session) c.decided(RuleId::MemberNameTaken, m_part.path, {c.session.value, reply.stat.ephemeralOwner.value});
    m_part.token = reply.stat.czxid;
    go(c, Step::SetData);
}

void Member::replied(RecipeContext& c, const Request& request, const Reply& reply) {
    if (!isAnswer(c, request, reply)) return;
    const bool ok = reply.error == ErrorCode::Ok;
    switch (m_step) {
    case Step::Create:
        if (reply.error == ErrorCode::NoNode) {
            m_step = Step::MakeParents;
            return makeParents(c);
        }
        m_existed = reply.error == ErrorCode::NodeExists;
        if (!ok && !m_existed) {
            cannotCreate(c, reply.error);
            return finish(c);
        }
        if (!group() && m_existed) return go(c, Step::Replace);   // internalRegisterService: deleted and made again, so that watches fire
        if (ok) {
            m_part.token = reply.zxid;
            isIn(c);
        }
        return group() ? go(c, Step::Watch) : rest(c);
    case Step::MakeParents:
        if (!parentAnswered(c, reply.error)) go(c, Step::Create);
        return;
    case Step::Replace: return go(c, Step::Create);
    case Step::Watch: return watched(c, reply);
    case Step::SetData:   // NONODE: its watch tells of that
        if (ok) isIn(c);
        return rest(c);
    case Step::ReadMembers:
        if (reply.error == ErrorCode::AuthFailed) return finish(c);   // nothing can be asked any more
        m_cache.answered(request, reply);
        return rest(c);
    case Step::Deleting: return finish(c);
    case Step::Rest: return;
    }
}

// One event is for both: for its own one-shot watch, if that is registered, and for the group's.
void Member::heardOfZnode(RecipeContext& c, const Heard& h) {
    if (h.path == m_part.znode && !m_part.watches.empty()) {
        const bool gone = h.type == WatchEventType::NodeDeleted;
        m_part.watches.clear();
        m_gone = gone && m_step != Step::Create && m_step != Step::MakeParents;
        m_changed = !gone;
        if (gone && m_part.state == RecipeState::Holding) be(c, RecipeState::Starting);
    }
    if (below(c, m_cache, h) && !m_busy && m_step == Step::Rest) rest(c);
}

void Member::heard(RecipeContext& c, const Heard& h) {
    if (RecipeBase::over()) return;
    const bool leaving = m_step == Step::Deleting;
    if (h.type != WatchEventType::None) return group() && !leaving ? heardOfZnode(c, h) : void();
    if (h.link == LinkState::Down && m_part.state == RecipeState::Holding) return unsure(c, RuleId::MemberUnsure);
    if (h.link == LinkState::Over && leaving) return finish(c);   // its znode goes with the session
    const bool anew = linkChanged(c, h.link);
    if (h.link != LinkState::Up) return;
    if (anew && leaving) return finish(c);
    m_cache.reset();
    if (anew) return enter(c);
    if (m_part.state == RecipeState::Unsure) be(c, RecipeState::Holding);
    if (m_interrupted) return go(c, m_step == Step::Deleting || m_step == Step::MakeParents ? m_step : Step::Create);
    if (m_step == Step::Rest) go(c, Step::Create);   // RECONNECTED: it is created once more, and what is there is found
}

void Member::leave(RecipeContext& c) {
    if (m_part.state == RecipeState::Lost) return finish(c);
    if (m_part.state == RecipeState::Holding) c.note(EventKind::RecipeReleased, RuleId::None, m_part.path, {m_part.session.value});
    m_busy = false;
    if (group()) inBackground(c, OpCode::CheckWatches, m_part.path);   // CuratorCache.close
    go(c, Step::Deleting);
}

}  // namespace zab
