// SPDX-License-Identifier: GPL-3.0-or-later
// In the shipped scripts, and in lectures that draw every command, what people read is true: the results, the stories,
// the promises, and the answers after their replays. ZAB_SEED=N repeats one lecture, and -v1 prints it.
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/explain/explanation_audit.h"
#include "tests/engine/teaching/explain/told.h"
#include "tests/sample.h"

#include <QDirIterator>

using namespace zab;
using namespace zab::tests;

class TestPrintedAnswers : public QObject {
    Q_OBJECT

    static void attend(ExplanationAudit& audit, std::uint64_t seed) {
        RandomLecture run(seed, RandomLecture::Draws::Everything);
        audit.beginRun();
        for (int i = 0; i < 8; ++i) {
            const std::string line = run.act();
            if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: > %s", qPrintable(run.place()), line.c_str());
            const bool waitsLong = run.random.below(3) == 0 && !run.own.world().traffic().isOn;
            const SimTime end = run.own.world().now() + (waitsLong ? sec(15) : run.pause());
            do audit.hear(run.own, run.place());
            while (run.own.stepInput(end));
            if (i % 4 == 3) audit.look(run.own, run.place());
            audit.read(run.own, {}, run.place());
            audit.read(run.own, {Subject::Kind::Client, ClientId{1 + i % 3}}, run.place());
        }
    }

    void attend(const Script& script, const QString& name) {
        ExplanationAudit audit(
            [this](const Lab&, const ClusterView&, const PrintedSentence& part) { ++m_counts[part.claim().id]; });
        OwnPlayer run(script);
        audit.follow(run, name, [&](const std::string& caption) {
            if (triesAll() && !caption.empty())
                audit.look(run.own, QString("%1 --at text%2").arg(name).arg(run.saysDone()),
                           ExplanationAudit::Outlooks::None);
        });
        audit.look(run.own, name);
        audit.recount(run.own, name);
        for (const char* subject : {"", "C1", "C2"}) audit.read(run.own, subjectNamed(subject), name);
        audit.verify();
    }

    std::map<ClauseId, int> m_counts;

private slots:
    void holdInLecturesWithEveryCommand() {
        ExplanationAudit audit;
        std::vector<std::uint64_t> seeds = seedsToTry(60, 300);
        // An observer with a full disk applies a write, and drops its tree at once.
        if (seeds.size() > 1) seeds.push_back(578457895);
        for (const std::uint64_t seed : seeds) attend(audit, seed);
        audit.report(150);
    }

    void holdInTheCasesOfTheCommandLine() {
        const QStringList blocks = sourceTextOf("tests/app/cli/true_answers.txt").split("\n\n").mid(1);
        for (const QString& block : blocks)
            attend(scriptOf(onFiveServers(block.section('\n', 1, 1))), block.section('\n', 0, 0));
    }

    // Every sample has all the lessons.
    void holdInTheShippedScripts_data() {
        QTest::addColumn<QString>("name");
        const QDir resources(ZAB_SOURCE_DIR "/resources");
        std::set<QString> lessons, others;
        for (QDirIterator files(resources.path(), {"*.lab"}, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            const QString name = resources.relativeFilePath(files.next());
            (name.startsWith("lessons/") ? lessons : others).insert(name);
        }
        QVERIFY(!lessons.empty() && !others.empty());
        for (const QString& name : lessons) QTest::newRow(qPrintable(name)) << name;
        for (const QString& name : sampleOf(others, 8)) QTest::newRow(qPrintable(name)) << name;
        m_counts.clear();
    }
    void holdInTheShippedScripts() {
        QFETCH(QString, name);
        for (const Script& branch : branchesOf(scriptOf(sourceTextOf("resources/" + name).toStdString())))
            attend(branch, name);
    }

    void cleanupTestCase() {
        int total = 0;
        for (const auto& [id, count] : m_counts) total += count;
        qInfo("The scripts had %d true clauses of %zu kinds.", total, m_counts.size());
    }
};

QTEST_GUILESS_MAIN(TestPrintedAnswers)
#include "tst_printed_answers.moc"
