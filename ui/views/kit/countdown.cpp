// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/countdown.h"

#include <algorithm>

namespace zab {

namespace {

constexpr double kShortestCountdownBar = 1.5, kGapToCountdownBar = 0.5;

/// Returns the width that it has used. The pause takes no room from the words or from the bar.
double drawCountdownWords(Canvas& canvas, const ViewInput& in, const QRectF& line,
                          std::initializer_list<QString> wordings, bool isStacked) {
    constexpr double kSignWidth = 1.2;
    const QString& full = *wordings.begin();
    const auto typeFor = [&](const QString& words) {
        return Type{isStacked && canvas.widthOf(words) <= line.width() ? TextSize::Body : TextSize::Small};
    };
    if (full.isEmpty() || !waitsForPlay(in)) return canvas.text(line, wordings, typeFor(full));
    const QRectF beforeBar = isStacked ? line : line.adjusted(0, 0, -kShortestCountdownBar - kGapToCountdownBar, 0);
    const QString waiting = withWaitForPlay(in, full);
    if (const double used = canvas.text(beforeBar, {waiting, {}}, typeFor(waiting)); used > 0) return used;
    const double used = canvas.text(line, wordings, typeFor(full));
    const bool hasBar = used <= beforeBar.width();
    if (used == 0 || used + kSignWidth > (hasBar ? beforeBar : line).width()) return used;
    canvas.icon({line.left() + used + kSignWidth - 0.5, line.center().y()}, 1, "pause", canvas.color(Ink::Text));
    return used + kSignWidth;
}

}  // namespace

bool tellsIfTimeRuns(const ViewInput& in) { return !in.options.isFile && !in.options.isQuiet; }

bool waitsForPlay(const ViewInput& in) { return tellsIfTimeRuns(in) && !in.cluster.playing; }

QString withWaitForPlay(const ViewInput& in, const QString& words) {
    return waitsForPlay(in) ? ViewText::tr("%1 · waits for Play").arg(words) : words;
}

void drawCountdown(Canvas& canvas, const ViewInput& in, const QRectF& room, std::initializer_list<QString> wordings,
                   double shareLeft, Ink ink) {
    const double thickness = std::min(0.45, room.height());
    const bool isStacked = room.height() >= kCountdownHeight - 0.01;
    const QRectF line = isStacked ? QRectF(room.topLeft(), QSizeF(room.width(), 1.3)) : room;
    const double used = drawCountdownWords(canvas, in, line, wordings, isStacked);
    QRectF bar(room.left(), isStacked ? room.top() + kCountdownHeight - thickness : room.center().y() - thickness / 2,
               room.width(), thickness);
    if (!isStacked && used > 0) bar.setLeft(room.left() + used + kGapToCountdownBar);
    if (bar.width() < kShortestCountdownBar) return;
    canvas.box(bar, {canvas.color(Ink::Surface), canvas.color(Ink::Line), {}}, Edge::Thin, thickness / 2);
    bar.setWidth(bar.width() * std::clamp(shareLeft, 0.0, 1.0));
    canvas.box(bar, {canvas.color(ink), {}, {}}, Edge::Thin, thickness / 2);
}

}  // namespace zab
