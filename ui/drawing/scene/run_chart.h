// SPDX-License-Identifier: GPL-3.0-or-later
// A chart of a run over simulated time, as plain values. The All view draws it, and the plots share its marks.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"

#include <QColor>
#include <QCoreApplication>
#include <QPolygonF>

#include <functional>

namespace zab {

struct ChartText {
    Q_DECLARE_TR_FUNCTIONS(ChartText)
};

inline double chartSeconds(SimTime time) { return static_cast<double>(time.us) / 1e6; }

/// What happened between two times. All times here are in seconds.
struct ChartMarks {
    struct Fault {
        double time = 0;
        QString text;
        bool isRepair = false;
    };
    struct Gap {
        double from = 0, to = 0;
        QString text, length;
    };
    double from = 0, to = 0;
    std::vector<Fault> faults = {};  ///< the newest first
    std::vector<Gap> outages = {};   ///< likewise
};
ChartMarks chartMarksOf(const ClusterView& cluster, const Trace& trace, double from, double to);

struct ChartLabel {
    QString text;
    double left = 0, width = 0;
    bool isOfOutage = false;  ///< it is inside the plot, and the others are in a row above it
};
/// The labels that fit beside each other in a plot of that width, in the unit of `widthOf`. Newer ones win.
std::vector<ChartLabel> chartLabelsOf(const ChartMarks& marks, double width,
                                      const std::function<double(const QString&)>& widthOf);

/// The top of an axis that starts at 0. It is a round number, and its half is whole.
double chartTopFor(double highest);
/// "500", "20k".
QString chartValueText(double value);
/// Round times, at most `most`, with their labels.
std::vector<std::pair<double, QString>> chartTimeTicks(double from, double to, int most);

enum class ChartMeasure : std::uint8_t {
    Commits,  ///< in the second before
    Latency,  ///< their mean time from proposal to commit, in ms
};
/// In StageOptions::toggled, it chooses ChartMeasure::Latency.
inline constexpr const char* kLatencyToggle = "chart latency";
/// Likewise, it chooses the whole run.
inline constexpr const char* kWholeRunToggle = "chart of whole run";

struct RunChart {
    /// The room around the plot for the axes and the labels of faults, in em.
    static constexpr QMarginsF kMargins{2.9, 1.3, 1.6, 1.4};
    static constexpr int kTimeTicks = 5;

    ChartMarks marks;
    std::vector<QPolygonF> lines = {};  ///< several where there are times without a value
    double top = 0;
};
/// Of the last 20 seconds, or of the whole run.
RunChart runChartOf(const ClusterView& cluster, const Trace& trace, ChartMeasure measure, bool isWholeRun = false);
/// The band of an outage: some of `ink` on `surface`, and more of it on a dark one.
QColor outageColor(const QColor& surface, const QColor& ink);

}  // namespace zab
