// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/questions/evidence.h"

#include "engine/script/language/condition.h"
#include "engine/script/player/played_run.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/explain/anomalies.h"
#include "engine/teaching/questions/options.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::size_t kLongestStory = 5;

class EvidenceFinder {
public:
    using K = EventKind;
    EvidenceFinder(const Lab& lab, EventId since) : m_lab(lab), m_since(since) {}

    Evidence take() {
        if (m_found.event == kNoEvent) note([](const Event& e) { return !isNoise(e) && !isLessonText(e.kind); });
        completeStory();
        if (m_found.spots.empty()) add({m_decider});
        return std::move(m_found);
    }

    void operator()(const that::Leads&) {
        atServers({script::leaderOf(m_lab.world())}, {K::LeaderElected, K::LeaderEstablished});
    }
    void operator()(const that::NobodyLeads&) { atServers({}, {K::VoteTallied, K::QuorumLost}); }
    void operator()(const that::Leaders&) { atServers(script::serversLeading(m_lab.world()), {K::StateChanged}); }
    void operator()(const that::HasQuorum&) { atServers({}, {K::LinkCut, K::LinkHealed, K::ServerStarted}); }
    void operator()(const that::InState& c) { atServers(c.servers, {K::StateChanged}); }
    void operator()(const that::EpochRuns&) { atServers({script::leaderOf(m_lab.world())}, {K::EpochDecided}); }
    void operator()(const that::HasEpoch& c) { atServers(c.servers, {K::CurrentEpochWritten}); }
    void operator()(const that::HasZxid& c) { atServers(c.servers, {K::TxnApplied, K::TxnReplayed}, c.zxid); }
    void operator()(const that::Logged& c) {
        const auto isOnDisk = [&](const Event& e) {
            return e.kind == K::FsyncDone && fields::Write{e}.zxid() == c.zxid &&
                   std::ranges::count(c.servers, e.actor.server()) > 0;
        };
        const Event* written = note(isOnDisk);
        if (written) tell(written->id);  // also from before the question: that it was there then is the reason
        if (written) atServers(c.servers, {}, c.zxid);
        else atServers(c.servers, {K::LogAppended, K::LogTruncated}, c.zxid);
    }
    void operator()(const that::Acks& c) {
        if (const Event* e =
                note([&](const Event& x) { return x.kind == K::AckCounted && fields::Write{x}.zxid() == c.zxid; }))
            add({e->actor, c.zxid});
    }
    void operator()(const that::Synchronized& c) {
        add({c.server});
        note([&](const Event& e) { return e.kind == K::SyncPlanned && e.peer == ActorId(c.server); });
    }
    void operator()(const that::Down& c) {
        atServers(c.servers, {K::ServerCrashed, K::ServerRefused, K::ServerExited});
    }
    void operator()(const that::HasZnode& c) {
        if (c.wanted) atServers(c.servers, {K::TxnApplied, K::SnapshotLoaded}, {}, c.path);
        else atServers(c.servers, {K::TxnApplied, K::SnapshotLoaded, K::LogTruncated, K::AckCounted}, {}, c.path);
    }
    void operator()(const that::HasChildren& c) { atServers({}, {K::TxnApplied}, {}, c.path); }
    void operator()(const that::HasSession& c) {
        add({c.client});
        const auto& clients = m_lab.world().clients();
        const SessionId session = c.client.value <= std::ssize(clients)
                                      ? clients[static_cast<std::size_t>(c.client.value - 1)]->client.lastSession()
                                      : SessionId();
        const auto ends = [&](K kind) {
            return note([&](const Event& e) { return e.kind == kind && fields::Session{e}.session() == session; });
        };
        if (c.wanted)
            note([&](const Event& e) { return e.kind == K::ClientConnected && e.actor == ActorId(c.client); });
        else if (const Event* end = ends(K::SessionExpired)) tell(end->id);
        else ends(K::SessionClosed);
    }
    void operator()(const that::SameTrees& c) { atServers(c.servers, {K::TxnApplied}); }
    void operator()(const that::Replied& c) { atClient(c.client, {K::ClientReply}); }
    void operator()(const that::Unanswered& c) { atClient(c.client, {K::ClientRequest}); }
    void operator()(const that::Notified& c) { atClient(c.client, {K::ClientWatchEvent}); }
    void operator()(const that::CalledBack& c) {
        if (!c.times) return atClient(c.client, {K::CallbackStarted, K::ReplyCallbackStarted, K::ClientEventQueued});
        // A count is explained only by all the calls that it counts.
        add({c.client});
        EventId before = m_lab.trace().size();
        const auto isEarlierCall = [&](const Event& e) {
            return e.id < before && e.kind == K::CallbackStarted && e.actor == ActorId(c.client);
        };
        for (std::int64_t told = 0; told < *c.times && told < static_cast<std::int64_t>(kLongestStory); ++told)
            if (const Event* call = note(isEarlierCall)) before = call->id;
    }
    void operator()(const that::ClientIs& c) {
        atClient(c.client, {K::ClientConnected, K::ClientDisconnected, K::ClientSessionExpired});
    }
    void operator()(const that::Frozen& c) { atClient(c.client, {K::ClientFrozen}); }
    void operator()(const that::ConnectedTo& c) { atClient(c.client, {K::ClientConnected}); }
    void operator()(const that::HasSeen& c) { atClient(c.client, {K::ClientReply}); }
    void operator()(const that::InRecipe& c) {
        atClient(c.client, {K::RecipeWaits, K::RecipeAcquired, K::RecipeUnsure, K::RecipeReleased, K::RecipeLost,
                            K::RecipeEnded});
    }
    void operator()(const that::Holds& c) {
        if (c.client) atClient(c.client, {K::RecipeAcquired});
    }
    void operator()(const that::Holders& c) {
        for (const ClientId holder : script::holdersOf(m_lab.world(), c.path)) atClient(holder, {K::RecipeAcquired});
    }
    void operator()(const that::Knows& c) { atClient(c.client, {K::RecipeLearned}); }
    void operator()(const that::Tally& c) {
        const K kind = c.of == "accepted" || c.of == "rejected" ? K::ResourceAnswered : K::ClientWatchEvent;
        if (const Event* e = note([&](const Event& x) { return x.kind == kind; })) add({e->actor});
    }
    void operator()(const that::LookedUp& c) {
        if (c.outcome == "found" || c.outcome == "retried" || c.outcome == "lost")
            return atClient(c.client, {K::InstanceCalled});
        add({c.client});
        const auto isOfRegistry = [&](const Event& e) {
            const Event* started = m_lab.trace().find(e.cause);
            while (started && started->kind != K::LookupStarted) started = m_lab.trace().find(started->cause);
            return started && fields::Lookup{*started}.registry() == static_cast<std::int64_t>(c.registry);
        };
        note([&](const Event& e) {
            return e.actor == ActorId(c.client) && (e.kind == K::LookupAnswered || e.kind == K::LookupRefused) &&
                   isOfRegistry(e);
        });
    }
    void operator()(const that::HasLease& c) { atServers(c.servers, {}); }
    void operator()(const that::PreservesItself& c) { atServers(c.servers, {}); }
    void operator()(const that::Decided& c) {
        const auto isIt = [&](const Event& e) {
            return e.rule == c.rule && (c.at.empty() || std::ranges::count(c.at, e.actor.server()) > 0);
        };
        if (const Event* e = note(isIt); e && m_decider == ActorId()) m_decider = e->actor;
    }
    void operator()(const that::Occurred& c) {
        const EventId id = findAnomaly(m_lab, c.anomaly, 0).value_or(AnomalyFound()).event;
        if (const Event* e = note([id](const Event& x) { return x.id == id; })) add({e->actor});
    }
    void operator()(const that::Violated&) {
        note([](const Event& e) { return e.kind == K::Violation; });
    }

private:
    /// The newest such event, which is the one to look at unless an earlier condition has one.
    template <class IsIt>
    const Event* note(IsIt isIt) {
        constexpr EventId kMostRead = 100'000;
        const Event* e = m_lab.trace().newest({.from = m_lab.trace().size() - kMostRead}, isIt);
        if (!e) return nullptr;
        if (m_found.event == kNoEvent) m_found.event = e->id;
        if (e->id >= m_since || e->id == m_found.event) tell(e->id);
        return e;
    }
    void tell(EventId id) {
        if (m_found.story.size() < kLongestStory && std::ranges::count(m_found.story, id) == 0)
            m_found.story.push_back(id);
    }

