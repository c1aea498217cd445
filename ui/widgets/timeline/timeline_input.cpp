// SPDX-License-Identifier: GPL-3.0-or-later
// Pointer, wheel, fingers and keys on the timeline.
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/scene_access.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QGestureEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>

#include <cmath>
#include <utility>

namespace zab {

void TimelineView::makeActions() {
    const auto add = [this](const QList<QKeySequence>& keys, auto act) {
        auto* action = new QAction(this);
        action->setShortcuts(keys);
        action->setShortcutContext(Qt::WidgetShortcut);
        connect(action, &QAction::triggered, this, act);
        addAction(action);
    };
    const auto pivot = [this] {
        const double x = xOf(m_options.cursor);
        return x >= frame().lanes.left() && x <= frame().lanes.right() ? x : frame().lanes.center().x();
    };
    add({QKeySequence(Qt::CTRL | Qt::Key_Up)}, [this, pivot] { zoom(2, pivot()); });
    add({QKeySequence(Qt::CTRL | Qt::Key_Down)}, [this, pivot] { zoom(0.5, pivot()); });
    add({Qt::Key_0}, [this] { showWhole(); });
    add({QKeySequence(Qt::CTRL | Qt::Key_Left)}, [this] { pan(-width() / 4.0); });
    add({QKeySequence(Qt::CTRL | Qt::Key_Right)}, [this] { pan(width() / 4.0); });
    add({Qt::Key_Up}, [this] { walk(false); });
    add({Qt::Key_Down}, [this] { walk(true); });
    add({Qt::Key_End}, [this] { seek(m_line.end()); });
    add({Qt::Key_BracketLeft}, [this] { setRangeEnd(true); });
    add({Qt::Key_BracketRight}, [this] { setRangeEnd(false); });
    add({Qt::Key_Z}, [this] {
        if (m_options.range) showStretch(m_options.range->first, m_options.range->second);
    });
    add({Qt::Key_Backspace}, [this] {
        m_options.range.reset();
        refresh();
    });
    for (QAction* ofRange : actions().last(2))
        connect(this, &TimelineView::changed, ofRange,
                [this, ofRange] { ofRange->setEnabled(m_options.range.has_value()); });
}

void TimelineView::nameActions() {
    const QStringList names{tr("Zoom in"),
                            tr("Zoom out"),
                            tr("Show the whole run"),
                            tr("Scroll left"),
                            tr("Scroll right"),
                            tr("Previous line or marker"),
                            tr("Next line or marker"),
                            tr("Go to the latest point"),
                            tr("Measure from the cursor"),
                            tr("Measure to the cursor"),
                            tr("Zoom to range"),
                            tr("Clear range")};
    for (int i = 0; i < names.size(); ++i) actions().at(i)->setText(names[i]);
    setAccessibleName(tr("Timeline"));
    setStatusTip(
        tr("Drag to move the cursor. Click a line to see its cause. Shift+drag to measure. Ctrl+scroll to zoom."));
}

/// Shift does not count: some keyboards need it for a digit or a bracket.
QAction* TimelineView::actionFor(const QKeyEvent& key) const {
    const QKeySequence pressed(
        QKeyCombination(key.modifiers() & (Qt::ControlModifier | Qt::AltModifier), static_cast<Qt::Key>(key.key())));
    for (QAction* action : actions())
        if (action->isEnabled() && action->shortcuts().contains(pressed)) return action;
    return nullptr;
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    if (QAction* action = actionFor(*event)) action->trigger();
    else QWidget::keyPressEvent(event);
}

void TimelineView::contextMenuEvent(QContextMenuEvent* event) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions(actions());
    menu->popup(event->globalPos());
}

