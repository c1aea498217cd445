// SPDX-License-Identifier: GPL-3.0-or-later
// "expect …": what holds now, or has happened since the beginning.
#include "engine/script/expectation.h"

#include "engine/base/phrases.h"
#include "engine/script/lexer.h"
#include "engine/script/until.h"
#include "engine/script/words.h"
#include "engine/zab/rules.h"

#include <algorithm>

namespace zab::script {
namespace {

using What = Expect::What;

class Checker {
public:
    Checker(const Expect& expect, const Lab& lab, EventId since)
        : m_e(expect), m_lab(lab), m_world(lab.world()), m_since(since) {}

    Phrase check() {
        switch (m_e.what) {
            case What::Leader: return leader();
            case What::NoLeader: return noLeader();
            case What::State: return forEach([this](ServerId s) { return state(s); });
            case What::Epoch: return epoch();
            case What::Zxid: return forEach([this](ServerId s) { return zxid(s); });
            case What::Znode: return forEach([this](ServerId s) { return znode(s); });
            case What::NoZnode: return forEach([this](ServerId s) { return noZnode(s); });
            case What::Reply: return reply();
            case What::Watch: return watch();
            case What::Callback: return callback(true);
            case What::NoCallback: return callback(false);
            case What::ClientState: return clientState();
            case What::Frozen: return frozen();
            case What::At: return at();
            case What::Seen: return seen();
            case What::Rule: return rule(true);
            case What::NoRule: return rule(false);
            case What::Sync: return sync();
            case What::Refused: return forEach([this](ServerId s) { return life(s, host(s).life == Life::Refused); });
            case What::Down: return forEach([this](ServerId s) { return life(s, !isUp(s)); });
            case What::SameTrees: return sameTrees();
            case What::NoViolation: return violation(false);
            case What::Violation: return violation(true);
            case What::Session: return forEach([this](ServerId s) { return session(s, true); });
            case What::Recipe: return recipe();
            case What::Holder: return holder();
            case What::Cost: return cost();
            case What::Knows: return knows();
            case What::Resource: return resource();
            case What::Children: return forEach([this](ServerId s) { return children(s); });
            case What::Lookup: return lookup();
            case What::Eureka: return forEach([this](ServerId s) { return eureka(s, true); });
            case What::NoEureka: return forEach([this](ServerId s) { return eureka(s, false); });
            case What::SelfPreservation: return forEach([this](ServerId s) { return selfPreservation(s, true); });
            case What::NoSelfPreservation: return forEach([this](ServerId s) { return selfPreservation(s, false); });
            case What::NoSession: return forEach([this](ServerId s) { return session(s, false); });
        }
        return {};
    }

private:
    const Host& host(ServerId s) const { return m_world.host(s); }
    const Replica& replica(ServerId s) const { return host(s).server.replica(); }
    bool isUp(ServerId s) const { return host(s).life == Life::Up || host(s).life == Life::Frozen; }

    Phrase lifeText(ServerId s) const {
        switch (host(s).life) {
            case Life::Down: return say::down;
            case Life::Refused: return say::downRefused(ruleInfo(host(s).refusal).id);
            case Life::Exited: return say::downByItself;
            case Life::Frozen: return say::frozenAs(stateName(replica(s).state()));
            case Life::Up: return stateName(replica(s).state());
        }
        return {};
    }

    std::vector<ServerId> servers() const {
        if (!m_e.servers.empty()) return m_e.servers;
        std::vector<ServerId> live;
        for (int i = 1; i <= m_world.config().serverCount(); ++i)
            if (isUp(ServerId{i})) live.push_back(ServerId{i});
        return live;
    }

    template <class F>
    Phrase forEach(F f) const {
        const std::vector<ServerId> list = servers();
        if (list.empty()) return say::noServerRuns;
        for (const ServerId s : list)
            if (Phrase a = f(s); !a.empty()) return a;
        return {};
    }

