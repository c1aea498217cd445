// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/owner_countdown.h"

#include "ui/views/kit/countdown.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/text/verdict_words.h"

namespace zab {

const Countdown* shownCountdown(const ViewInput& in, ActorId owner) {
    return isQuestionOpen(in) || !in.shows(Detail::Timeouts) ? nullptr : countdownIn(in.cluster, owner);
}

void drawCountdownOn(Canvas& canvas, const ViewInput& in, ActorId owner, const QRectF& card, const QRectF& room) {
    const Countdown* countdown = shownCountdown(in, owner);
    if (!countdown) return;
    const SimTime left = std::max(SimTime(), countdown->deadline - in.cluster.now);
    const double share =
        static_cast<double>(left.us) / static_cast<double>((countdown->deadline - countdown->start).us);
    const QString words = countdownText(*countdown, in.cluster.now, in.cluster.myIds);
    const QString time = ViewText::tr("%1 s").arg(secondsLeftText(*countdown, in.cluster.now));
    canvas.begin(keyOf("countdown", owner.server().value, owner.client().value), {}, card);
    canvas.describe(withWaitForPlay(in, words));
    // A client has two timeouts, and only that of its session costs it a lock.
    QString brief = ViewText::tr("timeout in %1");
    if (owner.isClient())
        brief = countdown->kind == Countdown::Kind::SessionExpires ? ViewText::tr("expires in %1")
                                                                   : ViewText::tr("notices in %1");
    if (room.height() >= 1 && room.width() >= 2)
        return drawCountdown(canvas, in, room, {words, brief.arg(time), time, {}}, share);
    drawCountdown(canvas, in, barAtFootOf(in, card), {QString()}, share);
}

QRectF barAtFootOf(const ViewInput& in, const QRectF& card) {
    constexpr double kThickness = 0.26;
    // The lowest cards have no room below their text, so there the bar lies on the edge.
    const double rise = card.height() < 1.8 ? kThickness / 2 : kThickness + std::min(0.08, (card.height() - 1.8) / 4);
    const bool isBesideButton = in.options.powerButtons && card.height() < 2.6 && card.width() >= 6;
    return lineOf(card, card.height() - rise, kThickness, 0.5)
        .adjusted(0, 0, isBesideButton ? -2 * kButtonRadius : 0, 0);
}

}  // namespace zab
