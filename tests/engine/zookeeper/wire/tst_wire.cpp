// SPDX-License-Identifier: GPL-3.0-or-later
// The codecs give the bytes that ZooKeeper gives (§14.2), and read them again.
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/wire/client_protocol.h"

#include <QtTest>

using namespace zab;

class TestWire : public QObject {
    Q_OBJECT

private slots:
    void aGreeting() {
        const std::string bytes =
            QByteArray::fromHex("00000000 0000000000000000 00002710 0000000000000000 00000010").toStdString() +
            std::string(17, '\0');
        const Handshake whole = readHandshake(bytes).value_or(Handshake());
        QVERIFY(whole.timeoutMs == 10000 && !whole.session && whole.readOnly == false);
        const Handshake ofOldClient = readHandshake(bytes.substr(0, bytes.size() - 1)).value_or(Handshake());
        QVERIFY(ofOldClient.timeoutMs == 10000 && !ofOldClient.readOnly);
        for (std::size_t length = 0; length < bytes.size() - 1; ++length)
            QVERIFY(!readHandshake(bytes.substr(0, length)));
    }

    void aPassword() {
        QCOMPARE(QByteArray::fromStdString(passwordOf({0x0100000000000000})).toHex(),
                 "f22acd4a97e69d6d20a49bb638eadb38");
    }

    void theSizeOfARecordIsThatOfItsBytes() {
        const auto entry = [](TxnBody body) {
            return logEntryOf(*makeTxn({Zxid::make(1, 1), {7}, 1000}, 1, std::move(body)));
        };
        QCOMPARE(entry(ops::CreateSessionTxn{}).size(), 36U);
        const ops::SetDataTxn set{.path = "/a", .data = "xyz", .version = 2};
        QCOMPARE(std::ssize(entry(set)) - std::ssize(entry(ops::CreateSessionTxn{})),
                 TreePayload(set).sizeBytes() - TreePayload(ops::CreateSessionTxn{}).sizeBytes());
        QCOMPARE(logEntryOf(*txnOfLogEntry(entry(set))), entry(set));
    }

    void everyFieldOfATransactionCountsForItsDigest() {
        const ops::SetDataTxn others[] = {
            {.path = "/b"}, {.path = "/a", .data = "x"}, {.path = "/a", .isNull = true}, {.path = "/a", .version = 1}};
        for (const ops::SetDataTxn& other : others)
            QVERIFY(TreePayload(other).digest() != TreePayload(ops::SetDataTxn{.path = "/a"}).digest());
    }

    void aSnapshotIsWholeOrNothing() {
        const std::string bytes = DataTree().toSnapshot({});
        QCOMPARE(bytes.size(), 457U);
        QVERIFY(tests::treeOfSnapshot(bytes));
        QVERIFY(!tests::treeOfSnapshot(bytes.substr(0, 200)));
        std::string changed = bytes;
        changed[100] ^= 1;
        QVERIFY(!tests::treeOfSnapshot(changed));
    }
};

QTEST_APPLESS_MAIN(TestWire)
#include "tests/engine/zookeeper/tree/tree_of_snapshot.h"
#include "tst_wire.moc"
