// SPDX-License-Identifier: GPL-3.0-or-later
// Live plots over virtual time: queued packets, outstanding proposals, commit latency, how far each server lags.
#pragma once

#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QTimer>

#include <array>

class QCPItemStraightLine;
class QCustomPlot;
class QLabel;

namespace zab {

struct PlotSample;

class PlotPanel : public Card {
    Q_OBJECT

public:
    explicit PlotPanel(const Workbench& bench, QWidget* parent = nullptr);
    ~PlotPanel() override;

    /// Points in the first line of a plot; for tests.
    int points(int plot) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    enum Plot { Queue, Outstanding, Latency, Lag, PlotCount };
    struct Cell {
        QLabel* name = nullptr;
        QLabel* value = nullptr;
        QCustomPlot* plot = nullptr;
        QCPItemStraightLine* pointed = nullptr;   ///< the time of what is under the pointer, here or elsewhere
    };
    void build();
    void retranslate() final;
    void applyTheme();
    void onView();
    void take(const PlotSample& sample);
    void add(Plot plot, int line, double time, double value);
    void addLine(Plot plot);
    void setLines(int servers);
    void showValues();
    void clear();
    void replotSoon();
    void replot();

    Workbench m_bench;
    std::array<Cell, PlotCount> m_cells;
    QTimer* m_soon;     ///< ten pictures a second are enough
    double m_newest = -1;
    std::int64_t m_step = 0;
    bool m_jumped = false;   ///< over steps that have no points yet
    bool m_fresh = false;
};

}  // namespace zab
