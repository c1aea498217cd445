// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons, their questions, and studying alone.
#pragma once

namespace zab {

class Shell;

void installQuestions(Shell& shell);

}  // namespace zab
