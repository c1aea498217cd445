// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/story.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/teaching/explain/hindsight.h"
#include "engine/teaching/explain/questions.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab::why {
namespace {

/// A rule belongs here if a healthy run does not repeat it.
bool isTurningRule(RuleId rule) {
    using enum RuleId;
    // clang-format off
    constexpr std::array kRules{
        // Servers
        ElectionDecided, ElectionJoinsRunningRound, ElectionJoinsOutOfElection, EpochSmallerRefused, AckEpochMoreRecent,
        JoinTimeout, LeaderQuitsWaiting, ConnectGivenUp, UpToDateServes, CounterRollover, QuorumLostStepsDown,
        LearnerSyncLimit, LearnerReadTimeout, LeaderReadTimeout, LeaderConnectionLost, StartLogWithoutSnapshot,
        StartTornRecord, StartEmptyLogFile, SyncThreadEnds, ServerInError, LearnerLogRefused, EpochRefused,
        SnapshotRefused, ReadOnlyServes, ListInForce, ListChangesRole, LeaderHandsOver, DesignatedWithoutElection,
        // Sessions, znodes and watches
        ClientAheadRefused, ConnectionRefusedOnCommand, RequestTooLarge, SessionMovedRefused,
        SessionsRestarted, ClientHeardNothing, KazooPingUnanswered, CuratorEndsSession,
        LibraryOpensSession, ContainerIsEmpty, TtlIsOver, ClientKeepsNoWatch, WatchTriggered, PersistentWatchTriggered,
        WatchMissedMeanwhile, WatchNotPermitted, ClientSendsWatches,
        // Recipes and lookups
        RecipeTwinAppears, RecipeCannotCreate, RecipeFindsOwnZnode, RecipeFindsNoZnode, RecipeFindsOldZnode,
        RecipeBeginsAgain, LockLowestHolds, LockWatchesPredecessor, LockPredecessorGone, LockReadsAgain,
        LockZnodeVanished, LockReleases, LockSafeAgain, LockLost, ReadLockNoWriterBefore, ElectionLowestLeads,
        ElectionNotLeaderAtOnce, RecipeReadsAgain, DoubleBarrierEntered, DoubleBarrierWokenTooEarly, QueueOffered,
        QueueTaken, FencingAccepts, FencingRejects, FencingNotAsked, LookupNotConnected, LookupTimeout, InstanceGone};
    // clang-format on
    return rule != None && std::ranges::count(kRules, rule) > 0;
}

bool isSameStep(const Event& a, const Event& b) {
    return std::tie(a.kind, a.rule, a.actor, a.peer, a.text) == std::tie(b.kind, b.rule, b.actor, b.peer, b.text);
}

class StoryReader {
public:
    StoryReader(const Lab& lab, const Subject& subject) : q(lab), m_subject(subject) {
        if (subject.kind == Subject::Kind::Write) m_write = Write(q, subject.zxid, subject.actor.server());
        if (subject.kind == Subject::Kind::Znode) m_sessions = {ephemeralOwnerOf(subject.path)};
        else if (const ClientId client = subject.actor.client()) m_sessions = {q.client(client).lastSession()};
        m_sessions.erase(SessionId());
    }

    // Of a long experiment, only the actions and the end are read.
    std::vector<StoryLine> read(const ExperimentOutline& outline) {
        const EventId first = std::max(q.trace.beginning().event, outline.first);
        constexpr EventId kMostRead = 150'000;
        const EventId from = std::max({first, q.trace.firstKept(), q.trace.size() - kMostRead});
        const std::size_t end = q.trace.actionsBefore(from);
        if (const Event* start = q.trace.find(first); start && m_subject.actor.isClient()) addStandingFault(*start);
        for (std::size_t i = std::max(q.trace.actionsBefore(first), end - std::min(end, kMostLines)); i < end; ++i)
            if (const Event* action = q.trace.find(q.trace.actions()[i].event)) addAction(*action);
        if (const Event* connected =
                m_subject.actor.isClient() ? q.trace.newest({{K::ClientConnected}, m_subject.actor, from}) : nullptr)
            m_sessions.insert(fields::Session{*connected}.session());
        for (EventId id = from; id < q.trace.size(); ++id) {
            const Event& e = q.trace.at(id);
            if (e.kind == K::ClientConnected && e.actor == m_subject.actor)
                m_sessions.insert(fields::Session{e}.session());
            if (e.kind == K::Command) addAction(e);
            else if (involves(e) || endsCrossing(e)) addDecision(e);
        }
        if (std::ranges::all_of(m_lines, [this](const StoryLine& line) { return isAction(line); })) return {};
        const SimTime start = outline.exists()
                                  ? q.trace.actions()[q.trace.actionsBefore(std::max(first, outline.firstFault))].time
                                  : q.trace.beginning().time;
        for (StoryLine& line : m_lines) {
            line.after = line.after - start;
            addMissingEffect(q, line.fact);
            for (auto gap = m_leftOut.begin(); gap != m_leftOut.end() && gap->first < line.fact.event;
                 gap = m_leftOut.erase(gap))
                line.leftOut += gap->second;
        }
        return std::move(m_lines);
    }

private:
    static constexpr std::size_t kMostLines = 10, kMostAttached = 6;

