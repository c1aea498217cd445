// SPDX-License-Identifier: GPL-3.0-or-later
// Elections and recoveries that were recorded from real ZooKeeper 3.8.0 ensembles, played again by the engine as in 3.8.0.
// ZAB_RECOVERIES names another file of the same format to play instead of the recorded one.
#include "tests/engine/zookeeper/recoveries/recovery_compare.h"
#include "tests/engine/zookeeper/recoveries/recovery_replay.h"

#include "engine/core/base/prng.h"

#include <QFile>
#include <QTest>

#include <algorithm>
#include <array>
#include <cstdio>

using namespace zab;
using namespace zab::recoveries;

namespace {

/// Cases that the lab answers otherwise, with reason: at most three, no possible history among them.
struct Exception {
    const char* name;
    const char* reason;
};
constexpr std::array<Exception, 0> kExceptions{};   // none: everything recorded is reproduced
bool isException(const QString& name) {
    return std::any_of(kExceptions.begin(), kExceptions.end(), [&](const Exception& e) { return name == QLatin1String(e.name); });
}

constexpr int kServersAtMost = kMaxServers;

QJsonArray observations(const QJsonObject& expected) {
    QJsonArray all = expected[QLatin1String("phases")].toArray();
    all.append(expected);
    return all;
}

/// Who came to the leader after it had begun to serve, as far as the recording tells: whoever was compared with
/// (epoch,0) or stayed outside.
Schedule recordedOrder(const QJsonObject& expected) {
    Schedule s;
    for (const QJsonValue& o : observations(expected)) {
        std::set<int> late;
        const QJsonObject compared = o.toObject()[QLatin1String("compared")].toObject();
        const QJsonValue leader = o.toObject()[QLatin1String("leader")];
        const QJsonValue epoch = o.toObject()[QLatin1String("epoch")];
        for (auto at = compared.begin(); at != compared.end(); ++at) {
            const Zxid last = toZxid(at.value().toObject()[QLatin1String("lastProcessed")].toString());
            const bool serving = last.value != 0 && last.counter() == 0 && (!epoch.isDouble() || last.epoch() == epoch.toInteger());
            if (serving && at.key().toInt() != leader.toInt()) late.insert(at.key().toInt());
        }
        for (const QJsonValue& sid : o.toObject()[QLatin1String("never_joins")].toArray()) late.insert(sid.toInt());
        s.late.push_back(late);
    }
    return s;
}

Schedule randomOrder(std::uint64_t seed, const QJsonObject& expected, int servers) {
    Schedule s;
    s.seed = seed;
    Prng random(seed);
    for (qsizetype i = 0; i < observations(expected).size(); ++i) {
        std::set<int> late;
        for (int sid = 1; sid <= std::min(servers, kServersAtMost); ++sid)
            if (random.below(2) == 0) late.insert(sid);
        s.late.push_back(late);
    }
    return s;
}

class Judge {
public:
    Judge(const QJsonObject& aCase, const QJsonObject& settings) : m_case(aCase), m_settings(settings) {}

    /// Nothing if the lab does what was recorded, else the first difference of the most likely order of arrival.
    std::optional<Difference> judge() {
        const QJsonArray outcomes = m_case[QLatin1String("outcomes")].toArray();
        const QJsonObject varies = m_case[QLatin1String("varies")].toObject();
        if (!outcomes.isEmpty()) return unstable(outcomes, varies);
        const QJsonObject expected = m_case[QLatin1String("expected")].toObject();
        auto difference = reproduce(expected, varies);
        if (!difference && !m_case.contains(QLatin1String("may_vary")) && !m_case.contains(QLatin1String("race"))) {
            // Who leads, which epoch, what the trees and epoch files hold does not hang on microseconds.
            Schedule s = recordedOrder(expected);
            for (s.seed = 101; s.seed <= 104 && !difference; ++s.seed) difference = compare(RecordComparison(varies, true), expected, s);
        }
        return difference;
    }

private:
    int servers() const { return m_case[QLatin1String("servers")].toInt(); }
    std::optional<Difference> compare(RecordComparison comparison, const QJsonObject& expected, const Schedule& s) const {
        Replay replay(m_case, m_settings, s);
        const QJsonObject seen = replay.run();
        if (!replay.failed().isEmpty()) return Difference{QStringLiteral("a step"), QStringLiteral("that it can be done"), replay.failed()};
        return comparison.compare(expected, seen);
    }

