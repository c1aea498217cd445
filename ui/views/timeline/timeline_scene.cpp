// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/timeline_scene.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/views/timeline/timeline_pen.h"
#include "ui/words/text/event_text.h"

#include <QLineF>
#include <QLocale>

#include <cmath>

namespace zab {
namespace {

struct FlagLook {
    EventKind kind;
    Ink fill, ink;
};
/// Where they share a place, the earlier one has its words.
constexpr FlagLook kFlagLooks[] = {{EventKind::Violation, Ink::Down, Ink::OnDown},
                                   {EventKind::Ask, Ink::Commit, Ink::OnCommit},
                                   {EventKind::Say, Ink::Commit, Ink::OnCommit},
                                   {EventKind::LeaderEstablished, Ink::Leading, Ink::OnLeading}};

/// 1, 2 or 5 times a power of ten, and at least that much.
std::int64_t rulerStep(double least) {
    for (std::int64_t power = 1;; power *= 10)
        for (const std::int64_t step : {power, 2 * power, 5 * power})
            if (static_cast<double>(step) >= least) return step;
}

QString flagNumber(const Timeline::Mark& mark) {
    return QString::number(mark.beat) + (mark.event.kind == EventKind::Ask ? QStringLiteral(" ?") : QString());
}

}  // namespace

TimelineFrame::TimelineFrame(const TimelineOptions& options, int laneCount, const Theme& theme)
    : from(options.from), span(options.span) {
    const double scale = std::max(1.0, theme.textScale());
    const bool roomy = options.size.height() >= 170 * scale;
    letters = std::max(theme.leastPixels(), qRound((roomy ? 12 : 11) * scale));
    const double left = std::round(letters * (laneCount > 99 ? 3.6 : 2.9)),
                 width = std::max(40.0, options.size.width() - left - 2);
    overview = {left, 1, width, letters + (roomy ? 14.0 : 7.0)};
    const bool low = options.size.height() < overview.bottom() + letters + 9 + kLeastLanes * (letters + 3);
    if (low) overview = {left, -2, width, 0};
    ruler = {left, overview.bottom() + 3, width, letters + (low ? 4.0 : 5.0)};
    const double least = letters + (low ? 1 : 3), room = std::max(least, options.size.height() - ruler.bottom() - 1);
    shownLanes = std::min(laneCount, static_cast<int>(room / least));
    firstLane = std::clamp(options.firstLane, 0, laneCount - shownLanes);
    pitch = std::min(2 * std::floor(letters * 2.5), std::floor(room / std::max(1, shownLanes)));
    band = std::clamp(std::round(pitch * 0.45), letters + 0.0, letters + 6.0);
    lanes = {left, ruler.bottom() + 1, width, pitch * std::max(1, shownLanes)};
}

OverviewScale::OverviewScale(const Timeline& line, AxisMeasure measure, const QRectF& strip) : m_knots(1) {
    const EventId mostParts = 1 + 300 / (std::ssize(line.marks()) + 1);
    const auto add = [&](RunSpot end) {
        const Knot last = m_knots.back();
        const EventId events = end.events - last.events;
        const bool divided = events < kLong && line.trace().has(last.events) && line.trace().has(end.events - 1);
        const EventId parts = divided ? std::clamp<EventId>(events / 4, 1, mostParts) : 1;
        const double width = std::log2(1.1 + static_cast<double>(events) / 200) / static_cast<double>(parts);
        for (EventId part = 1; part <= parts; ++part) {
            const RunSpot spot =
                part == parts ? end : RunSpot::after(line.trace().at(last.events + events * part / parts));
            if (const double place = line.placeOf(spot, measure); place > m_knots.back().place)
                m_knots.push_back({place, m_knots.back().x + width, spot.events});
        }
    };
    for (const Timeline::Mark& mark : line.marks()) add(RunSpot::after(mark.event));
    add(line.end());
    if (m_knots.size() == 1) m_knots.push_back({1, 1, line.end().events});
    const double total = m_knots.back().x;
    for (Knot& knot : m_knots) knot.x = strip.left() + knot.x / total * strip.width();
}

double OverviewScale::map(double value, double Knot::* from, double Knot::* to) const {
    const auto next =
        std::partition_point(m_knots.begin() + 1, m_knots.end() - 1, [&](const Knot& k) { return k.*from < value; });
    const Knot &a = *(next - 1), &b = *next;
    return std::lerp(a.*to, b.*to, std::clamp((value - a.*from) / (b.*from - a.*from), 0.0, 1.0));
}

TimelinePen::TimelinePen(const Timeline& line, const TimelineOptions& options, const Theme& theme)
    : m_line(line),
      m_options(options),
      m_frame(options, line.lanes(), theme),
      m_b(theme, 1),
      m_horizon(options.asks ? options.cursor : line.end()),
      m_from(line.spotAt(options.from, options.measure)),
      m_to(line.spotAt(options.from + options.span, options.measure)) {
    m_to = {std::min(m_to.events, m_horizon.events), std::min(m_to.time, m_horizon.time)};
}

StageScene TimelinePen::draw() {
    m_scene.size = m_options.size;
    const auto between = [&](RunSpot a, RunSpot b) {
        return QRectF(QPointF(inLanes(xOf(a)), m_frame.lanes.top()), QPointF(inLanes(xOf(b)), m_frame.lanes.bottom()));
    };
    const QRectF gone[] = {between({}, m_line.keptFrom()), between(m_line.keptTo(), m_horizon)};
    findSilences();
    for (int lane = m_frame.firstLane; m_frame.shows(lane); ++lane) drawLane(lane);
    if (m_line.end().events == 0) {
        note(m_frame.lanes, tr("Nothing has happened yet. Press Right Arrow to take a step."));
        return std::move(m_scene);
    }
    for (const QRectF& area : gone) hatch(area, {});
    drawSilences();
    drawTraffic();
    for (const QRectF& area : gone) note(area, tr("No longer in memory. Click to recompute."));
    hatch(between(m_horizon, m_line.end()), tr("Hidden while the question is open"));
    drawRange();  // in the ruler, the first to come has its words
    drawCursor();
    drawBookmarks();
    drawFlags();
    drawRuler();
    drawMarks();
    drawLit(m_options.selected);
    if (m_options.pointed.event != m_options.selected) drawLit(m_options.pointed.event);
    if (!m_frame.overview.isEmpty()) drawOverview();
    return std::move(m_scene);
}

QString TimelinePen::eventsText(EventId count) {
    return count == 1 ? tr("1 event")
                      : tr("%1 events").arg(QLocale(QLocale::English).toString(static_cast<qlonglong>(count)));
}

QString TimelinePen::lengthText(SimTime length) {
    const std::int64_t seconds = length.us / 1'000'000;
    if (seconds >= 3600) return tr("%1 h %2 min").arg(seconds / 3600).arg(seconds / 60 % 60);
    return seconds >= 600 ? tr("%1 min %2 s").arg(seconds / 60).arg(seconds % 60) : durationText(length);
}

QColor TimelinePen::faint(Ink ink, int alpha) const {
    QColor color = m_b.ink(ink);
    color.setAlpha(alpha);
    return color;
}

double TimelinePen::widthOf(const QString& text) const {
    return std::ceil(textWidth(FontRole::SmallStrong, m_frame.letters, text)) + 8;
}

void TimelinePen::write(ShapeGroup& g, const QRectF& box, const QString& text, Ink ink, Ink on, FontRole role) const {
    m_b.labelAt(g, box, text, {role, m_b.ink(ink), m_b.ink(on), Qt::AlignCenter, false}, m_frame.letters);
}

ShapeGroup& TimelinePen::thing(HitKind kind, const Event& e) {
    ShapeGroup& g = group();
    g.target.kind = kind;
    g.target.event = e.id;
    if (m_options.words) {
        g.name = e.actor == ActorId() || m_line.trace().observedSince()
                     ? describe(e, m_line.trace())
                     : tr("%1: %2").arg(actorText(e.actor, m_line.trace()), describe(e, m_line.trace()));
        g.state = timeText(e.time, m_line.trace());
    }
    return g;
}

std::span<const Timeline::Mark> TimelinePen::marks() const {
    const auto& all = m_line.marks();
    const auto first = std::partition_point(all.begin(), all.end(),
                                            [&](const Timeline::Mark& m) { return m.event.id < m_from.events; });
    return {first,
            std::partition_point(first, all.end(), [&](const Timeline::Mark& m) { return m.event.id < m_to.events; })};
}

bool TimelinePen::claim(const QRectF& box) {
    if (std::any_of(m_taken.begin(), m_taken.end(), [&](const QRectF& other) { return other.intersects(box); }))
        return false;
    m_taken.push_back(box);
    return true;
}

bool TimelinePen::tag(ShapeGroup& g, const QRectF& row, double x, const QString& text, Ink fill, Ink ink) {
    const double width = widthOf(text);
    const QRectF box(std::round(std::max(0.0, std::min(x, row.right() - width))), row.top(), width,
                     m_frame.letters + 4);
    if (!claim(box)) return false;
    m_b.rect(g, box, 3, m_b.ink(fill));
    write(g, box, text, ink, fill);
    g.bounds = box;
    return true;
}

void TimelinePen::note(const QRectF& area, const QString& text) {
    if (text.isEmpty() || area.width() < m_frame.letters || area.width() < widthOf(text)) return;
    QRectF box(0, 0, widthOf(text), m_frame.letters + 4);
    box.moveCenter(area.center());
    ShapeGroup& g = group();
    m_b.rect(g, box, 3, m_b.ink(Ink::Surface));
    write(g, box, text, Ink::TextSoft, Ink::Surface, FontRole::Small);
}

/// By lines one pixel wide, which cost a tenth of Shape::hatch.
void TimelinePen::hatch(const QRectF& area, const QString& text) {
    if (area.width() < 1) return;
    ShapeGroup& g = group();
    const int height = qRound(area.height());
    for (int x = -height; x < area.width(); x += std::max(8, height / 10)) {
        const double from = std::max(0, -x), to = std::min(area.height(), area.width() - x);
        m_b.line(g, {area.bottomLeft() + QPointF(x + from, -from), area.bottomLeft() + QPointF(x + to, -to)},
                 m_b.ink(Ink::Line), 1);
    }
    note(area, text);
}

void TimelinePen::drawRuler() {
    const QRectF& row = m_frame.ruler;
    const bool counts = m_options.measure == AxisMeasure::Events;
    const bool isReal = m_line.trace().observedSince().has_value();
    const std::int64_t step =
        rulerStep(std::max(isReal && !counts ? 1000.0 : 0, m_frame.span / row.width() * m_frame.letters * 8));
    const int decimals = std::max(0, 6 - static_cast<int>(std::log10(static_cast<double>(step)) + 1e-9));
    ShapeGroup& g = group();
    const double last = std::min(m_frame.from + m_frame.span, m_line.placeOf(m_horizon, m_options.measure));
    for (std::int64_t at = static_cast<std::int64_t>(std::max(0.0, m_frame.from)) / step * step;
         static_cast<double>(at) <= last; at += step) {
        const std::int64_t value = m_options.measure == AxisMeasure::Compressed
                                       ? m_line.compressed().timeAt(static_cast<double>(at)).us / step * step
                                       : at;
        const double x = std::round(xOf(RunSpot{value, usec(value)}));
        const QString text =
            counts   ? QLocale(QLocale::English).toString(static_cast<qlonglong>(value))
            : isReal ? timeText(usec(value), m_line.trace()).chopped(decimals == 0 ? 4 : 3 - std::min(3, decimals))
            : value < 1'000'000 ? durationText(usec(value))
                                : tr("%1 s").arg(static_cast<double>(value) / 1e6, 0, 'f', decimals);
        const QRectF box(x, row.top(), widthOf(text), row.height());
        const bool leftOut = std::any_of(m_silences.begin(), m_silences.end(), [x](const Silence& s) {
            return x > s.area.left() && x < s.area.right() && s.area.width() < 200;
        });
        if (leftOut || x < row.left() || box.right() > row.right() || !claim(box)) continue;
        m_b.rect(g, {x, row.top() + 3, 1, row.height() - 2}, 0, m_b.ink(Ink::LineStrong));
        write(g, box, text, Ink::TextSoft, Ink::Surface, FontRole::Small);
    }
}

void TimelinePen::drawFlags() {
    const QRectF& row = m_frame.ruler;
    std::set<double> poles;
    for (const FlagLook& look : kFlagLooks) {
        double last = -10;
        for (const Timeline::Mark& mark : marks()) {
            const Event& e = mark.event;
            if (e.kind != look.kind) continue;
            double x = std::round(xOf(e));
            if (x - last < 3) continue;
            last = x;
            while (!poles.insert(x).second) x += 2;  // side by side, so that none is hidden
            ShapeGroup& g = thing(HitKind::Decision, e);
            g.bounds = {x - 3, row.top(), 6, row.height()};
            m_b.rect(g, {x, row.bottom() - 2, e.kind == EventKind::Violation ? 2.0 : 1.0, m_frame.lanes.height() + 3},
                     0, faint(look.fill, isLessonText(e.kind) ? 130 : 255));
            const auto says = [&](const QString& text) { return tag(g, row, x, text, look.fill, look.ink); };
            if (const fields::Established term{e}; e.kind == EventKind::LeaderEstablished)
                says(term.epoch() > 0 || !m_line.trace().observedSince() ? tr("epoch %1").arg(term.epoch())
                                                                         : tr("new leader"));
            else if (e.kind == EventKind::Violation &&
                     !says(tr("%1 violated").arg(QString::fromStdString(m_line.trace().text(e.text)))))
                says(QStringLiteral("!"));
            else if (isLessonText(e.kind) &&
                     !says((e.kind == EventKind::Ask ? tr("step %1: question") : tr("step %1")).arg(mark.beat)))
                says(flagNumber(mark));
        }
        if (look.kind == EventKind::Violation) drawCursorTime();
    }
}

void TimelinePen::drawBookmarks() {
    int number = 0;
    for (const Bookmark& mark : m_options.bookmarks) {
        const double x = std::round(xOf(m_line.spotAt(static_cast<double>(mark.at.time.us), AxisMeasure::Time)));
        const QString word = tr("bookmark %1").arg(++number);
        if (x != inLanes(x) || mark.at.time > m_horizon.time) continue;
        ShapeGroup& g = group();
        m_b.rect(g, {x, m_frame.ruler.bottom() - 2, 2, m_frame.lanes.height() + 3}, 0, m_b.ink(Ink::Looking));
        tag(g, m_frame.ruler, x, word, Ink::Looking, Ink::OnLooking);
    }
}

void TimelinePen::drawCursor() {
    const double x = xOf(m_options.cursor);
    if (x != inLanes(x)) return;
    ShapeGroup& g = group();
    m_b.rect(g, {std::round(x) - 2, m_frame.lanes.top(), 4, m_frame.lanes.height()}, 0, faint(Ink::Surface, 200));
    m_b.rect(g, {std::round(x) - 1, m_frame.ruler.bottom() - 3, 2, m_frame.lanes.height() + 4}, 0,
             m_b.ink(Ink::Accent));
}

/// On the left of it, for a flag of the same moment is on the right.
void TimelinePen::drawCursorTime() {
    const double x = xOf(m_options.cursor);
    const QString text = timeText(m_options.cursor.time, m_line.trace());
    if (x == inLanes(x)) tag(group(), m_frame.ruler, x - widthOf(text), text, Ink::Accent, Ink::OnAccent);
}

void TimelinePen::drawRange() {
    if (!m_options.range) return;
    const double a = std::round(inLanes(xOf(m_options.range->first))),
                 b = std::round(inLanes(xOf(m_options.range->second)));
    if (a == b && (a <= m_frame.lanes.left() || a >= m_frame.lanes.right())) return;
    const QRectF area(std::min(a, b), m_frame.lanes.top(), std::abs(b - a), m_frame.lanes.height());
    ShapeGroup& g = group();
    m_b.rect(g, area, 0, faint(Ink::Accent, 40), m_b.ink(Ink::Accent));
    const QString text = stretchText(m_line, m_options.range->first, m_options.range->second);
    tag(g, m_frame.ruler, area.center().x() - widthOf(text) / 2, text, Ink::Accent, Ink::OnAccent);
}

void TimelinePen::drawOverview() {
    constexpr double kBar = 5;
    const QRectF& strip = m_frame.overview;
    const OverviewScale scale(m_line, m_options.measure, strip);
    const std::vector<Column> columns = columnsOf(static_cast<int>(strip.width() / kBar), [&](int i) {
        return i == 0 ? -1 : scale.placeAt(strip.left() + i * kBar);
    });
    ShapeGroup& bars = group();
    m_b.rect(bars, strip, 0, m_b.ink(Ink::Raised));
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].events == 0) continue;
        const Ink ink =
            columns[i].packets == 0 ? Ink::LineStrong : trafficInk(static_cast<TrafficKind>(columns[i].most));
        const double height = std::round(
            strip.height() * std::min(0.9, 0.25 + std::log2(static_cast<double>(columns[i].packets) + 1) / 7));
        m_b.rect(bars, {strip.left() + static_cast<double>(i) * kBar, strip.bottom() - height, kBar - 2, height}, 0,
                 m_b.ink(ink));
    }
    for (std::size_t i = 1; i < scale.knots().size() && scale.knots()[i].events <= m_horizon.events; ++i) {
        const OverviewScale::Knot &a = scale.knots()[i - 1], &b = scale.knots()[i];
        if (b.events - a.events < OverviewScale::kLong || b.x - a.x < kBar) continue;
        const QRectF area(std::round(a.x), strip.top(), std::round(b.x - a.x), strip.height());
        m_b.rect(group(), area, 0, m_b.ink(Ink::Raised));
        hatch(area, eventsText(b.events - a.events));
    }
    const double left = std::round(scale.xOf(m_frame.from)),
                 width = std::max(4.0, std::round(scale.xOf(m_frame.from + m_frame.span)) - left);
    m_b.rect(group(), {std::min(left, strip.right() - width), strip.top(), width, strip.height()}, 0,
             faint(Ink::Accent, 24), m_b.ink(Ink::Accent), 2);
    m_b.rect(group(),
             {std::round(scale.xOf(m_line.placeOf(m_options.cursor, m_options.measure))) - 1, strip.top(), 2,
              strip.height() + 2},
             0, m_b.ink(Ink::Accent));
    drawOverviewMarks(scale);
}

