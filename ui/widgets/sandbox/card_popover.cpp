// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/card_popover.h"

#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QKeyEvent>

#include <algorithm>

namespace zab {
namespace {

/// The area of the cards, buttons and texts under the box.
double areaUnder(const QRectF& box, const StageScene& scene) {
    const auto areaOf = [&box](const QRectF& rect) { return (rect & box).width() * (rect & box).height(); };
    double hidden = 0;
    for (const ShapeGroup& thing : scene.things) {
        if (thing.target && thing.path.isEmpty()) hidden += areaOf(thing.bounds) * (thing.command ? 20 : 1);
        for (const Shape& shape : thing.shapes)
            if (shape.kind == ShapeKind::Label) hidden += areaOf(shape.rect);
    }
    return hidden;
}

}  // namespace

// The popover is not a child of the view, because a screen reader sees only drawn items as the view's children.
CardPopover::CardPopover(Shell& shell, HitTarget card, Place place)
    : QFrame(&shell.frame),
      m_shell(shell),
      m_stage(shell.part<TwinStages>().stage()),
      m_card(std::move(card)),
      m_place(place),
      m_pointer(m_stage.mapFromGlobal(QCursor::pos())) {
    const Theme& theme = shell.bench.appearance.theme();
    setRoomFont(*this, theme, shell.window,
                QStringLiteral("zab--CardPopover { background: %1; border: 2px solid %2; border-radius: 12px; }")
                    .arg(theme.color(Ink::Surface).name(), theme.color(Ink::Accent).name()));
}

void CardPopover::open() {
    const Workbench& bench = m_shell.bench;
    connect(&bench.client, &LabClient::asked, this, &CardPopover::dismiss);
    connect(&bench.client, &LabClient::runOpened, this, &CardPopover::dismiss);
    connect(&bench.appearance, &Appearance::themeChanged, this, &CardPopover::dismiss);
    connect(&bench.appearance, &Appearance::languageChanged, this, &CardPopover::dismiss);
    connect(&m_stage, &StageView::partitionModeChanged, this, &CardPopover::dismiss);
    connect(&m_shell.mode, &WindowMode::changed, this, [this, view = m_shell.mode.layout().view] {
        const bool isTypedIn = isAncestorOf(m_shell.window.focusWidget());  // Auto may change the view during Play
        if (view != m_shell.mode.layout().view && !isTypedIn) dismiss();
    });
    // A new selection can rearrange the tree, one frame after the click.
    connect(&bench.lens, &Lens::changed, this, &CardPopover::moveToCard, Qt::QueuedConnection);
    m_stage.installEventFilter(this);
    show();
    moveToCard();
    raise();
}

void CardPopover::dismiss() {
    m_stage.removeEventFilter(this);
    if (isAncestorOf(window()->focusWidget())) m_stage.setFocus();
    hide();
    deleteLater();
}

QRect CardPopover::withinView(QPoint topLeft) const {
    constexpr int kEdge = 4;
    return {QPoint(std::max(kEdge, std::min(topLeft.x(), m_stage.width() - width() - kEdge)),
                   std::max(kEdge, std::min(topLeft.y(), m_stage.height() - height() - kEdge))),
            size()};
}

void CardPopover::moveWithinView(QPoint topLeft) { move(m_stage.mapTo(parentWidget(), withinView(topLeft).topLeft())); }

void CardPopover::moveToCard() {
    constexpr int kGap = 10;
    constexpr double kForbidden = 1e9;
    setMaximumWidth(std::max(minimumSizeHint().width(), m_stage.width() - kGap));
    const StageScene& scene = m_stage.scene();
    const ShapeGroup* drawn = m_card ? scene.find(m_card) : nullptr;
    const QRect card = drawn ? m_stage.sceneTransform().mapRect(drawn->bounds).toRect() : m_stage.rect();
    if (drawn && m_place == Place::Over) setMinimumSize(sizeHint().expandedTo(card.size() + QSize(4, 4)));
    adjustSize();
    const QPoint centered = card.center() - rect().center();
    if (drawn && m_place == Place::Over) return moveWithinView({card.left() - 2, centered.y()});
    std::vector<QPoint> places;
    for (const int y : {card.bottom() + kGap, card.top() - kGap - height()})
        for (const int x : {centered.x(), card.left(), card.right() - width()}) places.emplace_back(x, y);
    for (const int x : {card.right() + kGap, card.left() - kGap - width()})
        for (const int y : {centered.y(), card.top(), card.bottom() - height()}) places.emplace_back(x, y);
    moveWithinView(std::ranges::min(places, {}, [&](QPoint place) {
        // A popover under the pointer would catch the second click of a double-click.
        const QRect box = withinView(place);
        const bool isInTheWay = drawn && (box.intersects(card) || box.contains(m_pointer));
        return areaUnder(m_stage.sceneTransform().inverted().mapRect(QRectF(box)), scene) +
               (isInTheWay ? kForbidden : 0);
    }));
}

bool CardPopover::event(QEvent* event) {
    const bool isHandled = QFrame::event(event);
    if (event->type() == QEvent::LayoutRequest && isVisible()) {
        adjustSize();
        moveWithinView(m_stage.mapFrom(parentWidget(), pos()));
    }
    return isHandled;
}

bool CardPopover::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseButtonPress || type == QEvent::Wheel || type == QEvent::Hide) dismiss();
    // The view has its new picture only after this event.
    if (type == QEvent::Resize) QMetaObject::invokeMethod(this, &CardPopover::moveToCard, Qt::QueuedConnection);
    return false;
}

void CardPopover::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) dismiss();
    else QFrame::keyPressEvent(event);
}

bool CardPopover::focusNextPrevChild(bool next) {
    QWidget* const from = focusWidget();
    for (QWidget* at = from; at;) {
        at = next ? at->nextInFocusChain() : at->previousInFocusChain();
        if (at == from) break;
        if (!isAncestorOf(at) || !(at->focusPolicy() & Qt::TabFocus) || at->focusProxy()) continue;
        if (!at->isVisible() || !at->isEnabled()) continue;
        at->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
        break;
    }
    return true;
}

}  // namespace zab
