// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a QCustomPlot over the room that the All view leaves for its chart.
#include "ui/views/all/all_view.h"
#include "ui/widgets/controls/run_plot.h"
#include "ui/widgets/stage/stage_private.h"

#include <qcustomplot.h>

namespace zab {

// The chart moves by only half a pixel per frame, so it is plotted less often than the view is painted.
void StageView::Private::showChartSoon() {
    constexpr int kWhilePlayingMs = 80;
    if (!view || !options.hasChartWidget || std::ranges::count(kinds, ViewKind::All) == 0) {
        if (chart) chart->hide();
    } else if (!view->playing || !chart || chart->isHidden()) {
        chartTimer.start(0);
    } else if (!chartTimer.isActive()) {
        chartTimer.start(kWhilePlayingMs);
    }
}

void StageView::Private::showChart() {
    if (q->window()->isMinimized()) return;  // Qt stops painting widgets then, but a plot paints into its own buffer.
    build(Built::Picture);
    const ShapeGroup* room = options.hasChartWidget ? chartIn(scene) : nullptr;
    if (!room) {
        if (chart) chart->hide();
        return;
    }
    if (!chart) {
        chart = newRunPlot(q);
        chart->setObjectName(QStringLiteral("allChart"));
        chart->setAttribute(Qt::WA_TransparentForMouseEvents);
        chart->setAttribute(Qt::WA_OpaquePaintEvent, false);  // FramePainter is fastest if nothing is clipped
        chart->setFocusPolicy(Qt::NoFocus);
        chart->lower();
    }
    chart->setGeometry(room->bounds.toRect());
    chart->show();
    showRunChart(*chart, shownChartOf(*view, trace, options), theme, scene.scale * 16);
}

}  // namespace zab
