// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_view.h"

#include "engine/simulator/verdicts/clauses.h"
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/roster/request_lines.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

/// Only the width, the number of voters and the shown details decide, so nothing moves from vote to vote.
struct ElectionZones {
    ElectionZone fields, messages, received, tally;
    ServerIds voters;

    ElectionZone outcome() const { return {received.left, tally.right() - received.left}; }
    QRectF ballotOf(const QRectF& line, std::size_t column) const {
        const double pitch = received.width / static_cast<double>(voters.size()), height = std::min(2.3, line.height());
        return {received.left + pitch * static_cast<double>(column), line.center().y() - height / 2,
                pitch - std::min(0.3, pitch * 0.1), height};
    }
};

/// While servers join their leader, a newcomer would see the old epoch of their votes beside the new one.
bool showsVoteTable(const ViewInput& in, const ElectionRace& race) {
    if (!showsTextbookPhases(in) || !in.shows(Detail::Sync) || race.isVoting || race.decides) return true;
    const std::optional<Phase> phase = phaseOfEnsemble(in.cluster);
    return phase != Phase::Discovery && phase != Phase::Synchronization;
}

ElectionZones electionZonesOf(const ViewInput& in, const Roster& roster, bool hasTable) {
    constexpr double kNarrowestBallot = 1.05, kWidestBallot = 3.3, kLeastForArrows = 5;
    ElectionZones zones;
    for (const ServerView& server : in.cluster.servers)
        if (!server.observer) zones.voters.push_back(server.id);
    const QRectF& lanes = roster.lanes;
    const double width = lanes.width(), count = std::max<double>(1, std::ssize(zones.voters));
    const bool isWide = width >= 54;
    const double fields = hasTable ? std::clamp(width * 0.27, 9.6, 15.0) * shareOfVoteFields(in) : 0;
    const double rest = width - fields;
    double tally = isWide ? 12.2 : 7.2;
    const double pitch =
        std::clamp((rest - tally - (isWide ? 19 : std::max(10.5, width * 0.32))) / count, 1.7, kWidestBallot);
    double received = std::min(pitch * count, rest - tally - 0.6);
    if (roster.isNarrow()) {  // the arrows give way to the ballots
        tally = 5.1;
        received = std::min(kWidestBallot * count, rest - tally - 0.2);
    }
    if (received < kNarrowestBallot * count) received = 0;
    tally = std::max(tally, std::min(isWide ? 27.0 : 15.0, rest - kLeastForArrows - 1.6) - received);
    if (roster.isNarrow()) tally = rest - 0.2 - received;
    zones.fields = {lanes.left(), fields};
    zones.tally = {lanes.right() - tally + 0.3, tally - 0.3};
    zones.received = {lanes.right() - tally - received, received};
    zones.messages = {zones.fields.right() + 0.8, zones.received.left - zones.fields.right() - 1.3};
    if (zones.messages.width < kLeastForArrows - 1) zones.messages.width = 0;
    return zones;
}

/// A box that has done its work makes room for what follows the vote.
std::optional<BallotBox> shownBallotBoxOf(const ViewInput& in, const ElectionRace& race, const ServerView& server) {
    const bool isDone = server.state != ServerState::Looking && (!race.isVoting || server.serving);
    return isDone && in.shows(Detail::Sync) ? std::nullopt : ballotBoxOf(in, server);
}

/// A vote that was discarded or only replied to leaves the box as it was.
bool isBallotOfStep(const ViewInput& in, ServerId server, ServerId from) {
    const Event* handled = in.cluster.subject.isDetail ? handledVote(in) : nullptr;
    return handled && handled->actor == ActorId(server) && handled->peer == ActorId(from) &&
           anyEffectOf(in, *handled, [](const Event& e) { return e.kind == EventKind::VoteRecorded; });
}

