// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which accessibility events reach a screen reader.
#pragma once

namespace zab {

/// Qt reports every call that sets an accessible text, and also reports hidden widgets. Features set their texts on
/// every frame, and a reader that is flooded discards announcements. After this call, a reader hears only of changes in
/// visible widgets. What changes in a hidden widget is reported when that widget appears.
void filterReaderEvents();

}  // namespace zab
