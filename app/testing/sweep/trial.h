// SPDX-License-Identifier: GPL-3.0-or-later
// One run of a program against a fresh ensemble, with at most one fault.
#pragma once

#include "app/testing/sweep/findings.h"
#include "app/testing/sweep/obstacle.h"
#include "app/testing/sweep/quiet_clock.h"
#include "app/testing/sweep/run_log.h"
#include "app/testing/sweep/sweep.h"
#include "engine/core/platform/child_process.h"

#include <QElapsedTimer>
#include <QTimer>

#include <memory>

namespace zab {

class ControlPort;
class Ipv6Relay;
class Serving;

struct TrialResult {
    QString problem;  ///< why the program could not be run; then nothing else counts
    RunLog log;
    bool hasPassed = false, hasHung = false;
    bool hasExited = false;  ///< The program exited on its own.
    double seconds = 0;
    QString output, reason;  ///< as in SweepFailure
    QString record;
    RunPlace end;
    QString uncaught;    ///< the first exception that has ended a thread
    QString inCallback;  ///< the first exception that has left a callback, and that kazoo has logged
    std::vector<TraceFinding> findings;
    bool failsByFinding = false;               ///< The run would have passed without its findings.
    std::vector<HeldWatch> probed;             ///< see probeWatches()
    std::chrono::milliseconds longestPause{};  ///< This is QuietClock::longestPause() for a service.
};

/// Destroying a trial ends the program and its children.
class Trial : public QObject {
public:
    static constexpr const char* kTitle = "zab test";  ///< Each trial's record has this title.

    /// Calls `done` once, from the event loop. Do not destroy the trial in that call.
    /// `baseline` is the first run, or empty in that run.
    Trial(const SweepOptions& options, const TrialResult& baseline, std::optional<RequestFault> fault,
          const QString& record, std::chrono::milliseconds timeout, std::function<void(TrialResult)> done);
    ~Trial() override;

private:
    void startEnsemble();
    QString openPorts();
    void startProgram(const QString& hosts);
    void takeOutput();
    void look();
    void giveNotice();
    bool hasSettled();
    void timeOut();
    void judge();
    void finish(const QString& problem = {});

    const SweepOptions& m_options;
    const TrialResult& m_baseline;
    std::function<void(TrialResult)> m_done;
    TrialResult m_result;
    QByteArray m_output;
    bool m_hasFailLine = false;
    bool m_hasProbed = false;
    bool m_awaitsRetry = false;
    std::set<Obstacle::Kind> m_noticed;
    QuietClock m_quiet;
    QTimer m_timeout, m_looks;
    QElapsedTimer m_clock;
    std::unique_ptr<Serving> m_serving;
    std::unique_ptr<ControlPort> m_control;
    std::unique_ptr<Ipv6Relay> m_relay;
    platform::ProcessTree m_program;
};

}  // namespace zab
