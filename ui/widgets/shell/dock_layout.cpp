// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/dock_layout.h"

#include <QCoreApplication>
#include <QDockWidget>
#include <QEvent>
#include <QStatusBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace zab {
namespace {

constexpr QSize kDocksFit{1100, 640}, kLarge{1600, 900};
constexpr int kGap = 8;   // between a card and the window's frame; between two cards it is the separator's

/// A small window must not grow for panels that fold away as soon as it is shown.
class NoMinimumUntilShown : public QObject {
public:
    explicit NoMinimumUntilShown(QWidget& window) : QObject(&window) {
        window.layout()->setSizeConstraint(QLayout::SetNoConstraint);
        window.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject* window, QEvent* event) override {
        if (event->type() == QEvent::ShowToParent) static_cast<QWidget*>(window)->layout()->setSizeConstraint(QLayout::SetDefaultConstraint);
        return false;
    }
};

}  // namespace

DockLayout::DockLayout(QMainWindow& window) : m_window(window), m_tabs(&window) {
    window.setDockOptions(QMainWindow::AnimatedDocks | QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks | QMainWindow::GroupedDragging);
    window.setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
    window.setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    for (const auto area : {Qt::LeftDockWidgetArea, Qt::BottomDockWidgetArea, Qt::RightDockWidgetArea}) window.setTabPosition(area, QTabWidget::North);
    QObject::connect(&m_tabs, &DockTabs::changed, &m_tabs, [this] { onChange(); });
    new NoMinimumUntilShown(window);
}

QDockWidget* DockLayout::add(const char* name, QWidget* panel, Qt::DockWidgetArea area) {
    auto* dock = new QDockWidget(&m_window);
    dock->setObjectName(QString::fromLatin1(name));
    auto* frame = new QWidget;
    (new QVBoxLayout(frame))->addWidget(panel);
    dock->setWidget(frame);
    m_docks.push_back(dock);
    m_areas.push_back(area);
    m_tabs.add(dock);
    return dock;
}

std::vector<QDockWidget*> DockLayout::at(Qt::DockWidgetArea area) const {
    std::vector<QDockWidget*> there;
    for (std::size_t i = 0; i < m_docks.size(); ++i)
        if (m_areas[i] == area) there.push_back(m_docks[i]);
    return there;
}

/// A panel that unfolds takes no more than it needs.
void DockLayout::onChange() {
    setGaps();
    const bool folded = isFolded();
    if (m_folded && !folded && isSmall())
        for (QDockWidget* dock : at(Qt::BottomDockWidgetArea))
            if (isInFront(dock)) m_window.resizeDocks({dock}, {1}, Qt::Vertical);
    m_folded = folded;
}

/// Whatever is at the edge of the window keeps off it.
void DockLayout::setGaps() {
    bool left = false, right = false;
    for (QDockWidget* dock : m_docks) {
        if (dock->isHidden() || dock->isFloating()) continue;
        left = left || m_window.dockWidgetArea(dock) == Qt::LeftDockWidgetArea;
        right = right || m_window.dockWidgetArea(dock) == Qt::RightDockWidgetArea;
    }
    const QMargins middle(left ? 0 : kGap, 0, right ? 0 : kGap, 0);
    const bool last = m_window.statusBar()->isHidden();   // projector mode: nothing stands below
    m_window.centralWidget()->layout()->setContentsMargins(middle + QMargins(0, kGap, 0, last ? kGap : 0));
    for (QDockWidget* dock : m_docks) {
        const Qt::DockWidgetArea area = m_window.dockWidgetArea(dock);
        QMargins margins = middle + QMargins(0, 2, 0, 2);
        if (dock->isFloating()) margins = {kGap, 0, kGap, kGap};
        else if (area == Qt::LeftDockWidgetArea) margins = {kGap, 0, 0, 2};
        else if (area == Qt::RightDockWidgetArea) margins = {0, 0, kGap, 2};
        dock->widget()->layout()->setContentsMargins(margins);
    }
}

bool DockLayout::isSmall() const { return room().width() < kDocksFit.width() || room().height() < kDocksFit.height(); }

bool DockLayout::isInFront(const QDockWidget* dock) { return dock->isVisible() && !dock->visibleRegion().isEmpty(); }

