// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/roster_cards.h"

#include "engine/simulator/lab/view_voting.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/network_sides.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/server_conditions.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/roster/server_lines.h"
#include "ui/views/roster/wires.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/verdict_words.h"

namespace zab {
namespace {

constexpr double kSideTagWidth = 1.25;

struct LetteredSide {
    QString letter;  ///< It is empty if a check mark and a cross tell the sides apart, as in the Overview.
    ServerIds servers;
    SideQuorum quorum;
};
using LetteredSides = std::vector<LetteredSide>;

/// The largest is A. Empty if there is no partition.
LetteredSides letteredSidesOf(const ViewInput& in) {
    const ClusterView& cluster = in.cluster;
    std::vector<ServerIds> sides = networkSides(cluster);
    if (sides.size() < 2) return {};
    std::ranges::stable_sort(sides, std::greater(), &ServerIds::size);
    LetteredSides lettered;
    for (const ServerIds& side : sides)
        lettered.push_back({QChar(u'A' + static_cast<int>(lettered.size())), side, quorumOfSide(cluster, side)});
    if (in.isPlain() && lettered.size() == 2 && lettered[0].quorum.exists != lettered[1].quorum.exists)
        for (LetteredSide& side : lettered) side.letter.clear();
    return lettered;
}

void drawSideLetter(Canvas& canvas, const LetteredSide& side, const QRectF& box) {
    const Tone tone =
        side.quorum.exists ? canvas.solid(Ink::Leading, Ink::OnLeading) : canvas.solid(Ink::Down, Ink::OnDown);
    canvas.box(box, tone, Edge::Thin, 0.3);
    if (side.letter.isEmpty()) return canvas.icon(box.center(), 0.9, side.quorum.exists ? "check" : "close", tone.text);
    canvas.text(box, {side.letter}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

void drawSideTag(Canvas& canvas, const LetteredSides& sides, ActorId actor, ServerId home, const QRectF& card) {
    for (const LetteredSide& side : sides) {
        if (std::ranges::count(side.servers, home) == 0) continue;
        const QRectF tag(card.left() - kSideTagWidth - 0.15, card.top(), kSideTagWidth, card.height());
        canvas.begin(keyOf("side of", actor.value), {}, tag);
        drawSideLetter(canvas, side, tag);
    }
}

/// A line for the side that matters most, and one for the next if there is room.
void drawSidesSummary(Canvas& canvas, LetteredSides sides, const QRectF& room) {
    std::ranges::stable_sort(sides, std::greater(), [](const LetteredSide& side) { return side.quorum.exists; });
    const std::size_t lines = room.height() >= 2.2 ? 2 : 1;
    QRectF line = lineOf(room, 0, room.height() / static_cast<double>(lines));
    for (std::size_t i = 0; i < lines; ++i, line.translate(0, line.height())) {
        const SideQuorum& quorum = sides[i].quorum;
        QString words = sideVerdictOf(quorum);
        if (i == 1 && sides.size() > 2 && !quorum.exists) words = ViewText::tr("the rest: no quorum");
        canvas.begin(keyOf("side", sides[i].servers.front().value), {}, line);
        canvas.describe(words);
        if (i == 0 || sides.size() == 2 || quorum.exists)
            drawSideLetter(canvas, sides[i], {line.left(), line.top() + 0.05, kSideTagWidth, 1.02});
        canvas.text(
            line.adjusted(kSideTagWidth + 0.3, 0, 0, 0),
            {words, quorum.exists ? ViewText::tr("a quorum") : ViewText::tr("no quorum"), briefCountOf(quorum), {}},
            {TextSize::Small, FontRole::Strong});
    }
}

void drawUpSummary(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    const std::vector<ServerView>& servers = in.cluster.servers;
    // Nobody knows how many servers of a real ensemble are up.
    if (in.cluster.isReal() || in.isPlain()) return;
    ServerIds all;
    for (const ServerView& server : servers) all.push_back(server.id);
    const auto isVoterUp = [](const ServerView& server) { return server.votes() && server.life == ServerLife::Up; };
    const auto up = std::ranges::count_if(servers, isVoterUp);
    const auto voters = std::ranges::count_if(servers, &ServerView::votes);
    const bool hasOthers = voters < std::ssize(servers);
    const QString count =
        (hasOthers ? ViewText::tr("%1 of %2 voters up") : ViewText::tr("%1 of %2 up")).arg(up).arg(voters);
    const QString brief = QStringLiteral("%1/%2").arg(up).arg(voters);
    canvas.begin(keyOf("servers up"));
    const SideQuorum quorum = quorumOfSide(in.cluster, all);
    if (quorum.exists) {
        canvas.text(line, {count, hasOthers ? ViewText::tr("%1 voters").arg(brief) : count, brief},
                    softType(canvas, TextSize::Body));
        return;
    }
    canvas.text(line,
                {ViewText::tr("%1: no quorum").arg(quorum.terms ? briefCountOf(quorum) : count),
                 ViewText::tr("no quorum"), brief},
                {TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)});
}

void drawZabMode(Canvas& canvas, const ViewInput& in, const QRectF& room) {
    const std::optional<Phase> phase = phaseOfEnsemble(in.cluster);
    if (!phase) return;
    const bool broadcasts = phase == Phase::Broadcast;
    const QString mode = broadcasts ? ViewText::tr("broadcast") : ViewText::tr("crash recovery");
    const QString words = ViewText::tr("%1: %2").arg(QStringLiteral("ZAB"), mode);
    canvas.begin(keyOf("mode"), {}, room);
    canvas.describe(words);
    canvas.text(room, {words, mode, broadcasts ? mode : ViewText::tr("recovery"), {}},
                {canvas.isNarrow() ? TextSize::Small : TextSize::Body, FontRole::Strong, Qt::AlignLeft,
                 canvas.color(broadcasts ? Ink::LeadingText : Ink::LookingText)});
}

void drawRosterSummary(Canvas& canvas, const ViewInput& in, const LetteredSides& sides, QRectF room) {
    // A challenge counts each move, so it has no button that makes several.
    if (in.hasButtons() && in.shows(Detail::Power) && !in.options.attempt && !in.cluster.isReal()) {
        const double radius = std::min(kButtonRadius, room.height() / 2);
        const bool isOn = std::ranges::any_of(in.cluster.servers, isRunning);
        drawPowerButton(canvas, {HitKind::AllPower}, {room.right() - radius - 0.35, room.center().y()}, radius, isOn,
                        isOn ? ViewText::tr("Turn all servers off") : ViewText::tr("Turn all servers on"));
        room.setRight(room.right() - 2 * radius - 0.5);
    }
    if (!sides.empty()) drawSidesSummary(canvas, sides, room);
    else if (showsTextbookPhases(in)) drawZabMode(canvas, in, room);
    else drawUpSummary(canvas, in, room);
}

void drawFoldedCard(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    if (roster.folded.empty()) return;
    QStringList states;
    for (const ServerView* server : roster.folded)
        states << serverWord(server->id, in.cluster.myIds) + QLatin1Char(' ') + stateWord(*server);
    const QString words = ViewText::tr("%n more servers", nullptr, static_cast<int>(roster.folded.size()));
    canvas.begin(keyOf("more servers"), {.kind = HitKind::ViewLink, .path = std::string(viewName(ViewKind::Overview))},
                 roster.foldedCard);
    canvas.describe(words, listText(states));
    canvas.box(roster.foldedCard, canvas.plain(), Edge::Thin);
    canvas.text(roster.foldedCard.adjusted(0.5, 0, 0, 0), {words, QStringLiteral("+%1").arg(roster.folded.size())},
                {TextSize::Small});
}

QString rosterStateOf(const ViewInput& in, const ClientView& client) {
    const Countdown* countdown = shownCountdown(in, client.id);
    if (countdown && countdown->kind == Countdown::Kind::SessionExpires && client.alive && !client.frozen)
        return ViewText::tr("expires in %1").arg(ViewText::tr("%1 s").arg(secondsLeftText(*countdown, in.cluster.now)));
    const QString trouble = troubleOf(in, client);
    return trouble.isEmpty() ? ViewText::tr("on %1").arg(serverWord(client.server, in.cluster.myIds)) : trouble;
}

void drawClientChips(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    constexpr double kForRest = 2.2;
    QRectF line = roster.chipLine;
    auto rest = static_cast<int>(roster.chips.size());
    for (const ClientView* client : roster.chips) {
        const double width = canvas.widthOf(clientWord(client->id), {TextSize::Body, FontRole::Strong}) + 1;
        if (width + (rest > 1 ? kForRest : 0) > line.width()) break;
        const QRectF chip(line.topLeft(), QSizeF(width, line.height()));
        drawClientCard(canvas, in, *client, chip, {});
        drawCountdownOn(canvas, in, client->id, chip);
        line.setLeft(chip.right() + 0.25);
        --rest;
    }
    canvas.begin({});
    if (rest > 0) canvas.text(line, {QStringLiteral("+%1").arg(rest), {}}, softType(canvas));
}

}  // namespace

void vacateRowsOfDrawnClients(const Canvas& canvas, Roster& roster) {
    const auto isDrawn = [&canvas](const ClientView* client) {
        return canvas.has({.kind = HitKind::Client, .client = client->id});
    };
    std::erase_if(roster.clients, [&isDrawn](const ClientRow& row) { return isDrawn(row.client); });
    std::erase_if(roster.chips, isDrawn);
}

void drawRoster(Canvas& canvas, const ViewInput& in, const Roster& roster, const std::vector<Zxid>& atStake) {
    const LetteredSides sides = letteredSidesOf(in);
    const bool listsDiffer = voterListsDiffer(in.cluster);
    drawRosterSummary(canvas, in, sides, roster.summary);
    drawClientWires(canvas, in, roster, sides.empty() ? 0 : kSideTagWidth + 0.15);
    for (const ServerRow& row : roster.servers) {
        drawSideTag(canvas, sides, row.server->id, row.server->id, row.card);
        drawServerWithLines(canvas, in, row, listsDiffer, atStake);
    }
    drawFoldedCard(canvas, in, roster);
    for (const ClientRow& row : roster.clients) {
        drawSideTag(canvas, sides, row.client->id, row.client->at, row.card);
        drawClientCard(canvas, in, *row.client, row.card, rosterStateOf(in, *row.client));
        drawCountdownOn(canvas, in, row.client->id, row.card);
    }
    drawClientChips(canvas, in, roster);
}

}  // namespace zab
