// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a clause about something at stake, and has what ClauseCheck needs for the other clauses.
#pragma once

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "tests/engine/teaching/explain/condition_check.h"

#include <algorithm>
#include <functional>

namespace zab::tests {

class ChangeCheck {
public:
    ChangeCheck(const Lab& lab, EventId action, const Clause& clause)
        : m_lab(lab), m_trace(lab.trace()), m_view(lab.view()), m_from(action), m_clause(clause) {}

protected:
    using enum ClauseId;
    using K = EventKind;
    using Is = std::function<bool(const Event&)>;

    template <class T>
    const T& get(std::size_t n) const {
        return std::get<T>(m_clause.values.at(n - 1));
    }
    ActorId actor(std::size_t n) const { return get<ActorId>(n); }
    const std::string& text(std::size_t n) const { return get<std::string>(n); }
    const ServerView& server(std::size_t n) const { return must(serverIn(m_view, actor(n))); }
    const ClientView& client(std::size_t n = 1) const { return must(clientIn(m_view, actor(n))); }
    /// Without a leader, this is a server with an empty tree, of which nothing is true.
    const ServerView& leader() const {
        static const ServerView nobody;
        return m_lab.world().leader() ? must(serverIn(m_view, m_lab.world().leader())) : nobody;
    }
    bool isCut(ServerId a, ServerId b) const {
        return a != b && (m_lab.world().line(a, b).cut || m_lab.world().line(b, a).cut);
    }
    bool isCut(const ClientView& c, ServerId s) const {
        return std::ranges::count(c.cutFrom, s) > 0 || (c.at && isCut(c.at, s));
    }
    int count(const std::function<bool(const ServerView&)>& is) const {
        return static_cast<int>(std::ranges::count_if(m_view.servers, is));
    }
    bool each(const std::function<bool(const ServerView&)>& is) const {
        const ServerSet named = get<ServerSet>(1);
        return named.count() > 0 &&
               count([&](const ServerView& s) { return named.has(s.id) && is(s); }) == named.count();
    }

    /// The newest such event since `from`, by default since the action. No actor means any.
    const Event* find(K kind, ActorId who, const Is& is = {}, EventId from = kNoEvent) const {
        for (EventId id = m_trace.size(); id-- > std::max(m_trace.firstKept(), from == kNoEvent ? m_from : from);) {
            const Event& e = m_trace.at(id);
            if (e.kind == kind && (who == ActorId() || e.actor == who) && (!is || is(e))) return &e;
        }
        return nullptr;
    }
    static Is about(Zxid zxid) {
        return [zxid](const Event& e) { return fields::Write{e}.zxid() == zxid; };
    }
    Is atPath() const {
        return [this](const Event& e) { return m_trace.text(e.text) == text(2); };
    }
    bool replied(ErrorCode error, const Is& is = {}) const {
        return find(K::ClientReply, actor(1),
                    [&](const Event& e) { return fields::Call{e}.error() == error && (!is || is(e)); });
    }
    Is fromServer() const {
        return [this](const Event& e) { return e.peer == actor(3) && atPath()(e); };
    }

    /// The newest such transaction in any log.
    const Txn* logged(const std::function<bool(const Txn&)>& is) const {
        const Txn* found = nullptr;
        for (const ServerView& s : m_view.servers)
            for (const LogFile& file : m_lab.world().host(s.id).server.replica().disk().log.files())
                for (std::size_t i = 0; i < file.readable(); ++i)
                    if (const Txn& txn = *file.records[i]; is(txn) && (!found || txn.zxid > found->zxid)) found = &txn;
        return found;
    }
    /// The safety checker knows only one history, but two leaders with a quorum each can both commit.
    bool isCommitted(const Txn& txn) const {
        return m_lab.checker().wasCommitted(txn.zxid, txn.digest) ||
               (!m_lab.checker().violations().empty() && wasApplied(txn));
    }
    bool wasApplied(const Txn& txn) const {
        const auto isIt = [&txn](const Event& e) {
            return fields::Write{e}.zxid() == txn.zxid &&
                   static_cast<std::uint64_t>(operandNamed(e, "payload")) == txn.digest;
        };
        return find(K::TxnApplied, {}, isIt, 0);
    }
    bool isInHistory(Zxid zxid) const {
        return logged(
            [&](const Txn& txn) { return txn.zxid == zxid && m_lab.checker().wasCommitted(zxid, txn.digest); });
    }
    bool wasValue(const Event& reply) const {
        if (!fromServer()(reply)) return false;
        const Txn* txn = logged([&](const Txn& t) {
            return t.zxid <= fields::Call{reply}.zxid() && bodyOf(t).path() == text(2) && isCommitted(t);
        });
        return txn && bodyOf(*txn).data() == text(4);
    }