    bool isAmongActions(EventId id) const {
        const Trace& trace = m_lab.trace();
        return std::ranges::any_of(m_found.story, [&](EventId told) {
            return trace.at(told).kind == K::Command && std::ranges::count(actionsFrom(told, trace), id) > 0;
        });
    }

    void completeStory() {
        const Trace& trace = m_lab.trace();
        const auto isTold = [&](const Event& e) {
            return std::ranges::any_of(
                m_found.story, [&](EventId id) { return trace.at(id).kind == e.kind && trace.at(id).rule == e.rule; });
        };
        std::vector<EventId> deeds;  // the newest first
        for (const Event* e = trace.lastMoment(K::Command, trace.size()); e && e->id >= m_since && trace.has(e->id);
             e = trace.lastMoment(K::Command, e->id)) {
            if (!deeds.empty() && actionsFrom(e->id, trace).size() > 1) deeds.pop_back();
            deeds.push_back(e->id);
        }
        constexpr std::ptrdiff_t kMostActions = 8;
        if (std::ssize(deeds) > kMostActions) deeds.erase(deeds.begin() + kMostActions - 1, deeds.end() - 1);
        for (const EventId deed : deeds)  // whatever room is left: any of them may have decided
            if (std::ranges::count(m_found.story, deed) == 0) m_found.story.push_back(deed);
        // A cut that was made before the question, and still holds, is a part of every answer.
        const Event* cut = trace.lastMoment(K::LinkCut, trace.size());
        const Event* cutting = cut ? trace.lastMoment(K::Command, cut->id) : nullptr;
        for (const Event* e = cutting;
             e && trace.has(e->id) && std::ranges::count(actionsFrom(e->id, trace), cutting->id) > 0;
             e = trace.lastMoment(K::Command, e->id))
            cutting = e;
        if (cutting && trace.has(cutting->id) && !isAmongActions(cutting->id) &&
            std::ranges::any_of(m_lab.view().links, [](const LinkView& l) { return l.cutAB || l.cutBA; }))
            m_found.story.push_back(cutting->id);
        for (const Event* e = trace.find(m_found.event); e && e->id >= m_since; e = trace.find(e->cause))
            if (trace.isKeyMoment(e->id) && !isLessonText(e->kind) && !isTold(*e) && !isAmongActions(e->id))
                tell(e->id);
        std::ranges::sort(m_found.story);
    }

