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

    /// Tab: to the next control that is seen. Qt's own order is that of creation, not that of the frame.
    bool toNextControl(bool forward);
    /// F6: to the next bar, panel or strip, past all that is left of this one. What is selected on the stage stays so.
    void toNextPart(bool forward);
    /// To what that bar or panel is there for: a panel's largest control, a bar's first.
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
    QPointer<QWidget> m_ring;  ///< a child of the control that keys have led to
};

}  // namespace zab
