// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/sequence_layout.h"

namespace zab {
namespace {

constexpr double kSequenceLabelHeight = 1.3, kSequenceGap = 0.3;

/// How far to the right each height is taken.
class Skyline {
public:
    explicit Skyline(const Roster& roster)
        : m_top(roster.heading.top()),
          m_taken(indexOf(roster.footer.bottom() + 2) + 1, roster.lanes.left() - kSequenceGap) {}

    /// How far these must move right to be clear of all that is taken.
    double shiftFor(const std::vector<QRectF>& rects) const {
        double shift = 0;
        for (const QRectF& rect : rects)
            for (std::size_t i = clamped(rect.top()); i <= clamped(rect.bottom()); ++i)
                shift = std::max(shift, m_taken[i] + kSequenceGap - rect.left());
        return shift;
    }

    void take(const QRectF& rect) {
        for (std::size_t i = clamped(rect.top()); i <= clamped(rect.bottom()); ++i)
            m_taken[i] = std::max(m_taken[i], rect.right());
    }

private:
    static constexpr double kSlice = 0.2;

    std::size_t indexOf(double y) const { return static_cast<std::size_t>(std::max(0.0, (y - m_top) / kSlice)); }
    std::size_t clamped(double y) const { return std::min(indexOf(y), m_taken.size() - 1); }

