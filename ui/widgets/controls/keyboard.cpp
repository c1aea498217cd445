// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/keyboard.h"

#include "ui/widgets/controls/appearance.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QFocusFrame>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

namespace zab {
namespace {

/// Two colours, so that it is seen on a control of any colour.
class FocusRing : public QFocusFrame {
public:
    FocusRing(QWidget& control, const Appearance& appearance) : QFocusFrame(&control), m_appearance(appearance) { setGeometry(control.rect()); }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(m_appearance.theme().color(Ink::Surface), 1));
        painter.drawRoundedRect(QRectF(rect()).adjusted(2.5, 2.5, -2.5, -2.5), 5, 5);
        painter.setPen(QPen(m_appearance.theme().color(Ink::Accent), 2));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    }

private:
    const Appearance& m_appearance;
};

/// A click leaves the keys with the run, and Tab leaves a table.
void adoptControl(QWidget& control) {
    if (qobject_cast<QAbstractButton*>(&control) && control.focusPolicy() != Qt::NoFocus) control.setFocusPolicy(Qt::TabFocus);
    if (auto* list = qobject_cast<QAbstractItemView*>(&control)) list->setTabKeyNavigation(false);
}

/// Whether a control keeps a key that would otherwise move the run. Nothing: as the control itself says.
std::optional<bool> keepsKey(const QWidget& control, int key) {
    switch (key) {
        case Qt::Key_PageDown:
        case Qt::Key_PageUp: return false;  // a clicker's
        case Qt::Key_Space:
            if (control.inherits("QAbstractButton")) return !control.inherits("zab::OptionTile");  // the line below it says what Space does
            [[fallthrough]];
        case Qt::Key_B:
        case Qt::Key_Period:
            if (control.inherits("QSpinBox")) return false;  // no part of a whole number
            break;
        case Qt::Key_Left:
        case Qt::Key_Right:
            if (control.inherits("QTreeView") || control.inherits("QTabBar") || control.inherits("QSlider")) return true;
            break;
        case Qt::Key_Home:
            if (control.inherits("QAbstractItemView") || control.inherits("QSlider")) return true;
            break;
        default: break;
    }
    return std::nullopt;
}

bool settleShortcut(const QWidget& control, QKeyEvent& event) {
    const std::optional<bool> keeps = keepsKey(control, event.key());
    if (keeps) event.setAccepted(*keeps);
    return keeps.has_value();
}

bool pressByEnter(QWidget& control, const QKeyEvent& event) {
    auto* button = qobject_cast<QAbstractButton*>(&control);
    if (!button || (event.key() != Qt::Key_Return && event.key() != Qt::Key_Enter)) return false;
    if (!event.isAutoRepeat()) button->click();
    return true;
}

}  // namespace

Keyboard::Keyboard(QMainWindow& window, QWidget& stage, const Appearance& appearance) : QObject(&window), m_window(window), m_stage(stage), m_appearance(appearance) {
    for (QWidget* control : window.findChildren<QWidget*>()) adoptControl(*control);
    qApp->installEventFilter(this);
}

const QWidget* Keyboard::partOf(const QWidget* control) const {
    while (control && control->parentWidget() != &m_window && control->parentWidget() != m_window.centralWidget()) control = control->parentWidget();
    return control;
}

std::vector<QWidget*> Keyboard::controls(bool forward) const {
    std::vector<QWidget*> seen;
    QWidget* const start = m_window.focusWidget() ? m_window.focusWidget() : &m_window;
    QWidget* at = start;
    do {
        at = forward ? at->nextInFocusChain() : at->previousInFocusChain();
        if (!(at->focusPolicy() & Qt::TabFocus) || at->focusProxy() || !at->isEnabled() || !at->isVisible() || at->window() != &m_window) continue;
        if (const QWidget* part = partOf(at); part && !part->visibleRegion().isEmpty()) seen.push_back(at);
    } while (at != start);
    return seen;
}

