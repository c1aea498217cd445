// SPDX-License-Identifier: GPL-3.0-or-later
// Verdicts and countdowns in the current language.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/facts/countdown.h"
#include "engine/simulator/trace/verdict.h"

#include <QString>

namespace zab {

/// One sentence, as plain text. `quoted` fills the place after the clause's own values.
QString clauseText(const Clause& clause, const MyIds& ids, const QString& quoted = {});
/// Whole sentences, as plain text: paths and data in it are a user's.
QString verdictText(const Verdict& verdict, const MyIds& ids);
/// A label for the owner's card: "gives up on S5 in 6 s".
QString countdownText(const Countdown& countdown, SimTime now, const MyIds& ids);

}  // namespace zab
