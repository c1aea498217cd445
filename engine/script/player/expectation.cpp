// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/expectation.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/split.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"
#include "engine/script/player/event_index.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/facts/reach.h"
#include "engine/teaching/explain/anomalies.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab::script {
namespace {

bool hasRecord(const TxnLog& log, Zxid zxid) {
    for (TxnLog::Reader reader(log, zxid); !reader.atEnd(); reader.next())
        if (reader.txn()->zxid == zxid) return true;
    return false;
}

std::string textOfReply(const Client& c) {
    const Reply& r = c.lastReply();
    if (isCreate(c.answered()) || c.answered() == OpCode::Sync) return r.path;
    if (!isGetChildren(c.answered())) return r.data;
    return joinEach(r.children, " ", std::identity());
}

/// One answer for each kind of condition.
class Checker {
public:
    Checker(const Lab& lab, EventId since, EventIndex* index = nullptr) : m_lab(lab), m_world(lab.world()), m_since(since), m_index(index) {}

    Phrase operator()(const that::Leads& c) const {
        const ServerId l = leaderOf(m_world);
        if (l) return !c.server || l == c.server ? Phrase() : say::leads(l);
        return c.server ? say::twoClauses(say::nobodyLeads, is(c.server)) : say::nobodyLeads;
    }
    Phrase operator()(const that::NobodyLeads&) const {
        const ServerId l = leaderOf(m_world);
        return l ? say::leads(l) : Phrase();
    }
    Phrase operator()(const that::Leaders& c) const {
        const auto count = std::ssize(serversLeading(m_world));
        return count >= c.count ? Phrase() : say::leadersAre(count);
    }
    Phrase operator()(const that::HasQuorum& c) const {
        const ServerId candidate = firstOf(Reach(m_world).candidates());
        if (candidate) return c.wanted ? Phrase() : say::reachesQuorum(candidate);
        return c.wanted ? say::nobodyReachesQuorum : Phrase();
    }
    Phrase operator()(const that::InState& c) const {
        return eachUp(c.servers, [&](ServerId s) { return replica(s).state() == c.state ? Phrase() : is(s); });
    }
    Phrase operator()(const that::EpochRuns& c) const {
        const ServerId l = leaderOf(m_world);
        if (!l) return say::nobodyLeads;
        const Epoch running = std::get<Leading>(replica(l).role()).epoch;
        return running == c.epoch ? Phrase() : say::epochRuns(running);
    }
    Phrase operator()(const that::HasEpoch& c) const {
        return each(c.servers, [&](ServerId s) -> Phrase {
            const std::optional<Epoch> current = replica(s).disk().currentEpoch;
            if (current == c.epoch) return {};
            return current ? say::currentEpochIs(s, *current) : say::currentEpochIsNotWritten(s);
        });
    }
    Phrase operator()(const that::HasZxid& c) const {
        return eachUp(c.servers, [&](ServerId s) { return applied(s) == c.zxid ? Phrase() : say::lastZxidIs(s, applied(s)); });
    }
    Phrase operator()(const that::Logged& c) const {
        return each(c.servers, [&](ServerId s) -> Phrase {
            const TxnLog& log = replica(s).disk().log;
            const bool logged = hasRecord(log, c.zxid), fsynced = logged && c.zxid <= log.lastSynced();
            if ((c.fsynced ? fsynced : logged) == c.wanted) return {};
            if (!logged) return say::hasNotLogged(s, c.zxid);
            return fsynced ? say::hasFsynced(s, c.zxid) : say::hasOnlyLogged(s, c.zxid);
        });
    }
    Phrase operator()(const that::Acks& c) const {
        std::int64_t count = 0;
        eachEvent(c.zxid.value, [&](const Event& e, std::int64_t) {
            if (e.kind == EventKind::AckCounted && e.args[0] == c.zxid.value) count = e.args[1];
        });
        return count == c.count ? Phrase() : say::acksSoFar(c.zxid, count);
    }
    Phrase operator()(const that::Synchronized& c) const {
        std::optional<SyncMode> last;
        eachEvent(EventKind::SyncPlanned, [&](const Event& e, std::int64_t) {
            if (e.kind == EventKind::SyncPlanned && e.peer == ActorId(c.server)) last = static_cast<SyncMode>(e.args[0]);
        });
        if (!last || last == SyncMode::None) return say::wasNotSynchronized(c.server);
        return last == c.mode ? Phrase() : say::lastSyncWas(syncName(*last));
    }
    Phrase operator()(const that::Down& c) const {
        return each(c.servers, [&](ServerId s) { return (c.refused ? host(s).life == Life::Refused : !isUp(s)) ? Phrase() : is(s); });
    }