void TimelinePen::drawOverviewMarks(const OverviewScale& scale) {
    const QRectF& strip = m_frame.overview;
    const auto draw = [&](const FlagLook& look, const QString& icon = {}) {
        const bool tagged = look.kind == EventKind::Violation || isLessonText(look.kind);
        double last = -10;
        for (const Timeline::Mark& mark : m_line.marks()) {
            if (mark.event.kind != look.kind || mark.event.id >= m_horizon.events) continue;
            const double x = std::round(scale.xOf(m_line.placeOf(RunSpot::after(mark.event), m_options.measure)));
            if (x - last < 3) continue;
            last = x;
            ShapeGroup& g = thing(HitKind::Decision, mark.event);
            g.target.sequence = 1;  // not the same thing as its flag below
            g.bounds = {x - 3, strip.top(), 6, strip.height()};
            m_b.rect(g, {x, strip.top(), isLessonText(look.kind) ? 1.0 : 2.0, strip.height()}, 0, m_b.ink(look.fill));
            if (tagged)
                tag(g, strip, x, isLessonText(look.kind) ? flagNumber(mark) : QStringLiteral("!"), look.fill, look.ink);
            // On the left of its line: a lesson asks at the very moment of the fault, and that flag is on the right.
            const QRectF sign(x - m_frame.letters - 4, strip.top(), m_frame.letters + 4, m_frame.letters + 4);
            if (icon.isEmpty() || !claim(sign)) continue;
            g.bounds = sign.adjusted(0, 0, 2, 0);
            m_b.rect(g, sign, 3, m_b.ink(look.fill));
            m_b.icon(g, sign.adjusted(2, 2, -2, -2), icon, m_b.ink(look.ink));
        }
    };
    draw(kFlagLooks[3]);
    draw(kFlagLooks[0]);
    for (const EventKind fault :
         {EventKind::ServerCrashed, EventKind::ServerExited, EventKind::ServerFrozen, EventKind::LinkCut})
        draw({fault, Ink::Down, Ink::OnDown}, QLatin1String(traitsOf(fault).icon));
    for (const FlagLook& look : std::span(kFlagLooks).subspan(1, 2)) draw(look);
}

