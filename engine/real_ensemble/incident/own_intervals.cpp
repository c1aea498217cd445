// SPDX-License-Identifier: GPL-3.0-or-later
// Derives a server's states from its own log. If no line names a state, the state is inferred from other lines.
#include "engine/real_ensemble/incident/steps.h"

namespace zab::real {
namespace {

class OwnLines {
public:
    OwnLines(const ServerLog& log, bool isObserver)
        : m_log(log),
          m_learner(isObserver ? Role::Observing : Role::Following),
          m_isInEnsemble(!log.isStandalone &&
                         hasFact(log, {FactKind::State, FactKind::Notification, FactKind::LostLearner,
                                       FactKind::ChannelBroken, FactKind::CannotReach})),
          m_logsServing(hasFact(log, {FactKind::Phase, FactKind::UpToDateSeen})),
          m_hasOnlyWarnings(!m_logsServing && !hasFact(log, {FactKind::State, FactKind::Notification, FactKind::Started,
                                                             FactKind::NewElection, FactKind::SessionOpened})) {}

    std::vector<Interval> intervals() && {
        open(Role::Unknown, m_log.firstStamp, {});
        m_lastStamp = m_log.firstStamp;
        m_lastLine = m_log.firstLine;
        for (const LogFact& fact : m_log.facts) {
            if (fact.kind == FactKind::Silence) continue;
            if (fact.kind != FactKind::Started) endSearchAtGap(fact.stamp);
            readRole(fact);
            readSignOfSearch(fact);
            readService(fact);
            readChoice(fact);
            m_lastStamp = fact.stamp;
            m_lastLine = fact.line;
        }
        if (m_stopping && m_log.lastStamp - m_stopping->stamp <= kReactionMs)
            open(Role::Down, m_log.lastStamp, inferredFrom(*m_stopping));
        else if (m_hasOnlyWarnings && now().role == Role::Looking) open(Role::Unknown, m_confirmed, {});
        else endSearchAtGap(m_log.lastStamp);
        now().to = m_log.lastStamp;
        return std::move(m_intervals);
    }

private:
    Interval& now() { return m_intervals.back(); }
    bool isBlank() const { return m_intervals.size() == 1 && m_intervals[0].role == Role::Unknown; }

    void open(Role role, WallTime at, Evidence evidence) {
        if (!m_intervals.empty()) now().to = at;
        if (!m_intervals.empty() && now().role == Role::Unknown && now().from == at) m_intervals.pop_back();
        m_intervals.emplace_back();
        now().role = role;
        now().from = now().to = m_confirmed = at;
        now().evidence = std::move(evidence);
        if (isLearner(role)) now().leader = m_choice;
        if (role != Role::Looking) m_choice = kNoServer;
        m_isAnnounced = false;
    }

    /// A server that looks for a leader logs that every minute, so a longer gap may hide the end of its search.
    void endSearchAtGap(WallTime next) {
        const WallTime lastSign = std::max(m_confirmed, m_lastRepeat);
        if (now().role == Role::Looking && next - lastSign > kLongestTrustedSearchMs) open(Role::Unknown, lastSign, {});
    }

    void readSignOfSearch(const LogFact& fact) {
        const bool isVote = fact.kind == FactKind::Notification && fact.myState == ServerState::Looking;
        if (now().role != Role::Looking || (!isVote && fact.kind != FactKind::CannotReach)) return;
        m_confirmed = fact.stamp;
        m_lastRepeat = std::max(m_lastRepeat, fact.lastStamp);
    }

    void start(const LogFact& fact) {
        if (!isBlank()) {
            // A dead server writes nothing, so it died at some time between its last line and this one.
            const bool isOrderly = m_stopping && m_lastStamp - m_stopping->stamp <= kReactionMs;
            open(Role::Down, m_lastStamp, isOrderly ? loggedIn(*m_stopping) : inferredFrom(fact));
            cite(now().evidence, m_lastLine);
            if (!isOrderly) {
                now().earliestFrom = m_lastStamp;
                now().latestFrom = fact.stamp;
            }
        }
        m_stopping = nullptr;
        open(Role::Starting, fact.stamp, loggedIn(fact));
    }

    /// Handles the line that begins a state. Other lines may have announced the state just before.
    void enter(const LogFact& fact) {
        if (m_isAnnounced && now().role == roleOf(fact.state)) {
            if (m_intervals.size() > 1) m_intervals[m_intervals.size() - 2].to = fact.stamp;
            now().from = fact.stamp;
            now().evidence = loggedIn(fact);
            now().beganEarlier = m_isAnnounced = false;
            now().servesFrom.reset();
            now().serves = {};
        } else {
            open(roleOf(fact.state), fact.stamp, loggedIn(fact));
        }
    }

    /// Handles a line that only a server in `role` writes.
    void show(Role role, const LogFact& fact, Certainty certainty = Certainty::Inferred) {
        if (now().role == role || (isLearner(role) && isLearner(now().role))) {
            m_confirmed = fact.stamp;
            return;
        }
        // At the level INFO a change of state would have been logged, so the role holds from the first line on.
        const bool isJustElected =
            fact.kind == FactKind::ElectionTook || (fact.kind == FactKind::Phase && fact.phase == Phase::Discovery);
        const bool reachesBack =
            isBlank() && !m_hasOnlyWarnings && (!isJustElected || fact.stamp - now().from <= kReactionMs);
        const bool isAfterGap = now().role == Role::Unknown || now().evidence.certainty != Certainty::Logged;
        if (isAfterGap && now().role != Role::Unknown && fact.stamp - m_confirmed > kReactionMs)
            open(Role::Unknown, m_confirmed, {});
        open(role, reachesBack ? now().from : fact.stamp,
             {reachesBack && !isJustElected ? Certainty::Inferred : certainty, {fact.line}});
        now().beganEarlier = isAfterGap && !isJustElected;
        m_confirmed = fact.stamp;
        m_isAnnounced = fact.kind == FactKind::Notification;
        if (reachesBack && !isJustElected && role != Role::Looking) serve(now().from, inferredFrom(fact));
    }

