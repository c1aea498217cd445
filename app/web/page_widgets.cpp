// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/web/page_widgets.h"

#include "engine/core/platform/browser.h"
#include "ui/widgets/shell/dialog_pages.h"
#include "ui/widgets/shell/shell.h"

#include <QAbstractScrollArea>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QScrollBar>
#include <QScroller>

#include <algorithm>

namespace zab {
namespace {

class PageWidgets : public QObject {
public:
    explicit PageWidgets(Shell& shell) : QObject(&shell), m_shell(shell), m_main(shell.window) {
        // A page has no taskbar, so a window that went behind the main one would be gone.
        m_main.setWindowFlags(m_main.windowFlags() | Qt::FramelessWindowHint | Qt::WindowStaysOnBottomHint);
        connect(&shell.documents, &Documents::opened, this, &PageWidgets::uncoverRun);
        connect(&shell.mode, &WindowMode::changed, this, &PageWidgets::tellDepth);
        platform::page::offer("goBack", [this](const QJsonArray&) { return goBack(); });
        qApp->installEventFilter(this);
    }

private:
    bool eventFilter(QObject* watched, QEvent* event) override {
        auto* widget = qobject_cast<QWidget*>(watched);
        if (!widget) return false;
        const QEvent::Type type = event->type();
        if (type == QEvent::Polish) prepare(*widget);
        const bool isShownAgain = type == QEvent::WindowStateChange && widget->isVisible() && widget->isFullScreen();
        if ((type == QEvent::Show || isShownAgain) && widget != &m_main) fitOnPage(*widget);
        if (type == QEvent::Show && widget->isWindow())
            QMetaObject::invokeMethod(this, &PageWidgets::tellDepth, Qt::QueuedConnection);
        return false;
    }

    bool isOnHome() const {
        const WindowLayout& layout = m_shell.mode.layout();
        return layout.home && !layout.guide && !layout.pathEnd;
    }

    /// The page keeps an entry in the browser's history for each time that Back has something to do here.
    void tellDepth() const {
        const bool hasMenu = QApplication::activePopupWidget() != nullptr;
        const auto depth = static_cast<int>(openDialogsOf(m_main).size()) + (hasMenu ? 1 : 0) + (isOnHome() ? 0 : 1);
        platform::page::call("setDepth", {depth});
    }

    /// Returns false if Back should leave the site.
    bool goBack() const {
        if (QApplication::activePopupWidget()) {
            while (QWidget* menu = QApplication::activePopupWidget()) menu->close();
            return true;
        }
        if (const QList<QWidget*> dialogs = openDialogsOf(m_main); !dialogs.isEmpty()) {
            (QApplication::activeModalWidget() ? QApplication::activeModalWidget() : dialogs.last())->close();
            return true;
        }
        if (isOnHome()) return false;
        m_shell.actions.action("home").trigger();
        return true;
    }

    static void prepare(QWidget& widget) {
        // Qt shows these two menus in a nested event loop, which would hang the tab.
        if (qobject_cast<QScrollBar*>(&widget) || qobject_cast<QAbstractSpinBox*>(&widget))
            widget.setContextMenuPolicy(Qt::PreventContextMenu);
        if (auto* area = qobject_cast<QAbstractScrollArea*>(&widget)) QScroller::grabGesture(area->viewport());
    }

    // Qt would let an ordinary window fill the page, without a button that closes it.
    void fitOnPage(QWidget& window) const {
        if (window.windowType() != Qt::Window && window.windowType() != Qt::Tool) return;
        if (m_shell.mode.layout().isSmall) return window.setWindowState(Qt::WindowNoState);  // DialogPages places it.
        constexpr QMargins kFrame(6, 32, 6, 6);
        const QRect room = m_main.geometry() - kFrame;
        QRect place = window.isFullScreen() ? window.normalGeometry() : window.geometry();
        place.setSize(place.size().boundedTo(room.size()));
        if (window.isFullScreen()) place.moveCenter(room.center());
        place.moveTo(std::max(room.left(), std::min(place.left(), room.right() + 1 - place.width())),
                     std::max(room.top(), std::min(place.top(), room.bottom() + 1 - place.height())));
        window.setWindowState(Qt::WindowNoState);
        window.setGeometry(place);
    }

    /// Hides the other windows, because the manual would cover a run that it has just opened.
    void uncoverRun() const {
        for (QWidget* window : QApplication::topLevelWidgets())
            if (window != &m_main && window->windowType() == Qt::Window) window->hide();
    }

    Shell& m_shell;
    QWidget& m_main;
};

}  // namespace

void adaptWidgetsToPage(Shell& shell) { new PageWidgets(shell); }

}  // namespace zab
