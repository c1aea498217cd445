// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/explainer.h"

#include <algorithm>

namespace zab::why {
namespace {

/// A leader pings twice per tick of its own clock, and a follower waits for syncLimit ticks of its own.
bool pingsTooRarely(const Reach& reach, ServerId leader) {
    const auto percentOf = [&reach](ServerId s) { return reach.world.host(s).clock.percent; };
    const auto pingsPerLimit = 2 * reach.world.config().syncLimit;
    return any(serversWith(reach.followersOf(leader),
                           [&](ServerId s) { return percentOf(leader) * pingsPerLimit <= percentOf(s); }));
}

}  // namespace

Facts& Facts::operator+=(const Facts& more) {
    for (const Fact& one : more.m_all)
        if (std::ranges::none_of(
                m_all, [&](const Fact& known) { return known.clause == one.clause && known.event == one.event; }))
            m_all.push_back(one);
    return *this;
}

Facts Facts::marked(bool Fact::* flag) const {
    Facts all = *this;
    for (Fact& one : all.m_all) one.*flag = true;
    return all;
}

Facts Facts::first(std::size_t count) const {
    Facts some;
    for (const Fact& one : m_all) {
        if (!one.isAttached && count-- == 0) break;
        some.m_all.push_back(one);
    }
    return some;
}

Facts Facts::last(std::size_t count) const {
    Facts some;
    for (auto one = m_all.rbegin(); one != m_all.rend() && count > 0; ++one) {
        some.m_all.insert(some.m_all.begin(), *one);
        if (!one->isAttached) --count;
    }
    return some;
}

Facts Facts::before(const Event& effect) const {
    Facts earlier = *this;
    std::erase_if(earlier.m_all, [&effect](const Fact& one) { return one.event > effect.id; });
    return earlier;
}

Facts Facts::newestFirst() const {
    Facts sorted = *this;
    std::ranges::stable_sort(sorted.m_all, std::greater(), &Fact::event);
    return sorted;
}

Facts Facts::widestFirst() const {
    Facts sorted = newestFirst();
    std::ranges::stable_sort(sorted.m_all, std::greater(), [](const Fact& one) {
        const auto* servers = std::get_if<ServerSet>(&one.clause.values.front());
        return servers ? servers->count() : 1;
    });
    return sorted;
}

bool Facts::has(ClauseId id) const {
    return std::ranges::any_of(m_all, [id](const Fact& one) { return one.clause.id == id; });
}

void Facts::group(const Facts& one) {
    if (one.empty()) return;
    const Fact& added = one.m_all.front();
    for (Fact& known : m_all) {
        auto* servers = std::get_if<ServerSet>(&known.clause.values.front());
        if (known.clause.id != added.clause.id || !servers ||
            !std::equal(known.clause.values.begin() + 1, known.clause.values.end(), added.clause.values.begin() + 1))
            continue;
        *servers = *servers + std::get<ServerSet>(added.clause.values.front());
        known.event = std::max(known.event, added.event);
        return;
    }
    *this += one;
}

Facts decided(const Event* e) { return e && e->rule != RuleId::None ? fact(e, Decided, e->actor) : Facts(); }

Answers& operator+=(Answers& some, const Answers& more) {
    for (const Answer& one : more)
        if (std::ranges::count(some, one.question, &Answer::question) == 0) some.push_back(one);
    return some;
}

Answers Explainer::answer(Clause question, const Facts& facts, Goal goal) const {
    const Facts told = facts.empty() ? fact(trace.firstKept() > 0 ? Forgotten : Unexplained) : facts;
    return {{std::move(question), told.first(Answer::kMostFacts).all(), std::move(goal)}};
}

const Event* Explainer::last(EventKind kind, ActorId actor, const Event* before, const Fits& fits) const {
    return trace.newest({{kind}, actor, before ? before->id : trace.size()}, fits);
}

const Event* Explainer::firstAfter(EventKind kind, ActorId actor, const Event& after) const {
    return oldest({{kind}, actor, trace.size(), after.id + 1});
}

const Event* Explainer::oldest(const Trace::Search& search, const Fits& fits) const {
    const Event* first = nullptr;
    trace.newest(search, [&](const Event& e) {
        if (!fits || fits(e)) first = &e;
        return false;
    });
    return first;
}

const Event* Explainer::among(const Event& e, const Fits& fits) const {
    constexpr int kLongestChain = 24;
    const Event* link = &e;
    for (int links = 0; link && links < kLongestChain; ++links, link = causeOf(*link))
        if (fits(*link)) return link;
    return nullptr;
}

ServerSet Explainer::activeTeam(ServerId leader) const {
    const SimTime oneRetry = world.scenario().network.retransmit;  // as for any lost packet
    return serversWith(votersOf(world.configOf(leader), teamOf(leader)),
                       [&](ServerId s) { return s == leader || delayed(leader, only(s), oneRetry).empty(); });
}

ServerId Explainer::reference() const {
    if (workingLeader) return mostAdvanced(*this);  // a follower may apply a write before the leader does
    const auto rank = [this](ServerId s) { return std::pair(replica(s).disk().currentEpoch, server(s).applied()); };
    ServerId best;
    (up + frozen).forEach([&](ServerId s) {
        if (!best || rank(s) > rank(best)) best = s;
    });
    return best;
}

const Znode* Explainer::znodeNow(const std::string& path) const {
    const ServerId s = reference();
    return s ? server(s).tree().find(path) : nullptr;
}

ClientId Explainer::ownerOf(SessionId session) const {
    if (!session) return {};
    for (const auto& one : world.clients()) {
        const Client& c = one->client;
        if (c.lastSession() == session || (c.isLinked() && server(c.server()).sessionOf(c.id()) == session))
            return c.id();
    }
    const Event* opened = last(K::SessionOpened, {}, nullptr, ofSession(session));
    return opened ? opened->peer.client() : ClientId();
}

const Event* Explainer::crashOf(ClientId c, const Event* before) const {
    const auto hits = [c](const CrashClient& crash) {
        return crash.client <= c && c <= std::max(crash.client, crash.last);
    };
    return lastCommand<CrashClient>(hits, before ? before->id : trace.size());
}

Facts Explainer::timeoutOf(ActorId owner, bool isOfSession) const {
    if (!m_countdowns) m_countdowns = countdownsOf(world);
    for (const Countdown& one : *m_countdowns) {
        if (one.owner != owner || isOfSession != (one.kind == Countdown::Kind::SessionExpires)) continue;
        const SimTime left = one.deadline - world.now();
        switch (one.kind) {
            case Countdown::Kind::GivesUpOnLeader: return fact(WaitsForLeader, owner, left);
            case Countdown::Kind::StepsDown: return fact(StepsDownIn, owner, left);
            case Countdown::Kind::StopsWaiting: return fact(StopsWaitingIn, owner, left);
            case Countdown::Kind::GivesUpOnServer: return fact(WaitsForServer, owner, left);
            case Countdown::Kind::SessionExpires:
                if (!pingsTooRarely(*this, one.peer.server())) return fact(SessionLeft, owner, left);
                return {nullptr, continued(clauseOf(SessionLeft, owner, left), UnlessReplaced, one.peer)};
        }
    }
    return {};
}

}  // namespace zab::why
