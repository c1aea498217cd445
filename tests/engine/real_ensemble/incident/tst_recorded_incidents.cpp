// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON of each recorded incident and form, against what really happened. tests/incidents/README.md has the keys.
#include "engine/real_ensemble/incident/incident_json.h"
#include "tests/engine/real_ensemble/incident/recordings.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QtTest>

using namespace zab::tests;

namespace {

/// Collects the paths, such as "elections/1/round", at which the JSON does not say what is expected.
class Comparison {
public:
    Comparison(const QJsonObject& expected, const QJsonObject& actual, bool hasData)
        : m_recordingEnd(expected["end"].toInteger()), m_lastLine(actual["end"].toInteger()), m_hasData(hasData) {
        compareMembers({}, expected, actual);
    }

    QMap<QString, QString> differences;

private:
    /// The recorder's own notes, and what only it or the data directories know.
    [[nodiscard]] bool isLeftOut(const QString& key, const QJsonValue& actual) const {
        if (key.endsWith("tolerance") || key == "client" || key == "clients") return true;
        return actual.isNull() && !m_hasData &&
               (key == "timeout_ms" || key == "transactions" || key == "still_on_disk");
    }

    void compareMembers(const QString& path, const QJsonObject& expected, const QJsonObject& actual) {
        static const QStringList times{"from",    "to",          "at",    "begin",      "end",
                                       "decided", "established", "ended", "serves_from"};
        for (const QString& key : expected.keys()) {
            if (isLeftOut(key, actual[key]) || (path.isEmpty() && (key == "begin" || key == "end"))) continue;
            if (times.contains(key) && expected[key].isDouble() && actual[key].isDouble())
                compareTimes(path + key, expected[key].toInteger(), actual[key].toInteger(),
                             toleranceOf(key, expected));
            else compare(path + key, expected[key], actual[key]);
        }
        const bool isComplete = path == "servers/" || path.endsWith("votes/") || path.endsWith("kinds/");
        for (const QString& key : actual.keys())
            if (!expected.contains(key) && (isComplete || key == "serves_from"))
                differences[path + key] = "not expected";
    }

    /// Where a time has no tolerance of its own, it gets the usual one of a sync or a period without a leader.
    static qint64 toleranceOf(const QString& key, const QJsonObject& expected) {
        if (key == "ended") return INT64_MAX;  // it is the end of the leader's interval, which has the tolerance
        return expected[key + "_tolerance"].toInteger(expected["tolerance"].toInteger(500));
    }

    void compareTimes(const QString& path, qint64 expected, qint64 actual, qint64 tolerance) {
        // The recorder stopped 0.55 to 0.85 s after the last line, which no input can tell. What lasts until the end
        // of the recording must last until the last line.
        if (expected == m_recordingEnd && actual == m_lastLine && expected - actual < 1000) return;
        if (qAbs(actual - expected) > tolerance) differences[path] = QString("off by %1 ms").arg(actual - expected);
    }

    void compare(const QString& path, const QJsonValue& expected, const QJsonValue& actual) {
        if (expected.isObject() && actual.isObject())
            return compareMembers(path + "/", expected.toObject(), actual.toObject());
        if (expected.isArray() && actual.isArray() && expected.toArray().size() == actual.toArray().size()) {
            const QJsonArray wanted = inOrder(expected.toArray()), found = inOrder(actual.toArray());
            for (qsizetype i = 0; i < wanted.size(); ++i)
                compare(QString("%1/%2").arg(path).arg(i), wanted[i], found[i]);
        } else if (expected != actual) {
            differences[path] = QJsonDocument(QJsonArray{expected, actual}).toJson(QJsonDocument::Compact);
        }
    }

    /// Sessions and slow disks that are a moment apart have no order.
    static QJsonArray inOrder(const QJsonArray& items) {
        QMultiMap<QString, QJsonValue> byName;
        for (const QJsonValue item : items) {
            if (item["session"].isUndefined() && item["ms"].isUndefined()) return items;
            byName.insert(item["session"].toString() + item["server"].toString(), item);
        }
        QJsonArray sorted;
        for (const QJsonValue& item : byName) sorted.append(item);
        return sorted;
    }

