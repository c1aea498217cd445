// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspect/plot_panel.h"

#include "ui/bridge/lab_client.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/views/timeline/pointing.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/plot_style.h"
#include "ui/widgets/controls/pointer_watch.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/controls/run_plot.h"
#include "ui/words/text/event_text.h"

#include <qcustomplot.h>

namespace zab {
namespace {

SimTime plotTime(double seconds) { return usec(qRound64(seconds * 1e6)); }

/// Keeps the digits of `value` that are among the first three of `size`.
double roundedForPlot(double value, double size) {
    const double unit = std::pow(10, std::floor(std::log10(size)) - 2);
    return std::round(value / unit) * unit;
}

}  // namespace

PlotPanel::PlotPanel(const Workbench& bench, QWidget* parent)
    : Card(parent), m_bench(bench), m_note(new ElidedLabel), m_choice(new QComboBox), m_whole(new QCheckBox) {
    auto* page = new QWidget;
    auto *plots = new QHBoxLayout(page), *bar = new QHBoxLayout;
    plots->setContentsMargins({});
    for (Cell& cell : m_cells) plots->addWidget(buildCell(cell), 1);
    QCustomPlot& lag = *m_cells[Lag].plot;
    lag.plotLayout()->addElement(1, 0, lag.legend);
    lag.plotLayout()->setRowStretchFactor(1, 0.001);
    lag.plotLayout()->setRowSpacing(0);
    lag.legend->setRowSpacing(0);
    lag.legend->setVisible(true);
    lag.legend->setBorderPen(Qt::NoPen);
    lag.legend->setBrush(Qt::NoBrush);
    lag.legend->setMargins({});
    bar->addWidget(m_note, 1);
    for (int entry = 0; entry <= PlotCount; ++entry) m_choice->addItem({});
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &PlotPanel::showChoice);
    bar->addWidget(m_choice);
    bar->addWidget(m_whole);
    QScrollArea* area = scrollingArea(page);  // A phone stacks the plots, and has no room for all four.
    area->viewport()->setAutoFillBackground(false);
    page->setAutoFillBackground(false);
    column()->addWidget(area, 1);
    column()->addLayout(bar);
    m_soon.setSingleShot(true);
    m_soon.setInterval(100);  // Ten pictures a second are enough while the run plays.
    connect(&m_soon, &QTimer::timeout, this, [this] {
        m_isStale = visibleRegion().isEmpty();
        if (!m_isStale) m_samples.refine(plotTime(m_from), plotTime(m_from + span()));
        replot();
    });
    connect(m_whole, &QCheckBox::clicked, this, [this] {
        m_span = kUsualSeconds;
        showRange(m_now - span(), span());
    });
    connect(&m_bench.client, &LabClient::scriptChanged, this, [this] { m_span = kUsualSeconds; });
    connect(&m_bench.lens, &Lens::pointedChanged, this, &PlotPanel::replotSoon);
    connect(&m_bench.appearance, &Appearance::themeChanged, this, &PlotPanel::applyTheme);
    retranslate();
    applyTheme();
}

