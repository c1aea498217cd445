// SPDX-License-Identifier: GPL-3.0-or-later
// Plans the clients: writes that bring the servers to the zxids that the logs mention, and sessions that expire.
#include "engine/real_ensemble/recreation/recreation_plan.h"

#include <algorithm>
#include <set>

namespace zab::real::recreation {
namespace {

constexpr int kMostSessions = 8;

const Term* termOfEpoch(const Plan& plan, Epoch epoch, WallTime before) {
    const Term* found = nullptr;
    for (const Term& term : plan.terms)
        if (term.epoch == epoch && term.from <= before) found = &term;
    return found;
}

bool stopsWrites(const Step& step) {
    return step.kind == Kind::Crash || step.kind == Kind::Freeze || step.kind == Kind::SlowDisk ||
           step.kind == Kind::Cut;
}

/// The last fault in a term, up to `before`, that kept writes from that server.
const Step* lastFaultOf(const Plan& plan, const Term& term, MyId server, WallTime before) {
    const Step* found = nullptr;
    for (const Step& step : plan.steps) {
        if (step.at < term.from || step.at > std::min(before, term.to)) continue;
        if (stopsWrites(step) && std::ranges::count(step.servers, server) > 0) found = &step;
    }
    return found;
}

class WritePlanner {
public:
    explicit WritePlanner(Plan& plan) : m_plan(plan) {}

    /// `holder` had that zxid at `seen`. With kNoServer, the leader had it.
    void reach(Zxid zxid, MyId holder, WallTime seen, const Evidence& evidence) {
        const Term* term = termOfEpoch(m_plan, zxid.epoch(), seen);
        if (!term || zxid.counter() == 0) return;
        for (const NeverCommitted& writes : m_plan.incident.neverCommitted)
            if (writes.from <= zxid && zxid <= writes.to) zxid = writes.from.previous();
        const Step* fault = lastFaultOf(m_plan, *term, holder, seen);
        const WallTime by = fault ? fault->at : std::min(seen, term->to);
        const auto [known, isNew] = m_goals.try_emplace({term, zxid}, Step{Kind::Writes, by, {}, evidence, 0, zxid});
        if (!isNew && by < known->second.at) known->second = Step{Kind::Writes, by, {}, evidence, 0, zxid};
    }

