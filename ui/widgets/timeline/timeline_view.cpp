// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/timeline/timeline_view.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/drawing/paint/timeline_painter.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/pointer_watch.h"
#include "ui/widgets/controls/scene_access.h"

#include <QContextMenuEvent>
#include <QCoreApplication>

#include <utility>

namespace zab {
namespace {

/// Lists the timeline's visible items for screen readers, each once and in the order of the run.
class ReadableTimeline : public ReadableScene {
public:
    explicit ReadableTimeline(TimelineView& view) : m_view(view) {}

    const StageScene& scene() const override { return m_view.scene(); }
    std::vector<const ShapeGroup*> things() const override {
        std::vector<const ShapeGroup*> all;
        const double top = m_view.frame().overview.bottom();
        for (const ShapeGroup& g : scene().things)
            if (g.target && g.bounds.top() > top) all.push_back(&g);
        std::ranges::stable_sort(all, {}, [](const ShapeGroup* g) { return g->target.event; });
        all.erase(std::unique(all.begin(), all.end(),
                              [](const ShapeGroup* a, const ShapeGroup* b) { return a->target == b->target; }),
                  all.end());
        return all;
    }
    QPointF toWidget(QPointF point) const override { return point; }
    QPointF toScene(QPointF point) const override { return point; }
    HitTarget selected() const override { return m_view.selected(); }
    QString summary() const override { return m_view.summary(); }
    void press(const ShapeGroup& thing) override { m_view.choose(HitTarget(thing.target)); }
    void showMenu(const ShapeGroup&, const QPoint& globalPos) override {
        QContextMenuEvent event(QContextMenuEvent::Other, m_view.mapFromGlobal(globalPos), globalPos);
        QCoreApplication::sendEvent(&m_view, &event);
    }

private:
    TimelineView& m_view;
};

int clientsConnectedBy(const Script& script) {
    int count = 0;
    for (const Statement& statement : script.statements)
        if (const auto* connects = std::get_if<ConnectClient>(std::get_if<Command>(&statement.what)))
            count = std::max({count, connects->client.value, connects->last.value});
    return count;
}

}  // namespace

TimelineView::TimelineView(const Workbench& bench, QWidget* parent) : QWidget(parent), m_bench(bench) {
    installSceneAccess(staticMetaObject.className(), [](QWidget* widget) -> std::unique_ptr<ReadableScene> {
        return std::make_unique<ReadableTimeline>(*static_cast<TimelineView*>(widget));
    });
    setFocusPolicy(Qt::StrongFocus);
    new PointerWatch(*this, bench.lens,
                     [this](QPoint point) { return m_drag == Drag::None ? selectionOf(thingAt(point)) : Selection(); });
    setAttribute(Qt::WA_OpaquePaintEvent);
    grabGesture(Qt::PinchGesture);
    setMinimumSize(160, 60);
    makeActions();
    nameActions();
    connect(&bench.feed, &TraceFeed::runEnded, this, [this] {
        m_line = {};
        m_isNewRun = true;
        m_wanted.reset();
        m_drag = Drag::None;
        m_options.range.reset();
        m_options.cursor = {};
        m_options.from = -m_options.span;
    });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &TimelineView::onBatch);
    connect(&bench.lens, &Lens::changed, this, &TimelineView::refresh);
    connect(&bench.lens, &Lens::pointedChanged, this, &TimelineView::refresh);
    connect(&bench.appearance, &Appearance::themeChanged, this, [this] {
        m_painter.clear();
        refresh();
    });
}

void TimelineView::onBatch() {
    if (m_wanted) seek(*m_wanted);
    m_behind = true;
    if (!visibleRegion().isEmpty()) catchUp();
    else if (m_line.trace().firstKept() != m_bench.feed.trace().firstKept())
        m_line = {};  // A hidden timeline would otherwise keep discarded events in memory.
}

void TimelineView::catchUp() {
    if (!std::exchange(m_behind, false)) return;
    const TraceFeed& feed = m_bench.feed;
    const BranchInfo& branch = feed.progress().branch;
    if (std::exchange(m_branch, branch.id) != branch.id) {
        m_line = {};
        m_options.range.reset();
    }
    m_line.follow(feed.trace(), *feed.view(), branch.end);
    m_line.expectClients(clientsConnectedBy(m_bench.client.script()));
    // A real ensemble is seen over minutes and by the clock, a simulated one over milliseconds.
    const bool isReal = feed.view()->isReal();
    if (std::exchange(m_showsReal, isReal) != isReal || (isReal && m_isNewRun)) {
        const double least = feed.view()->source == ViewSource::Live ? 60e6 : 1e5;  // a live one will grow
        m_options.measure = isReal ? AxisMeasure::Time : TimelineOptions().measure;
        m_options.span = isReal ? std::max(least, static_cast<double>(branch.end.us) * 1.04) : TimelineOptions().span;
        m_options.from = -m_options.span / 50;
    }
    m_isNewRun = false;
    const RunSpot now{feed.trace().size(), feed.view()->now};
    if (m_drag != Drag::Cursor && !m_wanted && std::exchange(m_options.cursor, now) != now) reveal(now);
    lookAt(m_options.from, m_options.span);
}

