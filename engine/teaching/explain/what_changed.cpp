// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/what_changed.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/teaching/explain/questions.h"
#include "engine/teaching/explain/result_hindsight.h"

#include <algorithm>

namespace zab {
namespace {

Subject subjectOfChange(const ResultLine& change) {
    Subject named = subjectOfClause(change.clause);
    const bool isReply = change.isOfRequest && change.topic == Verdict::Topic::Write && named.actor.isClient();
    if (isReply) named.kind = Subject::Kind::Reply;
    if (!change.item) return named;
    const std::string& path = change.item->path;
    if (change.item->kind == TrackedItem::Kind::Session) return named;
    if (change.item->kind == TrackedItem::Kind::Znode || !named.actor.isClient())
        return {.kind = Subject::Kind::Znode, .path = path};
    if (change.item->kind != TrackedItem::Kind::Lock) return named;
    return {.kind = Subject::Kind::Waiter, .actor = named.actor, .path = path};
}

/// The explainer's reason for a client's outcome, a snapshot or the first leader, if that is a sentence which can
/// stand alone beside it.
std::optional<Clause> reasonFor(const ResultLine& line, const Lab& lab) {
    using enum ClauseId;
    // clang-format off
    static const std::vector<ClauseId> ofSessions{TimeoutRaised, TimeoutCut, ServesReadOnly}, ofReplies{
        MultiFailed, VersionOvertaken, VersionWas, NeedsPermission, QuotaIsHard, TtlIsOff, ReconfigIsOff, ReconfigIsOpen,
        StartThemFirst, ErrorInjected, OutlivedOwner, MakesNoParents, KeepsChildren, EphemeralIsLeaf, Undeletable,
        WatchWasNotSet, ServesReadOnly, ReadLocally, ContainerUnused, IsContainer, HasTtl, CountsChildren, BelongsTo,
        CreatedUntold}, ofElections{WonByEpoch, WonByZxid, WonById},
        ofSnapshots{SnapTooOld, SnapAcrossEpochs, SnapWithoutBase};
    // clang-format on
    Subject subject = subjectOfClause(line.clause);
    const bool isElection = line.clause.id == FirstLeader;
    if (line.clause.id == RejoinedBySnap) {
        for (const Answer& answer : explain(lab, {.kind = Subject::Kind::Snapshot, .actor = subject.actor}))
            for (const Fact& fact : answer.facts)
                if (std::ranges::count(ofSnapshots, fact.clause.id) > 0) return fact.clause;
    }
    if ((!subject.actor.isClient() && !isElection) || line.topic == Verdict::Topic::Lookup) return {};
    const bool isReply = line.isOfRequest && (line.topic == Verdict::Topic::Write || line.rank == Rank::Failure);
    if (line.clause.id == Created || line.clause.id == CreatedEmpty)
        subject = {.kind = Subject::Kind::Znode, .path = std::get<std::string>(line.clause.values.at(1))};
    const std::vector<ClauseId>& ofClient = isReply ? ofReplies : ofSessions;
    for (const Answer& answer : explain(lab, subject))
        for (const Fact& fact : answer.facts)
            if (std::ranges::count(isElection ? ofElections : ofClient, fact.clause.id) > 0) return fact.clause;
    return {};
}

/// A heal ends an outage on record, but writes stay stopped while the quorum waits for TCP to resend its packets.
bool isProlongedByTcp(const Outage& outage, const Lab& lab) {
    constexpr SimTime kNoticeable = msec(500);
    const Event* repair = lab.trace().find(outage.end);
    if (!repair || repair->kind != EventKind::Command) return false;
    const why::Explainer q(lab);
    const ServerId leader = outage.after;
    const SimTime soon = outage.to + kNoticeable, latest = outage.to + q.world.config().syncTimeout();
    ServerSet late = serversWith(q.up, [&](ServerId s) {
        return q.world.now() < latest && !q.delayed(leader, only(s), soon - q.world.now()).empty();
    });
    for (EventId id = repair->id; id < q.trace.size() && q.trace.at(id).time < latest; ++id) {
        const Event& e = q.trace.at(id);
        if (e.kind == EventKind::Committed && e.time <= soon) return false;
        const bool wasHeld = e.kind == EventKind::PacketDelivered && e.cause < repair->id;
        if (!wasHeld || e.message == MessageType::Notification || (e.actor != leader && e.peer != leader)) continue;
        const ServerId other = (e.actor == leader ? e.peer : e.actor).server();
        if (other && e.time > soon + q.world.line(leader, other).latency) late.add(other);
    }
    return any(late) && !q.isQuorumFor(leader, q.linkedWith(leader, q.up) - late);
}

/// That a client cannot connect does not say where its request is.
void addQueuedRequests(std::vector<ResultLine>& lines, const Lab& lab) {
    using enum ClauseId;
    std::set<ClientId> stranded;
    for (const ResultLine& line : lines)
        if (line.isOfRequest && line.rank < Rank::Hidden && (line.clause.id == NoServer || line.clause.id == AllRefuse))
            stranded.insert(subjectOfClause(line.clause).actor.client());
    for (const ClientId id : stranded) {
        const Reach reach(lab.world());
        const Client& client = reach.client(id);
        if (client.outgoing().empty() || client.state() == Client::State::Connected) continue;
        lines.insert(std::ranges::upper_bound(lines, Rank::Listed, {}, &ResultLine::rank),
                     {{clauseOf(RequestQueued, id)}, Rank::Listed});
    }
}

void addReasonOfLead(std::vector<ResultLine>& lines, const Lab& lab) {
    // A slow write is told by its time, but its reason belongs to its reply.
    const bool isSlow = lines.size() > 1 && lines.front().clause.id == ClauseId::WriteTook;
    const ResultLine& lead = lines[isSlow ? 1 : 0];
    const std::optional<Clause> reason = lead.rank <= Rank::Outcome ? reasonFor(lead, lab) : std::nullopt;
    if (!reason) return;
    const bool hasRoom = lines.size() == 1 || lines[1].rank >= Rank::Reason;
    // What a fault has done says more than that a read is local, or that some session was still alive.
    const bool isWeak = (reason->id == ClauseId::ReadLocally || reason->id == ClauseId::OutlivedOwner) &&
                        lines.size() > 1 && lines[1].rank == Rank::Context;
    const ActorId client = subjectOfClause(lead.clause).actor;
    const bool isOfOlderReply =
        lead.isOfRequest &&
        !lab.trace().newest({{EventKind::ClientReply, EventKind::ClientConnected}, client, INT64_MAX, lead.action});
    if (hasRoom && !isWeak && !isOfOlderReply) lines.insert(lines.begin() + 1, {{*reason}, Rank::Reason});
    else lines.push_back({{*reason}, Rank::Hidden});
}

std::vector<ResultLine> resultLinesOf(const Lab& lab) {
    if (!lab.experiment()) return {};
    std::vector<ResultLine> lines = lab.experiment()->lines(Reach(lab.world()), lab.services());
    if (lines.empty()) return lines;
    addReasonOfLead(lines, lab);
    addHindsight(lines, lab);
    return lines;
}

bool isSurvival(const ResultLine& line) {
    const bool isStake = !line.isNews && line.since == kNoEvent;
    return isStake || rankOf(line.clause.id) == Rank::Survival || rankOf(line.clause.id) == Rank::Session;
}

/// All outages since the baseline, which a failover has mostly told in its own words.
void addOutage(std::vector<ChangeLine>& lines, const Lab& lab) {
    using enum ClauseId;
    const OutageTotal outages = lab.commits().outagesSince(lab.experiment()->baseline().time(), lab.world().now());
    const Clause stopped = clauseOf(Stopped, outages.length);
    if (outages.count == 0 || outages.present || std::ranges::count(lines, stopped, &ChangeLine::clause) > 0) return;
    for (const Outage& outage : lab.commits().outages)
        if (outage.to >= lab.experiment()->baseline().time() && isProlongedByTcp(outage, lab)) return;
    const bool isTold =
        outageOfExperiment(lab) != outages.length ||
        std::ranges::any_of(lines, [](const ChangeLine& line) { return isAboutOutage(line.clause.id); });
    const Rank rank = isTold ? Rank::Hidden : Rank::Listed;
    const Event* last = lab.trace().find(lab.experiment()->outline().lastActions);
    const bool isNews = last && lab.commits().outagesSince(last->time, lab.world().now()).length.us > 0;
    lines.insert(std::ranges::upper_bound(lines, rank, {}, &ChangeLine::rank),
                 {.clause = stopped, .subject = {}, .rank = rank, .isNews = isNews});
}

}  // namespace

ResultTopic ChangeLine::topic() const {
    const std::optional<ResultTopic> found = topicOfLine(clause.id);
    ZAB_CHECK(found.has_value());
    return *found;
}

std::vector<ChangeLine> answersAmong(std::vector<ChangeLine> changes) {
    std::erase_if(changes, [](const ChangeLine& line) { return line.rank == Rank::Hidden; });
    std::set<ResultTopic> withNews;
    for (const ChangeLine& line : changes)
        if (line.isNews) withNews.insert(line.topic());
    std::erase_if(changes, [&](const ChangeLine& line) {
        if (line.isNews || line.isSurvival || outlastsItsRequest(line.clause.id)) return false;
        const ResultTopic topic = line.topic();
        return topic == ResultTopic::Requests || topic == ResultTopic::Watches || withNews.contains(topic);
    });
    return changes;
}

SimTime outageOfExperiment(const Lab& lab) {
    const Event* fault = lab.trace().find(lab.experiment()->outline().firstFault);
    return fault ? lab.commits().outagesSince(fault->time, lab.world().now()).length : SimTime();
}

std::vector<ChangeLine> whatChanged(const Lab& lab) {
    std::vector<ChangeLine> lines;
    std::vector<ResultLine> found = resultLinesOf(lab);
    addQueuedRequests(found, lab);
    lines.reserve(found.size());
    for (const ResultLine& line : found)
        lines.push_back({line.clause, subjectOfChange(line), line.rank, line.isNews, line.topic, isSurvival(line)});
    if (lab.experiment()) addOutage(lines, lab);
    return lines;
}

ExperimentResult resultOf(const Lab& lab) {
    std::vector<ResultLine> lines = resultLinesOf(lab);
    lines.resize(Experiment::resultLength(lines));
    if (lines.empty()) return {};
    ExperimentResult result{.topic = Experiment::topicOf(lines)};
    for (ResultLine& line : lines) result.clauses.push_back(std::move(line.clause));
    return result;
}

}  // namespace zab