    const Event& eventOf(const StoryLine& line) const { return *q.trace.find(line.fact.event); }
    bool isAction(const StoryLine& line) const { return eventOf(line).kind == K::Command; }

    SessionId ephemeralOwnerOf(const std::string& path) const {
        if (const Znode* znode = q.znodeNow(path)) return znode->isEphemeral() ? znode->ephemeralOwner : SessionId();
        const TxnRef last = lastCommitted(q, {}, Zxid{INT64_MAX}, changing(path));
        return last && bodyOf(*last).op() == OpCode::CloseSession ? last->session : SessionId();
    }

    bool wasOpenAt(const Event& at, SessionId session) const {
        if (q.last(K::SessionClosed, {}, &at, ofSession(session))) return false;
        const Event* proposed = q.last(
            K::ProposalMade, {}, &at, [session](const Event& e) { return fields::Proposal{{e}}.session() == session; });
        if (!proposed) return q.trace.firstKept() > 0;
        // The new leader may have inherited the session's end, which no server had applied yet.
        const Write last(q, *proposed);
        return !last.isCommitted || !last.txn || bodyOf(*last.txn).op() != OpCode::CloseSession;
    }

    bool namesSession(const Event& e) const {
        if (e.rule == RuleId::SessionsRestarted)
            return std::ranges::any_of(m_sessions, [&](SessionId session) { return wasOpenAt(e, session); }) &&
                   fields::all(e).front() > 0;
        if (e.kind == K::SessionExpired) return m_sessions.contains(fields::Session{e}.session());
        const bool startsWithSession = e.rule != RuleId::None && !ruleInfo(e.rule).operands.empty() &&
                                       ruleInfo(e.rule).operands.front().type == OperandType::Session;
        return startsWithSession && m_sessions.contains(SessionId{fields::all(e).front()});
    }

    bool involvesWrite(const Event& e) const {
        const bool decidesFate =
            e.kind == K::LeaderEstablished || (lacksWrites(e) && fields::Sync{e}.mode() != SyncMode::Diff);
        if (!m_write.proposed) return decidesFate && m_write.isLost();
        if (e.id < m_write.proposed->id) return false;
        if (e.id == m_write.proposed->id || (m_write.committed && e.id == m_write.committed->id)) return true;
        const fields::Proposal proposal{{*m_write.proposed}};
        if (e.kind == K::ClientReply)
            return fields::Call{e}.session() == proposal.session() && fields::Call{e}.xid() == proposal.xid();
        return decidesFate;
    }

    bool involves(const Event& e) const {
        if (e.kind == K::FaultInjected) return true;
        if (m_subject.kind == Subject::Kind::Write) return involvesWrite(e);
        if (!isTurningPoint(e) && departureIn(q, e).empty()) return false;
        if (e.kind == K::VoteChanged && q.replica(e.actor.server()).isObserver()) return false;
        // A recipe's requests are only the means to its decisions.
        if (e.kind == K::ClientReply && isOfRecipe(q.client(e.actor.client()), q.textOf(e))) return false;
        if (m_subject.kind == Subject::Kind::Znode)
            return q.textOf(e) == m_subject.path || e.kind == K::LeaderEstablished || (e.text < 0 && namesSession(e));
        if (m_subject.actor.isClient())
            return e.actor == m_subject.actor || e.peer == m_subject.actor || namesSession(e);
        const bool isDoneToLearner =
            e.kind == K::SyncPlanned || e.rule == RuleId::LearnerSyncLimit || e.rule == RuleId::LearnerReadTimeout;
        return (e.actor == m_subject.actor && !e.peer.isClient() && e.rule != RuleId::SessionsRestarted) ||
               (isDoneToLearner && e.peer == m_subject.actor);
    }

    void leaveOut(std::vector<StoryLine>::iterator line) {
        m_leftOut[line->fact.event] += 1 + line->repeats;
        m_lines.erase(line);
    }

