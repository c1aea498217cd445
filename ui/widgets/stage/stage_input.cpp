// SPDX-License-Identifier: GPL-3.0-or-later
// What the mouse does in a view.
#include "engine/core/base/find.h"
#include "ui/features/plans/request_plan.h"
#include "ui/views/all/all_view.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/views/tree/tree_view.h"
#include "ui/views/views.h"
#include "ui/widgets/stage/stage_private.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QWheelEvent>

#include <algorithm>

namespace zab {
namespace {

/// Returns a position at which a menu of this width does not cover the card.
QPoint besideCard(const QRect& card, int width, const QRect& window) {
    constexpr int kClear = 8;
    return {card.right() + kClear + width <= window.right() ? card.right() + kClear : card.left() - kClear - width,
            card.top()};
}

/// How far the tree at that point is panned, and how far it can be, in pixels. None if there is no tree.
std::optional<std::pair<QPointF, QSizeF>> treePanAt(const StageScene& scene, QPointF point) {
    const ShapeGroup* window = nullptr;
    for (const ShapeGroup& thing : scene.things) {
        if (thing.key.startsWith(kTreeWindowKey) && thing.bounds.contains(point)) window = &thing;
        if (window && thing.key.startsWith(kTreeExtentKey))
            return std::pair(window->bounds.topLeft() - thing.bounds.topLeft(),
                             (thing.bounds.size() - window->bounds.size()).expandedTo({0, 0}));
    }
    return std::nullopt;
}

}  // namespace

const ServerView* StageView::Private::server(ServerId id) const { return view ? serverIn(*view, id) : nullptr; }

const PacketView* StageView::Private::packet(std::uint64_t sequence) const {
    return view ? findBy(view->packets, sequence, &PacketView::sequence) : nullptr;
}

QRectF StageView::Private::paneOf(std::size_t pane) const { return splitPane(pane, kinds.size(), sceneSize()); }

std::size_t StageView::Private::paneAt(QPointF point) const {
    std::size_t pane = kinds.size() - 1;
    while (pane > 0 && !paneOf(pane).contains(point)) --pane;
    return pane;
}

// --- Pointing and clicking -------------------------------------------------------------------------------------------

void StageView::Private::hover(QPointF at) {
    build(Built::Picture);
    const ShapeGroup* thing = scene.at(at);
    const HitTarget target = thing ? thing->target : HitTarget{};
    q->setCursor(partitioning ? Qt::CrossCursor : thing ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (target == options.hovered) return;
    q->set(&StageOptions::hovered, target);
    emit q->pointedAt(target);
}

void StageView::leaveEvent(QEvent*) {
    if (!d->options.hovered) return;
    set(&StageOptions::hovered, {});
    emit pointedAt({});
}

void StageView::Private::choose(const HitTarget& target) {
    q->set(&StageOptions::selected, target);
    emit q->targetClicked(target);
}

bool StageView::Private::isButton(HitKind kind) {
    using enum HitKind;
    return std::ranges::count(
               std::array{Button, ViewLink, ElectionStage, StepBy, Menu, AllPower, Moment, Chart, Outage}, kind) > 0;
}

void StageView::Private::scrollSequence(EventId start) {
    q->set(&StageOptions::sequenceStart, start);
    startMotion({});
}

// The thing is a copy, because a signal may rebuild the scene that it is from.
void StageView::Private::press(ShapeGroup thing) {
    if (thing.command) return emit q->commandRequested(*thing.command);
    if (takesAnswer(thing.target)) {
        pressed = {};  // The second half of a double click must not act on the thing.
        return;
    }
    if (thing.target.kind == HitKind::Menu) {
        QMenu* menu = q->menuFor(thing.target);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        return menu->popup(q->mapToGlobal(q->sceneTransform().map(thing.bounds.bottomLeft()).toPoint()));
    }
    if (thing.target.kind == HitKind::Scroll) return scrollSequence(thing.target.event);
    if (thing.target.kind == HitKind::Chart) {
        const ChartMarks marks = shownChartOf(*view, trace, options).marks;
        const double share = std::clamp((pressAt.x() - thing.bounds.left()) / thing.bounds.width(), 0.0, 1.0);
        thing.target.sequence = static_cast<std::uint64_t>(std::lerp(marks.from, marks.to, share) * 1e6);
    }
    if (isButton(thing.target.kind)) return emit q->buttonPressed(thing.target);
    if (thing.target.kind == HitKind::Toggle) {
        std::set<std::string>& toggled = q->changeOptions().toggled;
        if (toggled.erase(thing.target.path) == 0) toggled.insert(thing.target.path);
        return startMotion({});
    }
    // A click on the tab of another recipe only shows it.
    const RecipeView* recipe = shownRecipe(*view, options.selected);
    const bool isOtherRecipe = thing.target.kind == HitKind::RecipeTitle && recipe && recipe->path != thing.target.path;
    const ClientView* client = thing.target.kind == HitKind::Client ? clientIn(*view, thing.target.client) : nullptr;
    const bool isIdleClient =
        client && client->connected && client->outstanding == 0 && RequestPlanner::canAct(*client);
    // A value on a server's card asks why it is so, while a znode of the tree is there to be used.
    const ServerView* holder = thing.target.kind == HitKind::Value ? server(thing.target.server) : nullptr;
    const bool isZnodeOfTree = holder && isRunning(*holder) && holder->tree.find(thing.target.path) &&
                               kinds[paneAt(thing.bounds.center())] == ViewKind::Tree;
    choose(thing.target);
    if (options.picksSenders && (isIdleClient || isZnodeOfTree)) emit q->senderPicked(thing.target);
    else if (!isOtherRecipe) emit q->inspectRequested(thing.target);
}

void StageView::setAnswerTaker(std::function<bool(const HitTarget&)> answer) { d->takesAnswer = std::move(answer); }

void StageView::mousePressEvent(QMouseEvent* e) {
    if (!d->view || e->button() != Qt::LeftButton) return QWidget::mousePressEvent(e);
    d->build(Private::Built::Picture);
    d->keyboard = false;
    d->pressAt = toScene(e->position());
    const ShapeGroup* thing = d->scene.at(d->pressAt);
    d->pressed = thing ? thing->target : HitTarget{};
    d->stroke = QPolygonF{d->pressAt};
    d->grabOffset = thing ? thing->bounds.center() - d->pressAt : QPointF();
    d->drag = Private::Drag::Pressed;
}

void StageView::mouseMoveEvent(QMouseEvent* e) {
    if (!d->view) return;
    const QPointF at = toScene(e->position());
    if (d->drag == Private::Drag::None) return d->hover(at);
    const std::size_t pane = d->paneAt(d->pressAt);
    if (d->drag == Private::Drag::Pressed) {
        const QPointF moved = e->position() - sceneTransform().map(d->pressAt);
        if (moved.manhattanLength() < QApplication::startDragDistance()) return;
        if (const auto tree = treePanAt(d->scene, d->pressAt); tree && !d->partitioning) {
            d->drag = Private::Drag::Pan;
            d->grabOffset = tree->first + d->pressAt;
        } else if (d->canDragClient()) {
            d->drag = Private::Drag::Client;
        } else if (d->pressed && d->pressed.kind != HitKind::Link && !d->partitioning) {
            if (d->pressed.kind != HitKind::Server || d->kinds[pane] != ViewKind::Overview) return;
            d->drag = Private::Drag::Server;
        } else {
            d->drag = Private::Drag::Line;
        }
        if (d->drag != Private::Drag::Line) setCursor(Qt::ClosedHandCursor);
    }
    if (d->drag == Private::Drag::Pan) return d->panTree(d->grabOffset - at);
    d->cut = QLineF(d->pressAt, at);
    d->stroke << at;
    d->redraw();
    if (d->drag != Private::Drag::Server) return;
    const QRectF area = d->paneOf(pane);
    const QPointF center = at + d->grabOffset - area.topLeft();
    changeOptions().moved[d->pressed.server.value] = {std::clamp(center.x() / area.width(), 0.0, 1.0),
                                                      std::clamp(center.y() / area.height(), 0.0, 1.0)};
}

void StageView::mouseReleaseEvent(QMouseEvent* e) {
    if (e->button() != Qt::LeftButton || !d->view) return QWidget::mouseReleaseEvent(e);
    d->build(Private::Built::Picture);
    const QPointF at = toScene(e->position());
    const Private::Drag drag = std::exchange(d->drag, Private::Drag::None);
    if (drag == Private::Drag::Line) return d->finishLine();
    if (drag == Private::Drag::Client) return d->dropClient(at);
    if (drag == Private::Drag::Pressed && d->partitioning) return d->switchSide(d->cardAt(at));
    if (drag == Private::Drag::Pan) return d->hover(at);
    if (drag == Private::Drag::Server) {
        emit serverDropped();
        emit serversMoved();
        return d->hover(at);
    }
    const ShapeGroup* thing = d->scene.at(at);
    if (drag != Private::Drag::Pressed || (thing ? thing->target : HitTarget()) != d->pressed) return;
    if (thing) d->press(*thing);
    else d->choose({});
}

// The first click may have opened the details drawer and moved the thing, so the thing of that click counts.
void StageView::mouseDoubleClickEvent(QMouseEvent* e) {
    if (e->button() != Qt::LeftButton) return;
    if (d->partitioning) return mousePressEvent(e);
    if (d->pressed) return emit targetDoubleClicked(HitTarget(d->pressed));
    if (!treePanAt(scene(), toScene(e->position()))) return;
    set(&StageOptions::treePan, std::nullopt);
    set(&StageOptions::treeZoom, 0);
}

void StageView::contextMenuEvent(QContextMenuEvent* e) {
    if (!d->view) return;
    const bool byMouse = e->reason() == QContextMenuEvent::Mouse;
    const QPointF at = toScene(e->pos());
    const ShapeGroup* thing = byMouse ? scene().at(at) : scene().find(d->options.selected);
    // A znode's line fills half of a server's card, and whoever aims at that card means the server.
    if (byMouse && thing && thing->target.kind == HitKind::Value)
        if (const ShapeGroup* server = scene().find({HitKind::Server, thing->target.server});
            server && server->bounds.contains(at))
            thing = server;
    HitTarget target = thing ? thing->target : HitTarget{};
    if (target.kind == HitKind::Power) target.kind = target.client ? HitKind::Client : HitKind::Server;
    if (target.kind == HitKind::Scissors) target.kind = HitKind::Link;
    d->pressAt = byMouse || !thing ? at : thing->middle();
    const ShapeGroup* card = thing && thing->target.kind == HitKind::Server ? thing : nullptr;
    QRect around;
    if (card) around = sceneTransform().mapRect(card->bounds).toRect().translated(mapToGlobal(QPoint()));
    QMenu* menu = menuFor(target);
    // Newer releases of Qt never show an empty menu, so it would not hide and end the highlight either.
    if (menu->isEmpty()) return menu->deleteLater();
    set(&StageOptions::inMenu, target);
    connect(menu, &QMenu::aboutToHide, this, [this] { set(&StageOptions::inMenu, {}); });
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->popup(around.isNull() ? mapToGlobal(sceneTransform().map(d->pressAt).toPoint())
                                : besideCard(around, menu->sizeHint().width(), window()->geometry()));
}

// --- Panning and zooming the tree ------------------------------------------------------------------------------------

void StageView::Private::panTree(QPointF pan) {
    build(Built::Picture);
    const auto tree = treePanAt(scene, pressAt);
    if (!tree || tree->second.width() + tree->second.height() < 1) return;
    stills.motion.stop();
    q->set(&StageOptions::treePan, pan);
}

// A touchpad sends many small turns, which add up to one notch of a wheel.
void StageView::wheelEvent(QWheelEvent* e) {
    d->build(Private::Built::Picture);
    const bool isOverSequence = d->kinds[d->paneAt(toScene(e->position()))] == ViewKind::Sequence;
    if (!isOverSequence && !treePanAt(d->scene, toScene(e->position()))) return e->ignore();
    d->wheelTurn += e->angleDelta().y() + (isOverSequence ? e->angleDelta().x() : 0);
    const int notches = d->wheelTurn / QWheelEvent::DefaultDeltasPerStep;
    d->wheelTurn %= QWheelEvent::DefaultDeltasPerStep;
    if (isOverSequence) {
        const auto button = std::ranges::find_if(d->scene.things, [notches](const ShapeGroup& thing) {
            return thing.target.kind == HitKind::Scroll && (thing.target.sequence == 1) == (notches < 0);
        });
        if (notches != 0 && button != d->scene.things.end()) d->scrollSequence(button->target.event);
        return;
    }
    const int zoom = std::clamp(d->options.treeZoom - notches, -1, 2);
    if (zoom == d->options.treeZoom) return;
    set(&StageOptions::treeZoom, zoom);
    set(&StageOptions::treePan, std::nullopt);  // the rows have another height now
    d->startMotion({});
}

}  // namespace zab
