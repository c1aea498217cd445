// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/logs/log_epochs.h"

#include "engine/core/base/split.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/plain_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

/// None for an epoch from before this run, or from long ago.
ServerId leaderOfEpoch(const Trace& trace, Epoch epoch) {
    constexpr int kMostLeaders = 64;
    const Event* e = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    for (int seen = 0; e && seen < kMostLeaders; ++seen, e = trace.lastMoment(EventKind::LeaderEstablished, e->id))
        if (fields::Established{*e}.epoch() == epoch) return e->actor.server();
    return {};
}

void drawEpochBand(Canvas& canvas, const ViewInput& in, Epoch epoch, const QRectF& band) {
    const QString name = ViewText::tr("epoch %1").arg(epoch);
    QString whole = name, brief = name;
    const ServerView* leader = in.server(leaderOfEpoch(in.trace, epoch));
    if (leader && !runsStandalone(in.cluster)) {
        const bool leads = leader->id == in.cluster.leader && epoch == in.cluster.epoch;
        const QString id = serverWord(leader->id, in.cluster.myIds);
        whole += QStringLiteral(" · ") + (leads ? ViewText::tr("%1 leads") : ViewText::tr("led by %1")).arg(id);
        brief += QStringLiteral(" · ") + id;
    }
    canvas.begin(keyOf("epoch", epoch), {}, band);
    Tone tone = canvas.tinted(epochInk(epoch));
    tone.edge = {};
    canvas.box(band, tone, Edge::Thin, 0.4);
    Type type{TextSize::Body, FontRole::Strong, Qt::AlignHCenter};
    if (canvas.widthOf(whole, type) > band.width() - 0.2) type.size = TextSize::Small;
    if (canvas.text(band.adjusted(0.1, 0, -0.1, 0), {whole, brief, name, {}}, type) > 0) canvas.explainAs("epoch");
}

/// Folded entries belong to no band if they may be of several epochs.
std::optional<Epoch> epochOfColumn(const LogColumn& column) {
    const bool isOfOne = column.first.epoch() == column.last.epoch() || column.last.epoch() == 1;
    return isOfOne ? std::optional(column.last.epoch()) : std::nullopt;
}

}  // namespace

void drawEpochBands(Canvas& canvas, const ViewInput& in, const std::vector<LogColumn>& columns, const QRectF& line,
                    const QRectF& lanes) {
    if (!in.shows(Detail::Epochs)) return;
    for (auto first = columns.begin(), end = first; first != columns.end(); first = end) {
        const std::optional<Epoch> epoch = epochOfColumn(*first);
        end = std::find_if(first, columns.end(), [&](const LogColumn& c) { return epochOfColumn(c) != epoch; });
        if (!epoch) continue;
        double right = std::prev(end)->right;
        if (end == columns.end()) right = std::max(right, std::min(line.right(), first->left + 11.5));
        drawEpochBand(canvas, in, *epoch, {first->left, line.top(), right - first->left, line.height()});
        if (first->kind != LogColumn::Kind::EmptyEpoch) continue;
        canvas.begin(keyOf("empty epoch"));
        canvas.text({first->left, lanes.top(), right - first->left, lanes.height()},
                    {in.cluster.isReal() ? ViewText::tr("no known writes") : ViewText::tr("no writes yet"), {}},
                    softType(canvas, TextSize::Small, Qt::AlignHCenter));
    }
}