    // Where the room runs out, the oldest decision goes before any action does.
    void add(const Event& e, Clause clause, bool isAttached = false) {
        const auto isExtra = [](const StoryLine& line) { return line.fact.isAttached; };
        const auto extras = static_cast<std::size_t>(std::ranges::count_if(m_lines, isExtra));
        if (isAttached && extras == kMostAttached) leaveOut(std::ranges::find_if(m_lines, isExtra));
        if (!isAttached && m_lines.size() - extras == kMostLines) {
            const auto recent = m_lines.end() - kMostLines / 2;
            const auto oldest = std::find_if(m_lines.begin(), recent,
                                             [&](const StoryLine& line) { return !isAction(line) && !isExtra(line); });
            leaveOut(oldest == recent ? std::ranges::find_if_not(m_lines, isExtra) : oldest);
        }
        m_lines.push_back({{std::move(clause), e.id}, e.time});
        m_lines.back().fact.isAttached = isAttached;
    }

    void addAction(const Event& e) {
        const Command* command = q.trace.command(e);
        const CommandTraits traits = command ? traitsOf(*command, q.lab.scenario()) : CommandTraits();
        if (!traits.isFaultOrRepair() && !traits.disturbs()) return;
        const bool isCrash = isOneOf<CrashServer>(*command);
        if (!isCrash && !isOneOf<StartServers>(*command)) return add(e, clauseOf(Acted));
        // Servers that crash or start at the same moment share a line.
        const Command* before =
            m_lines.empty() || m_lines.back().after != e.time ? nullptr : q.trace.command(eventOf(m_lines.back()));
        if (before && before->index() == command->index()) m_lines.pop_back();
        else m_together = {};
        m_together = m_together + traits.servers;
        add(e, m_together.count() == 1 ? clauseOf(Acted) : clauseOf(isCrash ? Crashed : StartedTogether, m_together));
    }

    /// A fault of an earlier experiment may still keep the client out, and the story would blame a later one for that.
    void addStandingFault(const Event& start) {
        const Event* last = q.trace.newest({{K::ClientConnected, K::ClientDisconnected}, m_subject.actor, start.id});
        if (!last) return;
        const bool wasLost = last->kind == K::ClientDisconnected;
        const Facts cause =
            wasLost ? whyDisconnected(q, *last) : q.faultsBefore(start, last->actor, only(last->peer.server()), last);
        const Event* fault = cause.empty() ? nullptr : q.trace.find(actionOf(cause.all().front(), q.trace));
        const Command* command = fault ? q.trace.command(*fault) : nullptr;
        if (!command || q.trace.beginning().hides(fault->id) || fault->id >= start.id ||
            !isInForce(traitsOf(*command, q.lab.scenario()), q.world))
            return;
        addAction(*fault);
        if (wasLost) addDecision(*last);
    }

    Clause clauseOfEvent(const Event& e) const {
        if (isTurningRule(e.rule)) return clauseOf(Decided, e.actor);
        if (e.kind == K::RecipeEnded) return departureIn(q, e).all().front().clause;
        const Event* heard = e.kind == K::VoteChanged ? q.among(e, ofKind(K::PacketDelivered)) : nullptr;
        if (!heard || heard->time != e.time || heard->message != MessageType::Notification) return clauseOf(Happened);
        const ServerId candidate = fields::Vote{e}.candidate();
        const bool isPassedOn =
            heard->peer != candidate && e.actor != candidate && fields::Vote{*heard}.candidate() == candidate;
        return isPassedOn ? clauseOf(HeardOfCandidate, e.actor, candidate, heard->peer) : clauseOf(Happened);
    }

    /// A leader may decide the same thing twice, and commit it only the second time.
    bool hasSameFate(const Event& a, const Event& b) const {
        if (a.actor.isClient()) return true;
        Fact one{clauseOf(Happened), a.id}, other{clauseOf(Happened), b.id};
        addMissingEffect(q, one);
        addMissingEffect(q, other);
        return one.clause == other.clause;
    }

    /// Two reads are alike only if their lines would say the same, and their znode did not change between them.
    bool isDifferentRead(const Event& e, const Event& earlier) const {
        const ReadRecord *read = q.trace.readAt(e.id), *other = q.trace.readAt(earlier.id);
        if (!read || !other || q.world.traffic().has(e.actor.client())) return false;
        if (read->value != other->value || read->freshness != other->freshness) return true;
        const auto hasWaited = [this](const Event& reply) {
            const Event* sent = sendingOf(q.trace, reply);
            return sent && waitOfRead(*sent, q.trace).behind;
        };
        const Zxid before = fields::Call{earlier}.zxid(), now = fields::Call{e}.zxid();
        return hasWaited(e) != hasWaited(earlier) ||
               (before < now && lastCommitted(q, before, now, changing(q.textOf(e))));
    }

