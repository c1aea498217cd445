// SPDX-License-Identifier: GPL-3.0-or-later
// The count of the replies: a row for each side of the partition, with a bar for each registry.
#include "ui/views/cap/cap_answers.h"
#include "ui/views/cap/cap_facts.h"
#include "ui/views/cap/cap_layout.h"
#include "ui/views/cap/cap_looks.h"
#include "ui/views/cap/cap_parts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

#include <bit>
#include <numeric>

namespace zab {
namespace {

constexpr Type kCapBarType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
constexpr double kCapBarMargin = 0.35, kCapBarGap = 0.12;

QString capCountWord(const LookupTally::Count& count) {
    return QStringLiteral("%1 ×%2").arg(capLookOf(gradeOf(count.kind)).title).arg(count.lookups);
}

/// A bar has one part for each grade, so that it can be read at a glance. The drawer tells the kinds apart.
LookupTally byGrade(const LookupTally& tally) {
    LookupTally merged{tally.side, tally.registry};
    const auto gradeOfCount = [](const LookupTally::Count& count) { return gradeOf(count.kind); };
    for (const LookupTally::Count& count : tally.counts) {
        const auto part = std::ranges::find(merged.counts, gradeOf(count.kind), gradeOfCount);
        if (part == merged.counts.end()) merged.counts.push_back(count);
        else part->lookups += count.lookups;
    }
    return merged;
}

/// Each part is wide enough for its words, or else for its number. The rest of the room is shared by the counts.
std::vector<double> capPartWidths(const Canvas& canvas, const LookupTally& tally, double width) {
    const auto sumOf = [](const std::vector<double>& all) { return std::accumulate(all.begin(), all.end(), 0.0); };
    const auto roomFor = [&canvas](const QString& text) {
        return canvas.widthOf(text, kCapBarType) + 2 * kCapBarMargin + kCapBarGap;
    };
    std::vector<double> widths;
    widths.reserve(tally.counts.size());
    for (const LookupTally::Count& count : tally.counts) widths.push_back(roomFor(QString::number(count.lookups)));
    if (sumOf(widths) > width) std::ranges::fill(widths, 0);
    for (std::size_t i = widths.size(); i-- > 0;) {
        const double wanted = roomFor(capCountWord(tally.counts[i]));
        if (sumOf(widths) - widths[i] + wanted <= width) widths[i] = wanted;
    }
    const double perLookup = (width - sumOf(widths)) / static_cast<double>(tally.lookups());
    for (std::size_t i = 0; i < widths.size(); ++i)
        widths[i] += perLookup * static_cast<double>(tally.counts[i].lookups);
    return widths;
}

void drawCapBar(Canvas& canvas, const LookupScore& score, std::uint32_t side, Registry registry, const QRectF& bar) {
    const LookupTally* tally = score.of(side, static_cast<std::int32_t>(registry));
    if (!tally) {
        canvas.begin(keyOf("no lookups", side, static_cast<int>(registry)));
        canvas.box(bar, {canvas.color(Ink::Track), {}, {}}, Edge::Thin, 0.25);
        return;
    }
    const LookupTally parts = byGrade(*tally);
    const std::vector<double> widths = capPartWidths(canvas, parts, bar.width() + kCapBarGap);
    double left = bar.left();
    for (std::size_t i = 0; i < widths.size(); ++i) {
        const LookupTally::Count& count = parts.counts[i];
        const CapLook look = capLookOf(gradeOf(count.kind));
        const std::uint64_t share = LookupShare{side, static_cast<std::uint8_t>(registry), count.kind}.packed();
        const QRectF part(left, bar.top(), std::max(0.05, widths[i] - kCapBarGap), bar.height());
        canvas.begin(keyOf("lookups", static_cast<std::int64_t>(share)), {.kind = HitKind::Lookups, .sequence = share},
                     part);
        canvas.describe(capRegistryName(registry), capCountWord(count));
        canvas.box(part, canvas.solid(look.ink, look.onInk), Edge::Thin, std::min(0.25, part.width() / 2));
        canvas.text(part, {capCountWord(count), QString::number(count.lookups), {}}, kCapBarType);
        left += widths[i];
    }
}

void drawCapSideName(Canvas& canvas, const ViewInput& in, std::uint32_t side, const QRectF& room) {
    QStringList names;
    for (const ServerView& server : in.cluster.servers)
        if ((side & (1U << (server.id.value - 1))) != 0) names << serverWord(server.id, in.cluster.myIds);
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    canvas.begin(keyOf("side name", side));
    if (names.isEmpty()) {
        canvas.text(room,
                    {in.cluster.cap.score.partitioned ? ViewText::tr("on no side") : ViewText::tr("all clients"), {}},
                    type);
        return;
    }
    const QString all = names.join(u' '), brief = QStringLiteral("%1 +%2").arg(names.front()).arg(names.size() - 1);
    canvas.text(room, {ViewText::tr("side of %1").arg(all), all, brief, {}}, type);
}

}  // namespace

std::vector<std::uint32_t> capScoreRows(const LookupScore& score) {
    constexpr std::size_t kMostRows = 3;
    std::vector<std::uint32_t> sides;
    for (auto tally = score.tallies.rbegin(); tally != score.tallies.rend() && sides.size() < kMostRows; ++tally)
        if (std::ranges::count(sides, tally->side) == 0) sides.push_back(tally->side);
    std::ranges::sort(sides, {}, [](std::uint32_t side) { return std::pair(std::countr_zero(side), side); });
    return sides;
}

void drawCapPeriod(Canvas& canvas, const ViewInput& in, const QRectF& line, const QString& hidden) {
    const LookupScore& score = in.cluster.cap.score;
    const Type type{line.height() < 1.5 ? TextSize::Small : TextSize::Body, FontRole::Strong};
    canvas.begin(keyOf("cap period"));
    const QString title =
        score.partitioned ? ViewText::tr("Replies during the partition") : ViewText::tr("Replies so far");
    const double used =
        canvas.text(line.adjusted(0, 0, -canvas.widthOf(hidden, softType(canvas)) - 0.8, 0), {title, {}}, type);
    QRectF rest = line.adjusted(used + 0.7, 0, 0, 0);
    const QString key = ViewText::tr("C: consistency · A: availability · P: partition tolerance");
    const Type remark = softType(canvas, TextSize::Small, Qt::AlignRight);
    const double remarkWidth =
        hidden.isEmpty() ? canvas.text(rest, {key, {}}, remark) : canvas.text(rest, {hidden}, remark);
    rest.setRight(rest.right() - 1 - remarkWidth);
    if (remarkWidth > 0 && hidden.isEmpty()) canvas.explainAs("tolerance");
    if (!score.partitioned) return;
    const SimTime elapsed = score.healed.value_or(in.cluster.now) - *score.partitioned;
    const QString length = outageText(elapsed < sec(1) ? elapsed : sec(elapsed.us / sec(1).us));
    canvas.text(rest, {(score.healed ? ViewText::tr("healed after %1") : ViewText::tr("%1 so far")).arg(length), {}},
                softType(canvas));
}

void drawCapScoreRow(Canvas& canvas, const ViewInput& in, std::uint32_t side, const QRectF& row) {
    const CapColumns columns = capColumnsOf(in, row.adjusted(0, 0.08, 0, -0.08));
    drawCapBar(canvas, in.cluster.cap.score, side, Registry::ZooKeeper, columns.zooKeeper);
    drawCapSideName(canvas, in, side, columns.clients);
    if (in.shows(Detail::Eureka))
        drawCapBar(canvas, in.cluster.cap.score, side, capRivalOf(in.cluster.cap), columns.rival);
}

}  // namespace zab
