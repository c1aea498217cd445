// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/views.h"

#include "engine/core/base/kind_table.h"
#include "ui/views/all/all_view.h"
#include "ui/views/cap/cap_view.h"
#include "ui/views/election/election_view.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/fault_mark.h"
#include "ui/views/kit/lost_messages.h"
#include "ui/views/kit/marks.h"
#include "ui/views/locks/locks_view.h"
#include "ui/views/logs/logs_view.h"
#include "ui/views/overview/overview_view.h"
#include "ui/views/tree/tree_view.h"
#include "ui/views/writes/writes_view.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the optional columns come last
struct ViewSpec {
    ViewKind kind;
    const char* title;
    const char* keys;
    void (*draw)(Canvas&, const ViewInput&, const QRectF&);
    bool (*canShow)(ViewSource) = nullptr;  ///< by default, the view shows every source
    const char* whyNot = nullptr;           ///< drawn instead of a source that it cannot show
    bool placesBadge = false;
};

bool isSimulatedSource(ViewSource source) { return source == ViewSource::Simulator; }

constexpr ViewSpec kViewSpecs[] = {
    {ViewKind::Overview, QT_TRANSLATE_NOOP("ViewText", "Overview"), "Alt+0", drawOverview},
    {ViewKind::Election, QT_TRANSLATE_NOOP("ViewText", "Election"), "Alt+Shift+E", drawElection},
    {ViewKind::Writes, QT_TRANSLATE_NOOP("ViewText", "Writes"), "Alt+Shift+W", drawWrites, isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText",
                       "A real server does not report its queues and ACKs. The Logs view shows how far each one is.")},
    {ViewKind::Logs, QT_TRANSLATE_NOOP("ViewText", "Logs"), "Alt+Shift+L", drawLogs},
    {ViewKind::Tree, QT_TRANSLATE_NOOP("ViewText", "Tree"), "Alt+T", drawTree},
    {ViewKind::Locks, QT_TRANSLATE_NOOP("ViewText", "Locks"), "Alt+I", drawLocks,
     [](ViewSource source) { return source != ViewSource::Logs; },
     QT_TRANSLATE_NOOP("ViewText", "Logs do not show locks.")},
    {ViewKind::Cap, QT_TRANSLATE_NOOP("ViewText", "CAP"), "Alt+B", drawCap, isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText", "This view compares simulated registries, so it cannot show a real ensemble.")},
    {ViewKind::All, QT_TRANSLATE_NOOP("ViewText", "All"), "Alt+Shift+V", drawAll, isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText",
                       "A real server does not report its queues and ACKs. The Logs view shows how far each one is."),
     true},
};
static_assert(hasRowForEachKind(kViewSpecs));

const ViewSpec& specOf(ViewKind kind) { return kViewSpecs[static_cast<std::size_t>(kind)]; }

void drawOnlySimulated(Canvas& canvas, ViewKind kind, const QRectF& area) {
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), viewTitle(kind));
    canvas.paragraph(lineOf(area, area.height() / 2 - 1.5, 4.2, 1), ViewText::tr(specOf(kind).whyNot),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

ShapeGroup paneDividers(std::size_t panes, QSizeF size, const QColor& color) {
    ShapeGroup dividers;
    const auto add = [&](const QRectF& line) {
        Shape& shape = dividers.shapes.emplace_back();
        shape.rect = line;
        shape.fill = color;
    };
    add({std::round(size.width() / 2), 0, 1, size.height()});
    if (panes > 2) add({0, std::round(size.height() / 2), size.width(), 1});
    return dividers;
}

}  // namespace

bool canShow(ViewKind kind, ViewSource source) { return !specOf(kind).canShow || specOf(kind).canShow(source); }

QString viewTitle(ViewKind kind) { return ViewText::tr(specOf(kind).title); }

const char* viewKeys(ViewKind kind) { return specOf(kind).keys; }

QString viewChoices() {
    QStringList names;
    for (const ViewKind kind : kAllViews) names << QString::fromUtf8(viewName(kind));
    const QString last = names.takeLast();
    return ViewText::tr("%1, or %2").arg(listText(names), last);
}

StageScene buildView(ViewKind kind, const ClusterView& cluster, const Trace& trace, const StageOptions& options,
                     const Theme& theme, QSizeF size) {
    const ViewInput in{cluster, trace, options, focusOf(cluster, trace, kind)};
    Canvas canvas(theme, size, options.words);
    const QRectF area = QRectF({}, canvas.size()).adjusted(1, 0.6, -1, -0.8);
    if (!canShow(kind, cluster.source)) drawOnlySimulated(canvas, kind, area);
    else if (!cluster.servers.empty())
        specOf(kind).draw(canvas, in, drawAlerts(canvas, in, area, !specOf(kind).placesBadge));
    if (!specOf(kind).placesBadge) drawBadgeWithoutRow(canvas, in, area);
    markLostMessages(canvas, in);
    StageScene scene = canvas.finish();
    if (options.attempt)  // scissors also show that a link is cut
        std::erase_if(scene.things, [&options](const ShapeGroup& thing) {
            return thing.command && thing.target.kind != HitKind::Scissors && !options.attempt->allows(*thing.command);
        });
    addMarks(scene, in, theme);
    addFaultMark(scene, in, theme);
    return scene;
}

QRectF splitPane(std::size_t pane, std::size_t panes, QSizeF size) {
    const QSizeF each(std::floor(size.width() / (panes > 1 ? 2 : 1)), std::floor(size.height() / (panes > 2 ? 2 : 1)));
    return {QPointF(pane % 2 == 1 ? each.width() : 0, pane > 1 ? each.height() : 0), each};
}

StageScene buildSplit(const std::vector<ViewKind>& kinds, const ClusterView& cluster, const Trace& trace,
                      const StageOptions& options, const Theme& theme, QSizeF size) {
    if (kinds.size() == 1) return buildView(kinds.front(), cluster, trace, options, theme, size);
    StageScene all;
    all.size = size;
    all.things.push_back(paneDividers(kinds.size(), size, theme.color(Ink::Line)));
    StageOptions ofPane = options;
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        ofPane.badge.condition = i == 1 ? options.badge.condition : std::nullopt;  // once, at the top right
        ofPane.badge.hasRow = options.badge.hasRow && i < 2;
        const QRectF pane = splitPane(i, kinds.size(), size);
        for (ShapeGroup& thing : buildView(kinds[i], cluster, trace, ofPane, theme, pane.size()).things) {
            thing.translate(pane.topLeft());
            if (!thing.key.isEmpty()) thing.key += QLatin1Char('@') + QString::number(i);
            all.things.push_back(std::move(thing));
        }
    }
    return all;
}

}  // namespace zab
