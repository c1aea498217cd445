// SPDX-License-Identifier: GPL-3.0-or-later
// The Overview: the servers, their links and the packets in flight, and presenting.
#pragma once

namespace zab {

class Shell;

void installStage(Shell& shell);

}  // namespace zab
