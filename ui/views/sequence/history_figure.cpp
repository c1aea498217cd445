// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/history_figure.h"

#include "ui/views/kit/parts.h"
#include "ui/words/narration/history_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

class HistoryFigure {
public:
    HistoryFigure(Canvas& canvas, const ViewInput& in, const HistoryContent& content, const HistoryLayout& layout)
        : m_canvas(canvas), m_in(in), m_content(content), m_history(content.history), m_layout(layout) {}

    void draw() {
        for (const Item& fault : m_layout.faults) drawEndsOfFault(fault);
        for (const Item& fault : m_layout.faults) drawFault(fault);
        drawLines();
        for (const Item& call : m_layout.calls) drawWayToLine(call);
        for (const Item& commit : m_layout.commits) drawCommit(commit);
        // A screen reader follows this order.
        auto mark = m_layout.notifications.begin();
        for (const Item& call : m_layout.calls) {
            for (; mark != m_layout.notifications.end() && mark->rect.left() < call.rect.left(); ++mark)
                drawNotification(*mark);
            drawCall(call);
        }
        for (; mark != m_layout.notifications.end(); ++mark) drawNotification(*mark);
        if (m_content.verdict) drawOrder(m_content.verdict->order);
    }

private:
    using Item = HistoryLayout::Item;

    bool isOnPage(double x) const { return x >= m_layout.page.left() && x <= m_layout.page.right(); }
    /// The width is 0 or less if the rectangle is not on the page.
    QRectF shownPartOf(QRectF rect) const {
        rect.setLeft(std::max(rect.left(), m_layout.page.left()));
        rect.setRight(std::min(rect.right(), m_layout.page.right()));
        return rect;
    }
    /// After a click has gone back, what came later stays and turns pale. A quiet picture takes no such clicks.
    void begin(const QString& key, EventId event, const HitTarget& target = {}, const QRectF& bounds = {}) {
        m_canvas.begin(key, m_in.options.isQuiet ? HitTarget() : target, bounds);
        if (event >= m_in.trace.size()) m_canvas.fade();
    }

    void drawFault(const Item& item) {
        const FaultBand& fault = m_content.faults[item.index];
        const QRectF label = shownPartOf(item.rect);
        if (label.width() <= 0) return;
        begin(keyOf("fault band", fault.from), fault.from, {.kind = HitKind::Moment, .event = fault.from}, label);
        m_canvas.backdrop();
        m_canvas.describe(fault.words);
        m_canvas.box(label, m_canvas.tinted(Ink::Looking), Edge::Thin, 0.3);
        m_canvas.text(label.adjusted(0.4, 0, -0.4, 0), {item.words, {}}, kHistoryNoteType);
    }

    void drawEndsOfFault(const Item& item) {
        const FaultBand& fault = m_content.faults[item.index];
        begin(keyOf("fault ends", fault.from), fault.from);
        m_canvas.backdrop();
        for (const auto& [x, isShown] : {std::pair(item.rect.left(), fault.from >= m_history.first),
                                         std::pair(item.rect.right(), fault.to > fault.from)})
            if (isShown && isOnPage(x))
                m_canvas.line({{x, item.rect.bottom()}, {x, m_layout.lineY}}, m_canvas.color(Ink::Looking), Edge::Thin);
    }

    void drawLines() {
        const QRectF& page = m_layout.page;
        m_canvas.begin(keyOf("history lines"));
        m_canvas.backdrop();
        for (const HistoryLayout::Row& row : m_layout.rows)
            m_canvas.line({row.rect.bottomLeft(), row.rect.bottomRight()}, m_canvas.color(Ink::Border), Edge::Thin);
        m_canvas.line({{page.left(), m_layout.lineY}, {page.right(), m_layout.lineY}}, m_canvas.color(Ink::LineStrong));
        if (isOnPage(m_layout.startX)) m_canvas.circle({m_layout.startX, m_layout.lineY}, 0.35, m_canvas.plain());
    }

