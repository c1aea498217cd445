// SPDX-License-Identifier: GPL-3.0-or-later
// The conditions from which all answers are composed, for one point in a run.
#pragma once

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/obstacle.h"
#include "engine/simulator/verdicts/quorum_terms.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/teaching/explain/explanation.h"

namespace zab::why {

using enum ClauseId;
using K = EventKind;

/// A list of facts in the order in which they are shown. Adding a fact twice has no effect.
class Facts {
public:
    Facts() = default;
    Facts(const Event* event, Clause clause) : m_all{{std::move(clause), event ? event->id : kNoEvent}} {}
    /// Takes the facts of the first answer, if there is one.
    explicit Facts(const std::vector<Answer>& answers)
        : m_all(answers.empty() ? std::vector<Fact>() : answers.front().facts) {}
    Facts& operator+=(const Facts& more);
    friend Facts operator+(Facts some, const Facts& more) { return some += more; }
    /// The same facts, each as Fact::isAttached.
    [[nodiscard]] Facts attached() const { return marked(&Fact::isAttached); }
    /// The same facts, each as Fact::isHidden.
    [[nodiscard]] Facts hidden() const { return marked(&Fact::isHidden); }
    [[nodiscard]] Facts first(std::size_t count = 1) const;
    [[nodiscard]] Facts last(std::size_t count) const;
    /// Leaves out what came about only after that event, and so cannot be its cause.
    [[nodiscard]] Facts before(const Event& effect) const;
    [[nodiscard]] Facts newestFirst() const;
    /// Sorts the facts by the number of servers that each is about, the largest first.
    [[nodiscard]] Facts widestFirst() const;
    bool has(ClauseId id) const;
    /// Merges `one`, whose first value is a set of servers, into a fact that says the same of other servers.
    void group(const Facts& one);
    bool empty() const { return m_all.empty(); }
    const std::vector<Fact>& all() const { return m_all; }

private:
    Facts marked(bool Fact::* flag) const;

    std::vector<Fact> m_all;
};

template <class... Values>
Facts fact(ClauseId id, const Values&... values) {
    return {nullptr, clauseOf(id, values...)};
}
template <class... Values>
Facts fact(const Event* event, ClauseId id, const Values&... values) {
    return {event, clauseOf(id, values...)};
}
/// The event's own rule, with its operands. Nothing if it has none.
Facts decided(const Event* e);

/// Returns the command whose direct effect the fact describes, or kNoEvent if there is none.
EventId actionOf(const Fact& fact, const Trace& trace);

inline auto ofSession(SessionId id) {
    return [id](const Event& e) { return fields::Session{e}.session() == id; };
}
inline auto withPeer(ActorId peer) {
    return [peer](const Event& e) { return e.peer == peer; };
}
inline auto ofKind(EventKind kind) {
    return [kind](const Event& e) { return e.kind == kind; };
}
inline auto ofRule(RuleId rule) {
    return [rule](const Event& e) { return e.rule == rule; };
}
inline bool isLooking(const Event& changed) { return fields::State{changed}.state() == ServerState::Looking; }

/// Questions that do not fit the moment are left out, so an empty list is a normal result.
using Answers = std::vector<Answer>;
Answers& operator+=(Answers& some, const Answers& more);
inline Answers operator+(Answers some, const Answers& more) { return some += more; }

struct Explainer : Reach {
    explicit Explainer(const Lab& lab) : Reach(lab.world()), lab(lab), trace(lab.trace()) {}

    Answers answer(Clause question, const Facts& facts, Goal goal = {}) const;

    // The past
    using Fits = std::function<bool(const Event&)>;
    const Event* last(EventKind kind, ActorId actor = {}, const Event* before = nullptr, const Fits& fits = {}) const;
    const Event* firstAfter(EventKind kind, ActorId actor, const Event& after) const;
    const Event* oldest(const Trace::Search& search, const Fits& fits = {}) const;
    /// The newest decision by that rule.
    const Event* lastBy(RuleId rule, ActorId actor = {}, const Event* before = nullptr) const {
        return last(K::Decided, actor, before, ofRule(rule));
    }
    /// The newest command of that type that fits.
    template <class C, class Is>
    const Event* lastCommand(Is fits, EventId before = INT64_MAX, EventId from = 0) const {
        return trace.newest({{K::Command}, {}, before, from}, [&](const Event& e) {
            const C* command = std::get_if<C>(trace.command(e));
            return command && fits(*command);
        });
    }
    /// The event itself, or the nearest of its last few causes that fits.
    const Event* among(const Event& e, const Fits& fits) const;
    const Event* causeOf(const Event& e) const { return trace.find(e.cause); }
    const std::string& textOf(const Event& e) const { return trace.text(e.text); }
    auto withText(std::string_view text) const {
        return [this, text](const Event& e) { return textOf(e) == text; };
    }

    // The present

    ServerSet votersFor(ServerId s) const { return votersOf(world.configOf(s), all); }
    int needed(ServerId s, ServerSet have = {}) const { return quorumSize(world.configOf(s), have); }
    /// The clause counts the servers `counted` toward the quorum of `s`.
    Facts ofQuorum(const Clause& clause, ServerId s, ServerSet counted) const {
        return {nullptr, inQuorumTerms(clause, world.configOf(s), counted)};
    }
    /// Returns the voters on the leader's team, except those whose packets face a long wait for TCP to resend.
    ServerSet activeTeam(ServerId leader) const;
    /// Returns the server whose tree represents the ensemble, even if none is serving. It is 0 if none is running.
    ServerId reference() const;
    const Znode* znodeNow(const std::string& path) const;  ///< This looks in the tree of reference().
    ClientId ownerOf(SessionId session) const;

    /// Why these servers do not run.
    Facts stopped(ServerSet servers) const;
    /// Explains why `from` cannot reach those of `servers` that are down, frozen, cut off or waiting for TCP to resend.
    /// The newest fault comes first, because the earlier ones were not enough. Faults that affect more servers come
    /// next.
    Facts apart(ActorId from, ServerSet servers) const;
    /// Only the cuts of apart().
    Facts cutOff(ActorId from, ServerSet servers) const;
    /// Only the waits for TCP of apart().
    Facts delayed(ActorId from, ServerSet servers, SimTime longerThan = {}) const;
    /// Which of these servers have a full or a slow disk.
    Facts diskTrouble(ServerSet servers) const;
    /// The voters that `s` is in touch with, and why the others are missing. Nothing if they make a quorum.
    Facts lackOfQuorum(ServerId s) const;
    /// The timeout that is running out for `owner`: that of its session, or else any other.
    Facts timeoutOf(ActorId owner, bool isOfSession = false) const;
    Facts sessionTimeoutOf(ClientId c) const { return timeoutOf(c, true); }
    /// Returns the faults that separated `from` from these servers when `at` happened, the newest first. A fault that
    /// was over by then counts only if it lasted beyond `since` and ended less than a timeout ago. `hit` receives the
    /// affected servers.
    Facts faultsBefore(const Event& at, ActorId from, ServerSet servers, const Event* since,
                       ServerSet* hit = nullptr) const;
    /// Returns the newest command that ended the client's process.
    const Event* crashOf(ClientId c, const Event* before = nullptr) const;

    const Lab& lab;
    const Trace& trace;

private:
    mutable std::optional<std::vector<Countdown>> m_countdowns;
};

}  // namespace zab::why