    Phrase leader() const {
        const ServerId l = leaderOf(m_world);
        if (l && (m_e.servers.empty() || l == m_e.servers.front())) return {};
        if (l) return say::leads(l);
        return m_e.servers.empty() ? say::nobodyLeads : say::twoClauses(say::nobodyLeads, is(m_e.servers.front()));
    }
    Phrase noLeader() const {
        const ServerId l = leaderOf(m_world);
        return l ? say::leads(l) : Phrase();
    }
    Phrase state(ServerId s) const {
        if (isUp(s) && replica(s).state() == m_e.state) return {};
        return is(s);
    }
    Phrase epoch() const {
        if (m_e.servers.empty()) {
            const ServerId l = leaderOf(m_world);
            if (!l) return say::nobodyLeads;
            const Epoch running = std::get<Leading>(replica(l).role()).epoch;
            return running == m_e.number ? Phrase() : say::epochRuns(running);
        }
        return forEach([this](ServerId s) -> Phrase {
            const std::optional<Epoch> current = replica(s).disk().currentEpoch;
            if (current == m_e.number) return {};
            return current ? say::currentEpochIs(s, *current) : say::currentEpochIsNotWritten(s);
        });
    }
    Phrase zxid(ServerId s) const {
        const Zxid z = replica(s).lastProcessed();
        if (isUp(s) && z == m_e.zxid) return {};
        return isUp(s) ? say::lastZxidIs(s, z) : is(s);
    }
    Phrase znode(ServerId s) const {
        if (!isUp(s)) return is(s);
        const Znode* z = host(s).server.tree().find(m_e.path);
        if (!z) return say::hasNo(s, m_e.path);
        if (!m_e.hasData || z->data == m_e.data) return {};
        return say::holdsOn(m_e.path, quoted(z->data), s);
    }
    Phrase noZnode(ServerId s) const {
        if (!isUp(s)) return is(s);
        return host(s).server.tree().find(m_e.path) ? say::has(s, m_e.path) : Phrase();
    }
    const Client* client() const {
        const auto i = static_cast<std::size_t>(m_e.client.value - 1);
        return i < m_world.clients().size() ? &m_world.clients()[i]->client : nullptr;
    }
    Phrase reply() const {
        const Client* c = client();
        if (!c || !c->hasReply()) return say::hasNoReply(m_e.client);
        const Reply& r = c->lastReply();
        if (errorName(r.error) != m_e.word) return say::lastReplyIs(errorName(r.error));
        if (!m_e.hasData) return {};
        std::string text = r.data;
        if (c->answered() == OpCode::Create || c->answered() == OpCode::CreateContainer || c->answered() == OpCode::Sync) text = r.path;
        if (c->answered() == OpCode::GetChildren) {
            text.clear();
            for (const std::string& child : r.children) text += (text.empty() ? "" : " ") + child;
        }
        return text == m_e.data ? Phrase() : say::replySays(quoted(text));
    }
    Phrase watch() const {
        Phrase other;
        const auto isIt = [&](const Event& e) {
            if (e.kind != EventKind::ClientWatchEvent || e.actor != ActorId(m_e.client)) return false;
            const std::string& path = m_lab.trace().text(e.text);
            const std::string_view type = watchEventName(static_cast<WatchEventType>(e.args[1]));
            other = say::gotOtherEvent(m_e.client, type, path);
            return type == m_e.word && path == m_e.path;
        };
        if (m_lab.anyEvent(m_since, isIt)) return {};
        return other.empty() ? say::gotNoSuchEvent(m_e.client) : other;
    }
    /// The beginning of the callback meant: of a watcher ("NodeDataChanged" /a, "Expired"), by its name if one is given, or of an asynchronous call.
    bool isMeant(const Event& e) const {
        const std::string& text = m_lab.trace().text(e.text);
        if (e.kind == EventKind::ReplyCallbackStarted) return opName(static_cast<OpCode>(e.args[2])) == m_e.word && text == m_e.path;
        const std::string_view type = watchEventName(static_cast<WatchEventType>(e.args[1]));
        if (m_e.path.empty() ? type != "None" : type != m_e.word) return false;
        const std::string& subject = m_e.path.empty() ? m_e.word : m_e.path;
        return m_e.watcher.empty() ? text == subject || text.starts_with(subject + " \"") : text == callbackText(subject, m_e.watcher);
    }
    // Begun is enough: whether it has ended is a matter of how long it takes.
    Phrase callback(bool wanted) const {
        Phrase other;
        SimTime when;
        const auto isIt = [&](const Event& e) {
            const bool reply = e.kind == EventKind::ReplyCallbackStarted;
            if ((!reply && e.kind != EventKind::CallbackStarted) || e.actor != ActorId(m_e.client)) return false;
            const std::string_view type = reply ? opName(static_cast<OpCode>(e.args[2])) : watchEventName(static_cast<WatchEventType>(e.args[1]));
            other = say::hadOtherCallback(m_e.client, type, m_lab.trace().text(e.text));
            when = e.time;
            return isMeant(e);
        };
        if (m_lab.anyEvent(m_since, isIt)) return wanted ? Phrase() : say::wasCalledBackAt(m_e.client, secondsText(when));
        if (!wanted) return {};
        return other.empty() ? say::hadNoSuchCallback(m_e.client) : other;
    }
    Phrase clientState() const {
        const Client* c = client();
        const std::string_view state = c && c->state() != Client::State::Dead ? c->stateWord() : std::string_view();
        return state == m_e.word ? Phrase() : say::is(m_e.client, state.empty() ? say::down : Phrase(state));
    }
    Phrase at() const {
        const Client* c = client();
        const bool connected = c && c->state() == Client::State::Connected;
        if (connected && c->server() == m_e.servers.front()) return {};
        return connected ? say::isConnectedTo(m_e.client, c->server()) : say::isNotConnected(m_e.client);
    }
    Phrase seen() const {
        const Client* c = client();
        if (!c) return say::isNotConnected(m_e.client);
        return c->lastZxid() == m_e.zxid ? Phrase() : say::newestZxidIs(m_e.client, c->lastZxid());
    }
    Phrase frozen() const {
        const auto i = static_cast<std::size_t>(m_e.client.value - 1);
        return client() && m_world.clients()[i]->frozen ? Phrase() : say::doesNotStandStill(m_e.client);
    }
    Phrase rule(bool wanted) const {
        Event decided;
        const auto isIt = [&](const Event& e) {
            if (e.rule != m_e.rule) return false;
            decided = e;
            return m_e.servers.empty() || std::any_of(m_e.servers.begin(), m_e.servers.end(), [&](ServerId s) { return e.actor == ActorId(s); });
        };
        if (m_lab.anyEvent(m_since, isIt)) return wanted ? Phrase() : say::ruleDecidedAt(decided.actor, secondsText(decided.time));
        if (!wanted) return {};
        return m_e.servers.empty() ? say::ruleDecidedNothing : say::ruleDecidedNothingThere;
    }
    Phrase sync() const {
        std::string_view mode;
        m_lab.anyEvent(m_since, [&](const Event& e) {
            if (e.kind == EventKind::SyncPlanned && e.peer == ActorId(m_e.servers.front())) mode = syncName(static_cast<SyncMode>(e.args[0]));
            return false;   // the last one counts
        });
        if (!mode.empty()) return mode == m_e.word ? Phrase() : say::lastSyncWas(mode);
        return say::wasNotSynchronized(m_e.servers.front());
    }
    Phrase is(ServerId s) const { return say::is(s, lifeText(s)); }
    Phrase life(ServerId s, bool good) const { return good ? Phrase() : is(s); }