    void add(Evidence::Spot spot) {
        if (spot.actor != ActorId() && std::ranges::count(m_found.spots, spot) == 0)
            m_found.spots.push_back(std::move(spot));
    }
    void atServers(that::Servers servers, std::initializer_list<K> kinds, Zxid zxid = {},
                   const std::string& path = {}) {
        const World& world = m_lab.world();
        const bool all = servers.empty();
        for (int i = 1; all && i <= world.config().serverCount(); ++i)
            if (world.host(ServerId{i}).life == Life::Up) servers.push_back(ServerId{i});
        for (const ServerId server : servers) add({server, zxid, path});
        note([&](const Event& e) {
            return std::ranges::count(kinds, e.kind) > 0 && e.actor.isServer() &&
                   std::ranges::count(servers, e.actor.server()) > 0;
        });
    }
    void atClient(ClientId client, std::initializer_list<K> kinds) {
        add({client});
        note([&](const Event& e) { return e.actor == ActorId(client) && std::ranges::count(kinds, e.kind) > 0; });
    }

    const Lab& m_lab;
    EventId m_since;
    Evidence m_found;
    ActorId
        m_decider;  ///< where a rule has decided is often not what it has decided about: ringed only if nothing else is
};

}  // namespace

std::vector<EventId> actionsFrom(EventId first, const Trace& trace) {
    std::vector<EventId> deeds{first};
    for (EventId id = first + 1;
         trace.has(id) && trace.at(id).time == trace.at(first).time && !isLessonText(trace.at(id).kind); ++id)
        if (trace.at(id).kind == EventKind::Command) deeds.push_back(id);
    return deeds;
}

Evidence evidenceFor(const Expect& expect, const Lab& lab, EventId since) {
    EvidenceFinder finder(lab, since);
    for (const Condition& condition : expect.all) std::visit(finder, condition);
    return finder.take();
}

std::vector<Evidence::Spot> highlightsOfCaption(const PlayedRun& run) {
    const Trace& trace = run.lab.trace();
    const Event* last = trace.find(trace.size() - 1);
    if (!run.player.tells() || !last || last->kind != EventKind::Say) return {};
    const std::vector<Statement>& all = run.player.script().statements;
    int captionsLeft = run.player.saysDone();
    for (std::size_t i = 0; i < all.size(); ++i) {
        const Say* caption = textOf(all[i]);
        if (!caption || --captionsLeft != 0) continue;
        const Expect* because = becauseBehind(all, i);
        if (because && caption->kind == Say::Kind::Sentence) return evidenceFor(*because, run.lab, trace.size()).spots;
    }
    return {};
}

}  // namespace zab
