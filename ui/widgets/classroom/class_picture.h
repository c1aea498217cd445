// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a view's picture for the class, with a ring where the lecturer points. Clicks on it go to that view.
#pragma once

#include "ui/drawing/paint/frame_painter.h"
#include "ui/widgets/classroom/pointer_ring.h"

#include <QWidget>

class QSinglePointEvent;

namespace zab {

class Appearance;
class StageView;

class ClassPicture : public QWidget {
    Q_OBJECT

public:
    ClassPicture(StageView& stage, const Appearance& appearance, QWidget& parent);

    /// Takes this place in the class window, and has the view laid out for it. An empty place gives the view back.
    void place(const QRect& rect);
    PointerRing& ring() { return m_ring; }

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void passOn(const QSinglePointEvent& event);

    StageView& m_stage;
    FramePainter m_frames;
    PointerRing m_ring{*this};
};

}  // namespace zab
