// SPDX-License-Identifier: GPL-3.0-or-later
// In random runs and in the shipped scripts, everything that can be clicked has an answer, every fact is true, every
// forecast comes true and every repair works. With -v1, the answers are printed.
#include "engine/teaching/explain/forecast.h"
#include "engine/teaching/explain/outlook.h"
#include "tests/engine/simulator/verdicts/clause_english.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/engine/teaching/explain/fact_check.h"
#include "tests/engine/teaching/explain/forecast_check.h"
#include "tests/sample.h"

#include <QtTest>

#include <set>

using namespace zab;
using namespace zab::tests;

namespace {

/// Whether a forecast that ends in this clause has reached its goal.
bool isSuccess(ClauseId id) {
    using enum ClauseId;
    static const std::set successes{WillLead,    WillStartLeading, WillHaveQuorum, WillServe,   WillConnect,
                                    WillCommit,  WillSurvive,      WillApply,      WillSucceed, WillGet,
                                    WillReadNew, WillAcquire,      WillDelete,     WillNotify,  WillLearn,
                                    WillArrive,  KeepsLeading,     KeepsServing,   KeepsSession};
    return successes.contains(id);
}

void addSubjectsOn(const ServerView& s, const ClusterView& view, std::vector<Subject>& all) {
    using Kind = Subject::Kind;
    all.push_back({Kind::Server, s.id});
    for (const ServerView& other : view.servers) {
        if (other.id > s.id) all.push_back({Kind::Link, s.id, other.id});
        if (isRunning(s) && !s.observer && !other.observer) all.push_back({Kind::Vote, s.id, other.id});
    }
    for (std::size_t i = s.log.size() - std::min<std::size_t>(s.log.size(), 3); i < s.log.size(); ++i)
        all.push_back({Kind::Write, s.id, {}, s.log[i].zxid});
    for (const ProposalView& proposal : s.outstanding) all.push_back({Kind::Write, s.id, ServerId{1}, proposal.zxid});
    if (!isRunning(s)) return;
    int znodes = 0;
    s.tree.walk("/", [&](const std::string& path, const Znode&) {
        if (!path.starts_with("/zookeeper/") && ++znodes < 12)
            all.push_back({.kind = Kind::Znode, .actor = s.id, .path = path});
    });
    if (!s.tree.find("/e")) all.push_back({.kind = Kind::Znode, .actor = s.id, .path = "/e"});
}

/// What the views draw at this moment.
std::vector<Subject> subjectsOf(const ClusterView& view) {
    using Kind = Subject::Kind;
    constexpr std::size_t kMostOfAKind = 8;
    std::vector<Subject> all{{}};
    for (const ServerView& s : view.servers) addSubjectsOn(s, view, all);
    for (const ClientView& c : std::span(view.clients).first(std::min(view.clients.size(), kMostOfAKind)))
        all.insert(all.end(), {{Kind::Client, c.id}, {Kind::Reply, c.id}});
    for (std::size_t i = 0; i < view.packets.size(); i += 1 + view.packets.size() / kMostOfAKind)
        all.push_back({.kind = Kind::Event, .event = view.packets[i].event});
    for (const RecipeView& recipe : view.recipes)
        for (const RecipePartView& part : std::span(recipe.parts).first(std::min(recipe.parts.size(), kMostOfAKind)))
            for (const Kind kind : {Kind::Waiter, Kind::Watch})
                all.push_back({.kind = kind, .actor = part.client, .path = recipe.path});
    for (const CapServerView& server : view.cap.servers) all.push_back({Kind::Eureka, server.id});
    return all;
}

class ExplanationAudit {
public:
    void look(const Lab& lab, const QString& place) {
        m_place = place;
        const ClusterView view = lab.view();
        std::vector<Answer> checked;
        for (const Subject& subject : subjectsOf(view)) {
            const std::vector<Answer> answers = explain(lab, subject);
            ++m_subjects;
            if (answers.empty())
                fail(QString("no answer about a subject of kind %1").arg(static_cast<int>(subject.kind)));
            else if (answers.front().isGeneric()) ++m_generic[englishOf({answers.front().question.id})];
            for (const Answer& answer : answers) {
                if (std::ranges::count(checked, answer) > 0) continue;
                checked.push_back(answer);
                checkFacts(lab, view, answer);
                if (m_random.below(answer.goal.kind == Goal::Kind::None ? 60 : 6) == 0) checkOutlook(lab, answer);
            }
        }
        // Any row of the events panel can be clicked, too.
        for (EventId id = std::max(lab.trace().firstKept(), view.events - 40); id < view.events; id += 3)
            for (const Answer& answer : explain(lab, {.kind = Subject::Kind::Event, .event = id}))
                checkFacts(lab, view, answer);
    }

