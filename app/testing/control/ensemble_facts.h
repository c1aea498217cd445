// SPDX-License-Identifier: GPL-3.0-or-later
// The answers to `status` and `clients`. Other programs read them, so their keys and values are never translated.
#pragma once

#include "engine/simulator/world/request_fault.h"

#include <QJsonObject>

#include <vector>

namespace zab {

class Serving;
class World;

QJsonObject statusOf(const Serving& serving);
/// The clients that are connected, or whose sessions are alive. O(clients + ephemeral znodes).
QJsonObject clientsOf(const World& world);
/// The faults that have not hit yet: those that wait for a reply, and then those that wait for a request.
std::vector<RequestFault> faultsToCome(const World& world);

}  // namespace zab
