// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/history_layout.h"

#include "ui/views/kit/parts.h"
#include "ui/views/sequence/history_rows.h"
#include "ui/words/narration/history_words.h"
#include "ui/words/text/stage_words.h"

#include <set>

namespace zab {
namespace {

using HistoryLook = HistoryLayout::Look;
using HistoryItem = HistoryLayout::Item;

constexpr double kFaultLane = 1.45, kWidestLabel = 40, kLeastForLabel = 1.2;

/// Puts the items on an axis that begins at 0. Each stop is right of the one before, and each label gets its width.
class HistoryAxis {
public:
    HistoryAxis(const Canvas& canvas, const ViewInput& in, const HistoryContent& content, const HistoryRows& rows,
                HistoryLook look, double widest)
        : m_canvas(canvas), m_in(in), m_content(content), m_rows(rows), m_look(look), m_widest(widest) {
        addCalls();
        addCommitsAndFaults();
        std::ranges::stable_sort(m_stops, {}, &Stop::event);
        place();
    }

    struct Stop {
        enum class Kind : std::uint8_t { Sent, Ended, Notified, Committed, Broken, Repaired };
        EventId event = kNoEvent;
        Kind kind = Kind::Sent;
        std::size_t item = 0;
        double x = 0;
    };
    const std::vector<Stop>& stops() const { return m_stops; }

    std::vector<HistoryItem> calls, notifications, commits, faults;
    double width = 0;

private:
    double widthOf(const QString& words, const Type& type) const {
        return words.isEmpty() ? 0 : std::min(m_widest, m_canvas.widthOf(words, type));
    }

    QRectF rectIn(std::size_t lane, double width, double height) const {
        const HistoryRows::Lane& room = m_rows.lanes[lane];
        const double fitted = std::min(height, room.height * (room.height < 1 ? 0.7 : 0.9));
        return {0, room.top + (room.height - fitted) / 2, width, fitted};
    }

    void addCall(std::size_t index, std::size_t lane) {
        const HistoryCall& call = m_content.history.calls[index];
        HistoryItem item{index};
        if (m_rows.lanes[lane].height > kLeastForLabel && (!m_look.isCrowded || m_content.isInConflict(index))) {
            item.words = historyCallWords(call, m_look.hasPaths);
            const bool namesServer = call.missed != Zxid() && m_look.lines == 2;
            item.moreWords =
                "→ " + (namesServer ? historyReplyFrom(call, m_in.cluster.myIds) : historyReplyWords(call));
            if (m_look.lines == 1) item.words += u' ' + std::exchange(item.moreWords, {});
            if (m_look.lines == 1 && m_look.size == TextSize::Small)
                item.words = historyBriefWords(call, m_look.hasPaths);
        }
        const double words = std::max(widthOf(item.words, m_look.type()), widthOf(item.moreWords, m_look.type()));
        item.rect = rectIn(lane, words > 0 ? words + 0.85 : 0, m_look.barHeight());
        m_stops.push_back({call.sent, Stop::Kind::Sent, calls.size()});
        if (call.ended != kNoEvent) m_stops.push_back({call.ended, Stop::Kind::Ended, calls.size()});
        calls.push_back(std::move(item));
    }

    void addCalls() {
        const CallHistory& history = m_content.history;
        for (std::size_t i = 0; i < history.calls.size(); ++i)
            if (m_rows.ofCalls[i] != HistoryRows::kNoLane) addCall(i, m_rows.ofCalls[i]);
        for (std::size_t i = 0; i < history.notifications.size(); ++i) {
            const std::size_t lane = m_rows.ofNotifications[i];
            if (lane == HistoryRows::kNoLane) continue;
            HistoryItem item{i};
            if (!m_look.isCrowded && m_rows.lanes[lane].height > kLeastForLabel) {
                item.words = ViewText::tr("notified:");
                item.moreWords = historyNotificationWords(history.notifications[i]);
                if (m_look.lines == 1) item.words += u' ' + std::exchange(item.moreWords, {});
            }
            const double words = std::max(widthOf(item.words, m_look.type()), widthOf(item.moreWords, m_look.type()));
            item.rect = rectIn(lane, words > 0 ? words + 0.85 : 0.4, m_look.barHeight());
            m_stops.push_back({history.notifications[i].event, Stop::Kind::Notified, notifications.size()});
            notifications.push_back(std::move(item));
        }
    }

