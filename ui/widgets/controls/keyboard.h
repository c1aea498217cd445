// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of the keyboard, for every control of the window and its dialogs: what takes the focus, how that is seen, and
// which keys a control may keep from the run. No control has to know them.
#pragma once

#include <QMainWindow>
#include <QPointer>

#include <vector>

class QFocusEvent;

namespace zab {

class Appearance;

class Keyboard : public QObject {
    Q_OBJECT

public:
    /// `stage` draws its own frame.
    Keyboard(QMainWindow& window, QWidget& stage, const Appearance& appearance);

    /// Tab: to the next control that is seen. Qt's own walk also enters the panels that lie behind a tab.
    bool toNextControl(bool forward);
    /// F6: to the next bar, panel or strip, past all that is left of this one. What is selected on the stage stays so.
    void toNextPart(bool forward);
    /// To what that bar or panel is there for: a panel's largest control, a bar's first.
    void enter(QWidget* part);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// In the order of Tab, beginning after the one that has the focus.
    std::vector<QWidget*> controls(bool forward) const;
    const QWidget* partOf(const QWidget* control) const;
    void onFocusIn(QWidget& control, const QFocusEvent& event);

    QMainWindow& m_window;
    QWidget& m_stage;
    const Appearance& m_appearance;
    QPointer<QWidget> m_ring;  ///< a child of the control that keys have led to
};

}  // namespace zab