    std::optional<double> xOfCommit(Zxid zxid) const {
        for (auto commit = m_layout.commits.rbegin(); commit != m_layout.commits.rend(); ++commit)
            if (m_history.commits[commit->index].zxid == zxid) return commit->rect.center().x();
        return std::nullopt;
    }

    /// A write is tied to its commit, and a read points to the write that it saw.
    void drawWayToLine(const Item& item) {
        const HistoryCall& call = m_history.calls[item.index];
        const QRectF bar = shownPartOf(item.rect);
        const bool isRead = !call.isWrite() && call.op != OpCode::Sync && call.outcome == HistoryCall::Outcome::Known;
        const std::optional<double> commit = xOfCommit(isRead ? call.saw : call.zxid);
        const bool isInConflict = m_content.isInConflict(item.index);
        if (bar.width() <= 0 || (m_layout.look.isCrowded && !isInConflict)) return;
        if (!isRead && !(call.isWrite() && commit && isOnPage(*commit))) return;
        // Lines to the starting values would cross the whole figure, so only a stale read gets one.
        const bool isStale = call.missed != Zxid();
        if (!commit && !isStale) return;
        begin(keyOf("way to line", call.sent), call.ended);
        m_canvas.backdrop();
        const double goal = commit.value_or(m_layout.startX);
        if (!isRead) {
            // Where the line came out from behind another client's bar, the commit would seem to be that one's.
            const auto isInTheWay = [&](const Item& other) {
                return other.rect.top() > bar.top() && other.rect.left() < goal && goal < other.rect.right() &&
                       m_history.calls[other.index].client != call.client;
            };
            if (std::ranges::any_of(m_layout.calls, isInTheWay)) return;
            return m_canvas.line({{std::clamp(goal, bar.left(), bar.right()), bar.bottom()}, {goal, m_layout.lineY}},
                                 m_canvas.color(Ink::LineStrong), Edge::Thin);
        }
        if (goal > m_layout.page.right() || (!isStale && !isOnPage(goal))) return;
        // A straight line would pass behind the later writes, and seem to end at one of them.
        const Ink ink = isInConflict && isStale ? Ink::Down : Ink::LineStrong;
        const Edge edge = ink == Ink::Down ? Edge::Normal : Edge::Thin;
        const double x = std::clamp(goal, bar.left() + std::min(0.8, bar.width() / 2), bar.right());
        const double y = m_layout.lineY - (isStale ? 1.15 : 0.75);
        const QPointF turn(std::clamp(goal + 0.9, m_layout.page.left() + 0.8, std::max(x, m_layout.page.left() + 0.8)),
                           y);
        m_canvas.line({{x, bar.bottom()}, {x, y}, turn}, m_canvas.color(ink), edge);
        const QPointF tip =
            isOnPage(goal) ? QPointF(goal + 0.25, m_layout.lineY - 0.25) : QPointF(m_layout.page.left(), y);
        m_canvas.arrow(turn, tip, m_canvas.color(ink), edge);
    }

    void drawCommit(const Item& item) {
        const HistoryCommit& commit = m_history.commits[item.index];
        const QPointF center = item.rect.center();
        if (!isOnPage(center.x())) return;
        const double radius = item.words.isEmpty() ? 0.18 : 0.4;
        begin(keyOf("commit", commit.event, commit.zxid.value), commit.event,
              {.kind = HitKind::Moment, .zxid = commit.zxid, .event = commit.event},
              {center - QPointF(0.5, 0.5), QSizeF(1, 1)});
        m_canvas.backdrop();
        if (m_canvas.hasWords())
            m_canvas.describe(ViewText::tr("Commit of %1").arg(zxidWord(commit.zxid)),
                              historyCommitWords(commit, m_history));
        m_canvas.circle(center, radius, m_canvas.solid(commit.isLost ? Ink::Down : Ink::Following, Ink::Surface));
        const QRectF label(item.rect.left() - 0.05, center.y() + 0.5, item.rect.width() + 0.1,
                           m_layout.look.lineHeight());
        if (!isOnPage(label.left() + 0.1) || !isOnPage(label.right() - 0.1)) return;
        Type type = m_layout.look.type();
        type.align = Qt::AlignHCenter;
        type.color = m_canvas.color(Ink::Text);
        m_canvas.userText(label, item.words, type);
        if (label.bottom() + 1.15 > m_layout.page.bottom() + 0.1) return;
        m_canvas.text({label.bottomLeft(), QSizeF(label.width(), 1.15)}, {item.moreWords, {}},
                      softType(m_canvas, TextSize::Small, Qt::AlignHCenter));
    }

