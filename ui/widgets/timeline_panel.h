// SPDX-License-Identifier: GPL-3.0-or-later
// The time line with its chips: what the axis counts, and what is shown.
#pragma once

#include "ui/widgets/card.h"
#include "ui/widgets/workbench.h"

class QButtonGroup;
class QScrollBar;

namespace zab {

class ElidedLabel;
class TimelineView;

class TimelinePanel : public Card {
    Q_OBJECT

public:
    explicit TimelinePanel(const Workbench& bench, QWidget* parent = nullptr);

    TimelineView& view() { return *m_view; }

protected:
    void changeEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    void retranslate();
    void showState();

    TimelineView* m_view;
    QButtonGroup *m_measures, *m_kinds;  ///< by AxisMeasure, by Traffic
    ElidedLabel* m_summary;
    QScrollBar* m_lanes;
};

}  // namespace zab
