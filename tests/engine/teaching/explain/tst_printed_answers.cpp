// SPDX-License-Identifier: GPL-3.0-or-later
// In lectures that draw every command, what people read is true: the results, the stories, and the answers after their
// replays. ZAB_SEED=N repeats one lecture, and -v1 prints it.
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/explain/explanation_audit.h"
#include "tests/sample.h"

using namespace zab;
using namespace zab::tests;

class TestPrintedAnswers : public QObject {
    Q_OBJECT

    void attend(std::uint64_t seed) {
        RandomLecture run(seed, RandomLecture::Draws::Everything);
        for (int i = 0; i < 8; ++i) {
            const std::string line = run.act();
            if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: > %s", qPrintable(run.place()), line.c_str());
            const bool waitsLong = run.random.below(3) == 0 && !run.own.world().traffic().isOn;
            const SimTime end = run.own.world().now() + (waitsLong ? sec(15) : run.pause());
            do m_audit.hear(run.own, run.place());
            while (run.own.stepInput(end));
            if (i % 4 == 3) m_audit.look(run.own, run.place());
            m_audit.read(run.own, {}, run.place());
            m_audit.read(run.own, {Subject::Kind::Client, ClientId{1 + i % 3}}, run.place());
        }
    }

    ExplanationAudit m_audit;

private slots:
    void holdInLecturesWithEveryCommand() {
        for (const std::uint64_t seed : seedsToTry(60, 300)) attend(seed);
        m_audit.report(150);
    }
};

QTEST_GUILESS_MAIN(TestPrintedAnswers)
#include "tst_printed_answers.moc"
