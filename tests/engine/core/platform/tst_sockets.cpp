// SPDX-License-Identifier: GPL-3.0-or-later
// The listening socket that the phone server and the control port hand to their HTTP library.
#include "engine/core/platform/sockets.h"

#include <QHostAddress>
#include <QTcpSocket>
#include <QTest>

using namespace zab;

class TestSockets : public QObject {
    Q_OBJECT

private slots:
    void aPortHasOneListenerAtATime() {
        const QHostAddress loopback(QHostAddress::LocalHost);
        const auto first = platform::listenOn(loopback.toIPv4Address(), 0).value_or(platform::ListeningSocket());
        QVERIFY(first.port != 0);
        QVERIFY(!platform::listenOn(loopback.toIPv4Address(), first.port));
        QTcpSocket client;
        client.connectToHost(loopback, first.port);
        QVERIFY(client.waitForConnected());
        platform::closeSocket(first.socket);
    }
};

QTEST_GUILESS_MAIN(TestSockets)
#include "tst_sockets.moc"