void TimelineView::walk(bool forward) {
    // A step has many events, so navigation continues from the selected one, unless the run has moved since.
    const Event* chosen = m_options.selected == kNoEvent ? nullptr : m_line.trace().find(m_options.selected);
    const bool goesOn = chosen && (chosen->time == m_options.cursor.time || m_bench.feed.waits());
    const EventId next =
        m_line.neighbour(goesOn ? chosen->id : m_options.cursor.events - (forward ? 1 : 0), forward, m_options.shown);
    if (next == kNoEvent) return;
    choose({.kind = HitKind::Decision, .event = next});
    const Event* e = m_line.trace().find(next);
    if (!e) return;
    reveal(RunSpot::after(*e));
    if (const int lane = m_line.laneOf(e->actor); lane >= 0)
        setFirstLane(std::clamp(frame().firstLane, lane - frame().shownLanes + 1, lane));
    tellSceneFocus(*this, selected());
}

void TimelineView::setRangeEnd(bool first) {
    if (!m_options.range) m_options.range.emplace(m_options.cursor, m_options.cursor);
    (first ? m_options.range->first : m_options.range->second) = m_options.cursor;
    refresh();
    emit said(summary());
}

/// Snaps to an event within a few pixels, so that a range from a crash to a new leader is exact to the microsecond.
RunSpot TimelineView::spotAt(double x) const {
    constexpr double kReach = 3;
    RunSpot spot = m_line.spotAt(frame().placeAt(x), m_options.measure);
    double nearest = kReach;
    for (const EventId id : {spot.events - 1, spot.events}) {
        if (!m_line.trace().has(id) || spot == RunSpot() || spot == m_line.end()) continue;
        const RunSpot after = RunSpot::after(m_line.trace().at(id));
        if (std::abs(xOf(after) - x) >= nearest) continue;
        nearest = std::abs(xOf(after) - x);
        spot = m_line.spotAt(placeOf(after), m_options.measure);
    }
    return spot;
}

double TimelineView::overviewPlaceAt(double x) const {
    return OverviewScale(m_line, m_options.measure, frame().overview).placeAt(x);
}

HitTarget TimelineView::thingAt(QPointF point) const {
    const ShapeGroup* thing = timelineThingAt(scene(false), point);
    return thing ? thing->target : HitTarget();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    m_pressedAt = event->position();
    if (event->button() == Qt::MiddleButton) m_drag = Drag::Picture;
    if (event->button() != Qt::LeftButton) return;
    m_pressed = thingAt(m_pressedAt);
    const bool above = m_pressedAt.y() < frame().ruler.top();
    if (!above && event->modifiers().testFlag(Qt::ShiftModifier)) m_drag = Drag::Range;
    else if (m_pressed.kind == HitKind::Packet || m_pressed.kind == HitKind::Decision ||
             m_pressedAt.x() < frame().lanes.left())
        m_drag = Drag::Click;
    else m_drag = above ? Drag::Overview : Drag::Cursor;
    dragTo(m_pressedAt);
}

void TimelineView::dragTo(QPointF point) {
    if (m_drag == Drag::Click && (point - m_pressedAt).manhattanLength() > 4)
        m_drag = m_pressedAt.y() < frame().ruler.top() ? Drag::Overview : Drag::Cursor;
    const double x = std::clamp(point.x(), frame().lanes.left(), frame().lanes.right() - 1);
    switch (m_drag) {
        case Drag::Cursor:
            pan((point.x() - x) / 2);  // Dragging past an edge scrolls the timeline.
            m_options.cursor = spotAt(x);
            seek(m_options.cursor);
            return refresh();
        case Drag::Range: m_options.range.emplace(spotAt(m_pressedAt.x()), spotAt(x)); return refresh();
        case Drag::Picture: return pan(std::exchange(m_pressedAt, point).x() - point.x());
        case Drag::Overview: return lookAt(overviewPlaceAt(x) - m_options.span / 2, m_options.span);
        case Drag::None:
        case Drag::Click: return;
    }
}

