// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/time_mark.h"

#include "ui/views/kit/alerts.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/owner_countdown.h"

namespace zab {
namespace {

constexpr QLatin1String kTimeMarkKey("time mark");
constexpr Type kTimeMarkType{TextSize::Small, FontRole::Strong};
constexpr double kTimeMarkLeft = 0.4, kTimeSignWidth = 1.55;

/// A phone has its Play button right below the picture, and no corner to spare.
bool hasTimeMark(const Canvas& canvas, const ViewInput& in) { return tellsIfTimeRuns(in) && !canvas.isNarrow(); }

bool isCountdownWaiting(const ViewInput& in) {
    const std::vector<Countdown>& countdowns = in.cluster.countdowns;
    return waitsForPlay(in) && !countdowns.empty() && shownCountdown(in, countdowns.front().owner) != nullptr;
}

/// The longest wording comes first.
QStringList timeMarkWordings(const ViewInput& in) {
    if (in.cluster.playing) return {ViewText::tr("Playing")};
    if (!isCountdownWaiting(in)) return {ViewText::tr("Paused")};
    return {ViewText::tr("Countdown waits for Play"), ViewText::tr("Waiting for Play"), ViewText::tr("Paused")};
}

double widthOfTimeMark(const Canvas& canvas, const QString& words) {
    return words.isEmpty() ? kTimeSignWidth : kTimeSignWidth + canvas.widthOf(words, kTimeMarkType) + 0.6;
}

/// The mark may lie on a line or on the frame of a partition's side, but on nothing that is read or clicked.
bool hidesSomething(const StageScene& scene, const QRectF& pixels) {
    const auto isRead = [&pixels](const Shape& shape) {
        return (shape.kind == ShapeKind::Label || shape.kind == ShapeKind::Icon) && shape.rect.intersects(pixels);
    };
    return std::ranges::any_of(scene.things, [&](const ShapeGroup& thing) {
        const bool isClicked = thing.target && thing.path.isEmpty() && thing.bounds.intersects(pixels);
        return isClicked || std::ranges::any_of(thing.shapes, isRead);
    });
}

Tone timeMarkTone(const Canvas& canvas, const ViewInput& in) {
    if (in.cluster.playing) return canvas.tinted(Ink::Leading);
    return isCountdownWaiting(in) ? canvas.tinted(Ink::Looking) : canvas.plain();
}

}  // namespace

double timeMarkWidth(const Canvas& canvas, const ViewInput& in) {
    if (!hasTimeMark(canvas, in)) return 0;
    // What follows the mark must not move at every click on Play.
    double width = 0;
    for (const QString& words : {timeMarkWordings(in).front(), ViewText::tr("Playing"), ViewText::tr("Paused")})
        width = std::max(width, widthOfTimeMark(canvas, words));
    return width;
}

void addTimeMark(StageScene& scene, Canvas& overlay, const ViewInput& in) {
    if (!hasTimeMark(overlay, in)) return;
    const QStringList wordings = timeMarkWordings(in) << QString();
    const double em = scene.size.width() / overlay.size().width();
    const char* sign = in.cluster.playing ? "play" : "pause";
    QRectF pill(kTimeMarkLeft, overlay.size().height() - 0.4 - kBadgeLineHeight, 0, kBadgeLineHeight);
    const auto fitting = std::ranges::find_if(wordings, [&](const QString& words) {
        pill.setWidth(widthOfTimeMark(overlay, words));
        return !hidesSomething(scene, {pill.topLeft() * em, pill.size() * em});
    });
    // If even the bare sign would hide something, it shrinks into the margin, which every view leaves free.
    if (fitting == wordings.end()) pill.setRect(0.05, pill.top(), 0.9, pill.height());
    overlay.begin(kTimeMarkKey, {}, pill);
    overlay.backdrop();
    overlay.describe(wordings.front());
    if (fitting == wordings.end()) {
        overlay.icon(pill.center(), pill.width(), sign, overlay.color(Ink::Text));
    } else {
        overlay.box(pill, timeMarkTone(overlay, in), Edge::Thin, pill.height() / 2);
        overlay.icon({pill.left() + kTimeSignWidth / 2 + 0.05, pill.center().y()}, 1, sign, overlay.color(Ink::Text));
        overlay.text(pill.adjusted(kTimeSignWidth, 0, 0, 0), {*fitting}, kTimeMarkType);
    }
    scene.things.push_back(std::move(overlay.finish().things.back()));
}

bool isTimeMark(const ShapeGroup& thing) { return thing.key.startsWith(kTimeMarkKey); }

}  // namespace zab
