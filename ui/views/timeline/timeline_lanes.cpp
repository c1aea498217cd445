// SPDX-License-Identifier: GPL-3.0-or-later
// The lanes of the timeline: bands, the lines between them, and marks.
#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/timeline/timeline_pen.h"
#include "ui/words/text/event_text.h"

#include <QLineF>
#include <QLocale>

#include <cmath>
#include <utility>

namespace zab {
namespace {

constexpr double kTrafficColumn = 8;  // pixels

bool travels(std::size_t kind) {
    return kind != static_cast<std::size_t>(TrafficKind::Disk) && kind != static_cast<std::size_t>(TrafficKind::Timers);
}

bool isTrouble(const LaneBand& band) {
    using S = LaneBand::State;
    return band.frozen || band.waitsForDisk || band.isPreparing || band.state == S::Looking || band.state == S::Down ||
           band.state == S::Unconnected || band.state == S::Expired;
}

struct BandLook {
    Ink ink;
    QString word;
};

BandLook bandLook(const LaneBand& band, const MyIds& ids) {
    using S = LaneBand::State;
    if (band.frozen) return {Ink::Text, TimelinePen::tr("frozen")};
    switch (band.state) {
        case S::Looking: return {Ink::Text, QStringLiteral("LOOKING")};
        case S::Following: return {Ink::Text, QStringLiteral("FOLLOWING")};
        case S::Leading: return {Ink::Text, QLatin1String(leadingWord(band.isStandalone))};
        case S::Observing: return {Ink::Text, QStringLiteral("OBSERVING")};
        case S::Down: return {Ink::DownText, TimelinePen::tr("DOWN")};
        case S::Connected: return {Ink::OnClient, TimelinePen::tr("connected to %1").arg(actorText(band.server, ids))};
        case S::Unconnected: return {Ink::TextSoft, TimelinePen::tr("no connection")};
        case S::Expired: return {Ink::DownText, TimelinePen::tr("session expired")};
        case S::NotServing: return {Ink::TextSoft, TimelinePen::tr("not serving")};
        case S::Unknown: break;
    }
    if (band.certainty == Certainty::Unknown) return {Ink::TextSoft, TimelinePen::tr("unknown")};
    return {Ink::Text, TimelinePen::tr("state not in memory")};
}

/// What of the line lies in the area. Close in, its ends are millions of pixels away.
std::optional<QLineF> partWithin(const QLineF& line, const QRectF& area) {
    double from = 0, to = 1;
    const auto cut = [&](double start, double way, double low, double high) {
        if (way == 0) return start >= low && start <= high;
        from = std::max(from, ((way > 0 ? low : high) - start) / way);
        to = std::min(to, ((way > 0 ? high : low) - start) / way);
        return from <= to;
    };
    if (!cut(line.x1(), line.dx(), area.left(), area.right()) || !cut(line.y1(), line.dy(), area.top(), area.bottom()))
        return std::nullopt;
    return QLineF(line.pointAt(from), line.pointAt(to));
}

}  // namespace

Shape& addArrowHead(ShapeGroup& g, const ShapeBuilder& b, const QLineF& way, double length, const QColor& color) {
    const QPointF tip = way.p2(), back = (way.p1() - tip) / way.length() * length,
                  side(back.y() * 0.42, back.x() * -0.42);
    Shape& arrow = b.line(g, {tip, tip + back + side, tip + back - side}, {}, 1.5);
    arrow.closed = true;
    arrow.fill = color;
    return arrow;
}

void addLossCross(ShapeGroup& g, const ShapeBuilder& b, QPointF at, double width) {
    const double size = 3 * b.theme().textScale();
    for (const QPointF arm : {QPointF(size, size), QPointF(size, -size)})
        b.line(g, {at - arm, at + arm}, b.ink(Ink::Down), width);
}

void addLaneTick(ShapeGroup& g, const ShapeBuilder& b, QPointF at, TrafficKind kind) {
    const double half = 3.5 * b.theme().textScale();
    g.bounds = {at.x() - half, at.y() - half, 2 * half, 2 * half};
    b.rect(g, g.bounds, kind == TrafficKind::Disk ? 1 : half, b.ink(trafficInk(kind)), b.ink(Ink::Surface));
}

void addLaneMark(ShapeGroup& g, const ShapeBuilder& b, const QRectF& box, const QString& icon) {
    const QColor& color = b.ink(icon == QLatin1String("heal") ? Ink::LeadingText : Ink::DownText);
    g.bounds = box;
    b.rect(g, box, box.height() / 2, b.ink(Ink::Surface), color, 1.5);
    b.icon(g, box.adjusted(3, 3, -3, -3), icon, color);
}

void TimelinePen::drawLane(int lane) {
    const ActorId actor = m_line.actorOf(lane);
    const double y = m_frame.yOf(lane);
    const bool lit = actor == m_options.pointed.actor || actor == m_options.pointed.peer;
    ShapeGroup& g = group();
    g.target = {.kind = actor.isServer() ? HitKind::Server : HitKind::Client,
                .server = actor.server(),
                .client = actor.client()};
    g.name = actorText(actor, m_line.trace());
    g.bounds = {0, y - m_frame.pitch / 2, m_frame.lanes.left() - 2, m_frame.pitch};
    if (lit) m_b.rect(g, {0, g.bounds.top(), m_frame.lanes.right(), m_frame.pitch}, 0, faint(Ink::Accent, 50));
    write(g, g.bounds, g.name, Ink::Text, Ink::Surface);
    m_b.rect(g, {m_frame.lanes.left(), std::floor(y), m_frame.lanes.width(), 1}, 0, m_b.ink(Ink::Line));

    std::span<const LaneBand> bands = m_line.bands(actor);
    bands = {bands.begin(), std::partition_point(bands.begin(), bands.end(), [&](const LaneBand& b) {
                 return b.from.events <= m_horizon.events && xOf(b.from) <= m_frame.lanes.right();
             })};
    if (bands.empty()) return;
    const auto lastAt = [&](auto first, double x) {
        return std::partition_point(first + 1, bands.end(), [&](const LaneBand& b) { return xOf(b.from) <= x; }) - 1;
    };
    const double end = std::round(inLanes(std::min(xOf(m_horizon), xOf(m_line.toldTo())) + 3));
    auto band = lastAt(bands.begin(), m_frame.lanes.left());
    for (double x = std::round(inLanes(xOf(band->from))); x < end;) {
        // Bands that share three pixels are one, and trouble wins: an election of 200 ms is seen in a run of hours.
        const auto next = lastAt(band, x + 3);
        if (next != band) {
            const auto trouble = std::find_if(band, next, isTrouble);
            drawBand(lane, trouble == next ? *band : *trouble, x, std::min(end, x + 3));
            x += 3;
            band = next;
            continue;
        }
        const double right = next + 1 == bands.end() ? end : std::round(inLanes(xOf((next + 1)->from)));
        drawBand(lane, *band++, x, right);
        x = right;
    }
}

void TimelinePen::drawBand(int lane, const LaneBand& band, double left, double right) {
    const ActorId actor = m_line.actorOf(lane);
    const BandLook look = bandLook(band, m_line.trace().myIds());
    const QRectF box(left, std::round(m_frame.yOf(lane) - m_frame.band / 2), right - left, m_frame.band);
    ShapeGroup& g = group();
    g.target = {.kind = actor.isServer() ? HitKind::Server : HitKind::Client,
                .server = actor.server(),
                .client = actor.client(),
                .event = band.from.events - 1};
    g.bounds = box;
    const bool isInferred = band.certainty == Certainty::Inferred;
    QString word = isInferred ? tr("%1 (inferred)").arg(look.word) : look.word;
    if (band.cutOff) word = tr("%1 · cut off").arg(word);
    if (band.waitsForDisk) word = tr("%1 · slow fsync").arg(word);
    else if (band.isPreparing && !band.frozen) word = tr("%1 · not serving yet").arg(word);
    if (m_options.words) {
        g.name = tr("%1: %2").arg(actorText(actor, m_line.trace()), word);
        g.state = tr("from %1").arg(timeText(band.from.time, m_line.trace()));
    }
    // Votes have the colour of LOOKING, and proposals that of FOLLOWING: a band has its full colour only where it
    // begins.
    const bool pale = !band.frozen && band.hasServerState();
    m_b.rect(g, box, 0, m_b.ink(Ink::Surface));
    const int alpha = band.isPreparing ? 20 : band.state == LaneBand::State::Leading ? 120 : 64;
    const QColor fill = faint(bandInk(band), pale ? alpha : 255);
    m_b.rect(g, box, 0, fill);
    if (pale) m_b.rect(g, {left, box.top(), std::min(4.0, box.width()), box.height()}, 0, m_b.ink(bandInk(band)));
    if (band.certainty != Certainty::Logged)
        m_b.line(g, QPolygonF(box.adjusted(0.5, 0.5, -0.5, -0.5)), m_b.ink(isInferred ? Ink::Text : Ink::Line), 1,
                 {4, 3});
    else if (bandInk(band) == Ink::DownSurface || bandInk(band) == Ink::Raised)
        m_b.rect(g, box.adjusted(0.5, 0.5, -0.5, -0.5), 0, {},
                 m_b.ink(bandInk(band) == Ink::Raised ? Ink::LineStrong : Ink::Down));
    if (band.cutOff || band.waitsForDisk)
        for (const double y : {box.top() - 1.5, box.bottom() + 1.5})
            m_b.line(g, {{left, y}, {right, y}}, m_b.ink(Ink::Down), band.cutOff ? 1 : 2,
                     band.cutOff ? QVector<qreal>{5, 3} : QVector<qreal>());
    if (box.width() < 3.0 * m_frame.letters) return;
    // The word keeps off a mark at the band's beginning, and off the silences.
    const double width = widthOf(word);
    double x = left + m_frame.letters * 0.7;
    for (const auto& silence : m_silences)
        if (silence.area.right() > x && silence.area.left() < x + width) x = silence.area.right();
    if (x + width > right) return;
    for (const QColor& ground : {m_b.ink(Ink::Surface), fill})
        m_b.rect(m_bandWords, {x + 3, box.top() + 1, width - 6, box.height() - 2}, 0,
                 ground);  // no line runs through it
    write(m_bandWords, {x, box.top(), width, box.height()}, word, look.ink, pale ? Ink::Surface : bandInk(band));
}

void TimelinePen::findSilences() {
    const double width = CompressedTime::kWidth / m_frame.span * m_frame.lanes.width();
    if (m_options.measure != AxisMeasure::Compressed || width < 3) return;
    const auto& all = m_line.compressed().silences();
    for (auto s = std::partition_point(all.begin(), all.end(), [&](const auto& one) { return one.to <= m_from.time; });
         s != all.end() && s->from < m_to.time; ++s) {
        const SimTime to = std::min(s->to, m_horizon.time);
        const double left = std::round(inLanes(m_frame.xOf(s->place))),
                     right = std::round(inLanes(xOf(RunSpot{0, to})));
        m_silences.push_back({{left, m_frame.lanes.top(), right - left, m_frame.lanes.height()}, to - s->from});
    }
}

void TimelinePen::drawSilences() {
    for (const auto& [area, length] : m_silences) {
        ShapeGroup& g = group();
        m_b.rect(g, area, 0, faint(Ink::Raised, 215));
        const std::int64_t unit = length < sec(1) ? 1000 : length < sec(10) ? 100'000 : 1'000'000;
        const QStringList words = lengthText(usec((length.us + unit / 2) / unit * unit)).split(QLatin1Char(' '));
        if (std::any_of(words.begin(), words.end(),
                        [this, room = area.width()](const QString& word) { return widthOf(word) - 10 > room; }))
            continue;
        QRectF box(area.left(), 0, area.width(), m_frame.letters + 3);
        box.moveTop(area.center().y() - box.height() * static_cast<double>(words.size()) / 2);
        for (const QString& word : words) {
            write(g, box, word, Ink::Text, Ink::Raised);
            box.translate(0, box.height());
        }
    }
}

std::vector<TimelinePen::Column> TimelinePen::columnsOf(int count, const std::function<double(int)>& edge) const {
    std::vector<Column> columns;
    Column column;
    EventId before = 0;
    for (int i = 0; i <= count; ++i) {
        const EventId events = std::min(m_line.spotAt(edge(i), m_options.measure).events, m_horizon.events);
        column = {column.end, {}, 0, 0, events - std::exchange(before, events), false};
        for (std::size_t kind = 0; kind < kTrafficKinds; ++kind) {
            if (m_options.shown[kind]) column.end[kind] = m_line.strokes(kind).before(events);
            const std::size_t packets = travels(kind) ? column.end[kind] - column.first[kind] : 0;
            column.packets += packets;
            if (packets > column.end[column.most] - column.first[column.most]) column.most = kind;
        }
        if (i > 0) columns.push_back(column);
    }
    return columns;
}

void TimelinePen::findDense(std::vector<Column>& columns, std::size_t few) {
    constexpr int kCrack = 3;  // columns
    auto end = columns.begin();
    for (auto column = columns.begin(); column != columns.end(); ++column) {
        if (column->packets <= few) continue;
        if (end == columns.begin() || column - end > kCrack) end = column;
        for (; end <= column; ++end) end->dense = true;
    }
}

void TimelinePen::drawTraffic() {
    const QRectF& area = m_frame.lanes;
    std::vector<Column> columns = columnsOf(static_cast<int>(std::ceil(area.width() / kTrafficColumn)), [&](int i) {
        return m_frame.placeAt(inLanes(area.left() + i * kTrafficColumn));
    });
    std::vector<Stroke> lines;
    for (std::size_t kind = 0; kind < kTrafficKinds; ++kind)
        if (m_options.shown[kind] && m_from.events < m_horizon.events)
            m_line.strokes(kind).addCrossing(m_from.events, lines);
    std::size_t total = lines.size();
    for (const Column& column : columns) total += column.packets;
    const auto most = static_cast<std::size_t>(
        std::min(area.width() / 2, std::clamp(60'000 / area.height(), 180.0, 400.0)));  // long lines cost more
    findDense(columns, total <= most ? most : 1);
    if (lines.size() > most) {  // a burst that was sent before the left edge and is still on its way
        LaneReach reach;
        EventId last = 0;
        for (const Stroke& line : lines) {
            reach.add(line.lanes);
            last = std::max(last, std::min(line.end, m_horizon.events - 1));
        }
        const QRectF burst = surfaceOf(reach, area.left(), xOf(m_line.trace().at(last)));
        m_b.rect(group(), burst, 0, faint(Ink::LineStrong, 70));
        note(burst, packetsText(lines.size()));
        lines.clear();
    } else if (columns.front().dense) {
        lines.clear();  // the surface goes on to the left
    }
    for (const Column& column : columns)
        for (std::size_t kind = 0; kind < kTrafficKinds && !column.dense; ++kind)
            for (std::size_t i = column.first[kind]; i < column.end[kind] && travels(kind); ++i)
                lines.push_back(m_line.strokes(kind).all()[i]);
    const Pointing& pointed = m_options.pointed;
    const bool lights =
        pointed.event == kNoEvent &&
        (pointed.actor == ActorId()) == (pointed.peer == ActorId());  // a link or a write; a server lights its lane
    for (const Stroke& line : lines)
        drawStroke(line, lines.size() <= most / 3, lights && pointed.lights(m_line.trace().at(line.begin)));
    drawTicks(columns);
    group() = std::move(m_bandWords);
    drawSurface(columns);
}

QString TimelinePen::packetsText(std::size_t count) {
    return tr("%1 packets").arg(QLocale(QLocale::English).toString(static_cast<qulonglong>(count)));
}

QRectF TimelinePen::surfaceOf(LaneReach reach, double left, double right) const {
    const auto y = [&](int rank) {
        return std::round(
            std::clamp(m_frame.yOf(m_line.laneOfRank(rank)), m_frame.lanes.top(), m_frame.lanes.bottom()));
    };
    return {QPointF(left, y(reach.low)), QPointF(std::round(inLanes(right)), y(reach.high))};
}

/// Dense columns side by side are one surface, in the colour of its most frequent packets.
void TimelinePen::drawSurface(const std::vector<Column>& columns) {
    const auto dense = [](const Column& column) { return column.dense; };
    for (auto first = std::find_if(columns.begin(), columns.end(), dense); first != columns.end();) {
        const auto end = std::find_if_not(first, columns.end(), dense);
        const auto count = [&](std::size_t kind) { return (end - 1)->end[kind] - first->first[kind]; };
        LaneReach reach;
        std::size_t packets = 0, most = 0;
        for (std::size_t kind = 0; kind < kTrafficKinds; ++kind) {
            if (!travels(kind)) continue;
            reach.add(m_line.strokes(kind).reach(first->first[kind], (end - 1)->end[kind]));
            packets += count(kind);
            if (count(kind) * 10 > count(most) * 11)
                most = kind;  // there are as many ACKs as proposals: no flicker between them
        }
        const auto x = [&](auto column) {
            return m_frame.lanes.left() + static_cast<double>(column - columns.begin()) * kTrafficColumn;
        };
        const QRectF area = surfaceOf(reach, x(first), x(end));
        m_b.rect(group(), area, 0, faint(trafficInk(static_cast<TrafficKind>(most)), 64));
        if (area.height() > 0)
            note(area, area.width() > 10.0 * m_frame.letters ? packetsText(packets) : QString::number(packets));
        first = std::find_if(end, columns.end(), dense);
    }
}

/// Fsyncs below their band, timers above it. Too many to tell apart are a line along it.
void TimelinePen::drawTicks(const std::vector<Column>& columns) {
    for (const TrafficKind traffic : {TrafficKind::Disk, TrafficKind::Timers}) {
        const auto kind = static_cast<std::size_t>(traffic);
        const std::vector<Stroke>& all = m_line.strokes(kind).all();
        const std::size_t first = columns.front().first[kind], end = columns.back().end[kind];
        const auto y = [&](int lane) {
            return std::round(m_frame.yOf(lane) + (traffic == TrafficKind::Disk ? m_frame.band : -m_frame.band) / 2);
        };
        if (end - first <= columns.size()) {
            for (std::size_t i = first; i < end; ++i) {
                const Event& e = m_line.trace().at(all[i].begin);
                if (!m_frame.shows(m_line.laneOf(e.actor))) continue;
                addLaneTick(thing(HitKind::Decision, e), m_b, {std::round(xOf(e)), y(m_line.laneOf(e.actor))}, traffic);
            }
            continue;
        }
        std::vector<QRectF> runs(static_cast<std::size_t>(m_line.lanes()));
        ShapeGroup& g = group();
        const auto draw = [&](const QRectF& run) {
            if (!run.isNull()) m_b.rect(g, run & m_frame.lanes, 0, faint(trafficInk(traffic), 150));
        };
        for (std::size_t c = 0; c < columns.size(); ++c) {
            const double x = m_frame.lanes.left() + static_cast<double>(c) * kTrafficColumn;
            for (std::size_t i = columns[c].first[kind]; i < columns[c].end[kind]; ++i) {
                const int lane = m_line.laneOfRank(all[i].lanes.low);
                if (!m_frame.shows(lane)) continue;
                QRectF& run = runs[static_cast<std::size_t>(lane)];
                if (run.right() < x) draw(std::exchange(run, {x, y(lane) - 1, 0, 2}));
                run.setRight(x + kTrafficColumn);
            }
        }
        std::for_each(runs.begin(), runs.end(), draw);
    }
}

void TimelinePen::drawStroke(const Stroke& stroke, bool head, bool lit) {
    const Event& sent = m_line.trace().at(stroke.begin);
    const Event* end =
        stroke.end != kNoEvent && stroke.end < m_horizon.events ? &m_line.trace().at(stroke.end) : nullptr;
    const bool arrives = end && end->kind == EventKind::PacketDelivered;
    const int from = m_line.laneOf(sent.actor), to = m_line.laneOf(sent.peer);
    const double edge = m_frame.pitch < 2 * m_frame.band ? 0 : (to > from ? m_frame.band : -m_frame.band) / 2;
    QLineF way(xOf(sent), m_frame.yOf(from) + edge, arrives ? xOf(*end) : xOf(sent) + 4.0 * m_frame.letters,
               m_frame.yOf(to) - edge);
    if (!arrives) way.setLength(std::min(way.length() / 2, std::max(m_frame.pitch * 0.6, m_frame.letters * 1.5)));
    const std::optional<QLineF> seen = partWithin(way, m_frame.lanes);
    if (!seen) return;
    ShapeGroup& g = thing(HitKind::Packet, sent);
    g.target.sequence = static_cast<std::uint64_t>(fields::Packet{sent}.number());
    g.path = {seen->p1(), seen->p2()};
    g.bounds = g.path.boundingRect().adjusted(-4, -4, 4, 4);
    if (m_options.words)
        g.state = arrives ? tr("sent at %1, arrives after %2").arg(g.state, durationText(end->time - sent.time))
                          : (end ? tr("sent at %1, lost") : tr("sent at %1, has not arrived")).arg(g.state);
    const QColor& color = m_b.ink(trafficInk(trafficOf(sent)));
    const bool alone = lit && (m_options.pointed.event != kNoEvent || stroke.begin == m_options.selected ||
                               (end && end->id == m_options.selected));
    if (alone) {
        m_b.line(g, g.path, m_b.ink(Ink::Text), 10);
        if (m_frame.lanes.contains(way.p1()))
            m_b.ellipse(g, {way.p1() - QPointF(7, 7), QSizeF(14, 14)}, color, m_b.ink(Ink::Text), 2);
    }
    if (lit) m_b.line(g, g.path, m_b.ink(Ink::Surface), 6);
    const double width = m_b.theme().projector() ? 2 : (head && trafficOf(sent) == TrafficKind::Votes ? 1.4 : 1);
    m_b.line(g, g.path, color, lit ? 3 : width, end ? QVector<qreal>() : QVector<qreal>{3, 2});
    const QPointF tip = way.p2();
    if (!end || !m_frame.lanes.contains(tip)) return;
    if (!arrives) {
        addLossCross(g, m_b, tip, head ? 1.8 : 1);
    } else if (head && way.length() > 1) {
        Shape& arrow = addArrowHead(g, m_b, way, alone ? 15 : (lit || m_b.theme().projector() ? 10 : 6), color);
        if (alone) arrow.stroke = m_b.ink(Ink::Text);
    }
}

void TimelinePen::drawMarks() {
    const auto isCutOff = [&](ActorId actor, SimTime time) {
        const std::span<const LaneBand> bands = m_line.bands(actor);
        const auto next =
            std::partition_point(bands.begin(), bands.end(), [&](const LaneBand& b) { return b.from.time <= time; });
        return next != bands.begin() && (next - 1)->cutOff;
    };
    const double size = std::min(m_frame.band + 7, m_frame.pitch + 1);
    for (const bool crashes : {false, true}) {  // they lie on top
        std::map<int, double> last;
        for (const Timeline::Mark& mark : marks()) {
            const Event& e = mark.event;
            const QLatin1String icon(traitsOf(e.kind).icon);
            if (!hasTrait(e.kind, trait::OnLane) || (icon == QLatin1String("crash")) != crashes) continue;
            const bool heals = icon == QLatin1String("heal");
            const bool atPeer =
                e.peer != ActorId() &&
                isCutOff(e.peer, e.time - usec(heals ? 1 : 0));  // of a link's two ends the one that it leaves alone
            const int lane = m_line.laneOf(atPeer ? e.peer : e.actor);
            const double x = std::round(xOf(e));
            if (!m_frame.shows(lane) || x - last[lane] < size / 2) continue;
            last[lane] = x;
            addLaneMark(thing(HitKind::Decision, e), m_b, {x - size / 2, m_frame.yOf(lane) - size / 2, size, size},
                        icon);
        }
    }
}

/// Also where its kind is hidden or it is part of a surface.
void TimelinePen::drawLit(EventId event) {
    const Event* e = event >= 0 && event < m_horizon.events ? m_line.trace().find(event) : nullptr;
    if (!e) return;
    if (const Stroke* stroke = e->message == MessageType::None ? nullptr : m_line.strokeOf(*e))
        return drawStroke(*stroke, true, true);
    const int lane = m_line.laneOf(e->actor);
    const QPointF at(xOf(*e), m_frame.shows(lane) ? m_frame.yOf(lane) : m_frame.lanes.top() + 4);
    if (at.x() != inLanes(at.x())) return;
    const double radius = m_frame.shows(lane) ? m_frame.band / 2 + 4 : 3;
    ShapeGroup& g = thing(HitKind::Decision, *e);
    g.bounds = {at.x() - radius, at.y() - radius, 2 * radius, 2 * radius};
    m_b.ellipse(g, g.bounds, {}, m_b.ink(Ink::Surface), 4);
    m_b.ellipse(g, g.bounds, {}, m_b.ink(Ink::Text), 2);
}

}  // namespace zab