    std::optional<Difference> reproduce(const QJsonObject& expected, const QJsonObject& varies) {
        std::optional<Difference> first;
        for (std::uint64_t seed = 1; seed <= 120; ++seed) {
            Schedule s = seed <= 8 ? recordedOrder(expected) : randomOrder(seed, expected, servers());
            s.seed = seed;
            const auto difference = compare(RecordComparison(varies), expected, s);
            if (!difference) return {};
            if (!first) first = difference;
        }
        return first;
    }
    std::optional<Difference> unstable(const QJsonArray& outcomes, const QJsonObject& varies) {
        std::optional<Difference> first;
        for (const QJsonValue& outcome : outcomes) {
            const auto difference = reproduce(outcome.toObject(), varies);
            if (!difference) return {};
            if (!first) first = difference;
        }
        return first;
    }

    const QJsonObject m_case, m_settings;
};

}  // namespace

class TestRecoveries : public QObject {
    Q_OBJECT
private slots:
    void recorded();
    void derived();

private:
    static void play(const QString& fileName);
};

void TestRecoveries::play(const QString& fileName) {
    QFile file(fileName);
    QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(fileName + QStringLiteral(": ") + file.errorString()));
    QJsonParseError error;
    const QJsonObject all = QJsonDocument::fromJson(file.readAll(), &error).object();
    QVERIFY2(error.error == QJsonParseError::NoError, qPrintable(fileName + QStringLiteral(": ") + error.errorString()));
    QJsonArray cases = all[QLatin1String("cases")].toArray();
    for (const QJsonValue& c : all[QLatin1String("unstable")].toArray()) cases.append(c);
    QVERIFY2(!cases.isEmpty(), qPrintable(fileName + QStringLiteral(" holds no case.")));

    int ok = 0, excepted = 0, unexpected = 0;
    for (const QJsonValue& c : cases) {
        const QString name = c.toObject()[QLatin1String("name")].toString();
        const auto difference = Judge(c.toObject(), all[QLatin1String("settings")].toObject()).judge();
        if (!difference) {
            ++ok;
            std::printf("ok %s\n", qPrintable(name));
            continue;
        }
        std::printf("differs %s: %s, expected %s, got %s\n", qPrintable(name), qPrintable(difference->what),
                    qPrintable(difference->expected), qPrintable(difference->got));
        ++(isException(name) ? excepted : unexpected);
    }
    std::printf("%d ok, %d differ (%d of them with a known reason)\n", ok, excepted + unexpected, excepted);
    std::fflush(stdout);
    QCOMPARE(unexpected, 0);
}

void TestRecoveries::recorded() {
    const QString other = qEnvironmentVariable("ZAB_RECOVERIES");
    play(other.isEmpty() ? QStringLiteral(ZAB_SOURCE_DIR "/tests/engine/zookeeper/recoveries/recoveries.json") : other);
}

// Not recorded: what ZooKeeper's source and the findings from other recordings demand, in the same format.
void TestRecoveries::derived() {
    if (qEnvironmentVariableIsSet("ZAB_RECOVERIES")) QSKIP("another file was asked for");
    play(QStringLiteral(ZAB_SOURCE_DIR "/tests/engine/zookeeper/recoveries/derived.json"));
}

QTEST_APPLESS_MAIN(TestRecoveries)
#include "tst_recoveries.moc"
