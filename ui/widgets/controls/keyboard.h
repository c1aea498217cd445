// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of the keyboard, for every control of the window and its dialogs: what takes the focus, how that is seen,
// and which keys a control may keep from the run. No control has to know them.
#pragma once

#include <QPointer>
#include <QWidget>

#include <functional>
#include <vector>

class QFocusEvent;

namespace zab {

class Appearance;

class Keyboard : public QObject {
    Q_OBJECT

public:
    /// `focusView` gives the keys back to the run. F6 stops at each widget that has the property "keyboardPart".
    Keyboard(QWidget& window, const Appearance& appearance, std::function<void()> focusView);

    /// Handles Tab by focusing the next visible control. Qt's own order follows creation instead of the layout.
    bool toNextControl(bool forward);
    /// Handles F6 by focusing the next bar, panel or strip. The selection in the cluster view is kept.
    void toNextPart(bool forward);
    /// Focuses the main control of `part`: the largest one in a panel, or the first one in a bar.
    void enter(QWidget* part);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// In the order of Tab: part by part, from the top left.
    std::vector<QWidget*> controls() const;
    static QWidget* partOf(QWidget* control);
    void onFocusIn(QWidget& control, const QFocusEvent& event);

    QWidget& m_window;
    const Appearance& m_appearance;
    std::function<void()> m_focusView;
    QPointer<QWidget> m_ring;  ///< The ring is a child of the control that was focused by keyboard.
};

}  // namespace zab