    void report(std::size_t leastKinds) const {
        int generic = 0;
        for (const auto& [question, count] : m_generic) {
            generic += count;
            qInfo("generic: %d times \"%s\"", count, qPrintable(question));
        }
        qInfo("%d subjects, %.2f%% generic; %d facts of %zu kinds, %d lines of forecasts, %d repairs", m_subjects,
              100.0 * generic / m_subjects, m_facts, m_kinds.size(), m_forecasts, m_repairs);
        for (const auto& [kind, faults] : m_faults)
            qWarning("%d times, first at %s", int(faults.size()), qPrintable(faults.first()));
        QVERIFY(m_faults.empty());
        QVERIFY(qEnvironmentVariableIsSet("ZAB_SEED") ||
                (generic * 50 < m_subjects && m_kinds.size() >= leastKinds && m_repairs > 0));
    }

private:
    void fail(const QString& what, ClauseId kind = ClauseId::Count_) { m_faults[kind] << m_place + ": " + what; }

    void checkFacts(const Lab& lab, const ClusterView& view, const Answer& answer) {
        static const QRegularExpression unfilled("%|\\blab\\b|nobody|-\\d+ ms");
        QString whole = englishOf(answer.question);
        for (const Fact& fact : answer.facts) whole += ' ' + englishOf(fact.clause);
        if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: %s", qPrintable(m_place), qPrintable(whole));
        const bool endsInRule = !answer.facts.empty() && answer.facts.back().clause.id == ClauseId::CheckedByLeader;
        if (answer.facts.empty() || answer.facts.size() > Answer::kMostFacts + (endsInRule ? 1 : 0) ||
            englishOf(answer.question).contains(unfilled))
            fail("malformed: " + whole);
        for (const Fact& fact : answer.facts) {
            ++m_facts;
            m_kinds.insert(fact.clause.id);
            const std::set quoting{ClauseId::Decided, ClauseId::Acted, ClauseId::Happened, ClauseId::Followed};
            const bool quotesItsEvent = quoting.contains(fact.clause.id);
            if (fact.event >= view.events || (!quotesItsEvent && englishOf(fact.clause).contains(unfilled)) ||
                !FactCheck(lab, view, fact).isTrue())
                fail(QString("false: \"%1\" in: %2").arg(englishOf(fact.clause), whole), fact.clause.id);
        }
    }

    void checkLines(const Lab& lab, const std::vector<Command>& commands, const std::vector<Clause>& lines,
                    const QString& context) {
        Lab copy = lab;
        copy.forgetFuture();
        copy.stopTrackingSteps();
        for (const Command& command : commands)
            if (!copy.execute(command).empty()) return fail("refused: " + context);
        for (const Clause& line : lines) {
            const SimTime end = lab.world().now() + std::get<SimTime>(line.values.front());
            if (end < copy.world().now()) return fail("out of order: " + context);
            while (copy.stepInput(end)) {}
            copy.advanceTo(end);
            if (!ForecastCheck(copy, copy.view(), line, lab.trace().size()).isTrue())
                fail(QString("wrong: \"%1\" after: %2").arg(englishOf(line), context), line.id);
        }
    }

    void checkOutlook(const Lab& lab, const Answer& answer) {
        const Outlook outlook = finishSlices(outlookOf(lab, answer));
        const QString question = englishOf(answer.question);
        if ((outlook.forecast.empty() && answer.goal.kind != Goal::Kind::None) || outlook.forecast.size() > 3)
            fail("no forecast for: " + question);
        m_forecasts += static_cast<int>(outlook.forecast.size());
        checkLines(lab, {}, outlook.forecast, question);
        for (const Repair& repair : outlook.repairs) {
            ++m_repairs;
            const QString context = question + ' ' + englishOf(repair.label);
            if (!isSuccess(repair.outcome.id)) fail("no repair: " + context);
            checkLines(lab, repair.commands, {repair.outcome}, context);
        }
    }

    QString m_place;
    Prng m_random{1};
    std::map<ClauseId, QStringList> m_faults;
    std::map<QString, int> m_generic;
    std::set<ClauseId> m_kinds;
    int m_subjects = 0, m_facts = 0, m_forecasts = 0, m_repairs = 0;
};

}  // namespace