    void drawLabels(const Item& item, const QRectF& bar, bool isNeeded = false) {
        const Type type = m_layout.look.type();
        const QRectF room = bar.adjusted(0.4, 0, -0.4, 0);
        const double height = m_layout.look.lineHeight();
        QRectF line = lineOf(room, (room.height() - height * (item.moreWords.isEmpty() ? 1 : 2)) / 2, height);
        // Half of a label at the edge of the page would only be misread.
        const bool isCut = bar.width() < item.rect.width() - 0.01;
        const auto fits = [&](const QString& words) { return m_canvas.widthOf(words, type) <= line.width(); };
        if (isCut && !isNeeded && !(fits(item.words) && fits(item.moreWords))) return;
        for (const QString& words : {item.words, item.moreWords}) {
            m_canvas.userText(line, words, type);
            line.translate(0, height);
        }
    }

    /// The sentence names these calls. The others of the conflict only rule out further orders.
    bool isAtFault(std::size_t index) const {
        if (!m_content.isInConflict(index)) return false;
        const HistoryVerdict& verdict = *m_content.verdict;
        return !verdict.witness || index == verdict.witness || index == verdict.staleRead;
    }

    Tone toneOfCall(std::size_t index) const {
        const HistoryCall& call = m_history.calls[index];
        Tone tone = call.isWrite() ? m_canvas.tinted(Ink::Following) : m_canvas.plain();
        if (!call.isWrite()) tone.edge = m_canvas.color(Ink::LineStrong);
        if (call.outcome == HistoryCall::Outcome::NotJudged) tone = m_canvas.crashed();
        if (m_content.isInConflict(index)) tone.edge = m_canvas.color(Ink::Down);
        if (isAtFault(index)) tone = m_canvas.tinted(Ink::Down);
        tone.isDashed = call.outcome != HistoryCall::Outcome::Known;
        return tone;
    }

    QString detailsOf(std::size_t index) const {
        const HistoryCall& call = m_history.calls[index];
        QStringList lines;
        const QString server = serverWord(call.server, m_in.cluster.myIds);
        if (call.outcome == HistoryCall::Outcome::Known) lines << ViewText::tr("%1 replied.").arg(server);
        if (call.saw != Zxid()) lines << ViewText::tr("It saw write %1.").arg(zxidWord(call.saw));
        if (call.missed != Zxid())
            lines << ViewText::tr("%1 had not applied write %2.").arg(server, zxidWord(call.missed));
        if (m_content.isInConflict(index)) lines << ViewText::tr("This reply is part of the conflict.");
        return lines.join(u'\n');
    }

    void drawCall(const Item& item) {
        const HistoryCall& call = m_history.calls[item.index];
        const QRectF bar = shownPartOf(item.rect);
        if (bar.width() <= 0) return;
        const EventId last = call.ended == kNoEvent ? call.sent : call.ended;
        begin(keyOf("call", call.sent), call.sent,
              {.kind = HitKind::Moment, .client = call.client, .event = last, .path = std::to_string(call.sent)}, bar);
        m_canvas.backdrop();
        if (m_canvas.hasWords()) m_canvas.describe(historyLineWords(call), detailsOf(item.index));
        const bool isMarked = isAtFault(item.index);
        m_canvas.box(bar, toneOfCall(item.index), isMarked ? Edge::Bold : Edge::Normal, std::min(0.4, bar.width() / 2));
        drawLabels(item, bar, isMarked);
    }

