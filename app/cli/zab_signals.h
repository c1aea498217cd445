// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+C and kill: a command ends at its next look, with its files in order. A second signal ends it at once.
#pragma once

namespace zab {

/// From now on SIGINT and SIGTERM are only noted. One that is ignored, as by a job in the background, stays so.
void deferSignals();
bool isInterrupted();
/// Ends the program by the signal that was noted, if one was.
void endIfInterrupted();

/// A file that passes the size that the shell allows is an error with its sentence, as a full disk is.
void letWritesFail();

}  // namespace zab
