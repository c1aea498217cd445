// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+C and kill: a command stops at its next check, with its files in order. A second signal ends it at once.
#pragma once

namespace zab::platform {

/// From now on, a request to stop is only noted. A signal that is ignored, as in a background job, stays ignored.
void deferSignals();
/// Call it from the main thread.
bool isInterrupted();
/// Ends the program the way the noted signal would have, if there was one.
void endIfInterrupted();

/// A file that outgrows the shell's size limit becomes a write error, like a full disk, instead of a signal.
void letWritesFail();
/// A server keeps running when its output is closed, or when it is a background job without input.
void outliveTerminal();

}  // namespace zab::platform
