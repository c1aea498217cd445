// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/views.h"

#include "engine/core/base/kind_table.h"
#include "ui/views/all/all_view.h"
#include "ui/views/cap/cap_facts.h"
#include "ui/views/cap/cap_view.h"
#include "ui/views/cleared_servers.h"
#include "ui/views/election/election_view.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/marks.h"
#include "ui/views/locks/locks_view.h"
#include "ui/views/logs/logs_view.h"
#include "ui/views/names_left_out.h"
#include "ui/views/overview/overview_layout.h"
#include "ui/views/overview/overview_view.h"
#include "ui/views/question_steps.h"
#include "ui/views/roster/roster_cards.h"
#include "ui/views/roster/wires.h"
#include "ui/views/roster/write_at_stake.h"
#include "ui/views/sequence/history_view.h"
#include "ui/views/sequence/sequence_controls.h"
#include "ui/views/sequence/sequence_view.h"
#include "ui/views/subject_of.h"
#include "ui/views/time_mark.h"
#include "ui/views/tree/tree_view.h"
#include "ui/views/writes/writes_view.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

/// What a view leaves to buildView().
enum class Staging : std::uint8_t {
    Nothing,       ///< it has its own picture of the servers
    Roster,        ///< the roster, and the badge
    OtherClients,  ///< the same, without the clients that the view has taken into its picture
    WithoutBadge,  ///< the roster; the view places the badge, or needs none
};

struct ViewSpec {
    ViewKind kind;
    Staging staging;
    const char* title;
    const char* keys;
    void (*drawAlone)(Canvas&, const ViewInput&, const QRectF&);
    void (*drawBesideRoster)(Canvas&, const ViewInput&, const Roster&) = nullptr;
    bool (*canShow)(ViewSource) = nullptr;  ///< by default, the view shows every source
    const char* whyNot = nullptr;           ///< drawn instead of a source that it cannot show
};

bool isSimulatedSource(ViewSource source) { return source == ViewSource::Simulator; }

constexpr const char* kWhyNoQueues = QT_TRANSLATE_NOOP(
    "ViewText", "A real server does not report its queues and ACKs. The Logs view shows how far each one is.");

