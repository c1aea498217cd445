// SPDX-License-Identifier: GPL-3.0-or-later
// Text size, theme and language.
#pragma once

class QFont;

namespace zab {

class Shell;

/// Returns the text size to start with: the largest one whose body text is no larger than the system's font.
int textPercentFor(const QFont& systemFont);

void installPreferences(Shell& shell);

}  // namespace zab
