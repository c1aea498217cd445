// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/vote_comparison.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/views/election/election_facts.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

ElectionPanel::Row rowOfVote(const VoteView& vote, const QString& label, const MyIds& ids) {
    return {vote.leader,
            {QString::number(vote.peerEpoch), zxidWord(vote.zxid), QString::number(ids.of(vote.leader))},
            label};
}

/// The field decides between the first two rows. An earlier one may already have put others out of the race.
void markDecidingField(ElectionPanel& panel, VoteComparison::Field field) {
    const auto decides = static_cast<std::size_t>(field);
    panel.heads = {QStringLiteral("1. epoch"), QStringLiteral("2. zxid"), QStringLiteral("3. myid")};
    panel.marked = decides;
    for (std::size_t i = 0; i < ElectionPanel::kColumns; ++i) {
        const auto isLikeFirst = [&](const ElectionPanel::Row& row) {
            return row.cells.at(i) == panel.rows[0].cells.at(i);
        };
        panel.feet.at(i) = i == decides                                   ? ViewText::tr("decides")
                           : i > decides                                  ? ViewText::tr("not needed")
                           : std::ranges::all_of(panel.rows, isLikeFirst) ? ViewText::tr("equal")
                           : isLikeFirst(panel.rows[1])                   ? ViewText::tr("tied at the top")
                                                                          : ViewText::tr("ignored");
    }
}

/// Why a candidate that still has votes takes no part; empty if it does.
QString absenceOfCandidate(const ViewInput& in, ServerId candidate, const ServerIds& group) {
    const ServerView* server = in.server(candidate);
    if (!server || std::ranges::count(group, candidate) > 0) return {};
    return server->life == ServerLife::Up ? ViewText::tr("cut off") : stateWord(*server);
}

QString rankingTitle(const ViewInput& in, const ServerView& voter, const ServerIds& group) {
    const ServerId choice = voter.vote.leader;
    const QString name = serverWord(choice, in.cluster.myIds);
    if (!absenceOfCandidate(in, choice, group).isEmpty()) return ViewText::tr("candidate %1 is unreachable").arg(name);
    if (voter.state != ServerState::Looking) return ViewText::tr("%1 is elected").arg(name);
    const std::optional<ElectionStage> stage = in.cluster.subject.election.stage;
    if (voter.finalizing && stage != ElectionStage::Compare) return ViewText::tr("%1 has a quorum").arg(name);
    if (stage == ElectionStage::Notice) return ViewText::tr("looking for a leader");
    if (stage == ElectionStage::VoteForSelf) return ViewText::tr("each starts with its own vote");
    return ViewText::tr("who is the best candidate?");
}

ElectionPanel panelOfComparison(const VoteComparison& comparison, bool isNow, const MyIds& ids) {
    const ServerId winner = (comparison.receivedWins ? comparison.received : comparison.own).leader;
    ElectionPanel panel{.title = (isNow ? ViewText::tr("how %1 decides") : ViewText::tr("how %1 decided"))
                                     .arg(serverWord(comparison.server, ids)),
                        .remark = ViewText::tr("%1 is the better candidate").arg(serverWord(winner, ids)),
                        .round = std::max(comparison.own.round, comparison.received.round),
                        .rows = {rowOfVote(comparison.own, ViewText::tr("its vote"), ids),
                                 rowOfVote(comparison.received, ViewText::tr("received"), ids)},
                        .hasVotes = true,
                        .decision = comparison.event};
    panel.rows[comparison.receivedWins ? 1 : 0].isBest = true;
    markDecidingField(panel, comparison.decides);
    return panel;
}

}  // namespace

ElectionPanel rankingPanel(const ViewInput& in, const ServerView& voter) {
    ElectionPanel panel{.round = voter.round, .hasVotes = true};
    if (isQuestionOpen(in)) return panel;
    const ServerIds group = votersInReach(in, voter);
    panel.title = rankingTitle(in, voter, group);
    if (const SideQuorum quorum = quorumOfSide(in.cluster, group); !quorum.isEnough && !voter.finalizing) {
        panel.title = ViewText::tr("no quorum");
        panel.remark = ViewText::tr("voters in reach: %1 of %2").arg(quorum.up).arg(quorum.voters);
    }
    const CandidateRanking ranking = rankCandidates(in, voter, group);
    for (const VoteView& vote : ranking.votes)
        panel.rows.push_back(rowOfVote(vote, absenceOfCandidate(in, vote.leader, group), in.cluster.myIds));
    panel.heads = {QStringLiteral("epoch"), QStringLiteral("zxid"), QStringLiteral("myid")};
    if (!ranking.decides) return panel;
    markDecidingField(panel, *ranking.decides);
    panel.rows.front().isBest = true;
    // Otherwise a larger number in the deciding column would seem to have lost.
    const VoteView& best = ranking.votes.front();
    for (std::size_t i = 2; i < ranking.votes.size(); ++i) {
        const VoteView& vote = ranking.votes[i];
        ElectionPanel::Row& row = panel.rows[i];
        const RuleId lostBy = compareVotes(in.cluster, best, vote).rule;
        const bool isOldEpoch =
            lostBy == RuleId::VoteHigherEpochWins && ranking.decides != VoteComparison::Field::Epoch;
        row.isOut =
            isOldEpoch || (lostBy == RuleId::VoteNewerZxidWins && ranking.decides == VoteComparison::Field::MyId);
        if (row.isOut && row.label.isEmpty())
            row.label = isOldEpoch ? ViewText::tr("old epoch") : ViewText::tr("old zxid");
    }
    return panel;
}

std::optional<ElectionPanel> pairwisePanel(const ViewInput& in) {
    const MyIds& ids = in.cluster.myIds;
    const Event* handled = handledVote(in);
    const ServerView* receiver = handled ? in.server(handled->actor.server()) : nullptr;
    if (const std::optional<VoteComparison> comparison = shownComparison(in)) {
        ElectionPanel panel = panelOfComparison(*comparison, handled && handled->id < comparison->event, ids);
        if (in.options.evidence.empty()) return panel;
        // An answer is about the winner, not about the server that happened to compare the votes.
        const std::size_t winner = comparison->receivedWins ? 1 : 0;
        panel.remark = std::exchange(panel.title, ViewText::tr("why %1 won against %2")
                                                      .arg(serverWord(panel.rows[winner].server, ids),
                                                           serverWord(panel.rows[1 - winner].server, ids)));
        return panel;
    }
    if (!receiver) return std::nullopt;
    const auto ledTo = [&](RuleId rule) {
        return anyEffectOf(in, *handled, [rule](const Event& e) { return e.rule == rule; });
    };
    const QString name = serverWord(receiver->id, ids);
    if (ledTo(RuleId::NotificationLookingAnswered))
        return ElectionPanel{.title = ViewText::tr("%1 is not LOOKING").arg(name),
                             .note = ViewText::tr("It just replies that %1 was elected; no votes are compared.")
                                         .arg(serverWord(receiver->vote.leader, ids))};
    if (ledTo(RuleId::RoundOlderIgnored))
        return ElectionPanel{.title = ViewText::tr("A vote from round %1").arg(fields::Vote{*handled}.round()),
                             .note = ViewText::tr("%1 is in round %2, so it neither compares nor counts this vote.")
                                         .arg(name)
                                         .arg(receiver->round)};
    return std::nullopt;
}

}  // namespace zab
