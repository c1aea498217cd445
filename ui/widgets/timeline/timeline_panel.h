// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline with its chips: what the axis counts, and what is shown.
#pragma once

#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

class QAbstractButton;
class QButtonGroup;
class QScrollBar;

namespace zab {

class ElidedLabel;
class TimelineView;

class TimelinePanel : public Card {
    Q_OBJECT

public:
    explicit TimelinePanel(const Workbench& bench);

    TimelineView& view() { return *m_view; }

protected:
    bool event(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    void retranslate() final;
    void showState();
    /// Moves chips that do not fit into a menu, so that the lanes keep their room and no label is cut off.
    void fitChips();
    void showHiddenChips(const QWidget& below);

    const Appearance& m_appearance;
    QWidget* m_row;
    QAbstractButton *m_more,
        *m_all;  ///< open that menu: at the end of the row; beside the lanes, where there is no row
    TimelineView* m_view;
    QButtonGroup *m_measures, *m_kinds;  ///< by AxisMeasure, by TrafficKind
    ElidedLabel* m_summary;
    QScrollBar* m_lanes;
    bool m_showsReal = false;
};

}  // namespace zab
