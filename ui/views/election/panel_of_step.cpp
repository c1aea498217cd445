// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/panel_of_step.h"

#include "ui/views/election/election_facts.h"
#include "ui/views/election/vote_comparison.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

QString yesOrNotYet(bool isSo) { return isSo ? ViewText::tr("yes") : ViewText::tr("not yet"); }

/// The leader and the voters that follow it.
std::vector<const ServerView*> campOfLeader(const ViewInput& in, const ServerView& leader) {
    std::vector<const ServerView*> camp{&leader};
    for (const ServerView& server : in.cluster.servers)
        if (server.life == ServerLife::Up && server.state == ServerState::Following && server.leader == leader.id)
            camp.push_back(&server);
    return camp;
}

QString barrierCount(const ViewInput& in, const ServerIds& passed, const ServerView& leader) {
    if (isQuorumFor(in.cluster, leader, passed)) return ViewText::tr("a quorum");
    return ViewText::tr("%1 so far, %2 needed").arg(passed.size()).arg(leader.needed);
}

ElectionPanel newEpochPanel(const ViewInput& in, const ServerView& leader) {
    const QString name = serverWord(leader.id, in.cluster.myIds);
    const bool hasPicked = isQuorumFor(in.cluster, leader, leader.epochReported);
    ElectionPanel panel{.title = ViewText::tr("%1 waits for its followers").arg(name),
                        .heads = {ViewText::tr("reported"), ViewText::tr("accepted"), QStringLiteral("ACKEPOCH")},
                        .feet = {barrierCount(in, leader.epochReported, leader), ViewText::tr("on disk"),
                                 barrierCount(in, leader.epochAcked, leader)},
                        .marked = hasPicked ? 1U : 0U};
    if (hasPicked) {
        panel.title = ViewText::tr("%1 picks epoch %2").arg(name).arg(leader.epochCandidate);
        panel.remark = ViewText::tr("the highest in its quorum, plus 1");
    }
    // A leader stops counting at a quorum, so it cannot tell about the others.
    const auto counted = [&](const ServerIds& passed, ServerId server) {
        const bool isIn = std::ranges::count(passed, server) > 0;
        return isIn || !isQuorumFor(in.cluster, leader, passed) ? yesOrNotYet(isIn) : QStringLiteral("–");
    };
    for (const ServerView* server : campOfLeader(in, leader))
        panel.rows.push_back(
            {server->id,
             {counted(leader.epochReported, server->id), StageText::tr("epoch %1").arg(server->acceptedEpoch),
              counted(leader.epochAcked, server->id)}});
    return panel;
}

ElectionPanel synchronizationPanel(const ViewInput& in, const ServerView& leader) {
    ElectionPanel panel{
        .title = ViewText::tr("Followers copy %1's history").arg(serverWord(leader.id, in.cluster.myIds)),
        .heads = {ViewText::tr("last zxid"), ViewText::tr("gets"), ViewText::tr("in sync")},
        .feet = {QString(), QString(), barrierCount(in, leader.newLeaderAcked, leader)},
        .marked = 1U};
    for (const ServerView* server : campOfLeader(in, leader)) {
        const bool isInSync = server->serving || std::ranges::count(leader.newLeaderAcked, server->id) > 0;
        const SyncMode mode = server->serving && in.isFocus(server->id) ? server->sync : server->planned;
        panel.rows.push_back({server->id,
                              {zxidWord(newestWriteOf(*server)),
                               mode == SyncMode::None ? QStringLiteral("–") : QString::fromUtf8(syncName(mode)),
                               yesOrNotYet(isInSync)}});
    }
    if (leader.serving)
        std::stable_partition(panel.rows.begin() + 1, panel.rows.end(),
                              [&in](const auto& row) { return in.isFocus(row.server); });
    return panel;
}