QWidget* PlotPanel::buildCell(Cell& cell) {
    QCustomPlot* plot = newRunPlot();
    cell = {new QWidget, new ElidedLabel, new ElidedLabel, plot, new QCPItemStraightLine(plot)};
    cell.name->setObjectName(QStringLiteral("soft"));
    cell.value->setStyleSheet(QStringLiteral("font-weight: 600;"));
    plot->setMinimumSize(90, 100);
    plot->setFocusPolicy(Qt::StrongFocus);
    plot->setPlottingHints(QCP::phCacheLabels);
    plot->setNotAntialiasedElements(QCP::AntialiasedElements(QCP::aePlottables) | QCP::aeLegendItems);
    plot->setInteractions(QCP::Interactions(QCP::iRangeDrag) | QCP::iRangeZoom);
    plot->axisRect()->setRangeDrag(Qt::Horizontal);
    plot->axisRect()->setRangeZoom(Qt::Horizontal);
    plot->axisRect()->setRangeZoomFactor(1 / 1.5);
    plot->axisRect()->setAutoMargins(QCP::msBottom);  // Another left margin would move the time under the pointer.
    plot->installEventFilter(this);
    connect(plot->xAxis, qOverload<const QCPRange&>(&QCPAxis::rangeChanged), this, [this, plot](QCPRange range) {
        if (range != QCPRange(m_from, m_from + span())) showRange(range.lower, range.size(), plot);
    });
    const auto timeAt = [plot](QPointF point) { return plot->xAxis->pixelToCoord(point.x()); };
    connect(plot, &QCustomPlot::mouseWheel, this, [=, this](QWheelEvent* e) { m_cursor = timeAt(e->position()); });
    connect(plot, &QCustomPlot::mousePress, this, [this](QMouseEvent* event) { m_pressedAt = event->pos(); });
    connect(plot, &QCustomPlot::mouseMove, this, [this, timeAt](QMouseEvent* event) {
        if (event->buttons() == Qt::NoButton) pointAt(timeAt(event->pos()));
    });
    connect(plot, &QCustomPlot::mouseRelease, this, [this, timeAt](QMouseEvent* e) {
        pointAt(timeAt(e->pos()), e->button() == Qt::LeftButton && (e->pos() - m_pressedAt).manhattanLength() <= 3);
    });
    connect(plot, &QCustomPlot::mouseDoubleClick, this, [this, entry = static_cast<int>(&cell - m_cells.data()) + 1] {
        m_choice->setCurrentIndex(chosenPlot() ? 0 : entry);
    });
    new PointerWatch(*plot, m_bench.lens, [this, timeAt](QPoint point) {
        const EventId event = eventsUpTo(m_bench.feed.trace(), plotTime(timeAt(point))) - 1;
        return m_bench.feed.trace().has(event) ? Selection::ofEvent(event) : Selection();
    });
    auto* layout = new QVBoxLayout(cell.box);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    for (QLabel* label : {cell.name, cell.value}) layout->addWidget(label);
    layout->addWidget(plot, 1);
    return cell.box;
}

std::optional<int> PlotPanel::chosenPlot() const {
    return m_choice->currentIndex() > 0 ? std::optional(m_choice->currentIndex() - 1) : std::nullopt;
}

void PlotPanel::showChoice() {
    for (int i = 0; i < PlotCount; ++i) m_cells[i].box->setVisible(chosenPlot().value_or(i) == i);
    applyTheme();
    emit choiceChanged(chosenPlot().has_value());
}

void PlotPanel::retranslate() {
    m_cells[Queue].name->setText(tr("Packets in the leader's queues"));
    m_cells[Outstanding].name->setText(tr("Proposals not yet committed"));
    m_cells[Latency].name->setText(tr("Time from proposal to commit (ms)"));
    m_cells[Lag].name->setText(tr("Commits that a server has not applied"));
    for (Cell& cell : m_cells) cell.plot->setAccessibleName(cell.name->text());
    m_choice->setAccessibleName(tr("Shown plots"));
    m_choice->setToolTip(tr("A single plot fills the window. You can also double-click it."));
    const std::array entries{tr("All plots"), tr("Only packets"), tr("Only proposals"), tr("Only latency"),
                             tr("Only lag")};
    for (int entry = 0; entry <= PlotCount; ++entry)
        m_choice->setItemText(entry, entries.at(static_cast<std::size_t>(entry)));
    m_whole->setText(tr("Whole run"));
    replotSoon();
}

void PlotPanel::applyTheme() {
    const Theme& theme = m_bench.appearance.theme();
    for (Cell& cell : m_cells) {
        applyThemeTo(*cell.plot, theme);
        if (chosenPlot())
            for (QCPAxis* axis : {cell.plot->xAxis, cell.plot->yAxis})
                axis->setTickLabelFont(projectorFont(theme, *this));
        const int line = QFontMetrics(cell.plot->xAxis->tickLabelFont()).height();
        cell.plot->axisRect()->setMargins(QMargins(line * 2 + 6, line + 4, line, 0));
        cell.plot->legend->setIconSize(chosenPlot() ? 2 * line : 14, 8);
        cell.plot->legend->setFont(cell.plot->xAxis->tickLabelFont());
        cell.plot->clearGraphs();  // They come back in the new colors.
        cell.cursor->setPen(QPen(theme.color(Ink::Text), 1, Qt::DashLine));
    }
    replotSoon();
}

/// The range moves along with the present, but Play does not take it away from a part that the user has panned to.
void PlotPanel::followRun() {
    const double before = std::exchange(m_now, chartSeconds(m_bench.feed.view()->now));
    if (m_now != before && !underMouse()) m_cursor.reset();
    const bool isPlay = std::exchange(m_wasPlaying, m_bench.feed.view()->playing) || m_wasPlaying;
    if (m_now != before && (!isPlay || (before >= m_from && before <= m_from + span() * 1.001)))
        m_from = m_now < m_from ? m_now - span() / 2 : std::max(m_from, m_now - span());
    m_from = std::clamp(m_from, 0.0, end() - span());
    replotSoon();
}

