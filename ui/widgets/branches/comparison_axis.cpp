// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/comparison_axis.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/text/event_text.h"

#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>

namespace zab {

ComparisonAxis::ComparisonAxis(const Workbench& bench) : m_bench(bench) {
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::SizeHorCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QSize ComparisonAxis::sizeHint() const { return {0, qRound(fontInfo().pixelSize() * kComparisonAxisHeight) + 1}; }

void ComparisonAxis::refresh() {
    setAccessibleName(tr("Time axis for both branches"));
    setAccessibleDescription(tr("Use the Up and Down Arrow keys to move from one change to the next"));
    const std::optional<SideBySide>& comparison = m_bench.feed.progress().comparison;
    if (!comparison) {
        m_whose = {};
        m_wanted.reset();
        m_dragged = false;
        return;
    }
    const bool asks = !m_dragged && (m_bench.feed.progress().asks ||
                                     m_bench.feed.beside().progress().asks);  // nothing gives the answer away
    for (std::size_t i = 0; i < 2; ++i) {
        const TraceFeed& feed = twinAt(m_bench.feed, i);
        const BranchInfo& branch = feed.progress().branch;
        ComparisonTracks::Side& side = m_tracks.sides[i];
        if (const std::pair whose(branch.id, branch.script); std::exchange(m_whose[i], whose) != whose) m_whole[i] = {};
        m_whole[i].read(feed.trace(), branch.tells ? feed.progress().beats : 0);
        side.now = feed.view()->now;
        side.myIds = feed.myIds();
        side.track = asks ? m_whole[i].upTo(feed.trace().size(), side.now) : m_whole[i];
        side.end = asks ? side.now : branch.end;
    }
    m_tracks.parting.reset();
    if (comparison->parting && (!asks || comparison->parting->time <= m_tracks.sides[0].now))
        m_tracks.parting = comparison->parting->time;
    draw();
    if (m_wanted) seek(*m_wanted);
}

void ComparisonAxis::draw() {
    if (!m_dragged) m_scale = ComparisonScale(m_tracks, width(), fontInfo().pixelSize());
    m_scene = comparisonAxisScene(m_tracks, m_scale, m_bench.appearance.theme(), fontInfo().pixelSize());
    update();
}

void ComparisonAxis::seek(SimTime time) {
    m_wanted = time;
    if (m_bench.feed.waits()) return;
    m_wanted.reset();
    // The axis extends to the point where the branches diverge, even if neither has been played that far.
    if (m_tracks.parting == time && time > std::max(m_tracks.sides[0].end, m_tracks.sides[1].end))
        m_bench.client.ask(ToParting{});
    else m_bench.client.ask(SeekToTime{time});
}

const ShapeGroup* ComparisonAxis::groupAt(QPointF at) const {
    const auto found =
        std::find_if(m_scene.rbegin(), m_scene.rend(), [at](const ShapeGroup& g) { return g.bounds.contains(at); });
    return found == m_scene.rend() ? nullptr : &*found;
}

std::span<const Event> ComparisonAxis::marksOf(const ShapeGroup* group) const {
    if (!group || group->target.event == kNoEvent) return {};
    const std::vector<Event>& all = m_tracks.sides[group->target.sequence].track.marks();
    const bool isLast = group == &m_scene.back() || group[1].target.sequence != group->target.sequence;
    return {std::ranges::find(all, group->target.event, &Event::id),
            isLast ? all.end() : std::ranges::find(all, group[1].target.event, &Event::id)};
}

bool ComparisonAxis::event(QEvent* event) {
    if (event->type() == QEvent::Resize) draw();
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    constexpr qsizetype kMostLines = 12;
    QStringList lines;
    const ShapeGroup* group = groupAt(help->pos());
    for (const Event& mark : marksOf(group))
        if (lines.size() <= kMostLines)
            lines << (lines.size() < kMostLines ? narrate(mark, twinAt(m_bench.feed, group->target.sequence).trace())
                                                : QStringLiteral("…"));
    if (lines.isEmpty())
        lines << (group && !group->tip.isEmpty() ? group->tip
                                                 : tr("Drag to move through both branches. Long waits are compressed"));
    QToolTip::showText(help->globalPos(), lines.join(QLatin1Char('\n')), this);
    return true;
}

void ComparisonAxis::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    m_painter.paint(painter, m_scene);
}

void ComparisonAxis::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_dragged = true;
    const std::span<const Event> marks = marksOf(groupAt(event->position()));
    seek(marks.empty() ? m_scale.timeAt(event->position().x()) : marks.back().time);
}

void ComparisonAxis::mouseMoveEvent(QMouseEvent* event) {
    if (m_dragged) seek(m_scale.timeAt(event->position().x()));
}

void ComparisonAxis::mouseReleaseEvent(QMouseEvent*) {
    m_dragged = false;
    draw();
}

void ComparisonAxis::keyPressEvent(QKeyEvent* event) {
    const std::vector<SimTime>& knots = m_scale.knots();
    const SimTime now = m_bench.feed.view()->now;
    if (event->key() == Qt::Key_Down && now < knots.back()) seek(*std::ranges::upper_bound(knots, now));
    else if (event->key() == Qt::Key_Up && now > knots.front()) seek(*std::prev(std::ranges::lower_bound(knots, now)));
    else QWidget::keyPressEvent(event);
}

}  // namespace zab
