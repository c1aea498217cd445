// SPDX-License-Identifier: GPL-3.0-or-later
// Every sentence is said in one of the runs of sentence_runs.txt, passes its check there, and fails it once it is
// falsified. Nothing here is sampled. With -v1, the answers are printed.
#include "tests/engine/teaching/explain/explanation_audit.h"
#include "tests/engine/teaching/explain/told.h"

using namespace zab;
using namespace zab::tests;

namespace {

using Values = std::vector<Clause::Value>;

/// Returns values that could have stood in the same place.
struct OtherValues {
    Values operator()(ActorId actor) const {
        Values all;
        for (const ServerView& s : view.servers)
            if (actor.isServer()) all.emplace_back(ActorId(s.id));
        for (const ClientView& c : view.clients)
            if (actor.isClient()) all.emplace_back(ActorId(c.id));
        return all;
    }
    Values operator()(ServerSet servers) const {
        for (const ServerView& s : view.servers) servers.add(s.id);
        return {servers};
    }
    Values operator()(Zxid zxid) const { return {zxid.next(), Zxid::make(1, 1), Zxid::make(9, 9)}; }
    Values operator()(SimTime time) const { return {time + sec(100)}; }
    Values operator()(int number) const { return {number + 1, number + 100}; }
    Values operator()(ErrorCode) const { return {ErrorCode::NoWatcher}; }
    Values operator()(const std::string&) const { return {std::string("/other"), std::string("/a")}; }
    Values operator()(MessageType) const { return {MessageType::Snap}; }

    const ClusterView& view;
};

Lab labAfter(const QString& lines) {
    OwnPlayer run(scriptOf(onFiveServers(lines)));
    ZAB_CHECK(run.play());
    return run.own;
}

}  // namespace

class TestEverySentence : public QObject {
    Q_OBJECT

    using Role = PrintedSentence::Role;

    /// A sentence with values must fail with another value in the same run, or as a forecast from the run's start. Any
    /// other must fail about another event, on another button, or in another run.
    bool canFail(const Lab& lab, const ClusterView& view, const PrintedSentence& part) const {
        const Values& values = part.claim().values;
        // A forecast's first value only says how far the run is played before the check.
        const std::size_t first = part.role == Role::Forecast && part.fact.clause.tail.empty() ? 1 : 0;
        bool hasOtherValue = false;
        for (std::size_t i = first; i < values.size(); ++i) {
            PrintedSentence altered = part;
            for (const Clause::Value& other : std::visit(OtherValues{view}, values[i])) {
                altered.claim().values[i] = other;
                if (!altered.holds(lab, view)) return true;
                hasOtherValue = hasOtherValue || other != values[i];
            }
        }
        PrintedSentence moved = part;
        if (part.role == Role::Forecast && std::exchange(moved.fact.event, 0) != 0) return canFail(lab, view, moved);
        if (hasOtherValue) return false;
        moved.commands = {PassTime{}};
        for (const EventId event : {EventId{0}, view.events - 1, kNoEvent}) {
            if (part.role == Role::Reason) moved.fact.event = event;
            if (!moved.holds(lab, view)) return true;
        }
        return std::ranges::any_of(m_otherRuns, [&moved](const Lab& other) {
            moved.fact.event = other.trace().firstKept();
            return !moved.holds(other, other.view());
        });
    }

    ExplanationAudit auditInto(QSet<QString>& said) {
        return ExplanationAudit([this, &said](const Lab& lab, const ClusterView& view, const PrintedSentence& part) {
            said.insert(idNameOf(part.claim().id));
            bool& hasFailed = m_hasFailed[part.claim().id][part.role];
            hasFailed = hasFailed || canFail(lab, view, part);
        });
    }

    static bool holds(const Lab& lab, const PrintedSentence& sentence) { return sentence.holds(lab, lab.view()); }

    /// tst_badges demands every badge. A question states nothing, apart from the premises that AnswerLaws checks.
    static bool isStatement(ClauseId id) {
        using enum ClauseId;
        const bool isBadge = ViolatesLeadership1 <= id && id <= OnlyServer,
                   isQuestion = WhyLeads <= id && id <= WhyHappened;
        return !isBadge && !isQuestion;
    }

    /// Each run has the ids that it must say, and its lines.
    static QList<std::pair<QStringList, QString>> sentenceRuns() {
        static const QRegularExpression block(R"(^(\w[\w\s]*):\n((?: .*\n)+))", QRegularExpression::MultilineOption);
        const QString text = sourceTextOf("tests/engine/teaching/explain/sentence_runs.txt");
        QList<std::pair<QStringList, QString>> runs;
        for (const QRegularExpressionMatch& run : block.globalMatch(text))
            runs.append({run.captured(1).simplified().split(' '), run.captured(2).simplified()});
        return runs;
    }

