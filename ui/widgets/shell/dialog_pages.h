// SPDX-License-Identifier: GPL-3.0-or-later
// On a phone, every dialog becomes a page that fills the screen.
#pragma once

#include <QObject>

namespace zab {

class WindowMode;

/// Gives such a dialog a title row with a button that closes it, stacks its rows that are too wide, and lets it scroll.
/// The dialog's layout moves into the scrolling part, so no dialog may count on what its layout() returns later.
class DialogPages : public QObject {
public:
    DialogPages(QWidget& window, const WindowMode& mode, QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fit(QWidget& dialog) const;
    void fillScreen(QWidget& dialog) const;

    QWidget& m_window;
    const WindowMode& m_mode;
};

/// Returns the open dialogs and other windows of `window`. The newest is the last.
QList<QWidget*> openDialogsOf(const QWidget& window);

}  // namespace zab
