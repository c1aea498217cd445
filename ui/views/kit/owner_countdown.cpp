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
    const QString time = countdownWord(left < sec(1) ? left : sec((left.us + 999'999) / 1'000'000));
    canvas.begin(keyOf("countdown", owner.server().value, owner.client().value), {}, card);
    canvas.describe(withWaitForPlay(in, words));
    // A client has two timeouts, and only that of its session costs it a lock.
    QString brief = ViewText::tr("timeout in %1");
    if (owner.isClient())
        brief = countdown->kind == Countdown::Kind::SessionExpires ? ViewText::tr("expires in %1")
                                                                   : ViewText::tr("notices in %1");
    if (room.height() >= 1 && room.width() >= 2)
        return drawCountdown(canvas, in, room, {words, brief.arg(time), time, {}}, share);
    const double thickness = card.height() < 1.7 ? 0.26 : 0.45;
    drawCountdown(canvas, in, lineOf(card, card.height() - thickness / 2, thickness, 0.5), {QString()}, share);
}

}  // namespace zab