    /// Whether `good` happens before `end` if nothing more is done.
    bool comes(const Is& good, const Is& end, SimTime within) const {
        Lab copy = m_lab;
        for (EventId id = m_trace.size(); copy.stepInput(m_view.now + within);) {
            for (; id < copy.trace().size(); ++id) {
                if (good(copy.trace().at(id))) return true;
                if (end && end(copy.trace().at(id))) return false;
            }
        }
        return false;
    }
    bool staysStuck() const {
        const auto isServed = [this](const Event& e) {
            return e.actor == actor(1) &&
                   (e.kind == K::ClientConnected || (e.kind == K::ClientReply && fields::Call{e}.zxid().value > 0));
        };
        const auto givesUp = [this](const Event& e) {
            return e.actor == actor(1) && (e.kind == K::ClientDisconnected || e.kind == K::ClientRefused ||
                                           e.rule == RuleId::CuratorEndsSession);
        };
        return !comes(isServed, givesUp, sec(5));
    }
    bool staysLeaderless() const {
        return !comes([](const Event& e) { return e.kind == K::LeaderEstablished; }, {}, sec(5));
    }

    /// A follower that has just thawed may still name a leader that dropped it long ago.
    static bool follows(const ServerView& follower, const ServerView& leader) {
        const bool isKnown = follower.id == leader.id || std::ranges::count(leader.synced, follower.id) > 0;
        return isKnown && follower.leader == leader.id && follower.phase >= Phase::Synchronization;
    }
    int votersBeside(const ServerView& s, bool mustFollow) const {
        return count([&](const ServerView& o) {
            return o.life == ServerLife::Up && o.votes() && !isCut(s.id, o.id) && (!mustFollow || follows(o, s));
        });
    }
    bool leads(const ServerView& s) const {
        return s.life == ServerLife::Up && s.serving && s.id == m_view.leader && votersBeside(s, true) >= s.needed;
    }
    /// A stretch of that length without a commit ends after the action.
    bool hasGap() const {
        SimTime next = m_view.now;
        for (EventId id = m_trace.size(); id-- > m_trace.firstKept();) {
            const Event& e = m_trace.at(id);
            if (next - e.time >= get<SimTime>(1)) return true;
            if (e.kind == K::Committed && id < m_from) break;
            if (e.kind == K::Committed) next = e.time;
        }
        return false;
    }

    /// Whether a request or a reply has named the znode, or one under it.
    bool wasAskedFor(const std::string& path) const {
        const auto namesIt = [&](const Event& e) { return m_trace.text(e.text).starts_with(path); };
        return find(K::ClientRequest, {}, namesIt, 0) || find(K::ClientReply, {}, namesIt, 0);
    }
    bool isAlive(SessionId session) const { return leader().tree.sessionTimeout(session).has_value(); }
    bool hadSession(const std::function<bool(SessionId)>& is) const {
        return find(
            K::ClientConnected, actor(1), [&is](const Event& e) { return is(fields::Session{e}.session()); }, 0);
    }
    bool hasCuratorGivenUp() const {
        return find(K::Decided, actor(1), [](const Event& e) { return e.rule == RuleId::CuratorEndsSession; }, 0);
    }
    bool firedOnReconnection(ActorId server) const {
        return find(
            K::WatchFired, server,
            [this](const Event& e) { return e.peer == actor(1) && e.rule == RuleId::WatchMissedMeanwhile; }, 0);
    }