void drawCommitPoint(Canvas& canvas, const ViewInput& in, const std::vector<LogColumn>& columns, const QRectF& line,
                     const QRectF& lanes) {
    const Zxid committed = in.cluster.committed;
    const auto column = std::ranges::find_if(
        columns, [committed](const LogColumn& c) { return c.kind == LogColumn::Kind::Entry && c.first == committed; });
    if (column == columns.end()) return;
    const double x = column->right + kLogColumnGap / 2;
    const bool isExact = in.cluster.source != ViewSource::Live &&
                         std::ranges::all_of(in.cluster.servers, [](auto& server) { return server.known.hasTree; });
    const QString words = (isExact ? ViewText::tr("committed up to %1") : ViewText::tr("committed up to at least %1"))
                              .arg(shownWriteName(in, committed));
    const Type type{TextSize::Body, FontRole::Strong};
    QRectF flag(0, line.top(), std::min(canvas.widthOf(words, type) + 2.6, line.width()), line.height());
    flag.moveLeft(std::max(line.left(), x + 0.07 - flag.width()));
    const Tone tone = canvas.solid(Ink::Text, Ink::Surface);
    canvas.begin(keyOf("commit point"), {}, flag);
    canvas.line({{x, flag.center().y()}, {x, lanes.bottom()}}, tone.edge);
    canvas.box(flag, tone, Edge::Thin, 0.35);
    canvas.icon({flag.left() + 1, flag.center().y()}, 1.1, "check", tone.text);
    canvas.text(flag.adjusted(1.9, 0, 0, 0), {words, shownWriteName(in, committed)}, type);
}

std::optional<Zxid> zxidToSplit(const ViewInput& in, const std::vector<LogRow>& rows) {
    const bool isTopic = hasCaptionWith(in.trace, "hexadecimal") || hasCaptionWith(in.trace, " 0x");
    if (!isTopic && !in.cluster.isReal() && in.options.selected.kind != HitKind::LogCell) return std::nullopt;
    for (const HitTarget* target : {&in.options.hovered, &in.options.selected})
        if (target->kind == HitKind::LogCell) return target->zxid;
    // The newest zxid of all would give away who wins an election.
    const auto row = std::ranges::max_element(
        rows, {}, [](const LogRow& one) { return std::pair(one.end() > Zxid(), isRunning(*one.server)); });
    return row == rows.end() || row->end() <= Zxid() ? std::nullopt : std::optional(row->end());
}

double drawZxidSplit(Canvas& canvas, Zxid zxid, const QRectF& room) {
    const bool isLarge = room.height() >= 4;
    const Type number{isLarge ? TextSize::Huge : TextSize::Body, FontRole::MonoStrong, Qt::AlignHCenter};
    const Type name{isLarge ? TextSize::Body : TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const std::array<std::int64_t, 2> values{zxid.epoch(), zxid.counter()};
    const std::array names{ViewText::tr("epoch %1").arg(values[0]), ViewText::tr("counter %1").arg(values[1])};
    const QString whole = QString::fromStdString(hexLiteral(zxid.value)) + QStringLiteral(" =");
    const double half =
        std::max({isLarge ? 8.8 : 0, canvas.widthOf(names[0], name), canvas.widthOf(names[1], name)}) + 1;
    const double lead = canvas.widthOf(whole, number);
    const QRectF all(room.right() - 2 * half - lead - 1, room.top(), 2 * half + lead + 1, room.height());
    if (all.left() < room.left()) return isLarge ? drawZxidSplit(canvas, zxid, lineOf(room, 0, 1.6)) : room.right();

    canvas.begin(keyOf("zxid split"), {}, all);
    const auto drawPart = [&](const QRectF& part, const QString& digits, const QString& words, int bits) {
        if (!isLarge) return bits == 64 ? canvas.text(part, {digits}, number) : canvas.text(part, {words}, name);
        canvas.text(lineOf(part, 0.3, 2.1), {digits}, number);
        return canvas.text(lineOf(part, 2.3, 1.4), {ViewText::tr("%1 · %2 bits").arg(words).arg(bits), words}, name);
    };
    drawPart({all.left(), all.top(), lead + 0.4, all.height()}, whole, QStringLiteral("zxid ") + zxidWord(zxid), 64);
    for (std::size_t i = 0; i < values.size(); ++i) {
        const QRectF part(all.right() - (i == 0 ? 2 * half + 0.2 : half), all.top(), half, all.height());
        canvas.box(part, i == 0 ? canvas.tinted(epochInk(zxid.epoch())) : canvas.plain(), Edge::Normal, 0.4);
        drawPart(part, QStringLiteral("%1").arg(values.at(i), 8, 16, QLatin1Char('0')), names.at(i), 32);
    }
    return all.left();
}

}  // namespace zab
