// SPDX-License-Identifier: GPL-3.0-or-later
// Captions: each in a run of its own, word for word; all against the engine in random runs; when one comes and goes.
#include "engine/core/base/phrases.h"
#include "engine/teaching/badges/badge_picker.h"
#include "engine/teaching/badges/conditions.h"
#include "engine/teaching/badges/violation_clause.h"
#include "tests/engine/script_of.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/engine/teaching/badges/judge.h"
#include "tests/sample.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/language.h"
#include "ui/words/text/verdict_words.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QtTest>

#include <map>
#include <set>

using namespace zab;
using namespace zab::tests;
using badges::kConditions;

namespace {

/// NAME.lab for each condition, NAME.MORE.lab for other sentences. The first line is the badge at the end, or where
/// "# The proof" begins.
const QString kRuns = QStringLiteral(ZAB_SOURCE_DIR "/tests/engine/teaching/badges/runs/");

std::string contentOf(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", qPrintable(path));
    return file.readAll().toStdString();
}

void give(Lab& lab, const std::string& line) {
    const auto parsed = parseLine(line, lab.scenario());
    if (const auto* statement = std::get_if<Statement>(&parsed)) lab.execute(std::get<Command>(statement->what), line);
}

/// Has every badge judged that holds, also those that a more instructive one hides.
struct Audience {
    std::set<std::string_view> conditions;
    std::map<ClauseId, Badge> sentences;
    QMap<ClauseId, QString> refuted;
    SimTime told, untold;

    void look(const Lab& lab, const QString& run) {
        const ClusterView view = lab.view();
        const badges::BadgeInput facts(lab, view);
        if (view.now > m_then)
            (std::ranges::any_of(m_before, [](const auto& said) { return said.has_value(); }) ? told : untold) +=
                view.now - m_then;
        m_then = view.now;
        for (std::size_t i = 0; i < m_before.size(); ++i) {
            const badges::Said said = kConditions[i].of(facts);
            const bool isNew = std::exchange(m_before[i], said) != said;
            if (!said) continue;
            conditions.insert(kConditions[i].name);
            sentences.emplace(said->clause.id, *said);
            const Judge judge(lab, *said);
            const char* fault = !judge.isTrue() ? "is false" : nullptr;
            if (!fault && isNew && !judge.comesTrue()) fault = "turns out false";
            if (fault && !refuted.contains(said->clause.id))
                refuted[said->clause.id] =
                    QString("%1, step %2: '%3' %4").arg(run).arg(lab.step()).arg(badgeText(*said, MyIds()), fault);
        }
    }

    void watchScript(OwnPlayer& player, const QString& run) {
        for (m_steps = 0; !player.atEnd(); glance(player.lab(), run))
            if (player.next() == Unit::Failed)
                qFatal("%s: %s", qPrintable(run), qPrintable(engineSentence(player.problem())));
        look(player.lab(), run);
    }

    void watchFor(Lab& lab, SimTime span, const QString& run) {
        const SimTime end = lab.world().now() + span;
        look(lab, run);
        for (m_steps = 0; m_steps < 2 * kCloseSteps && lab.stepInput(end);) glance(lab, run);
        lab.advanceTo(end);
    }

    void watchImprovisation(std::uint64_t seed) {
        Improvisation lecturer(seed);
        OwnPlayer player(scriptOf(lecturer.opening()));
        if (!player.play()) qFatal("%s", qPrintable(engineSentence(player.problem())));
        for (int i = 0; i < 45; ++i) {
            give(player.lab(), lecturer.act(player.lab().view().leader));
            watchFor(player.lab(), lecturer.pause(), QString("seed %1").arg(seed));
        }
    }

private:
    static constexpr int kCloseSteps = 200;
    /// Not after pings, and seldom where a load or a server that tries in vain does the same over and over.
    void glance(const Lab& lab, const QString& run) {
        bool matters = false;
        for (EventId id = std::exchange(m_events, lab.trace().size()); id < m_events; ++id)
            matters = matters || !isNoise(lab.trace().at(id));
        if (matters && (++m_steps < kCloseSteps || m_steps % 50 == 0)) look(lab, run);
    }

    int m_steps = 0;
    EventId m_events = 0;
    std::array<badges::Said, std::size(kConditions)> m_before;
    SimTime m_then;
};

/// Three servers at rest, and what is shown of them.
struct Screen : OwnPlayer {
    Screen() : OwnPlayer(scriptOf("servers 3\nstart all\nrun 1s\n")) { play(); }
    QString after(SimTime span, SimTime wallSpan = {}, bool playing = true) {
        const SimTime end = own.world().now() + span;
        while (span.us > 0 && own.stepInput(end)) {}
        own.advanceTo(end);
        const auto shown = badges.update(own, own.view(), playing, (wall += wallSpan).us);
        return shown ? badgeText(*shown, MyIds()) : QString();
    }
    QString upon(const std::string& line) { return give(own, line), after({}); }
    QString paused() { return after({}, {}, false); }
    BadgePicker badges;
    SimTime wall;
};

const QString kPeace = "All 3 servers have the same data. S3 is the leader.";
const QString kAlone = "S3 thinks it is the leader, but it has no quorum.";

}  // namespace

