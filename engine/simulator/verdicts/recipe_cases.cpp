// SPDX-License-Identifier: GPL-3.0-or-later
// Where a client ends up in a recipe, what a lock's resource says to it, and what its lookup finds.
#include "engine/simulator/check/service_observer.h"
#include "engine/simulator/verdicts/cases.h"

namespace zab::verdicts {
namespace {

ClauseId wordingOfWait(const RecipePart& part, const CaseInput& h) {
    if (part.kind == RecipeKind::Barrier || part.kind == RecipeKind::DoubleBarrier) return WaitsAtBarrier;
    if (part.kind == RecipeKind::Queue) return WaitsForElement;
    const Znode* ahead = isChain(part.kind) && h.workingLeader ? h.leadersTree().find(part.watches) : nullptr;
    return ahead && ahead->ephemeralOwner == part.session ? WaitsForItself : Waits;
}

Clause holdingClause(ClientId client, const RecipePart& part) {
    if (part.kind == RecipeKind::Barrier || part.kind == RecipeKind::DoubleBarrier)
        return clauseOf(PassedBarrier, client, part.path);
    if (part.kind == RecipeKind::Election) return clauseOf(Elected, client, part.path);
    return clauseOf(isChain(part.kind) ? Holds : TakesPart, client, part.path);
}

}  // namespace

void RecipeCase::see(const Event& e, const CaseInput& h) {
    if (!e.actor.isClient() || h.trace.text(e.text) != m_path) return;
    if (e.actor != ActorId(m_client)) {
        if (e.kind == EventKind::RecipeAcquired && m_hasReleased && !fields::Acquired{e}.isAgain())
            m_handovers.emplace(e.actor.client(), handoverTo(e.actor.client(), m_path, m_committedAtRelease, h));
        return;
    }
    m_hasReleased = m_hasReleased || e.kind == EventKind::RecipeReleased;
    if (e.kind == EventKind::RecipeReleased) m_committedAtRelease = h.record.committed;
    if (e.rule == RuleId::QueueOffered) m_ending = Offered;
    if (e.rule == RuleId::QueueTaken) m_ending = TookElement;
    m_hasMissedElement = m_hasMissedElement || e.rule == RuleId::QueueNobodyKnowsWho;
    const fields::Fencing use{e};
    if (e.rule == RuleId::FencingNothingHeld) m_use = clauseOf(NoToken, m_client, m_path);
    if (e.rule == RuleId::FencingNotAsked) m_use = clauseOf(TokenUnchecked, m_client);
    if (e.rule == RuleId::FencingAccepts) m_use = clauseOf(TokenAccepted, m_client, use.token());
    if (e.rule == RuleId::FencingRejects) m_use = clauseOf(TokenRejected, m_client, use.token(), use.highest());
}

CaseResult RecipeCase::judge(const CaseInput& h) {
    const Client& client = h.client(m_client);
    if (m_step == Step::Use && m_use) return CaseResult::closed(Topic::Lock, *m_use);
    if (client.state() == Client::State::Dead) return CaseResult::closed(Topic::Lock, clauseOf(Abandoned, m_client));
    if (h.isFrozen(m_client) && m_done == kNever) {
        CaseResult result = CaseResult::waiting(h, m_client);
        result.topic = Topic::Lock;
        return result;
    }
    if (m_step == Step::Use) return {};
    const RecipePart* part = client.recipes().find(m_path);
    if (!part || !client.isAlive()) return CaseResult::closed(Topic::Lock, clauseOf(Finished, m_client, m_path));
    const bool isOver = part->state == RecipeState::Done || part->state == RecipeState::Lost;
    const bool hasPlace = part->state == RecipeState::Holding || part->state == RecipeState::Waiting;
    // A release that lost its connection deletes the znode in the background, after reconnecting.
    const bool hasCalls = client.state() != Client::State::Connected || client.outstanding() > 0;
    if (m_done == kNever && m_step == Step::Leave && hasCalls && client.load().outstanding == 0)
        return CaseResult::waiting(h, m_client);
    if (m_done == kNever && (isOver || (hasPlace && m_step == Step::Start))) m_done = h.world.now();
    if (m_done == kNever || (!isOver && !hasPlace)) return CaseResult::waiting(h, m_client);
    if (m_hasReleased && m_handovers.empty() && h.isLineMoving(m_path, m_done)) return {};
    if (h.isSettling(m_done)) return {};
    h.record.experiment.touch(sessionItemOf(client), h);
    if (isChain(part->kind)) h.record.experiment.touch({TrackedItem::Kind::Lock, {}, m_path}, h, true);
    else h.record.experiment.touch({TrackedItem::Kind::Recipe, m_client, m_path}, h, true);
    CaseResult result = positionOf(*part, h);
    if (isChain(part->kind) && (part->state == RecipeState::Waiting || part->role == RecipeRole::Read))
        addOtherHolders(result, h);
    return result;
}

void RecipeCase::addOtherHolders(CaseResult& result, const CaseInput& h) const {
    for (const auto& holder : stateOfItem({TrackedItem::Kind::Lock, {}, m_path}, h).holders) {
        const RecipePart& part = *h.client(holder.first).recipes().find(m_path);
        if (holder.first != m_client && part.state == RecipeState::Holding && !m_handovers.contains(holder.first))
            result.clauses.push_back(holdingClause(holder.first, part));
    }
}

CaseResult RecipeCase::positionOf(const RecipePart& part, const CaseInput& h) const {
    if (part.state == RecipeState::Holding) return CaseResult::closed(Topic::Lock, holdingClause(m_client, part));
    if (part.state == RecipeState::Lost) return CaseResult::closed(Topic::Lock, clauseOf(LostPlace, m_client, m_path));
    if (part.state == RecipeState::Done) {
        const bool wasLock = m_hasReleased && isChain(part.kind) && part.kind != RecipeKind::Election;
        CaseResult result = CaseResult::closed(Topic::Lock, clauseOf(wasLock ? Released : m_ending, m_client, m_path));
        // With a short hold, the lock may have passed through several hands since.
        for (const auto& [holder, handover] : m_handovers) {
            const RecipePart* next = h.client(holder).recipes().find(m_path);
            if (isChain(part.kind) && next && next->state == RecipeState::Holding) result.clauses.push_back(handover);
        }
        return result;
    }
    CaseResult result = CaseResult::closed(Topic::Lock, clauseOf(wordingOfWait(part, h), m_client, m_path));
    if (m_hasMissedElement) result.clauses.push_back(clauseOf(MissedElement, m_client, m_path));
    if (const std::optional<Clause> stopped = isChain(part.kind) ? blockerOfLine(m_path, h) : std::nullopt)
        result.clauses.push_back(*stopped);
    for (const auto& host : h.world.clients()) {
        const RecipePart* other = host->client.recipes().find(m_path);
        if (!other || !isChain(part.kind) || other->znode.empty()) continue;
        if (other->znode == part.watches)
            result.clauses.front() = clauseOf(WaitsBehind, m_client, m_path, host->client.id());
    }
    return result;
}

void LookupCase::see(const Event& e, const CaseInput&) {
    if (e.actor != ActorId(m_client)) return;
    const fields::Lookup lookup{e};
    if (e.kind == EventKind::LookupStarted && (m_started == kNever || m_started == e.time)) {
        m_started = e.time;
        m_open.insert(lookup.number());
    }
    if (e.kind != EventKind::LookupDone || m_open.erase(lookup.number()) == 0) return;
    m_results.push_back(clauseOf(lookup.hasFound() ? Found : NotFound, m_client,
                                 std::string(registryTitle(static_cast<Registry>(lookup.registry())))));
}

CaseResult LookupCase::judge(const CaseInput& h) const {
    if (m_open.empty() && !m_results.empty()) {
        CaseResult result{CaseResult::State::Closed, Topic::Lookup, m_results};
        if (const auto lists = lookupsOf(m_client, h.input.services, {}))
            result.clauses.insert(result.clauses.begin(), *lists);
        return result;
    }
    const Client::State state = h.client(m_client).state();
    if (state == Client::State::Dead || state == Client::State::Closed)
        return CaseResult::closed(Topic::Lookup, clauseOf(Abandoned, m_client));
    return h.isFrozen(m_client) || h.overdue.us > 0 ? CaseResult::waiting(h, m_client) : CaseResult();
}

void ConsumersCase::see(const Event& e, const CaseInput&) {
    const fields::Lookup lookup{e};
    if (e.kind == EventKind::LookupStarted && static_cast<Registry>(lookup.registry()) == Registry::ZooKeeper)
        m_lookups.emplace(e.actor.client(), lookup.number());
}

CaseResult ConsumersCase::judge(const CaseInput& h) {
    if (h.areOthersPlaying) m_lookups.clear();
    const bool haveAllAsked = std::ranges::all_of(regularConsumers(h), [&](ClientId client) {
        const LookupAnswer* answer =
            h.input.services.lastAnswer(client, static_cast<std::int32_t>(Registry::ZooKeeper));
        return answer && m_lookups.contains(client) && answer->lookup >= m_lookups.at(client);
    });
    return {haveAllAsked || h.overdue.us > 0 ? CaseResult::State::Closed : CaseResult::State::Playing};
}

}  // namespace zab::verdicts
