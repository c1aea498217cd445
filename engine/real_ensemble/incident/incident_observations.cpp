// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/incident/incident_observations.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace zab::real {
namespace {

class ObservationList {
public:
    explicit ObservationList(const Incident& incident) : m_incident(incident) {}

    std::vector<Observation> all() && {
        for (const ServerHistory& server : m_incident.servers) addStates(server);
        addElections();
        addFaults();
        addClients();
        addTransactions();
        addUncommitted();
        add(Observed::LogsEnd, m_incident.end, kNoServer, {Certainty::Logged});
        std::ranges::stable_sort(m_all, {}, [](const Observation& seen) { return std::pair(seen.at, turnOf(seen)); });
        dropRepeatedVotes();
        return std::move(m_all);
    }

private:
    /// Orders the observations within one millisecond so that causes come before their effects.
    static int turnOf(const Observation& seen) {
        switch (seen.what) {
            case Observed::Resumed: return 0;
            case Observed::SlowFsync: return 1;
            case Observed::LostPeer:
            case Observed::LostQuorum: return 2;
            case Observed::Voted: return 4;
            case Observed::HeardVote: return 5;
            case Observed::Synchronized: return 6;
            case Observed::Serving: return seen.state == ServerState::Leading ? 7 : 8;
            case Observed::Transaction:
            case Observed::Uncommitted: return 9;
            case Observed::Down:
            case Observed::Paused: return 10;
            case Observed::LogsEnd: return 11;
            default: return 3;
        }
    }

    Observation& add(Observed what, WallTime at, MyId server, const Evidence& evidence) {
        return m_all.emplace_back(Observation{.at = at, .what = what, .server = server, .evidence = evidence});
    }

    [[nodiscard]] Epoch epochServed(MyId leader, WallTime at) const {
        constexpr WallTime kClockNoise = 500;
        const auto& all = m_incident.elections;
        auto election = std::ranges::upper_bound(all, at + kClockNoise, {}, &Election::decided);
        for (int tried = 0; election != all.begin() && tried < kMaxServers; ++tried)
            if ((--election)->leader == leader && election->established) return election->epoch.value_or(0);
        return 0;
    }

    void addStates(const ServerHistory& server) {
        if (server.intervals.empty() || server.intervals.front().from > m_incident.begin)
            add(Observed::OutOfSight, m_incident.begin, server.id, {});
        for (const Interval& interval : server.intervals) {
            Observation& seen = add(Observed::Role, interval.from, server.id, interval.evidence);
            if (interval.role == Role::Starting) seen.what = Observed::Started;
            if (interval.role == Role::Down) seen.what = Observed::Down;
            if (interval.role == Role::Unknown) seen.what = Observed::OutOfSight;
            const ServerState state = interval.role == Role::Leading     ? ServerState::Leading
                                      : interval.role == Role::Following ? ServerState::Following
                                      : interval.role == Role::Observing ? ServerState::Observing
                                                                         : ServerState::Looking;
            const MyId leader = state == ServerState::Leading ? server.id : interval.leader;
            seen.state = state;
            seen.peer = interval.leader;
            if (!interval.servesFrom) continue;
            Observation& serves = add(Observed::Serving, *interval.servesFrom, server.id, interval.serves);
            serves.state = state;
            serves.epoch = epochServed(leader, serves.at);
        }
    }

    template <class Vote>
    static void setVote(Observation& seen, const Vote& vote) {
        seen.candidate = vote.candidate;
        seen.round = vote.round;
        seen.zxid = vote.zxid;
        seen.epoch = vote.epoch;
    }

    void addElections() {
        for (const Election& election : m_incident.elections) {
            for (const CastVote& vote : election.votes)
                setVote(add(Observed::Voted, vote.at, vote.voter, vote.evidence), vote);
            for (const LearnerSync& learner : election.learners) {
                if (learner.sync == SyncMode::None) continue;
                Observation& seen = add(Observed::Synchronized, learner.at, learner.server, learner.evidence);
                seen.peer = election.leader;
                seen.sync = learner.sync;
                seen.had = learner.had;
                seen.zxid = learner.got;
            }
        }
        for (const HeardNotification& heard : m_incident.notifications) {
            const bool isOwn = heard.sender == heard.receiver;
            Observation& seen =
                add(isOwn ? Observed::Voted : Observed::HeardVote, heard.at, heard.receiver, heard.evidence);
            setVote(seen, heard);
            seen.peer = isOwn ? kNoServer : heard.sender;
            seen.state = heard.senderState;
        }
    }

    void addFaults() {
        for (const Pause& pause : m_incident.paused) {
            add(Observed::Paused, pause.from, pause.server, pause.evidence).number = pause.to - pause.from;
            add(Observed::Resumed, pause.to, pause.server, pause.evidence);
        }
        for (const LostContact& lost : m_incident.lostContacts) {
            if (lost.isOwnFailure) {
                add(Observed::Note, lost.at, lost.server, lost.evidence).text =
                    'S' + std::to_string(lost.server) + ": " + lost.reason;
                continue;
            }
            Observation& seen =
                add(lost.isStepDown ? Observed::LostQuorum : Observed::LostPeer, lost.at, lost.server, lost.evidence);
            seen.peer = lost.peer;
            seen.text = lost.reason;
        }
        for (const SlowFsync& fsync : m_incident.slowFsyncs) {
            const WallTime began = std::max(m_incident.begin, fsync.at - fsync.ms);
            add(Observed::SlowFsyncBegan, began, fsync.server, fsync.evidence).number = fsync.ms;
            add(Observed::SlowFsync, fsync.at, fsync.server, fsync.evidence).number = fsync.ms;
        }
        for (const Trouble& trouble : m_incident.troubles)
            add(Observed::Note, trouble.at, trouble.server, trouble.evidence).text =
                'S' + std::to_string(trouble.server) + ": " + trouble.text;
    }

