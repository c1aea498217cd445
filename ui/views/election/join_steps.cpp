// SPDX-License-Identifier: GPL-3.0-or-later
// What a row of the Election view says once its server has a leader.
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr int kJoinColumns = 4;

struct JoinStep {
    enum class State : std::uint8_t { Ahead, Happening, Done, Lost };
    State state = State::Ahead;
    QString words = {}, brief = {};
};

QRectF joinCellOf(const QRectF& line, int column) {
    const double first = std::min(6.4, line.width() * 0.2), pitch = (line.width() - first) / (kJoinColumns - 1);
    if (column == 0) return {line.topLeft(), QSizeF(first - 0.3, line.height())};
    return {line.left() + first + pitch * (column - 1), line.top(), pitch - 0.3, line.height()};
}

JoinStep countOfBarrier(const ViewInput& in, const ServerIds& passed, const ServerView& leader) {
    // A newcomer would take this count for one of votes.
    if (showsTextbookPhases(in)) return {JoinStep::State::Happening, ViewText::tr("waiting")};
    if (const auto terms = quorumWordsOf(in.cluster, leader, passed))
        return {JoinStep::State::Happening, terms->count, terms->brief};
    return {JoinStep::State::Happening, ViewText::tr("has %1, needs %2").arg(passed.size()).arg(leader.needed),
            ViewText::tr("has %1").arg(passed.size())};
}

/// `leader` is nullptr if the server's leader does not lead, or no longer.
JoinStep epochStepOf(const ViewInput& in, const ServerView& server, const ServerView* leader) {
    using enum JoinStep::State;
    const auto epoch = [](JoinStep::State state, Epoch number) {
        return JoinStep{state, StageText::tr("epoch %1").arg(number), QString::number(number)};
    };
    if (server.serving) return server.known.hasEpoch ? epoch(Done, server.currentEpoch) : JoinStep{Done};
    if (!leader || in.cluster.isReal()) return {};
    if (!leader->serving && !isQuorumFor(in.cluster, *leader, leader->epochReported))
        return leader == &server ? countOfBarrier(in, leader->epochReported, *leader) : JoinStep();
    const Epoch picked = leader->serving ? leader->currentEpoch : leader->epochCandidate;
    if (server.acceptedEpoch == picked && (leader != &server || leader->phase != Phase::Discovery))
        return epoch(Done, picked);
    if (leader == &server) return {Happening, ViewText::tr("picks epoch %1").arg(picked), QString::number(picked)};
    return {};
}

JoinStep syncStepOf(const ViewInput& in, const ServerView& server, const ServerView* leader) {
    using enum JoinStep::State;
    const SyncMode mode = server.serving ? server.sync : server.planned;
    const QString name = mode == SyncMode::None ? QString() : QString::fromUtf8(syncName(mode));
    const bool hasAcked = leader && server.isAckOfHistoryIn;
    const QString done = showsTextbookPhases(in) ? ViewText::tr("done") : ViewText::tr("in sync");
    if (server.serving && !server.canCommit && !in.cluster.isReal() && !isQuestionOpen(in))
        return {Lost, ViewText::tr("no quorum"), ViewText::tr("stalled")};
    if (server.serving || hasAcked) return {Done, name.isEmpty() ? done : name};
    if (in.cluster.isReal()) return {};
    if (leader == &server && server.phase == Phase::Synchronization)
        return countOfBarrier(in, server.newLeaderAcked, server);
    return name.isEmpty() ? JoinStep() : JoinStep{Happening, ViewText::tr("gets %1").arg(name), name};
}