    bool concernsConflict(Zxid write) const {
        return std::ranges::any_of(m_content.verdict->conflict, [&](std::size_t index) {
            const HistoryCall& call = m_content.history.calls[index];
            return (call.isWrite() ? call.zxid : call.saw) == write;
        });
    }

    void addCommitsAndFaults() {
        const CallHistory& history = m_content.history;
        for (std::size_t i = 0; i < history.commits.size(); ++i) {
            HistoryItem item{i};
            if (!m_look.isCrowded || concernsConflict(history.commits[i].zxid)) {
                item.words = historyCommitWords(history.commits[i], history, m_look.hasPaths);
                item.moreWords = zxidWord(history.commits[i].zxid);
            }
            item.rect.setWidth(std::max(widthOf(item.words, m_look.type()), widthOf(item.moreWords, kHistoryNoteType)));
            m_stops.push_back({history.commits[i].event, Stop::Kind::Committed, i});
            commits.push_back(std::move(item));
        }
        for (std::size_t i = 0; i < m_content.faults.size(); ++i) {
            const FaultBand& fault = m_content.faults[i];
            faults.push_back({i, {0, 0, widthOf(fault.words, kHistoryNoteType) + 0.9, 0}, fault.words});
            if (fault.from >= history.first) m_stops.push_back({fault.from, Stop::Kind::Broken, i});
            if (fault.to > fault.from) m_stops.push_back({fault.to, Stop::Kind::Repaired, i});
        }
    }

    void place() {
        const double gap = m_look.isCrowded ? 0.2 : 0.5;
        std::vector<double> freeInLane(m_rows.lanes.size());
        double x = 0.8, freeOnLine = 0;
        const auto begin = [&](HistoryItem& item, std::size_t lane) {
            item.rect.moveLeft(x = std::max(x, freeInLane[lane]));
            freeInLane[lane] = item.rect.right() + gap;
        };
        for (auto stop = m_stops.begin(); stop != m_stops.end(); ++stop) {
            x += gap;
            const std::size_t i = stop->item;
            switch (stop->kind) {
                case Stop::Kind::Sent:
                    // The back row has to see that a stale read began after the other call had ended.
                    if (m_content.verdict && m_content.verdict->staleRead == calls[i].index) x += 1;
                    begin(calls[i], m_rows.ofCalls[calls[i].index]);
                    break;
                case Stop::Kind::Ended: calls[i].rect.setRight(x = std::max(x, calls[i].rect.right())); break;
                case Stop::Kind::Notified:
                    begin(notifications[i], m_rows.ofNotifications[notifications[i].index]);
                    break;
                case Stop::Kind::Committed:
                    // Where nothing else happens meanwhile, the commit is drawn below the middle of its call.
                    if (const auto next = std::next(stop); next != m_stops.end() && next->kind == Stop::Kind::Ended)
                        x = std::max(x, calls[next->item].rect.center().x());
                    if (!commits[i].words.isEmpty()) x = std::max(x, freeOnLine + commits[i].rect.width() / 2);
                    commits[i].rect.moveLeft(x - commits[i].rect.width() / 2);
                    if (!commits[i].words.isEmpty()) freeOnLine = commits[i].rect.right() + 0.7;
                    break;
                case Stop::Kind::Broken: faults[i].rect.moveLeft(x); break;
                case Stop::Kind::Repaired:
                    x = m_look.isCrowded ? x : std::max(x, faults[i].rect.right());
                    faults[i].rect.setRight(x);
                    break;
            }
            stop->x = x;
        }
        width = std::max(x + 1, freeOnLine - 0.6);
        for (const auto* items : {&calls, &notifications, &faults})
            for (const HistoryItem& item : *items) width = std::max(width, item.rect.right() + 0.1);
    }