    Phrase sameTrees() const {
        const std::vector<ServerId> list = servers();
        if (list.empty()) return say::noServerRuns;
        for (const ServerId s : list) {
            if (!isUp(s)) return is(s);
            if (host(s).server.tree().digest() != host(list.front()).server.tree().digest())
                return say::treesDiffer(list.front(), replica(list.front()).lastProcessed(), s, replica(s).lastProcessed());
        }
        return {};
    }
    Phrase violation(bool wanted) const {
        std::string found;
        for (const ViolationFound& v : m_lab.checker().violations()) {
            const std::string_view id = propertyInfo(v.property).id;
            if (wanted && id == m_e.word) return {};
            found += (found.empty() ? "" : ", ") + std::string(id);
        }
        if (found.empty()) return wanted ? say::nothingIsViolated : Phrase();
        return say::violated(found);
    }
    Phrase recipe() const {
        const RecipePart* part = recipeOf(m_world, m_e.client, m_e.path);
        return part && part->state == m_e.recipe ? Phrase() : recipeWords(m_world, m_e.client, m_e.path);
    }
    /// Who believes that it holds: one client, or nobody.
    Phrase holder() const {
        std::string who;
        bool there = false;
        int holders = 0;
        for (const auto& host : m_world.clients()) {
            const RecipePart* part = recipeOf(m_world, host->client.id(), m_e.path);
            if (!part || part->state != RecipeState::Holding) continue;
            ++holders;
            there = there || host->client.id() == m_e.client;
            who += (who.empty() ? "" : ", ") + toString(ActorId(host->client.id()));
        }
        if (m_e.client ? there && holders == 1 : holders == 0) return {};
        return who.empty() ? say::nobodyHolds(m_e.path) : say::isHeldBy(m_e.path, who);
    }
    Phrase cost() const {
        const RecipeObserver::Tally* t = m_lab.recipes().find(m_e.path);
        if (!t || t->turns.empty()) return say::nobodyHasGivenBack(m_e.path);
        const RecipeTurnView& last = t->turns.back().view;
        const std::int64_t n = m_e.word == "reads" ? last.reads : m_e.word == "packets" ? last.packets : last.notifications;
        return n == m_e.number ? Phrase() : say::lastReleaseLedTo(m_e.path, n);
    }
    Phrase knows() const {
        const RecipePart* part = recipeOf(m_world, m_e.client, m_e.path);
        if (!part) return recipeWords(m_world, m_e.client, m_e.path);
        return part->detail == m_e.data ? Phrase() : say::knows(m_e.client, quoted(part->detail));
    }
    Phrase resource() const {
        const auto r = m_world.resources().find(m_e.path);
        const std::int64_t n = r == m_world.resources().end() ? 0 : m_e.word == "accepted" ? r->second.accepted : r->second.rejected;
        return n == m_e.number ? Phrase() : say::resourceHas(m_e.path, m_e.word, n);
    }
    Phrase children(ServerId s) const {
        const Znode* node = host(s).server.tree().find(m_e.path);
        if (!node) return say::hasNo(s, m_e.path);
        return node->numChildren == m_e.number ? Phrase() : say::hasChildrenOn(m_e.path, node->numChildren, s);
    }
    Phrase session(ServerId s, bool wanted) const {
        if (!isUp(s)) return is(s);
        // Closed or expired, the client knows no session any more; the servers are asked for the one that it had.
        const bool there = knowsSession(m_lab.world(), s, m_e.client);
        if (there == wanted) return {};
        return there ? say::knowsSession(s, m_e.client) : say::knowsNoSession(s, m_e.client);
    }