    QSet<QString> saidBy(const QStringList& ids, QString lines) {
        m_audited.insert(lines);
        QSet<QString> said;
        ExplanationAudit audit = auditInto(said);
        if (!lines.startsWith("servers")) lines.prepend("servers 3; <ready>; ");
        lines.replace("<ready>", "start all; run 1s; C1 connect S1; C2 connect S2; C3 connect S3; run 1s");
        lines.replace("<admin>", "set reconfigEnabled yes; set superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"");
        OwnPlayer run(scriptOf(onFiveServers(lines.replace(QRegularExpression("<(.*?)>"), R"(say "\1")"))));
        bool isWatching = false;
        audit.follow(run, ids.first(), [&](const std::string& mark) {
            if (!mark.empty()) isWatching = mark == "watch";
            if (mark == "look" || isWatching) audit.look(run.own, ids.first(), ExplanationAudit::Outlooks::None);
            else if (mark == "foresee") audit.look(run.own, ids.first(), ExplanationAudit::Outlooks::All);
            else if (mark == "recount") audit.recount(run.own, ids.first());
            else if (!mark.empty())
                audit.read(run.own, subjectNamed(mark == "ensemble" ? "" : mark.c_str()), ids.first());
        });
        audit.verify();
        return said;
    }

    QSet<QString> saidByLongRun() {
        QSet<QString> said;
        ExplanationAudit audit = auditInto(said);
        audit.read(m_otherRuns.back(), subjectNamed("S5"), "a long run");
        audit.verify();
        return said;
    }

    QSet<QString> m_audited;
    std::vector<Lab> m_otherRuns;
    std::map<ClauseId, std::map<Role, bool>> m_hasFailed;

private slots:
    void initTestCase() {
        for (const char* lines : {"C1-C3 connect; run 1s", "C1-C3 connect; run 1s; crash all; run 1s",
                                  "servers 5; set readonlymode.enabled yes; start all; C1-C3 connect"})
            m_otherRuns.push_back(labAfter(lines));
        Lab& forgetful = m_otherRuns.emplace_back(labAfter("C1 connect; run 1s; C1 load outstanding 10 total 1000"));
        forgetful.keepNewest(1);
        while (forgetful.stepInput(sec(10))) continue;
    }

    void isSaidAndTrue_data() {
        QTest::addColumn<QStringList>("ids");
        QTest::addColumn<QString>("lines");
        for (const auto& [ids, lines] : sentenceRuns()) QTest::newRow(qPrintable(ids.first())) << ids << lines;
    }
    void isSaidAndTrue() {
        QFETCH(QStringList, ids);
        QFETCH(QString, lines);
        const QSet<QString> said = saidBy(ids, lines);
        ids.removeIf([&said](const QString& id) { return said.contains(id); });
        QVERIFY2(ids.isEmpty(), qPrintable("not said: " + ids.join(' ')));
    }

    // No script can make a run forget its events.
    void aLongRunSaysWhatItHasForgotten() { QVERIFY(saidByLongRun().contains("Forgotten")); }

    void hasACheckThatCanFail() {
        for (const auto& [ids, lines] : sentenceRuns())
            if (!m_audited.contains(lines)) saidBy(ids, lines);
        saidByLongRun();
        QStringList unsaid, irrefutable;
        for (int i = 0; i < static_cast<int>(ClauseId::Count_); ++i) {
            const auto id = static_cast<ClauseId>(i);
            if (isStatement(id) && !m_hasFailed.contains(id)) unsaid << idNameOf(id);
        }
        for (const auto& [id, roles] : m_hasFailed)
            for (const auto& [role, hasFailed] : roles)
                if (!hasFailed) irrefutable << idNameOf(id) + (role == Role::Result ? " in a result" : "");
        for (const QString& name : unsaid) qWarning("No run says %s.", qPrintable(name));
        for (const QString& name : irrefutable) qWarning("The check accepts a falsified %s.", qPrintable(name));
        qInfo("%zu ids were said.", m_hasFailed.size());
        QVERIFY(unsaid.isEmpty() && irrefutable.isEmpty());
    }

    void deletedAndLostAreToldApart() {
        const QString created = "C1 connect; C1 create /a; run 1s; ";
        const Lab deleted = labAfter(created + "C1 delete /a; run 1s"),
                  lost = labAfter(created + "crash all; wipe all; start all; run 1s");
        const PrintedSentence isDeleted{Role::Result, {clauseOf(ClauseId::ZnodeDeleted, std::string("/a")), 0}},
            isLost{Role::Result, {clauseOf(ClauseId::ZnodeLost, std::string("/a")), 0}};
        QVERIFY(holds(deleted, isDeleted) && !holds(deleted, isLost));
        QVERIFY(holds(lost, isLost) && !holds(lost, isDeleted));
    }

    // After the disks are wiped, C2's write gets the zxid that C1's had.
    void aClientsAnswerMustNameItsOwnWrite() {
        const Lab lab = labAfter(
            "C1 connect; C1 create /a; run 1s; freeze C1; crash all; wipe all; start all; run 1s; "
            "C2 connect; C2 create /b; run 1s");
        const ClusterView view = lab.view();
        const auto answerOf = [&lab](int client) {
            const Event& reply = must(lab.trace().newest({{EventKind::ClientReply}, ClientId{client}}));
            return explain(lab, {.kind = Subject::Kind::Event, .event = reply.id}).at(0);
        };
        const Answer first = answerOf(1), second = answerOf(2);
        QCOMPARE(englishOf(first.facts.at(0).clause), "Write 1.2 is C1's create request for /a.");
        QCOMPARE(englishOf(second.facts.at(0).clause), "Write 1.2 is C2's create request for /b.");
        const AnswerLaws laws(lab, view, first.question);
        QCOMPARE(laws.brokenBy(first), "");
        for (const Fact& foreign : {second.facts.at(0), second.facts.at(1)})
            QCOMPARE(laws.brokenBy({first.question, {foreign}}), "another client's write");
        QVERIFY(holds(lab, {Role::Reason, first.facts.at(0)}));
        QVERIFY(!holds(lab, {Role::Reason, {second.facts.at(0).clause, first.facts.at(0).event}}));
    }
};

QTEST_GUILESS_MAIN(TestEverySentence)
#include "tst_every_sentence.moc"
