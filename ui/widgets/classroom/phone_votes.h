// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the phones of a class with the lesson's questions and captions.
#pragma once

namespace zab {

class Shell;

/// Call this after the presenter view and the class window's screens are installed.
void addPhones(Shell& shell);

}  // namespace zab