    /// Handles a line that is only a hint, because its thread may keep logging after the role has ended.
    void suggest(Role role, const LogFact& fact) {
        const bool isSettled = fact.stamp - now().from > kReactionMs;
        if (now().role == Role::Unknown || now().role == role || (m_hasOnlyWarnings && isSettled)) show(role, fact);
    }

    void giveUp(Role role, const LogFact& fact) {
        show(role, fact);
        open(Role::Looking, fact.stamp, inferredFrom(fact));
        m_isAnnounced = true;
    }

    void readPhase(const LogFact& fact) {
        const Role role = roleOf(fact.state);
        if (now().role == role) return;
        if (fact.phase != Phase::Election) return show(role, fact, Certainty::Logged);
        open(role, fact.stamp, loggedIn(fact));
        m_isAnnounced = true;
    }

    void readRole(const LogFact& fact) {
        switch (fact.kind) {
            case FactKind::Started: return start(fact);
            case FactKind::Stopping: m_stopping = &fact; return;
            case FactKind::State: return enter(fact);
            case FactKind::Phase: return readPhase(fact);
            case FactKind::NewElection: return show(Role::Looking, fact);
            case FactKind::ElectionTook: return show(roleOf(fact.state), fact, Certainty::Logged);
            case FactKind::QuorumFormed: return show(Role::Leading, fact);
            case FactKind::SeekingLeader:
            case FactKind::ConnectedLeader:
            case FactKind::SyncReceived:
            case FactKind::NewLeaderSeen:
            case FactKind::UpToDateSeen:
            case FactKind::FirstProposal: return show(m_learner, fact);
            case FactKind::LostLeader: return giveUp(m_learner, fact);
            case FactKind::LeaderShutdown:
                if (now().role != Role::Looking) giveUp(Role::Leading, fact);
                return;
            case FactKind::LearnerJoined:
            case FactKind::SyncCompared:
            case FactKind::SyncSent:
            case FactKind::LostLearner: return suggest(Role::Leading, fact);
            case FactKind::SessionExpiring:
                if (m_isInEnsemble) suggest(Role::Leading, fact);
                return;
            case FactKind::Notification:
                if (now().role == Role::Unknown ||
                    (now().role != Role::Starting && !m_isAnnounced && fact.stamp - now().from > kReactionMs))
                    show(roleOf(fact.myState), fact);
                return;

            case FactKind::SessionOpened:
            case FactKind::NewLogFile:  // a server without an ensemble has no role, but it is no longer starting
                if (now().role == Role::Starting) open(Role::Unknown, fact.stamp, {});
                return;
            default: return;
        }
    }

    void serve(WallTime at, Evidence evidence) {
        now().servesFrom = at;
        m_confirmed = std::max(m_confirmed, at);
        now().serves = std::move(evidence);
    }

    void readService(const LogFact& fact) {
        if (now().role != Role::Leading && !isLearner(now().role)) return;
        const bool isPhase = fact.kind == FactKind::Phase;

        if ((isPhase && fact.phase == Phase::Broadcast) || fact.kind == FactKind::UpToDateSeen ||
            fact.kind == FactKind::QuorumFormed) {
            return serve(fact.stamp, loggedIn(fact));
        }
        if (now().serves.certainty == Certainty::Logged) return;
        // Before 3.5, the synchronization is the last step that a learner logs before it serves.
        if (fact.kind == FactKind::SyncReceived && !m_logsServing) return serve(fact.stamp, inferredFrom(fact));
        if (isPhase || fact.kind == FactKind::ElectionTook || fact.kind == FactKind::SeekingLeader ||
            fact.kind == FactKind::ConnectedLeader) {
            now().servesFrom.reset();
            now().serves = {};
        } else if (!now().servesFrom && (!m_logsServing || now().beganEarlier) &&
                   (fact.kind == FactKind::FirstProposal || fact.kind == FactKind::SessionOpened ||
                    (fact.kind == FactKind::SessionExpiring && now().role == Role::Leading))) {
            serve(fact.stamp, inferredFrom(fact));
        }
    }

    /// A server follows the candidate it last voted for, or the leader named by servers that are no longer LOOKING.
    void readChoice(const LogFact& fact) {
        if (fact.kind == FactKind::SeekingLeader && fact.peer != kNoServer && isLearner(now().role))
            now().leader = fact.peer;
        if (fact.kind != FactKind::Notification || now().role != Role::Looking) return;
        if (fact.peer == m_log.id || fact.state != ServerState::Looking)
            m_choice = fact.candidate == m_log.id ? kNoServer : fact.candidate;
    }

    const ServerLog& m_log;
    const Role m_learner;
    const bool m_isInEnsemble, m_logsServing, m_hasOnlyWarnings;
    std::vector<Interval> m_intervals;
    bool m_isAnnounced = false;  ///< the line that names the present state may still come
    WallTime m_confirmed = 0;    ///< the last sign of the present state
    WallTime m_lastRepeat = 0;   ///< the last line that was folded into a sign of a search
    MyId m_choice = kNoServer;
    const LogFact* m_stopping = nullptr;
    WallTime m_lastStamp = 0;
    LineRef m_lastLine;
};

}  // namespace

std::vector<Interval> ownIntervals(const ServerLog& log, bool isObserver) {
    return OwnLines(log, isObserver).intervals();
}

}  // namespace zab::real