    Phrase operator()(const that::HasZnode& c) const {
        return eachUp(c.servers, [&](ServerId s) -> Phrase {
            const Znode* z = tree(s).find(c.path);
            if ((z != nullptr) != c.wanted) return z ? say::has(s, c.path) : say::hasNo(s, c.path);
            return !z || !c.data || z->data == *c.data ? Phrase() : say::holdsOn(c.path, quoted(z->data), s);
        });
    }
    Phrase operator()(const that::HasChildren& c) const {
        return each({}, [&](ServerId s) -> Phrase {
            const Znode* z = tree(s).find(c.path);
            if (!z) return say::hasNo(s, c.path);
            return z->numChildren == c.count ? Phrase() : say::hasChildrenOn(c.path, z->numChildren, s);
        });
    }
    /// Closed or expired, the client knows no session any more; the servers are asked for the one that it had.
    Phrase operator()(const that::HasSession& c) const {
        return eachUp(c.servers, [&](ServerId s) -> Phrase {
            if (knowsSession(m_world, s, c.client) == c.wanted) return {};
            return c.wanted ? say::knowsNoSession(s, c.client) : say::knowsSession(s, c.client);
        });
    }
    Phrase operator()(const that::SameTrees& c) const {
        ServerId first;
        return eachUp(c.servers, [&](ServerId s) {
            if (!first) first = s;
            return tree(s).digest() == tree(first).digest() ? Phrase() : say::treesDiffer(first, applied(first), s, applied(s));
        });
    }

    Phrase operator()(const that::Replied& c) const {
        const Client* its = client(c.client);
        if (!its || !its->hasReply()) return say::hasNoReply(c.client);
        if (its->lastReply().error != c.error) return say::lastReplyIs(errorName(its->lastReply().error));
        if (c.text && textOfReply(*its) != *c.text) return say::replySays(quoted(textOfReply(*its)));
        if (c.least == SimTime() && c.most == kNever) return {};
        if (waitsForReply(m_world, c.client)) return say::waitsForReply(c.client);
        const SimTime took = lastWaitOf(c.client);
        return took >= c.least && took <= c.most ? Phrase() : say::replyTook(timeText(took));
    }
    Phrase operator()(const that::Unanswered& c) const {
        if (waitsForReply(m_world, c.client) == c.wanted) return {};
        return c.wanted ? say::waitsForNoReply(c.client) : say::waitsForReply(c.client);
    }
    Phrase operator()(const that::Notified& c) const {
        Phrase other = say::gotNoSuchEvent(c.client);
        const auto isIt = [&](const Event& e) {
            if (e.kind != EventKind::ClientWatchEvent || e.actor != ActorId(c.client)) return false;
            const std::string& path = m_lab.trace().text(e.text);
            const auto type = static_cast<WatchEventType>(e.args[1]);
            other = say::gotOtherEvent(c.client, watchEventName(type), path);
            return type == c.type && path == c.path;
        };
        return anyEvent(c.path, isIt) ? Phrase() : other;
    }
    /// Begun is enough: whether it has ended is a matter of how long it takes.
    Phrase operator()(const that::CalledBack& c) const {
        Phrase other = say::hadNoSuchCallback(c.client);
        std::int64_t count = 0;
        SimTime first;
        eachEvent(c.path.empty() ? c.word : c.path, [&](const Event& e, std::int64_t times) {
            const bool reply = e.kind == EventKind::ReplyCallbackStarted;
            if ((!reply && e.kind != EventKind::CallbackStarted) || e.actor != ActorId(c.client)) return;
            const std::string_view type = reply ? opName(static_cast<OpCode>(e.args[2])) : watchEventName(static_cast<WatchEventType>(e.args[1]));
            if (!isMeant(c, e, type)) other = say::hadOtherCallback(c.client, type, m_lab.trace().text(e.text));
            else if ((count += times) == 1) first = e.time;
        });
        if (c.times ? count == *c.times : count > 0) return {};
        if (count == 0) return other;
        return c.times == 0 ? say::wasCalledBackAt(c.client, secondsText(first)) : say::callbacksSoFar(c.client, count);
    }
    Phrase operator()(const that::ClientIs& c) const {
        const Client* its = client(c.client);
        const std::string_view state = its && its->state() != Client::State::Dead ? its->stateWord() : std::string_view();
        return state == c.state ? Phrase() : say::is(c.client, state.empty() ? say::down : Phrase(state));
    }
    Phrase operator()(const that::Frozen& c) const { return hostOf(c.client) && hostOf(c.client)->frozen ? Phrase() : say::doesNotStandStill(c.client); }
    Phrase operator()(const that::ConnectedTo& c) const {
        const Client* its = client(c.client);
        if (!its || its->state() != Client::State::Connected) return say::isNotConnected(c.client);
        return its->server() == c.server ? Phrase() : say::isConnectedTo(c.client, its->server());
    }
    Phrase operator()(const that::HasSeen& c) const {
        const Client* its = client(c.client);
        if (!its) return say::isNotConnected(c.client);
        return its->lastZxid() == c.zxid ? Phrase() : say::newestZxidIs(c.client, its->lastZxid());
    }

