// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the servers' ports reachable at [::1] too. "localhost" often has both addresses, and the Java client picks one
// at random. If nobody listened there, its first request would fail without any fault.
#pragma once

#include <QObject>

namespace zab {

/// Destroying it closes its ports and connections.
class Ipv6Relay : public QObject {
public:
    /// Returns the address that is in use, or an empty string on success. A computer without IPv6 needs no relay.
    QString open(int firstPort, int count);
};

}  // namespace zab
