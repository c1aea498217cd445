// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/sequence_view.h"

#include "ui/views/kit/alerts.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/sequence/sequence_controls.h"
#include "ui/views/sequence/sequence_layout.h"
#include "ui/views/sequence/sequence_strokes.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <map>

namespace zab {
namespace {

/// The target of a part has its kind below this factor, and its number in the column above it.
constexpr std::size_t kSequenceKinds = 8;
using ColumnKind = SequenceColumn::Kind;
using ColumnRole = SequenceColumn::Role;

/// The columns that are on screen.
struct SequencePage {
    std::vector<SequenceColumn> columns = {};
    std::vector<PlacedColumn> placed = {};  ///< of `columns`, from `first` on
    std::size_t first = 0;
    SequenceDepth depth = SequenceDepth::Full;
    bool isCutOff = false;
    bool sumsUpSetUp = false;
    MyIds ids = {};
};

std::size_t firstColumnAt(const std::vector<SequenceColumn>& columns, EventId event) {
    const auto found = std::ranges::find_if(columns, [event](const SequenceColumn& column) {
        return column.first >= event && column.kind != ColumnKind::Pause;
    });
    return static_cast<std::size_t>(found - columns.begin());
}

double reachOf(const std::vector<PlacedColumn>& placed) {
    return placed.empty() ? 0 : std::ranges::max(placed, {}, &PlacedColumn::reach).reach;
}

/// Returns whether all from `first` on fits.
bool turnTo(SequencePage& page, const Canvas& canvas, const Roster& roster, std::size_t first) {
    page.first = first;
    page.placed = placeColumns(canvas, roster, std::span(page.columns).subspan(first), page.ids, roster.lanes.right());
    return reachOf(page.placed) <= roster.lanes.right();
}

void turnToEnd(SequencePage& page, const Canvas& canvas, const Roster& roster) {
    constexpr std::size_t kMostColumns = 80;  // more never fit
    std::size_t last = page.columns.size() - 1, first = std::max(page.first, last - std::min(last, kMostColumns));
    while (first < last) {
        const std::size_t middle = (first + last) / 2;
        if (turnTo(page, canvas, roster, middle)) last = middle;
        else first = middle + 1;
    }
    turnTo(page, canvas, roster, first);
}

/// The experiment at the greatest depth that fits, or else its end. Whoever scrolls has room for more.
SequencePage sequencePageOf(const Canvas& canvas, const ViewInput& in, const Roster& roster,
                            const SequenceStory& story) {
    using enum SequenceDepth;
    SequencePage page{.ids = in.cluster.myIds};
    const auto fits = [&](SequenceDepth depth, EventId deepFrom) {
        page.columns = toldColumnsOf(story, depth, deepFrom);
        page.depth = depth;
        page.sumsUpSetUp = std::ranges::any_of(story.columns, [deepFrom](const SequenceColumn& column) {
            return column.first < deepFrom && column.role == ColumnRole::Committed;
        });
        return turnTo(page, canvas, roster, 0);
    };
    const EventId main = story.setUpEnd;
    page.isCutOff =
        !((!story.hasFault && fits(Full, 0)) || fits(Full, main) || fits(Brief, main) || fits(Summary, main));
    // A file can shrink instead. If even an outline is too long, the set-up goes before the waits and the votes do.
    if (page.isCutOff && !in.options.isFile) {
        const bool fitsWithoutSetUp = turnTo(page, canvas, roster, firstColumnAt(page.columns, main));
        page.isCutOff = !fits(Outline, main);
        if (page.isCutOff && fitsWithoutSetUp) fits(Summary, main);
    }
    if (in.options.sequenceStart) {
        page.depth = std::max(page.depth, SequenceDepth::Brief);
        page.columns = toldColumnsOf(story, page.depth, 0);
        turnTo(page, canvas, roster,
               std::min(firstColumnAt(page.columns, *in.options.sequenceStart),
                        std::max<std::size_t>(1, page.columns.size()) - 1));
    } else if (page.isCutOff) {
        turnToEnd(page, canvas, roster);
    }
    const auto beyond =
        std::ranges::find_if(page.placed, [&](const PlacedColumn& one) { return one.reach > roster.lanes.right(); });
    page.placed.erase(beyond, page.placed.end());
    return page;
}

/// A short story spreads out, so that it does not crowd at the left edge.
void spreadOut(std::vector<PlacedColumn>& placed, const QRectF& lanes) {
    constexpr double kMostBetween = 3;
    const double step =
        std::min(kMostBetween, (lanes.right() - reachOf(placed)) / static_cast<double>(placed.size() + 1));
    double shift = 0;
    for (PlacedColumn& one : placed) {
        shift += step;
        one.left += shift, one.right += shift, one.reach += shift;
        one.label.translate(shift, 0);
    }
}

// --- Lanes -----------------------------------------------------------------------------------------------------------

/// After the newest column that had begun by then, but no later than what happens on that lane from then on.
double xOfChange(const SequencePage& page, ActorId lane, RunSpot spot, const QRectF& lanes) {
    double x = lanes.left();
    const EventId event = spot.events - 1;
    for (const PlacedColumn& placed : page.placed) {
        const SequenceColumn& column = *placed.column;
        if (column.role == ColumnRole::EarlierFault) continue;
        const bool isAfterPause = column.kind == ColumnKind::Pause && spot.time - column.from > column.to - spot.time;
        const bool isAtMark = !column.marks.empty() && spot.time == column.from;
        if (column.first <= event || isAfterPause) x = std::max(x, isAtMark ? placed.middle() : placed.right);
        for (const SequenceMark& mark : column.marks)
            if (mark.lane == lane && mark.event >= event) return std::min(x, placed.middle());
        for (const SequenceArrow& arrow : column.arrows)
            if (arrow.to == lane && arrow.event >= event) return std::min(x, placed.right);
    }
    return x;
}

void drawSequenceLane(Canvas& canvas, const Roster& roster, const SequenceStory& story, const SequencePage& page,
                      ActorId actor) {
    const std::size_t end = page.first + page.placed.size();
    const EventId until = end < page.columns.size() ? page.columns[end].first : std::numeric_limits<EventId>::max();
    LaneBand shown;
    double left = roster.lanes.left();
    canvas.begin({});
    canvas.backdrop();
    for (const LaneBand& band : story.bands.of(actor)) {
        if (band.from.events > until) break;
        double x = std::max(left, xOfChange(page, actor, band.from, roster.lanes));
        // A bystander's reconnection has no column, but its lane must still show the gap.
        constexpr double kShortestGap = 1.5;
        const bool wouldVanish = shown.state == LaneBand::State::Unconnected && left > roster.lanes.left() && x <= left;
        if (wouldVanish && band.state == LaneBand::State::Connected)
            x = std::min(left + kShortestGap, roster.lanes.right());
        drawSequenceBand(canvas, shown, left, x, roster.yOf(actor));
        shown = band;
        left = x;
    }
    drawSequenceBand(canvas, shown, left, roster.lanes.right(), roster.yOf(actor));
}

/// Those without a row share a plain line, which has no state to show.
void drawSharedLanes(Canvas& canvas, const Roster& roster, const SequencePage& page) {
    std::set<double> heights;
    for (const PlacedColumn& placed : page.placed)
        for (const ActorId lane : placed.column->lanes())
            if (!roster.hasRow(lane)) heights.insert(roster.yOf(lane));
    canvas.begin({});
    canvas.backdrop();
    for (const double y : heights)
        canvas.line({{roster.lanes.left(), y}, {roster.lanes.right(), y}}, canvas.color(Ink::LineStrong), Edge::Thin);
}

// --- Columns ---------------------------------------------------------------------------------------------------------

Ink sequenceInkOf(const SequenceColumn& column) {
    switch (column.role) {
        case ColumnRole::Fault:
        case ColumnRole::EarlierFault:
        case ColumnRole::StaleReply:
        case ColumnRole::Loss: return Ink::Down;
        case ColumnRole::Repair:
        case ColumnRole::Committed:
        case ColumnRole::Established:
        case ColumnRole::Gain: return Ink::Leading;
        case ColumnRole::Wait: return Ink::Looking;
        case ColumnRole::OtherAction:
        case ColumnRole::Step: return Ink::Text;
        case ColumnRole::Request:
        case ColumnRole::Reply:
        case ColumnRole::Message:
        case ColumnRole::Vote: break;
    }
    return column.messageInk;
}

Tone sequenceToneOf(const Canvas& canvas, const SequenceColumn& column) {
    if (column.candidate) return candidateTone(canvas, column.candidate);
    // The inks for text are dark enough for small white letters, which read better from afar than black ones.
    constexpr std::array kDarker{std::pair(Ink::Sync, Ink::SyncText),
                                 std::pair(Ink::Ack, Ink::LeadingText),
                                 std::pair(Ink::Leading, Ink::LeadingText),
                                 std::pair(Ink::Down, Ink::DownText),
                                 std::pair(Ink::Looking, Ink::LookingText),
                                 std::pair(Ink::OnClient, Ink::OnClient),
                                 std::pair(Ink::Text, Ink::Text)};
    const Ink own = sequenceInkOf(column);
    for (const auto& [ink, darker] : kDarker)
        if (own == ink) return canvas.solid(darker, Ink::Surface);
    return canvas.solid(own, Theme::textInkOn(own));
}

/// "from S5 to S1, S2, and S3"
QString sequenceEndsOf(const SequenceColumn& column, const MyIds& ids) {
    constexpr std::size_t kMostNamed = 15;
    if (column.arrows.empty()) return column.marks.empty() ? QString() : actorsText(column.lanes(), ids, kMostNamed);
    std::map<ActorId, std::vector<ActorId>> receivers;
    for (const SequenceArrow& arrow : column.arrows) receivers[arrow.from].push_back(arrow.to);
    std::map<std::vector<ActorId>, std::vector<ActorId>> senders;
    for (auto& [from, to] : receivers) {
        std::sort(to.begin(), to.end());
        senders[to].push_back(from);
    }
    QStringList ends;
    for (const auto& [to, from] : senders)
        ends << ViewText::tr("from %1 to %2").arg(actorsText(from, ids, kMostNamed), actorsText(to, ids, kMostNamed));
    return listText(ends);
}

/// A click on any part of a column goes to its step. `part` tells their targets apart, and 0 speaks for all.
void beginSequencePart(Canvas& canvas, const ViewInput& in, const PlacedColumn& placed, std::size_t part,
                       const QRectF& bounds) {
    const SequenceColumn& column = *placed.column;
    const auto number = part * kSequenceKinds + static_cast<std::size_t>(column.kind);
    canvas.begin(keyOf("column", column.first, static_cast<std::int64_t>(number)) + column.label,
                 {.kind = HitKind::Moment, .sequence = number, .event = column.last}, bounds);
    canvas.backdrop();
    if (column.first >= in.trace.size()) canvas.fade();
    if (!canvas.hasWords()) return;
    const QString name = column.kind == ColumnKind::Disk ? ViewText::tr("%1 on disk").arg(column.label) : placed.words;
    canvas.describe(name, sequenceEndsOf(column, in.cluster.myIds));
}

void drawSequenceShapes(Canvas& canvas, const ViewInput& in, const Roster& roster, const PlacedColumn& placed) {
    const SequenceColumn& column = *placed.column;
    const Tone tone = sequenceToneOf(canvas, column);
    std::size_t part = 0;
    for (const SequenceArrow& arrow : column.arrows) {
        const QLineF line = sequenceLineOf(roster, placed, arrow);
        beginSequencePart(canvas, in, placed, ++part, {});
        canvas.follows({line.p1(), line.p2()});
        drawSequenceArrow(canvas, line, arrow.fate, tone.fill);
    }
    std::set<double> drawn;  // several may share the line of those without a row
    for (const SequenceMark& one : column.marks) {
        const QRectF mark = sequenceMarkOf(roster, placed, one.lane);
        if (!drawn.insert(mark.top()).second) continue;
        const bool isLabel = column.kind == ColumnKind::Disk && drawn.size() == 1;
        beginSequencePart(canvas, in, placed, isLabel ? 0 : ++part, mark);
        if (column.kind == ColumnKind::Disk) {
            canvas.box(mark, toneOf(canvas, EntryState::NotCommitted, entryInk(in, column.write)), Edge::Thin, 0.3);
            canvas.text(mark, {column.label}, kSequenceLabelType);
        } else {
            canvas.circle(mark.center(), mark.height() / 2, tone, Edge::Thin);
            canvas.icon(mark.center(), mark.height() * 0.68, column.icon, tone.text);
        }
    }
}

/// A band or a line through all lanes.
void drawSequenceDivider(Canvas& canvas, const Roster& roster, const PlacedColumn& placed, double bottom) {
    const SequenceColumn& column = *placed.column;
    canvas.begin(keyOf("divider", column.first, static_cast<int>(column.kind)));
    canvas.backdrop();
    if (column.kind == ColumnKind::Line)
        return canvas.line({{placed.middle(), roster.lanes.top()}, {placed.middle(), bottom}},
                           sequenceToneOf(canvas, column).fill, Edge::Dashed);
    Tone tone{mixed(canvas.color(Ink::Surface), canvas.color(Ink::Text), 0.08), {}, {}};
    if (column.kind == ColumnKind::Repeat) tone.stripes = canvas.color(Ink::LineStrong);
    canvas.box({QPointF(placed.left, roster.lanes.top()), QPointF(placed.right, bottom)}, tone, Edge::Thin, 0);
}

void drawSequenceLabel(Canvas& canvas, const ViewInput& in, const PlacedColumn& placed) {
    const SequenceColumn& column = *placed.column;
    if (placed.words.isEmpty()) return;
    beginSequencePart(canvas, in, placed, 0, placed.label);
    Type type = kSequenceLabelType;
    if (column.kind == ColumnKind::Fan) {
        canvas.box(placed.label, sequenceToneOf(canvas, column), Edge::Thin, 0.3);
    } else {
        canvas.box(placed.label.adjusted(0, 0.1, 0, -0.1), {canvas.color(Ink::Surface), {}, {}}, Edge::Thin, 0.3);
        const bool isAlarming = sequenceInkOf(column) == Ink::Down;
        type.color = canvas.color(isAlarming ? Ink::DownText : Ink::Text);
        if (column.kind == ColumnKind::Pause) type = softType(canvas, TextSize::Small, Qt::AlignHCenter);
    }
    canvas.userText(placed.label.adjusted(0.15, 0, -0.15, 0), placed.words, type);
}

// --- Above and below the lanes ---------------------------------------------------------------------------------------

QString sequenceChapterName(SequenceColumn::Chapter chapter) {
    switch (chapter) {
        case SequenceColumn::Chapter::Write: return ViewText::tr("Write");
        case SequenceColumn::Chapter::Read: return ViewText::tr("Read");
        case SequenceColumn::Chapter::Election: return ViewText::tr("Election");
        case SequenceColumn::Chapter::Synchronization: return ViewText::tr("Synchronization");
        default: return {};
    }
}

/// A write or an open election goes on through an action, but no band spans a time in which a leader serves.
bool endsChapter(const SequenceColumn& last, const SequenceColumn& next) {
    return last.chapter == SequenceColumn::Chapter::Synchronization ? next.isAction()
                                                                    : last.role == ColumnRole::Established;
}

/// An action in between, or what happens to clients, belongs to the chapter around it.
void drawSequenceChapters(Canvas& canvas, const Roster& roster, const std::vector<PlacedColumn>& placed) {
    double taken = roster.heading.left() - 0.3;
    std::map<EventId, int> bandsAt;  // Unsent requests share one event, so several bands can begin at it.
    for (auto first = placed.begin(), end = first; first != placed.end(); first = end) {
        const SequenceColumn::Chapter chapter = first->column->chapter;
        const QString name = sequenceChapterName(chapter);
        auto last = first;
        for (end = std::next(first); end != placed.end() && !name.isEmpty(); ++end) {
            const SequenceColumn::Chapter next = end->column->chapter;
            if (endsChapter(*last->column, *end->column)) break;
            if (next == chapter) last = end;
            else if (!sequenceChapterName(next).isEmpty()) break;
        }
        end = std::next(last);
        if (name.isEmpty()) continue;
        const double right = end == placed.end() ? last->right + 2 : std::max(last->right, end->left - 0.9);
        const QRectF band(QPointF(std::max(taken + 0.3, first->left - 0.6), roster.heading.top()),
                          QPointF(std::min(right, roster.heading.right()), roster.heading.bottom() - 0.25));
        const bool isSync = chapter == SequenceColumn::Chapter::Synchronization;
        const QString brief = isSync ? ViewText::tr("Sync") : name;
        if (band.width() < canvas.widthOf(brief, kSequenceLabelType) + 0.4) continue;
        taken = band.right();
        canvas.begin(keyOf("chapter", first->column->first, bandsAt[first->column->first]++), {}, band);
        canvas.box(band, {canvas.color(Ink::Track), {}, canvas.color(Ink::Text)}, Edge::Thin, band.height() / 2);
        canvas.text(band.adjusted(0.15, 0, -0.15, 0), {name, brief}, kSequenceLabelType);
    }
}

/// Buttons that scroll by a third of what is shown, at the right end of the title's line.
void drawSequenceScrolling(Canvas& canvas, const ViewInput& in, const SequencePage& page, const QRectF& line) {
    const std::size_t stride = std::max<std::size_t>(2, page.placed.size() / 3), end = page.first + page.placed.size();
    const auto draw = [&](bool isLater, std::size_t first) {
        drawScrollButton(canvas, line, isLater, page.columns[first].first, isLater || page.isCutOff);
    };
    if (in.options.isFile || page.columns.empty()) return;
    if (page.first > 0 || (page.sumsUpSetUp && !in.options.sequenceStart))
        draw(false, page.first - std::min(page.first, stride));
    if (end < page.columns.size()) draw(true, std::min(page.first + stride, page.columns.size() - 1));
}

void drawSequenceNotes(Canvas& canvas, const ViewInput& in, const Roster& roster, const SequenceStory& story,
                       const SequencePage& page) {
    QStringList notes;
    const auto isStep = [](const SequenceColumn& column) { return column.kind != ColumnKind::Pause; };
    const auto hidden = static_cast<int>(std::ranges::count_if(std::span(page.columns).first(page.first), isStep));
    if (hidden > 0) notes << ViewText::tr("%n earlier steps are not shown.", nullptr, hidden);
    if (page.depth == SequenceDepth::Brief) notes << ViewText::tr("Ordinary PROPOSALs, ACKs and COMMITs are left out.");
    else if (page.depth == SequenceDepth::Summary) notes << ViewText::tr("Ordinary messages are left out.");
    else if (page.depth == SequenceDepth::Outline) notes << ViewText::tr("Waits and ordinary messages are left out.");
    if (story.hasTrafficSample) notes << ViewText::tr("Only one of the traffic's writes is shown.");
    else if (in.cluster.traffic.isOn) notes << ViewText::tr("The traffic's own writes are left out.");
    if (page.isCutOff) markAsCutOff(canvas);
    const QRectF line = roster.footer.adjusted(0, 0, -drawFoldButton(canvas, in, roster.footer, ViewKind::History), 0);
    if (notes.isEmpty() || !canvas.isBlank(line.adjusted(0, 0.4, 0, -0.4))) return;
    canvas.begin({});
    canvas.text(line, {paragraphText(notes), notes.front(), {}}, softType(canvas));
}

}  // namespace

void drawSequence(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    const RunAhead* ahead = in.options.isFile ? nullptr : in.options.ahead.get();
    if (ahead && ahead->cluster->experiment.first >= in.trace.size()) ahead = nullptr;  // That is a later experiment.
    const SequenceStory story =
        sequenceStoryOf(ahead ? ViewInput{*ahead->cluster, ahead->trace, in.options} : in, &roster);
    SequencePage page = sequencePageOf(canvas, in, roster, story);
    spreadOut(page.placed, roster.lanes);
    // On a phone, the buttons for scrolling need the title's line.
    constexpr double kLeastForTitle = 11;
    if (roster.title.width() >= kLeastForTitle)
        drawHeading(canvas, roster.title.adjusted(0, 0, -kScrollButtonsWidth, 0), ViewText::tr("Sequence"));
    drawSequenceScrolling(canvas, in, page, roster.title);
    drawSequenceChapters(canvas, roster, page.placed);
    for (const ServerRow& row : roster.servers) drawSequenceLane(canvas, roster, story, page, row.server->id);
    for (const ClientRow& row : roster.clients) drawSequenceLane(canvas, roster, story, page, row.client->id);
    drawSharedLanes(canvas, roster, page);
    const double bottom = roster.clients.empty() ? roster.lanes.bottom() : roster.clients.back().card.bottom();
    for (const PlacedColumn& placed : page.placed)
        if (placed.column->isDivider()) drawSequenceDivider(canvas, roster, placed, bottom);
    for (const PlacedColumn& placed : page.placed)
        if (placed.column->kind != ColumnKind::Disk) drawSequenceShapes(canvas, in, roster, placed);
    // A screen reader follows this order, and a write on disk is its own label.
    for (const PlacedColumn& placed : page.placed) {
        if (placed.column->kind == ColumnKind::Disk) drawSequenceShapes(canvas, in, roster, placed);
        else drawSequenceLabel(canvas, in, placed);
    }
    // The lane of the clients without a row may need the footer, and the diagram marks a violation too.
    if (canvas.isBlank(roster.footer)) drawViolations(canvas, in, roster.footer);
    drawSequenceNotes(canvas, in, roster, story, page);
}

bool repeatsSequenceLabel(const HitTarget& target) {
    return target.kind == HitKind::Moment && target.sequence >= kSequenceKinds;
}

}  // namespace zab
