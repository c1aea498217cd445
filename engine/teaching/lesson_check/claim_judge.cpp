// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/claim_judge.h"

#include "engine/core/base/phrases.h"
#include "engine/script/player/expectation.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab {
namespace {

Phrase unlessClaim(bool holds, Phrase instead) { return holds ? Phrase() : std::move(instead); }

Phrase claimedState(ServerId s, ServerState state, const Lab& lab) {
    return script::check(that::InState{{s}, state}, lab);
}

/// A leader has promised its epoch before it is the current one.
Phrase claimedEpoch(const ServerView& s, Epoch epoch, const Lab& lab) {
    return s.acceptedEpoch == epoch ? Phrase() : script::check(that::HasEpoch{{s.id}, epoch}, lab);
}

/// A transaction that came in a snapshot, or is only in memory, is not in the log.
Phrase claimedTxn(const ServerView& s, Zxid zxid, const Lab& lab) {
    const bool inTree =
        zxid <= s.diskSnapshot || (zxid <= s.lastProcessed && (zxid > s.diskLast || zxid < s.diskFirst));
    return inTree ? Phrase() : script::check(that::Logged{{s.id}, zxid}, lab);
}

Phrase claimedLeader(const ServerView& s, ServerId leader, const Lab& lab) {
    if (Phrase state = claimedState(s.id, s.observer ? ServerState::Observing : ServerState::Following, lab);
        !state.empty())
        return state;
    return unlessClaim(!leader || s.leader == leader, say::followsOther(s.id, s.leader));
}

Phrase claimedCut(ServerId s, ServerId from, const ClusterView& view) {
    const auto isIt = [&](const LinkView& l) {
        return (l.a == s || l.b == s) && (!from || l.a == from || l.b == from) && (l.cutAB || l.cutBA);
    };
    return unlessClaim(s != from && std::ranges::any_of(view.links, isIt),
                       from ? say::linkIsWhole(s, from) : say::hasAllLinks(s));
}

/// Among those that run, if any does.
Phrase claimedLargestId(ServerId s, const ClusterView& view) {
    const auto runs = [](const ServerView& v) { return v.life == ServerLife::Up; };
    const bool anyRuns = std::ranges::any_of(view.servers, runs);
    for (const ServerView& v : view.servers)
        if (v.id > s && !v.observer && (runs(v) || !anyRuns)) return say::hasLargerId(v.id);
    return {};
}

/// Whether the predicate claims that something happens, as opposed to how things are.
bool isClaimOfEvent(Claim::Predicate predicate) {
    switch (predicate) {
        case Claim::Predicate::Crashes:
        case Claim::Predicate::Starts:
        case Claim::Predicate::Returns:
        case Claim::Predicate::Freezes:
        case Claim::Predicate::Fails:
        case Claim::Predicate::LosesNetwork:
        case Claim::Predicate::Connects:
        case Claim::Predicate::Calls:
        case Claim::Predicate::Releases: return true;
        default: return false;
    }
}

}  // namespace

ClaimJudge::ClaimJudge(const Scenario& scenario)
    : m_servers(scenario.ensemble.serverCount()), m_myIds(scenario.ensemble.myIds), m_counters{{0, 0}} {
    const auto add = [this](const std::vector<Zxid>& zxids) {
        for (const Zxid zxid : zxids) m_onDisks.insert(zxid), m_counters.emplace(zxid.epoch(), 0);
    };
    for (const auto& [server, disk] : scenario.disks) {
        for (const auto& epoch : {disk.acceptedEpoch, disk.currentEpoch, disk.currentEpochTmp})
            m_counters.emplace(epoch.value_or(0), 0);
        for (const std::vector<Zxid>& file : disk.log) add(file);
        for (const DiskImage::Snapshot& snapshot : disk.snapshots) add(snapshot.txns), add({snapshot.zxid});
    }
}