    void drawNotification(const Item& item) {
        const HistoryNotification& one = m_history.notifications[item.index];
        const QRectF mark = shownPartOf(item.rect);
        if (mark.width() <= 0) return;
        begin(keyOf("notified", one.event), one.event, {.kind = HitKind::Moment, .event = one.event}, mark);
        m_canvas.backdrop();
        if (m_canvas.hasWords())
            m_canvas.describe(ViewText::tr("%1 is notified").arg(clientWord(one.client)),
                              historyNotificationWords(one));
        const Tone tone = m_canvas.solid(Ink::Looking, Ink::OnLooking);
        m_canvas.box(mark, tone, Edge::Thin, 0);
        drawLabels(item, mark);
        // A notification takes no time. It came at this pole, and the flag only holds its words.
        m_canvas.line({mark.topLeft() - QPointF(0, 0.1), mark.bottomLeft() + QPointF(0, 0.25)},
                      m_canvas.color(Ink::Text));
    }

    /// Each point lies on its bar, and right of the one before.
    void drawOrder(const std::vector<std::size_t>& order) {
        std::vector<const Item*> bars;
        for (const std::size_t call : order)
            if (const Item* bar = findBy(m_layout.calls, call, &Item::index)) bars.push_back(bar);
        std::vector<double> earliest, latest(bars.size());
        for (const Item* bar : bars)
            earliest.push_back(std::max(bar->rect.left(), earliest.empty() ? -1e9 : earliest.back()));
        double limit = m_layout.endX;
        for (std::size_t i = bars.size(); i-- > 0;) {
            const bool isKnown = m_history.calls[bars[i]->index].outcome == HistoryCall::Outcome::Known;
            latest[i] = limit = isKnown ? std::min(limit, bars[i]->rect.right()) : limit;
        }
        double x = -1e9;
        for (std::size_t i = 0; i < bars.size(); ++i) {
            // The points that must lie left of the same end share the room before it.
            const double from = std::max(x, earliest[i]);
            const double to = bars[i]->rect.right() > from ? std::min(latest[i], bars[i]->rect.right()) : latest[i];
            const auto waiting = std::count(latest.begin() + static_cast<std::ptrdiff_t>(i), latest.end(), latest[i]);
            x = from + (to - from) / static_cast<double>(waiting + 1);
            drawPoint(*bars[i], x, i);
        }
    }

    void drawPoint(const Item& bar, double x, std::size_t place) {
        if (!isOnPage(x) || bar.rect.height() < 1) return;
        const HistoryCall& call = m_history.calls[bar.index];
        const QPointF center(x, bar.rect.bottom() + 0.1);
        begin(keyOf("point", call.sent), call.ended);
        m_canvas.backdrop();
        if (m_canvas.hasWords())
            m_canvas.describe(ViewText::tr("Place %1 in the order").arg(place + 1), historyLineWords(call));
        const QColor& green = m_canvas.color(Ink::Leading);
        if (x > bar.rect.right()) m_canvas.line({{bar.rect.right(), center.y()}, center}, green, Edge::Dashed);
        constexpr double kRadius = 0.38;
        m_canvas.polygon({center - QPointF(kRadius, 0), center - QPointF(0, kRadius), center + QPointF(kRadius, 0),
                          center + QPointF(0, kRadius)},
                         green);
    }

    Canvas& m_canvas;
    const ViewInput& m_in;
    const HistoryContent& m_content;
    const CallHistory& m_history;
    const HistoryLayout& m_layout;
};

}  // namespace

void drawHistoryFigure(Canvas& canvas, const ViewInput& in, const HistoryContent& content,
                       const HistoryLayout& layout) {
    HistoryFigure(canvas, in, content, layout).draw();
}

}  // namespace zab
