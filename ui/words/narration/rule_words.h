// SPDX-License-Identifier: GPL-3.0-or-later
// A rule's decision in the words of a first lecture.
#pragma once

#include "ui/words/text/event_text.h"

namespace zab {

/// The English sentence, with its places unfilled; nullptr if the rule has none.
const char* ruleWordsOf(RuleId rule);
/// Only for an event that has a rule. `naming` must know the sessions.
QString ruleWords(const Event& event, const Trace& trace, const Naming& naming);

}  // namespace zab
