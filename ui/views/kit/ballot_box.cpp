// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/ballot_box.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/candidates.h"
#include "ui/words/text/stage_words.h"

#include <map>

namespace zab {
namespace {

std::optional<BallotBox> lastBallotBox(const ViewInput& in, ServerId server) {
    std::map<ServerId, HeardVote> votes;
    std::optional<VoteView> elected;
    BallotBox box;
    bool wasEmptied = false;  // a jump to a newer round empties the box, but the server's own vote may be older
    const auto hasOtherLeader = [&](ServerId id) {
        const ServerView& other = *in.server(id);
        return isRunning(other) && (other.state == ServerState::Looking || other.leader != in.server(server)->leader);
    };
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor != ActorId(server)) {
            if (e.kind == EventKind::RoundStarted && !elected && hasOtherLeader(e.actor.server())) box.isPast = true;
            continue;
        }
        if (e.kind == EventKind::LeaderElected) elected = voteOfEvent(e);
        if (e.kind == EventKind::VoteRecorded && !wasEmptied)
            votes.emplace(e.peer.server(), HeardVote{e.peer.server(), voteOfEvent(e), fields::Vote{e}.state()});
        if (e.kind == EventKind::VoteChanged) votes.emplace(server, HeardVote{server, voteOfEvent(e)});
        wasEmptied = wasEmptied || e.kind == EventKind::RoundJumped;
        if (e.kind != EventKind::RoundStarted) continue;
        if (!elected) break;
        votes.emplace(server, HeardVote{server, VoteView{server, {}}});
        const ServerView* leader = in.server(elected->leader);
        box.isPast = box.isPast || !leader || !isRunning(*leader);
        box.round = elected->round;
        box.choice = elected->leader;
        for (const auto& [from, vote] : votes) {
            box.votes.push_back(vote);
            box.count += vote.vote.leader == box.choice ? 1 : 0;
        }
        return box;
    }
    return std::nullopt;
}

}  // namespace

VoteView voteOfEvent(const Event& e) {
    const fields::Vote vote{e};
    return {vote.candidate(), vote.zxid(), vote.epoch(), vote.round()};
}

std::optional<BallotBox> ballotBoxOf(const ViewInput& in, const ServerView& server) {
    if (!isRunning(server) || server.observer) return std::nullopt;
    if (!server.known.hasVote) return std::nullopt;
    if (server.state != ServerState::Looking && !in.cluster.isReal()) return lastBallotBox(in, server.id);
    BallotBox box{server.heard, server.vote.leader, server.tally, server.round};
    for (const HeardVote& vote : server.settled)
        if (std::ranges::count(box.votes, vote.from, &HeardVote::from) == 0) box.votes.push_back(vote);
    // A newcomer keeps its own vote, but what counts for it is whom the others follow, unless they have voted since.
    for (const HeardVote& told : server.settled) {
        const auto same = std::ranges::count_if(box.votes, [&told](const HeardVote& vote) {
            return vote.vote.leader == told.vote.leader && vote.state != ServerState::Looking;
        });
        if (same > box.count && !server.finalizing) box.choice = told.vote.leader, box.count = static_cast<int>(same);
    }
    const auto hasMovedOn = [&box](const ServerView& other) {
        return other.known.hasVote && other.state == ServerState::Looking && other.round != box.round;
    };
    const ServerView* chosen = in.server(box.choice);
    box.isPast = server.state != ServerState::Looking &&
                 (!chosen || chosen->life != ServerLife::Up || std::ranges::any_of(in.cluster.servers, hasMovedOn) ||
                  (server.serving && in.cluster.leader && in.cluster.leader != box.choice));
    return box;
}

void drawBallot(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, ServerId from,
                const QRectF& cell, bool isNew) {
    const auto vote = std::ranges::find(box.votes, from, &HeardVote::from);
    const bool isThere = vote != box.votes.end();
    canvas.begin(keyOf("ballot", server.id.value, from.value), {HitKind::HeardLamp, server.id, from}, cell);
    const QString candidate = isThere ? serverWord(vote->vote.leader, in.cluster.myIds) : QString();
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("%1's vote in %2's ballot box")
                            .arg(serverWord(from, in.cluster.myIds), serverWord(server.id, in.cluster.myIds)),
                        isThere ? ViewText::tr("vote for %1").arg(candidate) : ViewText::tr("not received"));
    if (!isThere)
        return canvas.box(cell, {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), {}}, Edge::Dashed, 0.35);
    Tone tone = candidateTone(canvas, vote->vote.leader);
    // Once a quorum stands, the server records no more votes. Those that lost fade, so that the box has one color.
    const bool hasLost = vote->vote.leader != box.choice && (server.finalizing || server.state != ServerState::Looking);
    if (hasLost)
        tone = {mixed(canvas.color(Ink::Surface), tone.fill, 0.1), canvas.color(Ink::Line),
                canvas.color(Ink::TextSoft)};
    if (box.isPast) tone = {canvas.color(Ink::Raised), canvas.color(Ink::Line), canvas.color(Ink::TextSoft)};
    canvas.box(cell, tone, Edge::Thin, 0.35);
    if (isNew) canvas.focus();
    canvas.text(cell, {candidate, shortIdWord(vote->vote.leader, in.cluster.myIds), {}},
                {cell.width() < 2.4 ? TextSize::Small : TextSize::Body,
                 box.isPast || hasLost ? FontRole::Body : FontRole::Strong, Qt::AlignHCenter});
}

void drawTally(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box,
               const QRectF& room) {
    const bool isLooking = server.state == ServerState::Looking;
    const QString choice = serverWord(box.choice, in.cluster.myIds);
    const auto counted = [&](const QString& words) { return words.arg(box.count).arg(choice); };
    const QString brief = box.isPast ? ViewText::tr("round %1").arg(box.round) : counted(ViewText::tr("%1 for %2"));
    const QString words = box.isPast               ? ViewText::tr("decided in round %1").arg(box.round)
                          : !isLooking             ? counted(ViewText::tr("%1 for %2: decided"))
                          : server.finalizing      ? counted(ViewText::tr("%1 for %2: a quorum"))
                          : in.cluster.knowsVoters ? counted(ViewText::tr("%1 for %2, %3 needed")).arg(server.needed)
                                                   : brief;
    canvas.begin(keyOf("tally", server.id.value), {HitKind::Tally, server.id}, room);
    canvas.describe(ViewText::tr("%1's tally").arg(serverWord(server.id, in.cluster.myIds)), words);
    Type type{TextSize::Body, FontRole::Strong};
    if (box.isPast) type = softType(canvas, TextSize::Body);
    else if (!isLooking || server.finalizing) type.color = canvas.color(Ink::LeadingText);
    if (room.width() < 10) type.size = TextSize::Small;
    canvas.text(room, {words, brief, box.isPast ? QString() : QString::number(box.count), {}}, type);
}

}  // namespace zab
