// SPDX-License-Identifier: GPL-3.0-or-later
// Verdicts, badges and countdowns in the current language.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/simulator/trace/verdict.h"
#include "engine/simulator/verdicts/countdown.h"
#include "engine/teaching/badges/badge.h"
#include "engine/teaching/badges/violation_clause.h"

#include <QStringList>

#include <functional>

namespace zab {

/// Returns another untranslated sentence for a clause, with the same places, or nullptr to keep the usual one.
using Rewording = std::function<const char*(ClauseId)>;

/// One sentence, as plain text. `quoted` fills the place after the clause's own values.
QString clauseText(const Clause& clause, const MyIds& ids, const QString& quoted = {}, const Rewording& rewording = {});
/// Whole sentences, as plain text: paths and data in it are a user's.
QString verdictText(const Verdict& verdict, const MyIds& ids);
QString badgeText(const Badge& badge, const MyIds& ids);
/// "S1, S3, and S4"; "all five servers"; of more than `mostNamed`, their number.
QString actorsText(const std::vector<ActorId>& actors, const MyIds& ids, std::size_t mostNamed = 6);
/// Joins the names as in "/a, /b, and /c".
QString namesText(QStringList names);
/// Like filled(), for names that may be words: it starts a sentence with a capital, and spaces Chinese correctly.
QString sentenceWith(QString sentence, QStringList names);
/// A label for the owner's card: "gives up on S5 in 6 s".
QString countdownText(const Countdown& countdown, SimTime now, const MyIds& ids);
/// The number is rounded up, so that it is never 0 while there is time left. The last five seconds have tenths.
QString secondsLeftText(const Countdown& countdown, SimTime now);
/// What has gone wrong, without the name of the property.
QString violationText(Property property);

}  // namespace zab