class TestBadges : public QObject {
    Q_OBJECT

private slots:
    void ownRun_data() {
        QStringList names = QDir(kRuns).entryList({"*.*.lab"});
        for (const auto& condition : kConditions) names << QString::fromUtf8(condition.name) + ".lab";
        QTest::addColumn<QString>("name");
        for (const QString& name : names) QTest::newRow(qPrintable(name)) << name;
    }
    void ownRun() {
        QFETCH(QString, name);
        const std::string text = contentOf(kRuns + name);
        OwnPlayer player(scriptOf(text.substr(0, text.find("# The proof"))));
        QVERIFY2(player.play(), qPrintable(engineSentence(player.problem())));
        const auto shown = BadgePicker().update(player.lab(), player.lab().view(), false, 0);
        QCOMPARE(shown ? "# " + badgeText(*shown, player.lab().trace().myIds()) : QString(),
                 QString::fromStdString(text.substr(0, text.find('\n'))));
    }

    /// As a rule a sample; with ZAB_ALL=1 so many that every condition has to come about by chance as well.
    void allAreTrueAndAppear() {
        const bool all = qEnvironmentVariableIsSet("ZAB_ALL");
        Audience audience;
        for (const std::uint64_t seed : tests::seedsToTry(20, 3000)) audience.watchImprovisation(seed);
        // A few sentences appear only in these runs, so every sample includes them.
        for (std::uint64_t seed = 1; seed <= 20 && tests::sampleNumber() > 0; ++seed) audience.watchImprovisation(seed);
        // The random lecturer has no real clients, and neither refuses nor delays a client.
        const std::set<std::string_view> onlyScripted{"done-without-answer", "refuses-clients", "client-delayed"};
        QStringList missing;
        for (const auto& condition : kConditions)
            if (all && !audience.conditions.contains(condition.name) && !onlyScripted.contains(condition.name))
                missing << QString::fromUtf8(condition.name);
        qInfo("%zu conditions by chance; %lld s with a badge, %lld s without", audience.conditions.size(),
              audience.told.us / 1'000'000LL, audience.untold.us / 1'000'000LL);
        if (audience.untold * 30 > audience.told) missing << "a badge for most of the time";

        for (const QFileInfo& file : QDir(kRuns).entryInfoList({"*.lab"}) +
                                         QDir(ZAB_SOURCE_DIR "/resources/exhibits").entryInfoList({"rule-*.lab"})) {
            OwnPlayer player(scriptOf(contentOf(file.filePath())));
            audience.watchScript(player, file.fileName());
        }
        for (auto id = static_cast<int>(ClauseId::HalfWasQuorum); id <= static_cast<int>(ClauseId::OnlyServer); ++id)
            if (!audience.sentences.contains(static_cast<ClauseId>(id))) missing << kIds[id];
        for (const QString& fault : audience.refuted) qWarning("%s", qPrintable(fault));
        QVERIFY2(missing.isEmpty(), qPrintable("never appeared: " + missing.join(", ")));
        QVERIFY(audience.refuted.isEmpty());
        readAloud(audience.sentences);
    }

    void eachPropertyHasItsSentence() {
        for (int i = 0; i < static_cast<int>(Property::Count_); ++i) {
            const ClauseId id = violationOf(static_cast<Property>(i));
            QCOMPARE(QString(kIds[static_cast<int>(id)]).toLower(),
                     "violates" + QString::fromUtf8(propertyInfo(static_cast<Property>(i)).id).toLower());
            QVERIFY(badgeText({{id}}, MyIds()).size() <= 60);
        }
    }

    void theJudgeRefutes() {
        Screen s;
        give(s.lab(), "C1 connect S3");
        const Badge alone = badges::tell(ClauseId::Alone, ServerId{3});
        QVERIFY(!Judge(s.lab(), alone).isTrue());
        QVERIFY(!Judge(s.lab(), alone).comesTrue());
    }

    void comesAfterItsTimeAndGoesAtOnce() {
        Screen s;
        QCOMPARE(s.paused(), kPeace);
        QCOMPARE(s.after({}), kPeace);  // play does not take it away
        QCOMPARE(s.upon("cut S3"), "");
        QCOMPARE(s.after(msec(499)), "");
        QCOMPARE(s.after(msec(1)), kAlone);
        QCOMPARE(s.upon("heal all"), "");
    }

