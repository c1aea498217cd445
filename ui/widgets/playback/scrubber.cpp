// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/scrubber.h"

#include "engine/core/base/event_traits.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>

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

Scrubber::Scrubber(Shell& shell) : QSlider(Qt::Horizontal), m_shell(shell), m_stretches(shell) {
    setFocusPolicy(Qt::TabFocus);
    setSingleStep(kPerStop);
    setPageStep(kPerStop);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setCursor(Qt::PointingHandCursor);
    setContextMenuPolicy(Qt::CustomContextMenu);
    connect(this, &QWidget::customContextMenuRequested, this,
            [this](QPoint at) { m_shell.actions.menu("bookmarks").popup(mapToGlobal(at)); });
    connect(&shell, &Shell::refreshed, this, &Scrubber::followRun);
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] { m_stretches.forgetView(); });
    connect(this, &QSlider::valueChanged, this, &Scrubber::seek);
    connect(this, &QSlider::actionTriggered, this, [this](int action) {  // keys go from stop to stop
        if (action == SliderSingleStepAdd) setSliderPosition(sliderPosition() / kPerStop * kPerStop);
        if (action == SliderSingleStepSub) setSliderPosition((sliderPosition() + kPerStop - 1) / kPerStop * kPerStop);
    });
}

bool Scrubber::isByCaptions() const { return m_shell.mode.state().followsLesson; }

void Scrubber::followRun() {
    if (m_shell.isOpening()) return;
    m_shell.mode.set(&WindowState::neededView, std::string(viewName(m_stretches.followView())));
    const Progress& progress = m_shell.progress();
    if (progress.can.hasScript && !progress.branch.script) return;
    const std::vector<Stop> before = m_stops;
    if (std::exchange(m_branch, progress.branch.id) != progress.branch.id || m_stretches.empty()) m_stops.clear();
    if (isByCaptions() || !progress.can.hasScript) m_stretches.clear();
    if (isByCaptions()) listCaptions();
    else if (progress.can.hasScript) listExperiments();
    else listMoments();
    if (m_stops != before || !m_stretches.empty()) update();
    if (m_wanted && !m_shell.bench.feed.waits()) seek(std::exchange(m_wanted, std::nullopt).value_or(0));

    const QSignalBlocker notByUser(this);
    setMaximum((static_cast<int>(m_stops.size()) - 1) * kPerStop);
    if (!isSliderDown() && !m_shell.bench.feed.waits()) setValue(presentValue());
    if (progress.playing && underMouse()) QToolTip::hideText();  // It would cover the caption.
    describe();
}

void Scrubber::describe() {
    const QString name = isByCaptions() ? tr("Position in the lesson") : tr("Position in the run");
    if (name != accessibleName()) setAccessibleName(name);
    QStringList lines;
    if (!m_stretches.empty() && m_stretches.present().number > 0)
        lines << m_stretches.description(m_stretches.present());
    if (const QString warning = warningOfNextAction(); !warning.isEmpty()) lines << warning;
    if (const QString text = lines.join(QLatin1Char('\n')); text != accessibleDescription())
        setAccessibleDescription(text);
}

/// Returns a warning if continuing the run would repeat one of the user's actions.
QString Scrubber::warningOfNextAction() const {
    const Progress& progress = m_shell.progress();
    if (!progress.actions || m_stretches.empty()) return {};
    const auto isPast = [step = m_shell.bench.feed.view()->step](const TakenAction& a) { return a.last.step < step; };
    const auto next = std::ranges::partition_point(*progress.actions, isPast);
    if (next == progress.actions->end()) return {};
    return tr("Ahead: %1").arg(actionWords(next->last.command, next->last.line, progress.myIds));
}

void Scrubber::listCaptions() {
    m_stops.assign(1, {});
    for (const Statement& statement : m_shell.progress().branch.script->statements)
        if (const Say* caption = textOf(statement))
            m_stops.push_back({{}, caption->asks() ? Ink::Following : Ink::LineStrong});
}

void Scrubber::listMoments() {
    const SimTime end = std::max(m_shell.bench.feed.view()->now, m_shell.progress().branch.end);
    const auto& moments = m_shell.bench.feed.trace().moments();
    m_stops.clear();
    for (std::size_t i = moments.end();
         i > moments.first() && moments.end() - i < 10 * kMaxMoments && m_stops.size() < kMaxMoments; --i) {
        const Event& e = moments[i - 1];
        const std::optional<Ink> ink = inkOfMoment(e.kind);
        if (!ink || e.time <= SimTime()) continue;
        if (m_stops.empty() || m_stops.back().at != e.time.us) m_stops.push_back({e.time.us, *ink, e.id});
    }
    m_stops.emplace_back();
    std::ranges::reverse(m_stops);
    if (m_stops.back().at < end.us || m_stops.size() == 1) m_stops.push_back({end.us});
}

