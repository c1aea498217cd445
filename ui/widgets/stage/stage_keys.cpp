// SPDX-License-Identifier: GPL-3.0-or-later
// What the keyboard does in a view.
#include "ui/views/sequence/sequence_view.h"
#include "ui/widgets/stage/stage_private.h"

#include <QContextMenuEvent>
#include <QKeyEvent>

#include <algorithm>
#include <cmath>

namespace zab {

// Servers come first and links last. Power buttons are left out, because the menu of their card has their command.
std::vector<const ShapeGroup*> StageView::Private::stops() const {
    std::vector<const ShapeGroup*> found;
    for (const ShapeGroup& thing : scene.things) {
        const HitKind kind = thing.target.kind;
        if (thing.name.isEmpty() || kind == HitKind::None || kind == HitKind::Stage || kind == HitKind::Power) continue;
        // The chart is skipped because a click on it needs a pointer position.
        if (kind == HitKind::Chart || repeatsSequenceLabel(thing.target)) continue;
        if (partitioning && kind != HitKind::Server && kind != HitKind::Client) continue;
        if (scene.find(thing.target) == &thing) found.push_back(&thing);  // a split may show it twice
    }
    std::ranges::stable_sort(found, {}, [](const ShapeGroup* thing) {
        const HitKind kind = thing->target.kind;
        if (kind == HitKind::Variant || kind == HitKind::Property) return 0;
        return kind == HitKind::Server ? 1 : kind == HitKind::Link || kind == HitKind::Scissors ? 3 : 2;
    });
    return found;
}

void StageView::Private::putFrameOn(const ShapeGroup& group) {
    const HitTarget target = group.target;  // choose() rebuilds the scene
    keyboard = true;
    choose(target);
    tellStageFocus(*q, target);
    redraw();
}

bool StageView::Private::moveFocus(bool forward) {
    if (!view) return false;
    build(Built::Words);
    const auto all = stops();
    if (all.empty()) return false;
    auto it = std::find_if(all.begin(), all.end(), [&](const ShapeGroup* g) { return g->target == options.selected; });
    if (it == all.end()) {
        putFrameOn(*(forward ? all.front() : all.back()));
    } else if (forward ? it + 1 == all.end() : it == all.begin()) {
        keyboard = false;  // past the end: the next widget
        choose({});
    } else {
        putFrameOn(**(forward ? it + 1 : it - 1));
    }
    return keyboard;
}

void StageView::Private::moveFocus(QPointF direction) {
    build(Built::Words);
    const ShapeGroup* current = scene.find(options.selected);
    const QPointF from = current ? current->middle() : QPointF(sceneSize().width() / 2.0, sceneSize().height() / 2.0);
    const ShapeGroup* best = nullptr;
    double least = 1e18;
    for (const ShapeGroup* group : stops()) {
        const QPointF v = group->middle() - from;
        const double ahead = QPointF::dotProduct(v, direction),
                     aside = std::abs(v.x() * direction.y() - v.y() * direction.x());
        if (ahead < 4 || group->target == options.selected) continue;
        const double cost = ahead + 2.2 * aside;
        if (cost < least) {
            least = cost;
            best = group;
        }
    }
    if (best) putFrameOn(*best);
}

bool StageView::focusNextPrevChild(bool next) { return d->moveFocus(next) || QWidget::focusNextPrevChild(next); }

bool StageView::Private::escape() {
    if (drag == Drag::Line || drag == Drag::Client || partitioning) {
        drag = Drag::None;
        q->setPartitionMode(false);
    } else if (keyboard && options.selected) {
        keyboard = false;
        choose({});
    } else {
        return false;
    }
    redraw();
    return true;
}

void StageView::keyPressEvent(QKeyEvent* e) {
    if (e->key() == Qt::Key_Escape && d->escape()) return;
    if (d->partitioning && (e->key() == Qt::Key_Return || e->key() == Qt::Key_Enter)) return splitPicked();
    if (!d->keyboard || !d->options.selected) return QWidget::keyPressEvent(e);
    if (const HitTarget& card = d->options.selected; d->partitioning && e->key() == Qt::Key_Space)
        return d->switchSide(card.client ? ActorId(card.client) : ActorId(card.server));
    switch (e->key()) {
        case Qt::Key_Left: return d->moveFocus(QPointF(-1, 0));
        case Qt::Key_Right: return d->moveFocus(QPointF(1, 0));
        case Qt::Key_Up: return d->moveFocus(QPointF(0, -1));
        case Qt::Key_Down: return d->moveFocus(QPointF(0, 1));
        case Qt::Key_Return:
        case Qt::Key_Enter: break;
        default: return QWidget::keyPressEvent(e);
    }
    const ShapeGroup* thing = scene().find(d->options.selected);
    const HitKind kind = d->options.selected.kind;
    const bool isPressable = Private::isButton(kind) || kind == HitKind::Scroll || kind == HitKind::Toggle ||
                             kind == HitKind::Variant || kind == HitKind::Property;
    if (thing && (thing->command || isPressable)) return d->press(*thing);
    if (d->takesAnswer(HitTarget(d->options.selected))) return;
    QContextMenuEvent menu(QContextMenuEvent::Keyboard, rect().center(), mapToGlobal(rect().center()));
    contextMenuEvent(&menu);
}

void StageView::focusInEvent(QFocusEvent* e) {
    QWidget::focusInEvent(e);
    if (e->reason() == Qt::TabFocusReason || e->reason() == Qt::BacktabFocusReason) {
        set(&StageOptions::selected, {});  // from the first thing, or the last
        d->moveFocus(e->reason() == Qt::TabFocusReason);
    } else if (e->reason() == Qt::ShortcutFocusReason) {
        if (const ShapeGroup* chosen = d->options.selected ? scene().find(d->options.selected) : nullptr)
            d->putFrameOn(*chosen);
        else d->moveFocus(true);
    }
}

void StageView::focusOutEvent(QFocusEvent* e) {
    QWidget::focusOutEvent(e);
    if (e->reason() != Qt::PopupFocusReason) d->keyboard = false;
    d->redraw();
}

}  // namespace zab