    /// The client got its turn after a later write than its own. Only readers are ahead of it now, or else nobody.
    bool hasWaitedBehind(bool readers) const {
        const Event* created = find(K::RecipeCreated, actor(1), atPath(), 0);
        const RecipeView* recipe = recipeIn(m_view, text(2));
        const RecipePartView* own =
            recipe ? findBy(recipe->parts, actor(1).client(), &RecipePartView::client) : nullptr;
        if (!created || !own || (readers && own->options.role != RecipeRole::Read)) return false;
        const Znode* place = leader().tree.find(own->znode);
        for (const RecipePartView& other : recipe->parts)
            if (const Znode* znode = leader().tree.find(other.znode); place && znode && znode->czxid < place->czxid)
                if (!readers || other.options.role != RecipeRole::Read) return false;
        return find(K::RecipeReleased, {}, {}, created->id) || find(K::Committed, {}, {}, created->id);
    }

    std::optional<bool> ofStakes() const {
        switch (m_clause.id) {
            case StillLeads:
                return server(1).canCommit && server(1).state == ServerState::Leading &&
                       !find(K::LeaderEstablished, {});
            case SessionIsAlive: return isAlive(client().lastSession);
            case OldSessionIsAlive:
                return hadSession(
                    [this](SessionId one) { return (one != client().session || client().expired) && isAlive(one); });
            case CuratorGaveUp: return hasCuratorGivenUp();
            case ZnodeCannotChange:
                return wasAskedFor(text(1)) && count([](const ServerView& s) { return s.canCommit; }) == 0;
            case NoSessionCanExpire: return count([](const ServerView& s) { return s.canCommit; }) == 0;
            case ZnodeIsMissing: return !server(2).tree.find(text(1));
            case KeptPlace:
                return hadSession([this](SessionId one) {
                    return std::ranges::any_of(leader().tree.ephemeralsOf(one), [this](const std::string& znode) {
                        return znode.starts_with(text(2) + '/');
                    });
                });
            default: return {};
        }
    }

    std::optional<bool> ofNotifications() const {
        const auto isWatching = [this] {
            return std::ranges::count(client().watches, text(2), &ClientWatchView::path) > 0;
        };
        switch (m_clause.id) {
            case WatchIsOpen: return isWatching();
            case WatchLate: {
                const Znode* znode = leader().tree.find(text(2));
                return isWatching() && (!znode || std::max(znode->mzxid, znode->pzxid) > client().lastZxid);
            }
            case WatchSpentOnReturn: return firedOnReconnection({}) && find(K::ClientWatchEvent, actor(1), atPath(), 0);
            case CallbackWaits: return std::ranges::count(client().waiting, text(2), &ClientEventView::subject) > 0;
            case CallbackWaited:
                return find(K::CallbackStarted, actor(1), [this](const Event& started) {
                    const auto cameThen = [&](const Event& e) {
                        return atPath()(e) && started.time - e.time == get<SimTime>(3);
                    };
                    return m_trace.text(started.text).starts_with(text(2)) &&
                           find(K::ClientEventQueued, actor(1), cameThen, 0);
                });
            default: return {};
        }
    }