void TimelineView::refresh() {
    m_options.size = size();
    m_options.asks = m_bench.feed.progress().asks && m_drag != Drag::Cursor;
    m_options.bookmarks = m_bench.feed.progress().branch.bookmarks;
    m_options.selected = m_bench.lens.selection().event;
    m_options.pointed = Pointing::at(m_bench.lens.pointed(), m_bench.feed.trace(), *m_bench.feed.view());
    m_scene.reset();
    update();
    emit changed();
}

Theme TimelineView::theme() const { return m_bench.appearance.theme().onScreen(window()->height()); }

TimelineFrame TimelineView::frame() const { return {m_options, m_line.lanes(), theme()}; }

const StageScene& TimelineView::scene(bool words) const {
    if (!m_scene || (words && !m_hasWords)) {
        TimelineOptions options = m_options;
        m_hasWords = options.words = words;
        m_scene = timelineScene(m_line, options, theme());
    }
    return *m_scene;
}

void TimelineView::paintEvent(QPaintEvent*) {
    catchUp();
    QPainter painter(this);
    painter.fillRect(rect(), m_bench.appearance.theme().color(Ink::Surface));
    paintTimeline(painter, m_painter, scene(false));
}

QString TimelineView::summary() const {
    if (m_options.range)
        return tr("range: %1").arg(stretchText(m_line, m_options.range->first, m_options.range->second));
    return stretchText(m_line, {}, m_options.asks ? m_options.cursor : m_line.end());
}

HitTarget TimelineView::selected() const {
    HitTarget last;  // The last match wins, because the highlighted item is drawn on top.
    const double top = frame().overview.bottom();
    for (const ShapeGroup& g : scene().things)
        if (g.target.event != kNoEvent && g.target.event == m_options.selected && g.bounds.top() > top) last = g.target;
    return last;
}

void TimelineView::lookAt(double from, double span) {
    constexpr double kHour = 3.6e9, kEvents = 10'000, kClosest = 10;
    const double end = placeOf(m_line.end());
    m_options.span =
        std::clamp(span, kClosest, std::max(end * 1.2, m_options.measure == AxisMeasure::Events ? kEvents : kHour));
    const double first = -m_options.span / 50;
    m_options.from = std::clamp(from, first, std::max(first, end - m_options.span / 2));
    refresh();
}

void TimelineView::showAxis(AxisMeasure measure, double from, double span) {
    catchUp();
    m_options.measure = measure;
    lookAt(from, span);
}

void TimelineView::showStretch(RunSpot a, RunSpot b) {
    const double length = std::abs(placeOf(b) - placeOf(a));
    lookAt(std::min(placeOf(a), placeOf(b)) - length / 50, length * 1.04);
}

void TimelineView::showWhole() {
    if (placeOf(m_line.end()) > 0) showStretch({}, m_line.end());
}

void TimelineView::reveal(RunSpot spot) {
    const double part = (placeOf(spot) - m_options.from) / m_options.span;
    if (part < 0 || part > 0.995) lookAt(placeOf(spot) - m_options.span * (part < 0 ? 0.3 : 0.75), m_options.span);
}

void TimelineView::zoom(double factor, double x) {
    const double place = frame().placeAt(x), part = (place - m_options.from) / m_options.span;
    lookAt(m_options.from, m_options.span / factor);
    lookAt(place - part * m_options.span, m_options.span);
}

void TimelineView::pan(double pixels) {
    lookAt(m_options.from + pixels / frame().lanes.width() * m_options.span, m_options.span);
}

void TimelineView::setMeasure(AxisMeasure measure) {
    if (measure == m_options.measure) return;
    const RunSpot a = m_line.spotAt(m_options.from, m_options.measure),
                  b = m_line.spotAt(m_options.from + m_options.span, m_options.measure);
    m_options.measure = measure;
    if (placeOf(a) < placeOf(b)) return showStretch(a, b);
    const double span = measure == AxisMeasure::Events ? 400 : TimelineOptions().span;
    lookAt(placeOf(a) - span / 2, span);
}

void TimelineView::setShown(TrafficKind kind, bool shown) {
    m_options.shown[static_cast<std::size_t>(kind)] = shown;
    refresh();
}

void TimelineView::setFirstLane(int lane) {
    if (std::exchange(m_options.firstLane, lane) != lane) refresh();
}

void TimelineView::seek(RunSpot spot) {
    m_wanted = spot;
    if (m_bench.feed.waits()) return;
    m_wanted.reset();
    if (spot == RunSpot()) m_bench.client.seek(0);
    else if (m_options.measure == AxisMeasure::Events && spot != m_line.end())
        m_bench.client.seekToEvent(spot.events - 1);
    else m_bench.client.ask(SeekToTime{spot.time});
}

Selection TimelineView::selectionOf(const HitTarget& thing) {
    if (thing.kind == HitKind::Server) return Selection::ofServer(thing.server);
    if (thing.kind == HitKind::Client) return Selection::ofClient(thing.client);
    if (thing.kind == HitKind::Packet) return Selection::ofPacket(thing.sequence, thing.event);
    return thing ? Selection::ofEvent(thing.event) : Selection();
}

void TimelineView::choose(const HitTarget& thing) {
    if (thing.event == kNoEvent) return m_bench.lens.select(selectionOf(thing));
    m_wanted.reset();
    m_bench.client.seekToEvent(thing.event);
    m_bench.lens.select(Selection::ofEvent(thing.event));
    emit eventChosen();
    refresh();
}

}  // namespace zab