    // The newest one that the registry has answered or refused.
    Phrase lookup() const {
        const LookupSample* s = m_lab.services().last(m_e.client, static_cast<std::int32_t>(m_e.number));
        if (!s) return say::hasLookedUpNothing(m_e.client);
        const bool refused = s->outcome == LookupOutcome::Refused;
        const bool holds = m_e.word == "answered"  ? !refused
                           : m_e.word == "found"   ? s->found
                           : m_e.word == "retried" ? s->wrong > 0
                           : m_e.word == "lost"    ? s->done && !s->found
                                                   : outcomeName(s->outcome) == m_e.word;
        if (holds) return {};
        if (refused) return say::lastLookupWasRefused;
        return s->found ? say::lastLookupFound(outcomeName(s->outcome), s->wrong) : say::lastLookupFoundNone(outcomeName(s->outcome), s->wrong);
    }
    Phrase eureka(ServerId s, bool wanted) const {
        const EurekaHost* h = m_world.eureka(s);
        if (!h) return say::noEureka;
        if (!h->up) return say::eurekaIsDown(s);
        bool there = false;
        for (const auto& [app, leases] : h->server.registry().apps()) there = there || leases.contains(m_e.data);
        if (there == wanted) return {};
        return there ? say::knows(s, quoted(m_e.data)) : say::doesNotKnow(s, quoted(m_e.data));
    }
    Phrase selfPreservation(ServerId s, bool wanted) const {
        const EurekaHost* h = m_world.eureka(s);
        if (!h) return say::noEureka;
        if (h->up && h->server.registry().selfPreserving() == wanted) return {};
        if (!h->up) return say::eurekaIsDown(s);
        const InstanceRegistry& r = h->server.registry();
        return wanted ? say::letsLeasesExpire(s, r.renewsLastMinute(), r.threshold()) : say::preservesItself(s, r.renewsLastMinute(), r.threshold());
    }

    const Expect& m_e;
    const Lab& m_lab;
    const World& m_world;
    EventId m_since;
};

}  // namespace

Phrase check(const Expect& expect, const Lab& lab, EventId since) { return Checker(expect, lab, since).check(); }

}  // namespace zab::script