// The handle moves by events, so that an election is not lost beside the timeout before it.
void Scrubber::listExperiments() {
    if (isSliderDown() && !m_stops.empty()) return;  // Nothing may move under the pointer.
    EventId end = m_shell.bench.feed.trace().known();
    // After a seek far back in a long run, the trace no longer holds the last events, so the old end is kept.
    if (!m_stops.empty() && m_shell.bench.feed.view()->now < m_shell.progress().branch.end &&
        m_end == m_shell.progress().branch.end)
        end = std::max(end, m_stops.back().at);
    m_end = m_shell.progress().branch.end;
    m_stretches.list();
    arrangeStretches();
    m_stops.clear();
    for (const Stretch& stretch : m_stretches.all())
        if (stretch.isOwn()) m_stops.push_back({stretch.span.first});
    m_stops.push_back({std::max(end, m_stops.back().at + 1)});
}

void Scrubber::arrangeStretches() {
    m_stretches.arrange(height() / 3.0, width() - height() / 3.0, QFontMetrics(labelFont()));
}

void Scrubber::resizeEvent(QResizeEvent*) { arrangeStretches(); }

int Scrubber::presentValue() const {
    if (isByCaptions()) return m_shell.progress().beat * kPerStop;
    return valueAt(m_stretches.empty() ? m_shell.bench.feed.view()->now.us : m_shell.bench.feed.trace().size());
}

int Scrubber::valueAt(std::int64_t at) const {
    const auto after = std::ranges::upper_bound(m_stops, at, {}, &Stop::at);
    if (after == m_stops.begin()) return 0;
    if (after == m_stops.end()) return maximum();
    const std::int64_t from = (after - 1)->at;
    return static_cast<int>((after - 1 - m_stops.begin()) * kPerStop + (at - from) * kPerStop / (after->at - from));
}

void Scrubber::seek(int value) {
    if (m_stops.empty()) return;
    if (m_shell.bench.feed.waits()) {
        m_wanted = value;
        return;
    }
    const auto index = static_cast<std::size_t>(std::clamp(value, 0, maximum()) / kPerStop);
    LabClient& client = m_shell.bench.client;
    if (isByCaptions()) return client.ask(SeekToCaption{static_cast<int>(index)});
    const std::int64_t from = m_stops.at(index).at, to = m_stops.at(std::min(index + 1, m_stops.size() - 1)).at;
    const std::int64_t at = from + (to - from) * (value % kPerStop) / kPerStop;
    if (m_stretches.empty()) client.ask(SeekToTime{usec(at)});
    else if (value >= maximum()) client.ask(SeekToTime{m_shell.progress().branch.end});
    else if (at <= 0 || (index == 0 && m_shell.progress().attempt)) m_stretches.goTo(m_stretches.own(0));
    else client.ask(SeekToEvent{at - 1});
}

double Scrubber::xOf(int value) const {
    const double margin = height() / 3.0;
    if (m_stretches.empty()) return margin + (width() - 2 * margin) * value / std::max(1, maximum());
    const Stretch& stretch = m_stretches.own(value / kPerStop);
    return std::lerp(stretch.left, stretch.right, static_cast<double>(value) / kPerStop - stretch.number);
}

int Scrubber::valueAtX(double x) const {
    constexpr double kSnapPixels = 8;
    if (x <= xOf(0)) return 0;
    if (x >= xOf(maximum())) return maximum();
    if (!m_stretches.empty()) {
        const Stretch& stretch = m_stretches.at(x);
        return qRound(kPerStop * (stretch.number + (x - stretch.left) / (stretch.right - stretch.left)));
    }
    const int value = qRound((x - xOf(0)) / (xOf(maximum()) - xOf(0)) * maximum());
    const int stop = (value + kPerStop / 2) / kPerStop * kPerStop;
    return isByCaptions() || std::abs(xOf(stop) - x) <= kSnapPixels ? stop : value;
}

void Scrubber::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    setSliderDown(true);
    if (!m_stretches.empty()) m_click = event->pos();
    mouseMoveEvent(event);
}

void Scrubber::mouseMoveEvent(QMouseEvent* event) {
    if (m_click && std::abs(event->pos().x() - m_click->x()) >= QApplication::startDragDistance()) m_click.reset();
    if (isSliderDown() && !m_click) setValue(valueAtX(event->position().x()));
}

void Scrubber::mouseReleaseEvent(QMouseEvent*) {
    setSliderDown(false);
    const std::optional<QPoint> click = std::exchange(m_click, std::nullopt);
    if (m_stretches.empty()) return;
    if (!click) return followRun();
    const Stretch& stretch = m_stretches.at(click->x());
    const double reach = std::min(height() / 4.0, (stretch.right - stretch.left) / 4);
    if (stretch.isOwn() && click->x() >= xOf(maximum()) - reach) seek(maximum());
    else m_stretches.goToAnswer(stretch);
}

void Scrubber::keyPressEvent(QKeyEvent* event) {
    const bool forward = event->key() == Qt::Key_Right || event->key() == Qt::Key_Up;
    const bool back = event->key() == Qt::Key_Left || event->key() == Qt::Key_Down;
    if (m_stretches.empty() || (!forward && !back)) return QSlider::keyPressEvent(event);
    if (!m_stretches.goToNeighbor(forward)) seek(forward ? maximum() : 0);
}

