// SPDX-License-Identifier: GPL-3.0-or-later
// The calls that the clients saw, and the verdict on them, in the current language.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/calls/history_verdict.h"

#include <QStringList>

namespace zab {

/// A call is written as in the console: "set /price 20". A history of one znode can do without the path.
QString historyCallWords(const HistoryCall& call, bool hasPath = true);
/// "OK", "10 (v3)", "outcome unknown".
QString historyReplyWords(const HistoryCall& call);
/// The call and its reply, unless that is only the OK of a write.
QString historyBriefWords(const HistoryCall& call, bool hasPath = true);
/// "10 from S1".
QString historyReplyFrom(const HistoryCall& call, const MyIds& ids);
/// "C1 set /price 20 → OK".
QString historyLineWords(const HistoryCall& call);
/// "/price = 20", or only "20".
QString historyCommitWords(const HistoryCommit& commit, const CallHistory& history, bool hasPath = true);
/// "/ready was deleted".
QString historyNotificationWords(const HistoryNotification& notification);
/// It is empty if the calls name no znode that exists at the start.
QString historyStartWords(const CallHistory& history);

/// The first sentence gives the verdict and its reason. After a conflict, a second one says what happened inside.
QStringList historyVerdictSentences(const HistoryVerdict& verdict, const CallHistory& history, const Trace& trace);

/// Tells the notifications that came, and then as many of the question's newest calls as fit in `mostBytes`, in the
/// order of sending. It is empty before the first call.
QString historyAnswer(const CallHistory& history, qsizetype mostBytes);

}  // namespace zab
