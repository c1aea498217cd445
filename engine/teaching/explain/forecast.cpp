// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/forecast.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>
#include <utility>

namespace zab::why {
namespace {

constexpr std::size_t kMostLines = 3;

SimTime delayOf(const Clause& news) { return std::get<SimTime>(news.values.front()); }

/// When there is too much news, the lightest goes first, and of those the latest.
int weightOf(const Clause& news) {
    using enum ClauseId;
    if (news.id == WillConnect || news.id == WillDisconnect) return 0;
    return news.id == WillExpire || news.id == WillLearn || news.id == WillGet ? 2 : 1;
}

bool mayChangeService(EventKind kind) {
    using enum EventKind;
    return kind == StateChanged || kind == ServerServing || kind == LeaderEstablished || kind == ServerExited ||
           kind == ConnectionClosed || kind == ClientConnected || kind == ClientDisconnected ||
           kind == ClientSessionExpired || kind == QuorumLost;
}

}  // namespace

Forecast::Forecast(World world, Trace trace, Goal goal, std::vector<ActorId> named)
    : m_world(std::move(world)),
      m_trace(std::move(trace)),
      m_goal(std::move(goal)),
      m_named(std::move(named)),
      m_start(m_world.now()) {
    constexpr EventId kKeptEvents = 8192;
    constexpr std::uint64_t kMostInputs = 100'000;  // under a heavy load, the horizon is nearer
    m_trace.forgetUndone(m_trace.size());
    m_trace.keepNewest(kKeptEvents);
    m_read = m_trace.size();
    m_lastInput = m_world.events() + kMostInputs;
    const EnsembleConfig& config = m_world.config();
    m_settling = config.syncTimeout() + config.tickTime * 2;
    m_horizon = config.initTimeout() + config.syncTimeout();
    for (const ActorId actor : m_named) {
        if (!actor.isClient()) continue;
        const Client& client = clientOf(actor);
        m_horizon = std::max(m_horizon, client.negotiated() + m_settling);
        if (client.outstanding() > 0 && client.recipes().empty())
            m_awaited.emplace_back(actor,
                                   (client.pending().empty() ? client.outgoing() : client.pending()).front().body->xid);
    }
    // A znode without an owner waits for the leader's next check.
    if (m_goal.kind == Goal::Kind::Delete && m_goal.actor == ActorId())
        m_horizon = m_horizon + config.containerCheckInterval;
    m_hadRole = !m_named.empty() && m_named.front().isServer() &&
                m_world.host(m_named.front().server()).server.replica().state() != ServerState::Looking;
    judgeState(m_read);
}

const Client& Forecast::clientOf(ActorId actor) const {
    return m_world.clients()[static_cast<std::size_t>(actor.client().value - 1)]->client;
}

bool Forecast::apply(const Command& command) {
    if (!m_world.apply(command, {}, m_trace).empty()) return false;
    readEvents();
    judgeState(m_read);
    return true;
}

bool Forecast::isOver() const {
    if (m_world.events() >= m_lastInput) return true;
    if (isState()) return m_outcome ? m_world.now() >= m_reached + m_settling : m_world.now() >= m_start + m_horizon;
    return m_outcome || m_world.now() >= m_start + m_horizon ||
           (m_goal.kind == Goal::Kind::None && m_news.size() >= kMostLines);
}

bool Forecast::play() {
    constexpr int kInputsPerSlice = 2000;
    for (int i = 0; i < kInputsPerSlice && !isOver(); ++i) {
        const SimTime end = isState() && m_outcome ? m_reached + m_settling : m_start + m_horizon;
        if (m_world.nextDue() > end) {
            m_world.advanceTo(end);
            break;
        }
        m_world.fireNext(m_trace);
        readEvents();
    }
    return isOver();
}

void Forecast::readEvents() {
    const EventId first = m_read;
    bool isStirred = false;
    for (m_read = std::max(m_read, m_trace.firstKept()); m_read < m_trace.size(); ++m_read) {
        const Event& e = m_trace.at(m_read);
        isStirred = isStirred || mayChangeService(e.kind);
        if (e.actor.isClient()) noteClientNews(e);
        else noteNews(e);
        if (!m_outcome) judgeEvent(e);
    }
    if (isStirred) judgeState(first);
}

// A server that is already LEADING at the start is drawn with its crown.
Clause Forecast::leads(ServerId s) const {
    const Event* chosen = m_trace.newest({{EventKind::StateChanged}, s});
    return now(chosen && chosen->time <= m_start ? ClauseId::WillStartLeading : ClauseId::WillLead, s);
}

// Each kind of news is told once for each server or client.
void Forecast::note(Clause news) {
    const auto isSame = [&](const Clause& known) {
        return known.id == news.id && known.values.at(1) == news.values.at(1);
    };
    if (std::ranges::none_of(m_news, isSame)) m_news.push_back(std::move(news));
}

void Forecast::noteNews(const Event& e) {
    using enum ClauseId;
    const bool isAskedAbout = !m_named.empty() && m_named.front() == e.actor;
    const auto isOfThisStep = [&](const Clause& known) {
        return known.values.at(1) == Clause::Value(e.actor) && (known.id == WillStepDown || known.id == WillLead);
    };
    if (e.kind == EventKind::QuorumLost) note(now(WillStepDown, e.actor));
    if (e.kind == EventKind::LeaderEstablished) note(leads(e.actor.server()));
    if (e.kind == EventKind::StateChanged) {
        const bool looks = fields::State{e}.state() == ServerState::Looking;
        if (!m_firstRoleChange)
            m_firstRoleChange =
                looks ? now(WillLook, e.actor)
                      : now(WillChoose, e.actor, m_world.host(e.actor.server()).server.replica().leader());
        if (looks && isAskedAbout && m_hadRole && std::ranges::none_of(m_news, isOfThisStep))
            note(now(WillLook, e.actor));
    }
    if (e.kind == EventKind::ServerServing && isAskedAbout && m_goal.kind != Goal::Kind::Serves)
        if (const ServerId leader = m_world.host(e.actor.server()).server.replica().leader();
            leader && leader != e.actor)
            note(now(WillServe, e.actor, leader));
    const bool isReadersServer =
        m_goal.kind == Goal::Kind::ReadNew && e.actor == ActorId(clientOf(m_goal.actor).server());
    if (isReadersServer && e.kind == EventKind::TxnApplied && fields::Write{e}.zxid() == m_goal.zxid)
        note(now(WillApply, e.actor, m_goal.zxid));
    // A deposed leader expires sessions too, but cannot commit that.
    if (e.kind != EventKind::SessionExpired || e.actor != Reach(m_world).workingLeader) return;
    for (const auto& host : m_world.clients())
        if (const Client& client = host->client; client.lastSession() == fields::Session{e}.session())
            if (std::ranges::count(m_named, ActorId(client.id())) > 0)
                note(now(client.state() == Client::State::Expired ? WillCloseToo : WillExpire, client.id()));
}

void Forecast::noteClientNews(const Event& e) {
    using enum ClauseId;
    if (std::ranges::count(m_named, e.actor) == 0) return;
    if (e.kind == EventKind::ClientReply && std::erase(m_awaited, std::pair(e.actor, fields::Call{e}.xid())) > 0) {
        const ErrorCode error = fields::Call{e}.error();
        note(error == ErrorCode::Ok ? now(WillSucceed, e.actor) : now(WillGet, e.actor, error));
    }
    if (e.actor != m_named.front()) return;
    const bool awaitsReply = std::ranges::count(m_awaited, e.actor, &std::pair<ActorId, std::int64_t>::first) > 0;
    if (e.kind == EventKind::ClientDisconnected && !awaitsReply) note(now(WillDisconnect, e.actor, e.peer));
    if (e.kind == EventKind::ClientConnected && m_goal.kind != Goal::Kind::Connected)
        note(now(WillConnect, e.actor, e.peer));
    if (e.kind == EventKind::ClientSessionExpired) note(now(WillLearn, e.actor));
}

void Forecast::judgeEvent(const Event& e) {
    using enum ClauseId;
    using Kind = Goal::Kind;
    const auto is = [&](Kind goal, EventKind kind) { return m_goal.kind == goal && e.kind == kind; };
    const auto isOwn = [&](Kind goal, EventKind kind) { return is(goal, kind) && e.actor == m_goal.actor; };
    const auto isAtPath = [&] { return m_trace.text(e.text) == m_goal.path; };
    const auto server = [&]() -> const Server& { return m_world.host(e.actor.server()).server; };
    const fields::Call call{e};
    bool hasFailed = false;
    if (is(Kind::Commit, EventKind::Committed) && fields::Write{e}.zxid() == m_goal.zxid) {
        m_outcome = now(WillCommit, m_goal.zxid);
    } else if (is(Kind::Commit, EventKind::LeaderEstablished) && fields::Established{e}.epoch() > m_goal.zxid.epoch()) {
        const Zxid inherited = fields::Established{e}.lastZxid();
        hasFailed = inherited < m_goal.zxid;
        // The trace may have forgotten an epoch in between. A write that the log lacks may then be in a snapshot.
        const bool isKnown =
            inherited.epoch() <= m_goal.zxid.epoch() || recordOf(server().replica().disk().log, m_goal.zxid);
        if (!isKnown) {
            m_goal = {};
            return;
        }
        m_outcome = now(hasFailed ? WillBeLost : WillSurvive, m_goal.zxid, e.actor);
        std::erase(m_news, leads(e.actor.server()));
    } else if (isOwn(Kind::Apply, EventKind::TxnApplied) || isOwn(Kind::Apply, EventKind::ServerServing)) {
        // A server with a full disk can apply the write and drop its tree at once. Then neither outcome is true.
        if (server().applied() >= m_goal.zxid) m_outcome = now(WillApply, e.actor, m_goal.zxid);
        else if (e.kind == EventKind::TxnApplied && fields::Write{e}.zxid() == m_goal.zxid) m_goal = {};
    } else if (isOwn(Kind::Reply, EventKind::ClientReply) && call.xid() == m_goal.number) {
        hasFailed = call.error() == ErrorCode::ConnectionLoss || call.error() == ErrorCode::SessionExpired;
        m_outcome = call.error() == ErrorCode::Ok ? now(WillSucceed, e.actor) : now(WillGet, e.actor, call.error());
    } else if (isOwn(Kind::ReadNew, EventKind::ClientReply) && isAtPath()) {
        if (call.op() == static_cast<OpCode>(m_goal.number) && call.zxid() >= m_goal.zxid)
            m_outcome = now(WillReadNew, e.actor, m_goal.zxid);
    } else if (isOwn(Kind::Acquire, EventKind::RecipeAcquired) && isAtPath()) {
        m_outcome = now(WillAcquire, e.actor, m_goal.path);
    } else if (is(Kind::Delete, EventKind::TxnApplied) || is(Kind::Delete, EventKind::LeaderEstablished)) {
        if (server().replica().state() == ServerState::Leading && !server().tree().find(m_goal.path) &&
            e.actor == Reach(m_world).workingLeader)
            m_outcome = now(WillDelete, m_goal.path);
    } else if (isOwn(Kind::Notify, EventKind::ClientWatchEvent) && isAtPath()) {
        m_outcome = now(WillNotify, e.actor, m_goal.path);
    } else if (isOwn(Kind::Learn, EventKind::ClientSessionExpired)) {
        m_outcome = now(WillLearn, e.actor);
    } else if (isOwn(Kind::Arrive, EventKind::PacketDelivered) && fields::Packet{e}.number() == m_goal.number) {
        m_outcome = now(WillArrive, e.actor);
    }
    if (m_outcome && !hasFailed) m_reached = m_world.now();
}

ServerId Forecast::leaderOfGoal() const {
    const Reach reach(m_world);
    if (m_goal.kind == Goal::Kind::AnyLeader) return reach.workingLeader;
    if (m_goal.kind != Goal::Kind::Connected) {
        const ServerId leader = reach.workingLeaderOf(m_goal.actor.server());
        return m_goal.kind == Goal::Kind::Serves || leader == m_goal.actor ? leader : ServerId();
    }
    const Client& client = clientOf(m_goal.actor);
    if (client.state() != Client::State::Connected || reach.isFrozen(m_goal.actor) ||
        !reach.linked(m_goal.actor, client.server()) || (m_goal.number != 0 && client.session().value != m_goal.number))
        return {};
    const ServerId leader = reach.workingLeaderOf(client.server());
    return leader && m_world.host(leader).server.canExpire(client.session()) ? leader : ServerId();
}

Clause Forecast::stateReached(ServerId leader, EventId since) const {
    using enum ClauseId;
    const ActorId who = m_goal.kind == Goal::Kind::AnyLeader ? ActorId(leader) : m_goal.actor;
    if (m_world.now() == m_start && who == leader && m_world.config().members.size() == 1) return now(ServesAlone, who);
    if (m_world.now() == m_start)
        return now(who == leader ? KeepsLeading : who.isServer() ? KeepsServing : KeepsSession, who);
    const auto hasJust = [&](EventKind kind, ActorId actor) {
        return m_trace.newest({{kind}, actor, m_trace.size(), since}) != nullptr;
    };
    if (who.isClient() && hasJust(EventKind::ClientConnected, who))
        return now(WillConnect, who, clientOf(who).server());
    if (who != leader && hasJust(EventKind::ServerServing, who)) return now(WillServe, who, leader);
    return hasJust(EventKind::LeaderEstablished, leader) ? leads(leader) : now(WillHaveQuorum, leader);
}

void Forecast::judgeState(EventId since) {
    if (!isState()) return;
    const ServerId leader = leaderOfGoal();
    if (std::exchange(m_leader, leader) == leader) return;  // it goes on as it was
    m_outcome = leader ? std::optional(stateReached(leader, since)) : std::nullopt;
    m_reached = leader ? m_world.now() : kNever;
}

std::optional<SimTime> Forecast::reachedAfter() const {
    // A state that has not had the time to prove itself is not promised.
    const bool isUnproven = isState() && m_reached != kNever && m_world.now() < m_reached + m_settling;
    return m_reached == kNever || isUnproven ? std::nullopt : std::optional(m_reached - m_start);
}

Clause Forecast::missed() const {
    using enum ClauseId;
    switch (m_goal.kind) {
        case Goal::Kind::AnyLeader: return now(WontElect);
        case Goal::Kind::Leads: return now(WontLead, m_goal.actor);
        case Goal::Kind::Serves:
            return now(m_world.host(m_goal.actor.server()).life == Life::Down ? StaysOff : WontServe, m_goal.actor);
        case Goal::Kind::Connected: return now(m_goal.number != 0 ? WontKeepSession : WontConnect, m_goal.actor);
        case Goal::Kind::Commit: return now(WontCommit, m_goal.zxid);
        case Goal::Kind::Apply: return now(WontApply, m_goal.actor, m_goal.zxid);
        case Goal::Kind::Reply: return now(WontReply, m_goal.actor);
        case Goal::Kind::ReadNew: return now(WontReadNew, m_goal.actor, m_goal.path, m_goal.zxid);
        case Goal::Kind::Learn: return now(WontLearn, m_goal.actor);
        case Goal::Kind::Acquire: return now(WontAcquire, m_goal.actor, m_goal.path);
        case Goal::Kind::Delete: return now(WontDelete, m_goal.path);
        case Goal::Kind::Notify: return now(WontNotify, m_goal.actor, m_goal.path);
        default: return now(WontArrive, m_goal.actor, static_cast<int>(m_goal.number));
    }
}

std::optional<Clause> Forecast::outcome() const {
    if (m_goal.kind == Goal::Kind::None) return {};
    if (!m_outcome) return missed();
    const bool hasHeld = isState() && m_reached == m_start;
    if (!hasHeld) return m_outcome;
    Clause held = *m_outcome;
    held.values.front() = m_world.now() - m_start;
    return held;
}

std::vector<Clause> Forecast::story() const {
    std::optional<Clause> result = outcome();
    std::vector<Clause> lines = m_news;
    // What comes after the outcome is no part of this story.
    if (result)
        std::erase_if(lines, [&](const Clause& news) { return news == *result || delayOf(news) > delayOf(*result); });
    // That the client will have no connection goes without saying once its session has expired.
    const bool isImplied = result && (result->id == ClauseId::WontConnect || result->id == ClauseId::WontKeepSession) &&
                           std::ranges::count(lines, ClauseId::WillLearn, &Clause::id) > 0;
    if (isImplied) result.reset();
    while (lines.size() + (result ? 1 : 0) > kMostLines)
        lines.erase(std::next(std::ranges::min_element(lines.rbegin(), lines.rend(), {}, weightOf)).base());
    if (result) lines.push_back(*result);
    return lines;
}

Clause Forecast::roles() const { return m_firstRoleChange.value_or(now(ClauseId::NoRoleChanges)); }

}  // namespace zab::why