void drawJoinStep(Canvas& canvas, const JoinStep& step, const QRectF& cell) {
    using enum JoinStep::State;
    if (step.state == Ahead)
        return canvas.box(cell, {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), {}}, Edge::Dashed, 0.35);
    const Ink ink = step.state == Lost ? Ink::Down : Ink::Sync;
    canvas.box(cell, canvas.tinted(step.state == Done ? Ink::Leading : ink),
               step.state == Done ? Edge::Thin : Edge::Normal, 0.35);
    const Type type{cell.width() >= 7 ? TextSize::Body : TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    QRectF room = cell.adjusted(0.15, 0, -0.15, 0);
    const double spare = room.width() - canvas.widthOf(step.words, type);
    if (step.state == Done && spare >= 1.3) {
        canvas.icon({room.left() + spare / 2 - (step.words.isEmpty() ? 0 : 0.15), room.center().y()}, 1, "check",
                    canvas.color(Ink::LeadingText));
        room.setLeft(room.left() + 1.2);
    }
    if (canvas.text(room, {step.words, step.brief, {}}, type) == 0 && step.state == Done && spare < 1.3)
        canvas.icon(cell.center(), 1, "check", canvas.color(Ink::LeadingText));
}

}  // namespace

void drawJoinHeads(Canvas& canvas, const ViewInput& in, const QRectF& heads) {
    const QRectF line = lineOf(heads, heads.height() - 1.3, 1.2);
    const bool hasLineAbove = heads.height() >= 2.2;
    const Type type = softType(canvas, TextSize::Small, Qt::AlignHCenter);
    canvas.begin({});
    canvas.text(joinCellOf(line, 0), {ViewText::tr("Its leader"), ViewText::tr("Leader"), {}}, softType(canvas));
    const bool namesPhases = showsTextbookPhases(in);
    const QString first = namesPhases ? ViewText::tr("Discovery") : ViewText::tr("New epoch");
    const QString last = namesPhases ? ViewText::tr("Broadcast") : ViewText::tr("Serve");
    // The table beside it has a column "epoch" too, with the epoch of the vote.
    const QRectF ofEpoch = joinCellOf(line, 1).adjusted(-0.1, 0, 0.1, 0);
    if (canvas.text(ofEpoch, {first, {}}, type) == 0) {
        if (hasLineAbove) canvas.text(ofEpoch.translated(0, -1), {ViewText::tr("new", "epoch"), {}}, type);
        canvas.text(ofEpoch, {QStringLiteral("epoch"), {}}, type);
    }
    canvas.text(joinCellOf(line, 2), {ViewText::tr("Synchronize"), ViewText::tr("Sync"), {}}, type);
    canvas.text(joinCellOf(line, 3).adjusted(-0.2, 0, 0.3, 0), {last, ViewText::tr("Serve"), {}}, type);
}

void drawJoinSteps(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& lane) {
    const double height = std::min(2.2, lane.height());
    const QRectF line = lineOf(lane, (lane.height() - height) / 2, height);
    const ServerView* leader = in.server(server.leader);
    if (leader && (!isRunning(*leader) || leader->state != ServerState::Leading)) leader = nullptr;
    canvas.begin(keyOf("join steps", server.id.value), {}, line);
    const std::array steps{epochStepOf(in, server, leader), syncStepOf(in, server, leader),
                           server.serving ? JoinStep{JoinStep::State::Done, ViewText::tr("serving")} : JoinStep()};
    if (canvas.hasWords()) {
        QStringList words{ViewText::tr("Leader %1").arg(serverWord(server.leader, in.cluster.myIds))};
        for (const JoinStep& step : steps)
            if (!step.words.isEmpty()) words << step.words;
        canvas.describe(ViewText::tr("%1 after the vote").arg(serverWord(server.id, in.cluster.myIds)),
                        words.join(QLatin1Char('\n')));
    }
    const QRectF first = joinCellOf(line, 0);
    const double used = drawCandidate(canvas, first, server.leader, in.cluster.myIds);
    if (server.state == ServerState::Leading)
        canvas.text(first.adjusted(used + 0.3, 0, 0, 0), {ViewText::tr("itself"), {}}, softType(canvas));
    int column = 0;
    for (const JoinStep& step : steps) drawJoinStep(canvas, step, joinCellOf(line, ++column));
}

}  // namespace zab
