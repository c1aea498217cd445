// SPDX-License-Identifier: GPL-3.0-or-later
// Study progress as a file, because a browser may delete what it stores.
#pragma once

namespace zab {

class Shell;
class StudyMode;

/// The action that saves it, the reader that opens it, and the message for progress that cannot be stored.
void addProgressFile(Shell& shell, StudyMode& study);

}  // namespace zab
