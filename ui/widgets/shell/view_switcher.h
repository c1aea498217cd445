// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs of the views, or a drop-down list of them where the tabs have no room.
#pragma once

#include <QWidget>

namespace zab {

class FrameButton;
class PanelTabs;

class ViewSwitcher : public QWidget {
public:
    /// Becomes the parent of `tabs`.
    explicit ViewSwitcher(PanelTabs* tabs);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;

private:
    void arrange();

    PanelTabs* m_tabs;
    FrameButton* m_list;
};

}  // namespace zab