    Phrase operator()(const that::InRecipe& c) const {
        const RecipePart* part = recipeOf(m_world, c.client, c.path);
        return part && part->state == c.state ? Phrase() : recipeWords(m_world, c.client, c.path);
    }
    Phrase operator()(const that::Holds& c) const {
        const std::string who = joinEach(holdersOf(m_world, c.path), ", ", [](ActorId holder) { return toString(holder); });
        if (who == (c.client ? toString(ActorId(c.client)) : "")) return {};
        return who.empty() ? say::nobodyHolds(c.path) : say::isHeldBy(c.path, who);
    }
    Phrase operator()(const that::Holders& c) const {
        const auto count = std::ssize(holdersOf(m_world, c.path));
        return count >= c.count ? Phrase() : say::holdersAre(c.path, count);
    }
    Phrase operator()(const that::Knows& c) const {
        const RecipePart* part = recipeOf(m_world, c.client, c.path);
        if (!part) return recipeWords(m_world, c.client, c.path);
        return part->detail == c.text ? Phrase() : say::knows(c.client, quoted(part->detail));
    }
    Phrase operator()(const that::Tally& c) const {
        if (c.of == "accepted" || c.of == "rejected") {
            const auto r = m_world.resources().find(c.path);
            const std::int64_t n = r == m_world.resources().end() ? 0 : c.of == "accepted" ? r->second.accepted : r->second.rejected;
            return n == c.count ? Phrase() : say::resourceHas(c.path, c.of, n);
        }
        const RecipeObserver::Tally* t = m_lab.recipes().find(c.path);
        if (!t || t->turns.empty()) return say::nobodyHasGivenBack(c.path);
        const RecipeTurnView& last = t->turns.back().view;
        const std::int64_t n = c.of == "reads" ? last.reads : c.of == "packets" ? last.packets : last.notifications;
        return n == c.count ? Phrase() : say::lastReleaseLedTo(c.path, n);
    }

