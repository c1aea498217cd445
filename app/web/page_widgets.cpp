// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/web/page_widgets.h"

#include "engine/core/platform/browser.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/shell/dialog_pages.h"
#include "ui/widgets/shell/shell.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QLabel>
#include <QMouseEvent>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QScroller>
#include <QTextEdit>

#include <algorithm>
#include <array>

namespace zab {
namespace {

void clearSelection(auto* editor) {
    if (!editor) return;
    QTextCursor cursor = editor->textCursor();
    if (!cursor.hasSelection()) return;
    cursor.clearSelection();
    editor->setTextCursor(cursor);
}

/// Qt drags selected text in a nested event loop, which would hang the tab.
void preventTextDrag(QWidget& pressed, const QMouseEvent& press) {
    if (press.button() != Qt::LeftButton || press.modifiers().testFlag(Qt::ShiftModifier)) return;
    if (auto* label = qobject_cast<QLabel*>(&pressed); label && label->hasSelectedText()) label->setSelection(0, 0);
    clearSelection(qobject_cast<QTextEdit*>(pressed.parent()));
    clearSelection(qobject_cast<QPlainTextEdit*>(pressed.parent()));
}

class PageWidgets : public QObject {
public:
    explicit PageWidgets(Shell& shell) : QObject(&shell), m_shell(shell), m_main(shell.window) {
        // A page has no taskbar, so a window that went behind the main one would be gone.
        m_main.setWindowFlags(m_main.windowFlags() | Qt::FramelessWindowHint | Qt::WindowStaysOnBottomHint);
        connect(&shell.documents, &Documents::opened, this, &PageWidgets::uncoverRun);
        connect(&shell.mode, &WindowMode::changed, this, &PageWidgets::tellDepth);
        platform::page::offer("goBack", [this](const QJsonArray&) { return goBack(); });
        platform::page::offer("hasMenu",
                              [](const QJsonArray&) { return QApplication::activePopupWidget() != nullptr; });
        // Qt has polished the window's panels already, and does not do that twice.
        for (QWidget* widget : m_main.findChildren<QWidget*>())
            if (widget->testAttribute(Qt::WA_WState_Polished)) prepare(*widget);
        qApp->installEventFilter(this);
    }

private:
    bool eventFilter(QObject* watched, QEvent* event) override {
        auto* widget = qobject_cast<QWidget*>(watched);
        if (!widget) return false;
        const QEvent::Type type = event->type();
        if (type == QEvent::Polish) prepare(*widget);
        if (type == QEvent::MouseButtonPress) preventTextDrag(*widget, *static_cast<QMouseEvent*>(event));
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
        const std::array layers{QApplication::activePopupWidget() != nullptr,
                                !m_shell.mode.layout().hasPicture || m_shell.isShown("ensemble"), !isOnHome()};
        platform::page::call("setDepth",
                             {static_cast<int>(openDialogsOf(m_main).size() + std::ranges::count(layers, true))});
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
        const WindowLayout& layout = m_shell.mode.layout();
        if (m_shell.isShown("ensemble")) m_shell.part<EnsemblePanel>().cancel();
        else if (layout.hasPicture || !layout.hasRun) m_shell.actions.action("home").trigger();
        else m_shell.hide(std::string(layout.sideDrawer.empty() ? layout.bottomDrawer : layout.sideDrawer));
        return true;
    }

    void prepare(QWidget& widget) const {
        // Qt shows these two menus in a nested event loop, which would hang the tab.
        if (qobject_cast<QScrollBar*>(&widget) || qobject_cast<QAbstractSpinBox*>(&widget))
            widget.setContextMenuPolicy(Qt::PreventContextMenu);
        auto* area = qobject_cast<QAbstractScrollArea*>(&widget);
        if (!area) return;
        auto* list = qobject_cast<QAbstractItemView*>(area);
        if (list) list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);  // The scroller counts in pixels.
        // The mouse's gesture holds a press back until it is no swipe, so a swipe neither selects nor clicks anything.
        QScroller::grabGesture(area->viewport(),
                               m_isTouchScreen ? QScroller::LeftMouseButtonGesture : QScroller::TouchGesture);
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
    bool m_isTouchScreen = platform::page::call("isTouchScreen").toBool();
};

}  // namespace

void adaptWidgetsToPage(Shell& shell) { new PageWidgets(shell); }

}  // namespace zab
