// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a view's picture for the class, with a ring where the lecturer points. Clicks on it go to that view.
#pragma once

#include "engine/runtime/host/animation_timer.h"
#include "ui/drawing/paint/frame_painter.h"

#include <QTimer>
#include <QWidget>

#include <optional>

namespace zab {

class Appearance;
class StageView;

class ClassPicture : public QWidget {
    Q_OBJECT

public:
    ClassPicture(StageView& stage, const Appearance& appearance, QWidget& parent);

    /// Takes this place in the class window, and has the view laid out for it. An empty place gives the view back.
    void place(const QRect& rect);
    /// Returns the ring's center, unless it has faded.
    std::optional<QPointF> ring() const;

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void pointAt(QPointF point, bool isPressed);
    double ringOpacity() const;
    void fadeRing();
    void paintRing(QPainter& painter) const;
    void passOn(const QSinglePointEvent& event);

    StageView& m_stage;
    const Appearance& m_appearance;
    FramePainter m_frames;
    std::optional<QPointF> m_pointer;
    bool m_isPressed = false;
    AnimationTimer m_sincePointed;
    QTimer m_fade;
};

}  // namespace zab