    /// The newest one that the registry has answered or refused.
    Phrase operator()(const that::LookedUp& c) const {
        const LookupSample* s = m_lab.services().last(c.client, static_cast<std::int32_t>(c.registry));
        if (!s) return say::hasLookedUpNothing(c.client);
        const bool refused = s->outcome == LookupOutcome::Refused;
        if (c.outcome == "dead" && !refused) {
            const auto& listed = *m_lab.services().lastAnswer(c.client, s->registry)->instances;
            return std::ranges::count(listed, JudgedInstance::Verdict::Gone, &JudgedInstance::verdict) > 0 ? Phrase() : say::noDeadInstance;
        }
        const bool holds = c.outcome == "answered"  ? !refused
                           : c.outcome == "found"   ? s->found
                           : c.outcome == "retried" ? s->wrong > 0
                           : c.outcome == "lost"    ? s->done && !s->found
                                                    : outcomeName(s->outcome) == c.outcome;
        if (holds) return {};
        if (refused) return say::lastLookupWasRefused;
        return s->found ? say::lastLookupFound(outcomeName(s->outcome), s->wrong) : say::lastLookupFoundNone(outcomeName(s->outcome), s->wrong);
    }
    Phrase operator()(const that::HasLease& c) const {
        return eachEureka(c.servers, [&](ServerId s, const InstanceRegistry& r) -> Phrase {
            bool there = false;
            for (const auto& [app, leases] : r.apps()) there = there || leases.contains(c.instance);
            if (there == c.wanted) return {};
            return there ? say::knows(s, quoted(c.instance)) : say::doesNotKnow(s, quoted(c.instance));
        });
    }
    Phrase operator()(const that::PreservesItself& c) const {
        return eachEureka(c.servers, [&](ServerId s, const InstanceRegistry& r) -> Phrase {
            if (r.selfPreserving() == c.wanted) return {};
            return c.wanted ? say::letsLeasesExpire(s, r.renewsLastMinute(), r.threshold()) : say::preservesItself(s, r.renewsLastMinute(), r.threshold());
        });
    }

    Phrase operator()(const that::Decided& c) const {
        Event decided;
        const auto isIt = [&](const Event& e) {
            if (e.rule != c.rule) return false;
            decided = e;
            return c.at.empty() || std::ranges::any_of(c.at, [&](ServerId s) { return e.actor == ActorId(s); });
        };
        if (anyEvent(c.rule, isIt) == c.wanted) return {};
        if (!c.wanted) return say::ruleDecidedAt(decided.actor, secondsText(decided.time));
        return c.at.empty() ? say::ruleDecidedNothing : say::ruleDecidedNothingThere;
    }
    Phrase operator()(const that::Occurred& c) const { return findAnomaly(m_lab, c.anomaly, m_since) ? Phrase() : say::hasNotHappened; }
    Phrase operator()(const that::Violated& c) const {
        std::string found;
        for (const ViolationFound& v : m_lab.checker().violations()) {
            if (v.property == c.property) return {};
            found += (found.empty() ? "" : ", ") + std::string(propertyInfo(v.property).id);
        }
        if (found.empty()) return c.property ? say::nothingIsViolated : Phrase();
        return say::violated(found);
    }

private:
    const Host& host(ServerId s) const { return m_world.host(s); }
    const Replica& replica(ServerId s) const { return host(s).server.replica(); }
    Zxid applied(ServerId s) const { return host(s).server.applied(); }
    const DataTree& tree(ServerId s) const { return host(s).server.tree(); }
    bool isUp(ServerId s) const { return host(s).life == Life::Up || host(s).life == Life::Frozen; }
    const ClientHost* hostOf(ClientId c) const { return c.value <= std::ssize(m_world.clients()) ? &*m_world.clients()[static_cast<std::size_t>(c.value - 1)] : nullptr; }
    const Client* client(ClientId c) const { return hostOf(c) ? &hostOf(c)->client : nullptr; }

    Phrase is(ServerId s) const {
        if (!m_world.config().has(s)) return say::noSuchServer(s, m_world.config().serverCount());   // it is not added yet
        switch (host(s).life) {
            case Life::Down: return say::is(s, say::down);
            case Life::Refused: return say::is(s, say::downRefused(ruleInfo(host(s).refusal).id));
            case Life::Exited: return say::is(s, say::downByItself);
            case Life::Frozen: return say::is(s, say::frozenAs(stateName(replica(s).state())));
            case Life::Up: break;
        }
        return say::is(s, stateName(replica(s).state()));
    }

