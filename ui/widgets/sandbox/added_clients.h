// SPDX-License-Identifier: GPL-3.0-or-later
// The clients that a click has connected by itself, because its request needed them.
#pragma once

#include "engine/runs/document/branch_info.h"

namespace zab {

class Shell;
class Trace;

/// A client that the action's last command connects is not among them, because the user has asked for it.
std::vector<ClientId> clientsAddedBy(const TakenAction& action, const Trace& trace);

/// Makes the caption of an action's result name the clients that ZabLab added for that action.
void nameAddedClientsInCaption(Shell& shell);

}  // namespace zab