void ClaimJudge::read(const Event& e) {
    using Predicate = Claim::Predicate;
    const auto note = [&](ActorId who, std::initializer_list<Predicate> facts) {
        for (const Predicate fact : facts) m_newest[{who, fact}] = e.id;
    };
    if (e.actor.isClient()) m_clients.insert(e.actor.client());
    m_wentOn = m_wentOn || !isLessonText(e.kind);
    switch (e.kind) {
        case EventKind::Command: m_stretch = m_lastText; break;
        case EventKind::Say:
        case EventKind::Ask: m_lastText = e.id; break;
        case EventKind::EpochDecided: m_counters.emplace(fields::Established{e}.epoch(), 0); break;
        case EventKind::ProposalMade: {
            std::int64_t& counter = m_counters[fields::Write{e}.zxid().epoch()];
            counter = std::max(counter, fields::Write{e}.zxid().counter());
            break;
        }
        case EventKind::LeaderEstablished: m_lastLeader = e.actor.server(); break;
        case EventKind::LeaderElected: note(fields::Vote{e}.candidate(), {Predicate::IsElected}); break;
        case EventKind::ServerCrashed:
        case EventKind::ServerExited: note(e.actor, {Predicate::Crashes, Predicate::Fails}); break;
        case EventKind::ServerStarted:
        case EventKind::ServerRefused: note(e.actor, {Predicate::Starts, Predicate::Returns}); break;
        case EventKind::ServerThawed:
        case EventKind::ServerServing: note(e.actor, {Predicate::Returns}); break;
        case EventKind::LinkHealed: note(e.actor, {Predicate::Returns}), note(e.peer, {Predicate::Returns}); break;
        case EventKind::LinkCut:
            note(e.actor, {Predicate::LosesNetwork, Predicate::Fails}),
                note(e.peer, {Predicate::LosesNetwork, Predicate::Fails});
            break;
        case EventKind::ServerFrozen:
        case EventKind::ClientFrozen: note(e.actor, {Predicate::Freezes, Predicate::Fails}); break;
        case EventKind::ClientConnecting: note(e.actor, {Predicate::Connects}); break;
        case EventKind::ResourceRequested:
        case EventKind::ClientRequest:
        case EventKind::ClientReply: note(e.actor, {Predicate::Calls}); break;
        case EventKind::RecipeReleased: note(e.actor, {Predicate::Releases}); break;
        default: break;
    }
}

bool ClaimJudge::knows(const Mention& named) const {
    if (named.kind == Mention::Kind::Server)
        return m_myIds.find(named.value) && m_myIds.find(named.value).value <= m_servers;
    if (named.kind == Mention::Kind::Client)
        return m_clients.contains(ClientId{static_cast<std::int32_t>(named.value)});
    if (named.kind == Mention::Kind::Epoch) return m_counters.contains(named.value);
    const Zxid zxid{named.value};
    const auto epoch = m_counters.find(zxid.epoch());
    return m_onDisks.contains(zxid) || (epoch != m_counters.end() && zxid.counter() <= epoch->second);
}

bool ClaimJudge::happened(ActorId who, Claim::Predicate fact, EventId since) const {
    const auto newest = m_newest.find({who, fact});
    return newest != m_newest.end() && newest->second >= since;
}

Phrase ClaimJudge::againstServer(const Claim& claim, EventId since, const Lab& lab) const {
    using Predicate = Claim::Predicate;
    const ServerId id = claim.who.server();
    const ClusterView view = lab.view();
    const ServerView& s = view.servers[static_cast<std::size_t>(id.value - 1)];
    const Zxid zxid{claim.number};
    Phrase leads = claimedState(id, ServerState::Leading, lab), down = script::check(that::Down{{id}}, lab);
    switch (claim.fact) {
        case Predicate::Leads: return leads;
        case Predicate::LeadsInEpoch: return leads.empty() ? claimedEpoch(s, claim.number, lab) : leads;
        case Predicate::IsCalledLeader: {
            const bool wasBefore = down.empty() && (!m_lastLeader || happened(id, Predicate::Crashes, since));
            return unlessClaim(id == m_lastLeader || wasBefore, leads);
        }
        case Predicate::IsElected: return unlessClaim(happened(id, Predicate::IsElected, since), leads);
        case Predicate::Follows: return claimedLeader(s, claim.other, lab);
        case Predicate::IsLooking: return claimedState(id, ServerState::Looking, lab);
        case Predicate::IsObserving: return claimedState(id, ServerState::Observing, lab);
        case Predicate::HasEpoch: return claimedEpoch(s, claim.number, lab);
        case Predicate::EndsAt:
            return unlessClaim(zxid == s.diskLast || zxid == s.lastLogged || zxid == s.lastProcessed,
                               say::logEndsAt(id, std::max(s.diskLast, s.lastLogged)));
        case Predicate::HasTxn: return claimedTxn(s, zxid, lab);
        case Predicate::HasApplied:
            return zxid <= s.lastProcessed ? Phrase() : script::check(that::HasZxid{{id}, zxid}, lab);
        case Predicate::HasZnode:
            return down.empty() || !s.serving ? Phrase() : script::check(that::HasZnode{{id}, claim.path, {}}, lab);
        case Predicate::HasLargestId: return claimedLargestId(id, view);
        case Predicate::VotesFor:
            return unlessClaim(s.vote.leader == claim.other,
                               s.vote.leader ? say::votesForOther(id, s.vote.leader) : say::is(id, say::down));
        case Predicate::IsDown: return down;
        case Predicate::IsUp: return unlessClaim(!down.empty(), say::is(id, say::down));
        case Predicate::Serves: return unlessClaim(s.serving, say::servesNobody(id));
        case Predicate::HasCrashed: return unlessClaim(happened(id, Predicate::Crashes, since), down);
        case Predicate::IsFrozen: return unlessClaim(s.life == ServerLife::Frozen, say::doesNotStandStill(id));
        case Predicate::IsCutOff: return claimedCut(id, claim.other, view);
        default: return {};
    }
}

