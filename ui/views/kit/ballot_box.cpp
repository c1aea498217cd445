// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/ballot_box.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/acks.h"
#include "ui/views/kit/candidates.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"

#include <map>

namespace zab {
namespace {

std::optional<BallotBox> lastBallotBox(const ViewInput& in, ServerId server) {
    std::map<ServerId, HeardVote> votes;
    std::optional<VoteView> elected;
    BallotBox box;
    bool wasEmptied = false;  // a jump to a newer round empties the box, but the server's own vote may be older
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (e.actor != ActorId(server)) continue;
        if (e.kind == EventKind::LeaderElected) elected = voteOfEvent(e);
        if (e.kind == EventKind::VoteRecorded && !wasEmptied)
            votes.emplace(e.peer.server(), HeardVote{e.peer.server(), voteOfEvent(e), fields::Vote{e}.state()});
        if (e.kind == EventKind::VoteChanged) votes.emplace(server, HeardVote{server, voteOfEvent(e)});
        wasEmptied = wasEmptied || e.kind == EventKind::RoundJumped;
        if (e.kind != EventKind::RoundStarted) continue;
        if (!elected) break;
        votes.emplace(server, HeardVote{server, VoteView{server, {}}});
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

/// A vote for another candidate is on its way from the same sender.
bool isBeingReplaced(const ViewInput& in, const HeardVote& vote, ServerId receiver) {
    return std::ranges::any_of(in.cluster.packets, [&](const PacketView& packet) {
        return packet.type == MessageType::Notification && packet.from == ActorId(vote.from) &&
               packet.to == ActorId(receiver) && !packet.held && !packet.stale && packet.voteLeader != vote.vote.leader;
    });
}

void drawEmptyBallot(Canvas& canvas, const ViewInput& in, ServerId from, ServerId to, const QRectF& cell) {
    canvas.box(cell, {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), {}}, Edge::Dashed, 0.35);
    const LinkView* link = linkBetween(in.cluster, from, to);
    if (link && (from == link->a ? link->cutAB : link->cutBA) && cell.width() >= 1.1)
        canvas.icon(cell.center(), 0.95, "scissors", canvas.color(Ink::DownText));
}

/// These are words without a candidate's pill, which would pass for the server's own vote.
void drawReportedLeader(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box,
                        const QRectF& room) {
    const QString who = ViewText::tr("%1 say").arg(box.count),
                  what = ViewText::tr("%1 leads").arg(serverWord(box.choice, in.cluster.myIds));
    const Type type{TextSize::Small, FontRole::Strong};
    canvas.begin(keys::tally(server.id), {HitKind::Tally, server.id}, room);
    canvas.describe(ViewText::tr("%1's tally").arg(serverWord(server.id, in.cluster.myIds)), who + u' ' + what);
    const bool hasTwoLines = room.height() >= 2.2;
    const QRectF first = hasTwoLines ? lineOf(room, room.height() / 2 - 1.1, 1.1) : room;
    const double used = canvas.text(first, {who, {}}, type);
    canvas.text(hasTwoLines ? first.translated(0, 1.1) : first.adjusted(used + 0.3, 0, 0, 0), {what, {}}, type);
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
        if (same <= box.count || server.finalizing || server.state != ServerState::Looking) continue;
        box.choice = told.vote.leader, box.count = static_cast<int>(same), box.isReported = true;
    }
    const auto hasMovedOn = [&box](const ServerView& other) {
        return other.known.hasVote && other.state == ServerState::Looking && other.round != box.round;
    };
    const ServerView* chosen = in.server(box.choice);
    const bool isPast =
        server.state != ServerState::Looking &&
        (!chosen || chosen->life != ServerLife::Up || std::ranges::any_of(in.cluster.servers, hasMovedOn) ||
         (server.serving && in.cluster.leader && in.cluster.leader != box.choice));
    return isPast ? std::nullopt : std::optional(box);
}

void drawBallot(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box, ServerId from,
                const QRectF& cell, bool isNew) {
    const auto vote = std::ranges::find(box.votes, from, &HeardVote::from);
    const bool isThere = vote != box.votes.end();
    canvas.begin(keys::ballot(server.id, from), {HitKind::HeardLamp, server.id, from}, cell);
    const QString candidate = isThere ? serverWord(vote->vote.leader, in.cluster.myIds) : QString();
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("%1's vote in %2's ballot box")
                            .arg(serverWord(from, in.cluster.myIds), serverWord(server.id, in.cluster.myIds)),
                        isThere ? ViewText::tr("vote for %1").arg(candidate) : ViewText::tr("not received"));
    if (!isThere) return drawEmptyBallot(canvas, in, from, server.id, cell);
    Tone tone = candidateTone(canvas, vote->vote.leader);
    // Once it has a quorum, the server records no more votes. Those that lost fade, so that the box has one color.
    const bool hasLost = vote->vote.leader != box.choice && (server.finalizing || server.state != ServerState::Looking);
    const bool isFaded = hasLost || (!server.finalizing && isBeingReplaced(in, *vote, server.id));
    if (isFaded)
        tone = {mixed(canvas.color(Ink::Surface), tone.fill, 0.1), canvas.color(Ink::Line),
                canvas.color(Ink::TextSoft)};
    canvas.box(cell, tone, Edge::Thin, 0.35);
    if (isNew) canvas.focus();
    canvas.text(cell, {candidate, shortIdWord(vote->vote.leader, in.cluster.myIds), {}},
                {cell.width() < 2.4 ? TextSize::Small : TextSize::Body, isFaded ? FontRole::Body : FontRole::Strong,
                 Qt::AlignHCenter});
}

