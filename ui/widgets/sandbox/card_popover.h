// SPDX-License-Identifier: GPL-3.0-or-later
// A small box of controls that stays with one card of the view.
#pragma once

#include "ui/drawing/scene/shapes.h"

#include <QFrame>

namespace zab {

class Shell;
class StageView;

/// The popover deletes itself on Esc, on a click in the view, and when the user does anything to the run.
class CardPopover : public QFrame {
    Q_OBJECT
public:
    enum class Place : std::uint8_t { Beside, Over };
    /// If `card` is not drawn, the box goes where it hides the least.
    CardPopover(Shell& shell, HitTarget card, Place place);

    /// Call after the controls are added.
    void open();
    void dismiss();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void moveToCard();
    void moveWithinView(QPoint topLeft);
    QRect withinView(QPoint topLeft) const;

    Shell& m_shell;
    StageView& m_stage;
    HitTarget m_card;
    Place m_place;
    QPoint m_pointer;  ///< in the view, when the box opened
};

}  // namespace zab
