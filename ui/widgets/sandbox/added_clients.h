// SPDX-License-Identifier: GPL-3.0-or-later
// The clients that a click has connected by itself, because its request needed them.
#pragma once

#include "engine/runs/document/branch_info.h"

#include <QString>

namespace zab {

class Trace;
class TraceFeed;

/// A client that the action's last command connects is not among them, because the user has asked for it.
std::vector<ClientId> clientsAddedBy(const TakenAction& action, const Trace& trace);

/// At the result of a change of the members, returns a sentence about the administrator that ZabLab added for it.
QString remarkOnAddedClients(const TraceFeed& feed);

}  // namespace zab
