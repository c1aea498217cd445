// SPDX-License-Identifier: GPL-3.0-or-later
// ZooKeeper's connect string: "host[:port],host[:port]/chroot".
#pragma once

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace zab::real::live {

struct HostAddress {
    QString name;  ///< a host name, or an IP address without brackets
    quint16 port = 2181;

    bool operator==(const HostAddress&) const = default;
    /// "zk1:2181", "[::1]:2181"
    QString text() const;
};

struct Hosts {
    std::vector<HostAddress> addresses;  ///< distinct; 1 to kMaxServers of them
    std::string chroot;                  ///< empty, or a path other than "/"

    QString text() const;
};

/// Does not resolve host names. If `text` is not a connect string, `problem` says why in one sentence.
std::optional<Hosts> parseHosts(const QString& text, QString& problem);

}  // namespace zab::real::live
