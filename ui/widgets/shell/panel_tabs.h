// SPDX-License-Identifier: GPL-3.0-or-later
// The views or the panels of a drawer, and the tabs that choose among them.
#pragma once

#include "ui/widgets/shell/action_spec.h"

#include <QTabBar>

#include <deque>

namespace zab {

struct PanelSpec {
    enum class Area : std::uint8_t {
        View,
        Side,
        Bottom,
    };
    std::string id;  ///< also its name after --panel, and in a document
    Text title;
    Area area = Area::Bottom;
    int rank = 0;
    std::string keys = {};
    Predicate isAvailable = {};  ///< default: always
    QWidget* widget = nullptr;
    std::string formOf = {};  ///< It is another form of the panel with this id, and shares its tab.
    Text tip = {};
};

using Panels = std::deque<PanelSpec>;

class PanelTabs : public QTabBar {
    Q_OBJECT
public:
    PanelTabs(const Panels& panels, PanelSpec::Area area);

    /// Lists the available panels of its area.
    void refresh(const std::string& current);
    int widthOfTabs(bool padded) const;

signals:
    void relisted();
    void chosen(const std::string& id);

protected:
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override;

private:
    const Panels& m_panels;
    PanelSpec::Area m_area;
    std::vector<const PanelSpec*> m_listed;
    bool m_isRefreshing = false;
};

}  // namespace zab
