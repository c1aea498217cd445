// SPDX-License-Identifier: GPL-3.0-or-later
// Between the rows: who owns which znode, who watches which, and the notifications of the last change. A link between
// neighbors is a straight arrow. Longer ones share a rail for each znode, so that a herd does not become a tangle.
#include "ui/views/kit/plain_words.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kLockEyeRadius = 0.7, kLockPillHeight = 1.5;

double lockBandHeight(const LockPicture& picture) { return picture.cards.top() - picture.znodes.bottom(); }

double lockBandY(const LockPicture& picture, double share) {
    return picture.znodes.bottom() + lockBandHeight(picture) * share;
}

double lockColumnX(const LockPicture& picture, std::size_t column, double share) {
    return picture.card(column).left() + picture.card(column).width() * share;
}

bool isStraightLockLink(const LockPicture& picture, const LockLink& link, const std::vector<LockLink>& all) {
    return isChain(picture.recipe.kind) && link.client == link.znode + 1 &&
           std::ranges::count(all, link.znode, &LockLink::znode) == 1;
}

/// From the znode to the client. A rail leaves both at `x` of their widths, and runs at `y` of the band's height.
QPolygonF wayOfLockLink(const LockPicture& picture, const LockLink& link, bool isStraight, double x, double y) {
    const double top = picture.znodes.bottom() + 0.15, bottom = picture.cards.top() - 0.15;
    if (isStraight)
        return {{lockColumnX(picture, link.znode, 0.74), top}, {lockColumnX(picture, link.client, 0.26), bottom}};
    const double from = lockColumnX(picture, link.znode, x), to = lockColumnX(picture, link.client, x);
    return {{from, top}, {from, lockBandY(picture, y)}, {to, lockBandY(picture, y)}, {to, bottom}};
}

void drawLockWay(Canvas& canvas, QPolygonF way, const QColor& color, Edge edge) {
    const QPointF tip = way.takeLast();
    if (way.size() > 1) canvas.line(way, color, edge);
    canvas.arrow(way.last(), tip, color, edge);
}

/// The links of a fold have no target, because they are those of many clients.
void beginLockLink(Canvas& canvas, const LockPicture& picture, const LockLink& link, bool isWatch,
                   const QPolygonF& way) {
    const LockColumn &from = picture.line.columns[link.client], &to = picture.line.columns[link.znode];
    const char* kind = isWatch ? "lock watch" : "lock notification";
    if (!from.client) return canvas.begin({});
    canvas.begin(keyOf(kind, std::string(to.path), from.client.value), {.kind = HitKind::RecipeArrow,
                                                                        .sequence = isWatch ? 0U : 1U,
                                                                        .client = from.client,
                                                                        .path = picture.recipe.path});
    canvas.follows(way);
    if (!canvas.hasWords()) return;
    const QString znode = to.path.empty() ? ViewText::tr("a znode that is not shown") : lockZnodeName(picture, to);
    const QString words = isWatch           ? ViewText::tr("%1 watches %2")
                          : link.isInFlight ? ViewText::tr("A notification about %2 is in flight to %1")
                                            : ViewText::tr("%1 was notified about %2");
    canvas.describe(words.arg(clientWord(from.client), znode));
}

void drawLockOwners(Canvas& canvas, const LockPicture& picture) {
    for (std::size_t i = 0; i < picture.line.columns.size(); ++i) {
        const LockColumn& column = picture.line.columns[i];
        if (!column.exists() || !column.client || column.owner != column.client) continue;
        const double x = lockColumnX(picture, i, 0.5);
        const QRectF tie(x, picture.znodes.bottom(), 0, lockBandHeight(picture));
        canvas.begin(keyOf("lock owner", column.client.value), {.path = picture.recipe.path}, tie);
        const bool holds = column.is(RecipeState::Holding);
        canvas.line({tie.topLeft(), tie.bottomLeft()}, canvas.color(holds ? Ink::Leading : Ink::LineStrong),
                    Edge::Dashed);
    }
}

