// SPDX-License-Identifier: GPL-3.0-or-later
// Turns Ctrl+wheel over a widget into steps of zoom.
#pragma once

#include <QWheelEvent>
#include <QWidget>

#include <functional>
#include <utility>

namespace zab {

class WheelZoom : public QObject {
public:
    /// The widget owns this filter. A positive number of steps asks for larger text.
    WheelZoom(QWidget& widget, std::function<void(int steps)> zoom) : QObject(&widget), m_zoom(std::move(zoom)) {
        widget.installEventFilter(this);
    }

    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::Wheel) return false;
        const auto* wheel = static_cast<QWheelEvent*>(event);
        if (!wheel->modifiers().testFlag(Qt::ControlModifier)) return false;
        m_angle += wheel->angleDelta().y();
        const int steps = m_angle / QWheelEvent::DefaultDeltasPerStep;
        m_angle %= QWheelEvent::DefaultDeltasPerStep;
        if (steps != 0) m_zoom(steps);
        event->accept();
        return true;
    }

private:
    std::function<void(int)> m_zoom;
    int m_angle = 0;  ///< A touchpad sends parts of a step, which add up here.
};

}  // namespace zab