    void addClients() {
        for (const SessionHistory& session : m_incident.sessions) {
            const MyId server = session.servers.empty() ? kNoServer : session.servers.front();
            if (session.begin)
                add(Observed::SessionOpened, *session.begin, server, session.beginEvidence).session = session.id;
            const Observed end =
                session.why == SessionEnd::Expired ? Observed::SessionExpired : Observed::SessionClosed;
            if (session.end) add(end, *session.end, kNoServer, session.endEvidence).session = session.id;
        }
        for (const VoidExpiry& expiry : m_incident.voidExpiries) {
            Observation& seen = add(Observed::SessionExpired, expiry.at, expiry.server, expiry.evidence);
            seen.session = expiry.session;
            seen.committed = false;
        }
        for (const RefusedClient& client : m_incident.refused) {
            const MyId server = client.by.size() == 1 ? client.by.front() : kNoServer;
            Observation& seen = add(Observed::ClientRefused, client.from, server, client.evidence);
            seen.text = client.address;
            seen.zxid = client.seen;
            seen.number = client.times;
        }
    }

    void addTransactions() {
        if (!m_incident.stored) return;
        for (const StoredTransaction& stored : m_incident.stored->transactions) {
            const WallTime at = std::clamp(stored.at, m_incident.begin, std::max(m_incident.begin, m_incident.end));
            Observation& seen = add(Observed::Transaction, at, kNoServer, {stored.certainty, {stored.file}});
            seen.zxid = stored.zxid;
            seen.op = stored.op;
            seen.text = stored.path;
            seen.committed = stored.committed && stored.certainty != Certainty::Unknown;
            seen.holders = stored.holders;
        }
    }

    /// Transactions that a TRUNC removed are in no data directory. Their leader logged them before its term ended.
    void addUncommitted() {
        std::map<std::pair<MyId, Epoch>, WallTime> endOfTerm;
        for (const Election& election : m_incident.elections)
            if (election.epoch) endOfTerm[{election.leader, *election.epoch}] = election.ended;
        for (const NeverCommitted& writes : m_incident.neverCommitted) {
            const auto end = endOfTerm.find({writes.server, writes.to.epoch()});
            if (end == endOfTerm.end() || writes.stillOnDisk.value_or(false) || writes.droppedAt < end->second)
                continue;
            Observation& seen =
                add(Observed::Uncommitted, end->second, writes.server, {Certainty::Inferred, writes.evidence.lines});
            seen.had = writes.from;
            seen.zxid = writes.to;
        }
    }

    /// A server sends its vote again and again, and logs the votes that it only replies to.
    void dropRepeatedVotes() {
        using Vote = std::tuple<MyId, MyId, Round, ServerState>;
        std::map<MyId, std::set<Vote>> ofLooking;
        std::erase_if(m_all, [&ofLooking](const Observation& seen) {
            if (seen.what == Observed::Role && seen.state == ServerState::Looking) ofLooking[seen.server].clear();
            else if (seen.what == Observed::Role || seen.what == Observed::Down) ofLooking.erase(seen.server);
            if (seen.what != Observed::Voted && seen.what != Observed::HeardVote) return false;
            const auto votes = ofLooking.find(seen.server);
            return votes == ofLooking.end() ||
                   !votes->second.emplace(seen.peer, seen.candidate, seen.round, seen.state).second;
        });
    }

    const Incident& m_incident;
    std::vector<Observation> m_all;
};

/// Drops the oldest observations of the least informative kinds first.
void thinOut(std::vector<Observation>& all, std::size_t most) {
    using enum Observed;
    for (const std::vector<Observed>& kinds :
         {std::vector{SessionOpened, SessionClosed}, {HeardVote}, {Transaction}, {Voted, SessionExpired}}) {
        std::size_t excess = all.size() - std::min(most, all.size());
        std::erase_if(all, [&](const Observation& seen) {
            const bool goes = excess > 0 && std::ranges::count(kinds, seen.what) > 0;
            excess -= goes ? 1 : 0;
            return goes;
        });
    }
    if (all.size() > most) all.erase(all.begin(), all.end() - static_cast<std::ptrdiff_t>(most));
}

}  // namespace

IncidentObservations observationsOf(const Incident& incident, std::size_t most) {
    IncidentObservations result;
    for (const ServerHistory& server : incident.servers) {
        const bool hasId = !server.hasLog || server.identity.certainty != Certainty::Unknown;
        result.input.servers.push_back({server.id, server.isObserver, hasId});
    }
    result.input.knowsVoters = std::ranges::count(incident.servers, false, &ServerHistory::isObserver) >= kFewestVoters;
    if (incident.stored)
        result.input.treeAt = [stored = incident.stored](Zxid zxid) {
            return stored->treeAt ? stored->treeAt(zxid) : std::nullopt;
        };
    std::vector<Observation>& all = result.input.observations = ObservationList(incident).all();
    const std::size_t count = all.size();
    thinOut(all, most);
    result.omitted = count - all.size();
    return result;
}

WallTime mostTellingTime(const Incident& incident) {
    const LeaderlessPeriod* worst = incident.worstOutage();
    return worst ? worst->from : incident.end;
}

}  // namespace zab::real