    qint64 m_recordingEnd, m_lastLine;
    bool m_hasData;
};

QJsonObject expectedOf(const QString& incident) {
    QString text = contentOf(recordingPath(incident + "/expected.json"));
    return QJsonDocument::fromJson(text.replace(QRegularExpression("\"zk(\\d)\""), "\"\\1\"").toUtf8()).object();
}

QJsonObject jsonOf(const QStringList& paths) {
    return QJsonDocument::fromJson(QByteArray::fromStdString(incidentJson(incidentIn(paths)))).object();
}

/// Empty if the differences are exactly those that the input cannot help.
QString unexplained(Comparison comparison, const QStringList& cannotTell) {
    QStringList problems;
    for (const QString& path : cannotTell)
        if (comparison.differences.remove(path) == 0) problems << path + ": listed as an exception, but right";
    for (const QString& path : comparison.differences.keys()) problems << path + ": " + comparison.differences[path];
    return problems.join('\n');
}

/// Changes the value at a path such as "servers/1/intervals".
void change(QJsonValueRef value, const QString& path, const std::function<QJsonValue(const QJsonValue&)>& how) {
    const QString key = path.section('/', 0, 0), rest = path.section('/', 1);
    if (path.isEmpty()) {
        value = how(value);
    } else if (value.isArray()) {
        QJsonArray array = value.toArray();
        change(array[key.toInt()], rest, how);
        value = array;
    } else {
        QJsonObject object = value.toObject();
        change(object[key], rest, how);
        value = object;
    }
}

/// The values that no reader can get within their tolerance.
QStringList cannotTell(const QString& incident) {
    // All servers are stopped at once, 3.9 s after their last lines, and are wiped while they are down.
    if (incident == "client-ahead") return {"without_leader/1/from", "sessions/0/end"};
    // The leader is killed 0.7 s after its last line, and no other server is left to notice.
    if (incident == "uncommitted-tail") return {"without_leader/0/from"};
    return {};
}

}  // namespace

class RecordedIncidentsTest : public QObject {
    Q_OBJECT

private slots:
    void matchesWhatHappened_data() {
        QTest::addColumn<QString>("incident");
        QTest::addColumn<bool>("hasData");
        QVERIFY(foldersIn(recordingPath()).size() >= 10);
        for (const QString& incident : foldersIn(recordingPath())) {
            QTest::newRow(qPrintable(incident)) << incident << false;
            QTest::newRow(qPrintable(incident + " with data")) << incident << true;
        }
    }

    void matchesWhatHappened() {
        QFETCH(QString, incident);
        QFETCH(bool, hasData);
        QStringList paths{recordingPath(incident + "/logs")};
        if (hasData) paths << recordingPath(incident + "/data");
        const QJsonObject expected = expectedOf(incident), actual = jsonOf(paths);
        const QString problems = unexplained({expected, actual, hasData}, cannotTell(incident));
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
        QCOMPARE(actual["line_counts"]["not_understood"].toInt(-1), 0);

        // Where the beginning of an outage is not known, the bounds must still hold the truth.
        for (qsizetype i = 0; i < expected["without_leader"].toArray().size(); ++i) {
            const qint64 from = expected["without_leader"][i]["from"].toInteger();
            QVERIFY(actual["without_leader"][i]["earliest_from"].toInteger() <= from);
            QVERIFY(actual["without_leader"][i]["latest_from"].toInteger() >= from - 50);  // it notes a kill afterward
        }
    }

    void readsEachForm_data() {
        QTest::addColumn<QString>("form");
        const QStringList forms = foldersIn(recordingPath("leader-killed-under-load/forms"));
        QVERIFY(forms.size() >= 10);
        for (const QString& form : forms) QTest::newRow(qPrintable(form)) << form;
    }

    void readsEachForm() {
        QFETCH(QString, form);
        QJsonObject expected = expectedOf("leader-killed-under-load");
        QStringList exceptions;
        if (form == "zones-and-languages") {
            change(expected["servers"], "2/clock_offset_ms", [](auto&) { return 8 * 3600 * 1000; });
            change(expected["servers"], "3/clock_offset_ms", [](auto&) { return 3600 * 1000; });
        }
        if (form == "tail-windows") {
            // The files begin after the first election, so the starts and its votes are gone.
            for (const QString server : {"1", "2", "3"})
                change(expected["servers"], server + "/intervals", [&](const QJsonValue& all) {
                    QJsonArray intervals = all.toArray();
                    intervals.removeFirst();
                    if (server != "3") intervals.removeFirst();  // the leader heard that one looking
                    return intervals;
                });
            exceptions = QStringList{"elections/0/round", "elections/0/votes/1", "elections/0/votes/2"};
        }
        const QJsonObject actual = jsonOf({recordingPath("leader-killed-under-load/forms/" + form)});
        const QString problems = unexplained({expected, actual, false}, exceptions);
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }

    void theComparisonNoticesDifferences() {
        const QJsonObject expected = expectedOf("leader-paused");
        QJsonObject actual = jsonOf({recordingPath("leader-paused/logs")});
        change(actual["elections"], "1/decided", [](const QJsonValue& at) { return at.toInteger() + 51; });
        change(actual["elections"], "1/learners/1/sync", [](auto&) { return "DIFF"; });
        actual["paused"] = QJsonArray();
        QCOMPARE(Comparison(expected, actual, false).differences.keys(),
                 QStringList({"elections/1/decided", "elections/1/learners/1/sync", "paused"}));
    }
};

QTEST_GUILESS_MAIN(RecordedIncidentsTest)
#include "tst_recorded_incidents.moc"