/// Who follows whom, which also tells two leaders apart.
ElectionPanel servicePanel(const ViewInput& in) {
    ElectionPanel panel{.title = leadersTitle(in.cluster), .remark = replacedLeaderWords(in.cluster)};
    if (panel.remark.isEmpty())
        panel.remark = in.cluster.knowsVoters
                           ? ViewText::tr("a leader needs %1 of %2 votes").arg(in.cluster.needed).arg(in.cluster.voters)
                           : ViewText::tr("the list of voters is unknown");
    if (in.cluster.source == ViewSource::Live)
        panel.note = ViewText::tr("A running server does not report its votes. Open its log to see them.");
    if (in.cluster.isReal()) return panel;
    if (std::ranges::none_of(in.cluster.servers, isRunning)) panel.remark = ViewText::tr("all servers are down");
    panel.heads = {ViewText::tr("its leader"), QStringLiteral("epoch"), ViewText::tr("serving")};
    for (const ServerView& server : in.cluster.servers) {
        if (server.life != ServerLife::Up || server.observer) continue;
        const bool leads = server.state == ServerState::Leading;
        const QString leader =
            server.state == ServerState::Looking ? QStringLiteral("–") : serverWord(server.leader, in.cluster.myIds);
        panel.rows.insert(leads ? panel.rows.begin() : panel.rows.end(),
                          {server.id,
                           {leader, QString::number(server.currentEpoch),
                            server.serving ? ViewText::tr("yes") : ViewText::tr("no")}});
    }
    return panel;
}

ElectionPanel newcomerPanel(const ViewInput& in, const ServerView& leader) {
    if (isQuestionOpen(in)) return servicePanel(in);
    return {.title = ViewText::tr("%1 has already won").arg(serverWord(leader.id, in.cluster.myIds)),
            .note = ViewText::tr(
                "A server that is not LOOKING does not vote again. It tells the new server which leader to follow.")};
}

/// Logs have single votes but no stages, and they may lack some of the candidates.
ElectionPanel observedPanel(const ViewInput& in) {
    ElectionPanel panel = servicePanel(in);
    if (in.cluster.source == ViewSource::Live) return panel;
    for (const ServerView& server : in.cluster.servers) {
        if (!isRunning(server) || server.state != ServerState::Looking || !server.known.hasVote || server.observer)
            continue;
        panel.title = ViewText::tr("looking for a leader");
        panel.round = std::max(panel.round.value_or(server.round), server.round);
    }
    panel.note =
        ViewText::tr("When a server receives a vote that differs from its own, this shows which wins and why.");
    std::optional<ElectionPanel> pair = pairwisePanel(in);
    if (!pair) return panel;
    if (!panel.round) pair->remark = std::exchange(pair->title, panel.title), pair->round.reset();
    return *pair;
}

}  // namespace

// The step chooses the panel. During Play the servers may be ahead of it, so their state has to bear it out.
ElectionPanel panelOfStep(const ViewInput& in) {
    if (in.cluster.isReal()) return observedPanel(in);
    const StepSubject& step = in.cluster.subject;
    if ((step.isDetail || in.options.stepByVote || !in.options.evidence.empty()) && !isQuestionOpen(in))
        if (std::optional<ElectionPanel> pair = pairwisePanel(in)) return *std::move(pair);
    const ServerView* voter = featuredVoter(in);
    if (!voter) return servicePanel(in);
    if (voter->state == ServerState::Looking) {
        const ServerView* winner = leaderToJoin(in, *voter);
        return winner ? newcomerPanel(in, *winner) : rankingPanel(in, *voter);
    }
    const ServerView* leader = in.server(voter->leader);
    if (!leader || leader->life != ServerLife::Up || leader->state != ServerState::Leading)
        return voter->serving || voter->resigning ? servicePanel(in) : rankingPanel(in, *voter);
    if (step.election.stage <= ElectionStage::Wait && !voter->serving)
        return leader->serving ? newcomerPanel(in, *leader) : rankingPanel(in, *voter);
    if (step.election.stage == ElectionStage::NewEpoch || leader->phase == Phase::Discovery)
        return newEpochPanel(in, *leader);
    return step.election.stage == ElectionStage::Synchronize ? synchronizationPanel(in, *leader) : servicePanel(in);
}

}  // namespace zab
