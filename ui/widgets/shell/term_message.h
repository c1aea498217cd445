// SPDX-License-Identifier: GPL-3.0-or-later
// How the window says what a term means, whether the term is in a caption, in a view or in the search.
#pragma once

namespace zab {

class Messages;
struct Term;

/// The message stays until the run moves. nullptr withdraws it.
void showMeaning(Messages& messages, const Term* term);

}  // namespace zab
