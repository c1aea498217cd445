// SPDX-License-Identifier: GPL-3.0-or-later
// What a clause says without the details that a lesson leaves out. A clause is known by its id, never by its words.
#pragma once

#include "engine/script/language/shown_details.h"
#include "engine/simulator/trace/verdict.h"

namespace zab {

/// Whether the clause's usual wording names only these details.
bool usualWordingFits(ClauseId id, const ShownDetails& details);
/// Returns the untranslated sentence that has the same places but names no detail, or nullptr if there is none.
const char* plainWordingOf(ClauseId id);

}  // namespace zab
