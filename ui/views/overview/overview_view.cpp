// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/overview/overview_view.h"

#include "engine/simulator/world/command.h"
#include "ui/views/overview/overview_network.h"
#include "ui/views/overview/overview_parts.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab::overview {
namespace {

QString quorumRemark(const ViewInput& in, const ServerIds& servers) {
    if (QString replaced = replacedLeaderWords(in.cluster); !replaced.isEmpty()) return replaced;
    if (runsStandalone(in.cluster) && isRunning(in.cluster.servers.front())) return {};
    if (!in.cluster.knowsVoters) return ViewText::tr("the list of voters is unknown");
    if (const int unknown = unknownServers(in.cluster); unknown > 0)
        return ViewText::tr("the state of %n servers is unknown", nullptr, unknown);
    if (std::ranges::none_of(in.cluster.servers, isRunning))
        return in.options.powerButtons ? ViewText::tr("No server is running. Click a power button.") : QString();
    if (voterListsDiffer(in.cluster)) return ViewText::tr("The servers disagree on who the voters are.");
    const SideQuorum quorum = quorumOfSide(in.cluster, servers);
    if (quorum.terms) return sideVerdictOf(quorum);
    const QString words = quorum.exists     ? ViewText::tr("%1 of %2 voters up: a quorum")
                          : quorum.isEnough ? ViewText::tr("%1 of %2 voters up, but cut links leave no quorum")
                                            : ViewText::tr("%1 of %2 voters up: no quorum");
    const bool isGuess = std::ranges::any_of(in.cluster.servers, [](auto& one) { return hasInferredState(&one); });
    return markedIfInferred(in.cluster.source == ViewSource::Logs && isGuess, words.arg(quorum.up).arg(quorum.voters));
}

/// Like the next one, this returns the rest of the title's line.
QRectF drawHeadline(Canvas& canvas, const ViewInput& in, const SidePlace& side) {
    if (in.isPlain()) return side.title;
    // The caption and the crown tell who leads a simulated ensemble. Of a real one, that is the news.
    const QString title = in.cluster.isReal() ? leadersTitle(in.cluster) : ViewText::tr("Overview");
    const QString remark = quorumRemark(in, side.servers);
    QRectF rest = side.title;
    canvas.begin({});
    rest.setLeft(rest.left() + canvas.text(rest, {title}, {TextSize::Large, FontRole::Strong}) + 0.8);
    const double used = canvas.text(rest.translated(0, 0.08), {remark, {}}, softType(canvas, TextSize::Body));
    return rest.adjusted(used + 1, 0, 0, 0);
}

QRectF drawSide(Canvas& canvas, const ViewInput& in, const SidePlace& side) {
    const SideQuorum quorum = quorumOfSide(in.cluster, side.servers);
    const QColor wash = canvas.color(quorum.exists ? Ink::Leading : Ink::Looking);
    const QString verdict = quorum.exists ? ViewText::tr("a quorum") : ViewText::tr("no quorum");
    const QString words = sideVerdictOf(quorum);
    canvas.begin(keyOf("side", side.servers.front().value), {}, side.frame);
    canvas.describe(words);
    canvas.box(side.frame, {mixed(canvas.color(Ink::Surface), wash, 0.06), wash, canvas.color(Ink::Text)}, Edge::Thin,
               0.9);
    canvas.icon({side.title.left() + 0.7, side.title.center().y()}, 1.2, quorum.exists ? "check" : "close",
                canvas.color(quorum.exists ? Ink::LeadingText : Ink::DownText));
    const QRectF rest = side.title.adjusted(1.7, 0, 0, 0);
    const Type type{rest.width() > 16 && rest.height() > 2 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    return rest.adjusted(canvas.text(rest, {words, verdict, {}}, type) + 1, 0, 0, 0);
}

/// The links between two sides are all cut, and this one line stands for them.
void drawDivider(Canvas& canvas, const ViewInput& in, const SidePlace& before, const SidePlace& side,
                 const QRectF& area) {
    const bool isBeside = side.frame.left() > before.frame.right();
    const double gap = isBeside ? side.frame.left() - before.frame.right() : side.frame.top() - before.frame.bottom();
    const QPointF corner = side.frame.topLeft() - QPointF(gap, gap) / 2;
    const QLineF line = isBeside ? QLineF(corner.x(), side.frame.top(), corner.x(), side.frame.bottom())
                                 : QLineF(area.left(), corner.y(), area.right(), corner.y());
    const int first = side.servers.front().value;
    canvas.begin(keyOf("divider", first));
    canvas.line({line.p1(), line.p2()}, canvas.color(Ink::Down), Edge::Dashed);
    if (gap < 2 * kButtonRadius) return;
    const QString key = keyOf("heal", first);
    const HitTarget button{
        .kind = HitKind::Button, .server = before.servers.front(), .other = side.servers.front(), .path = kHealBorder};
    const bool isOnlyBorder = before.servers.size() + side.servers.size() == in.cluster.servers.size();
    if (!isOnlyBorder && in.options.attempt && !in.options.attempt->allows(HealLink{button.server, button.other}))
        return;
    canvas.begin(key, in.options.powerButtons ? button : HitTarget(),
                 centeredAt(line.center(), QSizeF(2, 2) * kButtonRadius));
    canvas.describe(isOnlyBorder ? ViewText::tr("Heal the partition") : ViewText::tr("Join these two sides"));
    if (isOnlyBorder) canvas.onClick(HealAll{});
    const QColor red = canvas.color(Ink::DownText);
    canvas.circle(line.center(), kButtonRadius, {canvas.color(Ink::Surface), red, red});
    canvas.icon(line.center(), 1.1, "scissors", red);
}

/// Says what is not drawn, at the right end of `line`.
void drawOmissions(Canvas& canvas, const QRectF& line, UndrawnMessages messages, int clients, int values) {
    QStringList hidden, all;
    if (clients > 0) hidden << clientsWord(clients);
    if (messages.inFlight > 0) hidden << ViewText::tr("%n packets", nullptr, messages.inFlight);
    if (values > 0) hidden << ViewText::tr("%n values", nullptr, values);
    if (messages.held > 0) all << ViewText::tr("%n packets held on cut links", nullptr, messages.held);
    if (!hidden.isEmpty()) all << ViewText::tr("not shown: %1").arg(hidden.join(QStringLiteral(", ")));
    const int total = clients + messages.inFlight + messages.held + values;
    if (total == 0) return;
    const QString shortest =
        total == messages.held ? ViewText::tr("%n packets held", nullptr, total) : ViewText::tr("%1 hidden").arg(total);
    canvas.begin({});
    canvas.text(line, {all.join(QStringLiteral(" · ")), all.last(), shortest, {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
}

}  // namespace
}  // namespace zab::overview

namespace zab {

void drawOverview(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const std::vector<ServerIds> sides = networkSides(in.cluster);
    overview::Floor floor = overview::planFloor(in, sides, area, canvas.size());
    overview::makeRoomForCountdowns(in, floor);
    QRectF spareLine;
    for (std::size_t i = 0; i < floor.sides.size(); ++i) {
        const overview::SidePlace& side = floor.sides[i];
        const QRectF rest =
            sides.size() == 1 ? overview::drawHeadline(canvas, in, side) : overview::drawSide(canvas, in, side);
        if (i == 0 || rest.width() > spareLine.width()) spareLine = rest;
        if (i > 0) overview::drawDivider(canvas, in, floor.sides[i - 1], side, area);
    }
    overview::Ways ways(floor);
    overview::FreeRoom room(floor);
    if (in.shows(Detail::Servers)) {
        overview::drawLinks(canvas, in, floor, ways);
        overview::drawServers(canvas, in, floor, room);
    }
    const int hiddenClients =
        overview::drawClients(canvas, in, overview::clientsByServer(in, sides), floor, ways, room);
    overview::drawRefusals(canvas, in, floor, ways, room);
    if (in.isPlain() && in.shows(Detail::Acks)) overview::drawLeadersCount(canvas, in, floor, ways, room);
    if (!in.shows(Detail::Servers)) return;
    const overview::UndrawnMessages messages = overview::drawTraffic(canvas, in, ways, room);
    // A client may have taken the corner of that side.
    for (const ActorId named : in.subject.actors)
        if (const QRectF card = canvas.boundsOf({.kind = HitKind::Client, .client = named.client()});
            card.intersects(spareLine))
            spareLine.setRight(std::max(spareLine.left(), card.left() - 0.3));
    overview::drawOmissions(canvas, spareLine, messages, hiddenClients,
                            static_cast<int>(in.options.paths.size() - floor.valueRows));
}

}  // namespace zab
