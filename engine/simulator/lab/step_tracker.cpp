// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/step_tracker.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/countdown.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/simulator/world/history_end.h"
#include "engine/simulator/world/world.h"

#include <algorithm>
#include <array>

namespace zab {
namespace {

/// Whether `e` represents its step better than the earlier event `before`.
bool isBetterSubject(const Event& e, const Event& before) {
    if (e.kind == EventKind::SyncPlanned) return lacksWrites(e) || !lacksWrites(before);
    return before.kind != EventKind::LeaderEstablished && before.kind != EventKind::Violation;
}

/// Whether StepPart::key is the candidate or the leader in the parts of this election topic.
bool hasCandidateAsKey(StepTopic topic) {
    using enum StepTopic;
    constexpr std::array kTopics{Stall, Quorum, Join, Wait, NewEpoch, Synchronize, Serve};
    return std::ranges::count(kTopics, topic) > 0;
}

bool hasLoggedWrite(const World& world) {
    return std::ranges::any_of(world.config().members, [&world](const MemberConfig& member) {
        return !world.host(member.id).server.replica().disk().log.empty();
    });
}

bool isOfAdministrator(const Event& sessionEnd, const StepTracker::Input& in) {
    return in.experiment && std::ranges::any_of(in.experiment->administrators(), [&](ClientId client) {
               return Reach(in.world).client(client).lastSession() == fields::Session{sessionEnd}.session();
           });
}

/// The views that show everything in such a run.
std::optional<ViewKind> viewOfWholeRun(const World& world) {
    if (world.traffic().isOn) return ViewKind::All;
    return world.hasEureka() ? std::optional(ViewKind::Cap) : std::nullopt;
}

/// A starting state is about its logs, unless they are empty, or all alike under a leader.
ViewKind viewOfStartingState(const World& world) {
    const ServerId leader = world.leader();
    const Zxid usual = leader ? world.host(leader).server.replica().disk().log.last() : Zxid();
    for (const MemberConfig& member : world.config().members) {
        const Replica& replica = world.host(member.id).server.replica();
        if (replica.disk().log.last() != usual || (replica.serving() && replica.lastProcessed() < usual))
            return ViewKind::Logs;
    }
    return ViewKind::Overview;
}

}  // namespace

StepTracker::StepTracker(const World& world) { m_subject.view = viewOfWholeRun(world).value_or(ViewKind::Overview); }

void StepTracker::observe(const Input& in) {
    constexpr SimTime kHighlighted = msec(500);
    m_wasRoutine = true;
    if (in.world.now() - m_endTime > kHighlighted) m_subject.isOver = true;
    if (m_isStartUp && m_subject.election.stage == ElectionStage::Serve) {
        m_isStartUp = false;
        m_subject.view = viewOfWholeRun(in.world).value_or(ViewKind::Overview);
        m_subject.isOver = true;
    }
    if (std::get_if<Say>(in.command) || (in.command && traitsOf(*in.command, in.world.scenario()).isFaultOrRepair()))
        m_repeats.clear();
    if (std::get_if<Say>(in.command)) {
        tellOpenGroups();
        m_subject.isOver = true;
        m_subject.verdict = m_heldVerdict = kNoEvent;
        if (endsHistory(*in.command)) beginAtStartingState(in.world);
        return;
    }
    for (EventId id = in.first; id < in.trace.size(); ++id) {
        const Event& e = in.trace.at(id);
        StepPart part = stepPartOf(e, in.trace, in.world);
        if (part.topic == StepTopic::None) continue;
        const Worth worth = worthOf(part, e, in);
        m_wasRoutine = m_wasRoutine && worth == Worth::Routine;
        // A steady load repeats itself, so its marks are left out. They would grow without bound.
        if (worth == Worth::Step && isKeyMoment(part, e)) in.trace.markKeyMoment(id);
        if (worth == Worth::Step) add(part, e, in);
        if (worth != Worth::OfLoad || isElecting() || !in.world.leader()) continue;
        if (!in.world.traffic().isOn && m_subject.topic == StepTopic::Action) m_subject.view = ViewKind::Writes;
        m_ofLoad = {part.topic, id, {part.actor}, in.first, in.step, kNoEvent, m_subject.view, m_subject.election};
        m_ofLoad.isOfLoad = true;
        m_ofLoad.repeats = m_repeats[{part.topic, e.kind}]++;
        m_lastEnd = in.step;
    }
    if (!m_groups.empty()) endDueGroup(in);
    if (in.trace.size() == in.first) return;
    lookForVerdict(in);
    if (in.world.now() >= m_countdownLook && m_wasRoutine) lookAtCountdowns(in);
}

// The FIFO queues keep their order, so the steps of the last write stand for all that are still under way.
void StepTracker::beginAtStartingState(const World& world) {
    m_subject.view = viewOfStartingState(world);
    m_isSettled = false;
    const Reach reach(world);
    if (!reach.workingLeader) return;
    const Leading& role = *reach.leading(reach.workingLeader);
    m_write = {.zxid = role.lastProposed};
    if (role.outstanding.empty()) m_write.committed = {};
    std::erase_if(m_asked, [&role](Zxid zxid) { return zxid != role.lastProposed; });
}

// When several actors take a step together, only the first is marked. A write is marked at its proposal and its commit.
bool StepTracker::isKeyMoment(const StepPart& part, const Event& e) const {
    using enum StepTopic;
    constexpr std::array kLesser{VoteForSelf, Stall,         Quorum,   NewEpoch, SessionEnd, Callback, Read,
                                 Forwarded,   FirstReceived, Received, Acked,    Counted,    Applied};
    if (std::ranges::count(kLesser, part.topic) > 0 || e.kind == EventKind::ServerServing) return false;
    if (part.topic == Synchronize) return lacksWrites(e);
    if (part.topic == CatchUp) return e.kind == EventKind::LogTruncated;
    const auto standsForIt = [&](const Group& open) {
        return open.part.isLike(part) &&
               (part.topic != Compare || fields::Vote{open.event}.candidate() == fields::Vote{e}.candidate());
    };
    return e.kind == EventKind::LeaderEstablished || std::ranges::none_of(m_groups, standsForIt);
}

void StepTracker::add(const StepPart& part, const Event& e, const Input& in) {
    const auto group = std::ranges::find_if(m_groups, [&](const Group& open) {
        return open.part.isLike(part) && (open.event.text == e.text || part.topic == StepTopic::Reply);
    });
    if (group == m_groups.end()) {
        // What a command does at once is part of the command's step.
        const std::uint64_t end = in.command ? in.world.events() : endOfSameParts(part, in.world);
        return m_groups.push_back({part, e, {part.actor}, in.first, end});
    }
    if (part.topic == StepTopic::Compare) {  // only the switches to the best candidate last
        const EnsembleConfig& config = in.world.configOf(e.actor.server());
        const Vote vote = fields::Vote{e}.value(), best = fields::Vote{group->event}.value();
        if (compareVotes(config, best, vote).firstWins) return;
        if (compareVotes(config, vote, best).firstWins) group->actors.clear();
    }
    if (isBetterSubject(e, group->event)) group->event = e;
    if (std::ranges::count(group->actors, part.actor) == 0) group->actors.push_back(part.actor);
}

// An input ends at most one step. An election stage that is due with the same input is shown after the next input.
void StepTracker::endDueGroup(const Input& in) {
    const auto isDue = [&](const Group& group) { return group.end <= in.world.events(); };
    std::erase_if(m_groups, [&](const Group& group) { return group.isTold && isDue(group); });
    // A quorum that forms while votes are still changing may not last.
    const auto changing =
        std::ranges::find(m_groups, StepTopic::Compare, [](const Group& group) { return group.part.topic; });
    for (Group& group : m_groups) {
        if (changing == m_groups.end() || group.part.topic != StepTopic::Quorum) continue;
        group.end = std::max(group.end, changing->end);
        if (isDue(*changing) && group.part.key != fields::Vote{changing->event}.candidate().value) group.isTold = true;
    }
    Group* best = nullptr;
    for (Group& group : m_groups)
        if (isDue(group) && !group.isTold && (!best || group.part.topic < best->part.topic)) best = &group;
    if (!best) return;
    endStep(*best, in);
    best->isTold = true;
    const std::optional<ElectionStage> told = electionStageOf(best->part.topic);
    for (Group& group : m_groups) {
        const std::optional<ElectionStage> stage = electionStageOf(group.part.topic);
        // A cause is never shown after its effect.
        const bool hasFiredWatch =
            group.part.topic == StepTopic::SessionEnd && best->part.topic == StepTopic::WatchFired;
        if (hasFiredWatch || (stage && stage < told)) group.isTold = true;
        if (group.isTold || !isDue(group) || (stage && !in.command)) continue;
        advanceElection(group);
        group.isTold = true;
    }
    std::erase_if(m_groups, [&](const Group& group) { return group.isTold && isDue(group); });
}

void StepTracker::endStep(const Group& group, const Input& in) {
    advanceElection(group);
    // The CAP view draws neither an ordinary call nor its write.
    const bool isOfCall = !m_callers.empty() || group.part.topic == StepTopic::Reply;
    const std::optional<ViewKind> ofRun =
        isOfCall && !in.world.traffic().isOn ? std::nullopt : viewOfWholeRun(in.world);
    m_subject = {.topic = group.part.topic,
                 .event = group.event.id,
                 .actors = group.actors,
                 .first = std::min(group.first, std::exchange(m_nextFirst, in.trace.size())),
                 .end = in.step,
                 .view = ofRun.value_or(viewOf(group, in)),
                 .election = m_subject.election,
                 .isOfElection = electionStageOf(group.part.topic).has_value()};
    m_subject.isOfStartUp = m_isStartUp && m_subject.isOfElection && m_subject.topic != StepTopic::Serve &&
                            m_subject.topic != StepTopic::Stall;
    m_subject.repeats = m_repeats[{group.part.topic, group.event.kind}]++;
    std::ranges::sort(m_subject.actors, {}, [](ActorId actor) { return std::abs(actor.value); });
    if (group.part.topic == StepTopic::WatchFired && m_subject.view == ViewKind::Tree) m_callView = ViewKind::Tree;
    if (m_subject.isOfElection || group.part.topic == StepTopic::Expiry) m_isSettled = false;
    // A winner that its voters cannot join has a long wait ahead, which needs a step of its own.
    if (group.part.topic == StepTopic::Wait) m_countdownLook = in.world.now() + sec(1);
    m_lastEnd = in.step;
    m_endTime = in.world.now();
    m_ofLoad.end = 0;
}

void StepTracker::advanceElection(const Group& group) {
    using enum StepTopic;
    const StepTopic topic = group.part.topic;
    const std::optional<ElectionStage> stage = electionStageOf(topic);
    if (!stage) return;
    ElectionProgress& election = m_subject.election;
    if (stage <= ElectionStage::VoteForSelf)
        election = {.attempt = std::max(1, m_attempts.at(static_cast<std::size_t>(group.part.actor.value)))};
    else if (topic == Compare) election.candidate = fields::Vote{group.event}.candidate();
    else if (hasCandidateAsKey(topic)) election.candidate = {static_cast<std::int32_t>(group.part.key)};
    if (stage <= ElectionStage::NewEpoch) election.isJoin = topic == Join;
    election.isStalled = topic == Stall;
    election.stage = stage;
}

// One stop early in the wait, while there is still time to try a read or a write.
void StepTracker::lookAtCountdowns(const Input& in) {
    if (in.world.now() - m_endTime < sec(1)) return;
    m_countdownLook = kNever;
    if (m_subject.verdict != kNoEvent || m_heldVerdict != kNoEvent) return;
    const std::vector<Countdown> running = countdownsOf(in.world);
    if (running.empty()) return;
    const auto ofServer = std::ranges::find_if(running, [](const Countdown& one) { return one.owner.isServer(); });
    const Countdown& shown = ofServer == running.end() ? running.front() : *ofServer;
    if (shown.deadline - in.world.now() < sec(1)) return;
    Group group{{StepTopic::Countdown}, in.trace.at(in.first), {}, in.first};
    for (const Countdown& one : running)
        if (one.kind == shown.kind && one.peer == shown.peer) group.actors.push_back(one.owner);
    endStep(group, in);
    m_subject.isOver = true;  // its event is only a ping or a timer
}

// What a caption or a verdict has just summed up needs no step of its own.
void StepTracker::tellOpenGroups() {
    for (Group& group : m_groups)
        if (!std::exchange(group.isTold, true)) advanceElection(group);
}

// The referee knows that no quorum can form before the first vote arrives. Its verdict waits until the votes were
// shown.
void StepTracker::lookForVerdict(const Input& in) {
    const bool isVoting =
        isElecting() && m_subject.election.stage < ElectionStage::Quorum && in.world.now() - m_endTime < sec(1);
    const Verdict* verdict = in.trace.verdictAt(in.trace.size() - 1);
    if (verdict && isVoting && !verdict->isStuck && (!verdict->actor.isClient() || verdict->isResult)) {
        m_heldVerdict = verdict->event;
        return;
    }
    if (!verdict && !isVoting && m_heldVerdict != kNoEvent)
        verdict = in.trace.verdictAt(std::exchange(m_heldVerdict, kNoEvent));
    if (verdict) takeVerdict(*verdict, in);
}

void StepTracker::takeVerdict(const Verdict& verdict, const Input& in) {
    m_subject.view = m_subject.shownView();
    m_subject.verdict = verdict.event;
    m_subject.viewOfVerdict.reset();
    m_lastEnd = in.step;
    m_ofLoad.end = 0;
    m_wasRoutine = false;
    m_isSettled = verdict.isResult && !verdict.isStuck;
    m_isCircling =
        m_isSettled && in.experiment && in.experiment->areElectionsFailing() && !Reach(in.world).workingLeader;
    if (m_isSettled) tellOpenGroups();
    // An action may be a click in the view, which must not move under the pointer.
    if (m_isSettled && !in.command) m_subject.viewOfVerdict = viewOfResult(verdict.topic, in.world);
    if (m_subject.end == in.step) return;
    m_subject.isOver = true;
    if (viewOfWholeRun(in.world) || isElecting()) return;
    if (verdict.topic == Verdict::Topic::Lock) m_subject.view = ViewKind::Locks;
    if (verdict.topic == Verdict::Topic::Znode && m_subject.view != ViewKind::Locks) m_subject.view = ViewKind::Tree;
}

std::optional<ViewKind> StepTracker::viewOfResult(Verdict::Topic topic, const World& world) const {
    const ViewKind shown = m_subject.view;
    // Eureka's steps go on after a request, but the CAP view has no room for what that request has written.
    if (shown == ViewKind::Cap && topic == Verdict::Topic::Write) return m_callView;
    if (viewOfWholeRun(world)) return std::nullopt;
    const bool showsOnlyServers = shown == ViewKind::Election || shown == ViewKind::Logs;
    switch (topic) {
        case Verdict::Topic::Lock: return ViewKind::Locks;
        case Verdict::Topic::Znode: return ViewKind::Tree;
        case Verdict::Topic::Recovery: return ViewKind::Logs;
        case Verdict::Topic::Write:
            return showsOnlyServers || shown == ViewKind::Locks ? std::optional(m_callView) : std::nullopt;
        case Verdict::Topic::Leadership: return showsOnlyServers ? std::nullopt : std::optional(ViewKind::Election);
        case Verdict::Topic::Ensemble:
            return showsOnlyServers || shown == ViewKind::Locks ? std::optional(ViewKind::Overview) : std::nullopt;
        default: return std::nullopt;
    }
}

ViewKind StepTracker::viewOf(const Group& group, const Input& in) const {
    using enum StepTopic;
    const ViewKind shown = m_subject.shownView();
    const StepTopic topic = group.part.topic;
    // An action may be a click in the view, which must not move under the pointer. A partition is drawn in the
    // Overview.
    if (in.command && isOneOf<Partition>(*in.command)) return ViewKind::Overview;
    // Servers that start together vote for themselves in the same step, and the Overview draws those votes too.
    const auto isOfFirstVotes = [](const Group& one) { return one.part.topic == VoteForSelf && one.actors.size() > 1; };
    if (std::get_if<StartServers>(in.command) && !in.world.leader() && std::ranges::any_of(m_groups, isOfFirstVotes))
        return shown == ViewKind::Overview ? shown : ViewKind::Election;
    // A request has its view before it sets out, so that nothing is rearranged while it travels.
    if (in.command && isOneOf<ClientCall>(*in.command) && in.world.leader()) return m_callView;
    if (in.command) return isOneOf<ClaimLock, StartRecipe, LeaveRecipe>(*in.command) ? ViewKind::Locks : shown;
    if (topic == CatchUp || (topic == Synchronize && m_subject.election.isJoin && lacksWrites(group.event)))
        return hasLoggedWrite(in.world) ? ViewKind::Logs : shown;
    if (topic == Serve && shown == ViewKind::Logs) return shown;
    if (electionStageOf(topic)) return ViewKind::Election;
    // The administrator's client leaves after a change of the members, which is no reason to show the tree.
    if (topic == SessionEnd && isOfAdministrator(group.event, in)) return shown;
    if (topic == Alarm || (topic == Reply && !in.world.leader())) return shown;
    switch (topic) {
        case Recipe: return ViewKind::Locks;
        case Lookup:
        case Registry: return ViewKind::Cap;
        case Connection: return shown;
        case Countdown: return group.actors.front().isServer() ? ViewKind::Overview : shown;
        case Expiry:
        case SessionEnd:
        case WatchFired:
        case Notified:
        case Callback: return shown == ViewKind::Locks ? shown : ViewKind::Tree;
        default: return m_callView;
    }
}

}  // namespace zab
