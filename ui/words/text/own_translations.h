// SPDX-License-Identifier: GPL-3.0-or-later
// The lines `translate` of a file: while the language is Chinese they translate in the context "Lesson", before the
// program's own translations. Both functions are for the thread of the application; any thread may translate at the
// same time. O(statements).
#pragma once

namespace zab {

struct Script;

/// Those of all its branches, in the place of those of the files before.
void useOwnTranslations(const Script& script);
/// The same beside them, for a run that is opened beside another.
void addOwnTranslations(const Script& script);

}  // namespace zab
