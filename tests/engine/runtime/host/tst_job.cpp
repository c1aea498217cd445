// SPDX-License-Identifier: GPL-3.0-or-later
// Every case runs twice: in a thread, and in slices.
#include "engine/runtime/host/job.h"

#include <QtTest>

using namespace zab;

class TestJob : public QObject {
    Q_OBJECT

    /// Ends only when it is asked to, so a case would hang if the work blocked the event loop.
    Job::Work endless(const QString& result) {
        return [this, result](Job::Control& control) -> Job::Then {
            control.percent = 40;
            if (!control.shouldStop) return {};
            ++m_ended;
            return [this, result] { m_results << result; };
        };
    }
    /// Ignores requests to stop, as a save does.
    Job::Work threeSlices(const QString& result) {
        return [this, result, left = 3](Job::Control&) mutable -> Job::Then {
            if (--left > 0) return {};
            ++m_ended;
            return [this, result] { m_results << result; };
        };
    }

    QStringList m_results;
    std::atomic<int> m_ended = 0;

private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("usesThreads");
        QTest::newRow("slices") << false;
        QTest::newRow("thread") << true;
    }
    void init() {
        QFETCH_GLOBAL(bool, usesThreads);
        Job::usesThreads = usesThreads;
        m_results.clear();
        m_ended = 0;
    }

    void theResultArrivesInTheStartingThread() {
        Job job;
        bool workedHere = false, arrivedHere = false;
        job.start([&](Job::Control&) {
            workedHere = QThread::currentThread() == thread();
            return [&] { arrivedHere = QThread::currentThread() == thread(); };
        });
        QVERIFY(job.isRunning());
        QTRY_VERIFY(arrivedHere);
        QVERIFY(!job.isRunning());
        QCOMPARE(workedHere, !Job::usesThreads);
    }

    void stoppedWorkDeliversItsResult() {
        Job job;
        connect(&job, &Job::progressed, this, [&job](int percent) {
            if (percent == 40) job.stop();
        });
        job.start(endless("partial"));
        QTRY_COMPARE(m_results, QStringList{"partial"});
    }

    void canceledOrReplacedWorkDeliversNothing() {
        Job job;
        job.start(endless("canceled"));
        job.cancel();
        QVERIFY(!job.isRunning());
        job.start(endless("replaced"));
        job.start(threeSlices("newest"));
        QTRY_VERIFY(m_ended == 3 && !job.isRunning());
        QCOMPARE(m_results, QStringList{"newest"});
    }

    void savesSurviveCancelingAndQuitting() {
        {
            Job job;
            job.start(threeSlices("canceled"));
            job.cancel();
            job.start(threeSlices("destroyed"));
        }
        QCOMPARE(m_ended.load(), 2);
        QCoreApplication::processEvents();
        QVERIFY(m_results.isEmpty());
    }

    void waitingDeliversOnce() {
        Job job;
        job.start(endless("once"));
        job.wait(0);
        QVERIFY(job.isRunning());
        job.stop();
        job.wait(-1);
        QCOMPARE(m_results, QStringList{"once"});
        QCoreApplication::processEvents();
        QCOMPARE(m_results, QStringList{"once"});
    }

    void aResultMayRestartOrDestroyItsJob() {
        auto job = std::make_unique<Job>();
        const Job::Work last = [&](Job::Control&) { return [&] { job.reset(); }; };
        job->start([&](Job::Control&) { return [&] { job->start(last); }; });
        QTRY_VERIFY(!job);
    }
};

QTEST_GUILESS_MAIN(TestJob)
#include "tst_job.moc"
