// SPDX-License-Identifier: GPL-3.0-or-later
// The addresses at which phones and other computers may reach this one.
#pragma once

#include <QHostAddress>

#include <vector>

namespace zab {

struct LocalAddress {
    QHostAddress address;
    QString adapter;  ///< as the system's settings name it
};

/// IPv4 only, without loopback, in the order of likeliestFirst().
std::vector<LocalAddress> localAddresses();

/// Adapters of virtual machines, containers, and VPNs come after real ones, and those without a network come last.
std::vector<LocalAddress> likeliestFirst(std::vector<LocalAddress> addresses);

}  // namespace zab
