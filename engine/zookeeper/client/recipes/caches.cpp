// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/client/recipes/caches.h"

#include "engine/zookeeper/tree/paths.h"

#include <algorithm>

namespace zab {
namespace {

/// What stands behind "key": up to the next comma, without quotes.
std::string fieldOf(const std::string& json, const std::string& key) {
    const std::size_t at = json.find("\"" + key + "\":");
    if (at == std::string::npos) return {};
    const std::size_t from = at + key.size() + 3;
    std::string value = json.substr(from, json.find_first_of(",}", from) - from);
    std::erase(value, '"');
    return value;
}

}  // namespace

std::string addressIn(const std::string& json) {
    const std::string address = fieldOf(json, "address"), port = fieldOf(json, "port");
    return address.empty() || port.empty() || port == "null" ? address : address + ":" + port;
}

// --- NodeCache ---------------------------------------------------------------------------------------------------------

void NodeCache::start(RecipeContext& c) {
    begin(c);
    read(c);
}

void NodeCache::read(RecipeContext& c) {
    m_again = false;
    ask(c, OpCode::GetData, m_part.path, true);
}

// reset: creatingParentContainersIfNeeded
void NodeCache::parentAsked(RecipeContext& c, const Request& request, const Reply& reply) {
    if (request.op() == OpCode::Exists && request.path() == parentPath(m_part.path) && reply.error == ErrorCode::NoNode)
        c.decided(RuleId::RecipeMakesContainers, m_part.path, {c.session.value});
    if (m_parents.fails(reply.error)) {
        cannotCreate(c, reply.error);
        return finish(c);
    }
    m_parents.answered(reply.error);
    if (!nextParent(c)) ask(c, OpCode::Exists, m_part.path, true);
}

void NodeCache::replied(RecipeContext& c, const Request& request, const Reply& reply) {
    if (!isAnswer(c, request, reply)) return;
    if (reply.error == ErrorCode::AuthFailed) return finish(c);   // nothing can be asked any more
    if (request.path() != m_part.path) return parentAsked(c, request, reply);
    m_part.watches = m_part.path;
    if (request.op() == OpCode::Exists) {
        if (reply.error == ErrorCode::Ok) return read(c);   // made between the two questions
        m_part.detail.clear();
        m_part.knownAt = c.now;
        return be(c, RecipeState::Waiting);
    }
    if (reply.error == ErrorCode::NoNode) {
        c.decided(RuleId::RecipeNothingThereYet, m_part.path, {c.session.value});
        m_parents.begin(std::string(parentPath(m_part.path)), CreateMode::Container);
        if (!nextParent(c)) ask(c, OpCode::Exists, m_part.path, true);
        return;
    }
    learned(c, reply.data, reply.stat.version);
    m_part.knownAt = c.now;
    be(c, RecipeState::Holding);
    if (m_again) read(c);
}

void NodeCache::heard(RecipeContext& c, const Heard& h) {
    if (over()) return;
    if (h.type != WatchEventType::None) {
        if (h.path != m_part.path) return;
        m_part.watches.clear();
        again(c, h.type);
        if (m_busy) m_again = true;
        else if (!m_interrupted) read(c);
        return;
    }
    if (h.link == LinkState::Down && m_part.state != RecipeState::Unsure && m_part.state != RecipeState::Lost) return unsure(c, RuleId::ListenerKeepsWhatItKnew);
    const bool anew = linkChanged(c, h.link);
    if (h.link == LinkState::Up && (anew || !m_busy)) read(c);   // whatever changed meanwhile: read again, with a new watch
}

void NodeCache::leave(RecipeContext& c) {
    removeWatchers(c);
    finish(c);
}

// --- ServiceCache ------------------------------------------------------------------------------------------------------

void ServiceCache::start(RecipeContext& c) {
    begin(c);
    m_making = true;   // EnsureContainers
    m_cache.reset();
    makeParents(c);
    if (!m_busy) next(c);   // the root is always there
}

void ServiceCache::next(RecipeContext& c) {
    m_making = false;
    if (!m_cache.idle()) return send(c, m_cache.next());
    std::vector<std::string> instances;
    std::string text;
    for (const auto& [id, json] : m_cache.children()) instances.push_back(addressIn(json));
    std::sort(instances.begin(), instances.end());
    for (const std::string& where : instances) text += (text.empty() ? "" : " ") + where;
    const bool news = m_part.knownAt.us == 0 || m_part.instances != instances;
    m_part.instances = std::move(instances);
    m_part.knownAt = c.now;
    be(c, RecipeState::Holding);
    if (news) learned(c, std::move(text), static_cast<std::int64_t>(m_part.instances.size()));
}

void ServiceCache::replied(RecipeContext& c, const Request& request, const Reply& reply) {
    if (!isAnswer(c, request, reply)) return;
    if (reply.error == ErrorCode::AuthFailed) return finish(c);   // nothing can be asked any more
    if (m_making && parentAnswered(c, reply.error)) return;
    if (!m_making) m_cache.answered(request, reply);
    next(c);
}

void ServiceCache::heard(RecipeContext& c, const Heard& h) {
    if (over()) return;
    if (h.type != WatchEventType::None) {
        if (below(c, m_cache, h) && !m_busy && !m_interrupted) next(c);
        return;
    }
    if (h.link == LinkState::Down && m_part.state != RecipeState::Unsure && m_part.state != RecipeState::Lost) return unsure(c, RuleId::ListenerKeepsWhatItKnew);
    linkChanged(c, h.link);
    if (h.link != LinkState::Up) return;
    m_cache.reset();   // PersistentWatcher adds its watch after every connection, and everything is read again
    if (m_busy) return;
    if (m_making) return send(c, m_parents.request());
    next(c);
}

void ServiceCache::leave(RecipeContext& c) {
    inBackground(c, OpCode::CheckWatches, m_part.path);
    finish(c);
}

}  // namespace zab
