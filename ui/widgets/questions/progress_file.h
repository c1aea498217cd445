// SPDX-License-Identifier: GPL-3.0-or-later
// Study progress as a file, because a browser may delete what it stores.
#pragma once

namespace zab {

class Shell;
class StudyMode;

/// Adds saving and opening of progress files, and a warning for when progress cannot be stored.
void addProgressFile(Shell& shell, StudyMode& study);

}  // namespace zab
