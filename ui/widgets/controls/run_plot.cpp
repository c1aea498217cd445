// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/run_plot.h"

#include <qcustomplot.h>

namespace zab {
namespace {

constexpr QLatin1String kOutageLayer("outages"), kFaultLayer("faults");

void showRunPlotAxes(QCustomPlot& plot, const ChartMarks& marks, double top, int timeTicks) {
    QMap<double, QString> times, values;
    for (const auto& [time, text] : chartTimeTicks(marks.from, marks.to, timeTicks)) times[time] = text;
    for (const double value : {0.0, top / 2, top}) values[value] = chartValueText(value);
    static_cast<QCPAxisTickerText&>(*plot.xAxis->ticker()).setTicks(times);
    static_cast<QCPAxisTickerText&>(*plot.yAxis->ticker()).setTicks(values);
    plot.xAxis->setRange(marks.from, marks.to);
    plot.yAxis->setRange(-top / 50, top * 1.02);  // a line at either end stays whole
    for (const auto phase : {QCPLayoutElement::upPreparation, QCPLayoutElement::upMargins, QCPLayoutElement::upLayout})
        plot.plotLayout()->update(phase);  // the labels need the plot's new width
}

void showRunPlotLabels(QCustomPlot& plot, const ChartMarks& marks, const Theme& theme, const QColor& band) {
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(QFontInfo(plot.xAxis->tickLabelFont()).pixelSize());
    const QFontMetricsF metrics(font);
    const auto widthOf = [&metrics](const QString& text) { return metrics.horizontalAdvance(text); };
    const double width = std::max(1, plot.axisRect()->width());
    for (const ChartLabel& label : chartLabelsOf(marks, width, widthOf)) {
        auto* text = new QCPItemText(&plot);
        text->setLayer(kFaultLayer);
        text->setClipToAxisRect(false);
        text->position->setType(QCPItemPosition::ptAxisRectRatio);
        text->position->setCoords(label.left / width, label.isOfOutage ? 0.06 : -0.02);
        text->setPositionAlignment(Qt::AlignLeft | (label.isOfOutage ? Qt::AlignTop : Qt::AlignBottom));
        text->setText(label.text);
        text->setFont(font);
        text->setColor(theme.color(Ink::Text));
        if (label.isOfOutage) text->setBrush(band);
    }
}

}  // namespace

QCustomPlot* newRunPlot() {
    auto* plot = new QCustomPlot;
    plot->setPlottingHint(QCP::phFastPolylines, true);
    plot->layer(QStringLiteral("overlay"))->setMode(QCPLayer::lmLogical);  // one buffer to copy instead of two
    plot->addLayer(kOutageLayer, plot->layer(QStringLiteral("grid")));
    plot->addLayer(kFaultLayer, plot->layer(QStringLiteral("axes")));
    plot->axisRect()->setMinimumSize(1, 1);
    for (QCPAxis* axis : {plot->xAxis, plot->yAxis}) {
        axis->setTicker(QSharedPointer<QCPAxisTickerText>::create());
        axis->setTickLength(0);
        axis->grid()->setVisible(false);
    }
    return plot;
}

void showChartMarks(QCustomPlot& plot, const ChartMarks& marks, double top, int timeTicks, const Theme& theme) {
    showRunPlotAxes(plot, marks, top, timeTicks);
    for (int i = plot.itemCount() - 1; i >= 0; --i)
        if (const QString layer = plot.item(i)->layer()->name(); layer == kOutageLayer || layer == kFaultLayer)
            plot.removeItem(i);
    const QColor band = outageColor(theme.color(Ink::Surface), theme.color(Ink::Looking));
    for (const ChartMarks::Gap& outage : marks.outages) {
        auto* rect = new QCPItemRect(&plot);
        rect->setLayer(kOutageLayer);
        rect->setAntialiased(false);
        rect->topLeft->setCoords(outage.from, top);
        rect->bottomRight->setCoords(outage.to, 0);
        rect->setPen(Qt::NoPen);
        rect->setBrush(band);
    }
    for (const ChartMarks::Fault& fault : marks.faults) {
        auto* line = new QCPItemLine(&plot);
        line->setLayer(kFaultLayer);
        line->setAntialiased(false);
        line->setClipToAxisRect(false);
        line->start->setCoords(fault.time, 0);
        line->end->setCoords(fault.time, top);
        line->setPen(QPen(theme.color(fault.isRepair ? Ink::Leading : Ink::Down), 2));
    }
    showRunPlotLabels(plot, marks, theme, band);
}

}  // namespace zab
