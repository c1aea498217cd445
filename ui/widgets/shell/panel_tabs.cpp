// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/panel_tabs.h"

#include "engine/core/base/find.h"

#include <QCoreApplication>
#include <QScopedValueRollback>

#include <algorithm>

namespace zab {

PanelTabs::PanelTabs(const Panels& panels, PanelSpec::Area area) : m_panels(panels), m_area(area) {
    setObjectName(QLatin1String(area == PanelSpec::Area::View ? "viewSwitcher" : "drawerTabs"));
    setDrawBase(false);
    setExpanding(false);
    setUsesScrollButtons(area != PanelSpec::Area::View);
    setFocusPolicy(Qt::TabFocus);
    for (const auto signal : {&QTabBar::currentChanged, &QTabBar::tabBarClicked})  // a click on the shown view keeps it
        connect(this, signal, this, [this](int index) {
            if (!m_isRefreshing && index >= 0) emit chosen(m_listed.at(static_cast<std::size_t>(index))->id);
        });
}

void PanelTabs::refresh(const std::string& current) {
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    m_listed.clear();
    for (const PanelSpec& panel : m_panels)
        if (panel.area == m_area && panel.formOf.empty() && (!panel.isAvailable || panel.isAvailable()))
            m_listed.push_back(&panel);
    std::ranges::stable_sort(m_listed, {}, &PanelSpec::rank);
    const PanelSpec* shown = findBy(m_panels, current, &PanelSpec::id);
    while (count() > std::ssize(m_listed)) removeTab(count() - 1);
    for (int i = 0; i < std::ssize(m_listed); ++i) {
        const PanelSpec& panel = *m_listed[static_cast<std::size_t>(i)];
        if (i == count()) addTab(panel.title());
        else if (tabText(i) != panel.title()) setTabText(i, panel.title());
        if (panel.id == current || (shown && shown->formOf == panel.id)) setCurrentIndex(i);
    }
    // The context is spelled out, because Qt 6.8's lupdate misplaces this class after the enum in its header.
    const QString name = m_area == PanelSpec::Area::View ? QCoreApplication::translate("zab::PanelTabs", "Views")
                                                         : QCoreApplication::translate("zab::PanelTabs", "Panels");
    if (name != accessibleName()) setAccessibleName(name);
    emit relisted();
}

int PanelTabs::widthOfTabs(bool padded) const {
    ensurePolished();
    int sum = 0;
    for (int i = 0; i < count(); ++i) sum += (padded ? tabSizeHint(i) : minimumTabSizeHint(i)).width();
    return sum;
}

// The tabs of the views give up their padding before anything is cut.
QSize PanelTabs::minimumTabSizeHint(int index) const {
    if (m_area != PanelSpec::Area::View) return QTabBar::minimumTabSizeHint(index);
    const int em = fontInfo().pixelSize();
    return {fontMetrics().horizontalAdvance(tabText(index)) + em + 2, em * 12 / 5};
}

QSize PanelTabs::tabSizeHint(int index) const {
    if (m_area != PanelSpec::Area::View) return QTabBar::tabSizeHint(index);
    return minimumTabSizeHint(index) + QSize(fontInfo().pixelSize() * 3 / 2, 0);
}

}  // namespace zab