void drawTally(Canvas& canvas, const ViewInput& in, const ServerView& server, const BallotBox& box,
               const QRectF& room) {
    if (box.isReported) return drawReportedLeader(canvas, in, server, box, room);
    const bool hasQuorum = server.state != ServerState::Looking || server.finalizing;
    QString words = ViewText::tr("has %1").arg(box.count), brief = QString::number(box.count);
    bool isMajority = false;
    if (hasQuorum) {
        words = ViewText::tr("has %1: a quorum").arg(box.count);
        brief = ViewText::tr("quorum");
    } else if (const auto terms = quorumWordsOf(in.cluster, server, supportersOf(box.votes, box.choice))) {
        words = terms->count;
        brief = terms->brief;
    } else if (in.cluster.knowsVoters) {
        words = ViewText::tr("has %1, needs %2").arg(box.count).arg(server.needed);
        brief = acksAgainstQuorum({box.count, server.needed});
        isMajority = true;
    }
    canvas.begin(keys::tally(server.id), {HitKind::Tally, server.id}, room);
    canvas.describe(ViewText::tr("%1's tally").arg(serverWord(server.id, in.cluster.myIds)),
                    serverWord(box.choice, in.cluster.myIds) + QLatin1Char(' ') + words);
    const double used = drawCandidate(canvas, room, box.choice, in.cluster.myIds);
    Type type{room.width() < 12 ? TextSize::Small : TextSize::Body, FontRole::Strong};
    if (hasQuorum) type.color = canvas.color(Ink::LeadingText);
    const QRectF rest = room.adjusted(used + 0.5, 0, 0, 0);
    if (canvas.text(rest, {words, {}}, type) > 0) return;
    // A majority has one wording, so it takes two lines before it takes a shorter one.
    const QString needs = ViewText::tr("needs %1", "ACKs").arg(server.needed);
    type.size = TextSize::Small;
    if (isMajority && rest.height() >= 2.2 && canvas.widthOf(needs, type) <= rest.width()) {
        const QRectF upper = lineOf(rest, rest.height() / 2 - 1.1, 1.1);
        canvas.text(upper, {ViewText::tr("has %1").arg(box.count), {}}, type);
        canvas.text(upper.translated(0, 1.1), {needs}, type);
        return;
    }
    canvas.text(rest, {words, brief, QString::number(box.count), {}}, type);
}

}  // namespace zab
