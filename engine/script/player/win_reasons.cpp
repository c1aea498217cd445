// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/win_reasons.h"

#include "engine/script/player/until.h"
#include "engine/teaching/explain/anomalies.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab {
namespace {

template <class C>
concept IsAboutClient = requires(C condition) { condition.client; };
template <class C>
concept IsAboutServers = requires(C condition) { condition.servers; };

class WinReasons {
public:
    using Kind = Subject::Kind;
    WinReasons(Win& win, const Lab& lab, EventId start) : m_win(win), m_lab(lab), m_start(start) {}

    void operator()(const that::Leads&) { ask({Kind::Server, script::leaderOf(m_lab.world())}); }
    void operator()(const that::Leaders&) {
        const why::Explainer q(m_lab);
        for (const ServerId leader : script::serversLeading(m_lab.world())) {
            const Event* looking = why::lastLooking(q, leader);
            if (q.leading(leader) &&
                !q.leading(leader)->established)  // how it was elected, and not what it still lacks
                add(q.answer(clauseOf(ClauseId::WhyLeads, leader),
                             why::whyRoleEnded(q, looking).first(2) + why::howLeaderWon(q, leader)));
            else if (q.frozen.has(leader))
                add(q.answer(clauseOf(ClauseId::WhyStillLeads, leader), why::Facts(why::aboutRole(q, leader))));
            else ask({Kind::Server, leader});
        }
    }
    void operator()(const that::InState& c) {
        ask({Kind::Server, c.servers.back()},
            c.state == ServerState::Following ? ClauseId::WhyNotLeader : ClauseId::WhyLooking);
    }
    void operator()(const that::HasSession& c) {
        ask({Kind::Client, c.client}, c.wanted ? ClauseId::WhySessionLives : ClauseId::WhySessionEnded);
    }
    void operator()(const that::HasZxid& c) { ask({.kind = Kind::Write, .zxid = c.zxid}); }
    void operator()(const that::Logged& c) { ask({.kind = Kind::Write, .zxid = c.zxid}); }
    void operator()(const that::Acks& c) { ask({.kind = Kind::Write, .zxid = c.zxid}); }
    void operator()(const that::Synchronized& c) {
        askAboutEvent([&](const Event& e) { return e.kind == EventKind::SyncPlanned && e.peer == c.server; });
    }
    void operator()(const that::HasZnode& c) {
        ask({.kind = Kind::Znode, .actor = c.servers.empty() ? ServerId() : c.servers.front(), .path = c.path});
    }
    void operator()(const that::HasChildren& c) { ask({.kind = Kind::Znode, .path = c.path}); }
    void operator()(const that::Holders& c) {
        for (const ClientId holder : script::holdersOf(m_lab.world(), c.path))
            ask({.kind = Kind::Waiter, .actor = holder, .path = c.path});
    }
    void operator()(const that::Replied& c) { ask({Kind::Reply, c.client}); }
    void operator()(const that::LookedUp& c) {
        ask({.kind = Kind::Reply, .actor = c.client, .path = std::string(registryName(c.registry))});
    }
    void operator()(const that::HasLease& c) { ask({Kind::Eureka, c.servers.front()}); }
    void operator()(const that::PreservesItself& c) { ask({Kind::Eureka, c.servers.front()}); }
    void operator()(const that::Decided& c) {
        askAboutEvent([&](const Event& e) {
            return e.rule == c.rule && (c.at.empty() || std::ranges::count(c.at, e.actor.server()) > 0);
        });
    }
    void operator()(const that::Violated& c) {
        for (const ViolationFound& found : m_lab.checker().violations())
            if (found.property == c.property) ask({.kind = Kind::Event, .event = found.event});
    }
    void operator()(const that::Occurred& c) {
        const AnomalyFound found = findAnomaly(m_lab, c.anomaly, m_start).value_or(AnomalyFound());
        if (!found.detail.empty()) m_win.details.push_back(found.detail);
        for (const Subject& subject : found.subjects) ask(subject);
    }
    template <class C>
    void operator()(const C& c) {
        if constexpr (IsAboutClient<C>) ask({Kind::Client, c.client});
        else if constexpr (IsAboutServers<C>)
            ask(c.servers.empty() ? Subject() : Subject{Kind::Server, c.servers.back()});
        else ask({});
    }

private:
    /// The main question, unless the subject has the preferred one.
    void ask(const Subject& subject, std::optional<ClauseId> preferred = {}) {
        std::vector<Answer> found = explain(m_lab, subject);
        std::stable_partition(found.begin(), found.end(),
                              [preferred](const Answer& one) { return one.question.id == preferred; });
        add(found);
    }
    void add(const std::vector<Answer>& found) {
        constexpr std::size_t kMostAnswers = 2;
        if (m_win.answers.size() == kMostAnswers) return;
        if (!found.empty() && !found.front().isGeneric() && std::ranges::count(m_win.answers, found.front()) == 0)
            m_win.answers.push_back(found.front());
    }
    void askAboutEvent(const std::function<bool(const Event&)>& isIt) {
        if (const Event* e = m_lab.trace().newest({.from = m_start}, isIt)) ask({.kind = Kind::Event, .event = e->id});
    }

    Win& m_win;
    const Lab& m_lab;
    EventId m_start;
};

}  // namespace

void addReasons(Win& win, const Expect& reached, const Lab& lab, EventId start) {
    WinReasons reasons(win, lab, start);
    for (const Condition& condition : reached.all) std::visit(reasons, condition);
}

}  // namespace zab
