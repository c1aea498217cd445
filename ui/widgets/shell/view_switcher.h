// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs of the views, or a drop-down list of them where the tabs are unwanted or have no room.
#pragma once

#include <QWidget>

namespace zab {

class FrameButton;
class PanelTabs;

class ViewSwitcher : public QWidget {
public:
    /// Becomes the parent of `tabs`. The list begins with `automatic`.
    ViewSwitcher(PanelTabs* tabs, QAction& automatic);
    /// Shows the list even where the tabs have room.
    void setFolded(bool isFolded);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;

private:
    void arrange();

    PanelTabs* m_tabs;
    FrameButton* m_list;
    bool m_isFolded = false;
};

}  // namespace zab
