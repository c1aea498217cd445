// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the lens what is under the pointer in a widget, so that the other views light it up.
#pragma once

#include "ui/models/lens/lens.h"

#include <QMouseEvent>
#include <QPointer>
#include <QWidget>

#include <functional>

namespace zab {

/// Lives as long as the widget.
class PointerWatch : public QObject {
public:
    PointerWatch(QWidget& widget, Lens& lens, std::function<Selection(QPoint)> thingAt)
        : QObject(&widget), m_lens(&lens), m_thingAt(std::move(thingAt)) {
        widget.setMouseTracking(true);
        widget.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (m_lens && event->type() == QEvent::MouseMove)
            m_lens->pointAt(m_thingAt(static_cast<QMouseEvent*>(event)->pos()));
        if (m_lens && event->type() == QEvent::Leave) m_lens->pointAt({});
        return false;
    }

private:
    QPointer<Lens> m_lens;  ///< A Leave event can arrive during window teardown, after the lens is destroyed.
    std::function<Selection(QPoint)> m_thingAt;
};

}  // namespace zab