void TimelineView::mouseMoveEvent(QMouseEvent* event) {
    if (m_drag != Drag::None) return dragTo(event->position());
    const HitTarget thing = thingAt(event->position());
    const bool onCursor =
        event->position().y() > frame().ruler.top() && std::abs(event->position().x() - xOf(m_options.cursor)) < 5;
    setCursor(onCursor                                                           ? Qt::SplitHCursor
              : thing.kind == HitKind::Packet || thing.kind == HitKind::Decision ? Qt::PointingHandCursor
                                                                                 : Qt::ArrowCursor);
}

void TimelineView::mouseReleaseEvent(QMouseEvent* event) {
    const Drag was = std::exchange(m_drag, Drag::None);
    if (was == Drag::Click) choose(m_pressed);
    const bool isBandClicked = m_pressed.event != kNoEvent && (event->position() - m_pressedAt).manhattanLength() <= 4;
    if (was == Drag::Cursor && m_showsReal && isBandClicked) {  // the cursor stays where the click has put it
        m_bench.lens.select(Selection::ofEvent(m_pressed.event));
        emit eventChosen();
    }
    if (was == Drag::Range && m_options.range && m_options.range->first == m_options.range->second)
        m_options.range.reset();
    if (!m_bench.feed.waits()) onBatch();  // the cursor comes to where the run really is
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (m_pressed.kind == HitKind::Packet || m_pressed.kind == HitKind::Decision)
        return;  // the first click has gone there
    if (event->button() != Qt::LeftButton || !frame().overview.contains(event->position()))
        return mousePressEvent(event);
    seek(m_line.spotAt(overviewPlaceAt(event->position().x()), m_options.measure));
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    constexpr double kNotch = 120;
    const QPoint turn = event->angleDelta();
    const bool sideways = std::abs(turn.x()) > std::abs(turn.y());
    if (event->modifiers().testFlag(Qt::ControlModifier)) zoom(std::pow(1.5, turn.y() / kNotch), event->position().x());
    else if (sideways || event->modifiers().testFlag(Qt::ShiftModifier) || frame().shownLanes == m_line.lanes())
        pan(sideways ? -turn.x() : -turn.y());
    else event->ignore();  // for the bar that scrolls the lanes
}

void TimelineView::showTip(const QPoint& point) {
    const ShapeGroup* thing = timelineThingAt(scene(), point);
    QString text = frame().overview.contains(point)
                       ? tr("The whole run. Drag to pan, or double-click to jump to a point.")
                       : QString();
    if (thing && !thing->state.isEmpty()) text = thing->name + QLatin1Char('\n') + thing->state;
    QToolTip::showText(mapToGlobal(point), text, this);
}

bool TimelineView::event(QEvent* event) {
    switch (event->type()) {
        case QEvent::ShortcutOverride:
            event->setAccepted(actionFor(*static_cast<QKeyEvent*>(event)) != nullptr);
            return true;
        case QEvent::Show: catchUp(); return QWidget::event(event);
        case QEvent::ToolTip: showTip(static_cast<QHelpEvent*>(event)->pos()); return true;
        case QEvent::NativeGesture:  // a touchpad
            if (const auto* pinch = static_cast<QNativeGestureEvent*>(event);
                pinch->gestureType() == Qt::ZoomNativeGesture)
                zoom(std::exp(pinch->value()), pinch->position().x());
            return true;
        case QEvent::Gesture:  // a touch screen
            if (const auto* pinch =
                    static_cast<QPinchGesture*>(static_cast<QGestureEvent*>(event)->gesture(Qt::PinchGesture));
                pinch && pinch->scaleFactor() > 0) {
                m_drag = Drag::None;
                zoom(pinch->scaleFactor(), mapFromGlobal(pinch->centerPoint()).x());
            }
            return true;
        case QEvent::LanguageChange: nameActions(); [[fallthrough]];
        case QEvent::Resize: refresh(); break;
        default: break;
    }
    return QWidget::event(event);
}

}  // namespace zab