void drawBallotHeads(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionZones& zones) {
    const QRectF line = lineOf(roster.columnHeads, roster.columnHeads.height() - 1.15, 1.1);
    canvas.begin({});
    if (!in.shows(Detail::Ballots)) {
        canvas.text(zones.outcome().of(line), {ViewText::tr("Votes for"), {}}, softType(canvas));
        return;
    }
    const bool hasName = in.shows(Detail::States);
    const QString title =
        hasName ? ViewText::tr("Ballot box: votes received from") : ViewText::tr("Votes received from");
    const QString brief = hasName ? ViewText::tr("Ballot box") : QString();
    if (roster.columnHeads.height() >= 2.2 &&
        canvas.text(zones.outcome().of(line).translated(0, -1.1), {title, brief, {}}, softType(canvas)) > 0)
        canvas.explainAs(hasName ? "ballots" : "vote");
    for (std::size_t i = 0; i < zones.voters.size() && zones.received.width > 0; ++i)
        canvas.text(zones.ballotOf(line, i),
                    {serverWord(zones.voters[i], in.cluster.myIds), shortIdWord(zones.voters[i], in.cluster.myIds), {}},
                    softType(canvas, TextSize::Small, Qt::AlignHCenter));
    if (in.isPlain()) return;
    canvas.text(zones.tally.of(line), {ViewText::tr("Now votes for"), ViewText::tr("Votes for"), {}}, softType(canvas));
}

/// For a server that has neither a ballot box nor a leader to show.
QString standingInElection(const ViewInput& in, const ServerView& server) {
    if (!isRunning(server) || !server.known.hasRole) return {};
    const bool isLeftBehind = shownCountdown(in, server.id) != nullptr || server.life == ServerLife::Frozen;
    if (server.state == ServerState::Leading)
        return isLeftBehind ? ViewText::tr("still thinks it leads") : ViewText::tr("already leads");
    if (server.state != ServerState::Looking)
        return ViewText::tr("follows %1").arg(serverWord(server.leader, in.cluster.myIds));
    return server.observer ? StageText::tr("observer") : ViewText::tr("vote unknown");
}

/// Returns whether any row has a ballot box.
bool drawElectionOutcomes(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                          const ElectionZones& zones) {
    std::map<ServerId, BallotBox> boxes;
    for (const ServerRow& row : roster.servers)
        if (std::optional<BallotBox> box = shownBallotBoxOf(in, race, *row.server))
            boxes[row.server->id] = *std::move(box);
    // A minority that keeps voting must not hide how the majority gets its leader.
    const bool isAboutVotes = !in.shows(Detail::Sync) ||
                              (!boxes.empty() && (race.isVoting || std::ssize(boxes) * 2 > std::ssize(roster.servers)));
    if (isAboutVotes) drawBallotHeads(canvas, in, roster, zones);
    else drawJoinHeads(canvas, in, zones.outcome().of(roster.columnHeads));
    for (const ServerRow& row : roster.servers) {
        const ServerView& server = *row.server;
        const auto box = boxes.find(server.id);
        const bool hasLeader = isRunning(server) && server.state != ServerState::Looking && server.leader;
        if (box != boxes.end() && !in.shows(Detail::Ballots)) {
            canvas.begin(keyOf("choice", server.id.value), {}, zones.outcome().of(row.lane));
            canvas.describe(serverWord(server.id, in.cluster.myIds),
                            ViewText::tr("vote for %1").arg(serverWord(box->second.choice, in.cluster.myIds)));
            drawCandidate(canvas, zones.outcome().of(row.lane), box->second.choice, in.cluster.myIds);
        } else if (box != boxes.end()) {
            for (std::size_t i = 0; i < zones.voters.size() && zones.received.width > 0; ++i)
                drawBallot(canvas, in, server, box->second, zones.voters[i], zones.ballotOf(row.lane, i),
                           isBallotOfStep(in, server.id, zones.voters[i]));
            drawTally(canvas, in, server, box->second, zones.tally.of(row.lane));
        } else if (hasLeader && !isAboutVotes && server.life == ServerLife::Up) {
            drawJoinSteps(canvas, in, server, zones.outcome().of(row.lane));
        } else {
            const QString standing = standingInElection(in, server);
            canvas.begin(keyOf("standing", server.id.value), {}, zones.outcome().of(row.lane));
            if (canvas.hasWords() && !standing.isEmpty())
                canvas.describe(serverWord(server.id, in.cluster.myIds), standing);
            canvas.text(zones.outcome().of(row.lane), {standing, {}}, softType(canvas, TextSize::Body));
        }
    }
    return isAboutVotes;
}

