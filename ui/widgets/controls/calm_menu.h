// SPDX-License-Identifier: GPL-3.0-or-later
// A menu for long entries. One that finds no room beside its parent opens over it, under the pointer.
#pragma once

#include <QCursor>
#include <QMenu>
#include <QMouseEvent>

namespace zab {

/// Ignores clicks until the pointer has moved, so that a click meant for the parent menu chooses nothing here.
class CalmMenu : public QMenu {
public:
    using QMenu::QMenu;

protected:
    void showEvent(QShowEvent* event) override {
        m_openedAt = QCursor::pos();
        m_moved = false;
        QMenu::showEvent(event);
    }
    void mouseMoveEvent(QMouseEvent* event) override {
        look(event);
        QMenu::mouseMoveEvent(event);
    }
    void mousePressEvent(QMouseEvent* event) override {
        if (look(event)) QMenu::mousePressEvent(event);
    }
    void mouseReleaseEvent(QMouseEvent* event) override {
        if (look(event)) QMenu::mouseReleaseEvent(event);
    }

private:
    bool look(const QMouseEvent* event) {
        return m_moved = m_moved || (event->globalPosition().toPoint() - m_openedAt).manhattanLength() > 8;
    }

    QPoint m_openedAt;
    bool m_moved = false;
};

}  // namespace zab