void drawLockWatch(Canvas& canvas, const LockPicture& picture, const LockLink& link) {
    const bool isStraight = isStraightLockLink(picture, link, picture.line.watches);
    const bool isRoomy = lockBandHeight(picture) > 4.5;
    QPolygonF way = wayOfLockLink(picture, link, isStraight, 0.7, isRoomy && link.znode % 2 == 0 ? 0.68 : 0.76);
    std::ranges::reverse(way);
    const QColor& color = canvas.color(Ink::OnClient);
    beginLockLink(canvas, picture, link, true, way);
    drawLockWay(canvas, way, color, Edge::Normal);
    const QPointF eye = isStraight ? (way[0] + way[1]) / 2 : way[1];
    canvas.circle(eye, kLockEyeRadius + (isRoomy ? 0.15 : 0), {canvas.color(Ink::Surface), color, color}, Edge::Thin);
    canvas.icon(eye, isRoomy ? 1.25 : 1, "observer", color);
    if (!isRoomy || !isStraight || picture.pitch < 12.5) return;
    canvas.text({eye + QPointF(1.1, -1.1), QSizeF(picture.pitch / 2 - 1.3, 1.2)}, {ViewText::tr("watches"), {}},
                {TextSize::Small, FontRole::Strong, Qt::AlignLeft, color});
}

void drawLockWakePill(Canvas& canvas, const LockPicture& picture, const QPolygonF& way, ClientId client) {
    const RecipeWake& wake = picture.recipe.wake;
    const ClusterView& cluster = picture.in.cluster;
    const auto packet = std::ranges::find_if(cluster.packets, [&](const PacketView& one) {
        return one.to == ActorId(client) && one.watchPath == wake.path;
    });
    const bool isInFlight = packet != cluster.packets.end();
    QString words = shownEventWord(picture.in, watchEventName(wake.type));
    if (wake.notified.size() > 1) words = QStringLiteral("%1 × %2").arg(wake.notified.size()).arg(words);
    const Type type{TextSize::Small, FontRole::MonoStrong, Qt::AlignHCenter};
    QRectF pill(0, 0, canvas.widthOf(words, type) + 1.1, kLockPillHeight);
    // Once it has arrived, it is as near to its client as the band allows. On a phone, the watches need that place.
    const double arrived = canvas.isNarrow() ? 0.45 : std::max(0.45, 1 - kLockPillHeight / lockBandHeight(picture));
    const double share = isInFlight ? arrived * shareOfLane(*packet, cluster.now) : arrived;
    if (way.size() == 2) pill.moveCenter(QLineF(way[0], way[1]).pointAt(share));
    else pill.moveCenter(way[1] + QPointF(pill.width() / 2 - 1, 0));
    const LockLink& last = picture.line.notifications.back();
    if (last.client > last.znode && std::ranges::count(picture.line.watches, last.znode, &LockLink::znode) > 0)
        pill.moveLeft(lockColumnX(picture, last.znode, 0.7) + 0.7);  // clear of the watches' arrow
    pill.moveLeft(std::max(picture.znodes.left(), std::min(pill.left(), picture.znodes.right() - pill.width())));
    if (isInFlight) {
        beginMessage(canvas, picture.in, *packet, pill);
        canvas.travels(way.size() == 2 ? QPolygonF{way[0], QLineF(way[0], way[1]).pointAt(arrived)} : way);
    } else {
        canvas.begin(picture.side() == 1 ? keyOf("herd wake") : keys::lockWake(), {}, pill);
    }
    if (picture.isFocusOnWake()) canvas.focus();
    // Once it has arrived, it only says why its client has woken up.
    const Tone tone = isInFlight ? canvas.solid(Ink::Looking, Ink::OnLooking) : canvas.tinted(Ink::Looking);
    canvas.box(pill, tone, Edge::Thin, kLockPillHeight / 2);
    canvas.text(pill, {words}, type);
}

}  // namespace

void drawLockArrows(Canvas& canvas, const LockPicture& picture) {
    const std::vector<LockLink>& notifications = picture.line.notifications;
    const auto wayOf = [&](const LockLink& link) {
        return wayOfLockLink(picture, link, isStraightLockLink(picture, link, notifications), 0.26, 0.28);
    };
    drawLockOwners(canvas, picture);
    for (const LockLink& link : notifications) {
        beginLockLink(canvas, picture, link, false, wayOf(link));
        if (picture.isFocusOnWake()) canvas.focus();
        drawLockWay(canvas, wayOf(link), canvas.color(Ink::LookingText), link.isInFlight ? Edge::Dashed : Edge::Normal);
    }
    for (const LockLink& link : picture.line.watches) drawLockWatch(canvas, picture, link);
    if (!notifications.empty())
        drawLockWakePill(canvas, picture, wayOf(notifications.front()),
                         picture.line.columns[notifications.front().client].client);
}

}  // namespace zab
