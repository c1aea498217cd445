// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/scrubber.h"

#include "engine/core/base/event_traits.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace zab {
namespace {

constexpr std::size_t kMaxMoments = 40;

std::optional<Ink> inkOfMoment(EventKind kind) {
    if (!hasTrait(kind, trait::OnScrubber)) return std::nullopt;
    switch (kind) {
        case EventKind::Command: return Ink::Following;
        case EventKind::LeaderEstablished: return Ink::Leading;
        case EventKind::QuorumLost: return Ink::Looking;
        default: return Ink::Down;
    }
}

}  // namespace

Scrubber::Scrubber(Shell& shell) : QSlider(Qt::Horizontal), m_shell(shell) {
    setFocusPolicy(Qt::TabFocus);
    setSingleStep(kPerStop);
    setPageStep(kPerStop);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setCursor(Qt::PointingHandCursor);
    connect(&shell, &Shell::refreshed, this, &Scrubber::followRun);
    connect(this, &QSlider::valueChanged, this, &Scrubber::seek);
    connect(this, &QSlider::actionTriggered, this, [this](int action) {  // keys go from stop to stop
        if (action == SliderSingleStepAdd) setSliderPosition(sliderPosition() / kPerStop * kPerStop);
        if (action == SliderSingleStepSub) setSliderPosition((sliderPosition() + kPerStop - 1) / kPerStop * kPerStop);
    });
}

bool Scrubber::isByCaptions() const { return m_shell.mode.state().followsLesson; }

void Scrubber::followRun() {
    const Progress& progress = m_shell.progress();
    if (m_shell.isOpening() || (progress.can.hasScript && !progress.branch.script)) return;
    const std::vector<Stop> before = m_stops;
    const bool isAnotherScript = std::exchange(m_script, progress.branch.script.get()) != progress.branch.script.get();
    if (std::exchange(m_branch, progress.branch.id) != progress.branch.id || isAnotherScript || !m_script)
        m_stops.clear();
    if (isByCaptions()) listCaptions();
    else listMoments();
    if (m_stops != before) update();
    if (m_wanted && !m_shell.bench.feed.waits()) seek(std::exchange(m_wanted, std::nullopt).value_or(0));

    const QSignalBlocker notByUser(this);
    setMaximum((static_cast<int>(m_stops.size()) - 1) * kPerStop);
    if (!isSliderDown() && !m_shell.bench.feed.waits())
        setValue(isByCaptions() ? progress.beat * kPerStop : valueAt(m_shell.bench.feed.view()->now));
    const QString name = isByCaptions() ? tr("Position in the lesson") : tr("Position in the run");
    if (name != accessibleName()) setAccessibleName(name);
    const auto next = std::ranges::find_if(m_stops, [](const Stop& stop) { return !stop.ahead.isEmpty(); });
    const QString warning = next == m_stops.end() ? QString() : tr("Ahead: %1").arg(next->ahead);
    if (warning != accessibleDescription()) setAccessibleDescription(warning);
}

void Scrubber::listCaptions() {
    m_stops.assign(1, {});
    for (const Statement& statement : m_shell.progress().branch.script->statements)
        if (const Say* caption = textOf(statement))
            m_stops.push_back({{}, caption->asks() ? Ink::Following : Ink::LineStrong});
}