    /// What the first of them has to say.
    template <class F>
    Phrase each(const that::Servers& named, F f) const {
        that::Servers running;
        for (int i = 1; named.empty() && i <= m_world.config().serverCount(); ++i)
            if (isUp(ServerId{i})) running.push_back(ServerId{i});
        if (named.empty() && running.empty()) return say::noServerRuns;
        for (const ServerId s : named.empty() ? running : named)
            if (Phrase a = m_world.config().has(s) ? f(s) : is(s); !a.empty()) return a;
        return {};
    }
    template <class F>
    Phrase eachUp(const that::Servers& named, F f) const {
        return each(named, [&](ServerId s) { return isUp(s) ? f(s) : is(s); });
    }
    template <class F>
    Phrase eachEureka(const that::Servers& named, F f) const {
        return each(named, [&](ServerId s) -> Phrase {
            const EurekaHost* h = m_world.eureka(s);
            if (!h) return say::noEureka;
            return h->up ? f(s, h->server.registry()) : say::eurekaIsDown(s);
        });
    }
    template <class F>
    bool anyEvent(const EventIndex::Subject& subject, F isIt) const {
        return m_index ? std::ranges::any_of(m_index->about(subject, m_lab), isIt, &EventIndex::Group::last) : m_lab.anyEvent(m_since, isIt);
    }
    /// `f` gets at least the events about the subject, each with the number of events that it stands for.
    template <class F>
    void eachEvent(const EventIndex::Subject& subject, F f) const {
        if (m_index) {
            for (const EventIndex::Group& group : m_index->about(subject, m_lab)) f(group.last, group.count);
        } else {
            m_lab.anyEvent(m_since, [&](const Event& e) { return f(e, 1), false; });
        }
    }

    /// The beginning of the callback meant: of a watcher ("NodeDataChanged" /a, "Expired"), by its name if one is given, or of an asynchronous call.
    bool isMeant(const that::CalledBack& c, const Event& e, std::string_view type) const {
        const std::string& text = m_lab.trace().text(e.text);
        if (e.kind == EventKind::ReplyCallbackStarted) return type == c.word && text == c.path;
        if (c.path.empty() ? type != "None" : type != c.word) return false;
        const std::string& subject = c.path.empty() ? c.word : c.path;
        return c.watcher.empty() ? text == subject || text.starts_with(subject + " \"") : text == callbackText(subject, c.watcher);
    }

    /// From the client's last call to its last reply, among the events that are kept. A call that never left has taken no time.
    SimTime lastWaitOf(ClientId c) const {
        const Trace& trace = m_lab.trace();
        const Event* reply = nullptr;
        for (EventId id = trace.lastOf(c, trace.size()); id != kNoEvent; id = trace.lastOf(c, id)) {
            const Event& e = trace.at(id);
            if (!reply && e.kind == EventKind::ClientReply) reply = &e;
            if (reply && e.kind == EventKind::ClientRequest && e.args[1] == reply->args[1]) return reply->time - e.time;
        }
        return {};
    }

    const Lab& m_lab;
    const World& m_world;
    EventId m_since;
    EventIndex* m_index;
};

}  // namespace

Phrase check(const Condition& condition, const Lab& lab, EventId since) { return std::visit(Checker(lab, since), condition); }

Phrase check(const Expect& expect, const Lab& lab, EventId since) {
    for (const Condition& condition : expect.all)
        if (Phrase instead = check(condition, lab, isHappening(condition) ? since : 0); !instead.empty()) return instead;
    return {};
}

Phrase check(const Expect& expect, const Lab& lab, EventIndex& index) {
    const auto holds = [&](const Condition& condition) { return std::visit(Checker(lab, 0, &index), condition).empty(); };
    return std::ranges::all_of(expect.all, holds) ? Phrase() : check(expect, lab);   // only the whole trace tells what happened instead
}

}  // namespace zab::script
