// SPDX-License-Identifier: GPL-3.0-or-later
// Dragging a client onto a server, and choosing the sides of a partition. Both work on the cards of any view.
#include "ui/widgets/stage/stage_private.h"
#include "ui/words/text/stage_words.h"

#include <QPainter>

#include <algorithm>

namespace zab {
namespace {

void outlineCard(QPainter& painter, const QRectF& card, const QColor& color, bool isChosen) {
    painter.setBrush(Qt::NoBrush);
    if (isChosen) {
        QColor halo = color;
        halo.setAlpha(70);
        painter.setPen(QPen(halo, 10));
        painter.drawRoundedRect(card.adjusted(-8, -8, 8, 8), 16, 16);
    }
    painter.setPen(QPen(color, isChosen ? 3.5 : 1.5, isChosen ? Qt::SolidLine : Qt::DashLine));
    painter.drawRoundedRect(card.adjusted(-3, -3, 3, 3), 12, 12);
}

double strokeSpan(const QPolygonF& stroke) {
    const QRectF box = stroke.boundingRect();
    return QLineF(box.topLeft(), box.bottomRight()).length();
}

/// One side of a stroke: the inside of a loop. Any other stroke continues straight on from both ends, out of the view.
QPolygonF sideOfStroke(QPolygonF stroke, QSize view) {
    const QLineF ends(stroke.first(), stroke.last());
    if (ends.length() <= strokeSpan(stroke) / 2) return stroke;
    const QPointF beyond = (ends.p2() - ends.p1()) / ends.length() * (view.width() + view.height());
    const QPointF aside(beyond.y(), -beyond.x());
    stroke << ends.p2() + beyond << ends.p2() + beyond + aside << ends.p1() - beyond + aside << ends.p1() - beyond;
    return stroke;
}

}  // namespace

std::map<ActorId, QRectF> StageView::Private::cards(QPointF point) const {
    const QRectF pane = paneOf(paneAt(point));
    std::map<ActorId, QRectF> found;
    for (const ShapeGroup& thing : scene.things) {
        if (!pane.contains(thing.bounds.center())) continue;
        if (thing.target.kind == HitKind::Server) found.emplace(thing.target.server, thing.bounds);
        if (thing.target.kind == HitKind::Client) found.emplace(thing.target.client, thing.bounds);
    }
    return found;
}

ActorId StageView::Private::cardAt(QPointF point) const {
    ActorId top;
    for (const ShapeGroup& thing : scene.things) {
        if (!thing.bounds.contains(point)) continue;
        if (thing.target.kind == HitKind::Server || thing.target.kind == HitKind::Eureka) top = thing.target.server;
        if (thing.target.kind == HitKind::Client) top = thing.target.client;
    }
    return top;
}

// --- Dragging a client -----------------------------------------------------------------------------------------------

bool StageView::Private::canDragClient() const {
    if (partitioning || !options.powerButtons || !pressed.client || isRealClient(pressed.client)) return false;
    const auto isServer = [](const ShapeGroup& thing) { return thing.target.kind == HitKind::Server; };
    return pressed.kind != HitKind::Power && pressed.kind != HitKind::RecipeZnode &&
           std::ranges::any_of(scene.things, isServer);
}

void StageView::Private::dropClient(QPointF at) {
    const ServerId server = cardAt(at).server();
    const ClientView* client = clientIn(*view, pressed.client);
    redraw();
    hover(at);
    if (!server || !client) return;
    const bool isThere =
        client->connected && client->server == server && !client->cut && areLinked(*view, homeServer(*client), server);
    if (!isThere) emit q->clientDropped(client->id, server);
}

void StageView::Private::paintDraggedClient(QPainter& p) const {
    if (drag != Drag::Client) return;
    const QColor ink = theme.color(Ink::Accent);
    const ServerId target = cardAt(cut.p2()).server();
    for (const auto& [actor, card] : cards(cut.p2()))
        if (actor.isServer()) outlineCard(p, card, ink, actor.server() == target);
    p.setPen(QPen(ink, 2.5, Qt::DotLine, Qt::RoundCap));
    p.drawLine(cut);

    const QString client = clientWord(pressed.client);
    const QString text = target ? StageView::tr("Connect %1 to %2").arg(client, serverWord(target, view->myIds))
                                : StageView::tr("Drop %1 on a server").arg(client);
    const double em = 16 * scene.scale;
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(qRound(em));
    p.setFont(font);
    QRectF label(0, 0, p.fontMetrics().horizontalAdvance(text) + 1.6 * em, 2 * em);
    label.moveTo(std::max(0.0, std::min(cut.x2() - label.width() / 2, sceneSize().width() - label.width())),
                 std::min(cut.y2() + em, sceneSize().height() - label.height()));
    p.setPen(Qt::NoPen);
    p.setBrush(ink);
    p.drawRoundedRect(label, em, em);
    p.setPen(theme.color(Ink::OnAccent));
    p.drawText(label, Qt::AlignCenter, text);
}

// --- Choosing sides --------------------------------------------------------------------------------------------------

// Only the Overview draws a client at a place in the network. In other views, it goes with its server.
SplitOff StageView::Private::sidesOfLine() const {
    const bool placesClients = kinds[paneAt(pressAt)] == ViewKind::Overview;
    const QPolygonF side = sideOfStroke(stroke, sceneSize());
    SplitOff split;
    for (const auto& [actor, card] : cards(pressAt)) {
        if (actor.isServer() || placesClients) split[actor] = side.containsPoint(card.center(), Qt::OddEvenFill);
    }
    // The CAP view draws each machine twice, and the line may run between its Eureka cards instead.
    const QRectF pane = paneOf(paneAt(pressAt));
    if (stroke.boundingRect().left() < pane.center().x()) return split;
    for (const ShapeGroup& thing : scene.things)
        if (thing.target.kind == HitKind::Eureka && pane.contains(thing.bounds.center()))
            split[thing.target.server] = side.containsPoint(thing.bounds.center(), Qt::OddEvenFill);
    return split;
}

void StageView::Private::finishLine() {
    constexpr double kSlip = 40;  // a slip of the hand cuts nothing
    redraw();
    const SplitOff split = sidesOfLine();
    const auto isDrawn = [&split](const ServerView& s) { return split.contains(s.id); };  // a view may fold servers
    const std::optional<Partition> partition = partitionFor(*view, split);
    if (strokeSpan(stroke) <= kSlip || !partition || !std::ranges::all_of(view->servers, isDrawn)) return;
    q->setPartitionMode(false);
    emit q->commandRequested(*partition);
}

void StageView::Private::switchSide(ActorId actor) {
    if (actor == ActorId()) return;
    const bool isOff = completeSplit(*view, picked)[actor];
    // A click on a client that has come along with its server confirms that: the user is listing one side.
    picked[actor] = !isOff || (!keyboard && !picked.contains(actor));
    redraw();
    emit q->sidesPicked();
}

void StageView::pickSides() {
    if (!d->view) return;
    setPartitionMode(true);
    for (int server = 1; server <= std::ssize(d->view->servers) / 2; ++server) d->picked[ServerId{server}] = true;
    setFocus();
    set(&StageOptions::selected, {});
    d->moveFocus(true);
    emit sidesPicked();
}

std::optional<Partition> StageView::pickedSides() const {
    return d->picked.empty() ? std::nullopt : partitionFor(*d->view, d->picked);
}

void StageView::splitPicked() {
    const std::optional<Partition> partition = pickedSides();
    if (!partition) return;
    setPartitionMode(false);
    emit commandRequested(*partition);
}

void StageView::Private::paintSides(QPainter& p) const {
    const bool hasLine = drag == Drag::Line;
    if (!view || (!hasLine && !partitioning)) return;
    const QColor ink = theme.color(Ink::Down);
    const SplitOff split = completeSplit(*view, hasLine ? sidesOfLine() : picked);
    for (const auto& [actor, card] : cards(pressAt))
        if (const auto side = split.find(actor); side != split.end())
            outlineCard(p, card, side->second ? ink : theme.color(Ink::LineStrong), side->second);
    for (const ShapeGroup& thing : scene.things)
        if (const auto side = split.find(thing.target.server);
            thing.target.kind == HitKind::Eureka && side != split.end())
            outlineCard(p, thing.bounds, side->second ? ink : theme.color(Ink::LineStrong), side->second);
    if (!hasLine) return;
    p.setPen(QPen(ink, 1.5, Qt::DashLine));
    p.setBrush(Qt::NoBrush);
    p.drawPolygon(sideOfStroke(stroke, sceneSize()));
    p.setPen(QPen(ink, 3.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    p.drawPolyline(stroke);
}

}  // namespace zab