Phrase ClaimJudge::againstClient(const Claim& claim, const Lab& lab) const {
    using Predicate = Claim::Predicate;
    const ClientId id = claim.who.client();
    const ClusterView view = lab.view();
    const auto c = std::ranges::find(view.clients, id, &ClientView::id);
    if (c == view.clients.end()) return say::isNotConnected(id);
    switch (claim.fact) {
        case Predicate::Crashes:
        case Predicate::HasCrashed: return unlessClaim(!c->alive, say::hasNotCrashed(id));
        case Predicate::IsFrozen: return script::check(that::Frozen{id}, lab);
        case Predicate::IsClientOf:
            return c->server == claim.other ? Phrase() : script::check(that::ConnectedTo{id, claim.other}, lab);
        case Predicate::HasAnswer: return unlessClaim(c->done > 0, say::hasNoReply(id));
        case Predicate::HasRead:
            return unlessClaim(c->read.value == std::to_string(claim.number),
                               c->read.op == OpCode::None ? say::hasNoReply(id) : say::hasReadOther(id, c->read.value));
        default: break;
    }
    Phrase instead = say::holdsNothing(id);
    for (const RecipeView& recipe : view.recipes) {
        if (std::ranges::count(recipe.parts, id, &RecipePartView::client) == 0) continue;
        instead = script::check(that::InRecipe{id, recipe.path, RecipeState::Holding}, lab);
        if (instead.empty()) break;
    }
    return instead;
}

Phrase ClaimJudge::against(const Claim& claim, EventId since, const Lab& lab) const {
    if (claim.fact == Claim::Predicate::Exists)
        return unlessClaim(knows(claim.named), claim.due == Claim::Due::Ever ? say::neverInRun(claim.words)
                                                                             : say::notInRunYet(claim.words));
    if (!claim.who.isClient() && !lab.scenario().ensemble.has(claim.who.server()))
        return {};  // its name is refuted, and that is enough
    const bool clientCrashes =
        claim.who.isClient() && claim.fact == Claim::Predicate::Crashes;  // no event tells of that
    if (isClaimOfEvent(claim.fact) && !clientCrashes)
        return unlessClaim(happened(claim.who, claim.fact, since), say::doesNotHappenTo(claim.who));
    return claim.who.isClient() ? againstClient(claim, lab) : againstServer(claim, since, lab);
}

void ClaimJudge::look(const Lab& lab) {
    lab.anyEvent(std::min(m_read, lab.trace().size()), [this](const Event& e) { return read(e), false; });
    m_read = lab.trace().size();
    std::erase_if(m_open, [&](const Open& open) { return against(open.unless.claim, open.since, lab).empty(); });
}

void ClaimJudge::nextText(const Lab& lab) {
    look(lab);
    if (std::exchange(m_wentOn, false)) refute(Claim::Due::Soon);
}

void ClaimJudge::hear(const std::vector<Claim>& claims, std::size_t tag, const Lab& lab) {
    for (const Claim& claim : claims) {
        Refuted refuted{claim, tag, against(claim, m_stretch, lab)};
        if (refuted.seen.empty()) continue;
        if (claim.due == Claim::Due::Now) m_refuted.push_back(std::move(refuted));
        else m_open.push_back({std::move(refuted), m_stretch});
    }
}

void ClaimJudge::finish() { refute(Claim::Due::Ever); }

void ClaimJudge::refute(Claim::Due upTo) {
    const auto isDue = [&](const Open& open) { return open.unless.claim.due <= upTo; };
    for (const Open& open : m_open)
        if (isDue(open)) m_refuted.push_back(open.unless);
    std::erase_if(m_open, isDue);
}

}  // namespace zab