class TestExplanations : public QObject {
    Q_OBJECT

private slots:
    void holdInRandomLectures() {
        ExplanationAudit audit;
        std::vector<std::uint64_t> seeds = tests::seedsToTry(5, 12);
        if (seeds.size() > 1) seeds.push_back(30008);  // A write survives two changes of leader.
        for (const std::uint64_t seed : seeds) {
            RandomLecture run(seed);
            for (int i = 0; i < 20; ++i) {
                const std::string line = run.act();
                if (QCoreApplication::arguments().contains("-v1"))
                    qInfo("%s: > %s", qPrintable(run.place()), line.c_str());
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) {}
                audit.look(run.own, run.place());
            }
        }
        audit.report(tests::sampleSize(70, 100));
    }

    // These add slow and full disks, lossy links, Eureka, changed zoo.cfg files and disabled rules.
    void holdInRougherRuns() {
        ExplanationAudit audit;
        for (const std::uint64_t seed : tests::seedsToTry(10, 10)) {
            Improvisation lecturer(seed);
            OwnPlayer run(scriptOf(lecturer.opening()));
            run.play();
            for (int i = 0; i < 16; ++i) {
                const std::string line = lecturer.act(run.own.view().leader);
                const auto parsed = parseLine(line, run.own.scenario());
                bool hasFailed = false;
                if (const auto* statement = std::get_if<Statement>(&parsed)) carryOut(*statement, run.own, hasFailed);
                const auto place = [&] {
                    return QString("ZAB_SEED=%1, %2 ms").arg(seed).arg(run.own.world().now().us / 1000);
                };
                if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: > %s", qPrintable(place()), line.c_str());
                for (const SimTime end = run.own.world().now() + lecturer.pause(); run.own.stepInput(end);) {}
                audit.look(run.own, place());
            }
        }
        audit.report(80);
    }

    void holdInTheLessons() {
        ExplanationAudit audit;
        for (const QFileInfo& info : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"})) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            OwnPlayer run(scriptOf(file.readAll().toStdString()));
            for (int captions = 0; !run.atEnd() && run.playStatement();)
                if (std::exchange(captions, run.saysDone()) != run.saysDone() &&
                    (captions % 3 == 0 || qEnvironmentVariableIsSet("ZAB_ALL")))
                    audit.look(run.own, QString("%1 --at text%2").arg(info.fileName()).arg(captions));
        }
        audit.report(60);
    }

    void aWriteThatTheNextLeaderHasKeptIsNotForecast() {
        OwnPlayer run(
            scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S3\nrun 1s\ncut S1-S3 one-way\ncut S2-S3 one-way\n"
                     "C1 create /a\nrun 50ms\nfreeze S3\nrun 15s\n"));
        QVERIFY(run.play());
        const ClusterView view = run.own.view();
        QCOMPARE(view.servers[2].outstanding.size(), std::size_t{1});
        QVERIFY(run.own.world().host(ServerId{2}).server.tree().find("/a"));
        const Subject missingAck{
            .kind = Subject::Kind::Write, .other = ServerId{1}, .zxid = view.servers[2].outstanding.front().zxid};
        const Answer answer = explain(run.own, missingAck).at(0);
        QCOMPARE(answer.question.id, ClauseId::WhyNoAck);
        QCOMPARE(answer.goal.kind, Goal::Kind::None);
    }

    void aWriteThatTheNextLeaderHasOnlyInASnapshotIsNotCalledLost() {
        OwnPlayer run(
            scriptOf("servers 3\nstart S1 S2\nrun 1s\nC1 connect S1\nC1 create /a\nrun 1s\ncrash S2\nrun 1s\n"
                     "start S2\nrun 5s\nstart S3\nrun 5s\nC1 create /b\nrun 5s\ncrash S2\n"));
        QVERIFY(run.play());
        const Server& next = run.own.world().host(ServerId{3}).server;
        QVERIFY(next.tree().find("/a"));
        const Zxid created = next.tree().find("/a")->czxid;
        QVERIFY(next.replica().disk().log.files().front().name() > created);
        why::Forecast forecast(run.own.world(), run.own.trace(), {Goal::Kind::Commit, {}, created}, {});
        while (!forecast.play()) continue;
        QVERIFY(!forecast.outcome());
        QCOMPARE(std::ranges::count(forecast.story(), ClauseId::WillLead, &Clause::id), 1);
    }

    void theChecksRefute() {
        const RandomLecture run(2);
        const ClusterView view = run.own.view();
        const ServerId s1{1}, s5{5};
        ServerSet first;
        first.add(s1);
        for (const Clause& clause :
             {clauseOf(ClauseId::HaveCrashed, first), clauseOf(ClauseId::CutFrom, first, s5),
              clauseOf(ClauseId::HasNoAcks, Zxid::make(1, 4), 3), clauseOf(ClauseId::NeverCreated, std::string("/a")),
              clauseOf(ClauseId::KeepsQuorum, s1, 3, 3), clauseOf(ClauseId::WhyDown, s1)})
            QVERIFY2(!FactCheck(run.own, view, {clause}).isTrue(), qPrintable(englishOf(clause)));
        for (const Clause& clause :
             {clauseOf(ClauseId::WillLead, SimTime(), s1), clauseOf(ClauseId::WontElect, SimTime())})
            QVERIFY2(!ForecastCheck(run.own, view, clause, view.events).isTrue(), qPrintable(englishOf(clause)));
    }
};

QTEST_GUILESS_MAIN(TestExplanations)
#include "tst_explanations.moc"