QString Scrubber::tipAt(int x) const {
    if (!m_stretches.empty()) {
        const Stretch& stretch = m_stretches.at(x);
        const QString warning = &stretch == &m_stretches.present() ? warningOfNextAction() : QString();
        return QString(m_stretches.description(stretch) + QLatin1Char('\n') + warning).trimmed();
    }
    const int value = valueAtX(x), index = value / kPerStop;
    if (isByCaptions()) return tr("Step %1 of %2").arg(index).arg(m_stops.size() - 1);
    const Trace& trace = m_shell.bench.feed.trace();
    if (value % kPerStop != 0) return tr("Now: %1").arg(timeText(m_shell.bench.feed.view()->now, trace));
    const Stop& stop = m_stops.at(static_cast<std::size_t>(index));
    QString tip = timeText(usec(stop.at), trace);
    if (trace.has(stop.event))
        tip += QLatin1Char('\n') + Narrator(trace).sentence(trace.at(stop.event), Voice::Headline);
    return tip;
}

bool Scrubber::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || m_stops.empty()) return QSlider::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), tipAt(help->x()), this);
    return true;
}

QFont Scrubber::labelFont() const {
    QFont font = m_shell.bench.appearance.theme().font(FontRole::Body);
    font.setPixelSize(std::max(12, height() * 3 / 8));
    return font;
}

double Scrubber::trackY() const { return height() * (m_stretches.empty() ? 0.5 : 0.75); }

void Scrubber::paintDots(QPainter& painter) const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const double y = trackY(), unit = height() / 33.0;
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
}

// Another run is hollow, because the handle cannot be dragged there.
void Scrubber::paintStretches(QPainter& painter) const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const double half = height() / 11.0, handle = xOf(value());
    const Stretch& present = m_stretches.present();
    for (const Stretch& stretch : m_stretches.all()) {
        const double gap = std::min(2.0, (stretch.right - stretch.left) / 8);
        QRectF bar(QPointF(stretch.left + gap, trackY() - half), QPointF(stretch.right - gap, trackY() + half));
        painter.setPen(stretch.isOwn() ? QPen(Qt::NoPen) : QPen(theme.color(Ink::TextSoft)));
        painter.setBrush(theme.color(stretch.isOwn() ? Ink::Track : Ink::Surface));
        painter.drawRoundedRect(bar, gap, gap);
        if (!stretch.isOwn() || handle <= bar.left()) continue;
        bar.setRight(std::min(bar.right(), handle));
        painter.setBrush(theme.color(&stretch == &present ? Ink::Accent : Ink::TextSoft));
        painter.drawRoundedRect(bar, gap, gap);
    }
}

void Scrubber::paintLabels(QPainter& painter) const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const QFontMetrics metrics(labelFont());
    const Stretch& present = m_stretches.present();
    painter.setFont(labelFont());
    for (const Stretch& stretch : m_stretches.all()) {
        const QRectF box(stretch.left + 2, 0, stretch.right - stretch.left - 4, height() / 2.0);
        const QString text = m_stretches.label(stretch, box.width(), metrics);
        const double end = box.left() + metrics.horizontalAdvance(text);
        painter.setPen(theme.color(&stretch == &present ? Ink::Accent : Ink::TextSoft));
        painter.drawText(box, Qt::AlignVCenter | Qt::TextDontClip | Qt::TextSingleLine, text);
        const QString warning = &stretch == &present ? warningOfNextAction() : QString();
        if (end + 2 * metrics.height() + metrics.horizontalAdvance(warning) > box.right()) continue;
        painter.setPen(theme.color(Ink::Text));
        painter.drawText(box.adjusted(0, 0, -metrics.height(), 0), Qt::AlignVCenter | Qt::AlignRight, warning);
    }
}

// Each action that is still to come in the present experiment is a diamond.
void Scrubber::paintActionsAhead(QPainter& painter) const {
    const Theme& theme = m_shell.bench.appearance.theme();
    const Trace& trace = m_shell.bench.feed.trace();
    if (m_stretches.present().number == 0) return;
    const double y = trackY(), radius = height() / 6.0;
    painter.setPen(QPen(theme.color(Ink::Text), 1.2));
    painter.setBrush(theme.color(Ink::Highlight));
    for (const SpanAction& action : actionsIn({trace.size(), m_stretches.present().span.end}, trace)) {
        const double x = xOf(valueAt(action.mark.event + 1));
        painter.drawPolygon(QPolygonF({{x - radius, y}, {x, y - radius}, {x + radius, y}, {x, y + radius}}));
    }
}

void Scrubber::paintEvent(QPaintEvent*) {
    const Theme& theme = m_shell.bench.appearance.theme();
    const double unit = height() / 33.0, radius = (m_stretches.empty() ? 9 : 7) * unit;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_stretches.empty()) {
        paintDots(painter);
    } else {
        paintStretches(painter);
        paintLabels(painter);
        paintActionsAhead(painter);
    }
    painter.setPen(QPen(theme.color(Ink::Text), 2 * unit));
    painter.setBrush(theme.color(Ink::Surface));
    painter.drawEllipse(QPointF(xOf(value()), trackY()), radius, radius);
}

}  // namespace zab
