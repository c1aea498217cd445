// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_score.h"

#include "ui/views/cap/cap_answers.h"

namespace zab {
namespace {

struct CapBar {
    QString key, name;
    Ink ink;
    std::int64_t part, whole;
    QString counted;  ///< with %1 and %2 for them
};

/// Only none is 0%, and only all is 100%.
QString capPercentWord(const CapBar& bar) {
    const std::int64_t rounded = (200 * bar.part + bar.whole) / (2 * bar.whole);
    return QString::number(std::clamp<std::int64_t>(rounded, bar.part > 0 ? 1 : 0, bar.part < bar.whole ? 99 : 100)) +
           u'%';
}

void drawCapBar(Canvas& canvas, const CapBar& bar, const HitTarget& target, const QRectF& line, double nameWidth) {
    const bool isWide = line.width() >= 30;
    const double percentWidth = 3.2, countWidth = isWide ? 10.5 : 0;
    const QString counted = bar.whole > 0 ? bar.counted.arg(bar.part).arg(bar.whole) : ViewText::tr("none yet");
    canvas.begin(bar.key, target, line);
    canvas.describe(bar.name, counted);
    canvas.text(line, {bar.name}, {isWide ? TextSize::Body : TextSize::Small});
    QRectF track = line.adjusted(nameWidth + 0.7, 0.2, -percentWidth - countWidth - 0.3, -0.2);
    const QRectF percent(track.right() + 0.3, line.top(), percentWidth, line.height());
    canvas.box(track, {canvas.color(Ink::Track), {}, {}}, Edge::Thin, 0.25);
    track.setWidth(track.width() * static_cast<double>(bar.part) /
                   static_cast<double>(std::max<std::int64_t>(1, bar.whole)));
    canvas.box(track, {canvas.color(bar.ink), {}, {}}, Edge::Thin, std::min(0.25, track.width() / 2));
    canvas.text(percent, {bar.whole > 0 ? capPercentWord(bar) : QStringLiteral("–")},
                {TextSize::Body, FontRole::Strong, Qt::AlignRight});
    canvas.text({percent.right() + 0.6, line.top(), countWidth - 0.6, line.height()}, {counted, {}}, softType(canvas));
}

}  // namespace

void drawCapPeriod(Canvas& canvas, const ViewInput& in, const QRectF& line, const QString& hidden) {
    const LookupScore& score = in.cluster.cap.score;
    const Type type{line.height() < 1.5 ? TextSize::Small : TextSize::Body, FontRole::Strong};
    canvas.begin(keyOf("cap period"));
    const double used = canvas.text(
        line, {score.partitioned ? ViewText::tr("During the partition") : ViewText::tr("During the whole run")}, type);
    QRectF rest = line.adjusted(used + 0.7, 0, 0, 0);
    rest.adjust(0, 0, -canvas.text(rest, {hidden}, softType(canvas, TextSize::Small, Qt::AlignRight)) - 1, 0);
    if (!score.partitioned) return;
    const QString length = capSecondsWord(score.healed.value_or(in.cluster.now) - *score.partitioned);
    canvas.text(rest, {(score.healed ? ViewText::tr("healed after %1") : ViewText::tr("%1 so far")).arg(length), {}},
                softType(canvas));
}

void drawCapBars(Canvas& canvas, const ViewInput& in, Registry registry, const QRectF& area) {
    const auto number = static_cast<std::int32_t>(registry);
    const LookupCounts counts = in.cluster.cap.score.of(number);
    const CapBar availability{
        keyOf("availability", number),    ViewText::tr("Availability"), Ink::Leading, counts.answered(), counts.asked(),
        ViewText::tr("%1 of %2 answered")};
    const CapBar staleness{keyOf("staleness", number), ViewText::tr("Staleness"),           Ink::Looking, counts.stale,
                           counts.answered(),          ViewText::tr("%1 of %2 lists stale")};
    const double nameWidth = std::max(canvas.widthOf(availability.name), canvas.widthOf(staleness.name));
    const std::string name(registryName(registry));
    drawCapBar(canvas, availability, {.kind = HitKind::Availability, .path = name}, lineOf(area, 0, area.height() / 2),
               nameWidth);
    drawCapBar(canvas, staleness, {.kind = HitKind::Staleness, .path = name},
               lineOf(area, area.height() / 2, area.height() / 2), nameWidth);
}

}  // namespace zab
