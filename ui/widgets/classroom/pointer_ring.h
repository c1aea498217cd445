// SPDX-License-Identifier: GPL-3.0-or-later
// The ring that shows the class where the lecturer points. It fades when the pointer rests.
#pragma once

#include "engine/runtime/host/animation_timer.h"

#include <QPointF>
#include <QTimer>

#include <optional>

class QEvent;
class QPainter;
class QTransform;
class QWidget;

namespace zab {

class PointerRing {
public:
    /// `canvas` is the part of the class window that paints the ring.
    explicit PointerRing(QWidget& canvas);

    /// Follows a mouse event of the lecturer's widget, whose coordinates `toCanvas` maps.
    void follow(const QEvent& event, const QTransform& toCanvas);
    static bool isOfPointer(const QEvent& event);
    /// Returns the ring's center, unless it has faded.
    std::optional<QPointF> center() const;
    /// Takes the ring away until the pointer moves again.
    void hide();
    void paint(QPainter& painter) const;

private:
    double opacity() const;
    double radius() const;
    void repaint() const;

    QWidget& m_canvas;
    std::optional<QPointF> m_pointer;
    bool m_isPressed = false;
    AnimationTimer m_sincePointed;
    QTimer m_fade;
};

}  // namespace zab