    const Canvas& m_canvas;
    const ViewInput& m_in;
    const HistoryContent& m_content;
    const HistoryRows& m_rows;
    HistoryLook m_look;
    double m_widest;
    std::vector<Stop> m_stops;
};

bool isOfOneZnode(const CallHistory& history) {
    std::set<std::string_view> paths;
    for (const HistoryCall& call : history.calls)
        for (const ZnodeOp& op : call.ops)
            if (op.op != OpCode::Sync) paths.insert(op.isSequential ? std::string_view() : op.path);
    return paths.size() == 1 && !paths.contains({});
}

/// Returns the looks that fit the lanes, the most legible first and the narrowest last.
std::vector<HistoryLook> looksOfHistory(const CallHistory& history, double laneHeight) {
    constexpr std::size_t kMostForLargeText = 24;
    const bool needsPaths = !isOfOneZnode(history);
    std::vector<HistoryLook> looks;
    for (const TextSize size : {TextSize::Large, TextSize::Body, TextSize::Small})
        for (const bool hasPaths : {true, false}) {
            HistoryLook look{size, 2, hasPaths};
            if (look.barHeight() > 0.9 * laneHeight) look.lines = 1;
            const bool fits = size == TextSize::Small || look.barHeight() <= 0.9 * laneHeight;
            if (fits && (hasPaths || !needsPaths)) looks.push_back(look);
        }
    if (history.calls.size() > kMostForLargeText) looks.erase(looks.begin(), std::prev(looks.end()));
    return looks;
}

/// Returns the left and the right end of the conflict on the axis.
std::pair<double, double> reachOfConflict(const HistoryAxis& axis, const HistoryContent& content) {
    std::pair reach(axis.width, 0.0);
    for (const HistoryItem& call : axis.calls)
        if (content.isInConflict(call.index))
            reach = {std::min(reach.first, call.rect.left() - 0.3), std::max(reach.second, call.rect.right() + 0.3)};
    return reach;
}

/// While the traffic plays, a page that stayed at a conflict would seem frozen.
bool followsTraffic(const ViewInput& in) { return in.cluster.playing && in.cluster.traffic.isOn; }

/// The page shows the end of the history, unless the user has scrolled or the conflict is earlier.
double offsetOfPage(const HistoryAxis& axis, const ViewInput& in, const HistoryContent& content, double width) {
    const double last = std::max(0.0, axis.width - width);
    if (in.options.sequenceStart) {
        const auto stop =
            std::ranges::lower_bound(axis.stops(), *in.options.sequenceStart, {}, &HistoryAxis::Stop::event);
        if (stop == axis.stops().begin()) return 0;
        return stop == axis.stops().end() ? last : std::min(last, stop->x - 0.3);
    }
    const auto [left, right] = reachOfConflict(axis, content);
    return followsTraffic(in) ? last : std::clamp(std::max(left, right - width), 0.0, last);
}

void addScrolling(HistoryLayout& layout, const HistoryAxis& axis, double offset) {
    const std::vector<HistoryAxis::Stop>& stops = axis.stops();
    const double stride = layout.page.width() / 2;
    const auto stopFrom = [&stops](double x) { return std::ranges::lower_bound(stops, x, {}, &HistoryAxis::Stop::x); };
    if (offset > 0) layout.earlier = std::max(stops.begin() + 1, stopFrom(offset - stride))[-1].event;
    if (const auto next = stopFrom(offset + stride); offset + layout.page.width() < axis.width - 0.01)
        layout.later = next == stops.end() ? stops.back().event + 1 : next->event;
}

/// Overlapping faults are stacked, and those without a lane are left out. The newest get theirs first.
void stackFaults(HistoryLayout& layout, int lanes) {
    std::vector<double> takenFrom(static_cast<std::size_t>(lanes), std::numeric_limits<double>::max());
    for (auto fault = layout.faults.rbegin(); fault != layout.faults.rend(); ++fault) {
        const auto lane = std::ranges::find_if(takenFrom, [&](double left) { return fault->rect.right() <= left; });
        if (lane == takenFrom.end()) continue;
        *lane = fault->rect.left();
        fault->rect.moveTop(layout.page.top() + static_cast<double>(lane - takenFrom.begin()) * kFaultLane);
        fault->rect.setHeight(kFaultLane - 0.15);
    }
    std::erase_if(layout.faults, [](const HistoryItem& fault) { return fault.rect.height() == 0; });
}

void putOnPage(HistoryLayout& layout, HistoryAxis axis, const HistoryContent& content, double offset, double rowsTop) {
    constexpr double kMostStretch = 1.5;
    const double stretch = std::clamp(layout.page.width() / axis.width, 1.0, kMostStretch);
    const auto xOf = [&](double x) { return layout.page.left() + (x - offset) * stretch; };
    layout.startX = xOf(0.4);
    layout.endX = std::max(xOf(axis.width), layout.page.right());
    for (HistoryItem& call : axis.calls) {
        const bool isOpen = content.history.calls[call.index].ended == kNoEvent;
        call.rect = {QPointF(xOf(call.rect.left()), rowsTop + call.rect.top()),
                     QPointF(isOpen ? layout.endX : xOf(call.rect.right()), rowsTop + call.rect.bottom())};
    }
    for (HistoryItem& mark : axis.notifications) mark.rect.moveTo(xOf(mark.rect.left()), rowsTop + mark.rect.top());
    for (HistoryItem& commit : axis.commits) commit.rect.moveCenter({xOf(commit.rect.center().x()), layout.lineY});
    for (HistoryItem& fault : axis.faults) {
        const bool lasts = content.faults[fault.index].to == kNoEvent;
        fault.rect = {QPointF(xOf(fault.rect.left()), 0), QPointF(lasts ? layout.endX : xOf(fault.rect.right()), 0)};
    }
    layout.calls = std::move(axis.calls);
    layout.notifications = std::move(axis.notifications);
    layout.commits = std::move(axis.commits);
    layout.faults = std::move(axis.faults);
}

}  // namespace

HistoryLayout historyLayoutOf(const Canvas& canvas, const ViewInput& in, const HistoryContent& content,
                              const QRectF& page) {
    const bool isLow = page.height() < 15;
    // The first fault has its lane in advance, or the rows would move under the pointer.
    const int mostLanes = isLow ? 1 : page.height() < 20 ? 2 : 3;
    const int faultLanes =
        std::clamp(static_cast<int>(content.faults.size()), isLow || in.options.isFile ? 0 : 1, mostLanes);
    const double rowsTop = page.top() + faultLanes * kFaultLane, aboveLine = 1.4,
                 belowLine = page.height() < 11 ? 1.8 : 3.3;
    const HistoryRows rows = historyRowsOf(in, content, page.bottom() - belowLine - aboveLine - rowsTop);
    HistoryLayout layout;
    layout.page = page;
    layout.hiddenClients = rows.hiddenClients;
    for (const HistoryRows::Lane& lane : rows.lanes) {
        const QRectF rect(page.left(), rowsTop + lane.top, page.width(), lane.height);
        if (layout.rows.empty() || layout.rows.back().client != lane.client) layout.rows.push_back({lane.client, rect});
        layout.rows.back().rect.setBottom(rect.bottom());
    }
    layout.lineY = page.bottom() - belowLine;

    std::optional<HistoryAxis> axis;
    const auto place = [&](HistoryLook look) {
        layout.look = look;
        return axis.emplace(canvas, in, content, rows, look, std::min(kWidestLabel / look.lines, page.width() * 0.85))
            .width;
    };
    for (const HistoryLook look : looksOfHistory(content.history, rows.laneHeight))
        if (place(look) <= page.width()) break;
    if (const auto [left, right] = reachOfConflict(*axis, content);
        right - left > page.width() && !in.options.sequenceStart && !followsTraffic(in))
        place({layout.look.size, layout.look.lines, layout.look.hasPaths, true});
    const double offset = offsetOfPage(*axis, in, content, page.width());
    layout.isCutOff = axis->width > page.width() || layout.look.isCrowded;
    addScrolling(layout, *axis, offset);
    if (layout.look.isCrowded && !layout.earlier) layout.earlier = content.history.first;
    putOnPage(layout, *std::move(axis), content, offset, rowsTop);
    stackFaults(layout, faultLanes);
    return layout;
}

}  // namespace zab
