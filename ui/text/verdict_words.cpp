// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

struct VerdictText {
    Q_DECLARE_TR_FUNCTIONS(VerdictText)
};

}  // namespace

QString verdictText(const Verdict&, const MyIds&) { return {}; }

QString countdownText(const Countdown& countdown, SimTime now, const MyIds& ids) {
    // Rounded up, so that it never shows 0 while there is time left.
    const std::int64_t tenths = (std::max(countdown.deadline - now, SimTime()).us + 99'999) / 100'000;
    const QString left =
        tenths < 10 ? QString::number(static_cast<double>(tenths) / 10) : QString::number((tenths + 9) / 10);
    const QString peer = QString::fromStdString(ids.name(countdown.peer));
    switch (countdown.kind) {
        case Countdown::Kind::GivesUpOnLeader:
        case Countdown::Kind::GivesUpOnServer: return VerdictText::tr("gives up on %1 in %2 s").arg(peer, left);
        case Countdown::Kind::StepsDown: return VerdictText::tr("steps down in %1 s").arg(left);
        case Countdown::Kind::StopsWaiting: return VerdictText::tr("stops waiting in %1 s").arg(left);
        case Countdown::Kind::SessionExpires: return VerdictText::tr("session expires in %1 s").arg(left);
    }
    return {};
}

}  // namespace zab
