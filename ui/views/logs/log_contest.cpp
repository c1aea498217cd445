// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/log_contest.h"

#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

QString verdictOnLog(RuleId rule, bool wins) {
    if (rule == RuleId::VoteHigherEpochWins) return wins ? ViewText::tr("newest epoch") : ViewText::tr("older epoch");
    if (rule == RuleId::VoteNewerZxidWins) return wins ? ViewText::tr("newest log") : ViewText::tr("older log");
    if (rule != RuleId::VoteHigherIdWins) return {};
    return wins ? ViewText::tr("tie: larger id") : ViewText::tr("tie: smaller id");
}

}  // namespace

std::vector<LogContender> logContestOf(const ViewInput& in) {
    if (in.cluster.isReal() || !in.shows(Detail::Zxids) || isQuestionOpen(in)) return {};
    if (const Zxid inherited = inheritedWriteOf(in); inherited != Zxid())
        return {{in.cluster.leader, inherited, ViewText::tr("its whole log"), true, true}};
    std::vector<VoteView> votes;
    ServerId elected;
    for (const ServerView& server : in.cluster.servers) {
        if (server.life != ServerLife::Up || !server.votes() || !server.reachesQuorum) continue;
        // Synchronization changes the logs that were compared.
        if (server.serving || server.phase > Phase::Discovery) return {};
        if (isLeading(server)) elected = server.id;
        votes.push_back({server.id, historyZxidOf(in.cluster, server), server.currentEpoch});
    }
    std::ranges::sort(votes,
                      [&in](const VoteView& a, const VoteView& b) { return compareVotes(in.cluster, a, b).firstWins; });
    // The best server may have come too late for the election.
    if (votes.size() < 2 || votes.front().zxid == Zxid() || (elected && elected != votes.front().leader)) return {};
    std::vector<LogContender> contest;
    for (const VoteView& vote : votes) {
        const bool isBest = contest.empty();
        const RuleId rule = compareVotes(in.cluster, votes.front(), isBest ? votes[1] : vote).rule;
        contest.push_back({vote.leader, vote.zxid, verdictOnLog(rule, isBest), isBest});
    }
    return contest;
}

void drawLogContest(Canvas& canvas, const ViewInput& in, const Roster& roster, const std::vector<LogContender>& contest,
                    double width) {
    constexpr double kLine = 1.3;
    for (const LogContender& one : contest) {
        const ServerRow* row = roster.rowOf(one.server);
        if (!row) continue;
        const bool hasTwoLines = row->lane.height() >= 2 * kLine;
        const double height = std::min(row->lane.height(), hasTwoLines ? 2 * kLine + 0.3 : kLine + 0.2);
        const QRectF box(row->lane.right() - width, row->lane.center().y() - height / 2, width, height);
        const QString last =
            one.hasCommitted ? ViewText::tr("has committed") : ViewText::tr("last zxid %1").arg(zxidWord(one.last));
        if (one.hasCommitted && !hasTwoLines) continue;
        canvas.begin(keyOf("log contender", one.server.value), {}, box);
        canvas.describe(serverWord(one.server, in.cluster.myIds), joinedByDot(last, one.verdict));
        canvas.box(box, one.isBest ? canvas.solid(Ink::Looking, Ink::OnLooking) : canvas.plain(), Edge::Thin, 0.45);
        const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
        const QRectF line = lineOf(box, height / 2 - (hasTwoLines ? kLine : kLine / 2), kLine, 0.2);
        if (hasTwoLines) canvas.text(line, {last, zxidWord(one.last), {}}, type);
        canvas.text(line.translated(0, hasTwoLines ? kLine : 0), {one.verdict, {}}, type);
    }
}

}  // namespace zab