    void comesAfterASecondOnTheWall() {
        Screen s;
        s.upon("cut S3");
        QCOMPARE(s.after(usec(1), msec(999)), "");
        QCOMPARE(s.after(usec(1), msec(1)), kAlone);
    }

    void otherNamesWaitAnew() {
        Screen s;
        s.upon("cut S1");
        s.after(msec(400));
        give(s.lab(), "heal all");
        s.upon("cut S2");
        QCOMPARE(s.after(msec(400)), "");
        QCOMPARE(s.after(msec(100)), "S2 is cut off from the leader, S3, and has not noticed.");
    }

    void theMoreInstructiveTakesOver() {
        Screen s;
        s.paused();
        QCOMPARE(s.upon("cut S1-S2"), kPeace);
        QCOMPARE(s.after(msec(500)), "Link S1-S2 is cut, but both ends can reach the leader, S3.");
        QCOMPARE(s.upon("heal all"), kPeace);
    }

    void afterForgettingAndGoingBack() {
        Screen s;
        s.lab().keepNewest(100);
        const std::int64_t before = s.lab().step();
        s.upon("cut S3");
        s.after(sec(2000));
        QVERIFY(s.lab().trace().firstKept() > 0);
        QCOMPARE(s.paused(), "S3 is cut off. The rest keep running.");
        s.lab().seek(before + 1);
        QCOMPARE(s.paused(), kAlone);
        s.lab().seek(before);
        QCOMPARE(s.paused(), kPeace);
    }

    void aPathStaysPlainAndShort() {
        const auto text = [](const std::string& path) {
            return badgeText(badges::tell(ClauseId::DeadClientZnode, ClientId{1}, path), MyIds());
        };
        QCOMPARE(text("/%1<b>"), "C1 crashed, but its znode /%1<b> is still there.");
        QCOMPARE(text("/locks/a/_c_97d2a5c0-1b2c-4d3e-8f40-0123456789ab-lock-0000000007"),
                 "C1 crashed, but its znode /locks/a/…lock-0000000007 is still there.");
        QCOMPARE(text("/a/path/that/goes/on/and/on/for/a/very/long/way"),
                 "C1 crashed, but its znode /a/path/that/go…a/very/long/way is still there.");
    }

private:
    static constexpr const char* kIds[] = {
#define ZAB_CLAUSE(id, ...) #id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    };

    static ServerSet firstServers(int count) {
        ServerSet servers;
        for (int s = 1; s <= count; ++s) servers.add({s});
        return servers;
    }

    static void readAloud(const std::map<ClauseId, Badge>& sentences) {
        for (const auto& [id, said] : sentences) {
            const QString text = badgeText({said.clause}, MyIds());
            QVERIFY2(text.size() <= 60 || text.contains('/'), qPrintable(text));
            QVERIFY2(!text.contains(QRegularExpression("^ |  | [.,]|S0|\\blab")), qPrintable(text));
        }
        Language chinese;
        chinese.use("zh_CN");
        for (const auto& [id, said] : sentences)
            QVERIFY2(badgeText({said.clause}, MyIds()).endsWith("。"), qPrintable(badgeText(said, MyIds())));
        QCOMPARE(badgeText(badges::tell(ClauseId::FrozenFollowed, ServerId{5}, firstServers(4)), MyIds()),
                 "S5 被冻结了，4 台服务器还在跟随它。");
        QCOMPARE(badgeText(badges::tell(ClauseId::FrozenFollowed, ServerId{5}, firstServers(3)), MyIds()),
                 "S5 被冻结了，S1、S2、S3 还在跟随它。");
    }

    void aChineseTextIsTrueWhereverItIsShown() {
        Language chinese;
        chinese.use("zh_CN");
        // The question is asked of any number of waiting clients.
        QCOMPARE(engineSentence(say::quizAllWake), "全部唤醒");
        QCOMPARE(QCoreApplication::translate("ViewText", "lost", "of packets"), "已丢失");
        // The ensemble has writes. Only the server with the wiped disk has none.
        QCOMPARE(clauseText(clauseOf(ClauseId::RejoinedEmpty, firstServers(1), ActorId(ServerId{5}), Zxid()), MyIds()),
                 "S1 本地没有任何数据，所以跟随 S5 时收到了完整的快照。");
        QCOMPARE(sentenceWith("%1，但写入较慢。", {"leader 不会等待"}), "leader 不会等待，但写入较慢。");
    }
};

QTEST_GUILESS_MAIN(TestBadges)
#include "tst_badges.moc"