    /// Each burst goes halfway between its deadline and the step before.
    void addSteps() {
        constexpr std::size_t kMostBursts = 60;
        std::vector<Step> bursts;
        for (const auto& [goal, wanted] : m_goals) {
            if (wanted.at > m_plan.to || bursts.size() == kMostBursts) continue;
            WallTime after = goal.first->from;
            for (const Step& step : m_plan.steps)
                if (step.at < wanted.at - kSameMomentMs && step.kind != Kind::Silence) after = std::max(after, step.at);
            bursts.push_back(wanted);
            bursts.back().at = after + (wanted.at - after) / 2;
            // A slow fsync begins with a write, which is the last that this server gets.
            if (std::ranges::any_of(m_plan.steps, [&, at = wanted.at](const Step& step) {
                    return step.kind == Kind::SlowDisk && std::abs(step.at - at) <= kSameMomentMs;
                }))
                bursts.back().number = 1;
        }
        m_plan.steps.insert(m_plan.steps.end(), bursts.begin(), bursts.end());
    }

private:
    Plan& m_plan;
    std::map<std::pair<const Term*, Zxid>, Step> m_goals;
};

void addWrites(Plan& plan) {
    WritePlanner planner(plan);
    for (const Term& term : plan.terms) {
        if (!term.election) continue;
        const Election& election = *term.election;
        if (election.lastZxid) planner.reach(*election.lastZxid, term.leader, election.decided, election.evidence);
        for (const LearnerSync& learner : election.learners) {
            if (!plan.covers(learner.at)) continue;
            if (learner.had) planner.reach(*learner.had, learner.server, learner.at, learner.evidence);
            if (learner.got) planner.reach(*learner.got, kNoServer, learner.at, learner.evidence);
        }
    }
    for (const RefusedClient& client : plan.incident.refused) {
        if (!plan.covers(client.from)) continue;
        plan.refusesClient = true;
        planner.reach(client.seen, kNoServer, client.from, client.evidence);
    }
    planner.addSteps();
}

/// A follower with a slow disk still receives proposals, and logs them later. Writes that it never had must come after
/// it lost the leader. Returns when the last such follower did, if the logs tell.
std::optional<WallTime> slowFollowersLeft(const Plan& plan, const Term& term) {
    std::optional<WallTime> left;
    for (const Step& step : plan.steps) {
        if (step.kind != Kind::SlowDisk || step.at < term.from || step.at + step.number < term.to - plan.syncMs())
            continue;
        const MyId slow = step.servers.front();
        const auto lost = std::ranges::find_if(plan.incident.lostContacts, [&](const LostContact& contact) {
            return contact.at > step.at && contact.at < term.to &&
                   std::minmax(contact.server, contact.peer) == std::minmax(slow, term.leader);
        });
        if (lost != plan.incident.lostContacts.end()) left = std::max(left.value_or(lost->at), lost->at);
    }
    return left;
}

/// Adds the writes that reach a leader after the last fault of its term, when it can no longer commit them.
void addLateWrites(Plan& plan) {
    constexpr std::int64_t kMostLate = 90, kAfterFaultMs = 50, kLoggingMs = 20;
    std::map<Epoch, NeverCommitted> byEpoch;
    for (const NeverCommitted& writes : plan.incident.neverCommitted) {
        NeverCommitted& all = byEpoch.try_emplace(writes.to.epoch(), writes).first->second;
        all.from = std::min(all.from, writes.from);
        all.to = std::max(all.to, writes.to);
    }
    for (const auto& [epoch, writes] : byEpoch) {
        const Term* term = termOfEpoch(plan, epoch, plan.to);
        if (!term || term->to >= plan.to) continue;
        const std::int64_t count = writes.to.counter() - (writes.from.epoch() == epoch ? writes.from.counter() : 1) + 1;
        plan.lostWrites += count;
        WallTime at = term->from;
        for (const Step& step : plan.steps) {
            const bool endsLeader = step.kind == Kind::Crash && step.servers.front() == term->leader;
            if (stopsWrites(step) && !endsLeader && step.at <= term->to) at = std::max(at, step.at);
        }
        // Without such a fault, the leader crashed with the writes in flight.
        const bool isInFlight = at == term->from;
        at = isInFlight ? term->to - 3 : at + std::clamp<WallTime>((term->to - at) / 2, 1, kAfterFaultMs);
        if (const auto left = slowFollowersLeft(plan, *term)) at = std::max(at, *left + (term->to - *left) / 2);
        // The logs may put the leader's crash right after the fault, but the leader had time to log the writes.
        for (Step& step : plan.steps)
            if (!isInFlight && step.kind == Kind::Crash && step.servers.front() == term->leader && step.at > term->from)
                step.at = std::max(step.at, at + kLoggingMs);
        // A leader that expires a session logs that as a transaction of its own.
        const std::int64_t own = std::ranges::count_if(plan.incident.voidExpiries, [&](const VoidExpiry& expiry) {
            return expiry.server == term->leader && expiry.at >= term->from && expiry.at <= plan.to;
        });
        if (count > own)
            plan.steps.push_back(
                {Kind::LateWrites, at, {term->leader}, writes.evidence, std::min(count - own, kMostLate), writes.to});
    }
}

/// Returns the client's number, or 0 if there are too many or no leader served before.
int addSession(Plan& plan, const SessionHistory& session, WallTime neededAt) {
    constexpr WallTime kConnectMs = 200;
    const auto client = static_cast<int>(std::ranges::count(plan.steps, Kind::Session, &Step::kind)) + 1;
    const Term* term = plan.termAt(neededAt);
    if (client > kMostSessions || !term || session.timeoutMs <= 0) {
        plan.hasFewerSessions = true;
        return 0;
    }
    const WallTime latest = std::min(neededAt, term->to) - kConnectMs;
    const WallTime at = std::max(term->from, std::min(session.begin.value_or(term->from), latest));
    Step step{Kind::Session, at, {}, session.begin ? session.beginEvidence : inferredFrom(session.endEvidence)};
    if (!session.servers.empty()) step.servers = {session.servers.front()};
    step.number = std::min(session.timeoutMs, plan.quietMs());
    step.session = session.id;
    step.client = client;
    plan.steps.push_back(step);
    return client;
}

/// If the client's server is cut off from the leader, the session expires even though the client is healthy.
bool isServerOutOfTouch(const Plan& plan, const SessionHistory& session, WallTime silent) {
    const Term* term = plan.termAt(silent);
    return term && session.servers.size() == 1 && std::ranges::any_of(plan.steps, [&](const Step& step) {
               const auto has = [&step](MyId server) { return std::ranges::count(step.servers, server) > 0; };
               return step.kind == Kind::Cut && session.servers.front() != term->leader && has(term->leader) &&
                      has(session.servers.front()) && std::abs(step.at - silent) <= 2 * plan.tickMs;
           });
}

void addSessions(Plan& plan) {
    std::set<SessionId> added;
    for (const SessionHistory& session : plan.incident.sessions) {
        if (session.why != SessionEnd::Expired || !session.end || !plan.covers(*session.end)) continue;
        // The leader looks for expired sessions once in a tick.
        const WallTime silent = std::max(plan.from, *session.end - session.timeoutMs - plan.tickMs / 2);
        const int client = addSession(plan, session, silent);
        if (client == 0) continue;
        const WallTime at = std::max(silent, plan.steps.back().at + 100);
        if (!isServerOutOfTouch(plan, session, silent))
            plan.steps.push_back({Kind::Silence, at, {}, inferredFrom(session.endEvidence), 0, {}, session.id, client});
        added.insert(session.id);
        ++plan.expiries;
    }
    for (const VoidExpiry& expiry : plan.incident.voidExpiries) {
        if (!plan.covers(expiry.at) || !added.insert(expiry.session).second) continue;
        const auto known = std::ranges::find(plan.incident.sessions, expiry.session, &SessionHistory::id);
        SessionHistory session = known == plan.incident.sessions.end() ? SessionHistory() : *known;
        session.id = expiry.session;
        session.timeoutMs = expiry.timeoutMs;
        session.endEvidence = expiry.evidence;
        WallTime leaderServed = plan.from;
        for (const Term& term : plan.terms)
            if (term.leader == expiry.server && term.from <= expiry.at) leaderServed = std::max(term.from, term.to - 1);
        if (addSession(plan, session, leaderServed) != 0) ++plan.voidExpiries;
    }
}

/// Returns each server's zxid at the start of the recreated part, as far as the first election shows.
std::map<MyId, Zxid> firstZxids(const Plan& plan) {
    std::map<MyId, Zxid> zxids;
    for (const HeardNotification& heard : plan.incident.notifications)
        if (plan.covers(heard.at) && heard.sender == heard.candidate && heard.senderState == ServerState::Looking &&
            (plan.terms.empty() || heard.at < plan.terms.front().from))
            zxids.try_emplace(heard.sender, heard.zxid);
    if (plan.terms.empty() || !plan.terms.front().election) return zxids;
    const Election& first = *plan.terms.front().election;
    if (first.lastZxid) zxids.try_emplace(first.leader, *first.lastZxid);
    for (const LearnerSync& learner : first.learners)
        if (learner.had && learner.had->epoch() < first.epoch) zxids.try_emplace(learner.server, *learner.had);
    return zxids;
}

/// A log up to that zxid. The counters keep their order and, unless they are far apart, their distances.
std::string logUpTo(Zxid last, const std::set<Zxid>& all) {
    constexpr std::int64_t kLongestGap = 600, kLongestStart = 20;
    std::map<Epoch, std::int64_t> counters;
    Zxid before;
    for (const Zxid zxid : all) {
        if (zxid > last || zxid.counter() == 0 || zxid.value < 0) continue;
        const bool goesOn = counters.contains(zxid.epoch());
        counters[zxid.epoch()] +=
            goesOn ? std::min(kLongestGap, zxid.counter() - before.counter()) : std::min(kLongestStart, zxid.counter());
        before = zxid;
    }
    std::string words = counters.empty() ? "" : " log";
    for (const auto& [epoch, counter] : counters)
        words += " " + toString(Zxid::make(epoch, 1)) + "-" + toString(Zxid::make(epoch, counter));
    return words;
}

}  // namespace

void planLoad(Plan& plan) {
    addSessions(plan);
    plan.sortSteps();
    addWrites(plan);
    addLateWrites(plan);
    plan.sortSteps();
}

std::vector<std::string> initialDisks(const Plan& plan) {
    constexpr Epoch kNewestEpoch = 2'000'000'000;
    std::map<MyId, Zxid> zxids = plan.beginsWithLeader ? std::map<MyId, Zxid>() : firstZxids(plan);
    Epoch epoch = plan.terms.empty() ? 0 : plan.terms.front().epoch.value_or(1) - 1;
    std::set<Zxid> all;
    for (const auto& [server, zxid] : zxids) {
        all.insert(zxid);
        epoch = std::max(epoch, zxid.epoch());
    }
    epoch = std::clamp<Epoch>(epoch, 0, kNewestEpoch);
    if (plan.beginsWithLeader) {  // one extra transaction makes the leader win the prelude's election
        zxids[plan.terms.front().leader] = Zxid::make(epoch, 1);
        all = {Zxid::make(epoch, 1)};
    }
    std::vector<std::string> lines;
    for (const ServerHistory& server : plan.incident.servers) {
        const bool isKnown = plan.beginsWithLeader || zxids.contains(server.id) || all.empty();
        const std::string log = logUpTo(isKnown ? zxids[server.id] : *all.begin(), all);
        if (epoch == 0 && log.empty()) continue;
        std::string line = "disk" + serverWords({server.id});
        line.append(" accepted ").append(std::to_string(epoch)).append(" current ").append(std::to_string(epoch));
        lines.push_back(line + log);
    }
    return lines;
}

}  // namespace zab::real::recreation