/// A real ensemble has no stages.
void drawObservedElectionHeading(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    QString remark = replacedLeaderWords(in.cluster);
    if (remark.isEmpty())
        remark = in.cluster.knowsVoters
                     ? ViewText::tr("a leader needs %1 of %2 votes").arg(in.cluster.needed).arg(in.cluster.voters)
                     : ViewText::tr("the list of voters is unknown");
    drawHeading(canvas, line, leadersTitle(in.cluster), remark);
}

void drawElectionFooter(Canvas& canvas, const ViewInput& in, const ElectionRace& race, const Roster& roster) {
    QRectF line = roster.footer;
    const bool hasRoom = race.remark.isEmpty() || line.width() >= 50 || in.options.stepByVote;
    if (hasRoom)
        line.setRight(
            line.right() -
            drawStepBySwitch(canvas, in, line.adjusted(std::min(line.width() * 0.55, line.width() - 10), 0, 0, 0)));
    if (in.isPlain()) return;  // The lesson's caption says it.
    line.adjust(drawViolations(canvas, in, line), 0, 0, 0);
    const std::optional<Badge>& badge = in.options.badge.condition;
    if (race.remark.isEmpty()) {
        if (badge && badge->clause.id != ClauseId::ElectionOpen) drawBadge(canvas, in, line);
        return;
    }
    canvas.begin(keyOf("election remark"), {}, line);
    canvas.describe(race.remark);
    const QColor& color = canvas.color(race.isHopeless ? Ink::DownText : Ink::Text);
    const Type small{TextSize::Small, FontRole::Body, Qt::AlignLeft, color};
    if (canvas.text(line, {race.remark, {}}, {TextSize::Body, FontRole::Strong, Qt::AlignLeft, color}) > 0 ||
        canvas.text(line, {race.remark, {}}, small) > 0)
        return;
    if (roster.clients.empty() && roster.below.height() >= 4.1) canvas.paragraph(roster.below, race.remark, small);
}

}  // namespace

void drawElectionLanes(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race) {
    const bool hasTable = showsVoteTable(in, race);
    const ElectionZones zones = electionZonesOf(in, roster, hasTable);
    if (hasTable) drawVoteFields(canvas, in, roster, race, zones.fields);
    const bool hasVotes = drawElectionOutcomes(canvas, in, roster, race, zones);
    if (zones.messages.width > 0) drawElectionMessages(canvas, in, roster, race, hasVotes, zones.messages);
}

void drawElection(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    if (runsStandalone(in.cluster) && !in.cluster.isReal()) {
        drawHeading(canvas, roster.title, ViewText::tr("Election"));
        canvas.paragraph(roster.lanes, ViewText::tr("A standalone server holds no election."),
                         softType(canvas, TextSize::Body));
        drawViolations(canvas, in, roster.footer);
        return drawRequestLines(canvas, in, roster, roster.below.right());
    }
    const ElectionRace race = electionRaceOf(in);
    QString round;
    if (race.round && in.shows(Detail::Rounds)) round = ViewText::tr("round %1").arg(*race.round);
    if (drawHeading(canvas, roster.title, ViewText::tr("Election"), round, "election")) canvas.explainAs("round");
    if (in.cluster.isReal()) drawObservedElectionHeading(canvas, in, roster.heading);
    else if (showsTextbookPhases(in)) drawPhaseStrip(canvas, in, roster.heading.adjusted(0, 0, 0, -0.3));
    else if (in.shows(Detail::Sync)) drawElectionStrip(canvas, in, roster.heading.adjusted(0, 0, 0, -0.3));
    drawElectionLanes(canvas, in, roster, race);
    drawElectionFooter(canvas, in, race, roster);
}

}  // namespace zab