bool Keyboard::toNextControl(bool forward) {
    // Qt asks, too, when the control with the focus goes. Those below the stage come and go with a question.
    const QWidget* from = m_window.focusWidget();
    const bool hasGone = from && (!from->isVisible() || !from->isEnabled()) && m_window.centralWidget()->isAncestorOf(from);
    if (hasGone && m_stage.isVisible()) return m_stage.setFocus(), true;
    const std::vector<QWidget*> all = controls(forward);
    if (all.empty()) return false;
    all.front()->setFocus(forward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void Keyboard::toNextPart(bool forward) {
    std::vector<QWidget*> parts;
    const std::vector<QWidget*> all = controls(true);
    for (QWidget* part : m_window.findChildren<QWidget*>(Qt::FindDirectChildrenOnly) + m_window.centralWidget()->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (std::any_of(all.begin(), all.end(), [&](const QWidget* control) { return partOf(control) == part; })) parts.push_back(part);
    if (parts.empty()) return;
    std::ranges::sort(parts, {}, [this](const QWidget* part) {
        const QWidget* outer = part->parentWidget() == &m_window ? part : part->parentWidget();
        return std::tuple(outer->y(), outer->x(), part->y());
    });
    const auto at = static_cast<std::size_t>(std::find(parts.begin(), parts.end(), partOf(m_window.focusWidget())) - parts.begin());
    enter(parts[(at + (forward ? 1 : parts.size() - 1)) % parts.size()]);
}

void Keyboard::enter(QWidget* part) {
    QList<QWidget*> inside = part->findChildren<QWidget*>();
    inside << part;
    inside.removeIf([](const QWidget* w) { return !(w->focusPolicy() & Qt::TabFocus) || !w->isEnabled() || !w->isVisible(); });
    if (inside.isEmpty()) return;
    const auto smaller = [](const QWidget* a, const QWidget* b) { return a->width() * a->height() * 1.1 < b->width() * b->height(); };  // of options the first
    QWidget* control = part->inherits("QToolBar") ? inside.front() : *std::max_element(inside.begin(), inside.end(), smaller);
    if (control->window() != QApplication::activeWindow()) control->activateWindow();  // a panel may be a window of its own
    control->setFocus(Qt::ShortcutFocusReason);
}

void Keyboard::onFocusIn(QWidget& control, const QFocusEvent& event) {
    if (m_ring && m_ring->parentWidget() == &control) return;  // back from a menu or another window
    delete m_ring;
    const bool byKey = event.reason() == Qt::TabFocusReason || event.reason() == Qt::BacktabFocusReason || event.reason() == Qt::ShortcutFocusReason;
    if (&control == &m_stage || !(byKey || control.focusPolicy() == Qt::TabFocus)) return;
    m_ring = new FocusRing(control, m_appearance);
    m_ring->show();
    // The arrows begin at the rows that are seen, not at the first of a million.
    if (auto* list = qobject_cast<QAbstractItemView*>(&control); list && list->selectionModel() && !list->currentIndex().isValid())
        list->selectionModel()->setCurrentIndex(list->indexAt({1, list->viewport()->height() / 2}), QItemSelectionModel::NoUpdate);
}

bool Keyboard::eventFilter(QObject* watched, QEvent* event) {
    if (!watched->isWidgetType()) return false;
    QWidget& control = *static_cast<QWidget*>(watched);
    switch (event->type()) {
        case QEvent::Polish: adoptControl(control); break;
        case QEvent::FocusIn:
            if (control.hasFocus()) onFocusIn(control, *static_cast<QFocusEvent*>(event));
            break;
        case QEvent::Resize:
            if (m_ring && m_ring->parentWidget() == &control) m_ring->resize(control.size());
            break;
        case QEvent::ShortcutOverride:
            // After a file dialog that closed with its completions open, Qt 6.4 takes no window for active, and tells nobody of the focus.
            if (!QApplication::activeWindow() && QGuiApplication::focusWindow() == m_window.windowHandle()) {
                QT_IGNORE_DEPRECATIONS(QApplication::setActiveWindow(&m_window);)
            }
            return settleShortcut(control, *static_cast<QKeyEvent*>(event));
        case QEvent::KeyPress: return pressByEnter(control, *static_cast<QKeyEvent*>(event));
        default: break;
    }
    return false;
}

}  // namespace zab