void PlotPanel::showRange(double from, double seconds, const QCustomPlot* moved) {
    if (std::abs(seconds / span() - 1) > 0.001) {
        m_whole->setChecked(seconds >= end());
        m_span = std::max(seconds, kLeastSeconds);
    }
    m_from = std::clamp(from - (std::max(seconds, kLeastSeconds) - seconds) / 2, 0.0, end() - span());
    replot(moved);
    m_soon.start();  // The details are replayed once the range rests.
}

void PlotPanel::pointAt(std::optional<double> time, bool goesThere) {
    m_cursor = time ? std::clamp(roundedForPlot(*time, span() / 2), m_from, m_from + span()) : time;
    replot();
    if (m_cursor && goesThere) m_bench.client.ask(SeekToTime{plotTime(*m_cursor)});
}

/// The keys are those of the timeline. Left and Right still move the run.
std::function<void()> PlotPanel::actionOf(QKeyCombination key) {
    const double length = span(), at = std::clamp(m_cursor.value_or(m_now), m_from, m_from + length);
    switch (key.toCombined() & ~(int{Qt::SHIFT} | int{Qt::KeypadModifier})) {
        case int{Qt::CTRL} + Qt::Key_Up: return [=, this] { showRange((m_from + at) / 2, length / 2); };
        case int{Qt::CTRL} + Qt::Key_Down: return [=, this] { showRange(2 * m_from - at, length * 2); };
        case int{Qt::CTRL} + Qt::Key_Left: return [=, this] { showRange(m_from - length / 4, length); };
        case int{Qt::CTRL} + Qt::Key_Right: return [=, this] { showRange(m_from + length / 4, length); };
        case Qt::Key_Up: return [=, this] { pointAt(at - length / 50); };
        case Qt::Key_Down: return [=, this] { pointAt(at + length / 50); };
        case Qt::Key_0: return [this] { m_whole->click(); };
        case Qt::Key_Enter:
        case Qt::Key_Return: return m_cursor ? [=, this] { pointAt(at, true); } : std::function<void()>();
        default: return {};
    }
}

bool PlotPanel::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Leave || type == QEvent::FocusOut || type == QEvent::Show) pointAt({});
    if (type == QEvent::Resize || (type == QEvent::Paint && m_isStale)) replotSoon();  // A tab sends no show event.
    if (type != QEvent::ShortcutOverride && type != QEvent::KeyPress) return false;
    const std::function<void()> act = actionOf(static_cast<QKeyEvent*>(event)->keyCombination());
    if (act && type == QEvent::KeyPress) act();
    event->setAccepted(act != nullptr);
    return act != nullptr;
}

/// NaN where there is no value, which leaves a gap in the line.
double PlotPanel::valueOf(const PlotSample& sample, int plot, int line) const {
    std::int64_t count = plot == Queue ? sample.queuedPackets : sample.outstandingProposals;
    if (plot == Lag) count = line < std::ssize(sample.lag) ? sample.lag[line] : -1;
    if (plot != Latency) return count < 0 ? qQNaN() : static_cast<double>(count);
    const std::vector<Outage>& outages = m_samples.latestView().commits.outages;
    const auto outage = std::ranges::upper_bound(outages, sample.time, {}, &Outage::to);
    const bool isOut = outage != outages.end() && outage->from <= sample.time;
    return isOut || sample.commitLatency == SimTime() ? qQNaN() : chartSeconds(sample.commitLatency) * 1000;
}