// After a step back the trace no longer has the later moments, so those are kept from before.
void Scrubber::listMoments() {
    const Trace& trace = m_shell.bench.feed.trace();
    const SimTime now = m_shell.bench.feed.view()->now, end = std::max(now, m_shell.progress().branch.end);
    const SimTime start = m_shell.progress().attempt ? m_shell.progress().start.time : SimTime();  // after the setup
    std::vector<Stop> stops;
    const auto& moments = trace.moments();
    for (std::size_t i = moments.end();
         i > moments.first() && moments.end() - i < 10 * kMaxMoments && stops.size() < kMaxMoments; --i) {
        const Event& e = moments[i - 1];
        const std::optional<Ink> ink = inkOfMoment(e.kind);
        if (!ink || (e.id >= trace.size() && !trace.observedSince()) || e.time <= start) continue;
        if (stops.empty() || stops.back().time != e.time) stops.push_back({e.time, *ink, e.id});
    }
    stops.push_back({start});
    std::ranges::reverse(stops);
    for (const Stop& old : m_stops)
        if (old.event != kNoEvent && old.time > std::max(now, stops.back().time) && old.time <= end)
            stops.push_back({old.time, old.ink, old.event});
    if (stops.back().time < end || stops.size() == 1) stops.push_back({end});
    m_stops = std::move(stops);
    listActionsAhead();
}

void Scrubber::listActionsAhead() {
    const Progress& progress = m_shell.progress();
    if (!progress.actions) return;
    const auto isPast = [step = m_shell.bench.feed.view()->step](const TakenAction& a) { return a.last.step < step; };
    auto action = std::ranges::partition_point(*progress.actions, isPast);
    for (std::size_t listed = 0; action != progress.actions->end() && listed < kMaxMoments; ++action, ++listed) {
        auto stop = std::ranges::lower_bound(m_stops, action->last.time, {}, &Stop::time);
        if (stop == m_stops.end() || stop->time != action->last.time) stop = m_stops.insert(stop, {action->last.time});
        if (stop->ahead.isEmpty()) stop->ahead = actionWords(action->last.command, action->last.line, progress.myIds);
    }
}

int Scrubber::valueAt(SimTime time) const {
    const auto after = std::ranges::upper_bound(m_stops, time, {}, &Stop::time);
    if (after == m_stops.begin()) return 0;
    if (!(after - 1)->ahead.isEmpty())  // it is due at this very time, but has not happened yet
        return std::max(0, static_cast<int>(after - 1 - m_stops.begin()) * kPerStop - kPerStop / 5);
    if (after == m_stops.end()) return maximum();
    const SimTime from = (after - 1)->time;
    return static_cast<int>((after - 1 - m_stops.begin()) * kPerStop +
                            (time - from).us * kPerStop / (after->time - from).us);
}

void Scrubber::seek(int value) {
    if (m_stops.empty()) return;
    if (m_shell.bench.feed.waits()) {
        m_wanted = value;
        return;
    }
    const auto index = static_cast<std::size_t>(std::clamp(value, 0, maximum()) / kPerStop);
    if (isByCaptions()) return m_shell.bench.client.ask(SeekToCaption{static_cast<int>(index)});
    if (value <= 0 && m_shell.progress().attempt)
        return m_shell.bench.client.ask(SeekToPlace{m_shell.progress().start});
    const SimTime from = m_stops.at(index).time, to = m_stops.at(std::min(index + 1, m_stops.size() - 1)).time;
    m_shell.bench.client.ask(SeekToTime{from + usec((to - from).us * (value % kPerStop) / kPerStop)});
}

double Scrubber::xOf(int value) const {
    const double margin = height() / 3.0;
    return margin + (width() - 2 * margin) * value / std::max(1, maximum());
}

int Scrubber::valueAtX(double x) const {
    constexpr double kSnapPixels = 8;
    const int value =
        std::clamp(qRound((x - xOf(0)) / (xOf(std::max(1, maximum())) - xOf(0)) * maximum()), 0, maximum());
    const int stop = (value + kPerStop / 2) / kPerStop * kPerStop;
    return isByCaptions() || std::abs(xOf(stop) - x) <= kSnapPixels ? stop : value;
}

void Scrubber::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    setSliderDown(true);
    mouseMoveEvent(event);
}

void Scrubber::mouseMoveEvent(QMouseEvent* event) {
    if (isSliderDown()) setValue(valueAtX(event->position().x()));
}

void Scrubber::mouseReleaseEvent(QMouseEvent*) { setSliderDown(false); }

