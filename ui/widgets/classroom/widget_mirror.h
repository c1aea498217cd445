// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a widget of the lecturer's window again, at another scale and without its buttons.
#pragma once

#include "ui/widgets/classroom/pointer_ring.h"

#include <QPointer>
#include <QWidget>

namespace zab {

class WidgetMirror : public QWidget {
    Q_OBJECT

public:
    /// The source is as large as fits. If there is room to spare, `alignment` says where it goes.
    WidgetMirror(Qt::Alignment alignment, QWidget& parent);

    /// With nullptr, the mirror hides.
    void setSource(QWidget* source);
    QWidget* source() const { return m_source; }
    PointerRing& ring() { return m_ring; }
    /// Maps the source's coordinates to the mirror's.
    QTransform sourceTransform() const;

signals:
    void sourceResized();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    Qt::Alignment m_alignment;
    QPointer<QWidget> m_source;
    PointerRing m_ring{*this};
    bool m_isRendering = false;
};

}  // namespace zab