/// Returns the top of an axis that holds them.
double PlotPanel::setLines(const std::vector<PlotSample>& samples, int plot) {
    const Theme& theme = m_bench.appearance.theme();
    QCustomPlot& widget = *m_cells[plot].plot;
    const int lines = plot == Lag ? static_cast<int>(m_samples.latestView().sample.lag.size()) : 1;
    if (widget.graphCount() > lines) widget.clearGraphs();
    while (widget.graphCount() < lines) {
        QCPGraph* graph = widget.addGraph();
        const QColor own = candidateColor(ServerId{widget.graphCount()}, theme.isDark());
        // A wide pen is far slower, so only a single plot gets one. Some servers' colors are close, so the dashes
        // differ.
        constexpr std::array kDashes{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};
        graph->setPen(QPen(plot == Lag ? own : theme.color(Ink::FollowingText), chosenPlot() ? 4 : 0,
                           kDashes.at(static_cast<std::size_t>(widget.graphCount() - 1) % kDashes.size())));
        graph->setLineStyle(QCPGraph::lsStepLeft);  // A slope between two samples would show what never was.
        graph->setAdaptiveSampling(false);          // It would close the gaps.
        widget.legend->itemWithPlottable(graph)->setTextColor(own);
    }
    double highest = 1;
    for (int line = 0; line < lines; ++line) {
        QVector<QCPGraphData> points;
        double last = qQNaN();
        for (const PlotSample& sample : samples) {
            const double value = valueOf(sample, plot, line);
            if (value != std::exchange(last, value)) points.append({chartSeconds(sample.time), value});
            highest = std::fmax(highest, value);
        }
        points.append({std::min(m_from + span(), chartSeconds(m_samples.latestView().now)), last});
        widget.graph(line)->data()->set(points, true);
    }
    return chartTopFor(highest * 1.05);
}

/// They are those at the pointer, at an event that is pointed at in another view, or else of the present.
void PlotPanel::showValues(const std::vector<PlotSample>& samples) {
    const Event* pointed = m_bench.feed.trace().find(m_bench.lens.pointed().event);
    double time = m_cursor.value_or(pointed ? chartSeconds(pointed->time) : m_now);
    const auto next = std::ranges::upper_bound(samples, plotTime(time), {}, &PlotSample::time);
    if (next == samples.begin() || time < m_from || time > m_from + span()) time = m_now;
    const PlotSample& sample = time == m_now ? m_bench.feed.view()->sample : next[-1];
    m_note->setText(
        tr("Values at %1 s since the run began. Scroll to zoom, drag to pan, or click to go to a point in the run.")
            .arg(roundedForPlot(time, std::min(span() / 2, 50.0)), 0, 'g', 10));
    QCustomPlot& lags = *m_cells[Lag].plot;
    QString worst = tr("none");
    for (int line = 0, most = 0; line < lags.graphCount(); ++line) {
        const QString name = actorText(ServerId{line + 1}, m_samples.latestTrace());
        const int lag = static_cast<int>(std::fmax(-1, valueOf(sample, Lag, line)));
        lags.graph(line)->setName(name + ": " + (lag < 0 ? QStringLiteral("–") : QString::number(lag)));
        if (lag > std::exchange(most, std::max(most, lag))) worst = tr("%1: behind by %2").arg(name).arg(lag);
    }
    lags.legend->setWrap(std::max(
        1, lags.width() / (QFontMetrics(lags.legend->font()).height() * 3 + lags.legend->iconSize().width() + 6)));
    lags.legend->setFillOrder(QCPLegend::foColumnsFirst);
    const double latency = valueOf(sample, Latency) / 1000;
    const std::array values{
        tr("%n packets", nullptr, static_cast<int>(sample.queuedPackets)), QString::number(sample.outstandingProposals),
        std::isnan(latency) ? tr("no commits") : durationText(plotTime(roundedForPlot(latency, latency))), worst};
    for (int i = 0; i < PlotCount; ++i) {
        m_cells[i].value->setText(sample.queuedPackets < 0 ? QStringLiteral("…") : values[i]);
        m_cells[i].cursor->point1->setCoords(time, 0);
        m_cells[i].cursor->point2->setCoords(time, 1);
    }
}

/// QCustomPlot itself replots the plot that the mouse has `moved`.
void PlotPanel::replot(const QCustomPlot* moved) {
    if (!isVisible()) return;
    const QCustomPlot& shown = *m_cells[chosenPlot().value_or(Queue)].plot;
    const SimTime pixel = plotTime(span() / shown.width()) + usec(1);
    const std::vector<PlotSample> samples = m_samples.samples(plotTime(m_from), plotTime(m_from + span()), pixel);
    const ChartMarks marks = chartMarksOf(m_samples.latestView(), m_samples.latestTrace(), m_from, m_from + span());
    const int ticks = shown.width() > 14 * shown.axisRect()->margins().top() ? 6 : 4;
    for (int i = 0; i < PlotCount; ++i)
        showChartMarks(*m_cells[i].plot, marks, setLines(samples, i), ticks, m_bench.appearance.theme());
    showValues(samples);
    for (Cell& cell : m_cells)
        if (cell.plot != moved && !cell.box->isHidden()) cell.plot->replot(QCustomPlot::rpQueuedRefresh);
}

}  // namespace zab
