// SPDX-License-Identifier: GPL-3.0-or-later
// Four plots over one range of simulated time: queued packets, outstanding proposals, commit latency and each lag.
#pragma once

#include "ui/bridge/plot_feed.h"
#include "ui/widgets/controls/card.h"
#include "ui/widgets/shell/workbench.h"

#include <QCheckBox>

class QComboBox;
class QCPItemStraightLine;
class QCustomPlot;
class QLabel;

namespace zab {

class PlotPanel : public Card {
    Q_OBJECT

public:
    explicit PlotPanel(const Workbench& bench, QWidget* parent = nullptr);

    /// The plots show all that there is to know of their range.
    bool isSettled() const { return !m_isStale && !m_soon.isActive() && !m_samples.isRefining(); }

signals:
    void choiceChanged(bool showsOnePlot);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum Plot { Queue, Outstanding, Latency, Lag, PlotCount };
    struct Cell {
        QWidget* box = nullptr;
        QLabel *name = nullptr, *value = nullptr;
        QCustomPlot* plot = nullptr;
        QCPItemStraightLine* cursor = nullptr;
    };
    static constexpr double kUsualSeconds = 10, kLeastSeconds = 0.005;

    QWidget* buildCell(Cell& cell);
    /// Returns the plot that is shown alone, or nothing if all four are.
    std::optional<int> chosenPlot() const;
    void showChoice();
    void retranslate() final;
    void applyTheme();
    double end() const { return std::max(0.05, static_cast<double>(m_samples.latestView().now.us) / 1e6); }
    double span() const { return m_whole->isChecked() ? end() : std::min(m_span, end()); }
    void followRun();
    void showRange(double from, double seconds, const QCustomPlot* moved = nullptr);
    void pointAt(std::optional<double> time, bool goesThere = false);
    std::function<void()> actionOf(QKeyCombination key);
    double valueOf(const PlotSample& sample, int plot, int line = 0) const;
    double setLines(const std::vector<PlotSample>& samples, int plot);
    void showValues(const std::vector<PlotSample>& samples);
    void replotSoon() {
        if (!m_soon.isActive()) m_soon.start();
    }
    void replot(const QCustomPlot* moved = nullptr);

    Workbench m_bench;
    PlotFeed m_samples{m_bench.client, m_bench.feed, [this] { followRun(); }};
    std::array<Cell, PlotCount> m_cells;
    QLabel* m_note;
    QComboBox* m_choice;
    QCheckBox* m_whole;
    QTimer m_soon;
    double m_from = 0, m_span = kUsualSeconds, m_now = 0;  ///< in seconds
    std::optional<double> m_cursor;
    QPoint m_pressedAt;
    bool m_isStale = true, m_wasPlaying = false;
};

}  // namespace zab
