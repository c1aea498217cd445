// SPDX-License-Identifier: GPL-3.0-or-later
// The caption that ends the history of a starting state. All before it is setup: it is played out of sight, and is no
// experiment. A caption can mark that place because saved runs, share codes and journals all keep it. Once it has been
// played, Trace::beginning() has the place.
#pragma once

#include "engine/simulator/world/command.h"

namespace zab {

extern const char* const kStartingStateCaption;
extern const char* const kHexStartingStateCaption;  ///< The same, for a table that was typed in hexadecimal.

bool endsHistory(const Say& caption);
bool endsHistory(const Command& command);

/// Whether a history writes to this znode only to use up zxids. Its name would mean nothing to the user.
bool isFillerPath(std::string_view path);

}  // namespace zab
