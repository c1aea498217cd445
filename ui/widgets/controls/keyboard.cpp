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
#include <utility>

namespace zab {
namespace {

/// The ring has two colors so that it is visible on a control of any color.
class FocusRing : public QFocusFrame {
public:
    FocusRing(QWidget& control, const Appearance& appearance) : QFocusFrame(&control), m_appearance(appearance) {
        setGeometry(control.rect());
    }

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

/// A clicked button takes no focus, so the keys still control the run. Tab leaves a table instead of visiting cells.
void adoptControl(QWidget& control) {
    if (qobject_cast<QAbstractButton*>(&control) && control.focusPolicy() != Qt::NoFocus)
        control.setFocusPolicy(Qt::TabFocus);
    if (auto* list = qobject_cast<QAbstractItemView*>(&control)) list->setTabKeyNavigation(false);
}

/// Whether a control keeps a key that would otherwise move the run. An empty result lets the control decide.
std::optional<bool> keepsKey(const QWidget& control, int key) {
    switch (key) {
        case Qt::Key_PageDown:
        case Qt::Key_PageUp: return false;  // A clicker sends these keys.
        case Qt::Key_Space:
            if (control.inherits("QAbstractButton"))
                return !control.inherits("zab::OptionTile");  // the line below it says what Space does
            [[fallthrough]];
        case Qt::Key_B:
        case Qt::Key_Period:
            if (control.inherits("QSpinBox")) return false;  // An integer field has no use for these keys.
            break;
        case Qt::Key_Left:
        case Qt::Key_Right:
            if (control.inherits("QTreeView") || control.inherits("QTabBar") || control.inherits("QSlider"))
                return true;
            break;
        case Qt::Key_Home:
            if (control.inherits("QAbstractItemView") || control.inherits("QSlider")) return true;
            break;
        default: break;
    }
    return std::nullopt;
}

bool settleShortcut(const QWidget& control, QKeyEvent& event) {
    // Qt lets only an editable text keep Ctrl+C, so selected output would be copied as a share code.
    const bool copiesText =
        event.matches(QKeySequence::Copy) && (!control.inputMethodQuery(Qt::ImCurrentSelection).toString().isEmpty() ||
                                              control.property("hasSelectedText").toBool());
    const std::optional<bool> keeps = copiesText ? true : keepsKey(control, event.key());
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

Keyboard::Keyboard(QWidget& window, const Appearance& appearance, std::function<void()> focusView)
    : m_window(window), m_appearance(appearance), m_focusView(std::move(focusView)) {
    for (QWidget* control : window.findChildren<QWidget*>()) adoptControl(*control);
    qApp->installEventFilter(this);
}

QWidget* Keyboard::partOf(QWidget* control) {
    while (control && !control->property("keyboardPart").toBool()) control = control->parentWidget();
    return control;
}

std::vector<QWidget*> Keyboard::controls() const {
    std::vector<QWidget*> seen;
    for (QWidget* at = m_window.nextInFocusChain(); at != &m_window; at = at->nextInFocusChain()) {
        const bool takesTab = (at->focusPolicy() & Qt::TabFocus) && !at->focusProxy() && at->isEnabled();
        if ((takesTab || at == m_window.focusWidget()) && at->isVisible() && at->window() == &m_window && partOf(at))
            seen.push_back(at);
    }
    std::ranges::stable_sort(seen, {}, [this](QWidget* control) {
        const QPoint place = partOf(control)->mapTo(&m_window, QPoint());
        return std::pair(place.y(), place.x());
    });
    return seen;
}

bool Keyboard::toNextControl(bool forward) {
    std::vector<QWidget*> all = controls();
    // Qt also asks when the control with the focus disappears, as the options of a question do.
    const QWidget* from = m_window.focusWidget();
    if (all.empty() || (from && (!from->isVisible() || !from->isEnabled()))) {
        m_focusView();
        return true;
    }
    if (!forward) std::ranges::reverse(all);
    const auto at = std::ranges::find(all, from);
    QWidget* next = at == all.end() || at + 1 == all.end() ? all.front() : *(at + 1);
    next->setFocus(forward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void Keyboard::toNextPart(bool forward) {
    std::vector<QWidget*> parts;
    for (QWidget* control : controls())
        if (std::ranges::count(parts, partOf(control)) == 0) parts.push_back(partOf(control));
    if (parts.empty()) return;
    const auto at = static_cast<std::size_t>(std::ranges::find(parts, partOf(m_window.focusWidget())) - parts.begin());
    enter(parts[(at + (forward ? 1 : parts.size() - 1)) % parts.size()]);
}

void Keyboard::enter(QWidget* part) {
    QList<QWidget*> inside = part->findChildren<QWidget*>();
    inside << part;
    inside.removeIf(
        [](const QWidget* w) { return !(w->focusPolicy() & Qt::TabFocus) || !w->isEnabled() || !w->isVisible(); });
    if (inside.isEmpty()) return;
    const auto smaller = [](const QWidget* a, const QWidget* b) {
        return a->width() * a->height() * 1.1 < b->width() * b->height();
    };  // Among controls of similar size, such as options, the first one wins.
    QWidget* control = *std::max_element(inside.begin(), inside.end(), smaller);
    if (control->inherits("QAbstractButton") || control->inherits("QTabBar") || control->inherits("QSlider"))
        control = inside.front();
    control->setFocus(Qt::ShortcutFocusReason);
}

void Keyboard::onFocusIn(QWidget& control, const QFocusEvent& event) {
    if (m_ring && m_ring->parentWidget() == &control) return;  // back from a menu or another window
    delete m_ring;
    const bool byKey = event.reason() == Qt::TabFocusReason || event.reason() == Qt::BacktabFocusReason ||
                       event.reason() == Qt::ShortcutFocusReason;
    if (control.inherits("zab::StageView") || !(byKey || control.focusPolicy() == Qt::TabFocus)) return;
    m_ring = new FocusRing(control, m_appearance);
    m_ring->show();
    // The arrow keys start from a visible row, because the first row may be a million rows away.
    if (auto* list = qobject_cast<QAbstractItemView*>(&control);
        list && list->selectionModel() && !list->currentIndex().isValid())
        list->selectionModel()->setCurrentIndex(list->indexAt({1, list->viewport()->height() / 2}),
                                                QItemSelectionModel::NoUpdate);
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
            // After a file dialog closes with its completion list open, Qt 6.4 considers no window active and stops
            // reporting focus changes.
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