StageScene timelineScene(const Timeline& line, const TimelineOptions& options, const Theme& theme) {
    return TimelinePen(line, options, theme).draw();
}

const ShapeGroup* timelineThingAt(const StageScene& scene, QPointF point) {
    const ShapeGroup* found = nullptr;
    double nearest = 4;
    for (const ShapeGroup& g : scene.things) {
        if (!g.target || !g.bounds.contains(point)) continue;
        double distance = g.target.kind == HitKind::Decision ? 0 : 4;
        if (g.path.size() == 2) {
            const QPointF way = g.path[1] - g.path[0];
            const double along =
                QPointF::dotProduct(point - g.path[0], way) / std::max(1e-6, QPointF::dotProduct(way, way));
            distance = QLineF(point, g.path[0] + way * std::clamp(along, 0.0, 1.0)).length();
        }
        if (distance > nearest) continue;
        nearest = distance;
        found = &g;
    }
    return found;
}

QString stretchText(const Timeline& line, RunSpot a, RunSpot b) {
    const auto counted = [&](RunSpot spot) {
        return spot == RunSpot() || (spot == line.end() && spot == line.toldTo()) ||
               (spot.time >= line.keptFrom().time && spot.time <= line.keptTo().time);
    };
    const QString events = counted(a) && counted(b)
                               ? TimelinePen::eventsText(std::abs(b.events - a.events)) + QStringLiteral(" · ")
                               : QString();
    return events + TimelinePen::lengthText(usec(std::abs((b.time - a.time).us)));
}

}  // namespace zab