bool DockLayout::foldsAway(const QDockWidget* dock) const {
    const std::vector<QDockWidget*> below = at(Qt::BottomDockWidgetArea);
    return dock == below.front() ? room().height() < kDocksFit.height() : isSmall() && std::ranges::count(below, dock) > 0;
}

bool DockLayout::isFolded() const {
    return isSmall() && std::ranges::none_of(m_docks, [this](const QDockWidget* dock) { return foldsAway(dock) && !dock->isHidden(); });
}

void DockLayout::place() {
    for (QDockWidget* dock : m_docks) {
        dock->setFloating(false);
        m_window.removeDockWidget(dock);
    }
    for (std::size_t i = 0; i < m_docks.size(); ++i) m_window.addDockWidget(m_areas[i], m_docks[i]);
    for (const auto area : {Qt::BottomDockWidgetArea, Qt::LeftDockWidgetArea}) {
        const std::vector<QDockWidget*> tabs = at(area);
        for (std::size_t i = 1; i < tabs.size(); ++i) m_window.tabifyDockWidget(tabs[i - 1], tabs[i]);
    }
    if (isSmall()) fold();
    for (QDockWidget* dock : m_docks)
        if (!foldsAway(dock)) dock->show();
    for (const auto area : {Qt::LeftDockWidgetArea, Qt::RightDockWidgetArea, Qt::BottomDockWidgetArea}) at(area).front()->raise();
}

void DockLayout::fold() {
    for (QDockWidget* dock : at(Qt::LeftDockWidgetArea)) m_window.tabifyDockWidget(at(Qt::RightDockWidgetArea).front(), dock);
    at(Qt::RightDockWidgetArea).front()->raise();
    for (QDockWidget* dock : m_docks)
        if (foldsAway(dock)) dock->hide();
}

void DockLayout::fit() {
    if (isSmall()) fold();
    const auto scaled = [this](int pixels) { return std::min(qRound(pixels * m_textScale), m_window.width() / 3); };
    const bool wide = room().width() >= kLarge.width();
    m_window.resizeDocks({at(Qt::LeftDockWidgetArea).front(), at(Qt::RightDockWidgetArea).front()}, {scaled(wide ? 236 : 204), scaled(wide ? 330 : isSmall() ? 288 : 262)}, Qt::Horizontal);
    m_window.resizeDocks({at(Qt::BottomDockWidgetArea).front()}, {scaled(room().height() >= kLarge.height() ? 280 : 194)}, Qt::Vertical);
}

void DockLayout::setTextScale(double scale) {
    if (scale == m_textScale) return;
    const auto folding = [this] { return std::pair(isSmall(), foldsAway(at(Qt::BottomDockWidgetArea).front())); };
    const auto before = folding();
    m_textScale = scale;
    if (!m_window.isVisible()) return;   // the layout of the last time is still to come
    if (folding() != before) place();
    fit();
}

DockLayout::Desk DockLayout::desk() const {
    Desk desk{m_window.saveState(), isSmall(), m_textScale, m_window.size()};
    for (QDockWidget* dock : m_docks)
        if (isInFront(dock) && (m_window.dockWidgetArea(dock) & (Qt::LeftDockWidgetArea | Qt::RightDockWidgetArea))) desk.sides << dock, desk.widths << dock->width();
    return desk;
}

void DockLayout::restoreWidths(const Desk& desk) {
    if (desk.textScale != m_textScale || desk.sides.isEmpty()) return;
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    m_window.resizeDocks(desk.sides, desk.widths, Qt::Horizontal);
}

void DockLayout::restore(const Desk& desk) {
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);   // what has just gone claims no room any more
    if (desk.small != isSmall()) place();
    else m_window.restoreState(desk.state);
    if (desk.small != isSmall() || desk.textScale != m_textScale) fit();
}

void DockLayout::showAlone(const QDockWidget* dock) {
    for (QDockWidget* each : m_docks) each->setVisible(each == dock);
    m_tabs.setUntitled(dock);
}

void DockLayout::bringForward(QDockWidget* dock) {
    if (isFolded()) dock->show();
    dock->raise();
}

}  // namespace zab