    double m_top;
    std::vector<double> m_taken;
};

/// "PROPOSAL 1.3: 3 lost"
QString sequenceWordsOf(const SequenceColumn& column) {
    using enum SequenceArrow::Fate;
    QString words = column.label;
    const auto lost = std::ranges::count(column.arrows, Lost, &SequenceArrow::fate);
    const auto held = std::ranges::count(column.arrows, Held, &SequenceArrow::fate);
    const bool isOne = column.arrows.size() == 1;
    if (lost > 0)
        words = isOne ? ViewText::tr("%1: lost").arg(words) : ViewText::tr("%1: %2 lost").arg(words).arg(lost);
    else if (held > 0)
        words = isOne ? ViewText::tr("%1: held").arg(words) : ViewText::tr("%1: %2 held").arg(words).arg(held);
    return words;
}

double ownWidthOf(const Canvas& canvas, const Roster& roster, const SequenceColumn& column) {
    switch (column.kind) {
        case SequenceColumn::Kind::Fan: return column.arrows.size() > 1 ? 3.2 : 1.8;
        case SequenceColumn::Kind::Mark: return std::min(1.6, roster.rowHeight());
        case SequenceColumn::Kind::Disk: return canvas.widthOf(column.label, kSequenceLabelType) + 0.7;
        case SequenceColumn::Kind::Line: return 0.2;
        default: return 1.2;
    }
}

/// All that it draws, except its label.
std::vector<QRectF> outlineOfColumn(const Roster& roster, const PlacedColumn& placed) {
    const SequenceColumn& column = *placed.column;
    std::vector<QRectF> rects;
    for (const SequenceArrow& arrow : column.arrows) {
        const QLineF line = sequenceLineOf(roster, placed, arrow);
        const int pieces = std::max(1, static_cast<int>(std::abs(line.dy()) / 1.2));
        for (int i = 0; i < pieces; ++i)
            rects.push_back(QRectF(line.pointAt(1.0 * i / pieces), line.pointAt((i + 1.0) / pieces)).normalized());
        rects.emplace_back(line.p2() - QPointF(0.35, 0.35), QSizeF(0.7, 0.7));
    }
    for (const ActorId lane : column.lanes) rects.push_back(sequenceMarkOf(roster, placed, lane));
    if (rects.empty())
        rects.emplace_back(QPointF(placed.left, roster.lanes.top()), QPointF(placed.right, roster.footer.bottom()));
    return rects;
}

/// On its arrows, between two lanes. Arrows that are too short to show around a label have it beside them.
std::vector<QPointF> labelCentersOfFan(const Roster& roster, const PlacedColumn& placed, double width) {
    constexpr double kShortest = 3.2;
    const auto lengthOf = [&](const SequenceArrow& arrow) {
        return std::abs(sequenceLineOf(roster, placed, arrow).dy());
    };
    const QLineF longest =
        sequenceLineOf(roster, placed, *std::ranges::max_element(placed.column->arrows, {}, lengthOf));
    std::vector<double> ends;
    for (const SequenceArrow& arrow : placed.column->arrows) ends.push_back(sequenceLineOf(roster, placed, arrow).y2());
    std::vector<double> lanes;
    for (const ServerRow& row : roster.servers) lanes.push_back(row.card.center().y());
    for (const ClientRow& row : roster.clients) lanes.push_back(row.card.center().y());
    lanes.push_back(roster.chipLine.center().y());
    std::vector<QPointF> centers;
    for (std::size_t i = 1; i < lanes.size() && std::abs(longest.dy()) >= kShortest; ++i) {
        const double y = (lanes[i - 1] + lanes[i]) / 2, share = (y - longest.y1()) / longest.dy();
        const auto wouldHide = [y](double end) { return std::abs(end - y) < kSequenceLabelHeight / 2 + 0.3; };
        if (share > 0 && share < 1 && std::ranges::none_of(ends, wouldHide)) centers.push_back(longest.pointAt(share));
    }
    std::ranges::sort(centers, {}, [&longest](QPointF center) { return std::abs(center.y() - longest.center().y()); });
    if (centers.empty()) centers.emplace_back(placed.right + 0.5 + width / 2, longest.center().y());
    return centers;
}

/// The preferred one first.
std::vector<QPointF> labelCentersOf(const Roster& roster, const PlacedColumn& placed, double width) {
    const SequenceColumn& column = *placed.column;
    if (column.kind == SequenceColumn::Kind::Fan) return labelCentersOfFan(roster, placed, width);
    if (column.kind == SequenceColumn::Kind::Mark) {
        QRectF marks;
        for (const ActorId lane : column.lanes) marks |= sequenceMarkOf(roster, placed, lane);
        const double above = marks.top() - kSequenceLabelHeight / 2, below = marks.bottom() + kSequenceLabelHeight / 2;
        std::vector<QPointF> centers;
        for (const double x : {placed.middle(), placed.left + width / 2})
            for (const double y : {above, below})
                if (y < roster.footer.center().y() + 0.1) centers.emplace_back(x, y);
        return centers;
    }
    // The line above the lanes may have room for two labels.
    const QRectF& head = roster.columnHeads;
    const double lower = head.bottom() - 0.55,
                 x = column.kind == SequenceColumn::Kind::Line ? placed.left + width / 2 - 0.3 : placed.middle();
    if (head.height() < 2.2) return {{x, lower}};
    return {{x, lower}, {x, lower - 1.15}};
}

/// Time runs on where two columns share a lane, so there the later one begins after the end of the earlier one.
double earliestLeftOf(const SequenceColumn& column, std::map<ActorId, double>& busyUntil, double previousLeft) {
    double left = previousLeft + 0.3;
    for (const SequenceArrow& arrow : column.arrows) left = std::max(left, busyUntil[arrow.from] + 0.2);
    for (const ActorId lane : column.lanes) left = std::max(left, busyUntil[lane] + 0.2);
    return left;
}

}  // namespace

QLineF sequenceLineOf(const Roster& roster, const PlacedColumn& placed, const SequenceArrow& arrow) {
    QLineF line(placed.left, roster.yOf(arrow.from), placed.right, roster.yOf(arrow.to));
    const double height = std::abs(line.dy());
    const double shortBy = arrow.fate == SequenceArrow::Fate::Arrived ? 0.25 : std::min(height * 0.35, 0.95);
    if (height > shortBy) line.setP2(line.pointAt(1 - shortBy / height));
    return line;
}

QRectF sequenceMarkOf(const Roster& roster, const PlacedColumn& placed, ActorId lane) {
    const double height = std::min(placed.column->kind == SequenceColumn::Kind::Disk ? 1.4 : 1.6, roster.rowHeight());
    return {placed.left, roster.yOf(lane) - height / 2, placed.right - placed.left, height};
}

std::vector<PlacedColumn> placeColumns(const Canvas& canvas, const Roster& roster,
                                       std::span<const SequenceColumn> columns) {
    Skyline skyline(roster);
    std::map<ActorId, double> busyUntil;
    std::vector<PlacedColumn> all;
    double previousLeft = roster.lanes.left();
    for (const SequenceColumn& column : columns) {
        PlacedColumn placed{&column, earliestLeftOf(column, busyUntil, previousLeft)};
        placed.right = placed.left + ownWidthOf(canvas, roster, column);
        std::vector<QRectF> rects = outlineOfColumn(roster, placed);
        double shift = skyline.shiftFor(rects);
        if (column.kind != SequenceColumn::Kind::Disk) {
            placed.words = sequenceWordsOf(column);
            const bool isPill = column.kind == SequenceColumn::Kind::Fan;
            const QSizeF size(std::min(roster.lanes.width() * 0.6,
                                       canvas.widthOf(placed.words, kSequenceLabelType) + (isPill ? 1 : 0.4)),
                              column.lanes.empty() && !isPill ? 1.1 : kSequenceLabelHeight);
            double best = std::numeric_limits<double>::max(), shiftOfBest = 0;
            for (const QPointF center : labelCentersOf(roster, placed, size.width())) {
                const QRectF label(center - QPointF(size.width(), size.height()) / 2, size);
                const double needed = std::max(shift, skyline.shiftFor({label}));
                const double cost = needed + 0.3 * (label.right() - placed.right);
                if (cost > best - 0.2) continue;
                best = cost, shiftOfBest = needed, placed.label = label;
            }
            shift = shiftOfBest;
            rects.push_back(placed.label);
        }
        placed.left += shift, placed.right += shift;
        placed.label.translate(shift, 0);
        for (const QRectF& rect : rects) {
            skyline.take(rect.translated(shift, 0));
            placed.reach = std::max(placed.reach, rect.right() + shift);
        }
        for (const SequenceArrow& arrow : column.arrows) busyUntil[arrow.to] = placed.right;
        for (const ActorId lane : column.lanes) busyUntil[lane] = placed.right;
        previousLeft = column.chapter == SequenceColumn::Chapter::Action ? placed.middle() : placed.left;
        all.push_back(std::move(placed));
    }
    return all;
}

}  // namespace zab
