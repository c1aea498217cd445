// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out gestures. Keys and clicks enter through the window system, so they meet the focus, dialogs and whatever
// covers their target. A gesture whose target is gone does nothing, so any part of a list can be left out.
#pragma once

#include "tests/simulated_user/gesture.h"

#include <QList>

class QAction;
class QMenu;
class QWidget;

namespace zab {
class StageView;
}

namespace zab::tests {

class Computer;

struct Control {
    QString name;
    QWidget* widget = nullptr;
};

/// Returns what is visible and can be used in that window.
QList<Control> controlsIn(QWidget& window);
/// Returns the widget of that name in the window in front, or else in the main window.
QWidget* controlNamed(const Computer& computer, const QString& name);
QPoint pointIn(const QWidget& widget, QPoint thousandths);
QPoint thousandthsOf(const StageView& stage, QPointF inScene);
QList<QAction*> usableEntriesOf(const QMenu& menu);
bool hasTextFieldFocus();

void perform(const Gesture& gesture, Computer& computer);

}  // namespace zab::tests
