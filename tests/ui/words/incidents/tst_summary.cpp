// SPDX-License-Identifier: GPL-3.0-or-later
// The summary of an incident finds the right cause, cites real lines, stays short, and keeps the input as text.
#include "engine/real_ensemble/diagnosis/diagnosis.h"
#include "ui/words/incidents/lesson_links.h"
#include "ui/words/incidents/summary.h"

#include <QtTest>

using namespace zab;
using namespace zab::real;
using real::Evidence, real::SummaryLine;

namespace {

const QString kRecorded = ZAB_SOURCE_DIR "/tests/incidents/";
constexpr WallTime kNoon = 1'797'595'200'000, kMinute = 60'000;

Incident recorded(const QString& path) { return loadIncident({(kRecorded + path).toStdString()}).incident; }

std::vector<Diagnosis> causesOf(const Incident& incident) { return diagnose(incident, incidentEventsOf(incident)); }

std::vector<SummaryLine> findingsOf(const Summary& summary) {
    std::vector<SummaryLine> all;
    for (const SummarySection& section : summary.sections)
        all.insert(all.end(), section.findings.begin(), section.findings.end());
    return all;
}

Evidence logged(const std::string& text = "a line", const std::string& file = "zk.log") {
    return {Certainty::Logged, {std::make_shared<const SourceLine>(SourceLine{file, 7, text})}};
}

/// Three servers whose leader, S2, is lost at noon, with no hint why. S3 leads a minute later.
struct MadeUpOutage : Incident {
    MadeUpOutage() {
        begin = kNoon - kMinute, end = kNoon + 2 * kMinute;
        counts.zooKeeper = counts.records = counts.lines = 100;
        for (const MyId id : {1, 2, 3}) {
            servers.emplace_back().id = id;
            servers.back().hasLog = true;
        }
        add(kNoon, kMinute);
    }
    void add(WallTime at, WallTime ms) { withoutLeader.push_back({at, at + ms, at, at, 2, 3, logged(), logged()}); }
    void down(MyId id, bool restarts) {
        std::vector<Interval>& roles = servers.at(id - 1).intervals;
        const auto addRole = [&](real::Role role, WallTime from, WallTime to) {
            roles.push_back({role, from, to, logged(), kNoServer, {}, {}, false, {}, {}});
        };
        addRole(real::Role::Unknown, begin, kNoon - 100);
        addRole(real::Role::Down, kNoon - 100, restarts ? kNoon + 30'000 : end);
        if (restarts) addRole(real::Role::Starting, kNoon + 30'000, end);
    }
    void followersLose(bool isTimeout) {
        for (const MyId id : {1, 3}) lostContacts.push_back({kNoon + 10, id, 2, false, isTimeout, "", logged()});
    }
    void stepDown(const std::string& reason = "Not sufficient followers synced") {
        lostContacts.push_back({kNoon, 2, kNoServer, true, false, reason, logged(), true});
    }
    void log(MyId id, std::string_view problem, WallTime at = kNoon - 200) {
        troubles.push_back({id, at, "an error", logged(), &knownProblem(problem)});
        problems.push_back({&knownProblem(problem), {id}, at, at, 1, {"an error"}, logged()});
    }
    void slowFsync(MyId id, std::int64_t ms) { slowFsyncs.push_back({id, kNoon + 1000, ms, logged()}); }
};

using Setup = void (*)(MadeUpOutage&);

const std::vector<std::tuple<const char*, Cause, Setup>> kOutages = {
    {"no hint", Cause::Unexplained, [](MadeUpOutage&) {}},
    {"crash", Cause::LeaderDown, [](MadeUpOutage& o) { o.down(2, true), o.followersLose(false); }},
    {"host failure", Cause::LeaderHostDown, [](MadeUpOutage& o) { o.down(2, true), o.followersLose(true); }},
    {"the leader's log just ends", Cause::LeaderSilent,
     [](MadeUpOutage& o) { o.down(2, false), o.followersLose(true); }},
    {"only followers' logs", Cause::LeaderHungUp, [](MadeUpOutage& o) { o.followersLose(false); }},
    {"only the leader's log", Cause::QuorumLost, [](MadeUpOutage& o) { o.stepDown(); }},
    {"partition", Cause::Network, [](MadeUpOutage& o) { o.stepDown(), o.followersLose(true); }},
    {"both followers down", Cause::FollowersGone,
     [](MadeUpOutage& o) { o.down(1, true), o.down(3, true), o.stepDown(); }},
    {"one follower down is not enough", Cause::QuorumLost, [](MadeUpOutage& o) { o.down(1, true), o.stepDown(); }},
    {"all down", Cause::AllDown, [](MadeUpOutage& o) { o.down(1, true), o.down(2, true), o.down(3, true); }},
    {"one down, one slow", Cause::SlowDisks,
     [](MadeUpOutage& o) { o.down(1, true), o.slowFsync(3, 12'000), o.stepDown(); }},
    {"one slow disk is not enough", Cause::QuorumLost, [](MadeUpOutage& o) { o.slowFsync(3, 12'000), o.stepDown(); }},
    {"short fsyncs are not enough", Cause::QuorumLost,
     [](MadeUpOutage& o) { o.slowFsync(1, 1200), o.slowFsync(3, 1200), o.stepDown(); }},
    {"rollover", Cause::LeaderResigned, [](MadeUpOutage& o) { o.stepDown("zxid lower 32 bits have rolled over"); }},
    {"full disk", Cause::FatalTrouble, [](MadeUpOutage& o) { o.down(2, true), o.log(2, "disk-full"); }},
    {"a client's error", Cause::LeaderDown,
     [](MadeUpOutage& o) {
         o.down(2, true);
         o.log(2, "host-connection-limit");
     }},
    {"an orderly stop", Cause::LeaderResigned, [](MadeUpOutage& o) { o.stepDown("quorum Peer shutdown"); }},
    {"a bystander's error", Cause::LeaderDown, [](MadeUpOutage& o) { o.down(2, true), o.log(1, "too-many-files"); }},
};

}  // namespace

class TestSummary : public QObject {
    Q_OBJECT

    static void addRecorded() {
        QTest::addColumn<QString>("path");
        QTest::addColumn<int>("cause");
        QTest::addColumn<QString>("sentence");
        const auto row = [](const QString& path, Cause cause, const QString& sentence) {
            QTest::newRow(qPrintable(path)) << path << int(cause) << sentence;
        };
        const QString killed = "The leader, S2, crashed or was stopped.";
        for (const QString input : {"/logs", ""}) {
            const auto whole = [&](const QString& name, Cause cause, const QString& sentence) {
                if (!input.isEmpty() || !QFile::exists(kRecorded + name + "/forms")) row(name + input, cause, sentence);
            };
            whole("cold-start", Cause::ColdStart, "elected S2");
            whole("leader-killed-under-load", Cause::LeaderDown, killed);
            whole("follower-away-shortly", Cause::LearnerDown, "S1 seems to have crashed");
            whole("follower-away-long", Cause::LearnerDown, "It was down for about 8.");
            whole("leader-paused", Cause::LeaderFrozen, "The leader, S2, seems to have been frozen for about 18.");
            whole("uncommitted-tail", Cause::FollowersFirst, "S1 and S3 went down, and then the leader");
            whole("sessions-expire", Cause::ClientsSilent, "heard nothing from their clients");
            whole("client-ahead", Cause::DataLost, "lost its data");
            whole("observer", Cause::LeaderDown, killed);
            whole("slow-disks", Cause::SlowDisks, "Slow disks on S1 and S3: an fsync took 13.0 s");
        }
        const QString forms = "leader-killed-under-load/forms/";
        for (const QString& form : QDir(kRecorded + forms).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            row(forms + form, Cause::LeaderDown, killed);
    }

private slots:
    void onlyServersThatActTogetherShareATime() {
        MadeUpOutage o;
        o.followersLose(false);
        QCOMPARE(std::ssize(incidentEventsOf(o)), 1);
        o.lostContacts.back().at += 1500;
        QCOMPARE(std::ssize(incidentEventsOf(o)), 2);
    }

    void recordedCause_data() { addRecorded(); }
    void recordedCause() {
        QFETCH(QString, path);
        QFETCH(int, cause);
        QFETCH(QString, sentence);
        const Incident incident = recorded(path);
        const Summary summary = summarize(incident);
        const SummaryLine& first = summary.causes().findings.at(0);
        QVERIFY2(first.text.contains(sentence), qPrintable(first.text));
        QCOMPARE(int(causesOf(incident).front().cause), cause);
        QVERIFY(first.evidence.certainty == Certainty::Inferred && !first.evidence.lines.empty());
        QVERIFY(summaryAsText(summary).count('\n') <= 100);
    }

    void citationsAndLessonsExist_data() { addRecorded(); }
    void citationsAndLessonsExist() {
        QFETCH(QString, path);
        const Summary summary = summarize(recorded(path));
        for (const SummaryLine& finding : findingsOf(summary)) {
            QVERIFY2(finding.lesson.isEmpty() || !lessonTitle(finding.lesson).isEmpty(), qPrintable(finding.lesson));
            QVERIFY2(!finding.at || !finding.evidence.lines.empty(), qPrintable(finding.text));
            for (const LineRef& line : finding.evidence.lines) {
                QFile file(QString::fromStdString(line->file));
                QVERIFY2(file.open(QIODevice::ReadOnly), line->file.c_str());
                if (line->number == 0 || line->file.ends_with(".gz")) continue;
                const QByteArray real = file.readAll().split('\n').value(line->number - 1);
                QVERIFY2(!line->text.empty() && real.contains(QByteArray::fromStdString(line->text).left(200)),
                         qPrintable(finding.text + ' ' + line->text.c_str()));
            }
        }
    }

    void everyLessonInTheSourcesExists() {
        int count = 0;
        for (const QFileInfo& source : QDir(ZAB_SOURCE_DIR "/ui/words/incidents").entryInfoList({"summary*.cpp"})) {
            QFile file(source.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QRegularExpression name("\"((?:lessons|scenarios|questions)/[^\"]+)\"");
            for (auto it = name.globalMatch(QString::fromUtf8(file.readAll())); it.hasNext(); ++count) {
                const QString lesson = it.next().captured(1);
                QVERIFY2(!lessonTitle(lesson).isEmpty(), qPrintable(lesson));
            }
        }
        QVERIFY(count > 20);
        for (const KnownProblem* known : knownProblems())
            QVERIFY2(*known->lesson == 0 || !lessonTitle(known->lesson).isEmpty(), known->lesson);
        QCOMPARE(lessonTitle("lessons/13-sessions"), "What ends a session?");
    }

    void oneLogBlamesNoServerThatOnlyStartedLate() {
        for (const QString log : {"zk1.log", "zk2.log", "zk3.log"}) {
            const Incident incident = recorded("cold-start/logs/" + log);
            const Cause cause = log == "zk3.log" ? Cause::NothingWrong : Cause::ColdStart;
            QVERIFY2(causesOf(incident).front().cause == cause, qPrintable(log));
            QVERIFY(summaryAsText(summarize(incident)).contains("may be far off"));
        }
        QVERIFY(causesOf(recorded("leader-paused/logs/zk3.log")).front().cause == Cause::LeaderSilent);
    }

    void oneLogDoesNotClaimWhatItCannotSee() {
        const auto said = [](const QString& log) { return summaryAsText(summarize(recorded(log))).simplified(); };
        // S1 was killed and two sessions expired, and its own log shows neither.
        QVERIFY(said("sessions-expire/logs/zk1.log").contains("There may have been a fault anyway"));
        // The followers went down first. The leader saw that, and a follower did not.
        QVERIFY(said("uncommitted-tail/logs/zk2.log").contains("S1 and S3 went down, and then the leader did too."));
        QVERIFY(said("uncommitted-tail/logs/zk1.log").contains("The logs do not show which was first."));
    }

    void anUncertainBeginningIsNoExactTime() {
        const QString text = summaryAsText(summarize(recorded("client-ahead/logs"))).simplified();
        QVERIFY2(text.contains(QRegularExpression("Between 02:47:37.423 and 02:47:43.\\d+: All voting servers")),
                 qPrintable(text));
    }

    void anOutageOfTheEnsembleIsGraverThanALongerOneOfOneServer() {
        MadeUpOutage incident;
        incident.withoutLeader.front().onlyFor = {1};
        incident.add(kNoon + 90'000, 300);
        QCOMPARE(incident.worstOutage(), &incident.withoutLeader.back());
        QCOMPARE(causesOf(incident).front().outage, incident.worstOutage());
    }

    void failedElectionsExplainALongOutage() {
        MadeUpOutage incident;
        incident.stepDown(), incident.followersLose(true);
        for (WallTime at = kNoon + 500; at < kNoon + 45'000; at += 20'500) {
            Election& failed = incident.elections.emplace_back();
            failed.leader = 2, failed.decided = at, failed.ended = at + 18'000, failed.evidence = logged();
            incident.lostContacts.push_back(
                {failed.ended, 2, kNoServer, true, false, "Forcing shutdown", logged(), true});
        }
        const QString text = summaryAsText(summarize(incident)).simplified();
        QVERIFY(causesOf(incident).front().cause == Cause::Network);
        QVERIFY2(text.contains("S2 won an election, but too few followers joined it in time. 3 elections failed, "
                               "which took about 54.0 s."),
                 qPrintable(text));
        QVERIFY(text.contains("Check the quorum port of S2"));
        QVERIFY2(text.contains("S2 gave up its attempt to lead.") && !text.contains("Forcing shutdown"),
                 qPrintable(text));
    }

    void aTimeoutForTheEpochAlonePointsToTheQuorumPort() {
        MadeUpOutage incident;
        incident.withoutLeader.clear();
        incident.log(2, "followers-did-not-join");
        QVERIFY(summaryAsText(summarize(incident)).simplified().contains("can reach its quorum port"));
    }

    void timeZonesAreTold() {
        const QString text = summaryAsText(summarize(recorded("leader-killed-under-load/forms/zones-and-languages")));
        QVERIFY(text.contains("[inferred] S2 logs in another time zone (+8:00)."));
    }

    void aFrozenLeaderExpiresNoSession() {
        const QString text = summaryAsText(summarize(recorded("leader-paused/logs")));
        QVERIFY(text.contains("A former leader wrote 2 ") && !text.contains("sessions expired"));
    }

    void writesStallBeforeTheLeaderGivesUp() {
        const Incident incident = recorded("slow-disks/logs");
        const Diagnosis found = causesOf(incident).front();
        QVERIFY(std::abs(found.stalledFrom.value_or(0) - 1'797'561'710'798) < 500);  // timeline.json
    }

    void eachRuleNeedsItsEvidence() {
        for (const auto& [name, cause, setUp] : kOutages) {
            MadeUpOutage incident;
            setUp(incident);
            QVERIFY2(causesOf(incident).front().cause == cause, name);
            const SummaryLine first = summarize(incident).causes().findings.at(0);
            QVERIFY2(
                first.evidence.certainty == (cause == Cause::Unexplained ? Certainty::Unknown : Certainty::Inferred),
                name);
        }
    }

    void monthsOfOutagesStayShort() {
        MadeUpOutage incident;
        for (WallTime i = 1; i < 5000; ++i) {
            const WallTime at = kNoon + i * 30 * kMinute;
            incident.add(at, i == 3000 ? 10 * kMinute : 300);
            incident.lostContacts.push_back({at, 1, 2, false, i == 3000, "", logged()});
            incident.troubles.push_back({1, at + 15 * kMinute, "error " + std::to_string(i), logged()});
            incident.end = at + 20 * kMinute;
        }
        const Summary summary = summarize(incident);
        QVERIFY(summary.sections[1].findings[0].text.startsWith("5000 outages"));
        QVERIFY(summary.sections[1].findings[1].text.contains("10 min 0 s, from 2027-02-19 00:00:00.000"));
        QVERIFY(summary.causes().findings[0].text.contains("went silent"));
        const QString text = summaryAsText(summary);
        QVERIFY2(text.count('\n') <= 100 && text.simplified().contains("4997 more cases"), qPrintable(text));
    }

    void anEmptyIncidentClaimsNothing() {
        const Summary summary = summarize(Incident());
        for (const std::size_t section : {0, 1})
            for (const SummaryLine& finding : summary.sections.at(section).findings)
                QVERIFY2(finding.evidence.certainty == Certainty::Unknown, qPrintable(finding.text));
    }

    void inputStaysText() {
        const std::string nasty = "<b onclick=x>%1 [a](b) *c* `d`\x1b[2J\n# e";
        MadeUpOutage incident;
        incident.troubles.push_back({2, kNoon, nasty, logged(nasty, "`<i>\x1b.log")});
        const Summary summary = summarize(incident);
        const QString text = summaryAsText(summary), markdown = summaryAsMarkdown(summary);
        const QString html = summaryAsHtml(summary);
        for (const QString& one : {text, markdown, html}) QVERIFY(!one.contains('\x1b') && !one.contains("\n# e"));
        QVERIFY(text.contains("<b onclick=x>%1 [a](b)"));
        QVERIFY(markdown.contains(R"(\<b onclick=x\>%1 \[a\](b) \*c\* \`d\`)"));
        QVERIFY(markdown.contains(R"(`` `<i>\x1b.log:7 ``)"));
        QVERIFY(html.contains("&lt;b onclick=x&gt;%1") && !html.contains("<b onclick") && !html.contains("<i>"));
    }

    void certaintiesLookDifferent() {
        const Summary summary{"t", {{"h", {{"a", logged()}, {"b", {Certainty::Inferred}}, {"c", {}}}}}};
        QVERIFY(summaryAsText(summary).contains("  [logged]   a (zk.log:7)\n  [inferred] b\n  [unknown]  c\n"));
        QVERIFY(
            summaryAsMarkdown(summary).contains("- **logged** · a `zk.log:7`\n- *inferred* · b\n- \\[unknown\\] · c"));
        for (const QString kind : {"logged", "inferred", "unknown"})
            QVERIFY(summaryAsHtml(summary).contains("<li class=\"" + kind) &&
                    summaryAsHtml(summary).contains('.' + kind));
    }
};

QTEST_GUILESS_MAIN(TestSummary)
#include "tst_summary.moc"
