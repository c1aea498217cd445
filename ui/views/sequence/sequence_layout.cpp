// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/sequence_layout.h"

#include "ui/words/text/verdict_words.h"

namespace zab {
namespace {

constexpr double kSequenceLabelHeight = 1.3, kSequenceGap = 0.3;

/// How far to the right each height is taken.
class OccupiedWidths {
public:
    explicit OccupiedWidths(const Roster& roster)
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

/// "PROPOSAL 1.3 (3 of 4 lost)". A lane that several share does not tell who is meant, so the label does.
QString sequenceWordsOf(const Roster& roster, const SequenceColumn& column, const MyIds& ids) {
    using enum SequenceArrow::Fate;
    QString words = column.label;
    const auto lost = std::ranges::count(column.arrows, Lost, &SequenceArrow::fate);
    const auto held = std::ranges::count(column.arrows, Held, &SequenceArrow::fate);
    const auto all = std::ssize(column.arrows);
    const auto counted = [&](std::ptrdiff_t count, const QString& ofAll, const QString& ofSome) {
        return count == all ? ofAll.arg(words) : ofSome.arg(words, QString::number(count), QString::number(all));
    };
    if (lost > 0) words = counted(lost, ViewText::tr("%1 (lost)"), ViewText::tr("%1 (%2 of %3 lost)"));
    else if (held > 0) words = counted(held, ViewText::tr("%1 (held)"), ViewText::tr("%1 (%2 of %3 held)"));
    std::vector<ActorId> clients = column.lanes();
    std::erase_if(clients, [](ActorId actor) { return !actor.isClient(); });
    if (std::ranges::all_of(clients, [&roster](ActorId client) { return roster.hasRow(client); })) return words;
    std::ranges::sort(clients, {}, [](ActorId actor) { return actor.client(); });
    return ViewText::tr("%1: %2").arg(actorsText(clients, ids, 3), words);
}

double ownWidthOf(const Canvas& canvas, const Roster& roster, const SequenceColumn& column) {
    switch (column.kind) {
        case SequenceColumn::Kind::Fan: return column.arrows.size() > 1 ? 2.6 : 1.3;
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
    for (const SequenceMark& mark : column.marks) rects.push_back(sequenceMarkOf(roster, placed, mark.lane));
    if (rects.empty())
        rects.emplace_back(QPointF(placed.left, roster.lanes.top()), QPointF(placed.right, roster.footer.bottom()));
    return rects;
}

/// From the left to the right edge of what these arrows take up beside a label at that height.
std::pair<double, double> spanOfArrowsAt(const std::vector<QLineF>& lines, double y) {
    constexpr double kHalf = kSequenceLabelHeight / 2, kHead = 0.45, kClear = 0.05;
    double left = std::numeric_limits<double>::max(), right = 0;
    const auto take = [&](double x, double margin) {
        left = std::min(left, x - margin);
        right = std::max(right, x + margin);
    };
    for (const QLineF& line : lines) {
        if (std::abs(line.y2() - y) < kHalf + kHead) take(line.x2(), kHead);
        if (std::abs(line.center().y() - y) > std::abs(line.dy()) / 2 + kHalf) continue;
        for (const double edge : {y - kHalf, y + kHalf})
            take(line.pointAt(line.dy() == 0 ? 0 : std::clamp((edge - line.y1()) / line.dy(), 0.0, 1.0)).x(), kClear);
    }
    return {left, right};
}

/// Like a flag on its outermost arrow, so that it covers none. It is between two lanes if the arrows reach that far.
std::vector<QPointF> labelCentersOfFan(const Roster& roster, const PlacedColumn& placed, double width) {
    std::vector<QLineF> lines;
    lines.reserve(placed.column->arrows.size());
    for (const SequenceArrow& arrow : placed.column->arrows) lines.push_back(sequenceLineOf(roster, placed, arrow));
    const QLineF longest = std::ranges::max(lines, {}, [](const QLineF& line) { return std::abs(line.dy()); });
    const auto offCenter = [&longest](double y) { return std::abs(y - longest.center().y()); };
    std::vector<double> lanes, heights;
    for (const ServerRow& row : roster.servers) lanes.push_back(row.card.center().y());
    for (const ClientRow& row : roster.clients) lanes.push_back(row.card.center().y());
    lanes.push_back(roster.chipLine.center().y());
    for (std::size_t i = 1; i < lanes.size(); ++i)
        if (const double y = (lanes[i - 1] + lanes[i]) / 2; offCenter(y) < std::abs(longest.dy()) / 2)
            heights.push_back(y);
    if (heights.empty()) heights.push_back(longest.center().y());
    std::ranges::stable_sort(heights, {}, offCenter);
    std::vector<QPointF> centers;
    for (const double y : heights) {
        const auto [left, right] = spanOfArrowsAt(lines, y);
        centers.emplace_back(right + width / 2, y);
        centers.emplace_back(left - width / 2, y);
    }
    return centers;
}

/// The preferred one first.
std::vector<QPointF> labelCentersOf(const Roster& roster, const PlacedColumn& placed, double width) {
    const SequenceColumn& column = *placed.column;
    if (column.kind == SequenceColumn::Kind::Fan) return labelCentersOfFan(roster, placed, width);
    if (column.kind == SequenceColumn::Kind::Mark) {
        QRectF marks;
        for (const SequenceMark& mark : column.marks) marks |= sequenceMarkOf(roster, placed, mark.lane);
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
                                       std::span<const SequenceColumn> columns, const MyIds& ids, double right) {
    // Narrow lanes show fewer columns rather than shortened labels.
    const double widestLabel = std::max(roster.lanes.width() * 0.6, std::min(17.0, roster.lanes.width() - 3.5));
    OccupiedWidths occupied(roster);
    std::vector<PlacedColumn> all;
    for (const SequenceColumn& column : columns) {
        const double width = ownWidthOf(canvas, roster, column);
        const double start = (all.empty() ? roster.lanes.left() : all.back().end()) + kSequenceGap;
        const double left = column.arrows.empty() ? start - width / 4 : start;
        PlacedColumn placed{&column, left, left + width};
        std::vector<QRectF> rects = outlineOfColumn(roster, placed);
        double shift = occupied.shiftFor(rects);
        if (column.kind != SequenceColumn::Kind::Disk) {
            placed.words = sequenceWordsOf(roster, column, ids);
            const bool isPill = column.kind == SequenceColumn::Kind::Fan;
            const QSizeF size(
                std::min(widestLabel, canvas.widthOf(placed.words, kSequenceLabelType) + (isPill ? 1 : 0.4)),
                column.marks.empty() && !isPill ? 1.1 : kSequenceLabelHeight);
            double best = std::numeric_limits<double>::max(), shiftOfBest = 0;
            for (const QPointF center : labelCentersOf(roster, placed, size.width())) {
                const QRectF label(center - QPointF(size.width(), size.height()) / 2, size);
                const double needed =
                    std::max(shift, occupied.shiftFor({label.adjusted(isPill ? -kSequenceGap : 0, 0, 0, 0)}));
                const double cost = needed + 0.3 * (label.right() - placed.right);
                if (cost > best - 0.2) continue;
                best = cost, shiftOfBest = needed, placed.label = label;
            }
            shift = shiftOfBest;
            // A label must be nearer to its own arrow than to any other.
            rects.push_back(placed.label.adjusted(0, 0, isPill ? kSequenceGap : 0, 0));
        }
        placed.left += shift, placed.right += shift;
        placed.label.translate(shift, 0);
        for (const QRectF& rect : rects) {
            occupied.take(rect.translated(shift, 0));
            placed.reach = std::max(placed.reach, rect.right() + shift);
        }
        all.push_back(std::move(placed));
        if (all.back().reach > right) break;
    }
    return all;
}

}  // namespace zab