// The second key of each view is an older one.
constexpr ViewSpec kViewSpecs[] = {
    {ViewKind::Overview, Staging::Nothing, QT_TRANSLATE_NOOP("ViewText", "Overview"), "Alt+Shift+1; Alt+0",
     drawOverview},
    {ViewKind::Election, Staging::WithoutBadge, QT_TRANSLATE_NOOP("ViewText", "Election"), "Alt+Shift+2; Alt+Shift+E",
     nullptr, drawElection},
    {ViewKind::Writes, Staging::Roster, QT_TRANSLATE_NOOP("ViewText", "Writes"), "Alt+Shift+3; Alt+Shift+W", nullptr,
     drawWrites, isSimulatedSource, kWhyNoQueues},
    {ViewKind::Logs, Staging::Roster, QT_TRANSLATE_NOOP("ViewText", "Logs"), "Alt+Shift+4; Alt+Shift+L", nullptr,
     drawLogs},
    {ViewKind::Tree, Staging::OtherClients, QT_TRANSLATE_NOOP("ViewText", "Tree"), "Alt+Shift+5; Alt+T", nullptr,
     drawTree},
    {ViewKind::Locks, Staging::OtherClients, QT_TRANSLATE_NOOP("ViewText", "Locks"), "Alt+Shift+6; Alt+I", nullptr,
     drawLocks, [](ViewSource source) { return source != ViewSource::Logs; },
     QT_TRANSLATE_NOOP("ViewText", "Logs do not show locks.")},
    {ViewKind::Cap, Staging::Nothing, QT_TRANSLATE_NOOP("ViewText", "CAP"), "Alt+Shift+7; Alt+B", drawCap, nullptr,
     isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText", "This view compares simulated registries, so it cannot show a real ensemble.")},
    {ViewKind::All, Staging::WithoutBadge, QT_TRANSLATE_NOOP("ViewText", "All"), "Alt+Shift+9; Alt+Shift+V", nullptr,
     drawAll, isSimulatedSource, kWhyNoQueues},
    {ViewKind::Sequence, Staging::WithoutBadge, QT_TRANSLATE_NOOP("ViewText", "Sequence"), "Alt+Shift+8", nullptr,
     drawSequence, isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText", "A real server does not report its messages. The timeline shows what is known.")},
    {ViewKind::History, Staging::Nothing, QT_TRANSLATE_NOOP("ViewText", "What the clients saw"), "Alt+Shift+H",
     drawHistory, nullptr, isSimulatedSource,
     QT_TRANSLATE_NOOP("ViewText", "A real server does not report the calls of its clients.")},
};
static_assert(hasRowForEachKind(kViewSpecs));

const ViewSpec& specOf(ViewKind kind) { return kViewSpecs[static_cast<std::size_t>(kind)]; }

void drawOnlySimulated(Canvas& canvas, ViewKind kind, const QRectF& area) {
    drawHeading(canvas, lineOf(area, 0, kHeadingHeight), viewTitle(kind));
    canvas.paragraph(lineOf(area, area.height() / 2 - 1.5, 4.2, 1), ViewText::tr(specOf(kind).whyNot),
                     softType(canvas, TextSize::Body, Qt::AlignHCenter));
}

/// A low view has no line to spare for the badge, which then appears only if its corner is blank.
void drawAloneWithBadge(Canvas& canvas, const ViewSpec& spec, const ViewInput& in, const QRectF& whole) {
    constexpr double kLeastHeightForBadge = 29;
    const bool hasRoster = spec.kind == ViewKind::Cap && !hasRegistries(in.cluster);
    const bool hasFooter = hasViolationsInFooter(in) && (hasRoster || whole.height() >= kLeastHeightForBadge);
    const QRectF area = hasFooter ? whole : drawAlerts(canvas, in, whole);
    const QRectF line = lineOf(area, area.height() + 0.4 - kBadgeLineHeight, kBadgeLineHeight);
    // The bars of the CAP view would fill the corner of the time mark.
    const bool needsLine = in.options.badge.hasRow || (spec.kind == ViewKind::Cap && tellsIfTimeRuns(in));
    const bool hasLine = needsLine && area.height() >= kLeastHeightForBadge;
    spec.drawAlone(canvas, in, hasLine && !hasRoster ? area.adjusted(0, 0, 0, -kBadgeLineHeight - 0.1) : area);
    if (hasRoster) return;
    QRectF besideMark = line.adjusted(timeMarkWidth(canvas, in), 0, 0, 0);
    if (hasFooter) besideMark.adjust(drawViolations(canvas, in, besideMark), 0, 0, 0);
    if (badgeWidth(canvas, in) > besideMark.width() || drawBadge(canvas, in, besideMark) == 0)
        drawBadge(canvas, in, line);
    drawNamesLeftOut(
        canvas, in,
        {line, line.translated(0, -0.8), lineOf(area, 0, kHeadingHeight), lineOf(area, kHeadingHeight, 1.5)});
}

/// A badge that is too long for the footer begins below the cards, unless chips are there.
void drawBadgeOfRoster(Canvas& canvas, const ViewInput& in, Roster& roster) {
    const double violations = drawViolations(canvas, in, roster.footer);
    QRectF line = roster.footer.adjusted(violations, 0, 0, 0);
    if (violations == 0 && roster.chips.empty() && badgeWidth(canvas, in) > line.width())
        line.setLeft(roster.chipLine.left());
    const double right = line.left() + drawBadge(canvas, in, line);
    roster.footer.setLeft(std::max(roster.footer.left(), right));
}

void drawWithRoster(Canvas& canvas, const ViewSpec& spec, const ViewInput& in, const QRectF& area) {
    // A lesson's election has no clients in it, and those of its lock are in the view.
    const bool needsClients = !in.isPlain() || (spec.kind != ViewKind::Election && spec.kind != ViewKind::Locks);
    Roster roster = rosterOf(canvas, in, hasViolationsInFooter(in) ? area : drawAlerts(canvas, in, area), needsClients);
    if (spec.staging != Staging::WithoutBadge) drawBadgeOfRoster(canvas, in, roster);
    spec.drawBesideRoster(canvas, in, roster);
    if (spec.staging == Staging::OtherClients) vacateRowsOfDrawnClients(canvas, roster);
    if (spec.kind == ViewKind::Tree || spec.kind == ViewKind::Logs) drawPacketsBesideRoster(canvas, in, roster);
    // A sequence has the whole story of each write in its lanes.
    drawRoster(canvas, in, roster,
               spec.kind == ViewKind::Sequence ? std::vector<Zxid>() : undrawnWritesAtStake(canvas, in));
    drawNamesLeftOut(canvas, in,
                     {roster.footer, roster.chipLine, roster.heading, lineOf(roster.below, 0, 1.5), roster.columnHeads,
                      roster.title, roster.summary, roster.heading.translated(0, -0.6)});
}

Scaling scalingOf(ViewKind kind, const StageOptions& options) {
    if (options.isFile) return Scaling::Slide;
    return kind == ViewKind::All ? Scaling::Wide : Scaling::Screen;
}

/// These views exist to show many details at once, so no lesson can leave one out of them.
bool showsAllDetails(ViewKind kind) {
    return kind == ViewKind::All || kind == ViewKind::Sequence || kind == ViewKind::History;
}

/// The room of the details that are left out goes to the rest.
double zoomOfPlainView(ViewKind kind, const ViewInput& in, const Theme& theme, QSizeF size) {
    if (kind == ViewKind::Cap && !isSmallCapLesson(in)) return 1;
    QSizeF needed(72, 26);
    if (kind == ViewKind::Overview && overview::hasFewParts(in)) needed = {60, 20};
    if (kind == ViewKind::Cap) needed = {63, 22.6};
    const QSizeF usual = Canvas(theme, size, false, in.options.lostWidth, 1, scalingOf(kind, in.options)).size();
    return std::max(1.0, std::min(usual.width() / needed.width(), usual.height() / needed.height()));
}

/// A screen reader tells things apart by their targets, so those that cannot be clicked need one too.
void makeReadable(StageScene& scene) {
    for (ShapeGroup& thing : scene.things)
        if (!thing.target && !thing.name.isEmpty())
            thing.target = {.kind = HitKind::Stage, .path = thing.key.toStdString()};
}

StageScene sceneOfView(ViewKind kind, const ViewInput& in, const Theme& theme, QSizeF size, double zoom) {
    Canvas canvas(theme, size, in.options.words, in.options.lostWidth, zoom, scalingOf(kind, in.options));
    Canvas overlay = canvas;
    const double margin = canvas.isNarrow() ? 0.4 : 1;
    const QRectF area = drawQuestionSteps(canvas, in, QRectF({}, canvas.size()).adjusted(margin, 0.6, -margin, -0.8));
    const ViewSpec& spec = specOf(kind);
    if (!canShow(kind, in.cluster.source)) drawOnlySimulated(canvas, kind, area);
    else if (!in.cluster.servers.empty())
        (spec.drawAlone ? drawAloneWithBadge : drawWithRoster)(canvas, spec, in, area);
    StageScene scene = canvas.finish();
    addTimeMark(scene, overlay, in);
    return scene;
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

std::vector<ViewKind> viewsInOrder() {
    std::vector<ViewKind> kinds(kAllViews.begin(), kAllViews.end());
    std::ranges::sort(kinds, {}, [](ViewKind kind) { return std::string_view(viewKeys(kind)); });
    return kinds;
}

QString viewChoices() {
    QStringList names;
    for (const ViewKind kind : viewsInOrder()) names << QString::fromUtf8(viewName(kind));
    const QString last = names.takeLast();
    return ViewText::tr("%1, or %2").arg(listText(names), last);
}

StageScene buildView(ViewKind kind, const ClusterView& cluster, const Trace& trace, const StageOptions& options,
                     const Theme& theme, QSizeF size) {
    std::optional<ClusterView> tidied;
    const bool hasLeftovers = hasEarlierExperiments(cluster, trace);
    if (hasLeftovers) tidied = withoutLeftovers(cluster, trace);
    else tidied = withoutEndedSetUp(cluster, trace);
    // The Sequence view shows the past, in which a cleared server may have taken part.
    if (!options.cleared.empty() && kind != ViewKind::Sequence)
        tidied = withoutCleared(std::move(tidied).value_or(cluster), options.cleared);
    const bool isPlain = !options.details.isEverything();
    if (isPlain && showsAllDetails(kind)) {
        StageOptions everything = options;
        everything.details = {};
        return buildView(kind, cluster, trace, everything, theme, size);
    }
    ViewInput in{tidied ? *tidied : cluster, trace, options, hasLeftovers};
    in.subject = subjectOf(in, kind);
    StageScene scene = sceneOfView(kind, in, theme, size, isPlain ? zoomOfPlainView(kind, in, theme, size) : 1);
    if (!in.shows(Detail::Power))
        std::erase_if(scene.things, [](const ShapeGroup& thing) { return thing.target.kind == HitKind::Power; });
    // A file cannot be scrolled, so there a long sequence is drawn smaller.
    for (const double zoom : {0.85, 0.72, 0.6})
        if (options.isFile && isSequenceCutOff(scene)) scene = sceneOfView(kind, in, theme, size, zoom);
    if (options.attempt)  // scissors also show that a link is cut
        std::erase_if(scene.things, [&options](const ShapeGroup& thing) {
            return thing.command && thing.target.kind != HitKind::Scissors && !options.attempt->allows(*thing.command);
        });
    addMarks(scene, in, theme);
    addFaultMark(scene, in, theme);
    if (options.words && !options.isFile) makeReadable(scene);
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
        ofPane.badge.condition = i == 0 ? options.badge.condition : std::nullopt;
        ofPane.lostWidth = options.lostWidth / 2;
        const QRectF pane = splitPane(i, kinds.size(), size);
        for (ShapeGroup& thing : buildView(kinds[i], cluster, trace, ofPane, theme, pane.size()).things) {
            // All panes share one time, which the pane in the bottom left corner tells.
            if (isTimeMark(thing) && i != (kinds.size() > 2 ? 2U : 0U)) continue;
            thing.translate(pane.topLeft());
            if (!thing.key.isEmpty()) thing.key += keys::pane(i);
            if (!thing.parent.isEmpty()) thing.parent += keys::pane(i);
            all.things.push_back(std::move(thing));
        }
    }
    return all;
}

}  // namespace zab