    /// The reason with which the sentence goes on.
    bool isTailTrue() const {
        if (m_clause.tail.empty()) return true;
        const Clause& tail = m_clause.tail.front();
        if (const std::optional<bool> holds = ConditionCheck(m_lab, m_view, m_clause).isTailTrue(tail)) return *holds;
        const auto wonBy = [this](RuleId rule, ActorId loser) {
            return find(K::Decided, {}, [&](const Event& e) {
                       return e.rule == rule && actor(1) == fields::VoteOrder{e}.winner() &&
                              loser == fields::VoteOrder{e}.loser();
                   }) != nullptr;
        };
        const auto named = [&tail] { return std::get<ActorId>(tail.values.back()); };
        const auto isUnprovenTie = [&wonBy](const Clause& second) {
            return second.id == BecauseLargerId &&
                   !wonBy(RuleId::VoteHigherIdWins, std::get<ActorId>(second.values.back()));
        };
        if (std::ranges::any_of(tail.tail, isUnprovenTie)) return false;
        switch (tail.id) {
            case BecauseLargerId: return wonBy(RuleId::VoteHigherIdWins, named());
            case BecauseEpochBegun: return wonBy(RuleId::VoteNewerZxidWins, named());
            case BecauseNewer:
                return wonBy(RuleId::VoteNewerZxidWins, named()) || wonBy(RuleId::VoteHigherEpochWins, named());
            case BecauseNamed:
                return find(K::Decided, actor(1),
                            [](const Event& e) { return e.rule == RuleId::DesignatedWithoutElection; });
            case HasOneAddress: return client().hosts == std::vector{named().server()};
            case BecauseNextInLine: return hasWaitedBehind(false);
            case BecauseNoWriterAhead: return hasWaitedBehind(true);
            case OnReconnecting: return firedOnReconnection(named());
            case AndSessionSurvived:
                return named() == actor(1) && isAlive(client().session) && !find(K::ClientSessionExpired, actor(1));
            case BecauseOwnSessionLives: return leader().tree.sessionTimeout(client().session).has_value();
            case BecauseSessionLives:
                return must(leader().tree.find(text(1))).ephemeralOwner == must(clientIn(m_view, named())).session;
            case BecauseLeaderHadIt:
                return must(leader().tree.find(text(1))).mzxid <=
                       fields::Established{must(find(K::LeaderEstablished, named(), {}, 0))}.lastZxid();
            case BecausePersistent: return !must(leader().tree.find(text(1))).isEphemeral();
            case BecauseSetAgain:
                return find(K::Decided, named(), [](const Event& e) { return e.rule == RuleId::ClientSendsWatches; });
            case BecauseSessionEnded: return find(K::SessionClosed, {}, {}, 0);
            case UnderOldLeader: return must(serverIn(m_view, named())).currentEpoch < leader().currentEpoch;
            case ForZnode:
                return replied(get<ErrorCode>(3), [&](const Event& e) {
                    return m_trace.text(e.text) == std::get<std::string>(tail.values.front());
                });
            case WithoutObservers: return count([](const ServerView& s) { return s.observer; }) > 0;
            default: return false;
        }
    }

    /// Also the few clauses of badges that a verdict shares.
    bool ofItems() const {
        const auto znode = [this] { return leader().tree.find(text(1)); };
        const auto isLive = [this] { return leader().tree.sessionTimeout(client().lastSession).has_value(); };
        const auto holds = [this](const RecipePartView& part) {
            return part.state == RecipeState::Holding && leader().tree.find(part.znode);
        };
        const auto part = [this] {
            return findBy(must(recipeIn(m_view, text(2))).parts, actor(1).client(), &RecipePartView::client);
        };
        switch (m_clause.id) {
            case ZnodeStays:
            case ZnodeExistsNow: return znode();
            case ValueStays:
            case ValueIsNow: return znode() && znode()->data == text(2);
            case HasNewSession:
                return client().connected &&
                       find(
                           K::ClientConnected, actor(1),
                           [this](const Event& e) { return fields::Session{e}.session() != client().session; }, 0);
            case DeadClientSession: return !client().alive && isLive();
            case SessionOverUntold: return !isLive() && client().alive && !client().expired;
            case WatchSurvived:
                return isLive() && std::ranges::count(client().watches, text(2), &ClientWatchView::path) > 0;
            case WatchLost:
                return find(
                    K::WatchSet, {},
                    [this](const Event& e) {
                        return e.peer == actor(1) && atPath()(e) &&
                               !leader().tree.sessionTimeout(fields::Session{e}.session());
                    },
                    0);
            case KeptTurn: return part() && holds(*part());
            case NobodyHolds:
                return wasAskedFor(text(1)) &&
                       (!recipeIn(m_view, text(1)) || std::ranges::none_of(recipeIn(m_view, text(1))->parts, holds));
            case ZnodeIsGone:
            case HasLostTurn: return !leader().tree.find(must(part()).znode);
            case BackWithoutTurn:
                return client().connected && !client().frozen && !leader().tree.find(must(part()).znode);
            case GaveUpTurn: return must(part()).state == RecipeState::Lost && hasCuratorGivenUp();
            case LineIsStuck:
                return wasAskedFor(text(1)) && count([this](const ServerView& s) { return leads(s); }) == 0;
            case LockTwoHolders:
            case JobTwoHolders:
                return find(K::RecipeAcquired, actor(1), {}, 0) && find(K::RecipeAcquired, actor(2), {}, 0);
            case LockUnsureHolder:
            case JobUnsureHolder: return find(K::RecipeUnsure, actor(1), {}, 0);
            case LookedAgain:
                return part() && part()->state == RecipeState::Waiting && part()->waitsFor == actor(3).client();
            default: return ofOutcomes();
        }
    }

