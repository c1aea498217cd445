// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture that version 1.1.0 has saved keeps the numbers of its results, and each of its questions has its answer.
#include "engine/runs/document/document.h"
#include "engine/runs/playback/result_spans.h"
#include "engine/runs/playback/shown_result.h"
#include "engine/teaching/explain/what_changed.h"
#include "tests/engine/script_of.h"
#include "tests/engine/simulator/verdicts/clause_english.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestLectureResults : public QObject {
    Q_OBJECT

    static QString numberOf(const ResultSpan& span) {
        return QString::number(span.experiment) + (span.letter > 0 ? QString(QChar('a' + span.letter - 1)) : QString());
    }

    const ResultSpan& spanNumbered(const QString& number) const {
        return m_spans.at(std::ranges::find(m_spans, number, numberOf) - m_spans.begin());
    }

    static QString captionOf(const KeptResult& result) {
        QString caption;
        for (const Clause& clause : result.verdict->clauses) caption += wholeEnglishOf(clause) + ' ';
        return caption;
    }

    std::unique_ptr<OwnPlayer> m_run;
    std::vector<ResultSpan> m_spans;

private slots:
    void initTestCase() {
        QFile file(ZAB_SOURCE_DIR "/tests/compat/lecture-1.1.0.lab");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto document = std::get<Document>(parseDocument(file.readAll().toStdString(), "lecture.lab"));
        m_run = std::make_unique<OwnPlayer>(*document.futures.back().info.script);
        QVERIFY(m_run->play());
        m_spans = resultsOf(m_run->own.trace(), document.futures.back().start.step, {});
    }

    // `zab export --omit` takes these numbers. Each is pinned with the step of the last action before its result.
    void theResultsKeepTheirNumbers() {
        const Trace& trace = m_run->own.trace();
        QStringList numbers;
        for (const ResultSpan& span : m_spans) {
            const ActionMark& action = trace.actions()[trace.actionsBefore(span.main().verdict->event + 1) - 1];
            numbers << numberOf(span) + '@' + QString::number(action.step);
        }
        QCOMPARE(numbers.join(' '),
                 "1@100 2@143 3a@188 3b@188 4@5894 5@6130 6a@6157 6b@6158 6c@6175 7a@6220 7b@6384 7c@7328 "
                 "8@7584 9@7628 10a@7659 10b@7662 10c@7665 10d@7687 11a@8948 11b@9071 12@9098");
    }

    void theAdministratorIsKnownAfterItHasLeft() {
        QVERIFY(m_run->own.view().administrators == std::vector{ClientId{4}});
    }

    void aNotificationBelongsToTheActionThatCausedIt() {
        QVERIFY(captionOf(spanNumbered("3b").main()).startsWith("C2's watch fired"));
        QVERIFY(!captionOf(spanNumbered("3b").results.back()).contains("watch"));
        QVERIFY(!captionOf(spanNumbered("10c").main()).contains("C2"));
        QVERIFY(captionOf(spanNumbered("10d").results.back())
                    .contains(QRegularExpression("^C3's notification about /a/a waited 29.*session survived")));
    }

    void theFullDiskIsInItsTitleAndLeads() {
        const KeptResult& result = spanNumbered("12").main();
        QCOMPARE(m_run->own.trace().roleOf(result.actions.front()), CommandRole::Fault);
        QVERIFY(captionOf(result).startsWith("S4's disk was full"));
    }

    void anOutageIsShownWithItsChart() {
        Lab lab = m_run->own;
        lab.seek(spanNumbered("7a").main().verdict->step);
        ResultChoice choice;
        choice.topic = "requests";
        QVERIFY(ShownResult(lab, choice).view() == ViewKind::All);
    }

    void eachQuestionHasItsAnswer_data() {
        QTest::addColumn<QStringList>("answers");
        const auto add = [](const char* number, const QStringList& answers) { QTest::newRow(number) << answers; };
        add("2", {"C2's write to /a succeeded", "C1 got BADVERSION"});
        add("3a", {"C2's watch notification has not arrived"});
        add("3b", {"C2 was notified only when it reconnected to S4"});
        add("4", {"C1 got NOTEMPTY"});
        add("5", {"C1 is still the elected client for /election", "now watches C1's znode"});
        add("6b", {"C1's write took only"});
        add("6c", {"crossed the slow link between S3 and S5"});
        add("7a", {"S4 took over from S5", "C1's session survived", "C3's session survived"});
        add("7b", {"No leader can be elected", "No session can expire"});
        add("7c", {"Writes stopped for 83", "C3's library, Curator, gave up", "have not ended C3's old session"});
        add("9", {"a removed server would refuse to start"});
        add("10d", {"is waiting for an earlier callback", "C3's session is still alive"});
        add("11a", {"C1 and C3 both think they are elected"});
        add("12", {"S4's disk was full", "S5 took over from S4"});
    }

    void eachQuestionHasItsAnswer() {
        QFETCH(QStringList, answers);
        Lab lab = m_run->own;
        lab.seek(spanNumbered(QTest::currentDataTag()).main().verdict->step);
        QString lines;
        for (const ChangeLine& line : whatChanged(lab))
            if (line.rank != Rank::Hidden) lines += wholeEnglishOf(line.clause) + ' ';
        if (QCoreApplication::arguments().contains("-v1")) qInfo("%s", qPrintable(lines));
        for (const QString& answer : answers) QVERIFY2(lines.contains(answer), qPrintable(lines));
    }
};

QTEST_GUILESS_MAIN(TestLectureResults)
#include "tst_lecture_results.moc"
