// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/plot_panel.h"

#include "engine/simulator/lab/cluster_view.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/event_text.h"
#include "ui/views/timeline/pointing.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/plot_style.h"
#include "ui/widgets/controls/pointer_watch.h"
#include "ui/widgets/controls/run_plot.h"

#include <QHBoxLayout>
#include <QLabel>
#include <qcustomplot.h>

#include <algorithm>

namespace zab {
namespace {

constexpr int kReplotMs = 100;
constexpr int kMostPoints = 20000;
constexpr double kShownSeconds = 10;   ///< virtual
constexpr Ink kLines[] = {Ink::Following, Ink::Leading, Ink::Looking, Ink::Down, Ink::Sync, Ink::Observing, Ink::Text, Ink::TextSoft, Ink::Accent};
constexpr Qt::PenStyle kStyles[] = {Qt::SolidLine, Qt::DashLine};

}  // namespace

PlotPanel::PlotPanel(const Workbench& bench, QWidget* parent) : Card(parent), m_bench(bench), m_soon(new QTimer(this)) {
    build();
    retranslate();
    applyTheme();
    m_soon->setSingleShot(true);
    m_soon->setInterval(kReplotMs);
    connect(m_soon, &QTimer::timeout, this, &PlotPanel::replot);
    connect(&m_bench.feed, &TraceFeed::traceCleared, this, &PlotPanel::clear);
    connect(&m_bench.feed, &TraceFeed::viewChanged, this, &PlotPanel::onView);
    connect(&m_bench.feed, &TraceFeed::sampled, this, [this](const std::vector<PlotSample>& samples) {
        clear();
        for (const PlotSample& sample : samples) take(sample);
        m_jumped = false;
    });
    connect(&m_bench.lens, &Lens::pointedChanged, this, &PlotPanel::replotSoon);
    connect(&m_bench.appearance, &Appearance::themeChanged, this, &PlotPanel::applyTheme);
}

PlotPanel::~PlotPanel() = default;

int PlotPanel::points(int plot) const {
    const QCustomPlot* p = m_cells[static_cast<std::size_t>(plot)].plot;
    return p->graphCount() ? p->graph(0)->dataCount() : 0;
}

void PlotPanel::build() {
    auto* row = new QHBoxLayout;
    row->setSpacing(16);
    for (Cell& cell : m_cells) {
        auto* side = new QVBoxLayout;
        side->setSpacing(2);
        cell.name = new QLabel;
        cell.name->setObjectName(QStringLiteral("soft"));
        cell.value = new QLabel;
        cell.plot = newRunPlot();
        cell.plot->setMinimumSize(90, 44);
        cell.plot->setSelectionTolerance(0);
        cell.plot->axisRect()->setAutoMargins(QCP::MarginSides(QCP::msLeft) | QCP::msBottom);
        cell.pointed = new QCPItemStraightLine(cell.plot);
        new PointerWatch(*cell.plot, m_bench.lens, [this, axis = cell.plot->xAxis](QPoint point) {
            const EventId event = eventsUpTo(m_bench.feed.trace(), usec(qRound64(axis->pixelToCoord(point.x()) * 1e6))) - 1;
            return m_bench.feed.trace().has(event) ? Selection::ofEvent(event) : Selection();
        });
        side->addWidget(cell.name);
        side->addWidget(cell.value);
        side->addWidget(cell.plot, 1);
        row->addLayout(side, 1);
    }
    column()->addLayout(row, 1);
    for (int plot = 0; plot < Lag; ++plot) addLine(static_cast<Plot>(plot));
}

void PlotPanel::addLine(Plot plot) {
    // A value stays until the next sample: a slope between two of them would show what never was.
    m_cells[plot].plot->addGraph()->setLineStyle(QCPGraph::lsStepLeft);
}

void PlotPanel::setLines(int servers) {
    QCustomPlot* plot = m_cells[Lag].plot;
    if (plot->graphCount() == servers) return;
    plot->clearGraphs();
    for (int s = 0; s < servers; ++s) addLine(Lag);
    applyTheme();
}

void PlotPanel::applyTheme() {
    const Theme& theme = m_bench.appearance.theme();
    for (Cell& cell : m_cells) {
        cell.value->setFont(theme.font(FontRole::Strong, 1.1));
        QCustomPlot* p = cell.plot;
        applyThemeTo(*p, theme);
        const int line = QFontMetrics(p->xAxis->tickLabelFont()).height();
        p->axisRect()->setMargins(QMargins(0, line + 2, line, 0));
        cell.pointed->setPen(QPen(theme.color(Ink::Text), 1, Qt::DashLine));
        for (int g = 0; g < p->graphCount(); ++g) {
            const Ink ink = &cell == &m_cells[Lag] ? kLines[static_cast<std::size_t>(g) % std::size(kLines)] : Ink::Following;
            // 1 px: anything wider costs twenty times as much here.
            p->graph(g)->setPen(QPen(theme.color(ink), 1, kStyles[(static_cast<std::size_t>(g) / std::size(kLines)) % 2]));
        }
    }
    replotSoon();
}

void PlotPanel::add(Plot plot, int line, double time, double value) {
    QCPGraph* graph = m_cells[plot].plot->graph(line);
    graph->addData(time, value);
    if (graph->dataCount() > kMostPoints) graph->data()->removeBefore(time - 2 * kShownSeconds);
}

void PlotPanel::take(const PlotSample& sample) {
    const double time = static_cast<double>(sample.time.us) / 1e6;
    setLines(static_cast<int>(sample.lag.size()));
    if (time < m_newest)   // stepped back: what comes later has not happened
        for (Cell& cell : m_cells)
            for (int g = 0; g < cell.plot->graphCount(); ++g) cell.plot->graph(g)->data()->removeAfter(time);
    m_newest = time;
    add(Queue, 0, time, static_cast<double>(sample.queuedPackets));
    add(Outstanding, 0, time, static_cast<double>(sample.outstandingProposals));
    const auto isOut = [&sample](const Outage& outage) { return sample.time > outage.from && sample.time < outage.to; };
    if (std::ranges::any_of(m_bench.feed.view()->commits.outages, isOut)) add(Latency, 0, time, qQNaN());
    else if (sample.commitLatency.us) add(Latency, 0, time, static_cast<double>(sample.commitLatency.us) / 1e3);
    for (std::size_t s = 0; s < sample.lag.size(); ++s) add(Lag, static_cast<int>(s), time, sample.lag[s] < 0 ? qQNaN() : static_cast<double>(sample.lag[s]));
}

void PlotPanel::onView() {
    const ClusterView& view = *m_bench.feed.view();
    if (m_newest < 0) m_step = 0;
    if (view.step < m_step || (!view.playing && view.step > m_step + 1)) m_jumped = true;
    m_step = view.step;
    take(view.sample);
    showValues();
    replotSoon();
}

void PlotPanel::replotSoon() {
    m_fresh = true;
    if (!m_soon->isActive()) m_soon->start();
}

void PlotPanel::showValues() {
    const PlotSample& sample = m_bench.feed.view()->sample;
    m_cells[Queue].value->setText(tr("%n packets", nullptr, static_cast<int>(sample.queuedPackets)));
    m_cells[Outstanding].value->setText(QString::number(sample.outstandingProposals));
    m_cells[Latency].value->setText(sample.commitLatency.us ? durationText(sample.commitLatency) : tr("no commit yet"));
    const auto worst = std::max_element(sample.lag.begin(), sample.lag.end());
    if (worst == sample.lag.end() || *worst <= 0) m_cells[Lag].value->setText(tr("none"));
    else m_cells[Lag].value->setText(tr("S%1: behind by %2").arg(m_bench.feed.myIds().of(ServerId{static_cast<std::int32_t>(worst - sample.lag.begin() + 1)})).arg(*worst));
}

void PlotPanel::replot() {
    if (!isVisible() || !m_fresh) return;
    m_fresh = false;
    if (m_jumped && !visibleRegion().isEmpty() && !m_bench.feed.waits() && !m_bench.feed.progress().broken) m_bench.client.post(SamplePlots{sec(qRound(kShownSeconds))});
    const Event* pointed = m_bench.feed.trace().find(m_bench.lens.pointed().event);
    const double seconds = pointed ? static_cast<double>(pointed->time.us) / 1e6 : 0;
    const ChartMarks marks = chartMarksOf(*m_bench.feed.view(), m_bench.feed.trace(), std::max(0.0, m_newest - kShownSeconds), std::max(m_newest, 0.05));
    for (Cell& cell : m_cells) {
        cell.pointed->setVisible(pointed != nullptr);
        cell.pointed->point1->setCoords(seconds, 0);
        cell.pointed->point2->setCoords(seconds, 1);
        QCustomPlot* p = cell.plot;
        double top = 1;
        for (int g = 0; g < p->graphCount(); ++g) {
            bool found = false;
            const QCPRange range = p->graph(g)->getValueRange(found, QCP::sdBoth, QCPRange(marks.from, marks.to));
            if (found) top = std::max(top, range.upper);
        }
        showChartMarks(*p, marks, chartTopFor(top * 1.05), p->width() > 14 * p->axisRect()->margins().top() ? 6 : 4, m_bench.appearance.theme());
        p->replot(QCustomPlot::rpQueuedReplot);
    }
}

void PlotPanel::clear() {
    for (Cell& cell : m_cells)
        for (int g = 0; g < cell.plot->graphCount(); ++g) cell.plot->graph(g)->data()->clear();
    m_newest = -1;
}

void PlotPanel::retranslate() {
    m_cells[Queue].name->setText(tr("queued packets"));
    m_cells[Outstanding].name->setText(tr("outstanding proposals"));
    m_cells[Latency].name->setText(tr("commit latency (ms)"));
    m_cells[Lag].name->setText(tr("zxid lag per server"));
    for (Cell& cell : m_cells) {
        cell.plot->setAccessibleName(cell.name->text());
        cell.plot->setToolTip(tr("Horizontal axis: virtual time in seconds"));
    }
    showValues();
}

/// From behind a tab it comes without a show event.
void PlotPanel::paintEvent(QPaintEvent* event) {
    Card::paintEvent(event);
    if (m_jumped && !m_bench.feed.progress().broken) replotSoon();
}

void PlotPanel::showEvent(QShowEvent* event) {
    Card::showEvent(event);
    m_fresh = true;
    replot();
}

}  // namespace zab
