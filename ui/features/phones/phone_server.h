// SPDX-License-Identifier: GPL-3.0-or-later
// The socket that phones connect to: libmicrohttpd on a thread of its own, with limits for size, time and connections.
#pragma once

#include "ui/features/phones/phone_site.h"

#include <QHostAddress>
#include <QImage>
#include <QObject>

#include <chrono>
#include <memory>

namespace zab {

struct PhoneLimits {
    int firstPort = 8421;
    int ports = 20;  ///< This many ports are tried in turn, and then any free one.
    /// A connection beyond this limit closes an old one. The limit is lower if the process has under 1024 descriptors.
    int connections = 700;
    std::chrono::milliseconds request{5'000};  ///< from connecting to the end of the request, however it trickles
    std::chrono::milliseconds whole{20'000};   ///< from connecting to the end of the reply
};

/// Listens from listen() until it is destroyed. A connection carries one request, so that a phone holds no descriptor
/// between two.
class PhoneServer : public QObject {
    Q_OBJECT

public:
    /// Null if `address` is not one IPv4 address of this machine (0.0.0.0 is none), or if no port is free there.
    static std::unique_ptr<PhoneServer> listen(const QHostAddress& address, const PhoneLimits& limits = {});
    /// Waits for the thread, a tenth of a second at most, and for a picture that is being encoded.
    ~PhoneServer() override;

    QString url() const;
    void show(const PhoneContent& content);
    /// Returns at once: another thread encodes it.
    void showPicture(const QImage& picture);
    std::chrono::milliseconds picturePause() const;
    PhoneTally tally() const;

signals:
    /// From the server's thread, at most ten times a second.
    void tallyChanged();

private:
    struct Private;
    PhoneServer();
    void serve();

    std::unique_ptr<Private> d;
};

}  // namespace zab