bool Scrubber::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || m_stops.empty()) return QSlider::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int value = valueAtX(help->x()), index = value / kPerStop;
    const Trace& trace = m_shell.bench.feed.trace();
    const Stop& stop = m_stops.at(static_cast<std::size_t>(index));
    QString tip = value % kPerStop == 0
                      ? timeText(stop.time, m_shell.bench.feed.trace())
                      : tr("Now: %1").arg(timeText(m_shell.bench.feed.view()->now, m_shell.bench.feed.trace()));
    if (value % kPerStop == 0 && trace.has(stop.event))
        tip += QLatin1Char('\n') + Narrator(trace).sentence(trace.at(stop.event), Voice::Headline);
    if (value % kPerStop == 0 && !stop.ahead.isEmpty()) tip += QLatin1Char('\n') + tr("Ahead: %1").arg(stop.ahead);
    if (isByCaptions()) tip = tr("Step %1 of %2").arg(index).arg(m_stops.size() - 1);
    QToolTip::showText(help->globalPos(), tip, this);
    return true;
}

// Each is a diamond. The next one is also named, beside it or else before the handle.
void Scrubber::paintActionsAhead(QPainter& painter) const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const double y = height() / 2.0, radius = height() / 4.0;
    painter.setPen(QPen(theme.color(Ink::Text), 1.5));
    painter.setBrush(theme.color(Ink::Highlight));
    int next = -1;
    for (int i = static_cast<int>(m_stops.size()) - 1; i >= 0; --i) {
        if (m_stops[static_cast<std::size_t>(i)].ahead.isEmpty()) continue;
        next = i;
        const double x = xOf(i * kPerStop);
        painter.drawPolygon(QPolygonF({{x - radius, y}, {x, y - radius}, {x + radius, y}, {x, y + radius}}));
    }
    if (next < 0) return;
    const double left = xOf(value()) - 2 * radius, right = xOf(next * kPerStop) + 1.5 * radius;
    const double room = std::min(std::max(left, width() - right), width() / 2.0) - 2 * radius - 2;
    const QString whole = tr("Ahead: %1").arg(m_stops[static_cast<std::size_t>(next)].ahead);
    if (room < 3 * height()) return;
    const QString text = fontMetrics().elidedText(whole, Qt::ElideRight, static_cast<int>(room));
    const double wide = fontMetrics().horizontalAdvance(text) + 2 * radius;
    const QRectF label(right + wide < width() ? right : left - wide, y - 1.4 * radius, wide, 2.8 * radius);
    painter.drawRoundedRect(label, radius, radius);
    painter.drawText(label, Qt::AlignCenter, text);
}

void Scrubber::paintEvent(QPaintEvent*) {
    const Theme& theme = m_shell.bench.appearance.theme();
    const double y = height() / 2.0, unit = height() / 33.0;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const auto& [ink, to] : {std::pair(Ink::Track, std::max(1, maximum())), std::pair(Ink::Text, value())}) {
        painter.setPen(QPen(theme.color(ink), 5 * unit, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QPointF(xOf(0), y), QPointF(xOf(to), y));
    }
    painter.setPen(QPen(theme.color(Ink::Surface), 1.5 * unit));
    const bool hasRoom = width() > std::ssize(m_stops) * 14 * unit;
    for (int i = 1; hasRoom && i < std::ssize(m_stops); ++i) {
        const Stop& stop = m_stops[static_cast<std::size_t>(i)];
        if (!isByCaptions() && stop.event == kNoEvent) continue;
        painter.setBrush(theme.color(stop.ink));
        painter.drawEllipse(QPointF(xOf(i * kPerStop), y), 6 * unit, 6 * unit);
    }
    paintActionsAhead(painter);
    painter.setPen(QPen(theme.color(Ink::Text), 2 * unit));
    painter.setBrush(theme.color(Ink::Surface));
    painter.drawEllipse(QPointF(xOf(value()), y), 9 * unit, 9 * unit);
}

}  // namespace zab
