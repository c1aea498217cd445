// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/view_switcher.h"

#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/panel_tabs.h"

#include <QEvent>
#include <QMenu>

namespace zab {

ViewSwitcher::ViewSwitcher(PanelTabs* tabs, QAction& automatic) : m_tabs(tabs), m_list(new FrameButton) {
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_tabs->setParent(this);
    m_list->setParent(this);
    m_list->setObjectName(QStringLiteral("viewList"));
    auto* menu = new QMenu(this);
    m_list->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu, &automatic] {
        menu->clear();
        menu->addAction(&automatic);
        menu->addSeparator();
        for (int i = 0; i < m_tabs->count(); ++i)
            menu->addAction(m_tabs->tabText(i), this, [this, i] { emit m_tabs->tabBarClicked(i); });
    });
    connect(m_tabs, &PanelTabs::relisted, this, [this] {
        m_list->setText(m_tabs->tabText(m_tabs->currentIndex()) + QStringLiteral(" ▾"));
        if (!m_tabs->isHidden()) return;
        updateGeometry();  // Hidden tabs do not report a new size.
        arrange();
    });
}

void ViewSwitcher::setFolded(bool isFolded) {
    if (std::exchange(m_isFolded, isFolded) == isFolded) return;
    updateGeometry();
    arrange();
}

QSize ViewSwitcher::sizeHint() const {
    if (m_isFolded) return m_list->minimumSizeHint();
    return {m_tabs->widthOfTabs(true), m_list->sizeHint().height()};
}

QSize ViewSwitcher::minimumSizeHint() const { return m_list->minimumSizeHint(); }

bool ViewSwitcher::event(QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::LayoutRequest || type == QEvent::Show) updateGeometry();
    if (type == QEvent::LayoutRequest || type == QEvent::Show || type == QEvent::Resize) arrange();
    return QWidget::event(event);
}

void ViewSwitcher::arrange() {
    const bool fits = !m_isFolded && m_tabs->widthOfTabs(false) <= width();
    const int listWidth = std::min(width(), m_list->sizeHint().width());
    m_tabs->setGeometry(rect());
    m_list->setGeometry(width() - listWidth, 0, listWidth, height());
    m_tabs->setVisible(fits);
    m_list->setVisible(!fits);
}

}  // namespace zab