    bool ofOutcomes() const {
        const auto znode = [this] { return leader().tree.find(text(1)); };
        switch (m_clause.id) {
            case LeftInDoubt:
                return replied(ErrorCode::ConnectionLoss,
                               [this](const Event& e) { return atPath()(e) && isWrite(fields::Call{e}.op()); });
            case DeadClientZnode: return !client().alive && leader().tree.find(text(2));
            case StoppedLogging: return find(K::DiskFull, actor(1), {}, 0);
            case HeardNothing:
                return find(K::Decided, actor(1), [this](const Event& e) {
                    return e.rule == RuleId::LeaderReadTimeout && e.peer == actor(2);
                });
            case QuorumFsync:
                return each([this](const ServerView& s) { return s.fsyncLatency == get<SimTime>(2); }) &&
                       count([this](const ServerView& s) { return s.votes() && s.fsyncLatency <= get<SimTime>(3); }) >=
                           m_view.needed;
            case NotHeard:
                return find(K::SessionExpired, actor(2),
                            [this](const Event& e) { return fields::Expiry{{e}}.timeout() == get<SimTime>(3); });
            case BelongsToOldSession:
                return znode() && znode()->isEphemeral() && znode()->ephemeralOwner != client(2).lastSession;
            case CutOffUnnoticed:
                return each([this](const ServerView& s) { return s.serving && isCut(s.id, server(2).id); });
            case OnlyForVotes: return server(1).leader != server(2).id && server(2).leader != server(1).id;
            case SawZnode: return replied(ErrorCode::Ok, fromServer());
            case Alone: return server(1).state == ServerState::Leading && !leads(server(1));
            case ServeAgain: return each([](const ServerView& s) { return s.serving; });
            case OldLeaderFollows:
                return server(1).leader == server(2).id && server(1).serving &&
                       find(K::LeaderEstablished, actor(1), {}, 0);
            case StoppedWithoutQuorum: return hasGap();
            case RefusedAhead:
                return get<Zxid>(3) > get<Zxid>(4) &&
                       find(K::Decided, actor(2), [](const Event& e) { return e.rule == RuleId::ClientAheadRefused; });
            case CreatedFirst:
            case WonRace:
            case WroteLast: return replied(ErrorCode::Ok, atPath());
            case SlowerByDisk:
            case SlowerByLink:
            case NoSlower:
            case QuorumIsSlow:
            case Faster: return isAsSlowAsSaid();
            default: return false;
        }
    }

    /// Writes are slower only if no quorum has usual disks and links, and by no more than the slowest of those takes.
    bool isAsSlowAsSaid() const {
        if (!leader().id) return false;
        if (m_clause.id == Faster) {
            Lab before = m_lab;
            before.seek(m_lab.stepOf(m_from) - 1);
            return leads(leader()) && get<SimTime>(1) <= longestCommitIn(before.world(), before.view());
        }
        const SimTime slow = m_clause.id == NoSlower ? kSlow : std::min(kSlow, get<SimTime>(1));
        const int quick = count([&](const ServerView& s) {
            const bool isNear = s.id == leader().id || m_lab.world().line(leader().id, s.id).latency < slow;
            return s.votes() && s.serving && !isCut(s.id, leader().id) && s.life == ServerLife::Up && isNear &&
                   s.fsyncLatency + m_lab.world().host(s.id).dataLogDir.jitter < slow;
        });
        if (m_clause.id == NoSlower) return quick >= leader().needed;
        return quick < leader().needed && get<SimTime>(1) <= longestCommitIn(m_lab.world(), m_view);
    }

    static constexpr SimTime kSlow = msec(50);
    const Lab& m_lab;
    const Trace& m_trace;
    ClusterView m_view;
    EventId m_from;
    const Clause& m_clause;
};

}  // namespace zab::tests
