// SPDX-License-Identifier: GPL-3.0-or-later
// What the data directories of the recorded incidents add to their logs.
#include "engine/real_ensemble/incident/load_incident.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

using namespace zab;
using namespace zab::real;

namespace {

const QString kIncidents = QStringLiteral(ZAB_SOURCE_DIR "/tests/incidents/");

Incident load(const QString& logs, const QString& data) {
    return loadIncident({(kIncidents + logs).toStdString(), (kIncidents + data).toStdString()}).incident;
}

class TestStoredWithLogs : public QObject {
    Q_OBJECT

private slots:
    void droppedWritesAreThoseRecorded() {
        for (const QString& name : QDir(kIncidents).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            QFile file(kIncidents + name + "/expected.json");
            QVERIFY(file.open(QIODevice::ReadOnly));
            QJsonArray found;
            for (const NeverCommitted& writes : load(name + "/logs", name + "/data").neverCommitted)
                found.append(QJsonObject{
                    {"server", "zk" + QString::number(writes.server)},
                    {"from", "0x" + QString::number(writes.from.value, 16)},
                    {"to", "0x" + QString::number(writes.to.value, 16)},
                    {"still_on_disk", writes.stillOnDisk ? QJsonValue(*writes.stillOnDisk) : QJsonValue()}});
            QCOMPARE(found, QJsonDocument::fromJson(file.readAll())["never_committed"].toArray());
        }
    }

    void theLogsDecideWhatOneDirectoryCannot() {
        const Incident own = load("leader-paused/logs", "leader-paused/data/zk2");
        QCOMPARE(std::ranges::count(own.stored->transactions, false, &StoredTransaction::committed), 3);
        QVERIFY(own.neverCommitted.at(0).stillOnDisk == true && own.stored->epochs.at(0).undecided == 0);
        QVERIFY(!load("leader-paused/logs", "leader-paused/data/zk1").neverCommitted.at(0).stillOnDisk.has_value());
    }

    void transactionsLieInTheirLeadersTime_data() {
        QTest::addColumn<QString>("logs");
        QTest::addColumn<QString>("data");
        QTest::newRow("after a wipe") << "client-ahead/logs"
                                      << "client-ahead/data";
        const QString forms = "leader-killed-under-load/forms/";
        for (const QString& form : QDir(kIncidents + forms).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(form)) << forms + form << "leader-killed-under-load/data";
    }

    void transactionsLieInTheirLeadersTime() {
        QFETCH(QString, logs);
        QFETCH(QString, data);
        constexpr WallTime kSlackMs = 300;
        const Incident incident = load(logs, data);
        for (const StoredTransaction& txn : incident.stored->transactions) {
            const auto election = std::find_if(incident.elections.rbegin(), incident.elections.rend(),
                                               [&](const Election& one) { return one.epoch == txn.zxid.epoch(); });
            QVERIFY(election != incident.elections.rend());
            QVERIFY(txn.at >= election->decided - kSlackMs && txn.at <= election->ended + kSlackMs);
        }
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestStoredWithLogs)
#include "tst_stored_with_logs.moc"