    /// A reply is told when it arrives, and a notification when it is sent. If a notification is sent while an older
    /// reply is in flight, it is told by its arrival too, because a connection keeps its order.
    void dropCrossingNotifications(const Event& reply) {
        const Event* sent = sendingOf(q.trace, reply);
        m_lastReplies[reply.actor] = reply.id;
        std::erase_if(m_lines, [&](const StoryLine& line) {
            const Event& told = eventOf(line);
            return sent && told.kind == K::WatchFired && told.peer == reply.actor && told.id > sent->id;
        });
    }

    bool endsCrossing(const Event& e) const {
        if (e.kind != K::ClientWatchEvent || !m_lastReplies.contains(e.actor)) return false;
        const Event* fired = q.among(e, ofKind(K::WatchFired));
        return fired && fired->id < m_lastReplies.at(e.actor) && involves(*fired);
    }

    /// Connections and their ends fold only in pairs, so that the newest line about them tells the client's state.
    /// Returns whether the lines are ready for an event like `told` to be folded into it.
    bool foldsOtherHalf(const StoryLine& told) {
        const auto isOfConnection = [&](const StoryLine& line) {
            const Event& e = eventOf(line);
            return e.actor == eventOf(told).actor && (e.kind == K::ClientConnected || e.kind == K::ClientDisconnected);
        };
        if (!isOfConnection(told)) return true;
        const auto half = std::find_if(m_lines.rbegin(), m_lines.rend(), isOfConnection);
        if (&*half == &told) return true;
        const auto twin = std::find_if(std::next(half), m_lines.rend(), [&](const StoryLine& line) {
            return isAction(line) || isSameStep(eventOf(line), eventOf(*half));
        });
        if (twin == m_lines.rend() || isAction(*twin)) return false;
        twin->repeats += half->repeats + 1;
        m_lines.erase(std::next(half).base());
        return true;
    }

    void addDecision(const Event& e) {
        if (e.kind == K::ClientReply) dropCrossingNotifications(e);
        if (e.kind == K::VoteChanged && !m_lines.empty() && eventOf(m_lines.back()).kind == e.kind) m_lines.pop_back();
        const auto outcomeOf = [](const Event& one) {
            return one.kind == K::ClientReply ? std::pair(fields::Call{one}.op(), fields::Call{one}.error())
                                              : std::pair(OpCode::None, ErrorCode::Ok);
        };
        for (auto line = m_lines.rbegin(); line != m_lines.rend() && !isAction(*line); ++line) {
            const Event& told = eventOf(*line);
            if (!isSameStep(told, e) || outcomeOf(told) != outcomeOf(e) || !hasSameFate(told, e)) continue;
            const bool isOtherChange = (e.kind == K::WatchFired || e.kind == K::ClientWatchEvent) &&
                                       fields::Watch{{e}}.type() != fields::Watch{{told}}.type();
            if (isOtherChange || isDifferentRead(e, told)) return add(e, clauseOfEvent(e), true);
            StoryLine& same = *line;
            if (!foldsOtherHalf(same)) break;
            ++same.repeats;
            return;
        }
        add(e, clauseOfEvent(e), e.kind == K::RecipeEnded && !isTurningRule(e.rule));
    }

    const Explainer q;
    const Subject& m_subject;
    std::set<SessionId> m_sessions;  ///< those of the client, or of the znode's owner
    Write m_write;
    ServerSet m_together;
    std::map<ActorId, EventId> m_lastReplies;
    std::vector<StoryLine> m_lines;
    std::map<EventId, int> m_leftOut;
};

}  // namespace
}  // namespace zab::why

namespace zab {

bool isTurningPoint(const Event& e) {
    switch (e.kind) {
        case EventKind::VoteChanged:
        case EventKind::LeaderEstablished:
        case EventKind::SessionExpired:
        case EventKind::ClientConnected:
        case EventKind::ClientDisconnected:
        case EventKind::ClientSessionExpired:
        case EventKind::FaultInjected: return true;
        case EventKind::ClientReply: return isProgramCall(fields::Call{e}.op());
        case EventKind::SyncPlanned: return lacksWrites(e);
        default:
            // The winner's own decision is told when it becomes the leader.
            return why::isTurningRule(e.rule) &&
                   (e.rule != RuleId::ElectionDecided || fields::all(e).front() != e.actor.value);
    }
}

std::vector<StoryLine> storyOf(const Lab& lab, const Subject& subject) {
    using enum Subject::Kind;
    constexpr std::array kWithStory{Server, Client, Reply, Waiter, Watch, Write, Znode};
    const bool isUnknown = subject.actor.client().value > std::ssize(lab.world().clients());
    if (!lab.experiment() || isUnknown || std::ranges::count(kWithStory, subject.kind) == 0) return {};
    return why::StoryReader(lab, subject).read(lab.experiment()->outline());
}

}  // namespace zab
